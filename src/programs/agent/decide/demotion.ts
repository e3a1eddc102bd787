import { event } from '../events.js';
import { REATTACH_AFTER_MS } from './failover.js';
import type { MemberAddress, ObservedState } from './observed-state.js';
import { type Step, withMemory } from './orders.js';
import { freshInfo, freshView, isDetached, localServer, majority, reportedMaster, runningInfo } from './views.js';

/**
 * The minimum time between two polls of the Sentinels. Both polls must report the same new master before the local
 * server is made its replica.
 */
const CONFIRMATION_GAP_MS = 200;
const MAX_OBSERVATION_AGE_MS = 1500;
/** The maximum age of the Sentinel replies from which the agent takes the epoch when its server is promoted. */
const PROMOTION_VIEW_MAX_AGE_MS = 5000;
/**
 * In the `strict` profile, how long an old master waits for the new master to reply before it becomes a replica anyway.
 * The Sentinels report a server as master only after its promotion, so a silent new master is assumed to have crashed.
 */
const NEW_MASTER_TIMEOUT_MS = 3000;
/** The delay before a REPLICAOF that had no effect is sent again. */
const REPLICAOF_RETRY_MS = 1000;

export interface DemotionMemory {
  /** The time at which a majority of the Sentinels began to report `master`. */
  readonly since?: number;
  readonly master?: MemberAddress;
  /** The time at which the agent last sent REPLICAOF. */
  readonly orderedAt?: number;
  /**
   * The local server's last promotion: its previous master (`from`), the Sentinels' epoch then, and the time (`at`).
   */
  readonly lastPromotion?: { readonly from: MemberAddress; readonly epoch: number; readonly at: number };
}

/**
 * Makes the local server a replica of the master that a majority of the Sentinels reports. Sentinel itself would take
 * about ten seconds to do so. An old master also disconnects its clients, so that pooled connections move. A replica
 * that missed the failover is reconfigured too, because a `strict` master accepts no writes without a replica.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | A switchover is in progress | None |
 * | The Sentinels have no majority, or their majority reports this server or its current master | None |
 * | The reported master is neither a member nor the master that this replica last followed | None (see `decideForeignMaster`) |
 * | This server was just promoted, and the Sentinels still report its previous master with no newer epoch | Wait for the announcement, up to the failover timeout |
 * | This replica was detached from the reported master for an election | Wait 5 s, then reattach it, because the election has failed |
 * | A second poll 200 ms later agrees, and the reported master replies as master | Replicate from it. A former master also disconnects its clients |
 * | `strict`: this server is master, and a majority has reported another master for 3 s | Replicate from that master, even if it is silent. It may have accepted writes, and cannot restart until this server is demoted |
 * | Otherwise | Poll again |
 */
export function decideDemotion(
  observed: ObservedState,
  memory: DemotionMemory,
  noSwitchover: boolean,
  followed?: MemberAddress,
): Step<DemotionMemory> {
  const wasPromoted = followed !== undefined && runningInfo(observed)?.role === 'master';
  const lastPromotion = wasPromoted ? recordPromotion(observed, followed) : memory.lastPromotion;
  const step = follow(observed, memory, noSwitchover, lastPromotion, followed);
  return lastPromotion === undefined ? step : withMemory(step, { ...step.memory, lastPromotion });
}

/** Records the previous master and the Sentinels' epoch when the local server is promoted. */
function recordPromotion(observed: ObservedState, from: MemberAddress): DemotionMemory['lastPromotion'] {
  return { from, epoch: reportedMaster(observed, observed.now - PROMOTION_VIEW_MAX_AGE_MS).epoch, at: observed.now };
}

function follow(
  observed: ObservedState,
  memory: DemotionMemory,
  noSwitchover: boolean,
  lastPromotion: DemotionMemory['lastPromotion'],
  followed: MemberAddress | undefined,
): Step<DemotionMemory> {
  const { plan, now } = observed;
  const info = runningInfo(observed);
  if (!info) return { memory: {}, orders: [], needs: {}, why: 'no server' };
  if (!noSwitchover) return { memory: {}, orders: [], needs: {}, why: 'a switchover is in progress' };
  const wasMaster = info.role === 'master';
  const needsNoChange = (reported: MemberAddress | undefined) =>
    reported === undefined || reported === plan.me || reported === info.master;
  // A replica polls all Sentinels only if its nearest Sentinel reports a different master.
  if (
    !wasMaster &&
    needsNoChange(freshView(observed.sentinels.get(plan.nearest), now - MAX_OBSERVATION_AGE_MS)?.master)
  )
    return { memory: {}, orders: [], needs: {}, why: 'the nearest Sentinel reports no other master' };
  const reported = reportedMaster(observed, now - MAX_OBSERVATION_AGE_MS);
  const hasMajority = reported.votes >= majority(plan.sentinels.length);
  if (!hasMajority || needsNoChange(reported.master)) {
    const needs = wasMaster ? {} : { sentinels: 200 };
    return { memory: {}, orders: [], needs, why: 'no majority of the Sentinels reports another master' };
  }
  const master = reported.master as string;
  if (!plan.servers.includes(master) && (wasMaster || master !== followed))
    return {
      memory: {},
      orders: [],
      needs: {},
      why: `the Sentinels report ${master} as master, but it is not a member of this topology`,
    };
  const isStaleView = wasMaster && lastPromotion?.from === master && reported.epoch <= lastPromotion.epoch;
  if (isStaleView && now - lastPromotion.at < plan.failoverTimeout)
    return {
      memory: {},
      orders: [],
      needs: { sentinels: 500 },
      why: 'the Sentinels do not report this server as master yet',
    };
  return confirmAndFollow(observed, memory, { info, master, epoch: reported.epoch, followed });
}

interface Replacement {
  readonly info: NonNullable<ReturnType<typeof runningInfo>>;
  /** The master that a majority of the Sentinels reports, and its epoch. */
  readonly master: MemberAddress;
  readonly epoch: number;
  /** The master that this server replicated from before. */
  readonly followed: MemberAddress | undefined;
}

/**
 * Makes the local server a replica of the master that the Sentinels report, once a second poll of the Sentinels and the
 * servers has confirmed that master.
 */
function confirmAndFollow(
  observed: ObservedState,
  memory: DemotionMemory,
  replacement: Replacement,
): Step<DemotionMemory> {
  const { plan, now } = observed;
  const { info, master, epoch, followed } = replacement;
  const wasMaster = info.role === 'master';
  const since = memory.master === master && memory.since !== undefined ? memory.since : now;
  const { orderedAt } = memory;
  const next: DemotionMemory = { since, master, orderedAt };
  if (orderedAt !== undefined && now - orderedAt < REPLICAOF_RETRY_MS) {
    return { memory: next, orders: [], needs: { own: 100 }, why: `sent REPLICAOF ${master}`, again: 100 };
  }
  const needs = { own: 100, sentinels: 100, servers: 100 };
  const isReattaching = isDetached(info, plan.me) && master === (followed ?? master);
  if (isReattaching && now - since < REATTACH_AFTER_MS)
    return {
      memory: next,
      orders: [],
      needs,
      why: `this replica detached from ${master} for an election; waiting for the result`,
      again: 100,
    };
  const again = reportedMaster(observed, since + CONFIRMATION_GAP_MS);
  const isConfirmed = again.votes >= majority(plan.sentinels.length) && again.master === master;
  const isMaster = freshInfo(observed.servers.get(master), since)?.role === 'master';
  const isInfoFresh = freshInfo(localServer(observed), since) === info;
  const hasTimedOut = plan.strict && wasMaster && now - since >= NEW_MASTER_TIMEOUT_MS;
  if (!isConfirmed || !isInfoFresh || !(isMaster || hasTimedOut || isReattaching))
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
    log: [event(wasMaster ? 'demote' : 'follow', { newMaster: master, epoch })],
  };
}
