import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { freshView, REPLY_MAX_AGE_MS } from '../../state/views.js';

/** A Sentinel polls a replica every second during a failover, so it normally sees its promotion much sooner. */
const PROMOTION_TIMEOUT_MS = 4000;

/**
 * Returns the time since which the local Sentinel has led a failover away from the local master, or undefined if it
 * leads none.
 *
 * @param before the previous result
 */
export function replacesLocalMasterSince(
  { plan, now, sentinel, sentinels }: ObservedState,
  before: number | undefined,
  own: AgentReport | undefined,
): number | undefined {
  if (plan.isDurable || !plan.hasSentinel || !own?.isLeading) return undefined;
  const view = freshView(sentinels.get(plan.nearest), Math.max(sentinel.since, now - REPLY_MAX_AGE_MS));
  const isReplacing = view?.elected && (view.monitored ?? view.master) === plan.me && view.epoch <= own.term.epoch;
  return isReplacing ? (before ?? now) : undefined;
}

/**
 * Whether that failover makes no progress, so that the Sentinel must restart. The Sentinel may share the master's fault,
 * and the agents start no election while any Sentinel reports itself as elected.
 */
export function isFailoverStuck({ now }: ObservedState, electedAt: number | undefined): boolean {
  return electedAt !== undefined && now - electedAt >= PROMOTION_TIMEOUT_MS;
}
