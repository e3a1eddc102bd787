// Describes the data in a server's files, and compares replaced files with the data that has replaced them.

import { forkOffset, isInherited } from '../../protocol/ancestry.js';
import { storedPosition } from '../../protocol/local-position.js';
import type { EpochRecord, Term } from '../../protocol/state.js';
import type { ObservedState, ServerInfo, VolumeData } from '../../state/observed-state.js';
import { storedData } from '../../state/position.js';
import { addressOf } from '../../state/reports.js';

/** The longest time between two stamps of a running agent, in whole seconds: while clients write, and on an idle master. */
const MAX_STAMP_GAP = { writing: 2, idle: 12 };

/** The data in a server's files. */
export interface DataNote {
  /** The last term in which the server had current data. It has no master if that term is unknown. */
  readonly term: Term;
  /** The ID in the data's stamps. */
  readonly incarnation?: string;
  /** The replication ID of the data, an offset that the data has reached, and the epoch at that time. */
  readonly stream?: { readonly epoch: number; readonly id: string; readonly offset: number };
  /** Whether a full sync has begun or is needed. */
  readonly expectsSync?: boolean;
  /** Whether the data is an empty or unfinished import, or a user has asked to replace it. */
  readonly isExpendable?: boolean;
  /** See `HeldData.isSealed`. */
  readonly isSealed?: boolean;
}

/** @param resumes whether the server will load the snapshot of its planned stop, which allows a partial resync */
export function describeFiles(
  observed: ObservedState,
  record: EpochRecord,
  resumes: boolean,
  before?: DataNote,
): DataNote {
  const { position, received, snapshot } = observed.data;
  // A server joins a term before it has that term's data.
  const recorded = position.epoch > 0 && position.epoch < record.term.epoch ? unknownTerm(record) : record.term;
  const term = before && before.term.epoch >= position.epoch ? before.term : recorded;
  // A snapshot with another ID than the note may come from a full sync that SIGTERM has interrupted.
  const isSameData = resumes && snapshot && snapshot.replicationId === before?.stream?.id;
  const resumed = isSameData ? { epoch: term.epoch, id: snapshot.replicationId, offset: snapshot.offset } : undefined;
  const stream = term.isWritable ? resumed : received;
  const incarnation = before?.incarnation ?? observed.incarnation?.record?.id;
  const isSealed = term === before?.term ? before.isSealed : undefined;
  return { term, incarnation, stream, expectsSync: !resumed, isExpendable: before?.isExpendable, isSealed };
}

/**
 * Describes the data of a running server, which must be in its current files.
 * @param before the last description of the same data
 */
export function describeMemory(
  observed: ObservedState,
  record: EpochRecord,
  info: ServerInfo,
  before?: DataNote,
): DataNote {
  const { term } = record;
  const { id: incarnation, load } = observed.incarnation?.record ?? {};
  const live = { epoch: term.epoch, id: info.replicationId, offset: info.streamOffset ?? 0 };
  const synced = info.role === 'master' || info.streamOffset !== undefined ? live : before?.stream;
  if (!hasCurrentData(observed, record, info)) {
    const fork = forkOffset(withAncestry(observed, term) ?? term, info.replicationId);
    const isSealed = info.role === 'replica' && fork < Infinity && (info.streamOffset ?? Infinity) <= fork;
    return { term: unknownTerm(record), ...before, stream: synced, ...(isSealed && { isSealed }) };
  }
  const stream = synced ?? live;
  // A feeder records its import as unfinished before it replaces a complete copy.
  const wasComplete = before !== undefined && before.stream?.id === stream.id && !before.isExpendable;
  const isPartial = !wasComplete && (load?.state ?? 'complete') !== 'complete';
  const isExpendable = !term.isWritable && (isPartial || info.keys === 0);
  return { term, incarnation, stream, isExpendable };
}

/** Whether the server is the master of its term, or has synced with that master. */
export function hasCurrentData(observed: ObservedState, { term, joinedWith }: EpochRecord, info: ServerInfo): boolean {
  if (term.master !== observed.plan.ordinal) return info.linkUp && info.master === addressOf(observed, term.master);
  return joinedWith?.run === observed.server.run && (info.role === 'master' || !term.isWritable);
}

/** Whether a running server has replaced the files of `note` by a rewrite or a snapshot, and not by a full sync. */
export function isRewrite(note: DataNote, info: ServerInfo): boolean {
  // A master gets a new ID when it creates or frees its backlog. After a sync and a promotion, it has a previous one.
  return (
    !note.expectsSync && (continuesStream(note, info) || (info.role === 'master' && info.previousEnd === undefined))
  );
}

/** Whether a replica has received data that does not continue that of `note`. */
export function hasOtherStream(note: DataNote, info: ServerInfo): boolean {
  return info.role === 'replica' && info.streamOffset !== undefined && !continuesStream(note, info);
}

/** Whether the data at this position includes that of `note`. Only a partial resync or a promotion sets `previousId`. */
export function continuesStream(
  { stream }: DataNote,
  { replicationId, streamOffset = 0, previousId }: Partial<ServerInfo>,
): boolean {
  return !!stream && ((replicationId === stream.id && streamOffset >= stream.offset) || previousId === stream.id);
}

/** The end of a copy's files. */
export interface CopyEnd extends Pick<VolumeData, 'position' | 'snapshot'> {
  /** See `StampScanner.isIdle`. */
  readonly isIdle?: boolean;
  /** See `StampScanner.stampedWritesEnd`. */
  readonly stampedWritesEnd?: number;
  /** See `StampScanner.unstampedSeconds`. */
  readonly unstampedSeconds?: number;
}

/**
 * Whether a running server has the writes of a copy, except for those that an ordinary failover may lose.
 *
 * **Invariant: a stamp stands for the end of a copy only if that stamp is recent.** A master without an agent writes no stamps.
 * @param next the term of the server's data, as its master has recorded it
 */
export function isCovered(
  observed: ObservedState,
  next: Term,
  info: ServerInfo,
  note: DataNote,
  end: CopyEnd,
): boolean {
  const { plan, epochRecord } = observed;
  const { term, stream } = note;
  if (note.isExpendable || continuesStream(note, info)) return true;
  if (end.snapshot?.replicationId === info.replicationId && end.snapshot.offset <= (info.streamOffset ?? -1))
    return true;
  // The data has changed without an election. A head keeps the data that a feeder replaces for all of its replicas.
  if (next.epoch === term.epoch && (term.master === plan.ordinal || (term.isWritable && stream))) return false;
  if (!epochRecord || (term.isWritable && end.position.epoch > term.epoch)) return false;
  const received = term.isWritable || !stream ? undefined : { ...stream, since: 0 };
  const stored = storedData({ ...observed, data: { there: true, position: end.position, received } });
  const position = storedPosition({ ...epochRecord, term }, plan.ordinal, stored);
  const { stampedWritesEnd, unstampedSeconds = 0 } = end;
  const stamped = unstampedSeconds <= MAX_STAMP_GAP.writing ? stampedWritesEnd : undefined;
  const settled = end.position.epoch === term.epoch ? stamped : position.estimate;
  // A proven election has every confirmed write, and a source sends a new head the writes that it lacks.
  const mayLoseWrites = term.isWritable ? plan.isDurable : !next.isWritable;
  // Offsets also count Pub/Sub messages, which files lack. Long after a stamp, those can outweigh any missing writes.
  if (term.isWritable && !mayLoseWrites && next.epoch !== term.epoch && unstampedSeconds > MAX_STAMP_GAP.idle)
    return false;
  // A replica's last writes all count, but the stamps that follow them do not.
  const needed = position.wasMaster || end.isIdle ? settled : undefined;
  const neededOffset = position.wasMaster && mayLoseWrites ? 0 : needed;
  const { id: streamId, offset: seenOffset } = stream ?? {};
  return isInherited({ term, position, streamId, seenOffset, neededOffset, isSealed: note.isSealed }, next);
}

/** Returns `term` with the ancestry that its master has recorded, or undefined if that master has not reported yet. */
export function withAncestry({ plan, agents }: ObservedState, term: Term): Term | undefined {
  if (term.ancestry || term.master === plan.ordinal) return term;
  const reported = agents.get(term.master ?? -1)?.report.term;
  return reported?.epoch === term.epoch && reported.master === term.master ? reported : undefined;
}

function unknownTerm({ term }: EpochRecord): Term {
  return { ...term, master: undefined };
}
