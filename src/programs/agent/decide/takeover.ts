import { event } from '../events.js';
import { bestHeir } from './heir.js';
import type { Address, Known } from './known.js';
import type { Promoted, Switch, TakeoverMemory } from './memory.js';
import type { Needs, Step } from './orders.js';
import { newPromoted, newSwitch, stepSwitch, tellAgain } from './switch.js';
import { freshInfo, freshView, hasLeft, hearsMaster, majority, masterOfSentinels, runningInfo } from './views.js';

const FRESH_MS = 1000;
/** After an election that came to nothing: a Sentinel's failover, if there is one, takes less, ms. */
const AGAIN_MS = 1000;
/** The agent of the most up-to-date replica has begun by then, if it runs, ms. */
const HEIR_AGENT_MS = 1000;
/** After a partition, connections to those that are there have come about again by then, ms. */
const REACHED_AGAIN_MS = 3000;

/**
 * A majority of the Sentinels considers the master down. Of the servers that may be promoted, the agent of the most
 * up-to-date one has them elect, and promotes its own server. A Sentinel would do it too, but half a second later; and one that has
 * voted in a failover, or has tried one in vain, waits for twice failover-timeout before the next.
 *
 * What must be true is what Sentinel itself goes by: a quorum considers the master down, and a majority elects. A strict
 * master that is cut off has stopped to accept writes by then (`max-lag` is shorter than `down-after`).
 *
 * | the master                          | the Sentinels                     | this replica                 | then                      |
 * |-------------------------------------|-----------------------------------|------------------------------|---------------------------|
 * | was heard of within 2 s             |                                   |                              | nothing                   |
 * | silent                              | no majority considers it down     |                              | nothing                   |
 * | silent                              | one was elected for a failover    |                              | nothing                   |
 * | silent                              | a majority considers it down      | not to be promoted           | nothing                   |
 * | silent                              | a majority considers it down      | another is more up-to-date   | nothing: it is the other's; after 1 s as for itself |
 * | silent                              | a majority considers it down      | one that may be more up to date is silent | waits for it; where its Sentinel considers that one down, for 3 s |
 * | silent                              | a majority considers it down      | another is master already    | nothing: it may have taken writes |
 * | silent                              | a majority considers it down      | is the most up-to-date       | elects; has all replicas leave the old master; promotes the most up-to-date one |
 * | silent                              | elect this agent                  | one has become master meanwhile | announces that one |
 * | answers this agent, in `strict`     | a majority considers it down      | is no majority with the other replicas that answer and may be promoted | nothing: they may lack confirmed writes |
 * |                                     | no majority names it then         | was promoted so              | tells the Sentinels again |
 */
export function decideTakeover(
  known: Known,
  memory: TakeoverMemory,
  isLost: boolean,
  nextNumber: () => number,
): Step<TakeoverMemory> {
  const { now, plan } = known;
  if (memory.switching) return proceedTakeover(known, memory, memory.switching, 'master-down', nextNumber);
  const info = runningInfo(known);
  if (memory.promoted && info) return afterPromotion(known, memory, memory.promoted, nextNumber);
  if (info?.role !== 'replica' || info.priority === 0) {
    return { memory: NOTHING, orders: [], needs: {}, why: 'not a replica that may be promoted' };
  }
  if (hearsMaster(info) && !isLost) return { memory: NOTHING, orders: [], needs: {}, why: 'the master is heard of' };
  const needs: Needs = { sentinels: 200, own: 500 };
  // One that has left its master for an election names itself.
  const old = hasLeft(info, plan.me) ? masterOfSentinels(known, now - FRESH_MS).master : info.master;
  if (old === undefined) return { memory: NOTHING, orders: [], needs, why: 'nobody is named', again: 100 };
  const views = [...known.sentinels.values()].map((seen) => freshView(seen, now - FRESH_MS));
  if (views.some((view) => view?.elected))
    return { memory: NOTHING, orders: [], needs, why: 'a Sentinel was elected for a failover', again: 200 };
  const down = views.filter((view) => view?.master === old && (view.subjectivelyDown || view.objectivelyDown)).length;
  if (down < majority(plan.sentinels.length)) {
    return { memory: NOTHING, orders: [], needs, why: `${down} Sentinels consider the master down`, again: 100 };
  }
  return replaceMaster(known, memory, old, needs, nextNumber);
}

/** Chooses the replica to promote and starts the election. A majority of the Sentinels considers `old` down. */
function replaceMaster(
  known: Known,
  memory: TakeoverMemory,
  old: Address,
  needs: Needs,
  nextNumber: () => number,
): Step<TakeoverMemory> {
  const { now, plan } = known;
  const downSince = memory.downSince ?? now;
  const going: TakeoverMemory = { ...memory, downSince };
  if (memory.notBefore !== undefined && now < memory.notBefore) {
    return { memory: going, orders: [], needs, why: 'an election came to nothing', again: 100 };
  }
  const among = plan.servers.filter((address) => address !== old);
  const wanted: Needs = { ...needs, servers: 50, own: 50, replicas: 300 };
  const lately = Math.max(downSince, now - FRESH_MS);
  if (among.some((address) => freshInfo(known.servers.get(address), lately)?.role === 'master')) {
    const why = 'another is master already';
    return { memory: going, orders: [], needs: { ...needs, servers: 200 }, why, again: 200 };
  }
  const heir = bestHeir(known, { among, since: downSince, linked: true, slow: [], downAfterMs: REACHED_AGAIN_MS });
  if (heir.kind === 'wait') return { memory: going, orders: [], needs: wanted, why: heir.why, again: 50 };
  if (heir.kind === 'none')
    return { memory: going, orders: [], needs: wanted, why: 'none may be promoted', again: 200 };
  if (heir.address !== plan.me) {
    const leftSince = memory.leftSince ?? now;
    const why = `${heir.address} is more up to date`;
    if (now - leftSince < HEIR_AGENT_MS)
      return { memory: { ...going, leftSince }, orders: [], needs: wanted, why, again: 200 };
  }
  const followers = among.filter((address) => freshInfo(known.servers.get(address), lately));
  // As when its certificate has expired. It may be the only one here with every confirmed write.
  const answers = freshInfo(known.servers.get(old), lately)?.role === 'master';
  const promotable = followers.filter((address) => known.servers.get(address)?.info?.priority !== 0);
  if (plan.strict && answers && promotable.length < majority(plan.servers.length)) {
    const why = 'the master answers this agent, and too few replicas do that may be promoted';
    return { memory: going, orders: [], needs: { ...needs, servers: 200 }, why, again: 200 };
  }
  const switching = newSwitch(known, old, heir.address, heir.offset, { followers });
  return proceedTakeover(known, going, switching, 'master-down', nextNumber);
}

const NOTHING: TakeoverMemory = {};

interface Taking {
  readonly switching?: Switch;
  readonly promoted?: Promoted;
  readonly notBefore?: number;
  readonly lost?: string;
}

/** Until a majority of the Sentinels names the new master; for the candidates' election too. */
export function afterPromotion<M extends Taking>(
  known: Known,
  memory: M,
  told: Promoted,
  nextNumber: () => number,
): Step<M> {
  const { promoted, orders } = tellAgain(known, told, nextNumber);
  const needs = promoted ? { sentinels: 200 } : {};
  return { memory: { ...memory, promoted }, orders, needs, why: `promoted ${told.heir}`, again: 200 };
}

/** Elects and promotes; for the candidates' election too. */
export function proceedTakeover<M extends Taking>(
  known: Known,
  memory: M,
  switching: Switch,
  reason: string,
  nextNumber: () => number,
): Step<M> {
  const { now } = known;
  const step = stepSwitch(known, switching, nextNumber);
  if (step.outcome === 'going') {
    return {
      memory: { ...memory, switching: step.switching },
      orders: step.orders,
      needs: { own: 100, ...step.needs },
      why: step.why,
      again: 50,
    };
  }
  const rest = { ...memory, switching: undefined, notBefore: now + AGAIN_MS };
  if (step.outcome === 'lost') {
    const notBefore = now + (step.again ?? AGAIN_MS);
    const why = step.why.replaceAll(' ', '-');
    return {
      memory: { ...rest, notBefore, lost: step.why },
      orders: [],
      needs: { sentinels: 200 },
      why: step.why,
      say: memory.lost === step.why ? [] : [event('switch-lost', { to: switching.heir, reason: why })],
      again: 200,
    };
  }
  const old: Address = switching.election.old;
  return {
    memory: { ...rest, promoted: newPromoted(known, switching.heir, step.epoch), lost: undefined },
    orders: step.orders,
    needs: { own: 0, sentinels: 100 },
    why: `promoted ${switching.heir}`,
    say: [
      event('switched', { to: switching.heir, epoch: step.epoch, offset: switching.offset, reason, oldMaster: old }),
    ],
  };
}
