// The limits of a manual promotion, which makes one server the master and so replaces the data of all others.

import { whyNotReplace } from '../../../../contract/replacement.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { activeOverride, isWritable, recentReports } from '../../state/reports.js';

/**
 * Returns why the server of `own` must not be promoted by force, or undefined if it may. An empty server never replaces
 * the data of a reachable one, even if the operator accepts an empty master.
 * @param peers the reports of the other reachable agents
 */
export function whyNotForce(
  own: AgentReport,
  peers: readonly AgentReport[],
  acceptsEmpty: boolean,
): string | undefined {
  if (own.position?.epoch !== 0) return undefined;
  const holder = peers.find(({ position }) => position && (position.epoch > 0 || position.isUnreadable));
  if (holder) {
    const kept = { name: `server ${own.ordinal}`, keys: 0 };
    return `${whyNotReplace({ kept, destroyed: { name: `server ${holder.ordinal}` } })} Promote server ${holder.ordinal} instead.`;
  }
  return acceptsEmpty ? undefined : 'This server has no usable data. Promote a server that has data.';
}

/** Whether an operator has asked for the election of the local server. Staged files need a stopped server. */
export function isPromotionRequested(observed: ObservedState): boolean {
  const override = activeOverride(observed);
  return override ? !override.isStaged || observed.server.state === 'waiting' : observed.promoteOrdered;
}

/** Returns the server that an operator has chosen. Only its own agent elects it, so every other coordinator waits. */
export function chosenByOperator(observed: ObservedState): number | undefined {
  if (!isWritable(observed)) return undefined;
  return observed.override
    ? observed.plan.ordinal
    : recentReports(observed).find(({ hasOverride }) => hasOverride)?.ordinal;
}

/** Whether an operator's request lets the election choose the local server now. */
export function mayForce(observed: ObservedState, own: AgentReport): boolean {
  if (!isPromotionRequested(observed)) return false;
  if (activeOverride(observed)?.loadsCopy) return !own.position?.stream;
  if (refusalOf(observed, own) !== undefined) return false;
  // The operator has chosen this server's salvaged files, and a peer in another phase never reports a position.
  if (observed.override?.loadsCopy) return true;
  // An empty server waits for the positions of the reachable servers, because one of them may have data.
  const isUnknown = ({ position, server }: AgentReport) => !position && server !== 'recovering' && server !== 'down';
  return own.position?.epoch !== 0 || !recentReports(observed).some(isUnknown);
}

/** Drops a request that `whyNotForce` refuses. Otherwise, it would take effect once the server with data is unreachable. */
export function decideForcedPromotion(observed: ObservedState, own: AgentReport): Step<undefined> {
  const refusal = observed.promoteOrdered && !own.isPreparing ? refusalOf(observed, own) : undefined;
  if (refusal === undefined) return idle(undefined, 'no request is refused');
  const log = [event('order-refused', { order: 'promote' }, refusal)];
  return { ...idle(undefined, refusal), orders: [{ do: 'forget-promote' }], log };
}

function refusalOf(observed: ObservedState, own: AgentReport): string | undefined {
  return whyNotForce(own, recentReports(observed), observed.override?.acceptsEmpty || !isWritable(observed));
}
