// Decides whether a master has a server's data, without assuming that the master was rightly elected.
//
// Each term records where its master's data ended in the last few epochs, like a timeline history in PostgreSQL. A server
// whose own data goes beyond that point has writes that a sync would destroy.

import { covers, type Position } from './position.js';
import type { DataExtent, Term } from './state.js';

/** Offsets can be compared across this many elections. The record must fit in one disk sector. */
const MAX_ANCESTORS = 3;

/** The data of one server, and the last term that the server had joined with that data. */
export interface HeldData {
  readonly term: Term;
  readonly position: Position;
  /** The replication ID of the data, if the position does not show it. */
  readonly streamId?: string;
  /** An offset that the server had reached in that stream. Files lack Pub/Sub messages, so they can show a lower one. */
  readonly seenOffset?: number;
  /** The offset after which the data has no writes, or only those that a failover may lose. Undefined if it is unknown. */
  readonly neededOffset?: number;
  /** Whether the server has been seen as a replica, with no more data than a later term began with. */
  readonly isSealed?: boolean;
}

/** Returns the ancestry of the term that a server begins with its data. */
export function ancestryOf({ term, position }: HeldData): DataExtent[] {
  if (position.epoch === 0) return [];
  const extent = extentOf(position, position.epoch);
  return [extent, ...(term.ancestry ?? []).filter(({ epoch }) => epoch < extent.epoch)].slice(0, MAX_ANCESTORS);
}

/**
 * Returns the origin of the term that a server begins with its data, or undefined if the election may have lost a write.
 *
 * **Invariant: a term shares its origin only with terms that began with all data of the previous epoch's running master.**
 * @param promised the final positions of the other servers
 */
export function inheritOrigin({ term, position }: HeldData, epoch: number, promised: Position[]): string | undefined {
  const last = [position, ...promised].find((one) => one.wasMaster && one.stream && one.epoch === epoch - 1);
  return term.isWritable && term.epoch === last?.epoch && covers(position, last) ? originOf(term) : undefined;
}

/** Whether the master of `next` has all of the data, except for unconfirmed writes that a failover may lose. */
export function isInherited(data: HeldData, next: Term): boolean {
  const { term, position, neededOffset = Infinity } = data;
  if (!areRelated(term, next)) return false;
  // Within one term, all data has come from its master.
  if (next.epoch === term.epoch) return isSameTerm(term, next);
  // A forced election proves nothing about the data of earlier terms.
  if ((next.forcedIn ?? 0) > term.epoch) return false;
  const own = extentOf(position, position.maxEpoch);
  const ancestor = next.ancestry?.find(({ epoch }) => epoch === own.epoch);
  const isUnbroken = hasUnbrokenSuccession(data, own, next);
  // The ancestry no longer has the data's epoch, or never had it, so only the succession can prove anything.
  if (!ancestor) return isUnbroken;
  if (isOtherStream(data, ancestor)) return false;
  // Files without a stamp have no offset to compare, so the succession is the only proof.
  if (isUnbroken && own.offset === undefined) return true;
  // A running server's offset is exact, and the data has nothing to keep beyond `neededOffset`.
  if (ancestor.isLive && Number(ancestor.offset) >= neededOffset) return true;
  if (!isUnbroken && wasSeenAhead(data, ancestor)) return false;
  return reaches(ancestor, own);
}

/** Whether the epochs of two terms can be compared. They cannot on a new volume, or across lineages. */
function areRelated(term: Term, next: Term): boolean {
  const isOtherLineage = term.lineage !== undefined && next.lineage !== undefined && term.lineage !== next.lineage;
  return term.master !== undefined && !isOtherLineage;
}

/** Whether every election since the data's own term has begun with all data of the previous master. */
function hasUnbrokenSuccession({ term, position, isSealed }: HeldData, own: DataExtent, next: Term): boolean {
  // An origin accounts only for the writes before a master's promise. If its agent then dies, a master may accept more.
  const isFinal = !position.wasMaster || isSealed === true;
  const isOfTerm = own.epoch === term.epoch;
  return isFinal && isOfTerm && term.epoch < next.epoch && next.origin === originOf(term);
}

/** Whether the data has another replication ID than the ancestor. Their offsets then count different writes. */
function isOtherStream({ streamId }: HeldData, ancestor: DataExtent): boolean {
  return !!streamId && !!ancestor.stream && ancestor.stream !== shortId(streamId);
}

/** Whether a replica was seen ahead of the running replica that has won. Its files' lower offset cannot refute that. */
function wasSeenAhead({ position, seenOffset = 0 }: HeldData, ancestor: DataExtent): boolean {
  const hasReplicaWon = ancestor.isLive === true && !ancestor.isWhole;
  return !position.wasMaster && hasReplicaWon && seenOffset > Number(ancestor.offset);
}

/** Returns the offset at which the history of `term` has left a replication stream, or Infinity if it is not known to. */
export function forkOffset({ ancestry = [] }: Term, replicationId: string): number {
  return ancestry.find(({ stream }) => stream === shortId(replicationId))?.offset ?? Infinity;
}

/** Servers that have lost their volumes can help to elect a second master in an epoch that they have forgotten. */
function isSameTerm(one: Term, other: Term): boolean {
  return one.master === other.master && (one.id ?? other.id) === (other.id ?? one.id);
}

function originOf({ origin, epoch, id, master }: Term): string {
  return origin ?? `${epoch}/${id ?? master}`;
}

function reaches(ancestor: DataExtent, own: DataExtent): boolean {
  // A master keeps its replication ID, unless an operator has made it copy another server.
  if (ancestor.isWhole && ancestor.isLive) return !(own.isLive && own.offset) || own.stream === ancestor.stream;
  if (ancestor.isLive && own.isLive) return Number(ancestor.offset) >= Number(own.offset);
  if (ancestor.mark && own.mark) {
    const [[offset, bytes], [ownOffset, ownBytes]] = [ancestor.mark, own.mark];
    return offset === ownOffset ? ancestor.isWhole === true || bytes >= ownBytes : offset > ownOffset;
  }
  if (ancestor.stream && own.stream && ancestor.stream !== own.stream) return false;
  return ancestor.isWhole === true || (ancestor.offset ?? -1) >= (own.offset ?? Infinity);
}

/** @param assumedEpoch the epoch to use if the data does not show its own */
function extentOf(position: Position, assumedEpoch: number): DataExtent {
  const { epoch, maxEpoch, stream, file, received, wasMaster, mayHaveLostWrites, repair, estimate } = position;
  const isWhole = (wasMaster && !mayHaveLostWrites && !repair) || undefined;
  const mark = file && ([file.offset, file.bytes] as const);
  if (stream) {
    const live = { epoch, offset: stream.offset, stream: shortId(stream.id), isLive: true, isWhole };
    return file?.epoch === epoch ? { ...live, mark } : live;
  }
  if (received) return { epoch: received.epoch, offset: received.offset, stream: shortId(received.id) };
  if (file)
    return { epoch: file.epoch, offset: file.offset + file.bytes, mark, ...(file.epoch === epoch && { isWhole }) };
  if (estimate !== undefined && !repair) return { epoch: maxEpoch, offset: estimate };
  return { epoch: assumedEpoch, isWhole };
}

function shortId(replicationId: string): string {
  return replicationId.slice(0, 8);
}
