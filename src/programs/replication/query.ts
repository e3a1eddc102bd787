import { ask } from '../../redis/connection.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { type Info, parseInfo } from '../../redis/info.js';
import { describe, type Reply } from '../../redis/outcome.js';

const QUERY_TIMEOUT_MS = 10_000;

/**
 * Sends one command on a new connection.
 * @throws Error - if the server does not reply, or replies with an error
 */
export async function query(server: Endpoint, ...command: string[]): Promise<Reply> {
  const outcome = await ask(server, command, QUERY_TIMEOUT_MS);
  if (outcome.kind === 'reply') return outcome.reply;
  throw new Error(`${command[0]} failed on ${server.host}:${server.port}: ${describe(outcome)}`);
}

/** Reads the default sections of INFO. The field `modules` lists the names of all modules, separated by commas. */
export async function queryInfo(server: Endpoint): Promise<Info> {
  return infoIn(String(await query(server, 'INFO')));
}

/** Parses a reply to INFO as {@link queryInfo} does. */
export function infoIn(text: string): Info {
  // INFO repeats the field `module` for each module, and `parseInfo` keeps only the last of them.
  const modules = [...text.matchAll(/^module:name=([^,\r\n]+)/gm)].map(([, name]) => name);
  return new Map([...parseInfo(text), ['modules', modules.join(',')]]);
}

/** The number of keys in each database that has any. On a replica this includes keys whose TTL has passed. */
export function keyCounts(info: Info): Map<number, number> {
  const counts = new Map<number, number>();
  for (const [name, value] of info) {
    const keys = Number(/^keys=(\d+)/.exec(value)?.[1]);
    if (/^db\d+$/.test(name) && keys > 0) counts.set(Number(name.slice(2)), keys);
  }
  return counts;
}

export function totalKeys(info: Info): number {
  return [...keyCounts(info).values()].reduce((sum, keys) => sum + keys, 0);
}
