// The limits of an operator's `promote`, which makes one server the master and so replaces the data of all others.

import { whyNotReplace } from '../../../../contract/replacement.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { isWritable, recentReports } from '../../state/reports.js';

/**
 * Returns why the server of `own` must not be promoted by force, or undefined if it may. An empty server never replaces
 * the data of a reachable one, even with `--empty`.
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

/** Whether an operator's request lets the election choose the local server now. */
export function mayForce(observed: ObservedState, own: AgentReport): boolean {
  if (!observed.promoteOrdered || refusalOf(observed, own) !== undefined) return false;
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
  // Only `salvage` gives this consent for unreadable files, and the server then starts with their readable parts.
  if (own.position?.isUnreadable && observed.acceptsEmpty) return undefined;
  return whyNotForce(own, recentReports(observed), observed.acceptsEmpty === true || !isWritable(observed));
}
