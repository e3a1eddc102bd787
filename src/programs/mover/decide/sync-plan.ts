import type { Info } from '../../../redis/info.js';
import type { WriterRecord } from './ownership.js';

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

/** How far a copy has come. */
export interface Checkpoint {
  /** Every command up to this position has been applied. */
  readonly applied: StreamPosition;
  /** Keys that were written between this position and `applied` may be wrong, and have to be copied again. */
  readonly clean: StreamPosition;
  /** The follower's evictions before the mover first wrote to it. Later evictions are missing from the copy. */
  readonly evictions?: EvictionCount;
}

/** What the mover observes on a master that it has to keep in sync by sending commands. */
export interface FollowerObservation {
  readonly record: WriterRecord;
  /** The content of the follower's marker, if that is authentic and belongs to the current epoch. */
  readonly checkpoint?: Checkpoint;
  readonly hasData: boolean;
  /** A person has ordered that the follower's data be deleted. */
  readonly isDiscarded: boolean;
}

export type SyncPlan =
  | { readonly action: 'resume'; readonly checkpoint: Checkpoint; readonly shouldFence: boolean }
  | { readonly action: 'copy'; readonly shouldFence: boolean }
  | { readonly action: 'refuse' };

/**
 * Decides whether the mover may write to a master. It fences that master only if the agents have recorded a cutover,
 * and it never deletes data without an order.
 */
export function planSync({ record, checkpoint, hasData, isDiscarded }: FollowerObservation): SyncPlan {
  const isAfterCutover = record.epoch > 0;
  const mayCopy = record.writer === 'topology';
  if (mayCopy && isDiscarded) return { action: 'copy', shouldFence: isAfterCutover };
  if (checkpoint) return { action: 'resume', checkpoint, shouldFence: isAfterCutover };
  // After a cutover, an empty server at the same address may be a new one that has nothing to do with the migration.
  if (mayCopy && !hasData && !isAfterCutover) return { action: 'copy', shouldFence: false };
  return { action: 'refuse' };
}

type Position = Omit<StreamPosition, 'database'>;

/**
 * Whether a server has every write that a copy at `position` has. A server that restarted empty, or from an older
 * snapshot, does not.
 * @param info the server's `INFO replication`
 */
export function includesHistory(info: Info, { replicationId, offset }: Position): boolean {
  if (info.get('master_replid') === replicationId) return true;
  return info.get('master_replid2') === replicationId && offset < Number(info.get('second_repl_offset'));
}

/** Whether a server would grant a partial resync. Trying it is costly, because a refusal starts a full sync. */
export function canResume(info: Info, position: Position): boolean {
  return (
    includesHistory(info, position) &&
    info.get('repl_backlog_active') === '1' &&
    position.offset + 1 >= Number(info.get('repl_backlog_first_byte_offset')) &&
    position.offset <= Number(info.get('master_repl_offset'))
  );
}
