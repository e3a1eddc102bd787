import { hasCutOver, type WriterRecord } from '../../../contract/writer.js';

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
  /** Whether the master still has the replication ID that it had when the topology copied it. */
  readonly isOrigin: boolean;
  /** Whether a user has asked to delete the copy and start again. */
  readonly isDiscarded: boolean;
}

export type SyncPlan =
  | { readonly action: 'resume'; readonly checkpoint: Checkpoint; readonly shouldFence: boolean }
  | { readonly action: 'copy'; readonly shouldFence: boolean }
  | { readonly action: 'refuse'; readonly shouldFence: boolean; readonly mayDiscard: boolean };

/**
 * Decides whether to resume copying to a master, to copy everything, or to refuse. Existing data on that master is
 * deleted only if a user has asked for it. Before the first cutover, the data must also be this migration's copy: the
 * topology may have lost the record of a cutover that made that master the only writer.
 *
 * After the first cutover, the plan also makes that master read-only for applications (`shouldFence`). That includes a
 * source that returns after a forced cutover, but no server that may be unrelated to the migration.
 */
export function planSync(observed: FollowerObservation): SyncPlan {
  const { record, checkpoint, hasData, isOwnCopy, isOrigin, isDiscarded } = observed;
  const isAfterCutover = hasCutOver(record);
  const mayDiscard = isAfterCutover || isOwnCopy || !hasData;
  if (isDiscarded && mayDiscard) return { action: 'copy', shouldFence: isAfterCutover };
  if (checkpoint) return { action: 'resume', checkpoint, shouldFence: isAfterCutover };
  // After a cutover, an empty server at the same address may be a new one that has nothing to do with the migration.
  if (!hasData && !isAfterCutover) return { action: 'copy', shouldFence: false };
  return { action: 'refuse', shouldFence: isAfterCutover && isOrigin, mayDiscard };
}
