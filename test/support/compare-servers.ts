import { createHash } from 'node:crypto';
import { queryInfo } from '../../src/redis/client.js';
import { encodeCommands } from '../../src/redis/encode.js';
import { dial, type Endpoint } from '../../src/redis/endpoint.js';
import { keyCounts } from '../../src/redis/info.js';
import type { Reply } from '../../src/redis/outcome.js';
import { LIMITS, Parser } from '../../src/redis/parser.js';

interface Item {
  readonly value: string;
  /** In milliseconds since 1970, or -1 without a TTL. */
  readonly expiresAt: number;
}

/** A server's data in a form that does not depend on its engine. Each hash field is an item of its own. */
export type Contents = ReadonlyMap<string, Item>;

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
  const now = Date.now();
  const show = (item?: Item) =>
    item && (item.expiresAt < 0 || item.expiresAt > now) ? `${item.value} (expires at ${item.expiresAt})` : 'nothing';
  return [...new Set([...expected.keys(), ...actual.keys()])].flatMap((name) => {
    const [wanted, found] = [show(expected.get(name)), show(actual.get(name))];
    return wanted === found ? [] : [`${name}: expected ${wanted}, found ${found}`];
  });
}

export async function readContents(server: Endpoint): Promise<Contents> {
  const client = new BinaryClient(server);
  const contents = new Map<string, Item>();
  try {
    for (const database of keyCounts(await queryInfo(server)).keys()) {
      await client.send('SELECT', String(database));
      const keys = await client.send<string[]>('KEYS', '*');
      for (const items of await Promise.all(keys.map((key) => readKey(client, key)))) {
        for (const [name, item] of items) contents.set(`db${database} ${name}`, item);
      }
    }
    for (const library of await client.send<Reply[][]>('FUNCTION', 'LIST', 'WITHCODE')) {
      const fields = new Map(pairs(library));
      contents.set(`library ${fields.get('library_name')}`, itemOf(fields.get('library_code'), -1));
    }
  } finally {
    client.close();
  }
  return contents;
}

async function readKey(client: BinaryClient, key: string): Promise<[string, Item][]> {
  const [type, expiresAt] = await Promise.all([
    client.send<string>('TYPE', key),
    client.send<number>('PEXPIRETIME', key),
  ]);
  if (type === 'none' || expiresAt === -2) return [];
  if (type !== 'hash') return [[key, itemOf([type, await readValue(client, key, type)], expiresAt)]];
  const fields = pairs(await client.send<string[]>('HGETALL', key));
  return Promise.all(
    fields.map(async ([field, value]): Promise<[string, Item]> => {
      // Engines without field TTLs reply with an error.
      const reply = await client.send('HPEXPIRETIME', key, 'FIELDS', '1', field);
      const deadline = Array.isArray(reply) ? Number(reply[0]) : -1;
      const deadlines = [expiresAt, deadline === -2 ? 0 : deadline].filter((time) => time >= 0);
      return [
        `${key} field ${field}`,
        itemOf([value, ...deadlines], deadlines.length > 0 ? Math.min(...deadlines) : -1),
      ];
    }),
  );
}

async function readValue(client: BinaryClient, key: string, type: string): Promise<unknown> {
  if (type === 'list') return client.send('LRANGE', key, '0', '-1');
  if (type === 'set') return (await client.send<string[]>('SMEMBERS', key)).toSorted();
  if (type === 'stream') return readStream(client, key);
  if (type === 'zset') {
    // Releases print the same score with different digits.
    const scores = pairs(await client.send<string[]>('ZRANGE', key, '0', '-1', 'WITHSCORES'));
    return scores.map(([member, score]) => [member, score.endsWith('inf') ? score : Number(score)]);
  }
  if (type !== 'string') return client.send('DUMP', key);
  const text = await client.send<string | null>('GET', key);
  // Releases encode a HyperLogLog differently, and cache its count in it.
  return text?.startsWith('HYLL') ? client.send('PFCOUNT', key) : text;
}

async function readStream(client: BinaryClient, key: string): Promise<unknown> {
  const info = await client.send('XINFO', 'STREAM', key, 'FULL', 'COUNT', '0');
  // The key has expired since its type was read.
  if (!Array.isArray(info)) return undefined;
  const stream = new Map(pairs<Reply>(info));
  const groups = (stream.get('groups') as Reply[][]).map((flat) => {
    const group = new Map(pairs(flat));
    return ['name', 'last-delivered-id', 'pending'].map((field) => group.get(field));
  });
  return [stream.get('entries'), stream.get('last-generated-id'), groups];
}

function itemOf(content: unknown, expiresAt: number): Item {
  const text = JSON.stringify(content);
  const digest = () => createHash('sha256').update(text).digest('hex');
  return { value: text.length <= 1000 ? text : `${text.slice(0, 100)}… (${digest()})`, expiresAt };
}

function pairs<T>(flat: readonly T[]): [T, T][] {
  return Array.from({ length: flat.length / 2 }, (_, at) => [flat[2 * at] as T, flat[2 * at + 1] as T]);
}

/** A pipelining client whose strings have one character for each byte. Errors are returned as replies. */
class BinaryClient {
  private readonly socket;
  private readonly pending = new Map<number, { resolve(reply: Reply): void; reject(error: Error): void }>();
  private sent = 0;
  private received = 0;

  constructor(server: Endpoint) {
    const onReply = (reply: Reply) => {
      this.pending.get(this.received)?.resolve(reply);
      this.pending.delete(this.received++);
    };
    const parser = new Parser(onReply, { ...LIMITS, replyBytes: 500 * 2 ** 20 }, 'latin1');
    this.socket = dial(server).on('data', (chunk: Buffer) => parser.take(chunk));
    this.socket.on('error', () => {});
    this.socket.on('close', () => {
      for (const { reject } of this.pending.values()) reject(new Error(`${server.port} closed the connection`));
    });
    if (server.password === undefined) return;
    void this.send('AUTH', server.user ?? 'default', Buffer.from(server.password).toString('latin1'));
  }

  send<T = Reply>(...command: string[]): Promise<T> {
    this.socket.write(encodeCommands([command.map((text) => Buffer.from(text, 'latin1'))]));
    return new Promise((resolve, reject) => this.pending.set(this.sent++, { resolve: resolve as () => void, reject }));
  }

  close(): void {
    this.socket.destroy();
  }
}
