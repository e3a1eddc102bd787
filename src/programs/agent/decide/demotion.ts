import { event } from '../events.js';
import type { Address, Known } from './known.js';
import type { DemotionMemory } from './memory.js';
import { type Step, within } from './orders.js';
import { LEFT_FOR_MS } from './switch.js';
import { freshInfo, freshView, hasLeft, majority, masterOfSentinels, own, runningInfo } from './views.js';

/** The others must say so in two answers that are so far apart, ms. */
const TWICE_MS = 200;
const FRESH_MS = 1500;
/** What the Sentinels said within it is the reign in which this server became master, ms. */
const TURN_MS = 5000;
/** Whoever is named has been promoted before; one that is not master for so long has ended since, ms. */
const ENDED_MS = 3000;
/** An order that came to nothing is given again after that, ms. */
const AGAIN_MS = 1000;

/**
 * A master that a majority of the Sentinels has replaced follows the new one, and drops its clients so that pooled
 * connections move. A replica that was not told of the new master follows it too: in strict that takes no write without one.
 * Sentinel itself would take ten seconds for either.
 *
 * | a majority names                    | for         | the other is   | then                            |
 * |-------------------------------------|-------------|----------------|---------------------------------|
 * | this one, or whom it follows        |             |                | nothing                         |
 * | the one in whose place this became master, in no newer epoch | for up to failover-timeout | | nothing: the Sentinel that promoted it has yet to tell the others |
 * | nobody                              |             |                | nothing                         |
 * | a non-member that it did not follow before |      |                | nothing: see `decideForeignMaster` |
 * | another                             | once        |                | asks again                      |
 * | another                             | 0.2 s       | not master     | asks again                      |
 * | another, strict, this one is master | 3 s         | not master     | follows it, drops its clients: it has taken writes, and does not start while there is another master |
 * | another                             | 0.2 s       | master         | follows it; a master drops its clients |
 * | the one that this replica has left for an election | 5 s |         | follows it again: the election came to nothing |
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

/** This server has just become master in the place of that one. */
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
  if (!undisturbed) return { memory: {}, orders: [], needs: {}, why: 'a hand-over is at work' };
  const wasMaster = info.role === 'master';
  const isRight = (named: Address | undefined) => named === undefined || named === plan.me || named === info.master;
  // A replica asks only its own Sentinel, as long as that names its master.
  if (!wasMaster && isRight(freshView(known.sentinels.get(plan.nearest), now - FRESH_MS)?.master))
    return { memory: {}, orders: [], needs: {}, why: 'follows whom its Sentinel names' };
  const named = masterOfSentinels(known, now - FRESH_MS);
  const isQuorate = named.votes >= majority(plan.sentinels.length);
  if (!isQuorate || isRight(named.master)) {
    const needs = wasMaster ? {} : { sentinels: 200 };
    return { memory: {}, orders: [], needs, why: 'nobody else is named by a majority' };
  }
  const master = named.master as string;
  if (!plan.servers.includes(master) && (wasMaster || master !== followed))
    return { memory: {}, orders: [], needs: {}, why: `${master} is named, but is not a member` };
  const isOld = wasMaster && turned?.from === master && named.epoch <= turned.epoch;
  if (isOld && now - turned.at < plan.failoverTimeout)
    return { memory: {}, orders: [], needs: { sentinels: 500 }, why: 'the Sentinels have yet to name this server' };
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
    return { memory: next, orders: [], needs: { own: 100 }, why: `told to follow ${master}`, again: 100 };
  }
  const needs = { own: 100, sentinels: 100, servers: 100 };
  const isBack = hasLeft(info, plan.me) && master === (followed ?? master);
  if (isBack && now - since < LEFT_FOR_MS)
    return { memory: next, orders: [], needs, why: `has left ${master} for an election`, again: 100 };
  const again = masterOfSentinels(known, since + TWICE_MS);
  const twice = again.votes >= majority(plan.sentinels.length) && again.master === master;
  const isMaster = freshInfo(known.servers.get(master), since)?.role === 'master';
  const isStill = freshInfo(own(known), since) === info;
  const hasEnded = plan.strict && wasMaster && now - since >= ENDED_MS;
  if (!twice || !isStill || !(isMaster || hasEnded || isBack))
    return { memory: next, orders: [], needs, why: `${master} is named; asking again`, again: 50 };
  return {
    memory: { orderedAt: now },
    orders: [{ do: 'follow', server: plan.me, master }, ...(wasMaster ? [{ do: 'drop-clients' } as const] : [])],
    needs: { own: 0 },
    why: wasMaster ? `replaced by ${master}` : `follows ${master}`,
    say: [event(wasMaster ? 'demote' : 'follow', { newMaster: master, epoch })],
  };
}
