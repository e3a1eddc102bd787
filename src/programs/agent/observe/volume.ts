import { access, mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { factPath } from '../config/paths.js';
import type { VolumeData } from '../decide/observed-state.js';
import { NO_DATA, UNKNOWN_POSITION } from '../decide/position.js';
import { AOF_DIR, type AppendOnlyFiles, readAt, readManifest } from './append-only.js';
import { readPosition } from './marks.js';
import { HEADER_BYTES, parseEngineVersion, readRdbHeader, whyUnreadable } from './rdb-header.js';

export interface VolumeInspection {
  readonly data: VolumeData;
  /**
   * A value that changes whenever a data file changes. The agent stores it after a failed load, to detect later whether
   * the files are still the same.
   */
  readonly fingerprint: string;
  /** The leftover temporary files that were removed, each as `NAME(BYTES)`. */
  readonly removed: readonly string[];
}

export interface LoadFailure {
  readonly status: number;
  /**
   * Identifies the data files that failed to load (`VolumeInspection.fingerprint`). Undefined means the current files.
   */
  readonly fingerprint?: string;
}

/**
 * The free space that a server may need to create its first data file. A test file of this size is written before each
 * start.
 */
const MIN_FREE_BYTES = 65_536;
const SNAPSHOT = 'dump.rdb';
/**
 * Matches the temporary files of an interrupted AOF rewrite or full sync. Each can be as large as the dataset, and the
 * engine never removes them.
 */
const LEFTOVER = /^temp-.*\.(rdb|aof|manifest)$/;
/** The byte that marks the end of the data in an RDB file. Only an 8-byte checksum follows it. */
const SNAPSHOT_END = 0xff;
const SNAPSHOT_TAIL = 9;

/** The server's data directory, `DATA_DIR/redis`. */
export class DataDirectory {
  private readonly dir: string;

  constructor(
    private readonly dataDir: string,
    private readonly persistent: boolean,
    /** Whether the data is persisted as RDB snapshots instead of an AOF. */
    private readonly snapshots = false,
  ) {
    this.dir = join(dataDir, 'redis');
  }

  /**
   * Creates the data directory and checks that it is writable.
   * @throws Error if the volume is read-only or full
   */
  async ensureWritable(): Promise<void> {
    await assertWritable(this.dir);
  }

  /**
   * Removes leftover temporary files, and checks whether the data files are complete, readable and up to date.
   * @param version the engine's `--version` line
   * @param incarnationId the ID of the data set. The AOF's offset records (`Mark`) count only if they have this ID.
   */
  async inspect(version: string, failure: LoadFailure | undefined, incarnationId?: string): Promise<VolumeInspection> {
    const removed = await this.removeLeftovers();
    return { ...(await this.read(version, failure, incarnationId)), removed };
  }

  /** Checks the data files like `inspect()`, but changes nothing. The server may be running. */
  async read(
    version: string,
    failure: LoadFailure | undefined,
    incarnationId?: string,
  ): Promise<Pick<VolumeInspection, 'data' | 'fingerprint'>> {
    if (this.snapshots) return this.inspectSnapshot(version, failure);
    const folder = join(this.dir, AOF_DIR);
    const names = (await readdir(folder).catch(() => [])).sort();
    const fingerprint = await fingerprintOf(folder, names);
    const hasFiles = this.persistent && (await hasContent(folder, names));
    if (!hasFiles) return { data: { there: false, position: NO_DATA }, fingerprint };
    const files = await readManifest(folder, names).catch(() => undefined);
    // The `outdated` file names the AOF base file that a full sync was about to replace. If the base file is different
    // now, the synced data has been written.
    const outdatedBase = await readFile(factPath(this.dataDir, 'outdated'), 'utf8').catch(() => undefined);
    const outdated = outdatedBase !== undefined && outdatedBase === (files?.base ?? '');
    const isWritten = outdatedBase !== undefined && !outdated;
    // Files that never held a complete full sync do not count as data. They are still checked, because a server that
    // cannot load them would crash-loop.
    const there = isWritten || !(await exists(factPath(this.dataDir, 'incomplete')));
    const fault = files
      ? await faultOf(folder, files, version, appliesTo(failure, fingerprint) ? failure : undefined)
      : { fault: 'the manifest of the append-only files is missing or unreadable' };
    const position = there && files && !fault ? await readPosition(folder, files, incarnationId) : NO_DATA;
    return { data: { there, position, ...(outdated && { outdated }), ...fault }, fingerprint };
  }

  /**
   * Inspects a volume that uses RDB snapshots. The agent cannot tell how up to date a snapshot is, so the election
   * after a full outage ranks all snapshots equally, and above an empty volume.
   */
  private async inspectSnapshot(
    version: string,
    failure: LoadFailure | undefined,
  ): Promise<Pick<VolumeInspection, 'data' | 'fingerprint'>> {
    const names = [SNAPSHOT];
    const fingerprint = await fingerprintOf(this.dir, names);
    if (!(await hasContent(this.dir, names))) return { data: { there: false, position: NO_DATA }, fingerprint };
    // A full sync that the engine could not load leaves its dump behind, and the server would exit on it at every
    // start.
    const there = !(await exists(join(this.dataDir, 'redis.incomplete')));
    const file = { manifest: SNAPSHOT, base: SNAPSHOT, increments: [] };
    const fault = await faultOf(this.dir, file, version, appliesTo(failure, fingerprint) ? failure : undefined);
    return {
      data: { there, position: there && !fault ? UNKNOWN_POSITION : NO_DATA, ...fault },
      fingerprint,
    };
  }

  /**
   * Renames unreadable data to `*.damaged` and returns the new path. Any earlier `*.damaged` copy is deleted first, to
   * limit the disk space used.
   */
  async setAside(): Promise<string> {
    const data = this.snapshots ? SNAPSHOT : AOF_DIR;
    const damaged = join(this.dir, `${data}.damaged`);
    await rm(damaged, { recursive: true, force: true });
    await rename(join(this.dir, data), damaged);
    await rm(factPath(this.dataDir, 'outdated'), { force: true });
    return damaged;
  }

  /**
   * Undoes `setAside()`: gives the `*.damaged` data its original name, and returns that path.
   *
   * Does nothing and returns undefined if there is no such data, or if the server has written new data since. Data from
   * an unfinished first sync does not count as new data, and is deleted.
   */
  async restoreSetAside(): Promise<string | undefined> {
    const data = join(this.dir, this.snapshots ? SNAPSHOT : AOF_DIR);
    const damaged = `${data}.damaged`;
    if (!(await exists(damaged))) return undefined;
    const isIncomplete = await exists(factPath(this.dataDir, 'incomplete'));
    if ((await exists(data)) && !isIncomplete) return undefined;
    await rm(data, { recursive: true, force: true });
    await rename(damaged, data);
    return data;
  }

  private async removeLeftovers(): Promise<string[]> {
    const removed: string[] = [];
    for (const folder of [this.dir, join(this.dir, AOF_DIR)]) {
      for (const name of await readdir(folder).catch(() => [])) {
        // Even without persistence, the server would load a dump that an earlier full sync left behind.
        const stale = !this.persistent && folder === this.dir && name === SNAPSHOT;
        if (!LEFTOVER.test(name) && !stale) continue;
        const path = join(folder, name);
        const { size } = await stat(path);
        await rm(path, { force: true });
        removed.push(`${name}(${size})`);
      }
    }
    return removed;
  }
}

/**
 * Creates the directory if needed, and writes a test file to it.
 * @throws Error if the directory cannot be created or written
 */
export async function assertWritable(dir: string): Promise<void> {
  const testFile = join(dir, '.room');
  try {
    await mkdir(dir, { recursive: true, mode: 0o700 });
    await writeFile(testFile, Buffer.alloc(MIN_FREE_BYTES));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Error(
      `volume: ${dir} cannot be written by uid ${process.getuid?.()} (${code}), so nothing was started. Check that the volume is writable and not full, and that the pod sets fsGroup`,
    );
  } finally {
    await rm(testFile, { force: true }).catch(() => {});
  }
}

function appliesTo(failure: LoadFailure | undefined, fingerprint: string): boolean {
  return failure !== undefined && (failure.fingerprint ?? fingerprint) === fingerprint;
}

type Damage = Pick<VolumeData, 'fault' | 'foreign'> | undefined;

async function faultOf(
  folder: string,
  files: AppendOnlyFiles,
  versionLine: string,
  failure: LoadFailure | undefined,
): Promise<Damage> {
  const { base, increments, manifest } = files;
  for (const name of base === undefined ? increments : [base, ...increments]) {
    if (!(await exists(join(folder, name)))) return { fault: `${name} is missing, although ${manifest} lists it` };
  }
  const foreign = base && (await foreignFault(folder, base, versionLine));
  if (foreign) return { fault: foreign, foreign: true };
  const truncation = base && (await truncated(folder, base));
  if (truncation) return { fault: truncation };
  if (!failure) return undefined;
  return {
    fault: `the data files could not be loaded (exit status ${failure.status}; see the log of the redis container)`,
  };
}

async function foreignFault(folder: string, base: string, versionLine: string): Promise<string | undefined> {
  const header = readRdbHeader(await readAt(join(folder, base), 0, HEADER_BYTES));
  const version = parseEngineVersion(versionLine);
  return header && version ? whyUnreadable(base, header, version) : undefined;
}

async function truncated(folder: string, base: string): Promise<string | undefined> {
  const path = join(folder, base);
  const { size } = await stat(path);
  if (size === 0) return `${base} is empty`;
  const isSnapshot = readRdbHeader(await readAt(path, 0, HEADER_BYTES)) !== undefined;
  if (!isSnapshot) return undefined;
  const [first] = await readAt(path, Math.max(0, size - SNAPSHOT_TAIL), 1);
  return first === SNAPSHOT_END ? undefined : `${base} is truncated`;
}

async function fingerprintOf(folder: string, names: readonly string[]): Promise<string> {
  const parts: string[] = [];
  for (const name of names) {
    const file = await stat(join(folder, name)).catch(() => undefined);
    if (file) parts.push(`${name}:${file.size}:${Math.floor(file.mtimeMs)}`);
  }
  return parts.join(' ');
}

async function hasContent(folder: string, names: readonly string[]): Promise<boolean> {
  for (const name of names) {
    const file = await stat(join(folder, name)).catch(() => undefined);
    if (file && file.size > 0) return true;
  }
  return false;
}

async function exists(path: string): Promise<boolean> {
  return access(path).then(
    () => true,
    () => false,
  );
}
