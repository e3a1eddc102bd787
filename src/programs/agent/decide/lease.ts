import { usesLease } from '../../../contract/policy.js';
import { event } from '../common/events.js';
import { CONFIRM_INTERVAL_MS, type FenceMemory } from './fence.js';
import type { ObservedState } from './observed-state.js';
import { idle, type Step } from './orders.js';
import { runningInfo } from './views.js';

/**
 * How long a master may accept writes after its lease is renewed. The agent renews the lease after checking that the
 * master is not isolated, and the time counts from the start of that check.
 */
export const LEASE_MS = 700;
/**
 * How long the server keeps blocking writes after the master's lease expires, at a minimum. The agent can lift the
 * block sooner. After this time, another server is master, or `min-replicas-max-lag` rejects the writes.
 */
const MIN_WRITE_BLOCK_MS = 5000;
/** Stalls of the agent that are shorter than this are ignored as measurement noise. */
const STALL_THRESHOLD_MS = 10;

export interface LeaseMemory {
  /**
   * The start time of the last check that showed that the master is not isolated. Each renewal of the master's lease
   * needs a newer check.
   */
  readonly verifiedAt?: number;
  /** The agent's total stall time (`realNow - now`) at the last renewal, in milliseconds. */
  readonly stalledMs?: number;
  /** The time at which the lease expires, on the `realNow` clock. */
  readonly endsAt?: number;
  /** The number of the `hold-lease` order that last renewed the lease. */
  readonly number?: number;
  /** Whether the server may still refuse writes because a lease expired. */
  readonly refuses?: boolean;
}

export interface LeaseState {
  readonly lease: LeaseMemory;
  /** Whether the master's lease (its permission to accept writes) has just expired, so the agent must pause writes. */
  readonly mustFence: boolean;
}

/**
 * Renews the master's lease, which is its time-limited permission to accept writes. Leases exist only with
 * `detectNodeLoss`. The server runs the timer itself, so writes stop even if the agent hangs. Each renewal is
 * replicated, so the replicas' agents can tell when the master has stopped accepting writes (see node-loss.ts).
 *
 * | Condition | Action |
 * |---|---|
 * | Enough replicas confirm, or a majority of the Sentinels replies | Renew the lease every 250 ms |
 * | Too few replicas confirm, and too few Sentinels reply | None: the lease expires after 700 ms, and the server blocks writes |
 * | The agent has started or stalled since the last confirmation | Get a new confirmation first |
 * | The lease has expired | Fence the master (pause its writes) until fence.ts lifts the fence |
 * | The fence has been lifted after an expiry | Allow writes again |
 * | The master is fenced or in a switchover | End the lease without allowing writes |
 * | The server is no longer master | End the lease and undo any refusal of writes |
 */
export function decideLease(
  observed: ObservedState,
  lease: LeaseMemory,
  fence: FenceMemory,
  mayWrite: boolean,
  nextNumber: () => number,
): Step<LeaseState> {
  const unchanged = (why: string): Step<LeaseState> => idle({ lease, mustFence: false }, why);
  if (!usesLease(observed.plan)) return unchanged('leases are off in this topology');
  const isMaster = runningInfo(observed)?.role === 'master';
  if (hasExpired(observed, lease)) {
    const mustFence = isMaster && mayWrite;
    const log = mustFence ? [event('fenced', { reason: 'lease-expired' })] : [];
    return { ...idle({ lease: { refuses: true }, mustFence }, 'the lease expired'), log, again: 1 };
  }
  if (!isMaster || !mayWrite) {
    const why = 'not a writable master';
    const { number, refuses } = lease;
    if (number === undefined && (isMaster || !refuses)) return unchanged(why);
    const left = isMaster ? { refuses } : {};
    return {
      memory: { lease: left, mustFence: false },
      orders: [{ do: 'end-lease', mayWrite: !isMaster }],
      needs: {},
      why,
    };
  }
  // Allow writes without waiting for a renewal, because on a slow network no confirmation may arrive in time.
  if (lease.refuses) {
    return {
      ...idle({ lease: {}, mustFence: false }, 'the fence is lifted'),
      orders: [{ do: 'end-lease', mayWrite: true }],
      again: 1,
    };
  }
  return renew(observed, lease, fence, nextNumber);
}

/**
 * Whether the master's lease has expired, by either the server's timer or the agent's clock. The agent's clock is
 * needed because a stalled server starts its timer late.
 */
function hasExpired({ results, realNow }: ObservedState, { number, endsAt = Infinity }: LeaseMemory): boolean {
  return number !== undefined && (results.get(number) === 'done' || realNow > endsAt);
}

/**
 * Renews the master's lease if enough replicas or Sentinels have replied to a new check, which shows that the master is
 * not isolated. The lease counts from the start of that check, because the master may have become isolated since then.
 */
function renew(
  observed: ObservedState,
  lease: LeaseMemory,
  fence: FenceMemory,
  nextNumber: () => number,
): Step<LeaseState> {
  const { confirmed, plan, now, realNow } = observed;
  const needs = { confirmed: CONFIRM_INTERVAL_MS };
  // `now` excludes stalls, so a confirmation from before a stall is older than it appears.
  const stalledMs = realNow - now;
  if (lease.stalledMs === undefined || stalledMs - lease.stalledMs > STALL_THRESHOLD_MS) {
    const memory = { lease: { ...lease, verifiedAt: now - 1, stalledMs }, mustFence: false };
    return idle(memory, 'the agent has just started or stalled; waiting for the replicas to confirm a new write', {
      confirmed: 0,
    });
  }
  const confirmedAt = confirmed && confirmed.replicas >= plan.minReplicas ? confirmed.askedAt : -Infinity;
  const verifiedAt = Math.max(confirmedAt, fence.sentinelsRepliedAt ?? -Infinity);
  const ms = Math.floor(LEASE_MS - (now - verifiedAt));
  if (verifiedAt <= (lease.verifiedAt ?? -Infinity) || ms < CONFIRM_INTERVAL_MS)
    return idle({ lease, mustFence: false }, 'checking that the replicas confirm writes', needs);
  const number = nextNumber();
  return {
    memory: { lease: { verifiedAt, number, stalledMs, endsAt: realNow + ms }, mustFence: false },
    orders: [{ do: 'hold-lease', ms, refuseMs: MIN_WRITE_BLOCK_MS, number }],
    needs,
    why: 'the lease is renewed',
  };
}
