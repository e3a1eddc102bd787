/** A request that the master's agent perform a switchover while its pod keeps running. */
export interface SwitchoverRequest {
  /** A random ID. An agent handles each ID once. */
  readonly id: string;
  /** The ordinal of the server to promote. Undefined for any replica that is in sync. */
  readonly to?: number;
  /**
   * The Sentinels' configuration epoch when the request was made. The agent refuses the request if the epoch has
   * changed.
   */
  readonly epoch: number;
}

/** The result of a switchover request. */
export type SwitchoverResult = { readonly id: string } & (
  | {
      readonly outcome: 'switched';
      /** The ordinal of the new master. */
      readonly master: number;
      /** The time from the pause of writes until the promotion. */
      readonly writesPausedMs: number;
    }
  | {
      /**
       * `refused` means that writes were never paused. `aborted` means that writes were paused, and will resume on
       * whichever server the Sentinels confirm as master.
       */
      readonly outcome: 'refused' | 'aborted';
      readonly reason: string;
    }
);

/** The maximum age of a switchover request. Agents refuse older requests, because the sender may have given up. */
export const SWITCHOVER_EXPIRY_MS = 5000;

/**
 * The agent's HTTP path for a signed `POST` of a `SwitchoverRequest`. The agent replies with 202, and later lists the
 * result in `/status`. The request names its epoch, so a replay cannot move the master a second time.
 */
export const SWITCHOVER_PATH = '/switchover';

/** How long a sender waits for the result of a switchover. It exceeds the sum of the timeouts of all steps. */
export const SWITCHOVER_RESULT_TIMEOUT_MS = 40_000;

/**
 * How often a sender polls the agent for the result. Each poll makes the agent serialize its status, so polling more
 * often could slow down the switchover.
 */
export const SWITCHOVER_POLL_MS = 250;

/**
 * The part of the grace period in which a replica stops even if the master needs it. The preStop hook gives up when 35 s
 * are left, and the agent needs some time before that to request a snapshot.
 */
export const HOLD_RESERVE_MS = 38_000;
