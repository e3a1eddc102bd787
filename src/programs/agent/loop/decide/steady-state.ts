import { isDiskCalm } from '../../health/decide/disk-health.js';
import type { Memory } from '../../state/memory.js';
import type { ConnectedReplica, MasterView, ObservedState, ServerInfo } from '../../state/observed-state.js';
import type { PollNeeds } from '../../state/orders.js';
import { HEARTBEAT_MS, recentReport } from '../../state/reports.js';
import { receivesFromMaster } from '../../state/views.js';

/** The agent counts as idle (in the steady state) if it needs no polls more often than this. */
const STEADY_STATE_POLL_MS = 1000;
/**
 * The highest lag that INFO reports for a healthy replica. Replicas acknowledge once per second, and INFO reports whole
 * seconds.
 */
const MAX_ON_TIME_LAG_MS = 1000;

/**
 * Whether the agent is only monitoring a topology in which nothing changes. In this steady state, the agent does not
 * rerun its decision functions after a reply that reports no change. Rerunning them would take most of an idle agent's
 * CPU time.
 * @param again the time until the decision functions are next scheduled to run, in milliseconds
 */
export function isSteadyState(needs: PollNeeds, again: number): boolean {
  if (again < STEADY_STATE_POLL_MS) return false;
  for (const kind in needs) {
    const age = needs[kind as keyof PollNeeds];
    // `confirmed` and `lease` are polled often even in the steady state. The driver checks whether they have changed.
    if (age !== undefined && age < STEADY_STATE_POLL_MS && kind !== 'confirmed' && kind !== 'lease') return false;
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

/** Whether two INFO replies differ only in values that an idle agent ignores, such as offsets and counters. */
export function isEquivalentInfo(info: ServerInfo, before: ServerInfo | undefined): boolean {
  return (
    before !== undefined &&
    info.role === before.role &&
    info.loading === before.loading &&
    info.priority === before.priority &&
    info.master === before.master &&
    info.linkUp === before.linkUp &&
    info.syncing === before.syncing &&
    info.rewriting === before.rewriting &&
    (info.role === 'master' || (receivesFromMaster(info) && receivesFromMaster(before))) &&
    info.replicas.length === before.replicas.length &&
    info.replicas.every((replica, index) => {
      const other = before.replicas[index] as ConnectedReplica;
      const isSameLagClass = replica.lagMs <= MAX_ON_TIME_LAG_MS === other.lagMs <= MAX_ON_TIME_LAG_MS;
      const keepsUp = !replica.online || replica.offset >= before.offset;
      return replica.address === other.address && replica.online === other.online && isSameLagClass && keepsUp;
    })
  );
}

export function isEquivalentView(view: MasterView, before: MasterView | undefined): boolean {
  return (
    before !== undefined &&
    view.master === before.master &&
    view.epoch === before.epoch &&
    view.subjectivelyDown === before.subjectivelyDown &&
    view.objectivelyDown === before.objectivelyDown &&
    view.failoverInProgress === before.failoverInProgress &&
    view.elected === before.elected &&
    view.met === before.met &&
    view.isForced === before.isForced &&
    view.downAfter === before.downAfter &&
    view.hasLinkedReplica === before.hasLinkedReplica
  );
}
