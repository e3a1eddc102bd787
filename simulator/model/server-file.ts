import { type Branch, type Dataset, depthOf } from './history.js';
import type { ServerState } from './server-state.js';
import type { SimulatedVolume, Snapshot } from './volume.js';

/**
 * How long Redis postpones writing to the append-only file while a background fsync is running, in milliseconds. If the
 * fsync takes longer, the server blocks.
 */
const WAITS_FOR_FSYNC_MS = 2000;
/** The delay before a failed rewrite is repeated. Simplified: Redis waits a minute or more after the third failure. */
const REWRITE_RETRY_MS = 1000;

/**
 * A running server's handling of its append-only file: writes, fsyncs, rewrites and write errors.
 *
 * Simplified: the file is rewritten only after a full sync, when it is enabled, or on an operator's command.
 */
export class ServerFile {
  /** Whether a rewrite is in progress. Until it completes, the file holds the data from before the full sync. */
  rewriting = false;
  /**
   * Whether new writes are appended to the file. Appending stops when the server starts to load a full sync, and
   * resumes once the file has been rewritten.
   */
  private follows = false;
  private unsynced = false;
  private syncStartedAt = 0;
  private syncEndsAt = 0;
  /** The time before which `everysec` starts no fsync, because the wall clock has stepped back. */
  private nextSyncAt = 0;
  /** Whether the last append failed because the disk is full or has failed (`aof_last_write_status`). */
  failing = false;
  /** Whether the server runs with `appendonly no`, and so has neither loaded nor changed the file. */
  isSkipped = false;
  /** Whether the server has left the fsync of a write to its relay, and has not run one since. */
  awaitsRelay = false;
  /** Whether a rewrite has opened a new file since the last write. Redis then reports all writes as fsynced. */
  private isNewFileEmpty = false;
  /** Set if the server saves a snapshot on SIGTERM. It is called with the finished snapshot. */
  onSnapshot?: (snapshot: Snapshot) => void;

  constructor(private readonly server: ServerState) {}

  private get fsync() {
    return this.server.world.engine.fsync;
  }

  /** Whether all of the server's data is on disk by the time that a message leaves the server. */
  get syncsBeforeSending(): boolean {
    return this.fsync === 'always' && this.follows && !this.failing;
  }

  /** Whether `WAITAOF` reports a local fsync. That is false evidence at the start of a rewrite. */
  get reportsFsync(): boolean {
    return this.syncsBeforeSending && (!this.awaitsRelay || this.isNewFileEmpty);
  }

  /** Whether a thread of the server is waiting for an fsync. */
  get isSyncing(): boolean {
    return this.syncEndsAt > this.server.now;
  }

  stepClock(ms: number): void {
    this.nextSyncAt = Math.max(this.nextSyncAt, this.server.now) - ms;
  }

  /** Returns the dataset that the server would load from the volume, if any. */
  datasetIn(volume: SimulatedVolume): Dataset | undefined {
    return this.fsync === 'none' ? undefined : volume.aof?.written;
  }

  start(isSkipped = false): void {
    this.isSkipped = isSkipped;
    this.onSnapshot = undefined;
    this.follows = this.fsync !== 'none' && !isSkipped;
    this.rewriting = false;
    this.unsynced = false;
    this.syncEndsAt = 0;
    this.nextSyncAt = 0;
    this.failing = false;
    this.awaitsRelay = false;
    const { volume, dataset, world } = this.server;
    // In durable, the agent flushes the files before each start.
    if (volume.aof && world.setting.policy.isDurable) volume.aof.synced = volume.aof.written;
    if (this.follows && volume.aof === undefined) volume.aof = { written: dataset, synced: dataset, base: 0 };
  }

  /** Runs every second. Clears a write error if the disk has space again, and starts the `everysec` fsync if due. */
  cron(): void {
    if (this.server.disk.isWritable) this.failing = false;
    if (this.isSyncing || this.server.now < this.nextSyncAt) return;
    if (this.fsync === 'everysec' && this.unsynced && this.follows) this.sync();
  }

  /** Starts an fsync in the background. */
  sync(): void {
    this.unsynced = false;
    const { server } = this;
    const { branch, count, volume, life } = server;
    server.later(this.startSync(), life, () => this.isSynced(volume, branch, count));
  }

  /** Starts an fsync, and returns its duration in milliseconds. */
  private startSync(): number {
    const { disk, now } = this.server;
    const took = disk.fsync();
    this.syncStartedAt = now;
    this.syncEndsAt = now + took;
    return took;
  }

  /**
   * Returns the duration of a blocking fsync under `appendfsync always`, in milliseconds, or undefined if the file is
   * not being written.
   */
  force(): number | undefined {
    this.awaitsRelay = false;
    return this.follows ? this.startSync() : undefined;
  }

  isSynced(volume: SimulatedVolume, branch: Branch, count: number): void {
    if (volume.aof === undefined || !this.follows || this.failing) return;
    // The relay's fsync can end after a later one.
    if (volume.aof.synced.branch !== branch || volume.aof.synced.count < count) volume.aof.synced = { branch, count };
  }

  /** Records a write. Returns how long a slow background fsync blocks the server, in milliseconds. */
  changed(): number {
    this.unsynced = true;
    this.isNewFileEmpty = false;
    if (!this.server.disk.isWritable && this.follows) this.fails();
    const left = this.syncEndsAt - this.server.now;
    return this.fsync === 'everysec' && this.server.now - this.syncStartedAt > WAITS_FOR_FSYNC_MS ? left : 0;
  }

  /**
   * Handles a failed write to the file. With `appendfsync always`, the server exits. With `everysec`, a master refuses
   * writes until it can append again, and a replica exits at the next write from its master.
   */
  private fails(): void {
    const { server } = this;
    if (this.failing && server.role === 'replica') server.later(0, server.life, () => server.end());
    if (this.failing) return;
    this.failing = true;
    if (server.volume.aof !== undefined) server.volume.aof.written = server.dataset;
    if (this.fsync === 'always') server.later(0, server.life, () => server.end());
  }

  /** Stops appending to the file, because a full sync replaces the data. */
  leave(): void {
    this.follows = false;
  }

  /**
   * Starts a rewrite if a full sync has stopped appending, because appending resumes only after a rewrite. Called when
   * the server becomes master.
   */
  ensure(): void {
    if (!this.follows && !this.rewriting) this.rewrite();
  }

  /** Handles `CONFIG SET appendonly yes`. */
  enable(): void {
    if (!this.isSkipped) return;
    this.isSkipped = false;
    this.rewrite();
  }

  /** Flushes the file and saves a snapshot, which blocks the server, and then exits. A full disk prevents the exit. */
  saveAndExit(done: (snapshot: Snapshot) => void): void {
    const { server } = this;
    const snapshot = { ...server.dataset, offset: server.offset };
    const ms = server.disk.stallMs + server.world.rewriteMs();
    this.isSynced(server.volume, snapshot.branch, snapshot.count);
    this.end();
    server.occupy(ms + 1);
    server.later(ms, server.life, () => {
      if (!server.disk.canStoreCopy) return;
      done(snapshot);
      server.end();
    });
  }

  rewrite(): void {
    if (this.fsync === 'none' || this.isSkipped) return;
    const { server } = this;
    this.rewriting = true;
    const base = depthOf(server.dataset);
    server.later(server.disk.stallMs + server.world.rewriteMs(), server.life, () => {
      if (!server.disk.canStoreCopy) {
        server.later(REWRITE_RETRY_MS, server.life, () => this.rewrite());
        return;
      }
      this.rewriting = false;
      if (server.loading) return;
      this.follows = true;
      this.unsynced = true;
      server.volume.aof = { written: server.dataset, synced: server.dataset, base };
    });
  }

  /** Handles `BGREWRITEAOF`. The server opens a new file at once, and leaves the fsync of the old one to a thread. */
  startRewrite(): void {
    const { server } = this;
    if (!this.follows || this.failing || server.loading) return;
    this.isNewFileEmpty = true;
    server.later(server.disk.fsync() + server.world.rewriteMs(), server.life, () => this.compact());
  }

  /** Ends a rewrite, which drops the stamps from the file. */
  compact(): void {
    const { volume, dataset, loading } = this.server;
    if (!this.follows || this.failing || loading || !volume.aof) return;
    Object.assign(volume.aof, { written: dataset, synced: dataset, base: depthOf(dataset) });
  }

  /** Records the file's contents when the process exits. Data that was not yet synced survives in the page cache. */
  end(): void {
    const { volume, dataset } = this.server;
    if (this.follows && volume.aof !== undefined && !this.failing) volume.aof.written = dataset;
  }
}
