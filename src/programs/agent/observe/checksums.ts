// The engine writes no checksum into an incremental AOF file. It loads a file that has lost its last commands, or has a
// changed value, without an error. The agent therefore records each file's size and checksum as the file grows.

import { constants } from 'node:fs';
import { open, stat, watch } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { formatChecked, parseChecked, readText } from '../common/files.js';
import { type ByteRange, readChunks, readManifest } from './append-only.js';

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
export async function crcOf(path: string, range: ByteRange, previous = 0): Promise<number> {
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
    const { size } = await stat(path);
    hasGrown ||= size > before.size;
    // A file that has shrunk keeps its checksum, which is the evidence of the loss.
    next[name] =
      size > before.size ? { size, crc: await crcOf(path, { start: before.size, end: size }, before.crc) } : before;
  }
  if (!hasGrown) return recorded;
  // The file is overwritten in place, because ext4 flushes a file that replaces another by a rename or a truncation.
  const file = await open(join(folder, CHECKSUMS_FILE), constants.O_WRONLY | constants.O_CREAT, 0o660);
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
