import { event } from '../events.js';
import {
  type CompletedPromotion,
  type Failover,
  newCompletedPromotion,
  newFailover,
  repeatAnnouncement,
  stepFailover,
} from './failover.js';
import type { MemberAddress, ObservedState } from './observed-state.js';
import type { PollNeeds, Step } from './orders.js';
import { selectBestReplica } from './replica-selection.js';
import {
  freshInfo,
  freshView,
  isDetached,
  majority,
  receivesFromMaster,
  reportedMaster,
  runningInfo,
} from './views.js';

const MAX_OBSERVATION_AGE_MS = 1000;
/**
 * The delay before the agent retries a failover. If a Sentinel is running its own failover, this gives it time to
 * finish.
 */
const TAKEOVER_RETRY_MS = 1000;
/**
 * How long an agent waits for the agent of the most up-to-date replica to lead the failover. After that, the waiting
 * agent leads the failover itself.
 */
const BEST_REPLICA_AGENT_WAIT_MS = 1000;
/**
 * How long a failover waits for a silent replica that the nearest Sentinel considers down. After a partition heals,
 * this is enough time to reconnect to every live server.
 */
const SILENT_REPLICA_WAIT_MS = 3000;

export interface TakeoverMemory {
  /**
   * The start of the current period in which a majority of the Sentinels considers the master down, but no Sentinel has
   * been elected to fail over.
   */
  readonly downSince?: number;
  /** The time at which this agent began to wait for the agent of a more up-to-date replica. */
  readonly deferredSince?: number;
  readonly failover?: Failover;
  readonly promoted?: CompletedPromotion;
  readonly notBefore?: number;
  readonly lost?: string;
}

/**
 * Leads a failover from a replica's agent when a majority of the Sentinels considers the master down. This is faster
 * than leaving it to a Sentinel, which starts half a second later, and must wait twice the failover timeout after a
 * vote or a failed attempt.
 *
 * The agent applies the same conditions as Sentinel: a quorum considers the master down, and a majority elects the
 * leader. An isolated `strict` master has stopped accepting writes by then, because `maxLag` is shorter than
 * down-after.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | This agent has promoted a replica | Announce it until a majority of the Sentinels reports it |
 * | The local server is not a promotable replica | None |
 * | The master sent it data within 2 s, and the master's node is not declared lost | None |
 * | A Sentinel has been elected for a failover | Leave the failover to that Sentinel |
 * | No majority of the Sentinels considers the master down | Wait |
 * | Another replica has already become master | None, because it may have accepted writes |
 * | A replica is silent | Wait, because it may be more up to date. If the nearest Sentinel considers it down, wait only 3 s |
 * | Another replica is ahead, or tied and has a lower ordinal | Give its agent 1 s to lead, then continue |
 * | `strict`: the master replies to this agent, and the reachable promotable replicas are not a majority of the servers | Wait, because they may lack confirmed writes |
 * | Otherwise | Run an election, detach the replicas, promote the one with the highest offset, and announce it. If a replica became master during the election, announce that one |
 */
export function decideTakeover(
  observed: ObservedState,
  memory: TakeoverMemory,
  isLost: boolean,
  nextNumber: () => number,
): Step<TakeoverMemory> {
  const { now, plan } = observed;
  if (memory.failover) return stepTakeover(observed, memory, memory.failover, 'master-down', nextNumber);
  const info = runningInfo(observed);
  if (memory.promoted && info) return afterPromotion(observed, memory, memory.promoted, nextNumber);
  if (info?.role !== 'replica' || info.priority === 0) {
    return { memory: EMPTY_MEMORY, orders: [], needs: {}, why: 'not a replica that is eligible for promotion' };
  }
  if (receivesFromMaster(info) && !isLost)
    return { memory: EMPTY_MEMORY, orders: [], needs: {}, why: 'the master is reachable' };
  const needs: PollNeeds = { sentinels: 200, own: 500 };
  // A detached replica no longer shows its master, so use the one that the Sentinels report.
  const old = isDetached(info, plan.me) ? reportedMaster(observed, now - MAX_OBSERVATION_AGE_MS).master : info.master;
  if (old === undefined)
    return { memory: EMPTY_MEMORY, orders: [], needs, why: 'the Sentinels report no master', again: 100 };
  const views = [...observed.sentinels.values()].map((seen) => freshView(seen, now - MAX_OBSERVATION_AGE_MS));
  if (views.some((view) => view?.elected))
    return { memory: EMPTY_MEMORY, orders: [], needs, why: 'a Sentinel was elected for a failover', again: 200 };
  const down = views.filter((view) => view?.master === old && (view.subjectivelyDown || view.objectivelyDown)).length;
  if (down < majority(plan.sentinels.length)) {
    return { memory: EMPTY_MEMORY, orders: [], needs, why: `${down} Sentinels consider the master down`, again: 100 };
  }
  return replaceMaster(observed, memory, old, needs, nextNumber);
}

/**
 * Chooses the replica to promote and starts the election. Call it only once a majority of the Sentinels considers the
 * master `old` down.
 */
function replaceMaster(
  observed: ObservedState,
  memory: TakeoverMemory,
  old: MemberAddress,
  needs: PollNeeds,
  nextNumber: () => number,
): Step<TakeoverMemory> {
  const { now, plan } = observed;
  const downSince = memory.downSince ?? now;
  const current: TakeoverMemory = { ...memory, downSince };
  if (memory.notBefore !== undefined && now < memory.notBefore) {
    return { memory: current, orders: [], needs, why: 'the last election failed', again: 100 };
  }
  const among = plan.servers.filter((address) => address !== old);
  const wanted: PollNeeds = { ...needs, servers: 50, own: 50, replicas: 300 };
  const recentSince = Math.max(downSince, now - MAX_OBSERVATION_AGE_MS);
  if (among.some((address) => freshInfo(observed.servers.get(address), recentSince)?.role === 'master')) {
    const why = 'another server is already master';
    return { memory: current, orders: [], needs: { ...needs, servers: 200 }, why, again: 200 };
  }
  const chosen = selectBestReplica(observed, {
    among,
    since: downSince,
    linked: true,
    slow: [],
    downAfterMs: SILENT_REPLICA_WAIT_MS,
  });
  if (chosen.kind === 'wait') return { memory: current, orders: [], needs: wanted, why: chosen.why, again: 50 };
  if (chosen.kind === 'none')
    return { memory: current, orders: [], needs: wanted, why: 'no replica is eligible for promotion', again: 200 };
  if (chosen.address !== plan.me) {
    const deferredSince = memory.deferredSince ?? now;
    const why = `${chosen.address} is more up to date`;
    if (now - deferredSince < BEST_REPLICA_AGENT_WAIT_MS)
      return { memory: { ...current, deferredSince }, orders: [], needs: wanted, why, again: 200 };
  }
  const followers = among.filter((address) => freshInfo(observed.servers.get(address), recentSince));
  // A master can be alive but considered down, as with an expired certificate. It may be the only reachable server with
  // every confirmed write.
  const isResponding = freshInfo(observed.servers.get(old), recentSince)?.role === 'master';
  const promotable = followers.filter((address) => observed.servers.get(address)?.info?.priority !== 0);
  if (plan.strict && isResponding && promotable.length < majority(plan.servers.length)) {
    const why = 'no failover: the master still replies, and too few promotable replicas are reachable';
    return { memory: current, orders: [], needs: { ...needs, servers: 200 }, why, again: 200 };
  }
  const failover = newFailover(observed, old, chosen.address, chosen.offset, { followers });
  return stepTakeover(observed, current, failover, 'master-down', nextNumber);
}

const EMPTY_MEMORY: TakeoverMemory = {};

interface TakeoverProgress {
  readonly failover?: Failover;
  readonly promoted?: CompletedPromotion;
  readonly notBefore?: number;
  readonly lost?: string;
}

/** Keeps announcing the promoted replica until the Sentinels report it. */
export function afterPromotion<M extends TakeoverProgress>(
  observed: ObservedState,
  memory: M,
  promotion: CompletedPromotion,
  nextNumber: () => number,
): Step<M> {
  const { promoted, orders } = repeatAnnouncement(observed, promotion, nextNumber);
  const needs = promoted ? { sentinels: 200 } : {};
  return { memory: { ...memory, promoted }, orders, needs, why: `promoted ${promotion.chosen}`, again: 200 };
}

/** Advances a failover by one step and logs its outcome. */
export function stepTakeover<M extends TakeoverProgress>(
  observed: ObservedState,
  memory: M,
  failover: Failover,
  reason: string,
  nextNumber: () => number,
): Step<M> {
  const { now } = observed;
  const step = stepFailover(observed, failover, nextNumber);
  if (step.outcome === 'pending') {
    return {
      memory: { ...memory, failover: step.failover },
      orders: step.orders,
      needs: { own: 100, ...step.needs },
      why: step.why,
      again: 50,
    };
  }
  const rest = { ...memory, failover: undefined, notBefore: now + TAKEOVER_RETRY_MS };
  if (step.outcome === 'lost') {
    const notBefore = now + (step.again ?? TAKEOVER_RETRY_MS);
    const why = step.why.replaceAll(' ', '-');
    return {
      memory: { ...rest, notBefore, lost: step.why },
      orders: [],
      needs: { sentinels: 200 },
      why: step.why,
      log: memory.lost === step.why ? [] : [event('failover-failed', { to: failover.chosen, reason: why })],
      again: 200,
    };
  }
  const old: MemberAddress = failover.election.old;
  return {
    memory: { ...rest, promoted: newCompletedPromotion(observed, failover.chosen, step.epoch), lost: undefined },
    orders: step.orders,
    needs: { own: 0, sentinels: 100 },
    why: `promoted ${failover.chosen}`,
    log: [
      event('failover-completed', {
        to: failover.chosen,
        epoch: step.epoch,
        offset: failover.offset,
        reason,
        oldMaster: old,
      }),
    ],
  };
}
