/** A request to the master's agent to switch over without stopping its pod. */
export interface SwitchoverRequest {
  /** A random ID. An agent handles each ID once. */
  readonly id: string;
  /** The ordinal of the server to promote. Undefined for any replica that is in sync. */
  readonly to?: number;
  /** The Sentinels' configuration epoch when the request was made. The request is refused in any other epoch. */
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
       * With `refused`, writes were never paused. With `aborted`, writes were paused, and they resume on the master
       * that the Sentinels confirm.
       */
      readonly outcome: 'refused' | 'aborted';
      readonly reason: string;
    }
);

/** The maximum age of a switchover request. An agent refuses an older request, because its sender may have given up. */
export const SWITCHOVER_EXPIRY_MS = 5000;
