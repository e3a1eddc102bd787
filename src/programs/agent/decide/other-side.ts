import { event } from '../events.js';
import type { Known } from './known.js';
import type { OtherSideMemory } from './memory.js';
import { idle, type Order, type Step } from './orders.js';
import { isSilent, majority, runningInfo } from './views.js';

/** The time beyond down-after within which the other side of a partition has elected a master. */
const ELECTED_MS = 1000;
/** How long the local Sentinel stays down. Client libraries have tried another Sentinel by then. */
const AWAY_MS = 10_000;
/** The interval between disconnects, for clients that came back through a Sentinel that still reported this master. */
const DROP_EVERY_MS = 2000;
/**
 * The minimum interval between two such Sentinel restarts. The kubelet delays a container that exits twice in ten
 * minutes.
 */
const AGAIN_MS = 600_000;
/** The Sentinel polling interval while too few replicas are connected. */
const LOOK_MS = 500;

/**
 * Sends the clients of an isolated master to the other side of a network partition. A client may reach both sides. This
 * master rejects its writes and the local Sentinel keeps reporting this master, while the other side has a writable
 * one.
 *
 * The agent cannot tell whether another side exists or the other nodes are dead, so it stops the Sentinel for only a
 * few seconds. A client that reaches another Sentinel stays with it. A client that does not comes back and can still
 * read.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The server is not master, or `minReplicasToWrite` is 0 | None |
 * | Enough replicas acknowledged within down-after plus 1 s, or it never had enough | None |
 * | A majority of the Sentinels replies or refuses connections | None: the master is not isolated |
 * | This was already done in the last 10 minutes | None |
 * | Otherwise | For 10 s, keep the local Sentinel down and disconnect clients every 2 s |
 */
export function decideOtherSide(known: Known, memory: OtherSideMemory): Step<OtherSideMemory> {
  const { now, plan } = known;
  const info = runningInfo(known);
  if (info?.role !== 'master' || plan.minReplicas === 0)
    return idle(NOTHING, 'not a master that needs replicas to accept writes');
  const limit = plan.downAfter + ELECTED_MS;
  const heard = info.replicas.filter(({ online, lagMs }) => online && lagMs < limit).length;
  if (heard >= plan.minReplicas) {
    return idle(staying(memory, true), 'enough replicas are connected');
  }
  // While the topology is starting, no other side exists yet.
  if (!memory.hadReplicas) return idle(memory, 'no replica has connected yet');
  const needs = { own: 1000, sentinels: LOOK_MS };
  const there = plan.sentinels.filter((address) => !isSilent(known.sentinels.get(address), now)).length;
  if (there >= majority(plan.sentinels.length))
    return idle(staying(memory), 'a majority of the Sentinels is reachable', needs);
  const { sentAt, droppedAt = Number.NEGATIVE_INFINITY } = memory;
  const isNew = sentAt === undefined || now - sentAt >= AGAIN_MS;
  if (!isNew && now - sentAt >= AWAY_MS)
    return idle(staying(memory), 'isolated: clients were redirected to the other side of the partition', needs);
  const orders: Order[] = isNew && plan.hasSentinel ? [{ do: 'end-sentinel' }] : [];
  const drops = now - droppedAt >= DROP_EVERY_MS;
  if (drops) orders.push({ do: 'drop-clients' });
  return {
    memory: { hadReplicas: true, sentAt: isNew ? now : sentAt, droppedAt: drops ? now : droppedAt, isAway: true },
    orders,
    needs,
    why: 'isolated: redirecting clients to the other side of the partition',
    say: isNew
      ? [event('clients-sent-away', { seconds: AWAY_MS / 1000, reason: 'cut-off-and-others-may-have-a-master' })]
      : undefined,
    again: LOOK_MS,
  };
}

const NOTHING: OtherSideMemory = {};

/** Returns the memory for the state in which the Sentinel may run and clients may stay. */
function staying(memory: OtherSideMemory, hadReplicas = memory.hadReplicas): OtherSideMemory {
  return memory.isAway || hadReplicas !== memory.hadReplicas ? { hadReplicas, sentAt: memory.sentAt } : memory;
}
