import { queryInfo } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { type Info, includesHistory, positionIn, type ReplicationPosition } from '../../../redis/info.js';
import type { BackupSource } from '../source.js';

export interface StartPoint {
  readonly endpoint: Endpoint;
  readonly position: ReplicationPosition;
  /** True if recording starts at the replica's current offset, because earlier writes are not available. */
  readonly isFirst: boolean;
}

/**
 * Chooses the replica and the position from which to record writes. It prefers a replica whose backlog still contains
 * the position `previous`. Otherwise, recording starts at the current offset of any replica.
 *
 * The backlog is checked with `INFO` first, because a request for a missing position would make the replica fork for a
 * full sync.
 * @throws Error if no replica can be used at the moment
 */
export async function findStartPoint(
  source: BackupSource,
  previous: ReplicationPosition | undefined,
): Promise<StartPoint> {
  const position = previous && withCurrentReplicationId(previous, await queryInfo(await source.master()));
  let fallback: StartPoint | undefined;
  let isBehind = false;
  for (const endpoint of await source.replicas()) {
    const info = await queryInfo(endpoint);
    if (info.get('repl_backlog_active') !== '1') continue;
    const { replicationId, offset } = positionIn(info);
    const backlogStart = Number(info.get('repl_backlog_first_byte_offset'));
    if (position?.replicationId === replicationId && position.offset + 1 >= backlogStart) {
      if (position.offset <= offset) return { endpoint, position, isFirst: false };
      isBehind = true;
    }
    fallback ??= { endpoint, position: { replicationId, offset }, isFirst: true };
  }
  if (isBehind) throw new Error('No replica has caught up with the last archived write yet.');
  if (!fallback) throw new Error('No replica has a replication backlog.');
  return fallback;
}

/**
 * Converts a position to the master's current replication ID, which changes with a failover. Returns undefined if the
 * position is not part of the master's replication history.
 */
function withCurrentReplicationId(position: ReplicationPosition, master: Info): ReplicationPosition | undefined {
  const { replicationId } = positionIn(master);
  return includesHistory(master, position) ? { ...position, replicationId } : undefined;
}
