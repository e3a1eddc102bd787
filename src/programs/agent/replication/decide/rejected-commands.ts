// A replica that rejects a replicated command still advances its offset, and so confirms a write that it may lack.
//
// Invariant: a replica exits at such a command, unless its master is known to run the same engine and modules. Between
// equal servers, a rejection is an engine bug or a failure that the master had too. Any application can repeat it, so an
// exit would keep all replicas in a crash loop. Such a replica is reported instead, and is repaired later.
//
// Invariant: servers whose data may differ stay reported until a full sync. Neither a restart nor a promotion ends that.
//
// Invariant: a planned switchover chooses no replica that is known to differ, while the master can still be kept.

import { hasSickDisk } from '../../health/decide/disk-health.js';
import type { Role } from '../../protocol/state.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState, ServerInfo } from '../../state/observed-state.js';
import { idle, type Order, type Step } from '../../state/orders.js';
import { addressOf, recentReport, recentReports } from '../../state/reports.js';
import { runningInfo } from '../../state/views.js';
import type { LagMemory } from './lag.js';

/** A repair is useless while an application keeps sending the command, so it waits for this long without a rejection. */
const QUIET_MS = 60_000;
/** The delay between a master's first two repairs. Each repair costs a full sync, so the delay then doubles, up to a day. */
const REPAIR_DELAY_MS = { first: 300_000, max: 86_400_000 };

type Follower = Extract<Role, { kind: 'follower' }>;

/**
 * Whether a follower skips the commands that it rejects, instead of exiting. A master's engine cannot change during its
 * term, so the last result stays valid while that master's agent is unreachable.
 * @param skippedIn the last epoch in which the result was true for this server process
 */
export function skipsRejected(observed: ObservedState, role: Follower, skippedIn: number | undefined): boolean {
  const [own, master] = [runningInfo(observed)?.engine, recentReport(observed, role.master)?.engine];
  if (own !== undefined && master !== undefined) return own === master;
  return skippedIn === role.epoch;
}

export interface RejectionMemory {
  /** The server process to which `count` and `rejectedAt` apply. Undefined until a restarted agent has seen that process. */
  readonly run?: string;
  /** The last value of `ServerInfo.rejections`. */
  readonly count?: number;
  /** The time at which the server, or the master that it has joined, last skipped a command. A full sync clears it. */
  readonly rejectedAt?: number;
  /** The last repair that this agent has ordered as master. `ordinal` is set until that replica has stopped. */
  readonly repair?: { readonly ordinal?: number; readonly at: number; readonly delayMs: number };
}

/**
 * Tracks whether the local replica has skipped a command. On a master, chooses the replica that restarts to get a full
 * sync. Only the master's agent chooses, so two repairs never overlap. The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | A replica is missing, stopping, lagging or not in sync, or `writeSafety` needs all replicas | No repair |
 * | The master's pod is stopping, and every replica has skipped commands | Repair one replica at once, but only once |
 * | The last repair was less than 5 min ago. This delay doubles with each repair, up to a day | No repair |
 * | A replica has skipped commands, but none for a minute | Repair that replica |
 */
export function decideRejections(
  observed: ObservedState,
  before: RejectionMemory,
  own: AgentReport | undefined,
  lag: LagMemory,
): Step<RejectionMemory> {
  const memory = withRejections(observed, before, own);
  const isNew = memory.rejectedAt !== undefined && before.rejectedAt === undefined;
  // A server that is configured with snapshots would otherwise resume with the same data after a restart.
  const orders: Order[] = isNew && observed.plan.persistent ? [{ do: 'set-fact', fact: 'skipped', holds: true }] : [];
  return { ...chooseRepair(observed, memory, own, lag), orders };
}

function chooseRepair(
  observed: ObservedState,
  memory: RejectionMemory,
  own: AgentReport | undefined,
  lag: LagMemory,
): Step<RejectionMemory> {
  const { repair } = memory;
  const { stopRequestedAt } = observed;
  const isUrgent = stopRequestedAt !== undefined && recentReports(observed).every(({ skipped }) => skipped);
  const due =
    own?.isLeading && (own.canServe || isUrgent) && canSpareReplica(observed, own, lag)
      ? repairable(observed, isUrgent)
      : [];
  if (repair?.ordinal !== undefined) {
    const next = due.includes(repair.ordinal) ? repair : { ...repair, ordinal: undefined };
    return idle({ ...memory, repair: next }, `repairing server ${repair.ordinal}`);
  }
  const [ordinal] = due;
  const isTooSoon = repair && (isUrgent ? repair.at >= stopRequestedAt : observed.now - repair.at < repair.delayMs);
  if (ordinal === undefined || isTooSoon) return idle(memory, 'no repair is due');
  const delayMs = repair ? Math.min(2 * repair.delayMs, REPAIR_DELAY_MS.max) : REPAIR_DELAY_MS.first;
  return {
    ...idle({ ...memory, repair: { ordinal, at: observed.now, delayMs } }, `repairing server ${ordinal}`),
    log: [event('repair-ordered', { replica: addressOf(observed, ordinal) })],
  };
}

function withRejections(observed: ObservedState, before: RejectionMemory, own?: AgentReport): RejectionMemory {
  const { now, server, epochRecord, plan } = observed;
  const isSameProcess = (before.run ?? server.run) === server.run;
  const known = isSameProcess ? { ...before, run: server.run } : { run: server.run, repair: before.repair };
  const info = runningInfo(observed);
  if (info?.rejections === undefined) return known;
  const memory = { ...known, count: info.rejections };
  if (info.role === 'master') {
    const isEqual = (peer: AgentReport) => peer.hasCaughtUp && peer.term.epoch === own?.term.epoch && !peer.skipped;
    const areAllEqual = own?.isLeading && recentReports(observed).filter(isEqual).length >= plan.servers.length - 1;
    return areAllEqual ? { ...memory, rejectedAt: undefined } : memory;
  }
  // The counter includes the errors of loading an AOF. That data, like any before a full sync, is about to be replaced.
  if (info.loading || info.streamOffset === undefined) return { ...memory, rejectedAt: undefined };
  if (info.rejections > (known.count ?? 0)) return { ...memory, rejectedAt: now };
  // Only a replica that has joined its master by a partial resync has the end of a previous replication ID.
  const master = recentReport(observed, epochRecord?.term.master);
  const isInherited = master?.skipped !== undefined && info.linkUp && info.previousEnd !== undefined;
  return isInherited ? { ...memory, rejectedAt: memory.rejectedAt ?? now } : memory;
}

/** Whether the local replica has skipped a command, according to an INFO that can be newer than the last decision. */
export function hasSkipped({ count = 0, rejectedAt }: RejectionMemory, info: ServerInfo): boolean {
  const hasSynced = info.role === 'replica' && !info.loading && info.streamOffset !== undefined;
  return hasSynced && (rejectedAt !== undefined || (info.rejections ?? 0) > count);
}

function canSpareReplica(observed: ObservedState, own: AgentReport, lag: LagMemory): boolean {
  const { servers, minReplicas } = observed.plan;
  const ready = recentReports(observed).filter(
    (peer) => peer.hasCaughtUp && peer.canServe && peer.server === 'running' && !hasSickDisk(peer),
  );
  const keepUp = lag.replicas.every(({ isOnline, isLagging }) => isOnline && !isLagging);
  return own.term.isWritable && keepUp && ready.length >= Math.max(servers.length - 1, minReplicas + 1);
}

function repairable(observed: ObservedState, isUrgent: boolean): number[] {
  return recentReports(observed).flatMap(({ ordinal, skipped }) =>
    isUrgent || skipped === 'earlier' ? [ordinal] : [],
  );
}

/** Whether a replica's data may differ from its master's. Its server's INFO can be newer than its agent's report. */
export function mayDiffer(observed: ObservedState, { ordinal, skipped, rejections }: AgentReport): boolean {
  const counted = observed.servers.get(addressOf(observed, ordinal) ?? '')?.info?.rejections ?? 0;
  return skipped !== undefined || counted > (rejections ?? Infinity);
}

/** Whether a replica is in sync, can serve, and has skipped no command. */
export function hasIntactReplica(observed: ObservedState): boolean {
  return recentReports(observed).some((peer) => peer.hasCaughtUp && peer.canServe && !mayDiffer(observed, peer));
}

/** Whether a stopping master has no intact replica yet, but will have one after a repair or a full sync. */
export function awaitsIntactReplica(observed: ObservedState, { repair }: RejectionMemory): boolean {
  const peers = recentReports(observed).filter(({ isStopping }) => !isStopping);
  if (hasIntactReplica(observed) || !peers.some((peer) => mayDiffer(observed, peer))) return false;
  return repair?.ordinal !== undefined || peers.some(({ skipped, hasCaughtUp }) => !skipped || !hasCaughtUp);
}

/** Returns the fields of this agent's report that concern rejected commands. */
export function rejectionHints(
  observed: ObservedState,
  { count, rejectedAt, repair }: RejectionMemory,
): Pick<AgentReport, 'engine' | 'skipped' | 'rejections' | 'repairs'> {
  const isRecent = rejectedAt !== undefined && observed.now - rejectedAt < QUIET_MS;
  return {
    engine: runningInfo(observed)?.engine,
    skipped: rejectedAt === undefined ? undefined : isRecent ? 'recently' : 'earlier',
    rejections: count,
    repairs: repair?.ordinal,
  };
}

/** Whether the master's agent has chosen the local replica for a repair, and that replica still needs one. */
export function isRepairOrdered(observed: ObservedState, own: AgentReport | undefined): boolean {
  const master = recentReport(observed, own?.term.master);
  return own?.skipped !== undefined && own.hasCaughtUp && master?.isLeading === true && master.repairs === own.ordinal;
}
