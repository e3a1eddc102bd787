// Tells a torn tail from other damage in the incremental files of an AOF. `redis-check-aof --fix` cannot: it truncates a
// file at the first error, wherever that is, and discards the rest. It is also not in the agent's image.

import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { FilePosition, Repair } from '../protocol/position.js';
import { type ByteRange, sizeWithoutZeros } from './append-only.js';
import { type Checksum, crcOf, readChecksums } from './checksums.js';
import { findBytes, MarkScanner, type ScanResult } from './marks.js';

/** Every command contains these bytes, so invalid bytes that are not followed by them hide no later command. */
const ARGUMENT_START = Buffer.from('\r\n$');

/** The condition of one incremental file. */
export interface CheckedIncrement {
  readonly name: string;
  readonly size: number;
  /** The ranges that hold complete commands. The first begins at 0, and each other begins at a mark after damage. */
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

export interface CheckedIncrements {
  readonly files: readonly CheckedIncrement[];
  /** The end of the last complete command. After damage, it is exact only if a mark follows the damage. */
  readonly position: FilePosition;
  /** The damage that cannot be repaired without losing later writes. */
  readonly fault?: string;
  readonly repair?: Repair;
}

/**
 * Reads the incremental files of an AOF, and changes nothing.
 * @param id the ID of the data set. Only marks with this ID count.
 */
export async function checkIncrements(
  folder: string,
  names: readonly string[],
  id: string | undefined,
): Promise<CheckedIncrements> {
  const checksums = readChecksums(folder);
  const scanner = new MarkScanner(id);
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
  return { files, position: scanner.position, fault, repair };
}

function isTorn({ end, size, lostBytes }: CheckedIncrement): boolean {
  return end < size || lostBytes > 0;
}

async function checkIncrement(
  scanner: MarkScanner,
  folder: string,
  name: string,
  checksum: Checksum = { size: 0, crc: 0 },
): Promise<CheckedIncrement> {
  const path = join(folder, name);
  const { size } = await stat(path);
  const contentEnd = await sizeWithoutZeros(path);
  const readable: ByteRange[] = [];
  let hasGap = false;
  let end = 0;
  /** The offset at which the file's original content ends, if the damage is only in its tail. */
  let tailStart = contentEnd;
  for (let start: number | undefined = 0; start !== undefined; ) {
    const result: ScanResult = await scanner.scan(path, { start, end: contentEnd });
    end = result.end;
    readable.push({ start, end });
    if (end === contentEnd) break;
    // A corrupt length makes the rest of the file look like one truncated value, so that case needs the search too.
    start = await scanner.findMark(path, { start: result.lastCommand + 1, end: contentEnd });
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
