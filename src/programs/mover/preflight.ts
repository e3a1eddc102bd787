import type { CutoverRequest, MoverEvent } from '../../contract/mover.js';
import { type Replacement, whyNotReplace } from '../../contract/replacement.js';
import { query, queryInfo } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { type Info, keyCounts, totalKeys } from '../../redis/info.js';
import { engineOf } from '../replication/engine.js';
import { checkCapacity, dataMemory, memoryProblem } from '../replication/preflight.js';
import { SourceLink } from '../replication/source-link.js';
import type { Logger } from '../runtime/log.js';
import { withTimeout } from '../runtime/task.js';
import { CHECKPOINT_KEY } from './checkpoint-signer.js';
import { clientAddresses } from './clients.js';
import { type CompareExtent, compare, describeComparison } from './compare.js';
import { whyNotFenceable } from './fence.js';
import type { Roles } from './roles.js';
import type { ServerConnection, SideConnection } from './side.js';
import type { SyncSession } from './sync/session.js';

const CATCH_UP_TIMEOUT_MS = 15_000;
const SAMPLED_KEYS = 200;

/** Runs the preflight checks of a cutover, and throws at the first one that fails. It changes no data. */
export async function assertReady(roles: Roles, session: SyncSession, request: CutoverRequest): Promise<void> {
  const { writerName, followerName } = roles;
  await roles.writer.onMaster(async (master) => {
    await roles.fence.assertNoOther(master);
    const reason = request.writersStopped ? undefined : await whyNotFenceable(master);
    if (reason !== undefined) {
      throw new Error(
        `The mover cannot stop writes on the ${writerName}, because ${reason}. Stop all writers, and add --writers-stopped.`,
      );
    }
    await assertCapacity(roles, await queryInfo(master.endpoint), session.follower.endpoint);
    await session.sync.assertNotified?.();
    await catchUp(roles, session, master);
  });
  const evicted = await session.follower.evictedKeys();
  if (evicted > 0) {
    // The copy is in sync, so the other side has all of its data.
    const fix = `Raise its maxmemory, and run 'cdkrs cutover --discard ${followerName}'`;
    throw new Error(
      `The ${followerName} has evicted ${evicted} keys of the copy. ${fix}. To continue without these keys, add --force.`,
    );
  }
  const { refusals } = session.sync;
  if (refusals.length > 0)
    throw new Error(`${refusals.slice(0, 5).join(' ')} Delete or convert such keys on the ${writerName}.`);
}

/**
 * Returns how many keys to compare if the user has not chosen. A sample is enough only if replication has carried every
 * write. With a managed service, a write can miss its keyspace notification, or reach a side that cannot be fenced.
 */
export function defaultExtent({ sync, follower }: SyncSession, { writersStopped }: CutoverRequest): CompareExtent {
  const usesReplication = sync.assertNotified === undefined;
  return usesReplication && follower.isFenced && !writersStopped ? SAMPLED_KEYS : 'all';
}

/**
 * Runs the checks that are too slow to be part of a cutover, such as comparing keys. Also logs the IP addresses of the
 * connected applications, so that the CLI can look them up in the cluster.
 */
export async function inspect(
  roles: Roles,
  session: SyncSession,
  extent: CompareExtent,
  log: Logger<MoverEvent>,
): Promise<void> {
  const { writerName, followerName } = roles;
  const copy = session.follower.endpoint;
  await roles.writer.onMaster(async (master) => {
    const [atWriter, atFollower] = await Promise.all([
      queryInfo(master.endpoint).then(engineOf),
      queryInfo(copy).then(engineOf),
    ]);
    const missing = atWriter.modules.filter((name) => !atFollower.modules.includes(name)).join(', ');
    if (missing !== '') {
      log({
        event: 'warning',
        message: `The ${followerName} lacks the modules ${missing}. The ${writerName} has no data that uses them, but their commands will fail after the cutover. In a topology, add them to 'modules'.`,
      });
    }
    if (extent === 0) return;
    const comparison = await compare({
      writer: master.endpoint,
      copy,
      extent,
      caughtUp: () => catchUp(roles, session, master),
    });
    const message = describeComparison(comparison, extent);
    if (comparison.different.length > 0) throw new Error(message);
    log({ event: 'progress', message });
  });
  const addresses = await clientAddresses(roles.writer);
  log({
    event: 'clients',
    addresses,
    message: `Clients are connected to the ${writerName} from ${addresses.length} IP addresses.`,
  });
}

function catchUp({ followerName }: Roles, { sync, follower }: SyncSession, master: ServerConnection): Promise<void> {
  const caughtUp = sync.catchUp(master).then(() => follower.applied());
  return withTimeout(
    caughtUp,
    CATCH_UP_TIMEOUT_MS,
    `The ${followerName} did not catch up within ${CATCH_UP_TIMEOUT_MS / 1000} s.`,
  );
}

/**
 * Counts the keys of both sides for `cutover --discard`.
 * @param lastWrite the time up to which the copy has received writes
 * @throws Error if the copy would be replaced with nothing
 */
export async function checkDiscard(roles: Roles, lastWrite?: string): Promise<Replacement> {
  const [writerKeys, keys] = await Promise.all([
    roles.writer.onMaster(applicationKeys),
    roles.ownership.isReceiving ? topologyKeys(roles) : roles.follower.onMaster(applicationKeys),
  ]);
  const replacement = {
    kept: { name: `the ${roles.writerName}`, keys: writerKeys, lastWrite: 'now' },
    destroyed: { name: `the ${roles.followerName}`, keys, lastWrite },
  };
  const refusal = whyNotReplace(replacement);
  if (refusal) throw new Error(`${refusal} Nothing was changed.`);
  return replacement;
}

/** Yields a dump of the external Redis. The mover has no volume, so the CLI stores it. */
export async function* externalDump(external: SideConnection): AsyncGenerator<Buffer> {
  // Sentinels would register a client of the master as a replica, so the master is the last choice.
  const server = await external.source().catch(() => external.masterEndpoint());
  const link = await SourceLink.open(server, { dumpOnly: true });
  try {
    yield* link.dump();
  } finally {
    link.close();
  }
}

async function applicationKeys(master: ServerConnection): Promise<number> {
  const hasCheckpoint = Number(await master.ask('EXISTS', CHECKPOINT_KEY));
  return totalKeys(await master.info('keyspace')) - hasCheckpoint;
}

async function topologyKeys({ options }: Roles): Promise<number | undefined> {
  const infos = await Promise.all(options.topology.servers.map((server) => queryInfo(server).catch(() => undefined)));
  const counts = infos.flatMap((info) => (info?.get('loading') === '0' ? totalKeys(info) : []));
  return counts.length > 0 ? Math.max(...counts) : undefined;
}

/**
 * Throws if the server that receives the copy has too little memory or too few databases for the data. The message
 * includes the fix.
 * @param writer the `INFO` of the side that accepts writes
 */
export async function assertCapacity(roles: Roles, writer: Info, follower: Endpoint): Promise<void> {
  const needs = { usedMemory: dataMemory(writer), databases: Math.max(0, ...keyCounts(writer).keys()) + 1 };
  const problems = await (roles.ownership.isReceiving
    ? checkCapacity(needs, follower)
    : externalProblems(roles.followerName, needs, follower));
  if (problems.length > 0) throw new Error(problems.join(' '));
}

export function assertNotCluster(name: string, info: Info): void {
  if (info.get('cluster_enabled') !== '1') return;
  throw new Error(
    `The ${name} is a node of a Redis Cluster, which holds only some of the keys. Use a standalone Redis, or one with Sentinels. A tool such as RedisShake can copy the shards of a Cluster.`,
  );
}

/**
 * Returns the reasons why an external Redis cannot hold the data. It replaces `checkCapacity` for such a server, which
 * may refuse `CONFIG` and is not configured through the topology file.
 */
async function externalProblems(name: string, needs: { usedMemory: number; databases: number }, server: Endpoint) {
  const { usedMemory, databases } = needs;
  const info = await queryInfo(server);
  const problems: string[] = [];
  if (memoryProblem(usedMemory, info)) {
    problems.push(`The data needs ${Math.ceil(usedMemory / 2 ** 20)}Mi. Raise maxmemory on the ${name}.`);
  }
  await query(server, 'SELECT', String(databases - 1)).catch((error: Error) => {
    if (!error.message.includes('out of range')) throw error;
    problems.push(`The data uses database ${databases - 1}. Set databases on the ${name} to at least ${databases}.`);
  });
  return problems;
}
