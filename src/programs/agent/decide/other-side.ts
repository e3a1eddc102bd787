import { event } from '../events.js';
import type { Known } from './known.js';
import type { OtherSideMemory } from './memory.js';
import { idle, type Order, type Step } from './orders.js';
import { isSilent, majority, runningInfo } from './views.js';

/** The others have a master within so long after `downAfter`, ms. */
const ELECTED_MS = 1000;
/** For so long the own Sentinel stays away: a client's library has asked another by then, ms. */
const AWAY_MS = 10_000;
/** Whoever came by way of a Sentinel that still named this master is sent away again, ms. */
const DROP_EVERY_MS = 2000;
/** The kubelet delays the restart of a container that ended before within ten minutes, ms. */
const AGAIN_MS = 600_000;
/** Whoever is doubted is asked so often, ms. */
const LOOK_MS = 500;

/**
 * A client may reach both sides of a cut that separates the master from the other pods. This master refuses its writes, and the
 * Sentinel beside it still names it, for as long as the cut lasts; while the other side has a master that takes writes. Nobody
 * here can tell whether there is another side, or whether the other nodes are dead. So the Sentinel is away for some seconds
 * only: whoever reaches another one goes there and stays, as every client does with a Sentinel that answered; and whoever does
 * not comes back, and reads.
 *
 * | this master                                | the Sentinels                        | then                                 |
 * |--------------------------------------------|--------------------------------------|--------------------------------------|
 * | has heard of enough replicas within `downAfter` + 1 s |                           | nothing                              |
 * | never has                                  |                                      | nothing: all start                   |
 * | has not                                    | a majority answers, or refuses connections | nothing: it is not cut off     |
 * | has not                                    | a majority is silent                 | ends its Sentinel, which stays away for 10 s, and closes its clients every 2 s |
 * | did so within the last 10 min              |                                      | nothing                              |
 * | refuses no writes, whoever is away (`minReplicasToWrite: 0`) |                    | nothing                              |
 */
export function decideOtherSide(known: Known, memory: OtherSideMemory): Step<OtherSideMemory> {
  const { now, plan } = known;
  const info = runningInfo(known);
  if (info?.role !== 'master' || plan.minReplicas === 0) return idle(NOTHING, 'no master that refuses writes');
  const limit = plan.downAfter + ELECTED_MS;
  const heard = info.replicas.filter(({ online, lagMs }) => online && lagMs < limit).length;
  if (heard >= plan.minReplicas) {
    return idle(staying(memory, true), 'replicas are heard of');
  }
  // While all start there is no other side yet.
  if (!memory.hadReplicas) return idle(memory, 'no replica was heard of yet');
  const needs = { own: 1000, sentinels: LOOK_MS };
  const there = plan.sentinels.filter((address) => !isSilent(known.sentinels.get(address), now)).length;
  if (there >= majority(plan.sentinels.length))
    return idle(staying(memory), 'a majority of the Sentinels is there', needs);
  const { sentAt, droppedAt = Number.NEGATIVE_INFINITY } = memory;
  const isNew = sentAt === undefined || now - sentAt >= AGAIN_MS;
  if (!isNew && now - sentAt >= AWAY_MS)
    return idle(staying(memory), 'cut off; clients were sent to the other side', needs);
  const orders: Order[] = isNew && plan.hasSentinel ? [{ do: 'end-sentinel' }] : [];
  const drops = now - droppedAt >= DROP_EVERY_MS;
  if (drops) orders.push({ do: 'drop-clients' });
  return {
    memory: { hadReplicas: true, sentAt: isNew ? now : sentAt, droppedAt: drops ? now : droppedAt, isAway: true },
    orders,
    needs,
    why: 'cut off: clients are sent to the other side',
    say: isNew
      ? [event('clients-sent-away', { seconds: AWAY_MS / 1000, reason: 'cut-off-and-others-may-have-a-master' })]
      : undefined,
    again: LOOK_MS,
  };
}

const NOTHING: OtherSideMemory = {};

/** The Sentinel may start, and clients may stay. */
function staying(memory: OtherSideMemory, hadReplicas = memory.hadReplicas): OtherSideMemory {
  return memory.isAway || hadReplicas !== memory.hadReplicas ? { hadReplicas, sentAt: memory.sentAt } : memory;
}
