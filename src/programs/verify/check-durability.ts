// The checks of the durable profile: clients are sent to the relay, it holds their replies, and no client bypasses it.

import { REDIS_PORT, RELAY_READ_PORT } from '../../contract/ports.js';
import { OPERATION_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { clientsIn, isRelayed, type ListedClient } from '../../redis/client-list.js';
import { formatAddress } from '../../redis/endpoint.js';
import { parseInfo, replicasIn } from '../../redis/info.js';
import { BACKUP_USER } from '../../redis/internal-users.js';
import { queryFullView } from '../../redis/sentinel.js';
import type { CheckContext } from './check.js';
import { type CommandTarget, checkEachConnection, failure } from './connection.js';
import { listed, Unhealthy } from './finding.js';
import { knownServers } from './survey.js';

/**
 * How many times `heldReplies` repeats its test.
 *
 * If replies are not held, replicas acknowledge only about five times a second. One test can then pass by chance, but
 * not this many in a row.
 */
const WRITES = 20;

/** An age that no probe reaches, because its timeout is much shorter. */
const PROBE_SECONDS = 10;

/**
 * Checks that every Sentinel sends clients to the relay instead of a server's own port. The relay is the proxy that
 * holds replies in the `durable` profile.
 */
export async function relayAddresses({ settings }: CheckContext): Promise<string> {
  const { sentinels } = settings;
  const remedy = {
    expected: `port ${REDIS_PORT} for the master and ${RELAY_READ_PORT} for replicas`,
    fix: 'wait until the rolling update to the durable profile has replaced every pod',
  };
  await checkEachConnection(sentinels, settings, remedy, async (sentinel) => {
    const view = await queryFullView(sentinel, settings.masterName, OPERATION_TIMEOUT_MS);
    if ('kind' in view) throw failure(view, sentinel.address);
    const direct = [
      ...(view.master.port === REDIS_PORT ? [] : [view.master]),
      ...view.replicas.filter(({ port }) => port !== RELAY_READ_PORT),
    ];
    return direct.length === 0 ? undefined : `${sentinel.address} returns ${listed(direct.map(formatAddress))}`;
  });
  return `all ${sentinels.length} Sentinels send clients to the relay`;
}

/**
 * Checks that the master's replies are held back until the replicas confirm them.
 *
 * The check reads the master's replication offset, and then writes a key. When the write's reply arrives, `minReplicas`
 * replicas must already have acknowledged a higher offset. The relay does not hold the reply to `INFO`.
 */
export async function heldReplies({ client, keys, settings }: CheckContext): Promise<string> {
  const key = keys.toWrite('held');
  for (let write = 0; write < WRITES; write++) {
    const offset = Number((await replicationInfo(client)).get('master_repl_offset'));
    await client.ask('SET', key, String(write), 'EX', '60');
    const confirmed = replicasIn(await replicationInfo(client)).filter((replica) => replica.offset > offset).length;
    if (confirmed >= settings.minReplicas) continue;
    throw new Unhealthy(
      `a write was acknowledged when only ${confirmed} replicas had confirmed it`,
      `at least ${settings.minReplicas}`,
      "check that the master's pod runs the gateway container, and that its Service has not been edited",
    );
  }
  return `all ${WRITES} test writes were acknowledged only after ${settings.minReplicas} of the replicas had confirmed them`;
}

/**
 * Checks that no application bypasses the gateway by connecting to a server's own port. Such connections are possible
 * if the cluster does not enforce NetworkPolicies.
 */
export async function noBypass({ survey, settings }: CheckContext): Promise<string> {
  const remedy = {
    expected: 'every application to connect through the relay',
    fix: 'point these clients to the Sentinels or the master Service, and restart them',
  };
  await checkEachConnection(knownServers(await survey()), settings, remedy, async (server) => {
    const hosts = directClients(String(await server.ask('CLIENT', 'LIST')));
    return hosts.length === 0 ? undefined : `${listed(hosts)} connected directly to ${server.address}`;
  });
  return 'no application is connected directly to a server';
}

/** Returns the IP addresses in the output of `CLIENT LIST` that bypass the relay, and do not belong to the topology. */
function directClients(clientList: string): string[] {
  const clients = clientsIn(clientList)
    .filter((client) => !isRelayed(client) && !isProbe(client))
    .map(({ host, field }) => ({
      host,
      // Replication links have the flag M or S.
      isOwn:
        /^(agent|sentinel)-/.test(field('name')) ||
        /[MS]/.test(field('flags')) ||
        ['mover', BACKUP_USER].includes(field('user')),
    }));
  const own = new Set(['127.0.0.1', ...clients.filter(({ isOwn }) => isOwn).map(({ host }) => host)]);
  return [...new Set(clients.map(({ host }) => host))].filter((host) => !own.has(host));
}

/**
 * Whether a connection is new, and its last command, if any, was a login or PING. The agents open such connections for
 * `status` and to test passwords. Their address proves nothing: a pod reaches its own Service from its node's address.
 */
function isProbe({ field }: ListedClient): boolean {
  return Number(field('age')) < PROBE_SECONDS && ['NULL', 'auth', 'hello', 'ping'].includes(field('cmd'));
}

async function replicationInfo(connection: CommandTarget) {
  return parseInfo(String(await connection.ask('INFO', 'replication')));
}
