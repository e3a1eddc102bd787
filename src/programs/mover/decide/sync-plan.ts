import { hasCutOver, type WriterRecord } from '../../../contract/writer.js';
import type { Info } from '../../../redis/info.js';

/** A point in the replication stream of the side that accepts writes. */
export interface StreamPosition {
  readonly replicationId: string;
  readonly offset: number;
  /** The database that the stream has selected at this point. */
  readonly database: number;
}

/** The number of keys that one server process has evicted since it started. */
export interface EvictionCount {
  readonly runId: string;
  readonly keys: number;
}

/** The progress of a copy, saved so that copying can resume after an interruption. */
export interface Checkpoint {
  /** Every command up to this position has been applied. */
  readonly applied: StreamPosition;
  /**
   * The position up to which the copy is known to be correct. Keys that were written between this position and
   * `applied` may be wrong, and have to be copied again.
   */
  readonly clean: StreamPosition;
  /**
   * The number of keys that the server with the copy had evicted before the mover first wrote to it. If the number has
   * risen since, keys are missing from the copy.
   */
  readonly evictions?: EvictionCount;
}

/**
 * The observed state of the master that holds a migration's copy. The mover writes to this master with ordinary
 * commands.
 */
export interface FollowerObservation {
  readonly record: WriterRecord;
  /**
   * The position from which copying can resume, as stored in a key on the master that holds the copy. Undefined if the
   * key is missing, has an invalid signature, or was written while copying in the other direction.
   */
  readonly checkpoint?: Checkpoint;
  readonly hasData: boolean;
  /** Whether this migration has written the checkpoint key, which shows that it has also written the data. */
  readonly isOwnCopy: boolean;
  /** Whether a user has asked to delete the copy and start again. */
  readonly isDiscarded: boolean;
}

export type SyncPlan =
  | { readonly action: 'resume'; readonly checkpoint: Checkpoint; readonly shouldFence: boolean }
  | { readonly action: 'copy'; readonly shouldFence: boolean }
  | { readonly action: 'refuse' };

/**
 * Decides whether to resume copying to a master, to copy everything, or to refuse. Existing data on that master is
 * deleted only if a user has asked for it. Before the first cutover, the data must also be this migration's copy: the
 * topology may have lost the record of a cutover that made that master the only writer.
 *
 * After the first cutover, the plan also makes that master read-only for
 * applications (`shouldFence`).
 */
export function planSync({ record, checkpoint, hasData, isOwnCopy, isDiscarded }: FollowerObservation): SyncPlan {
  const isAfterCutover = hasCutOver(record);
  if (isDiscarded && (isAfterCutover || isOwnCopy || !hasData)) return { action: 'copy', shouldFence: isAfterCutover };
  if (checkpoint) return { action: 'resume', checkpoint, shouldFence: isAfterCutover };
  // After a cutover, an empty server at the same address may be a new one that has nothing to do with the migration.
  if (!hasData && !isAfterCutover) return { action: 'copy', shouldFence: false };
  return { action: 'refuse' };
}

type Position = Omit<StreamPosition, 'database'>;

/**
 * Whether a server's replication history includes the given position, so that the server has every write up to it.
 * False for a server that restarted empty or from an older snapshot.
 * @param info the server's `INFO replication`
 */
export function includesHistory(info: Info, { replicationId, offset }: Position): boolean {
  if (info.get('master_replid') === replicationId) return true;
  return info.get('master_replid2') === replicationId && offset < Number(info.get('second_repl_offset'));
}

/**
 * Whether a server would grant a partial resync. This is computed from `INFO`, because a `PSYNC` that cannot be granted
 * starts an expensive full sync.
 */
export function canResume(info: Info, position: Position): boolean {
  return (
    includesHistory(info, position) &&
    info.get('repl_backlog_active') === '1' &&
    position.offset + 1 >= Number(info.get('repl_backlog_first_byte_offset')) &&
    position.offset <= Number(info.get('master_repl_offset'))
  );
}
