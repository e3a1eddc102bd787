import { basename, join } from 'node:path';
import { AOF_DIR, MANIFEST } from '../../../redis/aof-manifest.js';
import { factPath, repairPath, snapshotFlagPath } from '../config/paths.js';
import type { Repair } from '../protocol/position.js';
import { type AgentEvent, event } from '../state/events.js';
import type { VolumeData } from '../state/observed-state.js';
import type { Substitute } from '../state/orders.js';
import { NO_DATA } from '../state/position.js';
import { formatManifest, readChunks, sequenceOf } from './append-only.js';
import { type CheckedData, checkData, type DataSource, fingerprintOf, newestSource, SNAPSHOT } from './data-files.js';
import { createFolder, linkOrCopy, replaceFileOnDisk, setFlagFile, syncDirectory } from './durable-files.js';
import { disk, readIfExists } from './file-system.js';
import { CHECKSUMS_FILE } from './increments.js';
import { unusedPath } from './kept-copies.js';
import { receivedPosition } from './received-note.js';
import { checkSnapshot, keepUnusedSnapshot, removeRestartNote } from './restart-note.js';
import { lastSourceStamp } from './source-stamps.js';

export interface VolumeInspection {
  readonly data: VolumeData;
  /**
   * A value that changes whenever a data file changes. The agent stores it after a failed load, to detect later whether
   * the files are still the same.
   */
  readonly fingerprint: string;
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
/**
 * Matches the temporary files of an interrupted AOF rewrite or full sync. Each can be as large as the dataset, and the
 * engine never removes them.
 */
const LEFTOVER = /^temp-.*\.(rdb|aof|manifest)$/;
/**
 * The size from which a server skips an AOF that a full sync will replace. A smaller file loads in a fraction of a second,
 * and lets the server win an election without another restart.
 */
const LARGE_AOF_BYTES = 8 * 2 ** 20;
/** The AOF that replaces the server's files at its next start. */
export const SALVAGED_DIR = `${AOF_DIR}.salvaged`;
/** The name of an old snapshot while the server converts a newer AOF to a snapshot. */
const SUPERSEDED_SNAPSHOT = `${SNAPSHOT}.superseded`;
export const FIRST_BASE = 'appendonly.aof.1.base.rdb';
export const FIRST_INCREMENT = 'appendonly.aof.1.incr.aof';

/** The server's data directory, `DATA_DIR/redis`. */
export class DataDirectory {
  readonly aofDir: string;
  private readonly dir: string;
  /** The fingerprint of the files at the last inspection. */
  private inspected?: string;

  constructor(
    private readonly dataDir: string,
    private readonly persistent: boolean,
    /** Whether the data is persisted as RDB snapshots instead of an AOF. */
    private readonly snapshots = false,
    private readonly log: (event: AgentEvent) => void = () => {},
  ) {
    this.dir = join(dataDir, 'redis');
    this.aofDir = join(this.dir, AOF_DIR);
  }

  /**
   * Creates the data directory and checks that it is writable.
   * @throws Error if the volume is read-only or full
   */
  async ensureWritable(): Promise<void> {
    await assertWritable(this.dir);
  }

  /**
   * Removes leftover temporary files, repairs a torn tail, and checks whether the data files are complete, readable and
   * up to date. The server must not be running.
   * @param version the engine's `--version` line
   * @param incarnationId the ID of the data set. The AOF's offset records (`Stamp`) count only if they have this ID.
   */
  async inspect(version: string, failure: LoadFailure | undefined, incarnationId?: string): Promise<VolumeInspection> {
    await this.removeLeftovers();
    const { checked, ...inspection } = await this.check(version, failure, incarnationId);
    const { fault, repair } = inspection.data;
    this.inspected = inspection.fingerprint;
    if (checked && repair && !fault) await this.removeTornTails(checked, repair);
    if (!checked || this.snapshots || checked.base === join(this.dir, SNAPSHOT)) return inspection;
    const folder = await keepUnusedSnapshot(this.dataDir, fault !== undefined && !inspection.data.foreign);
    if (folder) this.log(event('files-kept', { folder }));
    const baseBytes = checked.base && !fault ? (await disk.stat(checked.base)).size : 0;
    const isLarge = checked.increments.reduce((sum, { size }) => sum + size, baseBytes) >= LARGE_AOF_BYTES || undefined;
    return { ...inspection, data: { ...inspection.data, isLarge, ...(await checkSnapshot(this.dataDir, version)) } };
  }

  /**
   * Checks the data files like `inspect()`, but changes nothing. The server may be running, and a rewrite may add or delete
   * files at any time. A result or an error therefore counts only if the manifest is the same before and after the check.
   */
  async read(version: string, failure: LoadFailure | undefined, incarnationId?: string): Promise<VolumeInspection> {
    const manifest = join(this.aofDir, MANIFEST);
    for (;;) {
      const before = readIfExists(manifest);
      const result = this.check(version, failure, incarnationId);
      await Promise.allSettled([result]);
      if (readIfExists(manifest) === before) return result;
    }
  }

  /**
   * Puts the newest data where the starting server will load it, and returns the directives that the server needs for that.
   *
   * | Newest data | Configured format | Action |
   * |---|---|---|
   * | Salvaged files | Either | They replace the damaged files |
   * | Damaged files | Either | They are moved aside, and the server starts empty |
   * | A snapshot | AOF | The snapshot becomes the base file of a new AOF |
   * | An AOF | Snapshots | The server keeps the AOF until it has saved a snapshot (see `SnapshotConversion`) |
   * @param data the result of the last inspection
   * @param substitute the data to load instead of the AOF, which then stays as it is
   * @param needsFullSync whether to load a snapshot as an AOF, which has no replication ID. A partial resync would
   *   repeat the command at which a replica has crashed.
   */
  async prepareStart(data: VolumeData, substitute?: Substitute, needsFullSync = false): Promise<string[]> {
    if (!this.persistent) return [];
    await removeRestartNote(this.dataDir);
    const salvaged = join(this.dir, SALVAGED_DIR);
    const isSalvaged = disk.existsSync(salvaged);
    const found = await newestSource(this.dataDir);
    if (found?.format !== 'append-only') await disk.rm(this.aofDir, { recursive: true, force: true });
    // A start can be ordered twice. The fault then describes files that have already been moved aside.
    const isDamaged = found && data.fault !== undefined && (await fingerprintOf(found)) === this.inspected;
    const isLoadable = data.there && data.fault === undefined;
    if (found && (isSalvaged || isDamaged)) await this.setAside(found, data.there);
    else if (found?.format === 'snapshot' && (!this.snapshots || needsFullSync) && isLoadable)
      await this.convertSnapshot(found.path);
    if (isSalvaged) {
      await disk.rename(salvaged, this.aofDir);
      await syncDirectory(this.dir);
      this.log(event('data-salvaged', { files: this.aofDir }));
    }
    const loadsAof = !this.snapshots || disk.existsSync(this.aofDir);
    const flag = snapshotFlagPath(this.dataDir);
    if (disk.existsSync(flag) === loadsAof) await setFlagFile(flag, !loadsAof);
    const dump = join(this.dir, SNAPSHOT);
    if (substitute && !isSalvaged) {
      if (substitute === 'nothing' || !data.snapshot) await disk.rm(dump, { force: true });
      return ['appendonly no'];
    }
    if (!this.isConverting) return [];
    if (disk.existsSync(dump)) await disk.rename(dump, join(this.dir, SUPERSEDED_SNAPSHOT));
    return ['appendonly yes'];
  }

  /** Whether snapshots are configured, but the server still keeps its data in the AOF that it has loaded. */
  get isConverting(): boolean {
    return this.snapshots && !disk.existsSync(snapshotFlagPath(this.dataDir)) && disk.existsSync(this.aofDir);
  }

  /** Whether a server that `isConverting` has saved its first snapshot. */
  get hasSnapshot(): boolean {
    return disk.existsSync(join(this.dir, SNAPSHOT));
  }

  /** Makes the snapshot the volume's data, and deletes the AOF. The server must have stopped writing to the AOF. */
  async finishConversion(): Promise<void> {
    await syncDirectory(this.dir);
    await setFlagFile(snapshotFlagPath(this.dataDir), true);
    for (const name of [AOF_DIR, SUPERSEDED_SNAPSHOT])
      await disk.rm(join(this.dir, name), { recursive: true, force: true });
    this.log(event('data-converted', { from: AOF_DIR, to: SNAPSHOT }));
  }

  /** Returns the files that were last moved aside as damaged, if they still exist. */
  damagedSource(): DataSource | undefined {
    const sources: DataSource[] = [
      { format: 'append-only', path: `${this.aofDir}.damaged` },
      { format: 'snapshot', path: join(this.dir, `${SNAPSHOT}.damaged`) },
    ];
    return sources.find(({ path }) => disk.existsSync(path));
  }

  /**
   * Gives the damaged files their original name again, and returns that path.
   *
   * Does nothing and returns undefined if there are no such files, or if the server has written new data since. Data from
   * an unfinished first sync does not count as new data, and is deleted.
   */
  async restoreSetAside(): Promise<string | undefined> {
    const damaged = this.damagedSource();
    if (!damaged || !disk.existsSync(factPath(this.dataDir, 'incomplete'))) return undefined;
    const path = damaged.path.replace(/\.damaged$/, '');
    await disk.rm(this.aofDir, { recursive: true, force: true });
    await disk.rename(damaged.path, path);
    await syncDirectory(this.dir);
    return path;
  }

  private async check(
    version: string,
    failure: LoadFailure | undefined,
    id: string | undefined,
  ): Promise<VolumeInspection & { readonly checked?: CheckedData }> {
    const isIncomplete = disk.existsSync(factPath(this.dataDir, 'incomplete'));
    const source = this.persistent ? await newestSource(this.dataDir) : undefined;
    if (!source)
      return { data: { there: false, position: NO_DATA, ...(await this.checkSetAside(id)) }, fingerprint: '' };
    const fingerprint = await fingerprintOf(source);
    const hasFailed = failure && (failure.fingerprint ?? fingerprint) === fingerprint;
    const checked = await checkData(source, version, id, hasFailed);
    const loadFault = `the data files could not be loaded (exit status ${failure?.status}; see the log of the redis container)`;
    const { foreign, fault = hasFailed ? loadFault : undefined } = checked;
    // The `outdated` file names the AOF base file that a full sync was about to replace. If the base file is a later one
    // now, the synced data has been written.
    const replaced = source.format === 'append-only' ? readIfExists(factPath(this.dataDir, 'outdated')) : undefined;
    const isWritten = sequenceOf(checked.base && basename(checked.base)) > sequenceOf(replaced);
    const outdated = replaced !== undefined && !isWritten ? true : undefined;
    // Files that never held a complete full sync do not count as data. They are still checked, because a server that
    // cannot load them would crash-loop.
    const there = isWritten || !isIncomplete;
    const position = there ? checked.position : NO_DATA;
    const repair = this.repairOf(source, checked);
    const isSnapshot = source.format === 'snapshot' || undefined;
    const data = {
      there,
      position,
      isSnapshot,
      outdated,
      repair,
      fault,
      foreign,
      ...(!there && (await this.checkSetAside(id))),
    };
    const noted = there ? await receivedPosition(this.dataDir, checked) : undefined;
    const received = noted && { ...noted, sourceMark: await lastSourceStamp(this.dataDir, source) };
    return { data: { ...data, ...(received && { received }) }, fingerprint, checked };
  }

  /** Describes the files that were moved aside. The server may have confirmed later writes since, from memory. */
  private async checkSetAside(id: string | undefined): Promise<Partial<VolumeData>> {
    const damaged = this.damagedSource();
    return damaged ? { isSetAside: true, outdated: true, position: (await checkData(damaged, '', id)).position } : {};
  }

  private repairOf({ format }: DataSource, { repair }: CheckedData): Repair | undefined {
    // This snapshot is only the last full sync of a server whose AOF has disappeared.
    if (format === 'snapshot' && !this.snapshots && !disk.existsSync(snapshotFlagPath(this.dataDir)))
      return 'shortened';
    const earlier = readIfExists(repairPath(this.dataDir));
    if (earlier === undefined) return repair;
    return earlier === 'torn' ? (repair ?? earlier) : 'shortened';
  }

  /** Truncates each file after its last complete command, and keeps the removed bytes beside the AOF directory. */
  private async removeTornTails({ increments }: CheckedData, repair: Repair): Promise<void> {
    // A repaired file looks intact, so the repair is recorded first.
    await replaceFileOnDisk(repairPath(this.dataDir), repair);
    for (const { name, size, end, lostBytes } of increments) {
      if (end === size && lostBytes === 0) continue;
      const path = join(this.aofDir, name);
      const kept = end < size ? join(this.dir, `${name}.${end}-${size}.torn`) : undefined;
      if (kept) await replaceFileOnDisk(kept, readChunks(path, { start: end, end: size }));
      await setFlagFile(join(this.aofDir, CHECKSUMS_FILE), false);
      const file = await disk.open(path, 'r+');
      try {
        await file.truncate(end);
        await file.sync();
      } finally {
        await file.close();
      }
      this.log(event('data-repaired', { files: name, removedBytes: size - end, keptIn: kept, lostBytes }));
    }
  }

  /**
   * Renames unreadable files to `*.damaged`. An earlier copy gets a number, because it may hold other writes. The files
   * of an unfinished sync get another name, and only their latest set is kept.
   */
  private async setAside({ path }: DataSource, isComplete: boolean): Promise<void> {
    const suffix = isComplete ? 'damaged' : 'incomplete';
    for (const name of [AOF_DIR, SNAPSHOT]) {
      const pathWith = (number: string) => join(this.dir, `${name}${number}.${suffix}`);
      if (!isComplete) await disk.rm(pathWith(''), { recursive: true, force: true });
      else if (disk.existsSync(pathWith(''))) await disk.rename(pathWith(''), unusedPath(pathWith));
    }
    await disk.rename(path, `${path}.${suffix}`);
    await disk.rm(factPath(this.dataDir, 'outdated'), { force: true });
    this.log(event('data-moved-aside', { files: `${path}.${suffix}`, reason: 'unreadable' }));
  }

  /** A server that is configured with an AOF ignores `dump.rdb`, but loads the same file as the AOF's base. */
  private async convertSnapshot(dump: string): Promise<void> {
    await setFlagFile(factPath(this.dataDir, 'outdated'), false);
    await createFolder(this.aofDir, async (folder) => {
      await linkOrCopy(dump, join(folder, FIRST_BASE));
      await replaceFileOnDisk(join(folder, FIRST_INCREMENT), '');
      await replaceFileOnDisk(
        join(folder, MANIFEST),
        formatManifest({ base: FIRST_BASE, increments: [FIRST_INCREMENT] }),
      );
    });
    await disk.rm(dump);
    this.log(event('data-converted', { from: SNAPSHOT, to: AOF_DIR }));
  }

  private async removeLeftovers(): Promise<void> {
    const removed: string[] = [];
    for (const folder of [this.dir, this.aofDir]) {
      for (const name of await disk.readdir(folder).catch(() => [])) {
        // Even without persistence, the server would load a dump that an earlier full sync left behind. Salvaged files
        // are valid only for the start that the operator has asked for.
        const stale = name === SALVAGED_DIR || (!this.persistent && folder === this.dir && name === SNAPSHOT);
        if (!LEFTOVER.test(name) && !stale) continue;
        const path = join(folder, name);
        // The guard may still be finishing its work on the files of the server that has exited.
        const { size } = await disk.stat(path).catch(() => ({ size: 0 }));
        await disk.rm(path, { recursive: true, force: true });
        removed.push(`${name}(${size})`);
      }
    }
    if (removed.length > 0) this.log(event('temp-files-removed', { files: removed.join(',') }));
  }
}

/**
 * Creates the directory if needed, and writes a test file to it.
 * @throws Error if the directory cannot be created or written
 */
export async function assertWritable(dir: string): Promise<void> {
  const testFile = join(dir, '.room');
  try {
    await disk.mkdir(dir, { recursive: true, mode: 0o700 });
    const file = await disk.open(testFile, 'w');
    await file.writeFile(Buffer.alloc(MIN_FREE_BYTES)).finally(() => file.close());
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Error(
      `volume: ${dir} cannot be written by uid ${process.getuid?.()} (${code}), so nothing was started. Check that the volume is writable and not full`,
    );
  } finally {
    await disk.rm(testFile, { force: true }).catch(() => {});
  }
}
