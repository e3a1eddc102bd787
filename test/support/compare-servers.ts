import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import type { Endpoint } from '../../src/redis/endpoint.js';
import { keyCounts, parseInfo } from '../../src/redis/info.js';
import type { Reply } from '../../src/redis/outcome.js';
import { BinaryClient, pairs } from './binary-client.js';

interface Item {
  readonly value: string;
  /** In milliseconds since 1970, or -1 without a TTL. */
  readonly expiresAt: number;
}

/** A server's data in a form that does not depend on its engine. Each hash field is an item of its own. */
export type Contents = ReadonlyMap<string, Item>;

export interface ReadOptions {
  /** Whether to add what only the same engine preserves: a stream's consumers and counters, the TTLs of a set's members, and a HyperLogLog's bytes. */
  readonly isExact?: boolean;
  /** The size, in elements or bytes, above which a value is represented by its size. @default - no limit */
  readonly maxSize?: number;
  /** Reads one in this many keys, chosen by name. @default 1 */
  readonly oneKeyIn?: number;
}

/** Keeps the replies in flight below the server's limit for a client. */
const KEYS_PER_BATCH = '200';
const NAMES_PER_COMMAND = 1000;
const SIZE_COMMANDS: Readonly<Record<string, string>> = {
  string: 'STRLEN',
  list: 'LLEN',
  set: 'SCARD',
  zset: 'ZCARD',
  hash: 'HLEN',
  stream: 'XLEN',
};

/**
 * Compares all data of two servers, including deadlines, consumer groups and functions. Items that expire before the
 * comparison ends are ignored, because the two servers are not read at the same moment.
 * @returns one line for each difference
 */
export async function differences(expected: Endpoint, actual: Endpoint): Promise<string[]> {
  return differencesBetween(await readContents(expected), await readContents(actual));
}

/** Like {@link differences}, for contents that may have been read earlier. */
export function differencesBetween(expected: Contents, actual: Contents): string[] {
  return [...differingItems(expected, actual)].map(([name, difference]) => `${name}: ${difference}`);
}

/** Returns a description of each difference, by the item's name. */
export function differingItems(expected: Contents, actual: Contents): Map<string, string> {
  const now = Date.now();
  const show = (item?: Item) =>
    item && (item.expiresAt < 0 || item.expiresAt > now) ? `${item.value} (expires at ${item.expiresAt})` : 'nothing';
  return new Map(
    [...new Set([...expected.keys(), ...actual.keys()])].flatMap((name): [string, string][] => {
      const [wanted, found] = [show(expected.get(name)), show(actual.get(name))];
      return wanted === found ? [] : [[name, `expected ${wanted}, found ${found}`]];
    }),
  );
}

export async function readContents(server: Endpoint, options: ReadOptions = {}): Promise<Contents> {
  const client = new BinaryClient(server);
  try {
    return await readContentsOn(client, options);
  } finally {
    client.close();
  }
}

/** Like {@link readContents}, on an open connection, whose database it changes. */
export async function readContentsOn(client: BinaryClient, options: ReadOptions): Promise<Contents> {
  const contents = new Map<string, Item>();
  const [info, libraries] = await Promise.all([
    client.ask<string>('INFO', 'keyspace'),
    client.ask<Reply[][]>('FUNCTION', 'LIST', 'WITHCODE'),
  ]);
  const isRead = (key: string) => crc32(key) % (options.oneKeyIn ?? 1) === 0;
  for (const database of keyCounts(parseInfo(info)).keys()) {
    await client.ask('SELECT', String(database));
    let cursor = '0';
    do {
      const [next, keys] = await client.ask<[string, string[]]>('SCAN', cursor, 'COUNT', KEYS_PER_BATCH);
      for (const items of await Promise.all(keys.filter(isRead).map((key) => readKey(client, key, options)))) {
        for (const [name, item] of items) contents.set(`db${database} ${name}`, item);
      }
      cursor = next;
    } while (cursor !== '0');
  }
  for (const library of libraries) {
    const fields = new Map(pairs(library));
    contents.set(`library ${fields.get('library_name')}`, itemOf(fields.get('library_code'), -1));
  }
  return contents;
}

async function readKey(client: BinaryClient, key: string, options: ReadOptions): Promise<[string, Item][]> {
  const [type, expiresAt] = await Promise.all([
    client.ask<string>('TYPE', key),
    client.ask<number>('PEXPIRETIME', key),
  ]);
  if (type === 'none' || expiresAt === -2) return [];
  const { maxSize, isExact = false } = options;
  const size = maxSize && SIZE_COMMANDS[type] ? await client.send<number>(SIZE_COMMANDS[type], key) : 0;
  if (maxSize && size > maxSize) return [[key, itemOf([type, 'of size', size], expiresAt)]];
  if (type === 'hash') return readHash(client, key, expiresAt);
  if (type === 'set' && isExact) return readMembers(client, key, expiresAt);
  if (type !== 'stream') return [[key, itemOf([type, await readValue(client, key, type, isExact)], expiresAt)]];
  const parts = Object.entries(await readStream(client, key, isExact));
  return parts.map(([suffix, part]) => [`${key}${suffix}`, itemOf([type, part], expiresAt)]);
}

async function readHash(client: BinaryClient, key: string, expiresAt: number): Promise<[string, Item][]> {
  const fields = pairs(await client.send<string[]>('HGETALL', key));
  const names = fields.map(([field]) => field);
  const deadlines = await deadlinesOf(client, ['HPEXPIRETIME', key, 'FIELDS'], names);
  return fields.map(([field, value], index) => [`${key} field ${field}`, partOf(value, expiresAt, deadlines[index])]);
}

async function readMembers(client: BinaryClient, key: string, expiresAt: number): Promise<[string, Item][]> {
  const members = await client.ask<string[]>('SMEMBERS', key);
  const deadlines = await deadlinesOf(client, ['SPEXPIRETIME', key, 'MEMBERS'], members);
  return members.map((member, index) => [`${key} member ${member}`, partOf('', expiresAt, deadlines[index])]);
}

/** Returns the deadlines of fields or members. Engines without such TTLs reply with an error, which gives an empty list. */
async function deadlinesOf(
  client: BinaryClient,
  command: readonly string[],
  names: readonly string[],
): Promise<number[]> {
  const replies = Array.from({ length: Math.ceil(names.length / NAMES_PER_COMMAND) }, async (_, index) => {
    const some = names.slice(index * NAMES_PER_COMMAND, (index + 1) * NAMES_PER_COMMAND);
    const reply = await client.send(...command, String(some.length), ...some);
    return Array.isArray(reply) ? reply.map(Number) : [];
  });
  return (await Promise.all(replies)).flat();
}

/** @param deadline -1 without a TTL, and -2 if the field or member has just expired */
function partOf(value: string, keyExpiresAt: number, deadline = -1): Item {
  const deadlines = [keyExpiresAt, deadline === -2 ? 0 : deadline].filter((time) => time >= 0);
  return itemOf([value, ...deadlines], deadlines.length > 0 ? Math.min(...deadlines) : -1);
}

async function readValue(client: BinaryClient, key: string, type: string, isExact: boolean): Promise<unknown> {
  if (type === 'list') return client.send('LRANGE', key, '0', '-1');
  if (type === 'set') return (await client.ask<string[]>('SMEMBERS', key)).toSorted();
  if (type === 'zset') {
    // Releases print the same score with different digits.
    const scores = pairs(await client.send<string[]>('ZRANGE', key, '0', '-1', 'WITHSCORES'));
    return scores.map(([member, score]) => [member, score.endsWith('inf') ? score : Number(score)]);
  }
  if (type === 'vectorset') return readVectors(client, key);
  if (type !== 'string') return client.send('DUMP', key);
  const text = await client.send<string | null>('GET', key);
  if (!text?.startsWith?.('HYLL')) return text;
  // Releases encode a HyperLogLog differently, and cache its count in bytes 8 to 15.
  return isExact ? text.slice(0, 8) + text.slice(16) : client.send('PFCOUNT', key);
}

/** Each server builds its own random graph of the vectors, so their dumps differ. */
async function readVectors(client: BinaryClient, key: string): Promise<unknown> {
  const elements = (await client.ask<string[]>('VRANDMEMBER', key, String(2 ** 20))).toSorted();
  const read = (name: string) =>
    Promise.all([name, client.send('VEMB', key, name), client.send('VGETATTR', key, name)]);
  return Promise.all(elements.map(read));
}

/** Returns the parts of a stream, each under the suffix of its item's name. */
async function readStream(client: BinaryClient, key: string, isExact: boolean): Promise<Record<string, unknown>> {
  const info = await client.send('XINFO', 'STREAM', key, 'FULL', 'COUNT', '0');
  // The key has expired since its type was read.
  if (!Array.isArray(info)) return { '': undefined };
  const stream = new Map(pairs<Reply>(info));
  const groups = (stream.get('groups') as Reply[][]).map((flat) => new Map(pairs(flat)));
  const ofGroups = (...fields: string[]) => groups.map((group) => fields.map((field) => group.get(field)));
  const rowsOf = (field: string, start: number, end: number) =>
    groups.map((group) => (group.get(field) as Reply[][]).map((row) => row.slice(start, end)));
  const entries = [stream.get('entries'), stream.get('last-generated-id')];
  if (!isExact) return { '': [...entries, ofGroups('name', 'last-delivered-id', 'pending')] };
  return {
    '': entries,
    ' groups': ofGroups('name', 'last-delivered-id'),
    ' pending entries': rowsOf('pending', 0, 2),
    ' deliveries': rowsOf('pending', 2, 4),
    ' consumers': rowsOf('consumers', 1, 2),
    ' counters': [stream.get('entries-added'), stream.get('max-deleted-entry-id'), ofGroups('entries-read')],
  };
}

function itemOf(content: unknown, expiresAt: number): Item {
  const text = JSON.stringify(content);
  const digest = () => createHash('sha256').update(text).digest('hex');
  return { value: text.length <= 1000 ? text : `${text.slice(0, 100)}… (${digest()})`, expiresAt };
}
