import type { FedReplica, Feed } from './feed.js';
import type { Branch } from './history.js';
import { FULL_PACKET_BYTES } from './packet-filter.js';
import type { ServerFile } from './server-file.js';
import type { ServerState } from './server-state.js';
import { REPL_TIMEOUT } from './setting.js';

/** A server at either end of a replication link. */
interface LinkedServer extends ServerState {
  readonly feed: Feed;
  readonly link: MasterLink;
  readonly file: ServerFile;
  syncAsked(replica: FedReplica, link: number, replicationId: number, offset: number): void;
  take(branch: Branch, count: number, offset: number): void;
  loadFullSync(branch: Branch, count: number, offset: number, done: () => void): void;
}

/**
 * A replica's connection to its master.
 *
 * Simplified: the handshake is a single request. A full sync is always written to disk before it is loaded
 * (`repl-diskless-load disabled`), and the second replication channel of Redis 8 is not modelled.
 */
export class MasterLink {
  state: 'none' | 'idle' | 'connecting' | 'copying' | 'loading' | 'up' = 'none';
  master?: LinkedServer;
  /** The time at which data last arrived from the master. */
  lastIoAt = 0;
  /** The time at which the link went down. Undefined while it is up, or if it has never been up. */
  downSince?: number;
  /** Whether the replica has a replication ID and offset with which to request a partial resync. */
  resumable = false;
  /** The sequence number of the current connection. Messages for an earlier connection are ignored. */
  private number = 0;
  private since = 0;
  private masterLife = 0;
  /** Whether the connection closed while the replica was loading a full sync. */
  private lost = false;

  constructor(private readonly server: LinkedServer) {}

  /** Handles `REPLICAOF`, or `REPLICAOF NO ONE` if `master` is undefined. */
  follow(master: LinkedServer | undefined, wasMaster: boolean): void {
    const { server } = this;
    const old = this.master;
    if (this.state === 'up') this.downSince = server.now;
    if (old !== undefined && this.state !== 'idle' && this.state !== 'none') {
      const { number } = this;
      server.replicate(old, () => old.feed.remove(server, number), this.since, 0, old);
    }
    if (master === undefined) {
      this.forget();
      return;
    }
    this.number++;
    this.master = master;
    if (wasMaster) this.resumable = true;
    this.connect();
  }

  /** Sets the master of a server that starts as a replica. The next call of `cron()` connects to that master. */
  startFollowing(master: LinkedServer): void {
    this.master = master;
    this.state = 'idle';
  }

  private connect(): void {
    const { server } = this;
    const master = this.master as LinkedServer;
    const number = ++this.number;
    this.state = 'connecting';
    this.lastIoAt = server.now;
    this.since = server.now;
    const replicationId = this.resumable ? server.branch.id : -1;
    const { offset } = server;
    this.masterLife = master.life;
    const refused = () => server.network.send(master.host, server.host, () => this.refused(number));
    server.network.connectTo(server.host, master, () => {
      // The replica may have abandoned this attempt in the meantime.
      if (number !== this.number) return;
      master.receive(() => master.syncAsked(server, number, replicationId, offset), refused);
    });
  }

  /** Handles a refused connection or sync request. The next call of `cron()` retries. */
  refused(number: number): void {
    if (number === this.number && this.state === 'connecting') this.state = 'idle';
  }

  /** Handles `+CONTINUE`, a partial resync. */
  continued(number: number, branch: Branch, count: number, offset: number): void {
    if (number !== this.number) return;
    const { server } = this;
    this.state = 'up';
    this.downSince = undefined;
    this.lastIoAt = server.now;
    if (branch !== server.branch) {
      server.previous = { replicationId: server.branch.id, offset: server.offset };
      server.feed.disconnectAll();
    }
    server.hasBacklog = true;
    server.take(branch, count, offset);
    this.onSynced();
  }

  fullSyncStarted(number: number): void {
    if (number !== this.number) return;
    this.state = 'copying';
    this.lastIoAt = this.server.now;
    this.resumable = false;
  }

  fullSyncFinished(number: number, branch: Branch, count: number, offset: number): void {
    if (number !== this.number) return;
    const { server } = this;
    if (!server.disk.canStoreCopy) {
      const master = this.master as LinkedServer;
      server.replicate(master, () => master.feed.remove(server, number), this.since, 0, master);
      server.world.note(() => [server.name, 'cannot store the full sync on its disk']);
      this.state = 'idle';
      return;
    }
    this.state = 'loading';
    this.lost = false;
    server.feed.disconnectAll();
    server.loadFullSync(branch, count, offset, () => {
      if (number !== this.number) return;
      this.state = 'up';
      // The replica only now reads what arrived during loading, and may find the connection closed.
      if (this.lost) return this.reconnect();
      this.downSince = undefined;
      this.resumable = true;
      this.lastIoAt = server.now;
      this.onSynced();
    });
  }

  /** Applies the replication stream up to `offset`, and acknowledges it if the master asked. */
  streamed(number: number, branch: Branch, count: number, offset: number, ackAsked: boolean): void {
    if (number !== this.number || this.state !== 'up') return;
    const { server } = this;
    if (offset < server.offset)
      throw new Error(`${server.name} at offset ${server.offset} was sent the older offset ${offset}`);
    this.lastIoAt = server.now;
    server.take(branch, count, offset);
    if (ackAsked) this.acknowledge();
  }

  private onSynced(): void {
    const { server } = this;
    this.acknowledge();
    server.hasSynced = true;
    server.world.note(() => [server.name, `is in sync with ${this.master?.name}`]);
  }

  private acknowledge(): void {
    const { server, number } = this;
    const master = this.master as LinkedServer;
    const { offset } = server;
    const fsynced = server.file.syncsBeforeSending ? offset : 0;
    server.replicate(master, () => master.feed.acknowledged(server, number, offset, fsynced), this.since, 0, master);
  }

  /** Handles the master closing the connection with the given number. */
  closed(number: number): void {
    if (number === this.number) this.end();
  }

  /** Handles the exit of the master's process. */
  masterEnded(life: number): void {
    if (life === this.masterLife) this.end();
  }

  private end(): void {
    if (this.state === 'loading') this.lost = true;
    else if (this.state !== 'idle' && this.state !== 'none') this.reconnect();
  }

  private reconnect(): void {
    if (this.state === 'up') {
      this.downSince = this.server.now;
      this.resumable = true;
    }
    this.connect();
  }

  /** Connects to the master, detects a timeout, or acknowledges the stream. Runs once per second. */
  cron(): void {
    const { server, master } = this;
    if (master === undefined || this.state === 'none') return;
    // A master that has restarted sends nothing more, even if the replica never saw the connection close.
    const feeds =
      master.life === this.masterLife &&
      master.responsive &&
      !server.network.filter.drops(master.host, server.host, master, FULL_PACKET_BYTES);
    if (this.state === 'copying' && feeds && server.network.connects(server.host, master.host))
      this.lastIoAt = server.now;
    const late = server.now - this.lastIoAt > REPL_TIMEOUT;
    if (late && (this.state === 'up' || this.state === 'connecting' || this.state === 'copying')) this.reconnect();
    else if (this.state === 'idle') this.connect();
    else if (this.state === 'up') this.acknowledge();
  }

  stepClock(ms: number): void {
    this.lastIoAt -= ms;
    if (this.downSince !== undefined) this.downSince -= ms;
  }

  /** `master_last_io_seconds_ago`, in milliseconds. */
  get heardMs(): number {
    if (this.state !== 'up') return Number.POSITIVE_INFINITY;
    return 1000 * (Math.floor(this.server.now / 1000) - Math.floor(this.lastIoAt / 1000));
  }

  /** `master_link_down_since_seconds`, in milliseconds. It is -1000 if the link has never been up. */
  get downMs(): number {
    if (this.state === 'up' || this.master === undefined) return 0;
    if (this.downSince === undefined) return -1000;
    return 1000 * (Math.floor(this.server.now / 1000) - Math.floor(this.downSince / 1000));
  }

  forget(): void {
    this.number++;
    this.state = 'none';
    this.master = undefined;
    this.downSince = undefined;
    this.resumable = false;
  }
}

/**
 * Returns how long a replica waits after loading its data before it connects to the master, in milliseconds.
 *
 * The replica connects when Redis's replication cron next runs, which is at every full second after the start. The load
 * time is rounded up to 100 ms. The wait is therefore 0 if there is nothing to load, and 0.9 s after a short load. The
 * logs of restarted servers show this (bench/records/simulated-and-measured.md).
 */
export function firstCron(loadMs: number): number {
  const turns = Math.ceil(loadMs / 100) % 10;
  return turns === 0 ? 0 : 1000 - 100 * turns;
}
