import type { MemberAddress } from '../../src/programs/agent/state/observed-state.js';
import type { SimulationEnvironment } from './environment.js';
import type { ScheduledEvent } from './events.js';
import { type Branch, type Dataset, depthOf } from './history.js';
import { type Channel, COMMANDS, REPLICATION } from './network.js';
import type { ListeningPort } from './packet-filter.js';
import { Process } from './process.js';
import type { Disk, SimulatedVolume, Snapshot } from './volume.js';

/** The role and data of a simulated server, on which its persistence, pauses and replication operate. */
export abstract class ServerState extends Process {
  abstract readonly world: SimulationEnvironment;
  abstract readonly ordinal: number;
  abstract readonly address: MemberAddress;
  abstract readonly disk: Disk;
  protected abstract readonly outbox: Outbox;
  readonly port = 'server';
  role: 'master' | 'replica' = 'master';
  /** The epoch whose ACL user this server replicates with. Undefined for the login that every server accepts. */
  loginEpoch?: number;
  /** Whether the server has a replication backlog (`repl_backlog_active`). */
  hasBacklog = false;
  branch!: Branch;
  count = 0;
  /** The replication offset. */
  offset = 0;
  /** The previous replication ID, and the offset up to which it is valid (`replid2`). */
  previous?: { readonly replicationId: number; readonly offset: number };
  loading = false;
  /** Whether the server has been a master or has synced with one since it started. */
  hasSynced = false;
  /**
   * Overrides how long each full sync from this server takes, in milliseconds. A restart clears the override.
   * @default - a random duration
   */
  copyMs?: number;
  volume!: SimulatedVolume;
  /** Whether an event loop iteration is in progress. */
  isInTurn = false;
  /**
   * The number of times that the server has disconnected all clients. A client can compare it with the value at the
   * time it connected, to detect that it was disconnected.
   */
  clients = 0;

  get now(): number {
    return this.events.now;
  }

  get dataset(): Dataset {
    return { branch: this.branch, count: this.count };
  }

  later(ms: number, life: number, run: () => void): ScheduledEvent {
    return this.events.after(ms, () => {
      if (this.alive && this.life === life) run();
    });
  }

  override send(to: number, run: () => void, since = -1, bytes = 0): void {
    this.outbox.send({ to, run, since, channel: COMMANDS, listener: this, bytes });
  }

  /**
   * Sends a message to another server over a replication connection.
   * @param since the time at which that connection was opened
   * @param listener the master's end of that connection
   */
  replicate(to: ServerState, handle: () => void, since: number, bytes = 0, listener: ServerState = this): void {
    const run = () => to.receive(handle, undefined, undefined, REPLICATION);
    this.outbox.send({ to: to.host, run, since, channel: REPLICATION, listener, bytes });
  }
}

interface Held {
  readonly run: () => void;
  readonly clients: number;
}

/** A server's write pause, caused by `CLIENT PAUSE WRITE` or a shutdown. Blocked commands run after the pause. */
export class Pause {
  /** Whether the server is paused until it exits, during a shutdown. */
  untilExit = false;
  private until = 0;
  private held: Held[] = [];
  private timer?: ScheduledEvent;

  constructor(private readonly server: ServerState) {}

  start(): void {
    this.untilExit = false;
    this.until = 0;
    this.held = [];
  }

  get isOn(): boolean {
    return this.until > this.server.now || this.untilExit;
  }

  /**
   * Blocks a command until the pause ends. The command is discarded if its client is disconnected before then.
   * @param clients The server's disconnect counter (`ServerState.clients`) when the client connected. Omit it for
   *   an agent or Sentinel, whose connection stays open.
   */
  hold(run: () => void, clients = Number.POSITIVE_INFINITY): void {
    this.held.push({ run, clients });
  }

  begin(ms: number): void {
    const { server } = this;
    this.until = Math.max(this.until, server.now + ms);
    this.timer?.cancel();
    this.timer = server.later(this.until - server.now, server.life, () => server.receive(() => this.resume()));
  }

  stepClock(ms: number): void {
    if (this.until <= this.server.now) return;
    this.until -= ms;
    this.begin(0);
  }

  stop(): void {
    this.until = 0;
    this.resume();
  }

  private resume(): void {
    if (this.isOn) return;
    const { held } = this;
    this.held = [];
    for (const { run, clients } of held) if (clients >= this.server.clients) run();
  }

  end(): void {
    this.timer?.cancel();
    this.held = [];
  }
}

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
    const { volume, dataset } = this.server;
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
    return this.follows ? this.startSync() : undefined;
  }

  isSynced(volume: SimulatedVolume, branch: Branch, count: number): void {
    if (volume.aof !== undefined && this.follows && !this.failing) volume.aof.synced = { branch, count };
  }

  /** Records a write. Returns how long a slow background fsync blocks the server, in milliseconds. */
  changed(): number {
    this.unsynced = true;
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

  /** Handles `BGREWRITEAOF`, which drops the marks from the file. Simplified: it takes no time. */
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

interface QueuedMessage {
  readonly to: number;
  readonly run: () => void;
  readonly since: number;
  readonly channel: Channel;
  readonly listener: ListeningPort;
  readonly bytes: number;
}

/**
 * A queue that delays a server's outgoing messages until the writes of the current event loop iteration are on disk, as
 * `appendfsync always` does.
 */
export class Outbox {
  /** Whether this event loop iteration has written data. */
  wrote = false;
  /** The messages of this event loop iteration. Undefined between iterations. */
  private queued?: QueuedMessage[] = undefined;

  constructor(private readonly server: ServerState & { readonly file: ServerFile }) {}

  /** Queues a message if the outbox is open, and otherwise sends it at once. */
  send(message: QueuedMessage): void {
    if (this.queued) this.queued.push(message);
    else this.flush([message]);
  }

  /** Starts an event loop iteration. */
  open(): void {
    this.queued = [];
    this.wrote = false;
  }

  /** Ends the iteration and sends the queued messages. If data was written, the server first blocks for an fsync. */
  close(): void {
    const { server, queued = [] } = this;
    this.queued = undefined;
    const took = this.wrote ? server.file.force() : undefined;
    if (took === undefined) {
      this.flush(queued);
      return;
    }
    const { branch, count, volume, life } = server;
    server.world.events.after(took, () => {
      if (!server.alive || server.life !== life) return;
      server.file.isSynced(volume, branch, count);
      if (server.stopped) server.receive(() => this.flush(queued));
      else this.flush(queued);
    });
    server.occupy(took);
  }

  private flush(messages: readonly QueuedMessage[]): void {
    const { network, host } = this.server;
    for (const { to, run, since, channel, listener, bytes } of messages)
      network.send(host, to, run, since, channel, listener, bytes);
  }
}
