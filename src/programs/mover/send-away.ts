import { setTimeout as sleep } from 'node:timers/promises';
import { isList } from '../../redis/outcome.js';
import type { Server, Side } from './side.js';
import { isClosed, OWN_USER } from './write-access.js';

/** So long a Service may go on leading applications to the side that was left, ms. */
const LED_WITHIN_MS = 3000;
const AGAIN_MS = 150;

/** What may write, and is no write command by itself. */
const MAY_WRITE = ['exec', 'eval', 'evalsha', 'fcall'];
/** What clients ask a Sentinel for. Agents ask theirs for other things, and must not be disturbed. Before Redis 7 there is one word. */
const ASKED = /^sentinel(\|(get-master-addr-by-name|masters|sentinels|slaves))?$/;

/** A connection as CLIENT LIST has it. */
type Client = ReadonlyMap<string, string>;

/** Ends all connections of applications to that side, so that they look for the master again. */
export async function sendAway(side: Side): Promise<void> {
  await Promise.all([
    side.onServers(async (server) => end(server, await find(server, () => true))),
    side.sentinels().then((sentinels) => onEach(sentinels, endAskers)),
  ]);
}

/**
 * Whoever still writes where nobody may any more is sent away at once, again and again: a client keeps a connection that
 * refuses its writes, and one to a Sentinel that knows nothing of the other side. Readers may stay.
 */
export async function sendAwayWriters(side: Side): Promise<void> {
  const until = performance.now() + LED_WITHIN_MS;
  let isLeft = true;
  const isDue = () => isLeft && performance.now() < until;
  const atMaster = async (master: Server): Promise<void> => {
    const commands = await master.ask('ACL', 'CAT', 'write');
    const writing = new Set([...(isList(commands) ? commands.map(String) : []), ...MAY_WRITE]);
    for (; isDue(); await sleep(AGAIN_MS)) {
      const writers = await find(master, (client) => writing.has(client.get('cmd') ?? ''));
      // Asked after the list was made: whoever came after a cut back is at the right place.
      isLeft = await isClosed(master);
      if (isLeft) await end(master, writers);
    }
  };
  const atSentinel = async (sentinel: Server): Promise<void> => {
    for (; isDue(); await sleep(AGAIN_MS)) await endAskers(sentinel);
  };
  // Each by itself: one that is silent must not keep the others waiting.
  await Promise.allSettled([
    side.onMaster(atMaster),
    side.sentinels().then((sentinels) => onEach(sentinels, atSentinel)),
  ]);
}

async function endAskers(sentinel: Server): Promise<void> {
  await end(sentinel, await find(sentinel, asksForMaster));
}

/** Where it keeps listening, or asking, to learn who is master. */
function asksForMaster(client: Client): boolean {
  return (client.get('flags') ?? '').includes('P') || ASKED.test(client.get('cmd') ?? '');
}

/** One that is gone, or allows nothing, keeps nobody from the others. */
async function onEach(servers: readonly Server[], act: (server: Server) => Promise<void>): Promise<void> {
  await Promise.allSettled(servers.map(act));
  for (const server of servers) server.close();
}

async function find(server: Server, isMeant: (client: Client) => boolean): Promise<Client[]> {
  return clientsIn(String(await server.ask('CLIENT', 'LIST'))).filter((client) => !isPeer(client) && isMeant(client));
}

async function end(server: Server, clients: readonly Client[]): Promise<void> {
  // One may have gone by itself.
  await Promise.allSettled(clients.map((client) => server.ask('CLIENT', 'KILL', 'ID', client.get('id') ?? '')));
}

function clientsIn(list: string): Client[] {
  const lines = list.split('\n').filter((line) => line !== '');
  return lines.map((line) => new Map(line.split(' ').map((field) => field.split(/=(.*)/s, 2) as [string, string])));
}

/** Servers, Sentinels and agents among each other, and this program where it writes. */
function isPeer(client: Client): boolean {
  return (
    /[MSO]/.test(client.get('flags') ?? '') ||
    /^(sentinel|agent)-/.test(client.get('name') ?? '') ||
    client.get('user') === OWN_USER
  );
}
