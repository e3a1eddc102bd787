import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';

const SMALL_VALUE_BYTES = 500;
/** About as many small values as a server of 256Mi can hold. */
const SMALL_KEYS = 270_000;
/** More than the `maxmemory` of a server of 256Mi, so that the large values replace every key that is not hot. */
const LARGE_TOTAL_BYTES = 250e6;
const BATCH_KEYS = 10;
/**
 * Writes values of `ARGV[2]` bytes under new keys with the prefix `ARGV[1]`. It ignores errors, because redis-benchmark
 * would exit at the first one, and Redis 8.8 returns a few OOM errors even with `allkeys-lru`.
 */
const WRITE_SCRIPT = `local value = string.rep('x', ARGV[2])
  local last = redis.pcall('INCRBY', ARGV[1], ${BATCH_KEYS})
  if type(last) ~= 'number' then return end
  for i = last - ${BATCH_KEYS - 1}, last do redis.pcall('SET', ARGV[1] .. ':' .. i, value) end`;
const TOUCH_RANGE_KEYS = 5000;
/**
 * Touches every tenth key of the next range of small keys, with the offset `ARGV[1]`. One script for all keys can exceed
 * `busy-reply-threshold` on a busy machine, and redis-benchmark would exit at the first BUSY error.
 * Without `allow-oom`, a full server could reject the counter's update, and the keys would not be read.
 */
const TOUCH_SCRIPT = `#!lua flags=allow-oom
  local start = redis.call('INCRBY', 'touched', ${TOUCH_RANGE_KEYS}) % ${SMALL_KEYS}
  for i = start + ARGV[1], start + ${TOUCH_RANGE_KEYS - 1}, 10 do redis.call('TOUCH', 'small:' .. i) end`;

export interface Growth {
  /** How many times larger the new values are. */
  readonly factor: number;
  /** Whether a tenth of the old keys is still read. Those keys keep nearly all of the old pages in use. */
  readonly hasHotKeys: boolean;
}

export const GROWTHS: readonly Growth[] = [2, 10].flatMap((factor) =>
  [false, true].map((hasHotKeys) => ({ factor, hasHotKeys })),
);

/** Runs `redis-cli` or `redis-benchmark` against the master, and rejects if it fails. */
type RunClient = (program: 'cli' | 'benchmark', args: string[]) => Promise<unknown>;

export function localClient({ endpoints }: Rehearsal, master: string) {
  const { user, password } = endpoints.adminOf(master);
  const login = ['-h', endpoints.addressOf(master), '--user', user, '-a', password];
  return (program: string, args: string[]) => promisify(execFile)(`redis-${program}`, [...login, ...args]);
}

/** Fills a cache of 256Mi with small values, and then writes larger values under new keys, as fast as it can. */
export async function growValues(run: RunClient, { factor, hasHotKeys }: Growth): Promise<void> {
  const write = (prefix: string, count: number, bytes: number) =>
    run('benchmark', [
      ...`--csv -c 4 -P 4 -n ${count / BATCH_KEYS} EVAL`.split(' '),
      WRITE_SCRIPT,
      '0',
      prefix,
      `${bytes}`,
    ]);
  await write('small', SMALL_KEYS, SMALL_VALUE_BYTES);
  // In a real cache, the order of use differs from the order in memory, so evictions leave few pages empty.
  for (let part = 0; part < 10; part++) await touchTenth(run, part);
  let isWriting = true;
  const readHotKeys = async () => {
    while (hasHotKeys && isWriting) await Promise.all([touchTenth(run, 0), sleep(500)]);
  };
  const bytes = factor * SMALL_VALUE_BYTES;
  const writing = write('large', LARGE_TOTAL_BYTES / bytes, bytes).finally(() => {
    isWriting = false;
  });
  await Promise.all([writing, readHotKeys()]);
}

/** Marks every tenth small key as recently used, beginning with the key `first`. */
function touchTenth(run: RunClient, first: number): Promise<unknown> {
  return run('cli', ['-r', `${SMALL_KEYS / TOUCH_RANGE_KEYS}`, 'EVAL', TOUCH_SCRIPT, '0', `${first}`]);
}
