import { setTimeout as sleep } from 'node:timers/promises';
import type { KeyScan } from '../../../contract/evidence.js';
import { type Info, numberIn, pairsIn } from '../../../redis/info.js';
import type { Reply } from '../../../redis/outcome.js';

/** Sends a command. Rejects unless there is a reply. */
export type Send = (...command: string[]) => Promise<Reply>;

/** The keys per `SCAN`. Measuring that many blocks the replica for less than a millisecond. */
const BATCH_KEYS = 200;
const REPORTED_ENTRIES = 5;
/** The most patterns that are tracked. Further keys count as `*`. */
const MAX_PATTERNS = 1000;
const MAX_NAME_LENGTH = 120;

/**
 * Measures the memory of keys as `redis-cli --memkeys` does, but stops at a deadline, and is idle for half of the time.
 * `SCAN` visits keys in hash order, so a partial scan is a random sample. Keys whose names are not UTF-8 are skipped.
 */
export async function scanKeys(send: Send, info: Info, durationMs: number): Promise<KeyScan> {
  const databases = [...info].flatMap(([name, value]) =>
    /^db\d+$/.test(name) ? [{ db: Number(name.slice(2)), keys: numberIn(pairsIn(value), 'keys', 0) }] : [],
  );
  const tally = new KeyTally();
  const end = performance.now() + durationMs;
  let isComplete = true;
  // Small databases come first, and leave their unused time to the others.
  for (const [index, { db }] of databases.sort((a, b) => a.keys - b.keys).entries()) {
    const deadline = performance.now() + (end - performance.now()) / (databases.length - index);
    await send('SELECT', String(db));
    let cursor = '0';
    do {
      const began = performance.now();
      const [next, names] = (await send('SCAN', cursor, 'COUNT', String(BATCH_KEYS))) as [string, string[]];
      const sizes = await Promise.all(names.map((name) => send('MEMORY', 'USAGE', name)));
      for (const [i, name] of names.entries()) tally.add(db, name, sizes[i]);
      cursor = next;
      await sleep(performance.now() - began);
    } while (cursor !== '0' && performance.now() < deadline);
    isComplete &&= cursor === '0';
  }
  return { ...tally.result, total: databases.reduce((sum, { keys }) => sum + keys, 0), isComplete };
}

export function shortName(key: string): string {
  return key.length > MAX_NAME_LENGTH ? `${key.slice(0, MAX_NAME_LENGTH)}…` : key;
}

/** Returns a key's first two segments, up to the first one that looks like an ID: `user:17:cart` gives `user:*`. */
function patternOf(key: string): string {
  return `${/^(?:[A-Za-z_{}-]{1,32}[:./|]){1,2}/.exec(key)?.[0] ?? ''}*`;
}

class KeyTally {
  private largest: KeyScan['largest'][number][] = [];
  private readonly patterns = new Map<string, { name: string; keys: number; bytes: number }>();

  /** @param bytes the reply to `MEMORY USAGE`, which is null if the key no longer exists */
  add(db: number, key: string, bytes: Reply | undefined): void {
    if (typeof bytes !== 'number') return;
    const pattern = patternOf(key);
    const name = this.patterns.size < MAX_PATTERNS || this.patterns.has(pattern) ? pattern : '*';
    const { keys = 0, bytes: sum = 0 } = this.patterns.get(name) ?? {};
    this.patterns.set(name, { name, keys: keys + 1, bytes: sum + bytes });
    if (bytes <= (this.largest[REPORTED_ENTRIES - 1]?.bytes ?? 0)) return;
    // SCAN can return a key twice.
    const others = this.largest.filter((other) => other.db !== db || other.name !== shortName(key));
    this.largest = biggest([...others, { db, name: shortName(key), bytes }]);
  }

  get result(): Omit<KeyScan, 'total' | 'isComplete'> {
    const patterns = [...this.patterns.values()];
    return {
      measured: patterns.reduce((sum, { keys }) => sum + keys, 0),
      bytes: patterns.reduce((sum, { bytes }) => sum + bytes, 0),
      largest: this.largest,
      patterns: biggest(patterns),
    };
  }
}

/** Returns the few entries with the most bytes, largest first. */
export function biggest<T extends { readonly bytes: number }>(entries: T[]): T[] {
  return entries.sort((a, b) => b.bytes - a.bytes).slice(0, REPORTED_ENTRIES);
}
