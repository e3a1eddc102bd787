// The checks of the durable profile: clients are sent to the relay, it holds their replies, and no client bypasses it.

import { RELAY_MASTER_PORT, RELAY_READ_PORT } from '../../contract/ports.js';
import { isRelaySource } from '../../contract/relay.js';
import { OPERATION_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { clientsIn } from '../../redis/client-list.js';
import { formatAddress, parseAddress } from '../../redis/endpoint.js';
import { parseInfo, replicasIn } from '../../redis/info.js';
import { BACKUP_USER } from '../../redis/internal-users.js';
import { queryFullView } from '../../redis/sentinel.js';
import type { CheckContext } from './check.js';
import { type CommandTarget, checkEachConnection, connected, failure } from './connection.js';
import { listed, Unhealthy, Unknown } from './finding.js';
import { knownServers, mastersOf } from './survey.js';

/**
 * How many times `heldReplies` repeats its test.
 *
 * If replies are not held, replicas acknowledge only about five times a second. One test can then pass by chance, but
 * not this many in a row.
 */
const READS = 20;

/**
 * Checks that every Sentinel sends clients to the relay instead of a server's own port. The relay is the proxy that
 * holds replies in the `durable` profile.
 */
export async function relayAddresses({ settings }: CheckContext): Promise<string> {
  const login = { ...settings, password: settings.sentinelPassword };
  const { fronts = [] } = settings;
  const remedy = {
    expected: `port ${RELAY_MASTER_PORT} for the master and ${RELAY_READ_PORT} for replicas`,
    fix: 'wait until the rolling update to the durable profile has replaced every pod',
  };
  await checkEachConnection(fronts, login, remedy, async (sentinel) => {
    const view = await queryFullView(sentinel, settings.masterName, OPERATION_TIMEOUT_MS);
    if ('kind' in view) throw failure(view, sentinel.address);
    const direct = [
      ...(view.master.port === RELAY_MASTER_PORT ? [] : [view.master]),
      ...view.replicas.filter(({ port }) => port !== RELAY_READ_PORT),
    ];
    return direct.length === 0 ? undefined : `${sentinel.address} returns ${listed(direct.map(formatAddress))}`;
  });
  return `all ${fronts.length} Sentinels send clients to the relay`;
}

/**
 * Checks that the master's replies are held back until the replicas confirm them.
 *
 * The check reads the master's replication offset over an application's connection. When the reply arrives,
 * `minReplicas` replicas must already have acknowledged a higher offset.
 */
export async function heldReplies({ client, survey, settings }: CheckContext): Promise<string> {
  const master = parseAddress(mastersOf(await survey())[0] ?? '');
  if (!master) throw new Unknown('no Sentinel returns a master');
  await connected(master, settings, async (server) => {
    for (let read = 0; read < READS; read++) {
      const offset = Number((await replicationInfo(client)).get('master_repl_offset'));
      const confirmed = replicasIn(await replicationInfo(server)).filter((replica) => replica.offset > offset).length;
      if (confirmed >= settings.minReplicas) continue;
      throw new Unhealthy(
        `a client read data that only ${confirmed} replicas had confirmed`,
        `at least ${settings.minReplicas}`,
        "check that the master's pod runs the gateway container, and that its Service has not been edited",
      );
    }
  });
  return `all ${READS} test reads returned only after ${settings.minReplicas} of the replicas had confirmed the data`;
}

/**
 * Checks that no application bypasses the gateway by connecting to a server's own port. Such connections are possible
 * if the cluster does not enforce NetworkPolicies.
 */
export async function noBypass({ survey, settings }: CheckContext): Promise<string> {
  const remedy = {
    expected: 'every application to connect through the relay',
    fix: 'if these client pods have the sidecar proxy, restart them. Otherwise, point them to the Sentinels or the master Service',
  };
  await checkEachConnection(knownServers(await survey()), settings, remedy, async (server) => {
    const hosts = directClients(String(await server.ask('CLIENT', 'LIST')));
    return hosts.length === 0 ? undefined : `${listed(hosts)} connected directly to ${server.address}`;
  });
  return 'no application is connected directly to a server';
}

/** Returns the IP addresses in the output of `CLIENT LIST` that belong neither to this pod nor to the topology. */
function directClients(clientList: string): string[] {
  const clients = clientsIn(clientList).map(({ host, field }) => ({
    host,
    // Replication links have the flag M or S. The client that runs CLIENT LIST is this Job.
    isOwn:
      /^(agent|sentinel)-/.test(field('name')) ||
      /[MS]/.test(field('flags')) ||
      ['mover', BACKUP_USER].includes(field('user')) ||
      field('cmd') === 'client|list',
  }));
  const own = new Set(['127.0.0.1', ...clients.filter(({ isOwn }) => isOwn).map(({ host }) => host)]);
  return [...new Set(clients.map(({ host }) => host))].filter((host) => !own.has(host) && !isRelaySource(host));
}

async function replicationInfo(connection: CommandTarget) {
  return parseInfo(String(await connection.ask('INFO', 'replication')));
}
