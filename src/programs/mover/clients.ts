import { setTimeout as sleep } from 'node:timers/promises';
import { clientsIn, isRelayed, type ListedClient } from '../../redis/client-list.js';
import { USER_PREFIX } from '../../redis/internal-users.js';
import { isList } from '../../redis/outcome.js';
import { nullIfUnavailable } from './commands.js';
import { onEachServer, type ServerConnection, type SideConnection } from './side.js';

/** How long after a cutover a Service may still route new connections to the side that used to accept writes. */
const SERVICE_DELAY_MS = 3000;
const DISCONNECT_INTERVAL_MS = 150;

/** Commands that can write although they are not in the category `@write`. */
const INDIRECT_WRITES = ['exec', 'eval', 'evalsha', 'fcall'];
/**
 * The commands with which clients find the master. The subcommand is optional, because `CLIENT LIST` does not show it
 * before Redis 7.
 */
const MASTER_QUERY = /^sentinel(\|(get-master-addr-by-name|masters|sentinels|slaves))?$/;

/** Returns the IP addresses of the applications that are connected to a side's servers or Sentinels. */
export async function clientAddresses(side: SideConnection): Promise<string[]> {
  const addresses = new Set<string>();
  const ownAddresses = new Set<string>();
  const collect = async (server: ServerConnection): Promise<void> => {
    for (const client of (await listClients(server).catch(nullIfUnavailable)) ?? []) {
      if (isRelayed(client)) continue;
      // Sidecars such as exporters connect from the pods of the servers themselves.
      ownAddresses.add(hostOf(client.field('laddr')));
      (isInternal(client) ? ownAddresses : addresses).add(hostOf(client.field('addr')));
    }
  };
  await Promise.all([side.onServers(collect), side.sentinels().then((sentinels) => onEachServer(sentinels, collect))]);
  return [...addresses].filter((address) => !ownAddresses.has(address)).sort();
}

/** Closes the connections of all applications to a side, so that they look for the master again. */
export async function disconnectClients(side: SideConnection): Promise<void> {
  await Promise.all([
    side.onServers((server) => disconnect(server, () => true)),
    side.sentinels().then((sentinels) => onEachServer(sentinels, (sentinel) => disconnect(sentinel, queriesMaster))),
  ]);
}

/** Closes the connections of all applications to the given servers, and then the mover's own. */
export function disconnectFrom(servers: readonly ServerConnection[]): Promise<void> {
  return onEachServer(servers, (server) => disconnect(server, () => true));
}

/**
 * For a few seconds after a cutover, disconnects clients that still write to `side` or query its Sentinels. Most client
 * libraries would otherwise keep such a connection forever. Readers stay connected.
 * @param signal aborted when another cutover starts
 */
export async function disconnectWriters(side: SideConnection, signal: AbortSignal): Promise<void> {
  const deadline = performance.now() + SERVICE_DELAY_MS;
  const repeat = async (server: ServerConnection, isAffected: (client: ListedClient) => boolean): Promise<void> => {
    while (performance.now() < deadline) {
      await disconnect(server, (client) => !signal.aborted && isAffected(client));
      await sleep(DISCONNECT_INTERVAL_MS, undefined, { signal });
    }
  };
  const atMaster = async (master: ServerConnection): Promise<void> => {
    const commands = await master.ask('ACL', 'CAT', 'write');
    const writes = new Set([...(isList(commands) ? commands.map(String) : []), ...INDIRECT_WRITES]);
    await repeat(master, (client) => writes.has(client.field('cmd')));
  };
  await Promise.allSettled([
    side.onMaster(atMaster),
    side.sentinels().then((sentinels) => onEachServer(sentinels, (sentinel) => repeat(sentinel, queriesMaster))),
  ]);
}

function queriesMaster(client: ListedClient): boolean {
  return client.field('flags').includes('P') || MASTER_QUERY.test(client.field('cmd'));
}

async function disconnect(server: ServerConnection, isAffected: (client: ListedClient) => boolean): Promise<void> {
  const clients = (await listClients(server)).filter((client) => !isInternal(client) && isAffected(client));
  // A client may have disconnected in the meantime.
  await Promise.allSettled(clients.map((client) => server.ask('CLIENT', 'KILL', 'ID', client.field('id'))));
}

async function listClients(server: ServerConnection): Promise<ListedClient[]> {
  return clientsIn(String(await server.ask('CLIENT', 'LIST')));
}

/** Whether a connection belongs to a server, a Sentinel or an agent, or uses an ACL user that a mover created. */
function isInternal(client: ListedClient): boolean {
  return (
    /[MSO]/.test(client.field('flags')) ||
    /^(sentinel|agent)-/.test(client.field('name')) ||
    client.field('user').startsWith(USER_PREFIX)
  );
}

function hostOf(address = ''): string {
  return address.replace(/:\d+$/, '').replace(/^\[(::ffff:(?=\d+\.))?|\]$/g, '');
}
