// Keeps the master writable while several pods stop. Nothing here affects safety: it only orders stops and switchovers.
//
// In a scale-down from five servers to three, Kubernetes deletes the pods 4, 3 and 2 together, and the running pods do not
// learn the new number. Their master still needs two replicas. Pod 4 therefore stays until pod 2 has returned with the new
// configuration, and the master then moves to pod 2, which needs only one.

import { hasSickDisk } from '../../health/decide/disk-health.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { isWritable, recentReports } from '../../state/reports.js';

/** The longest time between two pods' preStop hooks if the pods are deleted together. */
export const STOP_SKEW_MS = 3000;

/**
 * Whether a scale-down may be the reason for this pod's deletion. The pod must then wait `STOP_SKEW_MS` to see which other
 * pods are stopping, and whether the master is among them.
 */
export function mayBeScalingDown({ plan }: ObservedState): boolean {
  const fewestServers = plan.hasSentinel ? 3 : 2;
  return plan.minReplicas > 0 && plan.servers.length > fewestServers;
}

/**
 * Whether the master needs this stopping replica: for its writes until another server is back, or for the election that
 * moves it to a scaled-down pod. A StatefulSet's rolling update deletes a pod even if another pod is down. The first matching row applies.
 *
 * | Condition | Needed |
 * |---|---|
 * | The master's configuration lacks this pod, the topology is read-only, or no other server can serve | No |
 * | Too few servers stay for the master's writes | Yes |
 * | A pod has returned with fewer servers in its configuration, and the master must move to it | Yes |
 * | Otherwise | No |
 */
export function isNeededForWrites(observed: ObservedState, own: AgentReport): boolean {
  const { servers, minReplicas } = observed.plan;
  const peers = recentReports(observed);
  const size = Math.min(servers.length, peers.find(({ isLeading }) => isLeading)?.size ?? 0);
  const required = Math.min(minReplicas, spareLimit(size));
  // This server need not have caught up, because a former master has not when its switchover ends.
  const members = peers.filter((peer) => peer.ordinal < size && (peer.isLeading || peer.hasCaughtUp));
  if (own.ordinal >= size || !isWritable(observed) || !members.some(({ canServe }) => canServe)) return false;
  // If several pods are stopping, the highest ordinals stay, because the others are the ones that return after a scale-down.
  const staying = members.filter((peer) => peer.canServe || (peer.isStopping && peer.ordinal > own.ordinal));
  return staying.length <= required || scaledDown([own, ...peers], size, required).length > 0;
}

/** Returns the replicas that this master should move to in a scale-down. Undefined if there are none. */
export function scaledDownReplicas(observed: ObservedState, own: AgentReport): readonly number[] | undefined {
  const found = scaledDown([own, ...recentReports(observed)], own.size, observed.plan.minReplicas).filter(
    (peer) => peer.hasCaughtUp && peer.canServe && !peer.skipped && !peer.hasLeftSlowDisk && !hasSickDisk(peer),
  );
  return found.length > 0 ? found.map(({ ordinal }) => ordinal) : undefined;
}

/** Returns the pods whose configuration has fewer servers than the master's, so few that the master could spare none. */
function scaledDown(reports: readonly AgentReport[], masterSize: number, required: number): AgentReport[] {
  const staying = reports.filter(({ isStopping }) => !isStopping);
  // During a scale-up, the smaller configuration is the old one, and the pods beyond it are not stopping.
  return staying.filter(
    ({ size }) => size < masterSize && required > spareLimit(size) && staying.every(({ ordinal }) => ordinal < size),
  );
}

/** Returns the most replicas that a master can require if one of `size` servers is restarting. Synthesis allows no more. */
function spareLimit(size: number): number {
  return Math.max(0, size - 2);
}
