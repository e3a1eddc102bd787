// Decides what happens to data files that a running server has replaced, by a rewrite, a snapshot or a full sync.

import { memoryPosition } from '../../protocol/local-position.js';
import { type EpochRecord, NO_COORDINATOR, type Term } from '../../protocol/state.js';
import type { ObservedState, ServerInfo } from '../../state/observed-state.js';
import { hasData } from '../../state/position.js';
import { addressOf, ordinalOf } from '../../state/reports.js';

/** The data that a running server has in its current files. */
export interface DataNote {
  readonly term: Term;
  /** The replication ID of the data, and an offset that the data has reached. */
  readonly id: string;
  readonly offset: number;
  /** Whether the server has joined the master of `term`, but does not have that master's data yet. */
  readonly awaitsSync: boolean;
  /** Whether the files hold no complete data set, or a user has asked to replace them. */
  readonly isExpendable: boolean;
}

/** `compare` keeps the files until the ancestry of a master shows that they are not needed. */
export type ReplacementVerdict = 'release' | 'compare' | 'keep';

/**
 * Describes the data of a running server.
 * @param before the last description of the same server process
 */
export function describeData(
  observed: ObservedState,
  record: EpochRecord,
  info: ServerInfo,
  before?: DataNote,
): DataNote {
  const { plan, server, data, incarnation } = observed;
  const { term } = record;
  const hasSynced = info.streamOffset !== undefined;
  const { id, offset } = (!hasSynced && data.received) || { id: info.replicationId, offset: info.streamOffset ?? 0 };
  const position = memoryPosition(record, plan.ordinal, { run: server.run ?? '', info });
  const awaitsSync = term.master !== plan.ordinal && !(position?.stream && position.epoch === term.epoch);
  // A feeder records its import as unfinished before it replaces a complete copy.
  const wasComplete = before?.id === id && !before.isExpendable;
  const isPartial = !wasComplete && (incarnation?.record?.load?.state ?? 'complete') !== 'complete';
  const isExpendable = isHeadOf(term, plan.ordinal)
    ? isPartial || info.keys === 0
    : info.role === 'replica' && !hasSynced && !hasData(observed);
  return { term, id, offset, awaitsSync, isExpendable };
}

/** Judges the files with the data `old`, which the running server has replaced. */
export function judgeReplacement(
  observed: ObservedState,
  record: EpochRecord,
  info: ServerInfo,
  old: DataNote,
): ReplacementVerdict {
  const { ordinal, me } = observed.plan;
  const { term } = record;
  const { id, offset } = describeData(observed, record, info);
  // A full sync clears the previous ID. Only a partial resync or a promotion sets it.
  const continuesOld = (id === old.id && offset >= old.offset) || info.previousId === old.id;
  if (old.isExpendable || continuesOld) return 'release';
  const isSameTerm = term.epoch === old.term.epoch;
  if (old.term.master === ordinal) {
    // The master has been a replica of an unknown server, and has since been promoted or sealed.
    if (info.role === 'master' ? info.previousEnd !== undefined : info.master === me) return 'keep';
    // A master also gets a new ID, but no previous one, when it creates or frees its backlog.
    if (info.role === 'master' && isSameTerm) return 'release';
  }
  if (info.master === addressOf(observed, term.master)) {
    if (wasGuarded(record, ordinal, old)) return 'release';
    // The data has changed without an election, so the ancestry of a later master proves nothing about the old data.
    if (isSameTerm && observed.agents.get(term.master ?? -1)?.report.term.epoch === term.epoch) return 'keep';
  }
  const isFromMember = info.role === 'master' || ordinalOf(observed, info.master) !== undefined;
  return isFromMember && !isHeadOf(old.term, ordinal) ? 'compare' : 'keep';
}

/** Judges the files with the data `old`, which a server has replaced shortly before it exited, or without its agent. */
export function judgeAfterExit(record: EpochRecord, ordinal: number, old: DataNote): ReplacementVerdict {
  if (old.isExpendable || wasGuarded(record, ordinal, old)) return 'release';
  return isHeadOf(old.term, ordinal) ? 'keep' : 'compare';
}

/** Whether the guard has already compared the data with that of the recorded master. */
function wasGuarded({ term, promised, joinedWith }: EpochRecord, ordinal: number, old: DataNote): boolean {
  if (term.master === ordinal) return false;
  // A head has all the data of its replicas, and keeps that data for them if a feeder replaces it.
  if (term.epoch === old.term.epoch) return old.awaitsSync || !term.isWritable;
  // A server is not sealed while its agent adopts a failover by the Sentinels, so the sync may have come first.
  if (!joinedWith || promised.coordinator === NO_COORDINATOR) return false;
  return (joinedWith.position.stream?.id ?? old.id) === old.id;
}

function isHeadOf({ isWritable, master }: Term, ordinal: number): boolean {
  return !isWritable && master === ordinal;
}
