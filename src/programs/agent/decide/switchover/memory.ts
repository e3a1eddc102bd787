import type { SwitchoverResult } from '../../../../contract/switchover.js';
import type { Election } from '../election.js';
import type { CompletedPromotion } from '../failover.js';
import type { ReceivedSwitchover } from '../observed-state.js';

export interface SwitchoverMemory {
  readonly request?: ReceivedSwitchover;
  /** The progress of the preflight checks. Undefined once they have passed. */
  readonly preflight?: Preflight;
  /** The results of the latest requests, newest first. */
  readonly results?: readonly SwitchoverResult[];
}

export interface Preflight {
  readonly since: number;
  /** A recent offset of the master, and the time at which it was read. */
  readonly checkpoint?: { readonly offset: number; readonly at: number };
}

export interface ResumeMemory {
  /** The key in `observed.results` for the result of the pending CLIENT UNPAUSE. */
  readonly unpause?: number;
  readonly election?: Election;
  /** The earliest time for the next election. */
  readonly notBefore?: number;
  /**
   * Set while the agent announces to the Sentinels that this server is still the master, because a switchover was
   * aborted. As after a promotion, the announcement is repeated until a majority agrees.
   */
  readonly announced?: CompletedPromotion;
}
