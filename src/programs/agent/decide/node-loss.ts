import { event } from '../events.js';
import type { Address, Known } from './known.js';
import { LEASE_MS } from './lease.js';
import type { NodeLossMemory } from './memory.js';
import { idle, type Order, type Step } from './orders.js';
import { freshView, runningInfo } from './views.js';

/**
 * After this long without a lease renewal, the agent starts to probe the master's node. Renewals are due every 250 ms.
 */
const LATE_MS = 350;
/**
 * After this long without a renewal, the master's lease has expired. The margin covers network delay and the server's
 * timer.
 */
const SILENT_MS = LEASE_MS + 200;
/** Trust a master's lease only after it has been renewed for this long. */
const STEADY_MS = 3000;
/**
 * The interval between connection probes. At least `MIN_PROBES` must go unanswered, because a few packets may be lost.
 */
const PROBE_EVERY_MS = 50;
const MIN_PROBES = 10;
/** A probe without a reply after this long counts as unanswered. A network round trip takes less. */
const ANSWERS_MS = 200;
/**
 * The local Sentinel's down-after once the master's node is declared lost. No topology may configure a value this low.
 */
const DOWN_AFTER_MS = 400;

/**
 * Detects the loss of the master's node, if `detectNodeLoss` is set. It runs on replicas. A silent process may only be
 * busy, but a node that does not respond to new connections is down or isolated. Its master stops accepting writes when
 * the lease expires (see lease.ts), so there is no need to wait for down-after. The agent makes its own Sentinel
 * consider the master down at once. When a majority does, the takeover begins.
 *
 * | Condition | Action |
 * |---|---|
 * | The master's last lease renewal is less than 350 ms old | None |
 * | The renewal is late, but the lease was held for less than 3 s | Leave the failover to the normal down-after |
 * | The renewal is late | Probe the master's node every 50 ms |
 * | The node accepts or refuses a probe | Use the normal down-after: the master is busy, or its agent has exited |
 * | The network returns an error for a probe | Use the normal down-after: the error proves nothing about the node |
 * | No renewal for 900 ms, and 10 probes are unanswered | Declare the node lost: lower the local Sentinel's down-after to 400 ms |
 * | Renewals resume, or the replica has a new master | Restore down-after, even if a previous agent process lowered it |
 */
export function decideNodeLoss(known: Known, memory: NodeLossMemory, nextNumber: () => number): Step<NodeLossMemory> {
  const { plan, now, lease } = known;
  if (!plan.detectNodeLoss) return idle(memory, 'node loss detection is off in this topology');
  const info = runningInfo(known);
  const master = info?.role === 'replica' && info.master !== plan.me ? info.master : undefined;
  const since = master === memory.master ? memory.since : now;
  if (master === undefined || lease === undefined || master !== memory.master || now - lease.heardAt < LATE_MS) {
    const orders: Order[] = [];
    let { restoredAt } = memory;
    if (isLost(memory) || isStillLowered(known, memory)) {
      orders.push({ do: 'set-down-after', ms: plan.downAfter, of: 'own' });
      restoredAt = now;
    }
    return { memory: { master, since, restoredAt }, orders, needs: WATCHING, why: 'the master is reachable' };
  }
  if (isLost(memory)) return idle(memory, "the master's node was reported as lost", URGENT);
  if (memory.answer) return idle(memory, memory.answer);
  const heldSince = Math.max(lease.steadySince, since ?? now);
  if (lease.heardAt - heldSince < STEADY_MS) return idle(memory, 'the master has not held its lease for long enough');
  return lookForMachine(known, memory, master, now - lease.heardAt, nextNumber);
}

/** Whether the local Sentinel still has the lowered down-after, because the agent restarted or an order was lost. */
function isStillLowered({ sentinels, plan }: Known, { restoredAt = -Infinity }: NodeLossMemory): boolean {
  return freshView(sentinels.get(plan.nearest), restoredAt + ANSWERS_MS)?.downAfter === DOWN_AFTER_MS;
}

function lookForMachine(
  known: Known,
  memory: NodeLossMemory,
  master: Address,
  silent: number,
  nextNumber: () => number,
): Step<NodeLossMemory> {
  const { plan, now, results } = known;
  const { probes = [] } = memory;
  const result = probes.map(({ number }) => results.get(number)).find((ended) => ended !== undefined);
  if (result !== undefined) {
    const answer =
      result === 'done' ? "the master's node responds" : "the network returned an error for the master's node";
    return idle({ ...memory, answer }, answer);
  }
  const unanswered = probes.filter(({ at }) => now - at >= ANSWERS_MS).length;
  if (silent >= SILENT_MS && unanswered >= MIN_PROBES) {
    return {
      memory: { ...memory, saidAt: now },
      orders: [{ do: 'set-down-after', ms: DOWN_AFTER_MS, of: 'own' }],
      needs: URGENT,
      why: "the master's node is lost",
      say: [event('node-lost', { master, silentMs: Math.round(silent), attempts: probes.length })],
      again: PROBE_EVERY_MS,
    };
  }
  const why = "probing the master's node";
  const last = probes.at(-1)?.at ?? Number.NEGATIVE_INFINITY;
  if (now - last < PROBE_EVERY_MS) return { ...idle(memory, why), again: PROBE_EVERY_MS - (now - last) };
  const number = nextNumber();
  // Probe the Sentinel in the master's pod, because client load cannot saturate its port.
  const machine = plan.sentinels[plan.servers.indexOf(master)] ?? master;
  return {
    memory: { ...memory, probes: [...probes, { number, at: now }] },
    orders: [{ do: 'probe', machine, number }],
    needs: {},
    why,
    again: PROBE_EVERY_MS,
  };
}

const WATCHING = { lease: LATE_MS };
const URGENT = { sentinels: 50, own: 50 };

/**
 * Whether this agent has declared the master's node lost. Data recently received from the master then no longer counts.
 */
export function isLost({ saidAt }: NodeLossMemory): boolean {
  return saidAt !== undefined;
}
