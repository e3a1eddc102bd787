// Only the master's agent can measure lag, so it reports the result to the other agents. They keep its last report of
// the term, because that report matters most once the master is gone.

import type { AgentReport, ObservedState, ReplicationHints } from '../../state/observed-state.js';
import { recentReport } from '../../state/reports.js';
import { runningInfo } from '../../state/views.js';
import { type LagMemory, quorumReplica, type ReplicaProgress } from './lag.js';

/** A replica acknowledges every second, so a lower lag does not prove that the replica lacks a write. */
const CERTAIN_LAG_MS = 1500;

/**
 * Returns the hints for this agent's next report, or undefined if all replicas keep up.
 * @param isExiting whether the preStop hook has been released. On a master, that means that its switchover has failed.
 */
export function replicationHints(
  observed: ObservedState,
  lag: LagMemory,
  own: AgentReport | undefined,
  isExiting: boolean,
): ReplicationHints | undefined {
  if (!own?.term.isWritable) return undefined;
  const { epoch } = own.term;
  if (own.isLeading && lag.replicas.length > 0) {
    const hints = measuredHints(observed, lag, epoch, isExiting);
    if (!delaysReplies(observed, lag)) return hints;
    return { epoch, lagging: [], unpromotable: [], ...hints, delaysReplies: true };
  }
  const master = recentReport(observed, own.term.master);
  const hints = master?.isLeading ? master.replication : (master?.replication ?? own.replication);
  return hints?.epoch === epoch ? hints : undefined;
}

function delaysReplies({ plan }: ObservedState, lag: LagMemory): boolean {
  const replica = plan.isDurable ? quorumReplica(lag, plan) : undefined;
  return replica?.isSlow === true && replica.lagMs >= plan.maxLag / 2;
}

function measuredHints(
  observed: ObservedState,
  { replicas }: LagMemory,
  epoch: number,
  isExiting: boolean,
): ReplicationHints | undefined {
  const { minReplicas, maxLag, persistent, isDurable } = observed.plan;
  const info = runningInfo(observed);
  const lagging = minReplicas > 0 ? replicas.filter(({ isLagging }) => isLagging) : [];
  // Waiting for this master helps only if its volume keeps acknowledged writes that the replicas may lack.
  if (isExiting && info && persistent && !isDurable) {
    const unpromotable = ordinalsOf(replicas.filter(({ lagMs }) => lagMs >= CERTAIN_LAG_MS));
    const stoppedAt = { id: info.replicationId, offset: info.offset };
    return { epoch, lagging: ordinalsOf(lagging), unpromotable, stoppedAt };
  }
  const best = replicas.find(({ isOnline }) => isOnline);
  if (!best || lagging.length === 0) return undefined;
  const worse = lagging.filter(({ isSlow, lagMs }) => isSlow && (!best.isLagging || lagMs - best.lagMs > maxLag / 2));
  return { epoch, lagging: ordinalsOf(lagging), unpromotable: ordinalsOf(worse) };
}

function ordinalsOf(replicas: readonly ReplicaProgress[]): number[] {
  return replicas.map(({ ordinal }) => ordinal).sort();
}

/**
 * Returns the candidates that have every write of a master that has stopped without a switchover. Returns all candidates
 * if there is no such master, or if it has returned without its data.
 */
export function withLastWrites<Candidate extends AgentReport>(
  candidates: readonly Candidate[],
  reports: readonly AgentReport[],
): readonly Candidate[] {
  const epoch = Math.max(...reports.map(({ term }) => term.epoch));
  const witnesses = reports.filter(({ replication }) => replication?.epoch === epoch && replication.stoppedAt);
  const ends = witnesses.flatMap(({ replication }) => replication?.stoppedAt ?? []);
  const master = reports.find(({ ordinal, position }) => position && ordinal === witnesses[0]?.term.master);
  const { wasMaster, repair } = master?.position ?? {};
  if (master && (!wasMaster || repair === 'shortened' || master.server === 'incompatible')) return candidates;
  return candidates.filter(
    ({ ordinal, position }) =>
      ordinal === master?.ordinal ||
      ends.every(({ id, offset }) => position?.stream?.id === id && position.stream.offset >= offset),
  );
}
