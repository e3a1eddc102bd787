import type { Election } from './election.js';
import type { CompletedPromotion } from './failover.js';
import type { MemberAddress } from './observed-state.js';

/** The state of a switchover, with one type per phase. */
export type SwitchoverPhase =
  | SwitchoverIdle
  | SwitchoverBegun
  | SwitchoverElecting
  | SwitchoverPausing
  | SwitchoverCatchingUp
  | SwitchoverPromoting
  | SwitchoverAgreeing
  | SwitchoverBySentinel
  | SwitchoverEnded;

interface LastDuration {
  /** How long the last switchover paused writes, in milliseconds. */
  readonly lastMs?: number;
}

/** No switchover is in progress. */
export interface SwitchoverIdle extends LastDuration {
  readonly phase?: undefined;
}

/** The switchover has ended, and the pod may stop. */
export interface SwitchoverEnded extends LastDuration {
  readonly phase: 'over';
}

/** The agent checks that the server is master, and looks for promotable replicas. */
export interface SwitchoverBegun extends LastDuration {
  readonly phase: 'begin';
  /** The time at which the current phase began. */
  readonly since: number;
}

interface ElectionProgress extends LastDuration {
  readonly since: number;
  /** The promotable replicas, in order of preference. */
  readonly candidates: readonly MemberAddress[];
  readonly election: Election;
}

export interface SwitchoverElecting extends ElectionProgress {
  readonly phase: 'elect';
}

interface PauseProgress extends ElectionProgress {
  /**
   * The epoch in which the Sentinels elected this agent to perform the switchover. Undefined if it lost the election.
   */
  readonly epoch?: number;
  /** The time at which the agent ordered the pause of writes. Like `pausedUntil`, it is on the `realNow` clock. */
  readonly pausedAt: number;
  readonly pausedUntil: number;
}

/** The agent waits for the server to confirm the pause of writes. */
export interface SwitchoverPausing extends PauseProgress {
  readonly phase: 'pause';
  /** The key in `observed.results` for the result of CLIENT PAUSE. */
  readonly number: number;
}

/** Writes are paused, and the agent waits for a replica to catch up. */
export interface SwitchoverCatchingUp extends PauseProgress {
  readonly phase: 'catch-up';
}

/** The agent waits for the chosen replica to confirm its promotion. */
export interface SwitchoverPromoting extends PauseProgress {
  readonly phase: 'promote';
  readonly chosen: MemberAddress;
  readonly epoch: number;
  /** The key in `observed.results` for the result of the promotion. */
  readonly number: number;
}

/** The replica is promoted, and the agent waits for the Sentinels to report it. */
export interface SwitchoverAgreeing extends PauseProgress {
  readonly phase: 'agree';
  readonly chosen: MemberAddress;
  readonly epoch: number;
  readonly promoted?: CompletedPromotion;
  /**
   * The time at which the old master is due to become a replica. Set only if that step is delayed so that proxies can
   * find the new master first. Until then the old master keeps its role, with writes paused.
   */
  readonly demoteAt?: number;
}

/** The switchover has fallen back to a Sentinel failover. */
export interface SwitchoverBySentinel extends PauseProgress {
  readonly phase: 'by-sentinel';
  /** The replica that has caught up. It may already have been promoted. */
  readonly chosen: MemberAddress;
  readonly askedFailoverAt?: number;
}
