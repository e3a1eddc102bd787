// A read-only topology cannot write stamps. Each agent instead notes the replication offset at which its server's AOF had a
// certain size. After a restart, the growth of the AOF since that note gives an estimate of the data's position.

import { constants } from 'node:fs';
import { basename, join } from 'node:path';
import type { ReceivedPosition } from '../protocol/position.js';
import type { CheckedData } from './data-files.js';
import { formatChecked, parseChecked, setFlagFile, syncDirectory } from './durable-files.js';
import { disk, readIfExists } from './file-system.js';

const NOTE_FILE = 'redis.received';
/** The note is overwritten in place, and a disk writes one sector either completely or not at all. */
const NOTE_BYTES = 512;

export interface ReceivedNote extends Omit<ReceivedPosition, 'bounds' | 'sourceMark'> {
  /** The name of the AOF's base file, and the size of all its files in bytes, at the time of `offset`. */
  readonly base: string;
  readonly size: number;
  /** The ID in the active site's stamps. Undefined unless the topology is a standby. */
  readonly markId?: string;
}

export function readReceivedNote(dataDir: string): ReceivedNote | undefined {
  return parseChecked(readIfExists(join(dataDir, NOTE_FILE))) as ReceivedNote | undefined;
}

/** @param isNew whether the note names other data than the last one. A note that only refines the offset is not flushed. */
export async function writeReceivedNote(dataDir: string, note: ReceivedNote, isNew: boolean): Promise<void> {
  const file = await disk.open(join(dataDir, NOTE_FILE), constants.O_WRONLY | constants.O_CREAT, 0o660);
  try {
    await file.writeFile(formatChecked(note).padEnd(NOTE_BYTES));
    if (isNew) await file.sync();
  } finally {
    await file.close();
  }
  if (isNew) await syncDirectory(dataDir);
}

export async function removeReceivedNote(dataDir: string): Promise<void> {
  if (disk.existsSync(join(dataDir, NOTE_FILE))) await setFlagFile(join(dataDir, NOTE_FILE), false);
}

/** Returns the position of an AOF with received data, or undefined if the volume has no note. */
export async function receivedPosition(dataDir: string, files: CheckedData): Promise<ReceivedPosition | undefined> {
  const note = readReceivedNote(dataDir);
  if (!note || !files.base || files.increments.length === 0) return undefined;
  const { base, size, epoch, id, offset, since } = note;
  const position = { epoch, id, offset, since };
  if (basename(files.base) !== base) return { ...position, bounds: { min: position.offset } };
  const currentSize = files.increments.reduce((sum, { end }) => sum + end, (await disk.stat(files.base)).size);
  if (currentSize === size) return position;
  // The offset also grows with Pub/Sub messages, which are not in the AOF, and the AOF has entries of its own.
  const bounds = currentSize > size ? { min: position.offset } : { min: 0, max: position.offset };
  return { ...position, offset: position.offset + currentSize - size, bounds };
}
