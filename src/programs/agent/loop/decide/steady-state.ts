import { isDiskCalm } from '../../health/decide/disk-health.js';
import type { ObservedState } from '../../state/observed-state.js';
import type { PollNeeds } from '../../state/orders.js';
import { IDLE_POLL_MS } from '../../state/orders.js';
import { HEARTBEAT_MS, recentReport } from '../../state/reports.js';
import type { Memory } from './memory.js';

/**
 * Whether the agent is only monitoring a topology in which nothing changes. In this steady state, the agent does not
 * rerun its decision functions after a reply that reports no change. Rerunning them would take most of an idle agent's
 * CPU time.
 * @param again the time until the decision functions are next scheduled to run, in milliseconds
 */
export function isSteadyState(needs: PollNeeds, again: number): boolean {
  if (again < IDLE_POLL_MS) return false;
  for (const kind in needs) {
    const age = needs[kind as keyof PollNeeds];
    // `confirmed` and `heartbeat` are polled often even in the steady state. The driver checks whether they have changed.
    if (age !== undefined && age < IDLE_POLL_MS && kind !== 'confirmed' && kind !== 'heartbeat') return false;
  }
  return true;
}

/**
 * Whether this is a healthy replica of a healthy master, so that no timeout is running. Its agent then runs the decision
 * functions only every few seconds, or when a reply, a report or a file changes.
 */
export function isAtRest(observed: ObservedState, { member, disk, clockStep }: Memory): boolean {
  const { plan, server, sentinels, stopRequestedAt, isGatewayDown, busySince } = observed;
  const { report } = member;
  if (!report?.hasCaughtUp || !report.term.isWritable || server.state !== 'running') return false;
  if (stopRequestedAt !== undefined || busySince !== undefined || isGatewayDown) return false;
  if (observed.now < (clockStep.behindUntil ?? 0)) return false;
  const sentinel = sentinels.get(plan.nearest);
  if (sentinel?.pendingSince !== undefined || sentinel?.view?.epoch !== report.term.epoch) return false;
  const master = recentReport(observed, report.term.master, 1.2 * HEARTBEAT_MS);
  return master?.isLeading === true && master.server === 'running' && isDiskCalm(observed, disk);
}
