import { query, queryInfo } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { canResume, hashesWithFieldTtls, includesHistory, positionIn, totalKeys } from '../../../redis/info.js';
import { engineOf } from '../../replication/engine.js';
import { peekHeader } from '../../replication/rdb/reader.js';
import { dumpToCommands } from '../../replication/rdb/to-commands.js';
import { SourceLink } from '../../replication/source-link.js';
import type { Task } from '../../runtime/task.js';
import { ByteClient, bufferOf, ServerError } from '../byte-client.js';
import { CHECKPOINT_KEY } from '../checkpoint-signer.js';
import { nullIfUnavailable } from '../commands.js';
import {
  type CountedSides,
  describeForeignData,
  describeLostStream,
  describeOccupiedTarget,
} from '../decide/advice.js';
import { type Checkpoint, type EvictionCount, planSync, type StreamPosition } from '../decide/sync-plan.js';
import { whyNotFenceable } from '../fence.js';
import { assertCapacity, assertNotCluster } from '../preflight.js';
import type { Roles } from '../roles.js';
import type { ServerConnection } from '../side.js';
import { checkpointOfDump, startCommandSync } from './command-sync.js';
import { ExpiryProbes } from './expiry-probes.js';
import type { Follower, SessionOptions, SyncSession } from './session.js';
import { MasterSink } from './sink.js';

/** Starts copying to the master of the external Redis. Resolves when the copy is complete. */
export async function startOutbound(roles: Roles, options: SessionOptions): Promise<SyncSession> {
  const { task, isDiscarded, onCopying } = options;
  await roles.assertDistinct();
  const master = await roles.follower.masterEndpoint();
  const observer = task.own(new ByteClient(master));
  assertNotCluster(roles.followerName, await observer.info('cluster'));
  const checkpointValue = await readCheckpointKey(observer);
  const hasData = (await observer.databases()).size > 0;
  const plan = planSync({
    record: roles.ownership.record,
    checkpoint: roles.signer.decode(checkpointValue),
    hasData,
    isOwnCopy: roles.signer.isOwn(checkpointValue),
    isOrigin: (await observer.info('replication')).get('master_replid') === roles.ownership.record.migration.origin,
    isDiscarded,
  });
  const isFenced = plan.shouldFence && (await roles.follower.onMaster(whyNotFenceable)) === undefined;
  if (isFenced) await fenceFollower(roles, observer);
  if (plan.action === 'refuse') {
    const sides = await countKeys(roles);
    const isUnfinished = checkpointValue === roles.signer.incomplete;
    throw new Error(plan.mayDiscard ? describeForeignData(sides, isUnfinished) : describeOccupiedTarget(sides));
  }

  const client = task.own(new ByteClient(isFenced ? roles.fence.bypass(master) : master));
  // Every transaction fails if another client has changed CHECKPOINT_KEY, so two movers can never both apply the same
  // commands.
  await client.ask('WATCH', CHECKPOINT_KEY);
  if ((await readCheckpointKey(client)) !== checkpointValue)
    throw new Error(`Another client has changed the key ${CHECKPOINT_KEY}.`);

  const source = await roles.writer.source();
  const info = await roles.writer.infoOf(source);
  let evictions = await evictionCount(client);
  let link: SourceLink;
  let checkpoint: Checkpoint;
  if (plan.action === 'resume') {
    checkpoint = plan.checkpoint;
    if (checkpoint.evictions?.runId === evictions.runId) evictions = checkpoint.evictions;
    const lost = async () => new Error(describeLostStream(await countKeys(roles), plan.checkpoint, info));
    if (!canResume(info, checkpoint.clean) || !includesHistory(info, checkpoint.applied)) throw await lost();
    link = task.own(await SourceLink.open(source, { from: { ...positionIn(info), offset: checkpoint.clean.offset } }));
    if (link.isFullSync) throw await lost();
  } else {
    await assertCapacity(roles, info, master);
    onCopying();
    if (isDiscarded) await deleteAll(client, roles.signer.incomplete);
    link = task.own(await SourceLink.open(source));
    const { header, bytes } = await peekHeader(link.dump());
    await Promise.all([client.select(0), client.ask('SET', CHECKPOINT_KEY, roles.signer.incomplete)]);
    await load(client, dumpToCommands(bytes, engineOf(await queryInfo(master))), task);
    checkpoint = { ...checkpointOfDump(link, header.aux), evictions };
    await Promise.all([
      client.ask('UNWATCH'),
      client.ask('SELECT', '0'),
      client.ask('SET', CHECKPOINT_KEY, roles.signer.encode(checkpoint)),
    ]);
    await client.ask('WATCH', CHECKPOINT_KEY);
  }
  const sink = new MasterSink(client, roles.signer, new ExpiryProbes(hashesWithFieldTtls(info) > 0), evictions);
  const sync = await startCommandSync(roles, master, { link, checkpoint, sink, task });
  return { sync, follower: new MasterFollower(roles, master, client, isFenced, evictions) };
}

/**
 * Whether the side that does not accept writes holds a complete copy. That is the case if it has a valid checkpoint
 * key, which the mover writes once the initial copy has finished. A complete copy can still be far behind.
 */
export async function hasCompleteCopy(roles: Roles): Promise<boolean> {
  return roles.signer.decode(await query(await roles.follower.masterEndpoint(), 'GET', CHECKPOINT_KEY)) !== undefined;
}

async function readCheckpointKey(client: ByteClient): Promise<unknown> {
  // An application can have stored a value of another type under the key.
  return (await client.ask('TYPE', CHECKPOINT_KEY)) === 'string' ? client.ask('GET', CHECKPOINT_KEY) : null;
}

async function countKeys({ writer, follower, followerName: side }: Roles): Promise<CountedSides> {
  const count = async (master: ServerConnection) => totalKeys(await master.info('keyspace'));
  const [writerKeys, keys] = await Promise.all([writer.onMaster(count), follower.onMaster(count)]);
  return { side, keys, writerKeys };
}

async function load(client: ByteClient, batches: ReturnType<typeof dumpToCommands>, task: Task): Promise<void> {
  await client.select(0);
  for await (const batch of batches) {
    task.signal.throwIfAborted();
    const replies = batch.map((command) =>
      client.execute(command).catch((error: Error) => {
        throw error instanceof ServerError ? new Error(`'${command[1]}' cannot be copied. ${error.message}`) : error;
      }),
    );
    await Promise.all(replies);
  }
}

async function deleteAll(client: ByteClient, incomplete: string): Promise<void> {
  // With this value, a partly deleted copy is never resumed, but can be discarded again.
  await Promise.all([client.select(0), client.ask('SET', CHECKPOINT_KEY, incomplete)]);
  await client.ask('FUNCTION', 'FLUSH').catch(nullIfUnavailable);
  if ((await client.ask('FLUSHALL', 'ASYNC').catch(nullIfUnavailable)) !== null) return;
  // Some charts disable FLUSHALL.
  for (const database of (await client.databases()).keys()) {
    for await (const keys of client.scan(database)) {
      if (keys.length > 0) await client.execute(['UNLINK', ...keys.map(bufferOf)]);
    }
  }
}

const REPLICA_TIMEOUT_MS = 1000;

/**
 * A master that holds a migration's copy. The mover writes to it as an ordinary client. This master is part of the
 * external Redis.
 */
class MasterFollower implements Follower {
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
      client.ask('APPEND', CHECKPOINT_KEY, ''),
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
async function fenceFollower({ follower, fence }: Roles, client: ByteClient): Promise<void> {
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

async function evictionCount(client: ByteClient): Promise<EvictionCount> {
  const [server, stats] = await Promise.all([client.info('server'), client.info('stats')]);
  return { runId: server.get('run_id') ?? '', keys: Number(stats.get('evicted_keys') ?? 0) };
}
