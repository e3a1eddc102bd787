import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { discoveryOf } from '../../../../src/cli/rehearse/view.js';
import { Connection } from '../../../../src/redis/connection.js';
import type { Endpoint } from '../../../../src/redis/endpoint.js';

export const KEYS = Array.from({ length: 100 }, (_, index) => `kept:${index}`);

/** Writes the test keys, and waits until all replicas have them. */
export async function fill(rehearsal: Rehearsal, master: string): Promise<void> {
  await rehearsal.view.redis(master, 'MSET', ...KEYS.flatMap((key) => [key, key]));
  const replicas = rehearsal.servers.length - 1;
  const reached = await rehearsal.view.redis(master, 'WAIT', String(replicas), '5000');
  // Fall back to polling, because WAIT counts only the writes of its own connection. MIN_REPLICAS and the link state
  // are no proof either.
  if (Number(reached) < replicas) {
    await rehearsal.until(async () => (await kept(rehearsal, ...rehearsal.servers)) === KEYS.length, 'replicas lag');
  }
}

/** Returns the lowest number of intact test keys on any of these servers. */
export async function kept(rehearsal: Rehearsal, ...servers: string[]): Promise<number> {
  const counts = await Promise.all(
    servers.map(async (server) => {
      const values = await rehearsal.view.redis(server, 'MGET', ...KEYS);
      return Array.isArray(values) ? values.filter((value, index) => value === KEYS[index]).length : 0;
    }),
  );
  return Math.min(...counts);
}

/** The number of test keys. */
export const ALL = KEYS.length;

/** Writes filler keys of 200 bytes, in batches of 5,000. */
export async function populate(rehearsal: Rehearsal, master: string, keys: number): Promise<void> {
  const script =
    "for i = 1, tonumber(ARGV[1]) do redis.call('SET', 'filling:' .. i .. ':' .. ARGV[2], string.rep('x', 200)) end";
  const STEP = 5000;
  for (let done = 0; done < keys; done += STEP) {
    await rehearsal.view.redis(master, 'EVAL', script, '0', String(STEP), String(done));
  }
}

/** Writes `count` new keys, each with its own command. */
async function setKeys(server: Endpoint, prefix: string, count: number): Promise<void> {
  const connection = Connection.open(server);
  const set = (_: unknown, index: number) =>
    connection.send(['SET', `${prefix}:${index + 1}`, 'x'.repeat(100)], 30_000);
  await Promise.all(Array.from({ length: count }, set)).finally(() => connection.close());
}

/** Writes `count` new keys, and waits until these replicas have the last one. */
export async function addKeys(
  rehearsal: Rehearsal,
  master: string,
  prefix: string,
  count: number,
  replicas: readonly string[] = [],
): Promise<void> {
  const { endpoints, view } = rehearsal;
  await setKeys(discoveryOf(endpoints, 5000).server(endpoints.addressOf(master), endpoints.serverPort), prefix, count);
  for (const pod of [master, ...replicas])
    await rehearsal.until(async () => (await view.redis(pod, 'EXISTS', `${prefix}:${count}`)) === 1, `${pod} lags`);
}

/** Returns the number of keys on each server. */
export function keysOnServers({ servers, view }: Rehearsal): Promise<unknown[]> {
  return Promise.all(servers.map((pod) => view.redis(pod, 'DBSIZE')));
}

/** Rewrites a server's AOF, and waits until the rewrite has finished. */
export async function rewrite(rehearsal: Rehearsal, server: string): Promise<void> {
  await rehearsal.view.redis(server, 'BGREWRITEAOF');
  await rehearsal.until(async () => {
    const info = await rehearsal.view.info(server, 'persistence');
    return info.aof_rewrite_in_progress === '0' && info.aof_rewrite_scheduled === '0';
  }, `${server} does not end its rewrite`);
}
