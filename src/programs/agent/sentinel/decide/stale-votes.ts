import { event } from '../../state/events.js';
import type { BaseStep } from '../../state/orders.js';

export interface StaleVotesObservation {
  /** The current time, in milliseconds. */
  readonly now: number;
  /** The ordinal of the local Sentinel. */
  readonly ordinal: number;
  /** The number of Sentinels in the topology. */
  readonly sentinelCount: number;
  /** Whether the local Sentinel replies, considers the master up, and runs no failover. */
  readonly seesMasterUp: boolean;
  /** The flags that the local Sentinel reports for each other Sentinel, except stale peers. */
  readonly others: readonly (readonly string[])[];
  /** Whether the local Sentinel lists a stale peer: a replica or Sentinel that is not a member and has left. */
  readonly hasStalePeer?: boolean;
}

export interface StaleVotesMemory {
  /**
   * The time since which the local Sentinel has had a stale vote: another Sentinel's report that the master is down
   * (the `master_down` flag), although the master is up.
   */
  readonly staleVoteSince?: number;
  /** The time since which the local Sentinel has listed a stale peer while all other Sentinels were healthy. */
  readonly stalePeerSince?: number;
  readonly killedAt?: number;
}

/** Makes the local Sentinel forget its stale votes, or sends SIGKILL to it so that it forgets a stale peer. */
export type StaleVotesOrder = { readonly do: 'clear-votes' | 'end-sentinel' };

export type StaleVotesStep = BaseStep<StaleVotesMemory, StaleVotesOrder>;

/**
 * How often the agent checks whether its Sentinel still counts other Sentinels' outdated reports that the master is
 * down.
 */
export const STALE_VOTES_POLL_MS = 10_000;
/** How long a correct Sentinel keeps another Sentinel's report that the master is down. */
const VOTE_LIFETIME_MS = 5000;
/** How long the last Sentinel may list a stale peer before its agent restarts it. */
const STALE_PEER_TIMEOUT_MS = 30_000;
/**
 * Each pod waits this much longer than the next one before it restarts its Sentinel, so Sentinels restart one at a
 * time. The last pod goes first, because a scale-down replaces it while the removed pods may still be running.
 */
const RESTART_STAGGER_MS = 30_000;
/**
 * The minimum interval between restarts of the local Sentinel. It is long because Kubernetes may delay restarting the
 * container.
 */
const MIN_RESTART_INTERVAL_MS = 60_000;

/**
 * Clears stale `master_down` votes. A Sentinel that considers the master down asks the others and records which agree.
 * Redis and Valkey 8 discard those votes after 5 s, but Valkey 9.1 keeps them forever after a failover. If such a
 * Sentinel later loses contact with the master, the old votes give it a quorum. It then replaces a master that all other
 * Sentinels can still reach. Clearing the votes needs no restart, so it is safe while another Sentinel is down.
 *
 * A Sentinel also never forgets a peer, such as a copy tool or a pod that a scale-down has removed. A removed Sentinel
 * still counts towards its majority. SENTINEL RESET would make it forget the members too, so the agent restarts it.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The local Sentinel does not reply, considers the master down, or runs a failover | None |
 * | It has listed another Sentinel with `master_down` for more than 5 s | Clear the votes |
 * | It was restarted in the last 60 s, or lists no foreign replica or Sentinel that has left | None |
 * | One of the remaining Sentinels is not healthy | Wait |
 * | It has listed that peer for 30 s, plus 30 s for each Sentinel with a higher ordinal | Restart the local Sentinel |
 */
export function decideStaleVotes(observed: StaleVotesObservation, memory: StaleVotesMemory): StaleVotesStep {
  const { now, seesMasterUp, others } = observed;
  const { killedAt, staleVoteSince = now } = memory;
  if (!seesMasterUp) {
    return idle({ killedAt }, 'the local Sentinel does not reply, considers the master down, or is in a failover');
  }
  if (!others.some((flags) => flags.includes('master_down'))) return decideStalePeer(observed, memory);
  if (now - staleVoteSince <= VOTE_LIFETIME_MS) {
    return idle({ killedAt, staleVoteSince }, 'waiting for a stale master_down vote to expire');
  }
  return {
    memory: { killedAt },
    orders: [{ do: 'clear-votes' }],
    log: [event('sentinel-reconnects', { reason: 'stale-votes' })],
    why: 'clearing stale master_down votes',
  };
}

function decideStalePeer(observed: StaleVotesObservation, memory: StaleVotesMemory): StaleVotesStep {
  const { now, ordinal, sentinelCount, others, hasStalePeer } = observed;
  const { killedAt, stalePeerSince = now } = memory;
  if (killedAt !== undefined && now - killedAt < MIN_RESTART_INTERVAL_MS) {
    return idle({ killedAt }, 'the local Sentinel is restarting');
  }
  if (!hasStalePeer) return idle({}, 'the local Sentinel has no stale master_down vote');
  const areHealthy = others.every((flags) => flags.every((flag) => flag === 'sentinel'));
  if (!areHealthy) return idle({}, 'waiting for the other Sentinels to be up');
  if (now - stalePeerSince < STALE_PEER_TIMEOUT_MS + (sentinelCount - 1 - ordinal) * RESTART_STAGGER_MS) {
    return idle({ stalePeerSince }, 'the local Sentinel has a stale peer, and restarts soon to clear it');
  }
  return {
    memory: { killedAt: now },
    orders: [{ do: 'end-sentinel' }],
    log: [event('sentinel-killed', { reason: 'stale-peer' })],
    why: 'the local Sentinel is restarting',
  };
}

function idle(memory: StaleVotesMemory, why: string): StaleVotesStep {
  return { memory, orders: [], why };
}
