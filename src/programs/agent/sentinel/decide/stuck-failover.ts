import { event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { freshView, REPLY_MAX_AGE_MS } from '../../state/views.js';

/** A Sentinel polls a replica every second during a failover, so it normally sees its promotion much sooner. */
const PROMOTION_TIMEOUT_MS = 4000;

const NOT_ELECTED = idle(undefined, 'the local Sentinel is not replacing the local master');

/**
 * Restarts the Sentinel in a sick master's pod if it leads a failover that makes no progress. That Sentinel may share
 * the master's fault, and the agents start no election while any Sentinel reports itself as elected.
 *
 * @param electedAt the time since which the Sentinel has led that failover
 */
export function decideStuckFailover(
  { plan, now, sentinel, sentinels }: ObservedState,
  electedAt: number | undefined,
  own: AgentReport | undefined,
): Step<number | undefined> {
  if (plan.strict || !plan.hasSentinel || !own?.isLeading) return NOT_ELECTED;
  const view = freshView(sentinels.get(plan.nearest), Math.max(sentinel.since, now - REPLY_MAX_AGE_MS));
  const isReplacing = view?.elected && (view.monitored ?? view.master) === plan.me && view.epoch <= own.term.epoch;
  if (!isReplacing) return NOT_ELECTED;
  if (now - (electedAt ?? now) < PROMOTION_TIMEOUT_MS) return idle(electedAt ?? now, 'waiting for the promotion');
  return {
    ...idle(undefined, 'the failover makes no progress'),
    orders: [{ do: 'end-sentinel' }],
    log: [event('sentinel-killed', { limitMs: PROMOTION_TIMEOUT_MS, reason: 'failover-stuck' })],
  };
}
