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
