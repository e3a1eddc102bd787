import type { MemberAddress, ServerInfo } from '../../src/programs/agent/state/observed-state.js';
import { Disk } from './disk.js';
import type { SimulationEnvironment } from './environment.js';
import { type FedReplica, Feed } from './feed.js';
import { type Branch, depthOf } from './history.js';
import type { WriteLedger } from './ledger.js';
import { firstCron, MasterLink } from './link.js';
import { REPLICATION } from './network.js';
import { Outbox } from './outbox.js';
import { Pause } from './pause.js';
import type { HandshakeResult, Process } from './process.js';
import type { Random } from './random.js';
import { ServerFile } from './server-file.js';
import { ServerState } from './server-state.js';
import type { SimulatedVolume, Snapshot } from './volume.js';

/** The part of the simulation that a server reports to. */
export interface ServerWorld extends SimulationEnvironment {
  readonly ledger: WriteLedger;
  readonly checks: { accepted(server: SimulatedServer): void; tenureEnded(server: SimulatedServer): void };
  readonly hostileClient?: { readonly server: ServerState; replicasOf(server: ServerState): ServerInfo['replicas'] };
  newTenure(server: SimulatedServer): number;
  clientsDropped(server: SimulatedServer): void;
}

export interface StartAs {
  readonly master?: SimulatedServer;
  readonly priority: number;
  /** Whether the server starts with `appendonly no`. It then loads `snapshot`, if there is one. */
  readonly skipsFile?: boolean;
  readonly snapshot?: Snapshot;
}

const PING_BYTES = 14;
/** The interval between a master's PINGs to its replicas, in seconds (`repl-ping-replica-period`). */
const PING_PERIOD_SECONDS = 10;

/**
 * A model of a Redis server: its role, data and replication state. Commands, persistence, pauses, output and both sides
 * of replication are in separate modules.
 *
 * Simplified: the data is a list of numbered writes. Expiry, eviction, scripts and `maxclients` are not modelled.
 */
export class SimulatedServer extends ServerState {
  readonly channel = REPLICATION;
  priority = 0;
  /** The epoch whose replicas this server accepts. It stands for the ACL user of that epoch. */
  admittedEpoch?: number;
  readonly feed: Feed = new Feed(this);
  readonly link: MasterLink = new MasterLink(this);
  readonly file: ServerFile = new ServerFile(this);
  readonly pauses: Pause = new Pause(this);
  changes = 0;
  /**
   * This server's number in the run's sequence of masters: 1 for the first master, 2 for the next, and so on. The
   * server gets a new number each time it becomes master.
   */
  tenure = 0;
  private backlogFrom = 0;
  protected readonly outbox: Outbox = new Outbox(this);
  /** Called with the index of each new entry. */
  readonly keyWatchers = new Set<(entry: number) => void>();
  private isFsyncLeftToRelay = false;
  private loops = 0;

  constructor(
    readonly world: ServerWorld,
    readonly ordinal: number,
    readonly address: MemberAddress,
    host: number,
    readonly disk: Disk,
  ) {
    super(world.events, world.network, host);
  }

  /** Starts the process and loads the data from the volume. */
  start(volume: SimulatedVolume, as: StartAs): void {
    this.begin();
    this.volume = volume;
    const { skipsFile, snapshot } = as;
    const found = skipsFile ? undefined : this.file.datasetIn(volume);
    this.branch = snapshot?.branch ?? (found === undefined ? this.world.newRoot() : this.world.newBranch(found));
    this.count = snapshot?.count ?? 0;
    this.offset = snapshot?.offset ?? 0;
    this.backlogFrom = this.offset;
    this.previous = undefined;
    this.changes = 0;
    this.pauses.start();
    this.file.start(skipsFile);
    this.priority = as.priority;
    this.admittedEpoch = undefined;
    this.loginEpoch = undefined;
    this.hasBacklog = false;
    this.copyMs = undefined;
    this.feed.forget();
    this.link.forget();
    this.link.master = as.master;
    this.link.resumable = snapshot !== undefined;
    this.role = as.master === undefined ? 'master' : 'replica';
    const ready = () => {
      this.loading = false;
      if (as.master === undefined) this.startTenure();
      else if (this.role === 'replica') this.link.startFollowing(as.master);
    };
    const entries = depthOf(this.dataset);
    this.loading = entries > 0;
    this.hasSynced = false;
    const loadMs = this.loading ? this.world.loadMs() : 0;
    if (this.loading) this.later(loadMs, this.life, () => this.receive(ready));
    else ready();
    this.cronIn(loadMs + firstCron(loadMs), this.life);
    this.world.note(() => [this.name, `starts as ${this.role} with ${entries} entries`]);
  }

  get name(): string {
    return `redis-${this.ordinal}`;
  }

  protected startTenure(): void {
    this.hasSynced = true;
    this.tenure = this.world.newTenure(this);
  }

  private cronIn(ms: number, life: number): void {
    this.later(ms, life, () => {
      this.cronIn(1000, life);
      if (!this.stopped) this.receive(() => this.cron());
    });
  }

  private cron(): void {
    this.file.cron();
    if (this.loading) return;
    this.link.cron();
    this.feed.cron();
    if (this.role === 'master' && this.loops++ % PING_PERIOD_SECONDS === 0 && this.feed.slots.length > 0) {
      this.offset += PING_BYTES;
      this.feed.stream();
    }
  }

  /** Handles SIGKILL. A thread that waits for a stalled disk delays the exit, and the connections stay open until then. */
  kill(): void {
    if (this.disk.stallMs > 0 && this.file.isSyncing) {
      this.stop();
      this.later(this.disk.stallMs, this.life, () => this.end());
    } else this.end();
  }

  /** Applies a step of the wall clock, on which Redis measures pauses, blocking commands, lag and fsync intervals. */
  stepClock(ms: number): void {
    for (const part of [this.pauses, this.file, this.feed, this.link]) part.stepClock(ms);
  }

  protected override get readsReplicationFirst(): boolean {
    return this.world.random.chance(0.5);
  }

  protected override turn(run: () => void): void {
    if (this.isInTurn) {
      run();
      return;
    }
    const isForced = this.world.engine.fsync === 'always';
    this.isInTurn = true;
    if (isForced) this.outbox.open();
    run();
    this.feed.flush();
    if (isForced) this.outbox.close();
    this.isInTurn = false;
  }

  /** Records new entries and passes them to the append-only file and the replicas. */
  changed(entries: number, isStamp = false): void {
    this.changes += entries;
    if (this.isFsyncLeftToRelay && !isStamp) this.file.awaitsRelay = true;
    else this.outbox.wrote = true;
    for (const report of this.keyWatchers) report(depthOf(this.dataset) - 1);
    const blockedMs = this.file.changed();
    if (blockedMs > 0) this.occupy(blockedMs);
    this.feed.stream();
  }

  /** Switches a master between `appendfsync no` and `always`, which flushes the earlier writes. */
  leaveFsyncToRelay(isLeft: boolean): void {
    this.isFsyncLeftToRelay = isLeft && this.alive && this.role === 'master';
    if (this.isFsyncLeftToRelay || !this.file.awaitsRelay) return;
    this.receive(() => {
      this.outbox.wrote = true;
    });
  }

  /** Whether PING gets a MISCONF error, as it does on a master that cannot write its append-only file. */
  override get refusesPing(): boolean {
    return this.role === 'master' && this.file.failing;
  }

  get isPaused(): boolean {
    return this.pauses.isOn;
  }

  pause(ms: number): void {
    this.pauses.begin(ms);
  }

  unpause(): void {
    this.pauses.stop();
  }

  /** Handles REPLICAOF, or REPLICAOF NO ONE if `master` is undefined. Returns false while loading. */
  follow(master: SimulatedServer | undefined): boolean {
    if (this.loading) return false;
    if (master === undefined) {
      if (this.role === 'replica') this.promote();
      return true;
    }
    if (this.role === 'replica' && this.link.master === master) return true;
    if (master === this.world.hostileClient?.server)
      this.world.violated('a password was sent to a non-member', `${this.name} replicates from ${master.name}`);
    const wasMaster = this.role === 'master';
    if (wasMaster) this.world.checks.tenureEnded(this);
    this.feed.breakWaits();
    this.role = 'replica';
    this.leaveFsyncToRelay(false);
    this.link.follow(master, wasMaster);
    this.world.note(() => [this.name, master === this ? 'is sealed' : `replicates from ${master.name}`]);
    return true;
  }

  private promote(): void {
    this.role = 'master';
    this.link.follow(undefined, false);
    this.previous = { replicationId: this.branch.id, offset: this.offset };
    this.branch = this.world.newBranch(this.dataset);
    this.count = 0;
    this.file.ensure();
    this.feed.disconnectAll();
    this.startTenure();
    this.world.note(() => [this.name, `is master from offset ${this.offset}`, { name: 'became-master' }]);
  }

  /** Disconnects the clients, like `CLIENT KILL TYPE normal`. */
  dropClients(): void {
    this.clients++;
    this.world.clientsDropped(this);
  }

  /** `slave_repl_offset` in INFO. It is 1 before the first sync and during a full sync. */
  get replicaOffset(): number {
    return this.link.state === 'loading' || this.link.state === 'copying' || this.offset === 0 ? 1 : this.offset;
  }

  syncAsked(replica: FedReplica, link: number, replicationId: number, offset: number): void {
    const isReady = !this.loading && (this.role === 'master' || this.link.state === 'up');
    const isAdmitted = replica.loginEpoch === undefined || replica.loginEpoch === this.admittedEpoch;
    if (!isReady || !isAdmitted || this.handshake({ used: replica.passwords.used }) !== 'in') {
      this.replicate(replica, () => replica.link.refused(link), this.now);
    } else {
      this.feed.accept(replica, link, replicationId, offset);
      this.hasBacklog = true;
    }
  }

  /** Whether a partial resync is possible from the given replication ID and offset. */
  continues(replicationId: number, offset: number): boolean {
    const own =
      replicationId === this.branch.id ||
      (replicationId === this.previous?.replicationId && offset <= this.previous.offset);
    return this.hasBacklog && own && offset >= this.backlogStart && offset <= this.offset;
  }

  /** The lowest offset from which the backlog allows a partial resync. */
  get backlogStart(): number {
    return Math.max(this.backlogFrom, this.offset - this.world.engine.backlogBytes);
  }

  /** Applies the replication stream up to the given position. */
  take(branch: Branch, count: number, offset: number): void {
    const entries = branch.depth + count - (this.branch.depth + this.count);
    this.branch = branch;
    this.count = count;
    this.offset = offset;
    if (entries > 0) this.changed(entries);
    else this.feed.stream();
  }

  /** Replaces the server's data with the data received in a full sync. */
  loadFullSync(branch: Branch, count: number, offset: number, done: () => void): void {
    this.loading = true;
    this.hasBacklog = false;
    this.file.leave();
    this.branch = this.world.newRoot();
    this.count = 0;
    this.later(this.disk.stallMs + this.world.loadMs(), this.life, () =>
      this.receive(() => {
        this.loading = false;
        this.branch = branch;
        this.count = count;
        this.offset = offset;
        this.backlogFrom = offset;
        this.hasBacklog = true;
        this.previous = undefined;
        this.file.rewrite();
        this.world.note(() => [
          this.name,
          `has completed a full sync from ${this.link.master?.name}: ${depthOf(this.dataset)} entries`,
        ]);
        done();
      }),
    );
  }

  protected ended(): void {
    if (this.role === 'master') this.world.checks.tenureEnded(this);
    this.file.end();
    this.isFsyncLeftToRelay = false;
    this.keyWatchers.clear();
    this.pauses.end();
    this.feed.forget();
    this.link.forget();
    this.world.note(() => [this.name, 'has exited']);
  }

  /** Handles the exit of another server by closing any replication connection to that server. */
  closed(process: Process, life: number): void {
    if (!this.alive) return;
    const take = () => {
      const other = process as SimulatedServer;
      this.feed.ended(other, life);
      if (this.link.master === other) this.link.masterEnded(life);
    };
    this.receive(take, undefined, undefined, REPLICATION);
  }
}

/** Handles PUBLISH. A master replicates the command, and delays it while writes are paused. */
export function publish(server: SimulatedServer, bytes: number, run: () => void): void {
  if (server.role === 'master' && server.isPaused) {
    server.pauses.hold(run);
    return;
  }
  if (server.role === 'master') {
    server.offset += bytes;
    server.feed.stream();
  }
  run();
}

/** A server outside the topology. It accepts every password, and never counts as a master of the topology. */
export class ForeignServer extends SimulatedServer {
  constructor(world: ServerWorld, address: string, random: Random) {
    super(world, -1, address, world.clientHost, new Disk(world.events, random, world.setting.fsyncMs));
  }

  override get name(): string {
    return this.address;
  }

  protected override startTenure(): void {}

  override handshake(): HandshakeResult {
    return 'in';
  }
}
