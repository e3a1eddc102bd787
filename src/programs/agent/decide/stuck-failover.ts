import { event } from '../events.js';
import { busyDownAfter } from './busy.js';
import type { ObservedState } from './observed-state.js';
import type { Step } from './orders.js';
import { STARTUP_GRACE_MS } from './sentinel.js';
import { freshView, runningInfo } from './views.js';

export interface StuckFailoverMemory {
  /** Whether this agent has raised `down-after-milliseconds` to unblock a failover. The initial value is `unknown`. */
  readonly raised: 'yes' | 'no' | 'unknown';
  readonly raisedAt?: number;
}

/**
 * Unblocks a failover that keeps failing although the local replica is promotable.
 *
 * A Sentinel does not promote a replica whose link went down more than ten times down-after before the Sentinel noticed
 * the outage. A Sentinel that stalled or restarted can notice so late that it rejects every replica, and logs
 * `-failover-abort-no-good-slave` forever.
 *
 * Raising down-after above a tenth of the link's downtime makes the replica eligible again.
 *
 * | Condition | Action |
 * |---|---|
 * | The link has been down for twice the failover timeout plus down-after, and the master is objectively down | Raise down-after on all Sentinels by a tenth of the link's downtime. Repeat periodically, because a Sentinel may restart |
 * | The server is a candidate, or its link was never up | None |
 * | A master is available, and this agent raised down-after | Restore down-after on all Sentinels |
 * | A master is available, the server has run for 10 s, and a previous agent process may have raised down-after | Restore down-after, unless it was raised for a script |
 */
export function decideStuckFailover(
  observed: ObservedState,
  memory: StuckFailoverMemory,
  candidate: boolean,
): Step<StuckFailoverMemory> {
  const { plan, now } = observed;
  const info = runningInfo(observed);
  if (!info) return { memory, orders: [], needs: {}, why: 'no server' };
  const hasMaster = info.role === 'master' || info.linkUp;
  if (hasMaster) {
    // A newly started Sentinel has a raised down-after on purpose until it reaches the master (see sentinel.ts).
    const isEarly = memory.raised === 'unknown' && now - observed.server.since < STARTUP_GRACE_MS;
    if (memory.raised === 'no' || isEarly) return { memory, orders: [], needs: {}, why: 'a master is up' };
    const { downAfter } = freshView(observed.sentinels.get(plan.nearest), now - 2000) ?? {};
    // Avoid an unnecessary order, which could undo a down-after that was raised for a long script.
    if (memory.raised === 'unknown' && (downAfter === plan.downAfter || downAfter === busyDownAfter(plan)))
      return { memory: { raised: 'no' }, orders: [], needs: {}, why: 'a master is up' };
    return {
      memory: { raised: 'no' },
      orders: [{ do: 'set-down-after', ms: plan.downAfter, of: 'all' }],
      needs: {},
      why: 'a master is up',
    };
  }
  const limit = 2 * plan.failoverTimeout + plan.downAfter;
  // The downtime is infinite if the link was never up. Such a replica must not be promoted.
  const hasWaited = info.linkDownMs >= limit && info.linkDownMs < Number.POSITIVE_INFINITY;
  if (candidate || !hasWaited) return { memory, orders: [], needs: {}, why: 'the failover is not overdue' };
  const view = freshView(observed.sentinels.get(plan.nearest), observed.now - 2000);
  const isRaised = memory.raisedAt !== undefined && now - memory.raisedAt < limit;
  if (!view?.objectivelyDown || isRaised)
    return { memory, orders: [], needs: { nearest: 1000 }, why: 'waiting for the Sentinels' };
  const ms = info.linkDownMs / 10 + plan.downAfter;
  const raised = Math.round(ms);
  return {
    memory: { raised: 'yes', raisedAt: now },
    orders: [{ do: 'set-down-after', ms: raised, of: 'all' }],
    needs: {},
    why: 'down-after is raised',
    log: [
      event('failover-overdue', {
        linkDownMs: info.linkDownMs,
        downAfterMs: raised,
        limitMs: limit,
        reason: 'no-failover',
      }),
    ],
  };
}
