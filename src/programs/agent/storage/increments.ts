// Tells a torn tail from other damage in the incremental files of an AOF. `redis-check-aof --fix` cannot: it truncates a
// file at the first error, wherever that is, and discards the rest. It is also not in the agent's image.

import { constants } from 'node:fs';
import { watch } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { readText } from '../common/files.js';
import type { FilePosition, Repair } from '../protocol/position.js';
import { type ByteRange, readChunks, readManifest, sizeWithoutZeros } from './append-only.js';
import { formatChecked, parseChecked } from './durable-files.js';
import { disk } from './file-system.js';
import { findBytes, type ScanResult, StampScanner } from './stamps.js';

/** Every command contains these bytes, so invalid bytes that are not followed by them hide no later command. */
const ARGUMENT_START = Buffer.from('\r\n$');

/** The condition of one incremental file. */
export interface CheckedIncrement {
  readonly name: string;
  readonly size: number;
  /** The ranges that hold complete commands. The first begins at 0, and each other begins at a stamp after damage. */
  readonly readable: readonly ByteRange[];
  /** The end of the last readable range. */
  readonly end: number;
  /** Whether unreadable bytes are followed by more commands. */
  readonly hasGap: boolean;
  /** Whether the file differs from its checksum, although it still has the recorded size. */
  readonly isAltered: boolean;
  /** The number of bytes that the file has provably lost at its end. */
  readonly lostBytes: number;
}

export interface CheckedIncrements extends Pick<StampScanner, 'stampedWritesEnd' | 'isIdle' | 'unstampedSeconds'> {
  readonly files: readonly CheckedIncrement[];
  /** The end of the last complete command. After damage, it is exact only if a stamp follows the damage. */
  readonly position: FilePosition;
  /** The damage that cannot be repaired without losing later writes. */
  readonly fault?: string;
  readonly repair?: Repair;
}

/**
 * Reads the incremental files of an AOF, and changes nothing.
 * @param id the ID of the data set. Only stamps with this ID count.
 */
export async function checkIncrements(
  folder: string,
  names: readonly string[],
  id: string | undefined,
): Promise<CheckedIncrements> {
  const checksums = readChecksums(folder);
  const scanner = new StampScanner(id);
  const files: CheckedIncrement[] = [];
  let fault: string | undefined;
  for (const name of names) {
    const file = await checkIncrement(scanner, folder, name, checksums[name]);
    // A rewrite starts a new file, so a power failure can also tear the file before an empty one.
    const torn = file.end > 0 ? files.find(isTorn) : undefined;
    if (torn) fault ??= `${torn.name} is truncated, although ${name} has later writes`;
    if (file.hasGap) fault ??= `${name} is corrupt after byte ${file.readable[0]?.end} of ${file.size}`;
    if (file.isAltered) fault ??= `${name} does not match its checksum`;
    files.push(file);
  }
  const hasLostWrites = files.some(({ lostBytes }) => lostBytes > 0);
  const repair = hasLostWrites ? 'shortened' : files.some(isTorn) ? 'torn' : undefined;
  const { position, stampedWritesEnd, isIdle, unstampedSeconds } = scanner;
  return { files, position, stampedWritesEnd, isIdle, unstampedSeconds, fault, repair };
}

function isTorn({ end, size, lostBytes }: CheckedIncrement): boolean {
  return end < size || lostBytes > 0;
}

async function checkIncrement(
  scanner: StampScanner,
  folder: string,
  name: string,
  checksum: Checksum = { size: 0, crc: 0 },
): Promise<CheckedIncrement> {
  const path = join(folder, name);
  const { size } = await disk.stat(path);
  const contentEnd = await sizeWithoutZeros(path);
  const readable: ByteRange[] = [];
  let hasGap = false;
  let end = 0;
  /** The offset at which the file's original content ends, if the damage is only in its tail. */
  let tailStart = contentEnd;
  for (let start: number | undefined = 0; start !== undefined;) {
    const result: ScanResult = await scanner.scan(path, { start, end: contentEnd });
    end = result.end;
    readable.push({ start, end });
    if (end === contentEnd) break;
    // A corrupt length makes the rest of the file look like one truncated value, so that case needs the search too.
    start = await scanner.findStamp(path, { start: result.lastCommand + 1, end: contentEnd });
    const rest = { start: result.invalidAt ?? contentEnd, end: contentEnd };
    if (start === undefined && (await findBytes(path, rest, ARGUMENT_START)) === undefined) tailStart = rest.start;
    else {
      hasGap = true;
      scanner.skip(contentEnd - end);
    }
  }
  const isUnchanged = size >= checksum.size && (await crcOf(path, { start: 0, end: checksum.size })) === checksum.crc;
  const isTailLost = !isUnchanged && tailStart < checksum.size;
  const isAltered = !isUnchanged && !isTailLost;
  if (isAltered && !hasGap && end < size) scanner.skip(size - end);
  return { name, size, readable, end, hasGap, isAltered, lostBytes: isTailLost ? checksum.size - end : 0 };
}

// The engine writes no checksum into an incremental AOF file. It loads a file that has lost its last commands, or has a
// changed value, without an error. The agent therefore records each file's size and checksum as the file grows.

export const CHECKSUMS_FILE = 'checksums.json';

/** The shortest interval between two updates. The writes of this last interval are not covered. */
const UPDATE_INTERVAL_MS = 100;
/** The longest wait for a change notification, in case one was missed. */
const IDLE_INTERVAL_MS = 60_000;
/** The polling interval if inotify is unavailable. */
const FALLBACK_INTERVAL_MS = 1000;

/** The CRC-32 of the first `size` bytes of a file. */
export interface Checksum {
  readonly size: number;
  readonly crc: number;
}

/** Checksums by file name. */
export type Checksums = Readonly<Record<string, Checksum | undefined>>;

/** Returns the recorded checksums of the AOF in `folder`. There are none if their own file is missing or damaged. */
export function readChecksums(folder: string): Checksums {
  return (parseChecked(readText(join(folder, CHECKSUMS_FILE))) ?? {}) as Checksums;
}

/** @param previous the CRC-32 of the bytes before the range */
async function crcOf(path: string, range: ByteRange, previous = 0): Promise<number> {
  let crc = previous;
  for await (const chunk of readChunks(path, range)) crc = crc32(chunk, crc);
  return crc;
}

/**
 * Keeps the checksums of the AOF in `folder` up to date, until `signal` is aborted. Never rejects.
 *
 * The checksums are not flushed to disk. After a power failure they are older than the AOF, and cover less of it.
 */
export async function recordChecksums(folder: string, signal: AbortSignal): Promise<void> {
  let recorded = readChecksums(folder);
  while (!signal.aborted) {
    // The watch begins before the update, so that it misses no write.
    const changed = nextChange(folder, signal);
    // A rewrite may delete a file at any time, and the volume may be full. The next update catches up.
    recorded = await update(folder, recorded).catch(() => recorded);
    await Promise.all([changed, sleep(UPDATE_INTERVAL_MS, undefined, { signal, ref: false }).catch(() => {})]);
  }
}

async function update(folder: string, recorded: Checksums): Promise<Checksums> {
  const next: Record<string, Checksum> = {};
  let hasGrown = false;
  for (const name of (await readManifest(folder))?.increments ?? []) {
    const path = join(folder, name);
    const before = recorded[name] ?? { size: 0, crc: 0 };
    const { size } = await disk.stat(path);
    hasGrown ||= size > before.size;
    // A file that has shrunk keeps its checksum, which is the evidence of the loss.
    next[name] =
      size > before.size ? { size, crc: await crcOf(path, { start: before.size, end: size }, before.crc) } : before;
  }
  if (!hasGrown) return recorded;
  // The file is overwritten in place, because ext4 flushes a file that replaces another by a rename or a truncation.
  const file = await disk.open(join(folder, CHECKSUMS_FILE), constants.O_WRONLY | constants.O_CREAT, 0o660);
  try {
    await file.writeFile(formatChecked(next).padEnd((await file.stat()).size));
  } finally {
    await file.close();
  }
  return next;
}

async function nextChange(folder: string, stop: AbortSignal): Promise<void> {
  const idle = new AbortController();
  const abort = () => idle.abort();
  const timer = setTimeout(abort, IDLE_INTERVAL_MS).unref();
  stop.addEventListener('abort', abort);
  const { signal } = idle;
  try {
    for await (const { filename } of watch(folder, { signal, persistent: false }))
      if (filename !== CHECKSUMS_FILE) break;
  } catch {
    await sleep(FALLBACK_INTERVAL_MS, undefined, { signal, ref: false }).catch(() => {});
  }
  clearTimeout(timer);
  stop.removeEventListener('abort', abort);
}
