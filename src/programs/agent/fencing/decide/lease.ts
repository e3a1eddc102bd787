import { usesLease } from '../../../../contract/policy.js';
import { event } from '../../state/events.js';
import type { MemberAddress, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { MASTER_HEARTBEAT_MS } from '../../state/reports.js';
import { runningInfo } from '../../state/views.js';
import { CONFIRM_INTERVAL_MS, type FenceMemory } from './fence.js';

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
 * replicated, so the replicas' agents can tell when the master has stopped accepting writes (see `decideNodeLoss`).
 *
 * | Condition | Action |
 * |---|---|
 * | Enough replicas confirm, or a majority of the Sentinels replies | Renew the lease every 250 ms |
 * | Too few replicas confirm, and too few Sentinels reply | None: the lease expires after 700 ms, and the server blocks writes |
 * | The agent has started or stalled since the last confirmation | Get a new confirmation first |
 * | The lease has expired | Fence the master (pause its writes) until the fence is lifted |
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

/**
 * How long a replica's agent waits for the master to renew its lease (its permission to accept writes). The agent then
 * starts to test whether the master's node responds. Renewals are due every 250 ms.
 */
const PROBE_AFTER_MS = 350;
/**
 * After this long without a renewal, the master's lease has expired. The margin covers network delay and the server's
 * timer.
 */
const LEASE_EXPIRED_MS = LEASE_MS + 200;
/**
 * How long a replica must have been receiving the master's lease renewals before it relies on them. Until then, missing
 * renewals do not trigger a fast failover.
 */
const LEASE_TRUST_AFTER_MS = 3000;
/**
 * The interval between connection attempts to the master's node. At least `MIN_PROBES` attempts must go unanswered
 * before the node counts as lost, because a few packets may be dropped.
 */
const PROBE_INTERVAL_MS = 50;
const MIN_PROBES = 10;
/** A connection attempt to the master's node counts as unanswered after this long, which exceeds a round trip. */
const PROBE_TIMEOUT_MS = 200;

export interface NodeLossMemory {
  /** The master whose node the agent monitors. `since` is the time at which the monitoring began. */
  readonly master?: MemberAddress;
  readonly since?: number;
  /**
   * Describes how the master's node responded to a test connection. While this field is set, the agent opens no more
   * test connections. The field is cleared when the master next renews its write lease.
   */
  readonly probeResult?: string;
  /** The connection probes sent to the master's node. */
  readonly probes?: readonly { readonly number: number; readonly at: number }[];
  /** The time at which the agent declared the node lost. */
  readonly declaredLostAt?: number;
}

/**
 * Detects the loss of the master's node, if `detectNodeLoss` is set. This decision runs in the replicas' pods.
 *
 * A node that does not respond to new connections is down or isolated, not merely busy. Its master stops accepting
 * writes when its lease expires, so there is no need to wait for down-after. The agent makes its own
 * Sentinel consider the master down at once. When a majority of the Sentinels agrees, an election starts.
 *
 * `durable` needs no lease, because an early failover loses nothing. The heartbeats of the master's agent take the place
 * of the renewals.
 *
 * | Condition | Action |
 * |---|---|
 * | The master's last lease renewal is less than 350 ms old | None |
 * | The renewal is late, but the lease was held for less than 3 s | Leave the failover to the normal down-after |
 * | The renewal is late | Probe the master's node every 50 ms |
 * | The node accepts or refuses a probe | Use the normal down-after: the master is busy, or its agent has exited |
 * | The network returns an error for a probe | Use the normal down-after: the error proves nothing about the node |
 * | No renewal for 900 ms, and 10 probes are unanswered | Declare the node lost: lower the local Sentinel's down-after to 400 ms |
 * | Renewals resume, or the replica has a new master | Restore down-after |
 */
export function decideNodeLoss(
  observed: ObservedState,
  memory: NodeLossMemory,
  nextNumber: () => number,
): Step<NodeLossMemory> {
  const { plan, now, lease } = observed;
  if (!plan.detectNodeLoss) return idle(memory, 'node loss detection is off in this topology');
  const info = runningInfo(observed);
  const master = info?.role === 'replica' && info.master !== plan.me ? info.master : undefined;
  const lateMs = plan.holdsReplies ? MASTER_HEARTBEAT_MS + PROBE_INTERVAL_MS : PROBE_AFTER_MS;
  const since = master === memory.master ? memory.since : now;
  if (master === undefined || lease === undefined || master !== memory.master || now < lease.renewedAt + lateMs) {
    return idle({ master, since }, 'the master is reachable', { lease: lateMs });
  }
  if (isNodeLost(memory)) return idle(memory, "the master's node was reported as lost", URGENT_NEEDS);
  if (memory.probeResult) return idle(memory, memory.probeResult);
  const heldSince = Math.max(lease.steadySince, since ?? now);
  if (lease.renewedAt - heldSince < LEASE_TRUST_AFTER_MS)
    return idle(memory, "the master's lease is too new to be used for node loss detection");
  return probeNode(observed, memory, master, now - lease.renewedAt, nextNumber);
}

function probeNode(
  observed: ObservedState,
  memory: NodeLossMemory,
  master: MemberAddress,
  silentMs: number,
  nextNumber: () => number,
): Step<NodeLossMemory> {
  const { plan, now, results } = observed;
  const { probes = [] } = memory;
  const result = probes.map(({ number }) => results.get(number)).find((outcome) => outcome !== undefined);
  if (result !== undefined) {
    const probeResult =
      result === 'done' ? "the master's node responds" : "probing the master's node failed with a network error";
    return idle({ ...memory, probeResult }, probeResult);
  }
  const unanswered = probes.filter(({ at }) => now - at >= PROBE_TIMEOUT_MS).length;
  if (silentMs >= LEASE_EXPIRED_MS && unanswered >= MIN_PROBES) {
    return {
      memory: { ...memory, declaredLostAt: now },
      orders: [],
      needs: URGENT_NEEDS,
      why: "the master's node is lost",
      log: [event('node-lost', { master, silentMs: Math.round(silentMs), attempts: probes.length })],
      again: PROBE_INTERVAL_MS,
    };
  }
  const why = "probing the master's node";
  const last = probes.at(-1)?.at ?? Number.NEGATIVE_INFINITY;
  if (now - last < PROBE_INTERVAL_MS) return { ...idle(memory, why), again: PROBE_INTERVAL_MS - (now - last) };
  const number = nextNumber();
  // Probe the Sentinel in the master's pod, because client load cannot saturate its port.
  const machine = plan.sentinels[plan.servers.indexOf(master)] ?? master;
  return {
    memory: { ...memory, probes: [...probes, { number, at: now }] },
    orders: [{ do: 'probe', machine, number }],
    needs: {},
    why,
    again: PROBE_INTERVAL_MS,
  };
}

const URGENT_NEEDS = { sentinels: 50, own: 50 };

/**
 * Whether this agent has declared the master's node lost. If so, a failover may start even though the replica has
 * recently received data from the master.
 */
export function isNodeLost({ declaredLostAt }: NodeLossMemory): boolean {
  return declaredLostAt !== undefined;
}
