import { basename, join } from 'node:path';
import {
  type CopyPosition,
  type CopySummary,
  type LaterWrites,
  SET_OVERHEAD_BYTES,
} from '../../../contract/recovery.js';
import { MANIFEST } from '../../../redis/aof-manifest.js';
import { TailChecksum } from '../../replication/rdb/checksum.js';
import { CHECKSUM_BYTES, emptyDump, MalformedData, OPCODE } from '../../replication/rdb/format.js';
import { findReadablePart } from '../../replication/rdb/records.js';
import { type ByteRange, formatManifest, readChunks, sizeWithoutZeros } from './append-only.js';
import { checkData, type DataSource } from './data-files.js';
import { replaceFileOnDisk } from './durable-files.js';
import { disk } from './file-system.js';
import type { CheckedIncrement } from './increments.js';
import { countLaterWrites, type IncrementPart } from './later-writes.js';
import { BEFORE_STAMP, MULTI } from './stamps.js';
import { FIRST_BASE, FIRST_INCREMENT } from './volume.js';

/** A piece of a salvaged file: a range of a damaged file, or bytes that make such ranges loadable. */
type Piece = (ByteRange & { readonly path: string }) | Buffer;

interface SalvagedFile {
  readonly pieces: readonly Piece[];
  /** One line for each finding, which names the data that is missing. */
  readonly report: readonly string[];
  /** The estimated size of the writes that are missing, in bytes. Undefined if it is unknown. */
  readonly unreadableBytes?: number;
}

/** The readable parts of damaged data files. */
export interface SalvagePlan
  extends Pick<SalvagedFile, 'report' | 'unreadableBytes'>,
    Pick<CopySummary, 'idleFrom' | 'hasAllCommands'> {
  readonly isDamaged: boolean;
  /** Measures the writes that follow the end of each other copy. */
  writesAfter(ends: readonly CopyPosition[]): Promise<LaterWrites[]>;
  /** Writes the parts to `folder` as an AOF. The damaged files stay as they are. */
  write(folder: string): Promise<void>;
}

/**
 * Finds the parts of damaged data files that a server can load. After damage, they resume only at a stamp with the random
 * `id`. Any other bytes there may be a client's value, which the server would run as commands with all permissions.
 * @param id the ID of the data set. Without an ID, a client could forge a stamp, so nothing after the damage is used.
 * @param stopsAtDamage whether to drop the writes after the first damage, so that the data is as it was at one moment
 */
export async function planSalvage(
  source: DataSource,
  id: string | undefined,
  stopsAtDamage: boolean,
): Promise<SalvagePlan> {
  const { base, increments, position, fault, isIdle, stampedWritesEnd } = await checkData(source, '', id);
  const snapshot = await salvageBase(base);
  const commands = salvageIncrements(source.path, increments, stopsAtDamage || id === undefined);
  const report = [
    ...(fault === undefined ? [] : [`Damage: ${fault}.`]),
    ...snapshot.report,
    ...commands.report,
    position.epoch > 0
      ? `The files end at epoch ${position.epoch}, offset ${position.offset}, plus ${position.bytes} bytes.`
      : 'The files do not show how up to date they are.',
  ];
  const manifest = formatManifest({ base: FIRST_BASE, increments: [FIRST_INCREMENT] });
  return {
    report,
    unreadableBytes:
      snapshot.unreadableBytes === undefined ? undefined : snapshot.unreadableBytes + (commands.unreadableBytes ?? 0),
    hasAllCommands: commands.unreadableBytes === 0 && !increments.some(({ isAltered }) => isAltered),
    idleFrom: isIdle ? stampedWritesEnd : undefined,
    isDamaged: fault !== undefined || !snapshot.isIntact,
    writesAfter: (ends) => countLaterWrites(commands.parts, id, ends),
    async write(folder) {
      await replaceFileOnDisk(join(folder, FIRST_BASE), contentOf(snapshot));
      await replaceFileOnDisk(join(folder, FIRST_INCREMENT), contentOf(commands));
      await replaceFileOnDisk(join(folder, MANIFEST), manifest);
    },
  };
}

async function* contentOf({ pieces }: SalvagedFile): AsyncGenerator<Buffer> {
  for (const piece of pieces) yield* Buffer.isBuffer(piece) ? [piece] : readChunks(piece.path, piece);
}

async function salvageBase(path: string | undefined): Promise<SalvagedFile & { readonly isIntact?: boolean }> {
  if (path === undefined)
    return { pieces: emptyDump(), report: ['MISSING: the base file, with every key from before the last rewrite.'] };
  const name = basename(path);
  const { size } = await disk.stat(path);
  if (await matchesChecksum(path, size))
    return {
      pieces: [{ path, start: 0, end: size }],
      report: [`${name}: intact.`],
      isIntact: true,
      unreadableBytes: 0,
    };
  const content = readChunks(path, { start: 0, end: await sizeWithoutZeros(path) });
  const { end, keys, announcedKeys, isWholeDump } = await findReadablePart(content, size);
  if (keys === 0) return { pieces: emptyDump(), report: [`${name}: MISSING: all keys.`] };
  // A checksum of zero turns the server's check off.
  const trailer = Buffer.concat([Buffer.of(OPCODE.end), Buffer.alloc(CHECKSUM_BYTES)]);
  const finding = isWholeDump
    ? `all ${keys} keys are readable. ALTERED: the checksum does not match, so at least one key or value is wrong.`
    : `${keys} keys are readable. MISSING: ${announcedKeys - keys} keys, and all databases after byte ${end}.`;
  // A truncated file does not show its original size.
  const unreadableBytes = Math.max(
    size - end - trailer.length,
    Math.round((announcedKeys - keys) * (end / keys + SET_OVERHEAD_BYTES)),
    0,
  );
  return { pieces: [{ path, start: 0, end }, trailer], report: [`${name}: ${finding}`], unreadableBytes };
}

async function matchesChecksum(path: string, size: number): Promise<boolean> {
  const checksum = new TailChecksum(Buffer.alloc(CHECKSUM_BYTES));
  for await (const chunk of readChunks(path, { start: 0, end: size })) checksum.add(chunk);
  try {
    checksum.check();
    return true;
  } catch (error) {
    if (error instanceof MalformedData) return false;
    throw error;
  }
}

function salvageIncrements(
  folder: string,
  files: readonly CheckedIncrement[],
  stopsAtDamage: boolean,
): SalvagedFile & { readonly parts: readonly IncrementPart[] } {
  const pieces: Piece[] = [];
  const parts: IncrementPart[] = [];
  const report: string[] = [];
  let isStopped = false;
  let unreadableBytes = 0;
  for (const { name, size, readable, hasGap, isAltered, lostBytes, end } of files) {
    const path = join(folder, name);
    const wanted = stopsAtDamage ? readable.slice(0, 1) : readable;
    const ranges: ByteRange[] = isStopped ? [] : wanted.filter((range) => range.start < range.end);
    for (const range of ranges) pieces.push(...(range.start > 0 ? [BEFORE_STAMP] : []), { path, ...range });
    const originalSize = Math.max(size, end + lostBytes);
    const gaps = [{ end: 0 }, ...ranges]
      .map((range, index) => ({ start: range.end, end: ranges[index]?.start ?? originalSize }))
      // The `MULTI` of a stamp is not a write.
      .filter((gap) => gap.start < gap.end && gap.end - gap.start !== MULTI.length);
    parts.push(
      ...[...gaps, ...ranges.map((range) => ({ path, ...range }))].sort((one, other) => one.start - other.start),
    );
    unreadableBytes += gaps.reduce((sum, gap) => sum + gap.end - gap.start, 0);
    for (const gap of gaps)
      report.push(`${name}: MISSING: the writes in bytes ${gap.start} to ${gap.end} of ${originalSize}.`);
    if (isAltered && !hasGap)
      report.push(`${name}: ALTERED: the checksum does not match, so at least one write is wrong.`);
    else if (gaps.length === 0) report.push(`${name}: intact.`);
    isStopped ||= stopsAtDamage && gaps.length > 0;
  }
  return { pieces, parts, report, unreadableBytes };
}
