import type { Endpoint } from '../../../redis/endpoint.js';
import { positionIn } from '../../../redis/info.js';
import { SourceLink } from '../../replication/source-link.js';
import type { ByteClient } from '../byte-client.js';
import type { EvictionCount, StreamPosition } from '../decide/sync-plan.js';
import { MARKER_KEY } from '../marker.js';
import type { Roles } from '../roles.js';
import { evictionCount } from './evictions.js';
import type { Follower } from './session.js';

const REPLICA_TIMEOUT_MS = 1000;

/**
 * A master that holds a migration's copy. The mover writes to it as an ordinary client. This master is part of the
 * external Redis.
 */
export class MasterFollower implements Follower {
  /**
   * @param client the connection that writes the data
   * @param evictions the master's eviction count from before copying started
   */
  constructor(
    private readonly roles: Roles,
    readonly endpoint: Endpoint,
    private readonly client: ByteClient,
    readonly isFenced: boolean,
    private readonly evictions: EvictionCount,
  ) {}

  /**
   * Returns at once. There is nothing to wait for, because the master has already replied to every forwarded command.
   */
  async applied(): Promise<void> {}

  async verify(): Promise<void> {
    if (!this.roles.follower.hasSentinels) return;
    // Wait for a replica. Otherwise a failover right after the cutover could lose writes that replicas on the other
    // side had confirmed.
    const replicas = await this.client.ask('WAIT', '1', String(REPLICA_TIMEOUT_MS));
    if (replicas === 0) throw new Error(`The ${this.roles.followerName} has no replica that is in sync.`);
  }

  async evictedKeys(): Promise<number> {
    return (await evictionCount(this.client)).keys - this.evictions.keys;
  }

  /**
   * Makes the master create its replication backlog, by briefly connecting as a replica. Without a backlog, the
   * master's replication offset does not advance. The mover needs that offset to roll back the cutover.
   */
  async prepare(): Promise<void> {
    if ((await this.client.info('replication')).get('repl_backlog_active') === '1') return;
    // A managed service refuses this. The cutover then works, but cannot be rolled back.
    const link = await SourceLink.open(this.endpoint, { dumpOnly: true }).catch(() => undefined);
    link?.close();
  }

  async position(): Promise<StreamPosition> {
    const { client } = this;
    // The write changes nothing, but it makes the replication stream select database 0.
    const [, , info] = await Promise.all([
      client.select(0),
      client.ask('APPEND', MARKER_KEY, ''),
      client.info('replication'),
    ]);
    return { ...positionIn(info), database: 0 };
  }

  /**
   * Removes the applications' write permissions again if this side should be read-only. The removal must be repeated,
   * because a restarted server has its permissions back, and because an administrator may have added a user.
   */
  async monitor(): Promise<void> {
    if (!this.isFenced) return;
    const { roles } = this;
    await roles.assertDistinct();
    await fenceFollower(roles, this.client);
  }
}

/**
 * Removes the applications' write permissions on the servers that hold the copy. Throws if the master of those servers
 * has restarted or changed since `client` connected, because it may now hold unrelated data.
 * @param client the connection on which the mover verified that the master holds the copy
 */
export async function fenceFollower({ follower, fence }: Roles, client: ByteClient): Promise<void> {
  const servers = await follower.servers();
  try {
    const [verified, current] = await Promise.all([client.info('server'), servers[0].info('server')]);
    if (verified.get('run_id') !== current.get('run_id')) throw new Error(`${servers[0].address} is a new master.`);
    const [ofMaster] = await Promise.allSettled(servers.map((server) => fence.apply(server)));
    if (ofMaster?.status === 'rejected') throw ofMaster.reason;
  } finally {
    for (const server of servers) server.close();
  }
}
