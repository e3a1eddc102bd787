import { createHash } from 'node:crypto';
import type { Endpoint } from '../../redis/endpoint.js';
import type { Reply } from '../../redis/outcome.js';
import { PAYLOAD_FOOTER_BYTES } from '../replication/rdb/to-commands.js';
import { ByteClient, type Bytes, bufferOf, expiryCommand } from './byte-client.js';
import { CHECKPOINT_KEY } from './checkpoint-signer.js';

/** How many keys to compare: a number of random keys from each side, or `all`. */
export type CompareExtent = number | 'all';

const CONCURRENT_KEYS = 50;
/**
 * How many times a key is read before it counts as different. Two reads are not enough, because a key such as a lock
 * can change and change back between two reads.
 */
const MAX_READINGS = 8;
const MAX_DIFFERENT = 100;
const EXPIRY_TOLERANCE_MS = 1000;

export interface CompareOptions {
  /** The master that accepts writes. */
  readonly writer: Endpoint;
  readonly copy: Endpoint;
  readonly extent: CompareExtent;
  /** Resolves when the copy has every write that was accepted before the call. */
  caughtUp(): Promise<void>;
}

export interface KeyComparison {
  same: number;
  /** The number of keys that could not be compared because they were being written. */
  changing: number;
  /** A sentence for each key that differs; the comparison stops at about 100. */
  readonly different: string[];
}

interface KeySnapshot {
  readonly type: string;
  readonly digest: bigint;
  readonly expiresAt: number;
}

type ReadKey = (key: Bytes) => Promise<KeySnapshot>;

/** Compares both sides by key, type, value and TTL, in all databases, while applications keep writing. */
export async function compare(props: CompareOptions): Promise<KeyComparison> {
  const [writer, copy] = [new ByteClient(props.writer), new ByteClient(props.copy)];
  const result: KeyComparison = { same: 0, changing: 0, different: [] };
  try {
    const readings = [await keyReaderFor(writer), await keyReaderFor(copy)] as const;
    for (const side of [writer, copy]) {
      for await (const { database, keys } of keysToCompare(side, props.extent)) {
        await Promise.all([writer.select(database), copy.select(database)]);
        const left = side === writer ? keys : await writer.missing(keys);
        while (left.length > 0) {
          const some = left.splice(0, CONCURRENT_KEYS);
          const verdicts = await Promise.all(some.map((key) => classify(key, ...readings, props.caughtUp)));
          for (const [index, verdict] of verdicts.entries()) {
            if (verdict === 'same' || verdict === 'changing') result[verdict]++;
            else result.different.push(`${quoted(some[index] as Bytes)} of database ${database} ${verdict}`);
          }
          if (result.different.length >= MAX_DIFFERENT) return result;
        }
      }
    }
    return result;
  } finally {
    writer.close();
    copy.close();
  }
}

export function describeComparison({ same, changing, different }: KeyComparison, extent: CompareExtent): string {
  if (different.length > 0) {
    return `${different.length} of ${same + different.length} keys differ: ${different.slice(0, 5).join('; ')}.`;
  }
  const which = extent === 'all' ? `All ${same} keys` : `${same} random keys`;
  const uncompared = changing > 0 ? ` ${changing} more were being written and could not be compared.` : '';
  return `${which} are the same on both sides.${uncompared}`;
}

async function* keysToCompare(
  server: ByteClient,
  extent: CompareExtent,
): AsyncGenerator<{ database: number; keys: Bytes[] }> {
  const databases = await server.databases();
  const total = [...databases.values()].reduce((sum, keys) => sum + keys, 0);
  for (const [database, size] of databases) {
    const isAll = extent === 'all' || extent >= total;
    const pages = isAll ? server.scan(database) : randomKeys(server, database, Math.ceil((extent * size) / total));
    for await (const keys of pages) yield { database, keys };
  }
}

async function* randomKeys(server: ByteClient, database: number, count: number): AsyncGenerator<Bytes[]> {
  const seen = new Set<Bytes>();
  await server.select(database);
  for (let left = count; left > 0; left -= CONCURRENT_KEYS) {
    const draws = Array.from({ length: Math.min(left, CONCURRENT_KEYS) }, () => server.ask<Bytes | null>('RANDOMKEY'));
    const keys = [...new Set(await Promise.all(draws))].filter(
      (key): key is Bytes => key !== null && !seen.has(key) && key !== CHECKPOINT_KEY,
    );
    for (const key of keys) seen.add(key);
    yield keys;
  }
}

async function keyReaderFor(server: ByteClient): Promise<ReadKey> {
  const expiry = await expiryCommand(server);
  return async (name) => {
    const key = bufferOf(name);
    const [type, expiresAt] = await Promise.all([
      server.ask<string>('TYPE', key),
      server.ask<number>(expiry.name, key).then(expiry.toTime),
    ]);
    const digest = await digestOf(server, key, type).catch((error: Error) => {
      // The key was replaced in the meantime. The next read detects that.
      if (/WRONGTYPE|no such key/.test(error.message)) return -1n;
      throw error;
    });
    return { type, digest, expiresAt };
  };
}

/**
 * Compares one key on both sides. Returns `same`, `changing` or a description of the difference. `changing` means that
 * the key was modified during the comparison. A difference is reported only if it remains after the copy has caught up.
 */
async function classify(key: Bytes, atWriter: ReadKey, atCopy: ReadKey, caughtUp: () => Promise<void>) {
  let first: KeySnapshot | undefined;
  for (let reading = 1; ; reading++) {
    const [original, copied] = await Promise.all([atWriter(key), atCopy(key)]);
    first ??= original;
    const difference = differenceOf(original, copied);
    if (difference === undefined) return 'same';
    if (differenceOf(first, original) !== undefined) return 'changing';
    if (reading === MAX_READINGS) return difference;
    await caughtUp();
  }
}

function differenceOf(original: KeySnapshot, copied: KeySnapshot) {
  if (original.type !== copied.type) {
    if (copied.type === 'none') return 'is missing in the copy';
    return original.type === 'none' ? 'exists only in the copy' : 'has a different type';
  }
  if (original.digest !== copied.digest) return 'has a different value';
  return Math.abs(original.expiresAt - copied.expiresAt) > EXPIRY_TOLERANCE_MS ? 'has a different TTL' : undefined;
}

/** Quotes a key in the way that redis-cli prints and accepts it. */
function quoted(key: Bytes): string {
  return `"${key.replace(/[^ -~]|["\\]/g, (byte) => `\\x${bufferOf(byte).toString('hex')}`)}"`;
}

/**
 * The number of elements per read. A large value is read in parts, so that it blocks neither the server nor the mover.
 */
const ELEMENTS_PER_READ = 200;
const COUNT_OPTION = ['COUNT', String(ELEMENTS_PER_READ)];
const BYTES_PER_READ = 256 * 1024;

/**
 * Yields a value's elements in batches. A batch of a string or a list includes its start index, because order matters
 * for these types.
 */
type Read = (server: ByteClient, key: Buffer) => AsyncGenerator<readonly Reply[]>;

/** Returns a hash of a whole value that does not depend on the engine or the encoding. */
async function digestOf(server: ByteClient, key: Buffer, type: string): Promise<bigint> {
  let sum = 0n;
  if (type === 'none') return sum;
  for await (const elements of (READ[type] ?? dumped)(server, key)) {
    // A sum does not depend on the order in which the elements are read.
    for (const element of elements)
      sum += createHash('sha256').update(JSON.stringify(element)).digest().readBigUInt64BE();
  }
  return sum;
}

const READ: Readonly<Record<string, Read>> = {
  string: ranged('GETRANGE', BYTES_PER_READ),
  list: ranged('LRANGE', ELEMENTS_PER_READ),
  set: scanned('SSCAN', (members) => members),
  hash: scanned('HSCAN', pairsOf),
  // Engine versions print the same score with different numbers of digits.
  zset: scanned('ZSCAN', (flat) =>
    pairsOf(flat).map(([member, score]) => [member, score.endsWith('inf') ? score : Number(score)]),
  ),
  async *stream(server, key) {
    for (let from = '-'; ;) {
      const entries = await server.ask<[string, Bytes[]][]>('XRANGE', key, from, '+', ...COUNT_OPTION);
      yield entries;
      const [time, sequence] = entries[ELEMENTS_PER_READ - 1]?.[0].split('-') ?? [];
      if (sequence === undefined) break;
      from = `${time}-${BigInt(sequence) + 1n}`;
    }
    const groups = (await server.ask<Reply[][]>('XINFO', 'GROUPS', key)).map((flat) => new Map(pairsOf(flat)));
    yield groups.map((group) => ['name', 'pending', 'last-delivered-id'].map((field) => group.get(field) ?? null));
  },
};

function ranged(command: string, size: number): Read {
  return async function* (server, key) {
    for (let from = 0; ; from += size) {
      const part = await server.ask<Bytes | Bytes[]>(command, key, String(from), String(from + size - 1));
      yield [[from, part]];
      if (part.length < size) return;
    }
  };
}

function scanned(command: string, elementsIn: (flat: Bytes[]) => Reply[]): Read {
  return async function* (server, key) {
    let cursor = '0';
    do {
      const [next, flat] = await server.ask<[string, Bytes[]]>(command, key, cursor, ...COUNT_OPTION);
      yield elementsIn(flat);
      cursor = next;
    } while (cursor !== '0');
  };
}

/**
 * Reads a value whose type has no entry in `READ`, such as a module's type. It uses `DUMP`, the only command that can
 * read any type.
 */
async function* dumped(server: ByteClient, key: Buffer): ReturnType<Read> {
  yield [(await server.ask<Bytes | null>('DUMP', key))?.slice(0, -PAYLOAD_FOOTER_BYTES) ?? null];
}

export function pairsOf<T>(flat: readonly T[]): [T, T][] {
  return flat.flatMap((first, index): [T, T][] => (index % 2 ? [] : [[first, flat[index + 1] as T]]));
}
