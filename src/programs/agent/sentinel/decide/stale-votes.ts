import { event } from '../../state/events.js';
import type { BaseStep } from '../../state/orders.js';

export interface StaleVotesObservation {
  /** The current time, in milliseconds. */
  readonly now: number;
  /** The ordinal of the local Sentinel. */
  readonly ordinal: number;
  /** Whether the local Sentinel replies, considers the master up, and runs no failover. */
  readonly seesMasterUp: boolean;
  /** The flags that the local Sentinel reports for each other Sentinel. */
  readonly others: readonly (readonly string[])[];
  /** Whether the local Sentinel lists a replica from outside the topology that has disconnected from the master. */
  readonly hasStaleReplica?: boolean;
}

export interface StaleVotesMemory {
  /**
   * The time since which the local Sentinel has had a stale vote: another Sentinel's report that the master is down
   * (the `master_down` flag), although the master is up.
   */
  readonly since?: number;
  readonly killedAt?: number;
}

/** Sends SIGKILL to the local Sentinel, so that it forgets outdated reports that the master is down. */
export type StaleVotesOrder = { readonly do: 'end-sentinel' };

export type StaleVotesStep = BaseStep<StaleVotesMemory, StaleVotesOrder>;

/**
 * How often the agent checks whether its Sentinel still counts other Sentinels' outdated reports that the master is
 * down.
 */
export const STALE_VOTES_POLL_MS = 10_000;
/**
 * How long the local Sentinel may keep a stale vote before the agent restarts it. A stale vote is another Sentinel's
 * outdated report that the master is down. Redis discards such votes after 5 s.
 */
const STALE_VOTE_TIMEOUT_MS = 30_000;
/**
 * Each pod waits this much longer than the previous one before it restarts its Sentinel, so Sentinels restart one at a
 * time.
 */
const RESTART_STAGGER_MS = 30_000;
/**
 * The minimum interval between restarts of the local Sentinel. It is long because Kubernetes may delay restarting the
 * container.
 */
const MIN_RESTART_INTERVAL_MS = 60_000;

/**
 * Restarts a Sentinel that still counts stale `master_down` votes. A Sentinel that considers the master down asks the
 * others and records which agree. Redis and Valkey 8 discard those votes after 5 s, but Valkey 9.1.2 keeps them forever
 * after a failover. If such a Sentinel later loses contact with the master, the old votes give it a quorum. It then
 * replaces a master that all other Sentinels can still reach.
 *
 * A Sentinel also never forgets a replica, such as a copy tool that has left. SENTINEL RESET would make it forget the
 * other Sentinels too, so the agent restarts it in the same way.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The local Sentinel was restarted in the last 60 s | None |
 * | It does not reply, considers the master down, or runs a failover | None |
 * | It lists no other Sentinel with `master_down`, and no foreign replica that has left | None |
 * | Another Sentinel is not healthy | Wait |
 * | The stale vote or replica has lasted 30 s, plus 30 s per ordinal | Restart the local Sentinel |
 */
export function decideStaleVotes(observed: StaleVotesObservation, memory: StaleVotesMemory): StaleVotesStep {
  const { now, ordinal, seesMasterUp, others } = observed;
  const { killedAt } = memory;
  const idle = (why: string, since?: number): StaleVotesStep => ({ memory: { since, killedAt }, orders: [], why });
  if (killedAt !== undefined && now - killedAt < MIN_RESTART_INTERVAL_MS)
    return idle('the local Sentinel is restarting');
  if (!seesMasterUp) return idle('the local Sentinel does not reply, considers the master down, or is in a failover');
  const hasStaleVote = others.some((flags) => flags.includes('master_down'));
  if (!hasStaleVote && !observed.hasStaleReplica) return idle('the local Sentinel has no stale master_down vote');
  const areHealthy = others.every((flags) => flags.every((flag) => flag === 'sentinel' || flag === 'master_down'));
  if (!areHealthy) return idle('waiting for the other Sentinels to be up');
  const since = memory.since ?? now;
  if (now - since < STALE_VOTE_TIMEOUT_MS + ordinal * RESTART_STAGGER_MS)
    return idle(
      `the local Sentinel has a stale ${hasStaleVote ? 'master_down vote' : 'replica'}, and restarts soon to clear it`,
      since,
    );
  return {
    memory: { killedAt: now },
    orders: [{ do: 'end-sentinel' }],
    log: [event('sentinel-killed', { reason: hasStaleVote ? 'stale-votes' : 'stale-replica' })],
    why: 'the local Sentinel is restarting',
  };
}
