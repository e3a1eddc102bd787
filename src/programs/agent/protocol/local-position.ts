// Rule 4: derives the local server's position from its record, its volume and its INFO.

import type { ServerInfo } from '../../../contract/agent-status.js';
import type { FilePosition, Position, ReceivedPosition, Repair } from './position.js';
import type { EpochRecord } from './state.js';

/** The data on a server's volume. */
export interface StoredData {
  /** The end of the AOF. Undefined if the file has no stamp. */
  readonly file?: FilePosition;
  readonly received?: ReceivedPosition;
  /** See `Position.estimate`. */
  readonly estimate?: number;
  /** See `Position.isSnapshot`. */
  readonly isSnapshot?: boolean;
  /** Whether the file predates the server's last full sync. */
  readonly isOutdated: boolean;
  /** Whether the server calls fsync before it confirms a write. */
  readonly isSynced: boolean;
  /** Whether only confirmations from disk count (rule 6), as in `durable`. */
  readonly confirmsFromDisk?: boolean;
  readonly repair?: Repair;
  /** Whether the files are damaged, so that the server cannot load them. */
  readonly isUnreadable?: boolean;
}

/** A running server process. */
export interface RunningServer {
  /** The ID of the process, which changes at each start. */
  readonly run: string;
  readonly info: ServerInfo;
}

/** The epoch of data without a stamp. No write precedes epoch 1, so this lower bound is always true. */
export const FIRST_EPOCH = 1;

/**
 * Returns the position of the data on the volume.
 * @param data undefined if the volume has no data
 */
export function storedPosition({ term }: EpochRecord, ordinal: number, data: StoredData | undefined): Position {
  const maxEpoch = term.epoch;
  if (!data) return { epoch: 0, maxEpoch };
  // A later epoch in the file is forged by a client, unless the server has copied the stamps of another topology.
  const file = data.file && (data.file.epoch <= maxEpoch || !term.isWritable) ? data.file : undefined;
  const { repair, estimate, isSnapshot } = data;
  const isMaster = term.master === ordinal && !data.isOutdated;
  // A replica confirms nothing from disk until its file has been rewritten, so the old file has all that it confirmed.
  const isOldFileComplete = data.confirmsFromDisk && term.master !== ordinal && !data.isUnreadable;
  const mayHaveLostWrites = (data.isOutdated && !isOldFileComplete) || !data.isSynced || repair === 'shortened';
  // The note about received data is removed shortly after a promotion, so a crash can leave an obsolete one.
  const { epoch: receivedIn = Infinity } = data.received ?? {};
  const isReceived = receivedIn <= maxEpoch && receivedIn >= (file?.epoch ?? 0) && !(isMaster && term.isWritable);
  const stored = {
    maxEpoch,
    file,
    mayHaveLostWrites,
    repair,
    estimate,
    isSnapshot,
    ...(isReceived && { received: data.received }),
  };
  // The size of a master's file is no upper bound, because it is not comparable with that of a replica's file.
  if (data.isUnreadable)
    return { ...stored, epoch: 0, isUnreadable: true, mayHaveLostWrites: mayHaveLostWrites || isMaster };
  // A file that was shortened to before the term's first stamp may also lack writes of earlier terms.
  if (isMaster && (repair !== 'shortened' || file?.epoch === term.epoch))
    return { ...stored, epoch: term.epoch, wasMaster: true };
  return { ...stored, epoch: file ? Math.min(file.epoch, maxEpoch) : FIRST_EPOCH };
}

/**
 * Returns the replication ID to record when a server joins another server's term. A server that has loaded a snapshot may
 * already have the master's ID, which a sync would then not change. An ID therefore counts only after a sync.
 */
export function syncedId({ replicationId, streamOffset }: ServerInfo): string {
  return streamOffset === undefined ? '' : replicationId;
}

/**
 * Returns the position of the data in a server's memory, or undefined if the server still has the data that it loaded
 * from its volume.
 *
 * A server can sync only with the master of the term that it has joined (rule 5), and each master has a new replication
 * ID. If the server's ID has changed since it joined, its data is therefore from that master.
 */
export function memoryPosition(record: EpochRecord, ordinal: number, server: RunningServer): Position | undefined {
  const { term } = record;
  const { replicationId: id, streamOffset: offset } = server.info;
  const inTerm = { epoch: term.epoch, maxEpoch: term.epoch, stream: { id, offset: offset ?? 0 } };
  const joined = record.joinedWith?.run === server.run ? record.joinedWith : undefined;
  if (!joined) {
    if (offset === undefined || (term.master ?? ordinal) === ordinal) return undefined;
    // A server that has resumed from a snapshot may still lack writes of earlier terms.
    return term.isWritable && offset < term.startOffset ? undefined : inTerm;
  }
  // A full sync that fails to load leaves the server empty, and without a replication backlog.
  if (offset === undefined && joined.position.stream?.offset) return { epoch: 0, maxEpoch: term.epoch };
  // A head writes nothing itself. Until it has synced, a server that missed the election may still have newer data.
  if (!term.isWritable && offset === undefined && joined.position.epoch > 0) return joined.position;
  if (term.master === ordinal) return { ...inTerm, wasMaster: true };
  if (offset === undefined) return joined.position;
  const hasSynced = id !== joined.replicationId;
  // A head passes on the stream of its own source, with that source's ID and offsets.
  if (!term.isWritable) return hasSynced || offset !== joined.position.stream?.offset ? inTerm : joined.position;
  // A partial resync changes the ID before the replica has received the writes that it had missed.
  return hasSynced && offset >= term.startOffset ? inTerm : joined.position;
}
