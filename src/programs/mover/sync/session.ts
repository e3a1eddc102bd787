import type { Endpoint } from '../../../redis/endpoint.js';
import type { StreamPosition } from '../decide/sync-plan.js';
import type { ServerConnection } from '../side.js';
import type { Task } from '../task.js';

/** Forwards the writes of one side to the other side. */
export interface Sync {
  /** The offset of the writer's replication stream that has been forwarded. Undefined when copying key by key. */
  readonly offset?: number;
  /** The number of keys that have to be copied again. */
  readonly keysBehind: number;
  /** One sentence for each key that the follower cannot hold. */
  readonly refusals: readonly string[];
  /** Waits until every write that the writer has accepted so far has been forwarded. */
  catchUp(writer: ServerConnection): Promise<void>;
  /** Throws if the writer has stopped reporting its writes. A replication stream needs no such check. */
  assertNotified?(): Promise<void>;
  /** Stops forwarding for good, but keeps the connections open. */
  freeze(): void;
}

/** The side that receives the writes of the other side. */
export interface Follower {
  /** The server that the data is written to. */
  readonly endpoint: Endpoint;
  /** Whether applications are prevented from writing to it. */
  readonly isFenced: boolean;
  /** Waits until that server has applied everything that was forwarded. */
  applied(): Promise<void>;
  /** Waits for the follower's replicas. Throws if any server has failed to apply a write. */
  verify(): Promise<void>;
  /** The number of keys that the server has evicted from the copy. */
  evictedKeys(): Promise<number>;
  /** Does the slow part of a cutover's preparation, before writes are paused. */
  prepare(sync: Sync): Promise<void>;
  /** The position in the follower's own replication stream from which the other side can follow it. */
  position(): Promise<StreamPosition>;
  /** Called every few seconds. Throws if the copy has become invalid. */
  monitor(sync: Sync): Promise<void>;
}

/** A complete copy that is being kept in sync. */
export interface SyncSession {
  readonly sync: Sync;
  readonly follower: Follower;
}

export interface SessionOptions {
  readonly task: Task;
  /** A person has ordered that the follower's data be replaced. */
  readonly isDiscarded: boolean;
  /** A person has run `cutover`, so the mover may write a test key to the source. */
  readonly mayProbe: boolean;
  /** Called when a full sync starts. */
  onCopying(): void;
}

/** Copying cannot continue until a person acts. The message says how. */
export class NeedsOperator extends Error {}

/** Returns a master's replication offset. Throws if the master is not the one that is being followed. */
export async function offsetOfWriter(writer: ServerConnection, replicationId: string): Promise<number> {
  const info = await writer.info('replication');
  if (info.get('role') === 'master' && info.get('master_replid') === replicationId) {
    return Number(info.get('master_repl_offset'));
  }
  throw new Error(`${writer.address} has restarted or failed over, and the mover has not resumed copying yet.`);
}
