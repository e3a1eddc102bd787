import { event } from '../../state/events.js';
import type { MasterView, ObservedState, ServerInfo } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import type { SavedMemory } from '../../state/saved-memory.js';
import {
  ACK_INTERVAL_MS,
  freshView,
  isOpaque,
  localServer,
  majority,
  REPLY_MAX_AGE_MS,
  reportedMaster,
  runningInfo,
} from '../../state/views.js';

/** The interval at which the agent checks that replicas confirm writes. */
const CONFIRM_INTERVAL_MS = 250;
/** How long the Sentinels have to reply before the master counts as isolated. */
const SENTINEL_REPLY_TIMEOUT_MS = 250;
/**
 * The timeout for the WAIT that checks whether the replicas confirm writes. If it expires, the agent counts zero
 * confirming replicas. A healthy server replies within 100 ms.
 */
const CONFIRM_TIMEOUT_MS = 500;
/**
 * A Sentinel counts as reaching the master if the master has replied to it within this time. Sentinels ping every 500
 * ms, so such a Sentinel is not about to consider the master down.
 */
const RECENT_PING_MS = 700;
/**
 * How long the Sentinels get to reconnect to the master after it has started or a partition has healed. Once enough
 * replicas have been connected for this long, the agent stops waiting for the remaining Sentinels.
 */
const SENTINEL_RECONNECT_GRACE_MS = 5000;

export interface FenceMemory {
  /**
   * The start of the current period in which too few replicas confirm writes. A Sentinel's reply proves that the master
   * is not isolated only if the request was sent after this time.
   */
  readonly unconfirmedSince?: number;
  /** The time at which a majority of the Sentinels last replied while too few replicas confirmed. */
  readonly sentinelsRepliedAt?: number;
  /**
   * The time at which the agent paused the isolated master's writes.
   */
  readonly fencedAt?: number;
  /** The start of the current period in which enough replicas are connected to the fenced master. */
  readonly replicasConnectedSince?: number;
}

export interface FenceState {
  readonly fence: FenceMemory;
  readonly saved: SavedMemory;
}

/**
 * Fences an isolated master: pauses its writes before a new master can be elected. This limits the loss of
 * unconfirmed writes in `strict`. `min-replicas-max-lag` would stop writes a second or two later, and the writes
 * acknowledged in that time would be lost. `durable` acknowledges no such writes, and needs no fence.
 *
 * A master is isolated if too few replicas confirm its writes, and no majority of the Sentinels replies. Both must
 * hold, because a busy replica or a Sentinel outage is no reason to fence. While the agent reaches either the replicas
 * or the Sentinels, it would notice an election.
 *
 * | State | Condition | Action |
 * |---|---|---|
 * | Any | The server is not master, or a switchover is in progress | No fence |
 * | Not fenced | Enough replicas confirm | None |
 * | Not fenced | Too few replicas confirm, but a majority of the Sentinels replies | None |
 * | Not fenced | Too few replicas confirm (in two checks, or a 500 ms timeout), and no Sentinel majority replies within 250 ms | Fence |
 * | Fenced | A majority of the Sentinels reaches the master, and their highest epoch names it as master | Lift the fence |
 * | Fenced | Enough replicas have been back for 5 s, and no Sentinel reports this master as down, or another master | Lift the fence |
 * | Fenced | Otherwise | Keep writes paused |
 *
 * When a partition heals, the agent may reach the Sentinels before they reach the master. The Sentinels could still
 * consider the master down a moment later and replace it. The agent therefore waits until the Sentinels' own PINGs to
 * the master succeed.
 */
export function decideFence(observed: ObservedState, memory: FenceState, noSwitchover: boolean): Step<FenceState> {
  const { plan, now } = observed;
  const { fence, saved } = memory;
  if (!plan.strict || plan.holdsReplies) return idle(memory, 'fencing is off in this topology');
  const info = runningInfo(observed);
  if (!info) return idle(cleared(memory), 'no server');
  if (info.role !== 'master') {
    if (!saved.fenced) return idle(cleared(memory), 'not master');
    return liftFence(memory, 'no longer master');
  }
  // A switchover has its own, longer pause of writes.
  if (!noSwitchover) {
    return idle(saved.fenced ? lifted(memory) : cleared(memory), 'a switchover is in progress');
  }
  if (saved.fenced) return whileFenced(observed, memory, info);
  const confirmed = confirmingReplicas(observed, info);
  if (confirmed.replicas >= plan.minReplicas)
    return idle(cleared(memory), 'enough replicas confirm writes', CONFIRM_NEEDS);
  const { sentinelsRepliedAt } = fence;
  const needs = CONFIRM_NEEDS;
  const majorityReplies = 'too few replicas confirm writes, but a majority of the Sentinels replies';
  if (sentinelsRepliedAt !== undefined && now - sentinelsRepliedAt < CONFIRM_INTERVAL_MS) {
    return { memory, orders: [], needs, why: majorityReplies, again: CONFIRM_INTERVAL_MS - (now - sentinelsRepliedAt) };
  }
  const unconfirmedSince = fence.unconfirmedSince ?? now;
  const answering = countResponding(observed, unconfirmedSince);
  if (answering >= majority(plan.sentinels.length)) {
    // The Sentinels are polled again after the interval, because a partition can start at any time.
    return {
      memory: { fence: { sentinelsRepliedAt: now }, saved },
      orders: [],
      needs,
      why: majorityReplies,
      again: CONFIRM_INTERVAL_MS,
    };
  }
  if (now - unconfirmedSince < SENTINEL_REPLY_TIMEOUT_MS || confirmed.askedAt < unconfirmedSince) {
    return {
      memory: { fence: { unconfirmedSince }, saved },
      orders: [],
      needs: { confirmed: 0, sentinels: now - unconfirmedSince, own: CONFIRM_INTERVAL_MS },
      why: 'too few replicas confirm writes; querying the Sentinels',
      again: 50,
    };
  }
  const reason = 'replicas-and-sentinel-majority-unreachable';
  return {
    ...stayFenced({ fence: { fencedAt: now }, saved: { ...saved, fenced: true } }),
    log: [event('fenced', { replying: answering, sentinels: plan.sentinels.length, reason })],
  };
}

function stayFenced(memory: FenceState): Step<FenceState> {
  return { ...idle(memory, 'isolated: writes are paused', PAUSED_NEEDS), again: 200 };
}

/**
 * Returns how many replicas confirm the master's writes according to WAIT, and when that was measured.
 *
 * A WAIT that is pending for too long counts as zero replicas, so that a master that hangs on its disk is fenced in
 * time. Such a hang is likely if a partition also cuts off network storage.
 *
 * If WAIT cannot be sent, for example because the server is at its client limit, the replicas are counted by their last
 * acknowledgement. INFO reports its age in whole seconds, so this method detects isolation later.
 */
function confirmingReplicas(
  observed: ObservedState,
  info: ServerInfo,
): { readonly askedAt: number; readonly replicas: number } {
  const { confirmed, now, confirmPendingSince = now } = observed;
  if (now - confirmPendingSince >= CONFIRM_TIMEOUT_MS) return { askedAt: now, replicas: 0 };
  if (confirmed && now - confirmed.askedAt < REPLY_MAX_AGE_MS) return confirmed;
  const replicas = info.replicas.filter(({ online, lagMs }) => online && lagMs <= ACK_INTERVAL_MS).length;
  return { askedAt: localServer(observed)?.infoAt ?? -Infinity, replicas };
}

const CONFIRM_NEEDS = { confirmed: CONFIRM_INTERVAL_MS, own: 1000 };
const PAUSED_NEEDS = { own: 200, sentinels: 200 };

function whileFenced(observed: ObservedState, memory: FenceState, info: ServerInfo): Step<FenceState> {
  const { plan, now } = observed;
  const { fencedAt = now } = memory.fence;
  // WAIT does not return while writes are paused, so use the replicas' acknowledgements, which arrive every second.
  // Only those from after the fence was raised count. The lag is rounded down to whole seconds, so one second is
  // subtracted.
  const infoAt = localServer(observed)?.infoAt ?? fencedAt;
  const connected = info.replicas.filter(
    ({ online, lagMs }) => online && infoAt - lagMs - ACK_INTERVAL_MS >= fencedAt,
  ).length;
  const since = Math.max(fencedAt + 1, now - ACK_INTERVAL_MS);
  const reported = reportedMaster(observed, since);
  const isSafe = reported.answered === 0 || reported.master === plan.me;
  const replicasConnectedSince =
    isSafe && connected >= plan.minReplicas ? (memory.fence.replicasConnectedSince ?? now) : undefined;
  const majoritySeesUp = countSentinelsSeeingUp(observed, since) >= majority(plan.sentinels.length);
  const isPastReconnectGrace =
    replicasConnectedSince !== undefined &&
    now - replicasConnectedSince >= SENTINEL_RECONNECT_GRACE_MS &&
    !isSuspectedDown(observed, since);
  if ((isSafe && majoritySeesUp) || isPastReconnectGrace) return liftFence(memory, 'no longer isolated');
  return stayFenced({ fence: { fencedAt, replicasConnectedSince }, saved: memory.saved });
}

/** Resumes writes on a fenced master, and restarts the isolation checks at once. */
function liftFence(memory: FenceState, why: string): Step<FenceState> {
  return { ...idle(lifted(memory), why, CONFIRM_NEEDS), log: [event('fence-lifted')] };
}

/**
 * Counts the Sentinels that recently had a reply from the master and consider it up. A Sentinel that considers the
 * master down may just have voted for a failover, so a recent reply is not enough.
 *
 * A Sentinel that rejects the agent, for example because of its password, is also counted, because it is reachable.
 */
function countSentinelsSeeingUp(observed: ObservedState, since: number): number {
  const maxReplyAgeMs = Math.max(RECENT_PING_MS, observed.plan.downAfter / 2);
  let count = 0;
  for (const seen of observed.sentinels.values()) {
    const view = freshView(seen, since);
    const seesMasterUp = view !== undefined && !isDown(view) && view.heardMs <= maxReplyAgeMs;
    if (seesMasterUp || (!view && isOpaque(seen) && seen.askedAt >= since)) count++;
  }
  return count;
}

/** Whether any Sentinel considers the master down. */
function isSuspectedDown(observed: ObservedState, since: number): boolean {
  return [...observed.sentinels.values()].some((seen) => {
    const view = freshView(seen, since);
    return view !== undefined && isDown(view);
  });
}

function isDown({ subjectivelyDown, objectivelyDown }: MasterView): boolean {
  return subjectivelyDown || objectivelyDown;
}

/** Counts the Sentinels that responded in any way to a request sent at or after `since`. */
function countResponding(observed: ObservedState, since: number): number {
  let count = 0;
  for (const { contact, askedAt } of observed.sentinels.values()) {
    if (askedAt >= since && contact !== 'refused' && contact !== 'silent' && contact !== 'unknown') count++;
  }
  return count;
}

function cleared(memory: FenceState): FenceState {
  return Object.keys(memory.fence).length === 0 ? memory : { ...memory, fence: {} };
}

function lifted({ saved }: FenceState): FenceState {
  return { fence: {}, saved: { ...saved, fenced: false } };
}
