import type { Endpoint } from '../../../redis/endpoint.js';
import type { Task } from '../../runtime/task.js';
import type { StreamPosition } from '../decide/sync-plan.js';
import type { ServerConnection } from '../side.js';

/** Forwards the writes of one side to the other side. */
export interface Sync {
  /** The offset up to which the replication stream has been forwarded. Undefined when copying key by key. */
  readonly offset?: number;
  /** The number of keys that have to be copied again. */
  readonly keysBehind: number;
  /** An error message for each key that the receiving side cannot store. */
  readonly refusals: readonly string[];
  /** Waits until every write that the master `writer` has accepted so far has been forwarded. */
  catchUp(writer: ServerConnection): Promise<void>;
  /**
   * Throws if the source no longer sends keyspace notifications for all writes. Undefined if the sync uses replication.
   */
  assertNotified?(): Promise<void>;
  /** Stops forwarding permanently, but keeps the connections open. */
  freeze(): void;
}

/** The side that receives the writes of the other side. */
export interface Follower {
  /** The server that the data is written to. */
  readonly endpoint: Endpoint;
  /** Whether applications are prevented from writing to this side. */
  readonly isFenced: boolean;
  /** Waits until the server at `endpoint` has applied everything that was forwarded. */
  applied(): Promise<void>;
  /** Waits until this side's replicas have caught up. Throws if any server has failed to apply a write. */
  verify(): Promise<void>;
  /** The number of keys that the server has evicted from the copy. */
  evictedKeys(): Promise<number>;
  /** Does the slow part of a cutover's preparation, before writes are paused. */
  prepare(sync: Sync): Promise<void>;
  /**
   * Returns the current position in this side's own replication stream. After a cutover, copying in the opposite
   * direction starts at this position.
   */
  position(): Promise<StreamPosition>;
  /** Checks the copy, and throws if it has become invalid. Called every few seconds. */
  monitor(sync: Sync): Promise<void>;
}

/** A complete copy that is being kept in sync. */
export interface SyncSession {
  readonly sync: Sync;
  readonly follower: Follower;
}

export interface SessionOptions {
  readonly task: Task;
  /** Whether a user has asked to delete the copy and start again. */
  readonly isDiscarded: boolean;
  /** Whether the mover may write a test key to the source. This is allowed once a user has run `cutover`. */
  readonly mayProbe: boolean;
  /** Called when a full sync starts. */
  onCopying(): void;
}

/** Returns a master's replication offset. Throws if the server is no longer a master with this `replicationId`. */
export async function offsetOfWriter(writer: ServerConnection, replicationId: string): Promise<number> {
  const info = await writer.info('replication');
  if (info.get('role') === 'master' && info.get('master_replid') === replicationId) {
    return Number(info.get('master_repl_offset'));
  }
  throw new Error(`${writer.address} has restarted or failed over, and the mover has not resumed copying yet.`);
}
