import { event } from '../events.js';
import type { BaseStep } from './orders.js';

/** What the own Sentinel says of its master, and of the other Sentinels. */
export interface StaleVotesKnown {
  /** ms */
  readonly now: number;
  /** Its place among the Sentinels, by ordinal. */
  readonly place: number;
  /** It answers, considers its master up, and is at no failover. */
  readonly isCalm: boolean;
  /** Of each of the others: `sentinel`, and `master_down`, `s_down`, `disconnected` and so on. */
  readonly others: readonly (readonly string[])[];
}

export interface StaleVotesMemory {
  /** Since which look it has counted a vote that is over. */
  readonly since?: number;
  readonly endedAt?: number;
}

/** SIGKILL to the own Sentinel: its container starts another one, which has counted nothing yet. */
export type StaleVotesOrder = { readonly do: 'end-sentinel' };

export type StaleVotesStep = BaseStep<StaleVotesMemory, StaleVotesOrder>;

/** Between two looks, ms. */
export const STALE_VOTES_LOOK_MS = 10_000;
/** Redis itself forgets such a vote after 5 s. */
const STALE_MS = 30_000;
/** As long as a Sentinel takes to be back and to be healthy again, and some more: so they have turns, ms. */
const TURN_MS = 30_000;
/** Its container may wait for Kubernetes, ms. */
const ENDED_MS = 60_000;

/**
 * A Sentinel that considers its master down asks the others, and keeps who agrees. Redis and Valkey 8 forget that after 5 s. Valkey
 * 9.1.2 keeps it for ever once the failover is over. The next time that this Sentinel alone does not reach the master, it then takes
 * the quorum for given, and replaces a master that all others reach. So it is restarted, one after the other.
 *
 * | own Sentinel                                   | the others                                                            | then     |
 * |------------------------------------------------|-----------------------------------------------------------------------|----------|
 * | considers its master down, or is at a failover |                                                                       | nothing  |
 * | considers it up                                | none of them is counted as one that considers it down                 | nothing  |
 * | considers it up                                | one is counted, and one is down or not connected                      | waits    |
 * | considers it up                                | one is counted for 30 s, and 30 s more for each ordinal below its own | is ended |
 */
export function decideStaleVotes(known: StaleVotesKnown, memory: StaleVotesMemory): StaleVotesStep {
  const { now, place, isCalm, others } = known;
  const { endedAt } = memory;
  const idle = (why: string, since?: number): StaleVotesStep => ({ memory: { since, endedAt }, orders: [], why });
  if (endedAt !== undefined && now - endedAt < ENDED_MS) return idle('its Sentinel restarts');
  if (!isCalm) return idle('its Sentinel does not answer, considers the master down, or is at a failover');
  if (!others.some((flags) => flags.includes('master_down'))) return idle('its Sentinel counts no stale vote');
  const areHealthy = others.every((flags) => flags.every((flag) => flag === 'sentinel' || flag === 'master_down'));
  if (!areHealthy) return idle('waits until the other Sentinels are up');
  const since = memory.since ?? now;
  if (now - since < STALE_MS + place * TURN_MS)
    return idle('its Sentinel counts a stale vote, and waits for its turn', since);
  return {
    memory: { endedAt: now },
    orders: [{ do: 'end-sentinel' }],
    say: [event('ended-sentinel', { reason: 'counts-votes-that-are-over' })],
    why: 'its Sentinel restarts',
  };
}
