import type { Endpoint } from '../../redis/endpoint.js';
import { ByteClient, type Bytes, bufferOf } from './byte-client.js';
import { digestOf } from './digest.js';
import { expiryAt } from './expiry.js';
import { isOwnKey } from './marker.js';

/** So many keys, drawn at random from each side, or all of them. */
export type Extent = number | 'all';

export const DEFAULT_SAMPLE = 200;

/** Keys that are read at the same time. */
const AT_ONCE = 50;
/** A key that goes back and forth, as a lock does, may seem to be at rest in one look. */
const LOOKS = 8;
/** More than that tell nothing new. */
const MAX_DIFFERENT = 100;
const EXPIRY_TOLERANCE_MS = 1000;

export interface CompareProps {
  /** The master that takes writes. */
  readonly leader: Endpoint;
  /** The master that follows it. */
  readonly copy: Endpoint;
  readonly extent: Extent;
  /** Resolves when what was written until now has come over. */
  caughtUp(): Promise<void>;
}

/** What a comparison came to. */
export interface Comparison {
  same: number;
  /** Keys that were written to while they were read, and could not be judged. */
  changing: number;
  /** A sentence for each key that differs; the comparison ends at about MAX_DIFFERENT of them. */
  readonly different: string[];
}

interface Seen {
  readonly type: string;
  readonly digest: bigint;
  readonly expiresAt: number;
}

type Look = (key: Bytes) => Promise<Seen>;

/** Compares both sides by key, type, whole value and time to live, in all databases, while applications write. */
export async function compare(props: CompareProps): Promise<Comparison> {
  const [leader, copy] = [new ByteClient(props.leader), new ByteClient(props.copy)];
  const result: Comparison = { same: 0, changing: 0, different: [] };
  try {
    const looks = [await lookAt(leader), await lookAt(copy)] as const;
    for (const side of [leader, copy]) {
      for await (const { database, keys } of chosen(side, props.extent)) {
        await Promise.all([leader.select(database), copy.select(database)]);
        const left = side === leader ? keys : await leader.missing(keys);
        while (left.length > 0) {
          const some = left.splice(0, AT_ONCE);
          const verdicts = await Promise.all(some.map((key) => judge(key, ...looks, props.caughtUp)));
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
    leader.close();
    copy.close();
  }
}

export function describeComparison({ same, changing, different }: Comparison, extent: Extent): string {
  if (different.length > 0) {
    return `${different.length} of ${same + different.length} keys differ: ${different.slice(0, 5).join('; ')}`;
  }
  const which = extent === 'all' ? `all ${same} keys` : `${same} keys, drawn at random,`;
  const unjudged = changing > 0 ? `; ${changing} more were being written, and could not be compared` : '';
  return `${which} are the same on both sides${unjudged}`;
}

async function* chosen(server: ByteClient, extent: Extent): AsyncGenerator<{ database: number; keys: Bytes[] }> {
  const databases = await server.databases();
  const total = [...databases.values()].reduce((sum, keys) => sum + keys, 0);
  for (const [database, size] of databases) {
    const isAll = extent === 'all' || extent >= total;
    const pages = isAll ? server.scan(database) : drawn(server, database, Math.ceil((extent * size) / total));
    for await (const keys of pages) yield { database, keys };
  }
}

/** A key that is drawn twice is given once. */
async function* drawn(server: ByteClient, database: number, count: number): AsyncGenerator<Bytes[]> {
  const seen = new Set<Bytes>();
  await server.select(database);
  for (let left = count; left > 0; left -= AT_ONCE) {
    const draws = Array.from({ length: Math.min(left, AT_ONCE) }, () => server.ask<Bytes | null>('RANDOMKEY'));
    const keys = [...new Set(await Promise.all(draws))].filter(
      (key): key is Bytes => key !== null && !seen.has(key) && !isOwnKey(bufferOf(key)),
    );
    for (const key of keys) seen.add(key);
    yield keys;
  }
}

async function lookAt(server: ByteClient): Promise<Look> {
  const expiry = await expiryAt(server);
  return async (name) => {
    const key = bufferOf(name);
    const [type, expiresAt] = await Promise.all([server.ask<string>('TYPE', key), expiry(key)]);
    const digest = await digestOf(server, key, type).catch((error: Error) => {
      // It was replaced meanwhile, which the next look shows.
      if (/WRONGTYPE|no such key/.test(error.message)) return -1n;
      throw error;
    });
    return { type, digest, expiresAt };
  };
}

/** A key differs only where the leader's stays as it is, and the copy's is another although all has come over. */
async function judge(key: Bytes, atLeader: Look, atCopy: Look, caughtUp: () => Promise<void>) {
  let first: Seen | undefined;
  for (let look = 1; ; look++) {
    const [original, copied] = await Promise.all([atLeader(key), atCopy(key)]);
    first ??= original;
    const difference = differenceOf(original, copied);
    if (difference === undefined) return 'same';
    if (differenceOf(first, original) !== undefined) return 'changing';
    if (look === LOOKS) return difference;
    await caughtUp();
  }
}

function differenceOf(original: Seen, copied: Seen) {
  if (original.type !== copied.type) {
    if (copied.type === 'none') return 'is missing in the copy';
    return original.type === 'none' ? 'is in the copy only' : 'has another type';
  }
  if (original.digest !== copied.digest) return 'has another value';
  return Math.abs(original.expiresAt - copied.expiresAt) > EXPIRY_TOLERANCE_MS ? 'has another time to live' : undefined;
}

/** As redis-cli shows a key, and takes it. */
function quoted(key: Bytes): string {
  return `"${key.replace(/[^ -~]|["\\]/g, (byte) => `\\x${bufferOf(byte).toString('hex')}`)}"`;
}
