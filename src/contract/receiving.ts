/**
 * The protocol between the agents and a feeder (the mover or the restore Job).
 *
 * A topology that receives data consists only of replicas. One server, the head, replicates from the feeder, and the
 * other servers replicate from the head. No Sentinel runs until the topology is promoted, and promotion is final.
 */

/**
 * `GET` returns an {@link IncarnationStatus}, or 503 while the agent starts. With `?after=NONCE`, the reply is delayed
 * for up to 2 s until the nonce differs.
 *
 * `POST` takes a signed {@link ReceiveOrder} and returns an {@link OrderReply}: 200 if the order was executed, 409 if
 * it was refused, and 202 if a promotion is still under way after 4 s. Invalid requests get 400, 401 or 413.
 */
export const INCARNATION_PATH = '/incarnation';

/** The request header that holds the result of `signOrder`. */
export const SIGNATURE_HEADER = 'x-signature';

/** The size limit of an order's JSON body. */
export const MAX_ORDER_BYTES = 8192;

/** The server that replicates from the feeder. Only its agent accepts orders. */
export const HEAD_ORDINAL = 0;

export const PHASES = ['new', 'receiving', 'promoting', 'active'] as const;

/**
 * - `new`: the volume is empty, and the agent has not yet learned the phase from its peers.
 * - `receiving`: the server is a read-only replica, and a feeder may load data into it.
 * - `promoting`: the head has recorded a promotion. It is final as soon as any server reports `active`.
 * - `active`: the topology was promoted, or never received data. No order can load or flush it.
 */
export type Phase = (typeof PHASES)[number];

/** The data that a receiving topology holds, as reported by its feeder. Agents store it on their volumes. */
export interface LoadRecord {
  /** Identifies the data set: the source's replication ID, or the name of a backup. */
  readonly source: string;
  /** `complete` means that the feeder has verified the copy. A `complete` copy is only replaced with `discard`. */
  readonly state: 'loading' | 'complete' | 'failed';
  /** Why the load failed, including the affected key if there is one. `status` shows it. */
  readonly problem?: string;
}

/** State of the mover that agents store without interpreting it. It is not copied between agents. */
export interface MigrationRecord {
  readonly version: number;
}

/** The state that each agent keeps on its volume. */
export interface IncarnationRecord {
  readonly phase: Phase;
  /**
   * A random ID that all servers share. It changes when a master starts without data, and when the head of a
   * receiving topology loses its volume.
   */
  readonly id?: string;
  readonly load?: LoadRecord;
  /** The offset of the feeder's `promote` order. Undefined before the promotion, and after one by a person. */
  readonly promotedOffset?: number;
  /** Dropped when the ID changes. */
  readonly migration?: MigrationRecord;
  /** This volume went through the receiving phase. */
  readonly hasReceived?: boolean;
}

/** An agent's view of the incarnation that its pod belongs to. */
export interface IncarnationStatus extends IncarnationRecord {
  readonly version: 1;
  /** The ordinal of the server that replicates from the feeder. Only set while receiving. */
  readonly head?: number;
  /** The head dials a feeder. It stops when its server restarts, and after 30 s without a link. */
  readonly attached?: boolean;
  /** The next order must repeat this value. It changes with each accepted order, so late or replayed orders fail. */
  readonly nonce: string;
}

/** The status after an order. */
export interface OrderReply extends IncarnationStatus {
  /** Why the order was not executed, as a full sentence. */
  readonly refusal?: string;
}

/** An order of a feeder. Agents in the phase `active` refuse every order except `migration` and a repeated `promote`. */
export type ReceiveOrder = { readonly id: string; readonly nonce: string } & (
  | {
      /** Makes the head a replica of the feeder at `host` and `port`. */
      readonly order: 'attach';
      readonly host: string;
      readonly port: number;
      readonly source: string;
      /** Allows replacing a complete copy of a different source. Only a person's explicit order sets it. */
      readonly discard?: boolean;
    }
  /** Any server's agent accepts this order, in the phases `receiving` and `active`. */
  | { readonly order: 'migration'; readonly record: MigrationRecord }
  | { readonly order: 'record'; readonly load: LoadRecord }
  | {
      /** Ends the receiving phase. It is refused unless the load is `complete` and all servers have reached `offset`. */
      readonly order: 'promote';
      readonly offset: number;
    }
);
