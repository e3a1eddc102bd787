import { event } from '../events.js';
import type { Address, Known } from './known.js';
import type { DemotionMemory } from './memory.js';
import { type Step, within } from './orders.js';
import { LEFT_FOR_MS } from './switch.js';
import { freshInfo, freshView, hasLeft, majority, masterOfSentinels, own, runningInfo } from './views.js';

/** The minimum time between the two polls of the Sentinels that must report the same master. */
const TWICE_MS = 200;
const FRESH_MS = 1500;
/** The maximum age of the Sentinel replies that determine the epoch at the time of a promotion. */
const TURN_MS = 5000;
/**
 * In `strict`, how long a replaced master waits for the new master to reply. A reported master has been promoted, so if
 * it does not reply as master for this long, it has exited since.
 */
const ENDED_MS = 3000;
/** The delay before a REPLICAOF that had no effect is sent again. */
const AGAIN_MS = 1000;

/**
 * Points the local server at the master that a majority of the Sentinels reports. Sentinel itself would take about ten
 * seconds. A replaced master also disconnects its clients, so that pooled connections move. A replica that missed the
 * announcement is reconfigured too, because a `strict` master accepts no writes without a replica.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | A switchover is in progress | None |
 * | No majority of the Sentinels reports a master other than this server or its current master | None |
 * | The reported master is not a member, and this server is master or was not its replica | None (see `decideForeignMaster`) |
 * | This server was just promoted, and the Sentinels still report its previous master with no newer epoch | Wait for the announcement, up to the failover timeout |
 * | This replica was detached from the reported master for an election | Wait 5 s, then reattach it, because the election has failed |
 * | A second poll 200 ms later agrees, and the reported master replies as master | Replicate from it. A former master also disconnects its clients |
 * | `strict`: this server is master, and a majority has reported another for 3 s | Do the same without that server's reply. It may have accepted writes, and cannot restart while this server is master |
 * | Otherwise | Poll again |
 */
export function decideDemotion(
  known: Known,
  memory: DemotionMemory,
  undisturbed: boolean,
  followed?: Address,
): Step<DemotionMemory> {
  const hasTurned = followed !== undefined && runningInfo(known)?.role === 'master';
  const turned = hasTurned ? turn(known, followed) : memory.turned;
  const step = follow(known, memory, undisturbed, turned, followed);
  return turned === undefined ? step : within(step, { ...step.memory, turned });
}

/** Records the previous master and the Sentinels' epoch when the local server is promoted. */
function turn(known: Known, from: Address): DemotionMemory['turned'] {
  return { from, epoch: masterOfSentinels(known, known.now - TURN_MS).epoch, at: known.now };
}

function follow(
  known: Known,
  memory: DemotionMemory,
  undisturbed: boolean,
  turned: DemotionMemory['turned'],
  followed: Address | undefined,
): Step<DemotionMemory> {
  const { plan, now } = known;
  const info = runningInfo(known);
  if (!info) return { memory: {}, orders: [], needs: {}, why: 'no server' };
  if (!undisturbed) return { memory: {}, orders: [], needs: {}, why: 'a switchover is in progress' };
  const wasMaster = info.role === 'master';
  const isRight = (named: Address | undefined) => named === undefined || named === plan.me || named === info.master;
  // A replica polls all Sentinels only if its nearest Sentinel reports a different master.
  if (!wasMaster && isRight(freshView(known.sentinels.get(plan.nearest), now - FRESH_MS)?.master))
    return { memory: {}, orders: [], needs: {}, why: 'the nearest Sentinel reports no other master' };
  const named = masterOfSentinels(known, now - FRESH_MS);
  const isQuorate = named.votes >= majority(plan.sentinels.length);
  if (!isQuorate || isRight(named.master)) {
    const needs = wasMaster ? {} : { sentinels: 200 };
    return { memory: {}, orders: [], needs, why: 'no majority of the Sentinels reports another master' };
  }
  const master = named.master as string;
  if (!plan.servers.includes(master) && (wasMaster || master !== followed))
    return {
      memory: {},
      orders: [],
      needs: {},
      why: `the Sentinels report ${master} as master, but it is not a member`,
    };
  const isOld = wasMaster && turned?.from === master && named.epoch <= turned.epoch;
  if (isOld && now - turned.at < plan.failoverTimeout)
    return {
      memory: {},
      orders: [],
      needs: { sentinels: 500 },
      why: 'the Sentinels do not report this server as master yet',
    };
  return confirmAndFollow(known, memory, { info, master, epoch: named.epoch, followed });
}

interface Replacement {
  /** The state of this pod's server. */
  readonly info: NonNullable<ReturnType<typeof runningInfo>>;
  /** The master that a majority of the Sentinels reports, and its epoch. */
  readonly master: Address;
  readonly epoch: number;
  /** The master that this server replicated from before. */
  readonly followed: Address | undefined;
}

/** Follows the reported master once a second poll of the Sentinels and the servers has confirmed it. */
function confirmAndFollow(known: Known, memory: DemotionMemory, replacement: Replacement): Step<DemotionMemory> {
  const { plan, now } = known;
  const { info, master, epoch, followed } = replacement;
  const wasMaster = info.role === 'master';
  const since = memory.master === master && memory.since !== undefined ? memory.since : now;
  const { orderedAt } = memory;
  const next: DemotionMemory = { since, master, orderedAt };
  if (orderedAt !== undefined && now - orderedAt < AGAIN_MS) {
    return { memory: next, orders: [], needs: { own: 100 }, why: `sent REPLICAOF ${master}`, again: 100 };
  }
  const needs = { own: 100, sentinels: 100, servers: 100 };
  const isBack = hasLeft(info, plan.me) && master === (followed ?? master);
  if (isBack && now - since < LEFT_FOR_MS)
    return { memory: next, orders: [], needs, why: `detached from ${master} for an election`, again: 100 };
  const again = masterOfSentinels(known, since + TWICE_MS);
  const twice = again.votes >= majority(plan.sentinels.length) && again.master === master;
  const isMaster = freshInfo(known.servers.get(master), since)?.role === 'master';
  const isStill = freshInfo(own(known), since) === info;
  const hasEnded = plan.strict && wasMaster && now - since >= ENDED_MS;
  if (!twice || !isStill || !(isMaster || hasEnded || isBack))
    return {
      memory: next,
      orders: [],
      needs,
      why: `the Sentinels report ${master} as master; checking again`,
      again: 50,
    };
  return {
    memory: { orderedAt: now },
    orders: [{ do: 'follow', server: plan.me, master }, ...(wasMaster ? [{ do: 'drop-clients' } as const] : [])],
    needs: { own: 0 },
    why: wasMaster ? `replaced by ${master}` : `replicating from ${master}`,
    say: [event(wasMaster ? 'demote' : 'follow', { newMaster: master, epoch })],
  };
}
