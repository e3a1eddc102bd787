import { event } from '../../events.js';
import type { ServerInfo } from '../observed-state.js';
import { idle, type Order, type Step } from '../orders.js';
import { hasData } from '../position.js';
import { setAside } from '../start-orders.js';
import { freshInfo, infoAt, runningInfo } from '../views.js';
import { headOf, isHead, type ReceivingState, unconfirmedMembers } from './state.js';

/** The minimum interval between two attempts to start the server or to send it REPLICAOF. */
const REPEAT_ORDER_MS = 5000;
/**
 * How long server 0 keeps trying to reconnect to the process that imports data. It must not try forever, because
 * Kubernetes may give that process's IP address to another pod.
 */
const FEEDER_TIMEOUT_MS = 30_000;
/** The retry interval for the REPLICAOF that makes the master of a disaster recovery site read-only. */
const REPEAT_STOP_MS = 200;

export interface ChainMemory {
  readonly orderedAt?: number;
  /**
   * The time at which the master was ordered to stop accepting writes, because its disaster recovery site became
   * read-only.
   */
  readonly stoppedAt?: number;
  /**
   * The time since which the server's replication has been faulty during a data import. Faulty means that the server is
   * a master, replicates from the wrong server, or has lost its link to the process that imports data.
   */
  readonly faultySince?: number;
}

/**
 * Keeps the local server in the replica role while the topology imports data from a migration, a restore or another
 * disaster recovery site. Server 0 replicates from the importing process (the feeder), and the other servers replicate
 * from server 0. Without a feeder, server 0 replicates from a closed port, which keeps it read-only. The first matching
 * row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The server waits to start, and its data files are from a newer engine | Wait |
 * | The server waits to start | Start it as a replica |
 * | The server is the master of a demoted or fenced site | Make it read-only, and disconnect its clients |
 * | The server has the wrong master, and its site's last writes are still being replicated | Wait |
 * | The server is master or has the wrong master, and a peer may have been promoted | Wait |
 * | The server is master or has the wrong master | Replicate from server 0. Server 0 itself uses a closed port |
 * | Server 0's link to the feeder has been down for 30 s | Stop replicating from the feeder |
 */
export function decideChain(observed: ReceivingState, memory: ChainMemory): Step<ChainMemory> {
  const { now, plan, server } = observed;
  const { orderedAt = Number.NEGATIVE_INFINITY } = memory;
  const info = runningInfo(observed);
  const role = observed.incarnation.record?.site?.role;
  if (info?.role === 'master' && (role === 'demoted' || role === 'fenced')) return stopWrites(observed, memory, role);
  if (orderedAt >= server.since && now - orderedAt < REPEAT_ORDER_MS) return idle(memory, 'an order is under way');
  if (server.state === 'waiting') return startReplica(observed);
  if (!info || info.loading) return idle({}, 'the server is not available');
  const isMisplaced = info.role === 'master' || (info.master !== headOf(plan) && !isAttached(observed, info));
  // A feeder that attaches again restarts the timeout.
  const hasLostFeeder = isAttached(observed, info) && !info.linkUp && !info.syncing && !observed.incarnation.pending;
  if (!isMisplaced && !hasLostFeeder)
    return idle({}, 'the server replicates from server 0, or from the process that imports data');
  const faultySince = memory.faultySince ?? now;
  if (isMisplaced) {
    if (role && isDraining(observed, info, faultySince)) return idle({ faultySince }, 'draining', { servers: 200 });
    const missing = unconfirmedMembers(observed, faultySince);
    if (missing.length > 0 || infoAt(observed) < faultySince) return idle({ faultySince }, 'asking for a promotion');
  } else if (now - faultySince < FEEDER_TIMEOUT_MS) return idle({ faultySince }, 'waiting for the feeder');
  const reason = isMisplaced ? 'not-promoted' : 'feeder-lost';
  return {
    memory: { orderedAt: now },
    orders: [{ do: 'follow', server: plan.me, master: headOf(plan) }],
    needs: {},
    why: reason,
    log: [event('follow', { master: headOf(plan), reason })],
  };
}

/**
 * Stops the writes on a disaster recovery site that was demoted or fenced, by making its master a replica of a closed
 * port. The master's replicas stay connected, so they still receive its last writes.
 */
function stopWrites({ now, plan }: ReceivingState, memory: ChainMemory, role: string): Step<ChainMemory> {
  const { stoppedAt = Number.NEGATIVE_INFINITY } = memory;
  const step = { ...idle(memory, 'stopping writes', { own: 20 }), again: 20 };
  if (now - stoppedAt < REPEAT_STOP_MS) return step;
  return {
    ...step,
    memory: { stoppedAt: now },
    orders: [{ do: 'follow', server: plan.me, master: plan.me }, { do: 'drop-clients' }, { do: 'unpause' }],
    log: [event('demote', { reason: `site-${role}` })],
  };
}

/**
 * Whether the local server must keep its current master for now, instead of switching to server 0. When a disaster
 * recovery site is demoted, switching too early could lose the last writes. The server waits in two cases:
 * - It has not yet received all writes from its current master.
 * - Server 0 is still master, or still replicates from another member. A full sync from server 0 could then overwrite
 * newer data.
 */
function isDraining(observed: ReceivingState, info: ServerInfo, since: number): boolean {
  const { plan, servers } = observed;
  const master = freshInfo(servers.get(info.master), since);
  if (info.linkUp && (!master || master.role === 'master' || master.offset > info.offset)) return true;
  if (isHead(plan) || info.role === 'master') return false;
  const head = freshInfo(servers.get(headOf(plan)), since);
  return !head || head.role === 'master' || (head.master !== headOf(plan) && plan.servers.includes(head.master));
}

/**
 * Whether the local server is server 0, and is configured to replicate from the feeder (the process that imports data).
 * Any master that is not one of the topology's servers counts as a feeder.
 */
export function isAttached({ plan }: Pick<ReceivingState, 'plan'>, info: ServerInfo | undefined): boolean {
  return isHead(plan) && info?.role === 'replica' && !plan.servers.includes(info.master);
}

function startReplica(observed: ReceivingState): Step<ChainMemory> {
  const { data, plan, now } = observed;
  if (data.there && data.foreign) return idle({}, `${data.fault}`);
  const master = headOf(plan);
  const orders: Order[] = hasData(observed) ? [] : [{ do: 'set-fact', fact: 'incomplete', holds: true }];
  orders.push({ do: 'start-server', as: 'replica', master, setAside: data.fault !== undefined });
  return {
    memory: { orderedAt: now },
    orders,
    needs: {},
    why: 'starts as a replica',
    log: [event('start-replica', { master, reason: 'receiving', ...setAside(data.fault) })],
  };
}
