/**
 * The protocol between the agents and a feeder (the mover or the restore Job).
 *
 * A topology that receives data consists only of replicas. One server, the head, replicates from the feeder, and the
 * other servers replicate from the head. No Sentinel runs until the topology is promoted, and promotion is final.
 */

/** `GET` returns an {@link IncarnationStatus}. `POST` takes a signed {@link ReceiveOrder} and returns the new status. */
export const INCARNATION_PATH = '/incarnation';

/** The request header that holds the hex HMAC-SHA256 of an order's body, keyed with the replication password. */
export const SIGNATURE_HEADER = 'x-signature';

/**
 * - `new`: the volume is empty, and the agent has not yet learned the phase from its peers.
 * - `receiving`: the server is a read-only replica, and a feeder may load data into it.
 * - `active`: the topology was promoted, or never received data. No order can load or flush it.
 */
export type Phase = 'new' | 'receiving' | 'active';

/** The data that a receiving topology holds, as reported by its feeder. Agents store it on their volumes. */
export interface LoadRecord {
  /** Identifies the data set: the source's replication ID, or the name of a backup. */
  readonly source: string;
  /** `complete` means that the feeder has verified the copy. A `complete` copy is only replaced with `discard`. */
  readonly state: 'loading' | 'complete' | 'failed';
  /** Why the load failed, including the affected key if there is one. `status` shows it. */
  readonly problem?: string;
}

/** An agent's view of the incarnation that its pod belongs to. */
export interface IncarnationStatus {
  readonly version: 1;
  /** A random ID that all members share. It changes only when the topology starts again without data. */
  readonly id?: string;
  readonly phase: Phase;
  /** The ordinal of the server that replicates from the feeder. */
  readonly head?: number;
  readonly load?: LoadRecord;
  /** The next order must repeat this value. It changes with each accepted order, so late or replayed orders fail. */
  readonly nonce: string;
}

/** An order of a feeder. Agents in the phase `active` refuse every order except a repeated `promote`. */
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
  | { readonly order: 'record'; readonly load: LoadRecord }
  | {
      /** Ends the receiving phase. It is refused unless the load is `complete` and the head has reached `offset`. */
      readonly order: 'promote';
      readonly offset: number;
    }
);
