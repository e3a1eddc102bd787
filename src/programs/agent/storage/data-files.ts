// Checks the data files of a volume in either persistence format. Nothing in this file writes.

import { basename, join } from 'node:path';
import { AOF_DIR } from '../../../redis/aof-manifest.js';
import { hasUnknownFormats } from '../../replication/engine.js';
import { snapshotFlagPath } from '../config/paths.js';
import type { VolumeData } from '../state/observed-state.js';
import { UNKNOWN_POSITION } from '../state/position.js';
import { listFiles, readAt } from './append-only.js';
import { disk } from './file-system.js';
import { type CheckedIncrement, type CheckedIncrements, checkIncrements } from './increments.js';
import { HEADER_BYTES, parseEngineVersion, readRdbHeader, whyUnreadable } from './rdb-header.js';

export const SNAPSHOT = 'dump.rdb';
/** The byte that marks the end of the data in an RDB file. Only an 8-byte checksum follows it. */
const SNAPSHOT_END = 0xff;
const SNAPSHOT_TAIL = 9;

/** The location of a data set: an AOF directory or a snapshot file. */
export interface DataSource {
  readonly format: 'append-only' | 'snapshot';
  readonly path: string;
}

export interface CheckedData
  extends Pick<VolumeData, 'position' | 'repair' | 'fault' | 'foreign' | 'snapshot'>,
    Partial<Pick<CheckedIncrements, 'stampedWritesEnd' | 'isIdle' | 'unstampedSeconds'>> {
  /** The path of the snapshot, or of the AOF's base file. */
  readonly base?: string;
  readonly increments: readonly CheckedIncrement[];
}

/**
 * Returns the files that hold the volume's newest data, whichever format is configured. A starting server loads them.
 *
 * A volume often has both formats, because every full sync leaves a `dump.rdb` behind. That file is the newer one only if
 * the last server ran without an AOF.
 */
export async function newestSource(dataDir: string): Promise<DataSource | undefined> {
  const [folder, dump] = [join(dataDir, 'redis', AOF_DIR), join(dataDir, 'redis', SNAPSHOT)];
  const snapshot = disk.existsSync(dump) ? ({ format: 'snapshot', path: dump } as const) : undefined;
  if (snapshot && disk.existsSync(snapshotFlagPath(dataDir))) return snapshot;
  const names = disk.existsSync(folder) ? await disk.readdir(folder) : [];
  return names.some((name) => !name.startsWith('temp-')) ? { format: 'append-only', path: folder } : snapshot;
}

/**
 * Checks whether a server can load the files, and how up to date they are. The checksum of an RDB file is left to the
 * server, which verifies it while it loads the file.
 * @param version the engine's `--version` line
 * @param id the ID of the data set
 * @param hasFailed whether the engine has tried to load these files, and has exited
 */
export async function checkData(
  { format, path }: DataSource,
  version: string,
  id?: string,
  hasFailed = false,
): Promise<CheckedData> {
  if (format === 'snapshot') {
    const { replicationId, offset = 0 } = readRdbHeader(await readAt(path, 0, HEADER_BYTES)) ?? {};
    const snapshot = replicationId ? { replicationId, offset } : undefined;
    // A snapshot has no stamp, so its epoch is unknown.
    const position = { ...UNKNOWN_POSITION, offset };
    return { base: path, increments: [], position, snapshot, ...(await checkBase(path, version, hasFailed)) };
  }
  const listed = await listFiles(path);
  const base = listed.base && join(path, listed.base);
  const { files: increments, ...scanned } = await checkIncrements(path, listed.increments, id);
  // Without a valid manifest, a later file may be missing.
  if (listed.fault) return { base, increments, ...scanned, repair: 'shortened', fault: listed.fault };
  return { base, increments, ...scanned, ...(base && (await checkBase(base, version, hasFailed))) };
}

async function checkBase(
  path: string,
  versionLine: string,
  hasFailed: boolean,
): Promise<Pick<VolumeData, 'fault' | 'foreign'>> {
  const name = basename(path);
  const { size } = await disk.stat(path);
  if (size === 0) return { fault: `${name} is empty` };
  const header = readRdbHeader(await readAt(path, 0, HEADER_BYTES));
  const version = parseEngineVersion(versionLine);
  const foreign = header && version && whyUnreadable(name, header, version, hasFailed);
  if (foreign) return { fault: foreign, foreign: true };
  // A later release may compress its files, or end them differently.
  if (version && hasUnknownFormats(version)) return {};
  if (!header) return name.endsWith('.aof') ? {} : { fault: `${name} is not an RDB file` };
  const [last] = await readAt(path, Math.max(0, size - SNAPSHOT_TAIL), 1);
  return last === SNAPSHOT_END ? {} : { fault: `${name} is truncated` };
}

/** Returns a value that changes whenever one of the files changes. */
export async function fingerprintOf({ format, path }: DataSource): Promise<string> {
  const names =
    format === 'snapshot' ? [''] : (await disk.readdir(path)).filter((name) => name.startsWith('appendonly.'));
  const parts: string[] = [];
  for (const name of names.sort()) {
    // After a rewrite, a running server deletes the superseded files while its manifest stays the same.
    const file = await disk.stat(join(path, name)).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
    });
    if (file) parts.push(`${name}:${file.size}:${Math.floor(file.mtimeMs)}`);
  }
  return parts.join(' ');
}
