import type { Stats } from 'node:fs';
import { type FileHandle, open, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { MANIFEST, parseManifest } from '../../../redis/aof-manifest.js';
import type { FileExtent, FlushCallback, RelayFile } from '../release/host.js';

/** After a slower fsync, the server fsyncs too. A hung disk then stops the server, which causes a failover. */
const SLOW_FSYNC_MS = 250;
const PAUSE_AFTER_SLOW_FSYNC_MS = 10_000;
/** The pause if the files cannot be read or lack a write. That is normal if a rewrite has just ended. */
const PAUSE_AFTER_MISMATCH_MS = 500;
/** An open file keeps its disk space after a rewrite has deleted it, so it is closed after this time without a flush. */
const IDLE_MS = 1000;
/** The errors of file systems that cannot fsync a folder, such as SMB. The server ignores them too. */
const NO_FOLDER_FSYNC = ['EINVAL', 'EBADF'];

/** The files that a restarted server would load, according to a manifest that is on disk. */
interface Listing {
  readonly manifestVersion: string;
  readonly baseBytes: number;
  /** The paths of the incremental files, oldest first, each with its version before its last fsync. */
  readonly increments: Map<string, string | undefined>;
}

/** The sizes of the listed files before their fsync. */
interface FlushedBytes {
  readonly base: number;
  readonly increments: number;
}

/**
 * Fsyncs the append-only file of the pod's master, while the replicas fsync theirs. A server with `appendfsync always`
 * sends a write to its replicas only after its own fsync, and serves no read in that time.
 *
 * **Invariant: a write is on the master's disk only once this class has fsynced a listed file that has it.**
 *
 * | The server | A write is then in | Covered by |
 * |---|---|---|
 * | starts a rewrite | the previous incremental file, which Redis reports as fsynced too early | the fsync of every listed file |
 * | ends a rewrite | the new base file, which the server has fsynced, but perhaps not yet its manifest | the fsync of the folder |
 * | fails to rewrite | one of several incremental files | the fsync of every listed file |
 * | cannot append | its buffer | the sizes |
 * | writes its first file after a sync | a temporary file, or no file | `mayBeUnlisted` |
 *
 * Every call is asynchronous, because even `stat` can wait for a network disk.
 */
export class MasterFile implements RelayFile {
  private requests: { readonly extent?: FileExtent; readonly done: FlushCallback }[] = [];
  private isRunning = false;
  private listing?: Listing;
  /** Whether a flush has succeeded in this tenure, which shows that the server appends to the listed files. */
  private hasFlushed = false;
  /** The kernel reports a lost page only once, so no fsync after a failed one proves anything. */
  private hasFailed = false;
  private isStalled = false;
  private pausedUntil = -Infinity;
  private tenure = 0;
  /** The file that was fsynced last. Opening and closing it each time would add two calls on the thread pool. */
  private opened?: { readonly path: string; readonly inode: number; readonly file: FileHandle };
  private readonly idle = setTimeout(() => this.isRunning || this.closeFile(), IDLE_MS).unref();

  /**
   * @param changed called when `replacesServerFsync` may have changed, except at the end of a pause
   * @param failed called with the error of a tenure's first failed fsync
   */
  constructor(
    private readonly folder: string,
    private readonly changed: () => void,
    private readonly failed: (error: Error) => void,
  ) {}

  /** Whether the server need not fsync. */
  get replacesServerFsync(): boolean {
    return this.hasFlushed && !this.hasFailed && !this.isStalled && performance.now() >= this.pausedUntil;
  }

  /** Makes the server fsync too, for at least `ms` milliseconds. */
  pause(ms: number): void {
    const hasReplaced = this.replacesServerFsync;
    this.pausedUntil = Math.max(this.pausedUntil, performance.now() + ms);
    if (hasReplaced) this.changed();
  }

  flush(extent: FileExtent | undefined, done: FlushCallback): void {
    this.requests.push({ extent, done });
    if (!this.isRunning) void this.run();
  }

  reset(): void {
    this.tenure++;
    for (const { done } of this.requests.splice(0)) queueMicrotask(() => done(false, 0));
    this.listing = undefined;
    this.hasFlushed = false;
    this.hasFailed = false;
    this.changed();
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    while (this.requests.length > 0) {
      const { tenure } = this;
      const requests = this.requests.splice(0);
      const startedAt = performance.now();
      const slow = setTimeout(this.stall, SLOW_FSYNC_MS).unref();
      const flushed = await this.flushFiles().catch(() => undefined);
      const ms = performance.now() - startedAt;
      clearTimeout(slow);
      if (!flushed) this.listing = undefined;
      if (this.isStalled) this.pause(PAUSE_AFTER_SLOW_FSYNC_MS);
      this.isStalled = false;
      const results = requests.map(({ extent }) => tenure === this.tenure && this.covers(flushed, extent));
      if (results.includes(false)) this.pause(PAUSE_AFTER_MISMATCH_MS);
      if (results.includes(true) && !this.hasFlushed) {
        this.hasFlushed = true;
        this.changed();
      }
      for (const [index, { done }] of requests.entries()) done(results[index] === true, ms);
    }
    this.isRunning = false;
    this.idle.refresh();
  }

  private covers(flushed: FlushedBytes | undefined, extent: FileExtent | undefined): boolean {
    if (this.hasFailed || !flushed || !extent) return false;
    if (extent === 'appended') return true;
    if (extent.mayBeUnlisted && !this.hasFlushed) return false;
    return flushed.increments + (extent.includesBase ? flushed.base : 0) >= extent.bytes;
  }

  /** Older files are flushed first, so that a power cut leaves no gap. */
  private async flushFiles(): Promise<FlushedBytes> {
    const { listing } = this;
    const paths = [join(this.folder, MANIFEST), ...(listing?.increments.keys() ?? [])];
    const [manifest, ...files] = await Promise.allSettled(paths.map((path) => stat(path)));
    const manifestVersion = versionOf(resultOf(manifest));
    if (listing?.manifestVersion !== manifestVersion) {
      this.listing = await this.list(manifestVersion);
      return this.flushListed(
        this.listing,
        await Promise.all(this.listing.increments.keys().map((path) => stat(path))),
      );
    }
    return this.flushListed(listing, files.map(resultOf));
  }

  /** @param files the states of the incremental files, in their order */
  private async flushListed({ baseBytes, increments }: Listing, files: readonly Stats[]): Promise<FlushedBytes> {
    for (const [index, [path, flushedVersion]] of [...increments].entries()) {
      const stats = files[index] as Stats;
      if (versionOf(stats) === flushedVersion) continue;
      if (this.opened?.path !== path || this.opened.inode !== stats.ino) {
        this.closeFile();
        this.opened = { path, inode: stats.ino, file: await open(path, 'r') };
      }
      await this.opened.file.datasync().catch(this.fail);
      increments.set(path, versionOf(stats));
    }
    return { base: baseBytes, increments: files.reduce((sum, { size }) => sum + size, 0) };
  }

  private closeFile(): void {
    this.opened?.file.close().catch(() => {});
    this.opened = undefined;
  }

  private async list(manifestVersion: string): Promise<Listing> {
    const { folder } = this;
    const files = parseManifest(await readFile(join(folder, MANIFEST), 'utf8'));
    if (!files) throw new Error(`${MANIFEST} is malformed`);
    const directory = await open(folder, 'r');
    await directory.sync().catch((error) => NO_FOLDER_FSYNC.includes(error.code) || this.fail(error));
    await directory.close();
    return {
      manifestVersion,
      baseBytes: files.base ? (await stat(join(folder, files.base))).size : 0,
      increments: new Map(files.increments.map((name) => [join(folder, name), undefined])),
    };
  }

  private readonly stall = (): void => {
    this.isStalled = true;
    this.changed();
  };

  private readonly fail = (error: Error): void => {
    if (!this.hasFailed) this.failed(error);
    this.hasFailed = true;
    this.changed();
  };
}

function resultOf(result: PromiseSettledResult<Stats> | undefined): Stats {
  if (result?.status !== 'fulfilled') throw result?.reason;
  return result.value;
}

function versionOf({ ino, size, mtimeMs }: Stats): string {
  return `${ino} ${size} ${mtimeMs}`;
}
