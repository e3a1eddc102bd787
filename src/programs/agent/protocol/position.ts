// How up to date a server is, and when one server provably has every write that another has confirmed.

import type { OffsetBounds } from '../../../contract/recovery.js';

/** A point in an append-only file (AOF): the epoch and offset in the file's last stamp, and the bytes after that stamp. */
export interface FilePosition {
  readonly epoch: number;
  readonly offset: number;
  readonly bytes: number;
  /** Whether some of those bytes are unreadable, and so may hide a later stamp. */
  readonly hasGap?: boolean;
}

/**
 * The reason why an AOF may end earlier than it did.
 * - `torn`: the file ended in an incomplete write. A power failure does that without losing a confirmed write, but so
 *   does damage that has removed confirmed writes.
 * - `shortened`: the file has provably lost complete writes.
 */
export type Repair = 'torn' | 'shortened';

/** The position of data that a read-only topology has received. Such data has no stamps of this topology. */
export interface ReceivedPosition {
  /** The epoch of the head from which the data came. */
  readonly epoch: number;
  /** The replication ID and the estimated offset of the head's source. */
  readonly id: string;
  readonly offset: number;
  /** The time at which the server first had this ID, in ms since 1970. It orders the sources of one head. */
  readonly since: number;
  /** The range of the true offset. Undefined if `offset` is exact. */
  readonly bounds?: OffsetBounds;
  /** The end of a standby's files by the active site's stamps. Unlike `offset`, it is comparable to the byte. */
  readonly sourceMark?: FilePosition;
}

/**
 * A lower bound on the data that a server has, and an upper bound on the writes that it has confirmed. The bounds differ
 * if the server has lost data, or if its file has no recent stamp.
 */
export interface Position {
  /** The server has every acknowledged write of all epochs below this one. 0 if it has no data. */
  readonly epoch: number;
  /** The server has confirmed no write of an epoch above this one. */
  readonly maxEpoch: number;
  /** Whether the server was the master of `epoch`. A master has every acknowledged write of its own epoch. */
  readonly wasMaster?: boolean;
  /** The replication ID and offset of the data in memory. Undefined if the server has not synced since its start. */
  readonly stream?: { readonly id: string; readonly offset: number };
  /** The end of the AOF. Undefined if the file has no stamp, or has not been read. */
  readonly file?: FilePosition;
  /** Set for a restarted server whose data was received. It ranks the servers, but proves no confirmation. */
  readonly received?: ReceivedPosition;
  /** Whether a running server's AOF has been read. That takes time, and is needed only if another server has restarted. */
  readonly hasReadFile?: boolean;
  /** Whether the data comes from a file that may lack writes that the server had confirmed from memory. */
  readonly mayHaveLostWrites?: boolean;
  /** Whether the data comes from a snapshot, which can be much older than the server's term. */
  readonly isSnapshot?: boolean;
  /** Set if the data comes from a file whose end was lost. */
  readonly repair?: Repair;
  /**
   * A number that ranks files without a stamp, but proves nothing. For a snapshot, it is the replication offset. For an AOF
   * that was shortened to before its first stamp, it is the size of the writes since the last rewrite.
   */
  readonly estimate?: number;
  /** Whether the volume has data that cannot be loaded. `epoch` is then 0, and `file` is only an upper bound. */
  readonly isUnreadable?: boolean;
}

/** Whether the server at the position `holder` provably has every acknowledged write that `other` has confirmed. */
export function covers(holder: Position, other: Position): boolean {
  if (holder.stream && holder.stream.id === other.stream?.id) return holder.stream.offset >= other.stream.offset;
  if (other.maxEpoch === 0) return true;
  if (holder.epoch !== other.maxEpoch) return holder.epoch > other.maxEpoch;
  if (holder.wasMaster && !holder.mayHaveLostWrites) return !mayLackStampOf(holder, other);
  // A master and a replica can encode one command differently, so their files' sizes prove nothing.
  if (holder.wasMaster || other.wasMaster || other.mayHaveLostWrites) return false;
  if (holder.file?.epoch !== holder.epoch || !other.file) return false;
  return reaches(holder.file, other.file);
}

/** Whether the file that ends at `holder` provably ends no earlier than the one that ends at `other`. */
function reaches(holder: FilePosition, other: FilePosition): boolean {
  const hasSameStamp = holder.epoch === other.epoch && holder.offset === other.offset;
  return compareFiles(holder, other) >= 0 && (hasSameStamp || !other.hasGap);
}

/**
 * Whether a restarted master's file may lack a stamp that a replica has received from that master, as a shortened file
 * does. Such replicas are comparable with each other, so either they or the remaining servers can elect a master.
 */
function mayLackStampOf({ epoch, stream, file }: Position, replica: Position): boolean {
  if (stream || replica.mayHaveLostWrites) return false;
  const lastStamp = file?.epoch === epoch ? file.offset : -1;
  if (replica.stream && !replica.hasReadFile) return lastStamp < replica.stream.offset;
  return replica.file?.epoch === epoch && lastStamp < replica.file.offset;
}

/** Returns the position under the assumption that a torn file has lost confirmed writes. */
export function distrustTornFile(position: Position): Position {
  return position.repair === 'torn' ? { ...position, mayHaveLostWrites: true } : position;
}

/** Whether `holder` has a readable file that ends no earlier than any other, so that no volume has more data. */
export function hasLongestFile(holder: Position, all: readonly Position[]): boolean {
  const { epoch, file } = holder;
  if (epoch === 0 || !file) return false;
  // A master that covers `holder` has every write, even if it has encoded those writes in fewer bytes.
  const isCoveredByMaster = all.some(
    (other) => other !== holder && other.wasMaster && !other.mayHaveLostWrites && covers(other, holder),
  );
  if (isCoveredByMaster) return false;
  return all.every((other) => file.epoch >= other.maxEpoch && other.file && reaches(file, other.file));
}

/** Whether a server that is at the position `now` still has the data that it reported as `reported`. */
export function stillHolds(now: Position, reported: Position): boolean {
  if (reported.stream) return now.stream?.id === reported.stream.id && now.stream.offset >= reported.stream.offset;
  // A former master that has joined a later term counts as that term's replica after a restart. Its file is the same.
  const hasLeftTerm = reported.wasMaster && reported.file && now.epoch > 0 && now.maxEpoch > reported.maxEpoch;
  if (!hasLeftTerm && (now.epoch !== reported.epoch || now.wasMaster !== reported.wasMaster)) return false;
  // A file without a stamp has no known end, so only a new repair shows that the file has become shorter.
  if (!reported.file) return now.repair === undefined || now.repair === reported.repair;
  return now.file !== undefined && compareFiles(now.file, reported.file) >= 0;
}

/** Returns a positive number if `one` is later than `other`, and 0 if both are equal. */
export function compareFiles(one: FilePosition, other: FilePosition): number {
  return one.epoch - other.epoch || one.offset - other.offset || one.bytes - other.bytes;
}
