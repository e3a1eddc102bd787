import { closeSync, fdatasync, fstatSync, openSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { MANIFEST, parseManifest } from '../../../redis/aof-manifest.js';
import type { FileSize, FlushCallback, RelayFile } from '../release/host.js';

/** After a slower fsync, the server fsyncs by itself. A hung disk then stops the server, which causes a failover. */
const SLOW_FSYNC_MS = 250;
const PAUSE_AFTER_SLOW_FSYNC_MS = 10_000;
/** The pause if the files cannot be read or lack a write. That is normal if a rewrite has just ended. */
const PAUSE_AFTER_MISMATCH_MS = 500;

const flushDescriptor = promisify(fdatasync);

/**
 * Fsyncs the append-only file of the pod's master, while the replicas fsync theirs. A server with `appendfsync always`
 * sends a write to its replicas only after its own fsync, and serves no read in that time.
 */
export class MasterFile implements RelayFile {
  private requests: { readonly size?: FileSize; readonly done: FlushCallback }[] = [];
  private isRunning = false;
  /** The state of each incremental file before its last fsync. */
  private flushed = new Map<string, string>();
  private hasFlushed = false;
  /** The kernel reports a lost page only once, so no fsync after a failed one proves anything. */
  private hasFailed = false;
  private isStalled = false;
  private pausedUntil = -Infinity;

  /** @param changed called when `replacesServerFsync` may have changed, except at the end of a pause */
  constructor(
    private readonly folder: string,
    private readonly changed: () => void,
  ) {}

  /** Whether the server need not fsync. If it does not although this is false, replies wait until it does. */
  get replacesServerFsync(): boolean {
    return this.hasFlushed && !this.hasFailed && !this.isStalled && performance.now() >= this.pausedUntil;
  }

  /** Leaves the fsyncs to the server for at least `ms` milliseconds. */
  pause(ms: number): void {
    const hasReplaced = this.replacesServerFsync;
    this.pausedUntil = Math.max(this.pausedUntil, performance.now() + ms);
    if (hasReplaced) this.changed();
  }

  flush(size: FileSize | undefined, done: FlushCallback): void {
    this.requests.push({ size, done });
    if (!this.isRunning) void this.run();
  }

  reset(): void {
    this.flushed = new Map();
    this.hasFlushed = false;
    this.hasFailed = false;
    this.changed();
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    while (this.requests.length > 0) {
      const requests = this.requests.splice(0);
      const startedAt = performance.now();
      const slow = setTimeout(this.stall, SLOW_FSYNC_MS).unref();
      const flushed = await this.flushFiles().catch(() => undefined);
      const isOnDisk = (size?: FileSize) =>
        !this.hasFailed &&
        !!size &&
        !!flushed &&
        flushed.increments + (size.includesBase ? flushed.base : 0) >= size.bytes;
      const ms = performance.now() - startedAt;
      clearTimeout(slow);
      if (this.isStalled) this.pause(PAUSE_AFTER_SLOW_FSYNC_MS);
      this.isStalled = false;
      if (!requests.every(({ size }) => isOnDisk(size))) this.pause(PAUSE_AFTER_MISMATCH_MS);
      else if (!this.hasFlushed) {
        this.hasFlushed = true;
        this.changed();
      }
      for (const { size, done } of requests) done(isOnDisk(size), ms);
    }
    this.isRunning = false;
  }

  /**
   * Returns the sizes of the files that a restarted server would load, before their fsync. The server itself fsyncs the
   * manifest and the base file. Older files are flushed first, so that a power cut leaves no gap.
   */
  private async flushFiles(): Promise<{ base: number; increments: number } | undefined> {
    const { folder, flushed } = this;
    const files = parseManifest(readFileSync(join(folder, MANIFEST), 'utf8'));
    if (!files) return undefined;
    const base = files.base ? statSync(join(folder, files.base)).size : 0;
    let increments = 0;
    for (const name of flushed.keys()) if (!files.increments.includes(name)) flushed.delete(name);
    for (const name of files.increments) {
      const descriptor = openSync(join(folder, name), 'r');
      try {
        const { ino, size } = fstatSync(descriptor);
        const state = `${ino} ${size}`;
        if (flushed.get(name) !== state) await flushDescriptor(descriptor).catch(this.fail);
        flushed.set(name, state);
        increments += size;
      } finally {
        closeSync(descriptor);
      }
    }
    return { base, increments };
  }

  private readonly stall = (): void => {
    this.isStalled = true;
    this.changed();
  };

  private readonly fail = (): void => {
    this.hasFailed = true;
    this.changed();
  };
}
