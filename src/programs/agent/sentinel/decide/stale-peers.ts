import { event } from '../../state/events.js';
import type { BaseStep } from '../../state/orders.js';

/** The state of one Sentinel's lists of replicas and Sentinels. */
export interface PeerListState {
  /** Whether it lists a stale peer: a replica or Sentinel that is not a member and has left. */
  readonly hasStalePeer: boolean;
  /** Whether it replies, runs no failover, and considers the master and all remaining Sentinels up. */
  readonly isHealthy: boolean;
}

export interface StalePeersObservation {
  /** The current time, in milliseconds. */
  readonly now: number;
  readonly local: PeerListState;
  /** The Sentinels with a higher ordinal. They are polled only if the local Sentinel lists a stale peer. */
  readonly higher: readonly PeerListState[];
}

export interface StalePeersMemory {
  /** The time since which the local Sentinel has been healthy and has listed a stale peer. */
  readonly stalePeerSince?: number;
  readonly killedAt?: number;
}

export type StalePeersStep = BaseStep<StalePeersMemory, { readonly do: 'end-sentinel' }>;

/** How often the agent checks its Sentinel for stale peers. */
export const STALE_PEERS_POLL_MS = 10_000;
/**
 * How long all Sentinels must be up before a restart. A rolling update replaces the next pod after 15 s, so this is
 * long enough for most updates to finish first.
 */
const STALE_PEER_TIMEOUT_MS = 30_000;
/**
 * The minimum interval between restarts of the local Sentinel. It is long because Kubernetes may delay restarting the
 * container.
 */
const MIN_RESTART_INTERVAL_MS = 60_000;

/**
 * Restarts a Sentinel that lists a stale peer, such as a copy tool or a pod that a scale-down has removed. A Sentinel
 * never forgets a peer, and a removed Sentinel still counts towards its majority. SENTINEL RESET would make it forget
 * the members too.
 *
 * Of the Sentinels that list a stale peer, only the one with the highest ordinal may restart. Two of them therefore do
 * not restart together, even if their timers expire at the same moment.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The local Sentinel was restarted in the last 60 s, or lists no foreign replica or Sentinel that has left | None |
 * | It has considered the master or a remaining Sentinel down in the last 30 s, or found the peer in that time | Wait |
 * | A Sentinel with a higher ordinal is not healthy, or lists such a peer too | Wait |
 * | Otherwise | Restart the local Sentinel |
 */
export function decideStalePeers(observed: StalePeersObservation, memory: StalePeersMemory): StalePeersStep {
  const { now, local, higher } = observed;
  const { killedAt, stalePeerSince = now } = memory;
  if (killedAt !== undefined && now - killedAt < MIN_RESTART_INTERVAL_MS) {
    return idle({ killedAt }, 'the local Sentinel is restarting');
  }
  if (!local.isHealthy) return idle({}, 'waiting for the master and all Sentinels to be up');
  if (!local.hasStalePeer) return idle({}, 'the local Sentinel has no stale peer');
  if (now - stalePeerSince < STALE_PEER_TIMEOUT_MS) {
    return idle({ stalePeerSince }, 'the local Sentinel has a stale peer, and restarts soon to clear it');
  }
  if (higher.some(({ hasStalePeer, isHealthy }) => hasStalePeer || !isHealthy)) {
    return idle({ stalePeerSince }, 'waiting for the Sentinels with a higher ordinal to clear their stale peers');
  }
  return {
    memory: { killedAt: now },
    orders: [{ do: 'end-sentinel' }],
    log: [event('sentinel-killed', { reason: 'stale-peer' })],
    why: 'the local Sentinel is restarting',
  };
}

function idle(memory: StalePeersMemory, why: string): StalePeersStep {
  return { memory, orders: [], why };
}
