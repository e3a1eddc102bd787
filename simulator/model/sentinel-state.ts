import type { MemberAddress } from '../../src/programs/agent/state/observed-state.js';
import type { Disk } from './disk.js';
import type { SimulationEnvironment } from './environment.js';
import { COMMANDS } from './network.js';
import { FULL_PACKET_BYTES } from './packet-filter.js';
import { Process } from './process.js';
import type { SimulatedServer } from './server.js';
import type { SimulatedVolume } from './volume.js';

export type FailoverState =
  | 'none'
  | 'wait-start'
  | 'select-replica'
  | 'send-slaveof-noone'
  | 'wait-promotion'
  | 'reconf-replicas'
  | 'update-config';

export interface Hello {
  readonly currentEpoch: number;
  readonly master: SimulatedServer;
  readonly configEpoch: number;
}

/** The interval between a Sentinel's hello messages, in milliseconds. */
export const PUBLISH_PERIOD = 2000;

/** The part of the simulation that a Sentinel monitors and reports to. */
export interface SentinelWorld extends SimulationEnvironment {
  readonly servers: readonly SimulatedServer[];
  readonly sentinels: readonly SentinelState[];
  readonly checks: { promotes(server: SimulatedServer, orderedAt: number): void };
  configured(sentinel: SentinelState): void;
  notifyAgents(sentinel: SentinelState): void;
  promoting(server: SimulatedServer, by: string, epoch?: number): void;
  spreadHello(server: SimulatedServer, from: SentinelState | undefined, hello: Hello): void;
}

/** The state of a simulated Sentinel, on which its votes, failovers and handling of INFO operate. */
export abstract class SentinelState extends Process {
  readonly port = 'sentinel';
  currentEpoch = 0;
  configEpoch = 0;
  /** The candidate that this Sentinel voted for in `leaderEpoch`. */
  leader?: string;
  leaderEpoch = 0;
  master!: Instance;
  replicas: Instance[] = [];
  others: Instance[] = [];
  objectivelyDown = false;
  failover: FailoverState = 'none';
  failoverEpoch = 0;
  failoverStartAt = 0;
  failoverChangedAt = 0;
  forced = false;
  promoted?: Instance;
  downAfter = 0;
  volume!: SimulatedVolume;
  tiltSince?: number;

  constructor(
    readonly world: SentinelWorld,
    readonly ordinal: number,
    readonly address: MemberAddress,
    /** The run ID. */
    readonly id: string,
    host: number,
    private readonly disk: Disk,
  ) {
    super(world.events, world.network, host);
  }

  get now(): number {
    return this.events.now;
  }

  get name(): string {
    return `sentinel-${this.ordinal}`;
  }

  get pingPeriod(): number {
    return this.world.engine.pingPeriod;
  }

  get failoverInProgress(): boolean {
    return this.failover !== 'none';
  }

  /** Logs an event and publishes it to the agents that subscribe to this Sentinel. */
  emit(line: string): void {
    this.world.note(() => [this.name, line]);
    this.world.notifyAgents(this);
  }

  helloMessage(): Hello {
    const named = this.failover === 'reconf-replicas' || this.failover === 'update-config' ? this.promoted : undefined;
    return {
      currentEpoch: this.currentEpoch,
      master: (named ?? this.master).target as SimulatedServer,
      configEpoch: this.configEpoch,
    };
  }

  /** Makes the next timer run send hello messages to all instances. */
  helloSoon(): void {
    this.master.publishedAt -= PUBLISH_PERIOD + 1;
    for (const instance of this.replicas) instance.publishedAt -= PUBLISH_PERIOD + 1;
    for (const instance of this.others) instance.publishedAt -= PUBLISH_PERIOD + 1;
  }

  clearFailover(): void {
    this.failover = 'none';
    this.forced = false;
    this.promoted = undefined;
  }

  /** Sends a reply, after any write of the configuration file that is in progress. */
  override send(to: number, run: () => void, since?: number, bytes = 0): void {
    const { life } = this;
    if (this.busyUntil <= this.now) super.send(to, run, since, bytes);
    else this.events.at(this.busyUntil, () => this.alive && this.life === life && super.send(to, run, since, bytes));
  }

  /**
   * Rewrites the configuration file. Sentinel blocks while it syncs the file and its directory, and only logs a failure.
   * Simplified: a healthy disk takes no time.
   */
  flush(): void {
    const { isWritable, stallMs, slowness } = this.disk;
    if (!isWritable) return;
    if (stallMs + slowness > 0) this.occupy(Math.max(stallMs, this.busyUntil - this.now) + 2 * slowness);
    this.volume.sentinel = {
      master: this.helloMessage().master.ordinal,
      configEpoch: this.configEpoch,
      leaderEpoch: this.leaderEpoch,
      currentEpoch: this.currentEpoch,
    };
  }

  /** Processes a server's reply to INFO. */
  abstract refresh(instance: Instance, server: SimulatedServer): void;
}

const MIN_LINK_RECONNECT = 15_000;
/** The times that a Sentinel reads from the wall clock for each instance. A time of 0 means never. */
const WALL_CLOCK_TIMES = [
  'subjectivelyDownSince',
  'infoAt',
  'roleReportedAt',
  'configChangedAt',
  'reconfSentAt',
  'publishedAt',
  'reportedDownAt',
  'triedAt',
  'pingPendingAt',
  'pingedAt',
  'availableAt',
  'pongAt',
] as const;

/**
 * The state that a Sentinel tracks for one server or other Sentinel, including the connection
 * (`sentinelRedisInstance`).
 */
export class Instance {
  subjectivelyDown = false;
  subjectivelyDownSince = 0;

  // State of a server, from INFO.
  infoAt = 0;
  runId = 0;
  roleReported: 'master' | 'replica';
  roleReportedAt: number;
  configChangedAt: number;
  linkDownMs = 0;
  linkUp = false;
  follows = '';
  priority = 100;
  offset = 0;
  promoted = false;
  reconf: '' | 'sent' | 'inprog' | 'done' = '';
  reconfSentAt = 0;
  publishedAt: number;

  // State of another Sentinel.
  reportsDown = false;
  reportedDownAt = 0;
  leader?: string;
  leaderEpoch = 0;

  // State of the connection.
  disconnected = true;
  connected = false;
  connectedAt = 0;
  /** The target's start count (`Process.life`) when it accepted the connection, or 0 until then. */
  life = 0;
  triedAt = 0;
  /**
   * The time at which the oldest pending PING was sent, or 0 if there is none. A PING is pending until it gets a valid
   * reply.
   */
  pingPendingAt: number;
  pingedAt = 0;
  availableAt: number;
  pongAt: number;
  /** Whether authentication failed. The connection stays open, but every command on it fails. */
  isDenied = false;
  private infoAskedAt = 0;
  private attempts = 0;
  /** Whether the connection is blocked by a PUBLISH to a paused master. Later commands then wait in `queue`. */
  private held = false;
  /** Whether the pause that has blocked the connection is over. The next pause may already have begun. */
  private isReleased = false;
  private queue: (() => void)[] = [];

  constructor(
    private readonly sentinel: SentinelState,
    readonly target: SimulatedServer | SentinelState,
    readonly kind: 'master' | 'replica' | 'sentinel',
  ) {
    const { now } = sentinel;
    this.roleReported = kind === 'master' ? 'master' : 'replica';
    this.roleReportedAt = now;
    // Start with a pending PING, so that an instance which never replies is also marked as down.
    this.pingPendingAt = now;
    this.availableAt = now;
    this.pongAt = now;
    this.publishedAt = now;
    this.configChangedAt = now;
  }

  get address(): string {
    return this.target.address;
  }

  /** Whether a command sent now would get an immediate reply. */
  private get answers(): boolean {
    return this.hasAnswered(this.sentinel.now);
  }

  /** Whether the reply to a command sent at the time `at` has arrived. */
  private hasAnswered(at: number): boolean {
    const { target, sentinel } = this;
    return (
      this.connected &&
      !this.held &&
      target.hasAnswered(at) &&
      !this.isFiltered &&
      sentinel.network.flows(sentinel.host, target.host, this.connectedAt)
    );
  }

  /** Whether the packet filter drops the next reply. All replies wait behind a pending reply to INFO, which is large. */
  private get isFiltered(): boolean {
    const { target, sentinel } = this;
    return sentinel.network.filter.drops(
      target.host,
      sentinel.host,
      target,
      this.infoAskedAt === 0 ? 0 : FULL_PACKET_BYTES,
    );
  }

  stepClock(ms: number): void {
    for (const time of WALL_CLOCK_TIMES) if (this[time] !== 0) this[time] -= ms;
  }

  /** Updates the subjectively down (SDOWN) state, like `sentinelCheckSubjectivelyDown`. */
  checkDown(): void {
    const { sentinel } = this;
    const { now, downAfter, world } = sentinel;
    let elapsed = 0;
    if (this.pingPendingAt !== 0) elapsed = now - this.pingPendingAt;
    else if (this.disconnected) elapsed = now - this.availableAt;
    if (
      !this.disconnected &&
      now - this.connectedAt > MIN_LINK_RECONNECT &&
      this.pingPendingAt !== 0 &&
      now - this.pingPendingAt > downAfter / 2 &&
      now - this.pongAt > downAfter / 2
    ) {
      this.disconnect();
    }
    const down =
      elapsed > downAfter ||
      (this.kind === 'master' &&
        this.roleReported === 'replica' &&
        now - this.roleReportedAt > downAfter + 2 * world.engine.infoPeriod);
    if (down && !this.subjectivelyDown) {
      this.subjectivelyDownSince = now;
    }
    if (down !== this.subjectivelyDown && this.kind === 'master')
      sentinel.emit(`${down ? '+' : '-'}sdown ${this.address}`);
    this.subjectivelyDown = down;
  }

  /** Maintains the connection on each timer run: detects a close, reconnects, and processes pending replies. */
  tick(): void {
    const { target, sentinel } = this;
    if (this.connected && (!target.alive || target.life !== this.life)) {
      if (sentinel.network.flows(sentinel.host, target.host, this.connectedAt)) this.disconnect();
    }
    if (this.disconnected && sentinel.now - this.triedAt >= sentinel.pingPeriod) this.connect();
    if (!this.connected) return;
    // Unblock the connection even if the server is busy, because a server with a slow disk may never be idle.
    if (
      this.held &&
      target.alive &&
      !target.stopped &&
      (this.isReleased || !(this.target as SimulatedServer).isPaused)
    ) {
      this.held = false;
      const { queue } = this;
      this.queue = [];
      for (const run of queue) run();
    }
    if (this.pingPendingAt !== 0 && this.hasAnswered(Math.max(this.pingPendingAt, this.connectedAt))) this.pong();
    if (this.infoAskedAt !== 0 && this.hasAnswered(this.infoAskedAt)) {
      this.infoAskedAt = 0;
      if (!this.isDenied) sentinel.refresh(this, this.target as SimulatedServer);
    }
  }

  private connect(): void {
    const { target, sentinel } = this;
    this.triedAt = sentinel.now;
    this.disconnected = false;
    this.connected = false;
    this.life = 0;
    if (this.pingPendingAt === 0) this.pingPendingAt = sentinel.now;
    this.pingedAt = sentinel.now;
    this.connectedAt = sentinel.now;
    const attempt = ++this.attempts;
    sentinel.network.connectTo(sentinel.host, target, () => {
      if (this.attempts !== attempt || this.disconnected || this.connected) return;
      const handshake = target.alive ? target.handshake({ used: sentinel.passwords.used }) : 'untrusted';
      if (handshake === 'untrusted') {
        this.disconnect();
        return;
      }
      this.isDenied = handshake === 'denied';
      this.connected = true;
      this.life = target.life;
      this.connectedAt = sentinel.now;
      if (this.answers && sentinel.responsive) this.pong();
    });
  }

  /** Closes the connection and discards its queued commands. A pending PING stays pending. */
  disconnect(): void {
    this.disconnected = true;
    this.connected = false;
    this.infoAskedAt = 0;
    this.held = false;
    this.queue = [];
  }

  /** Closes the connection if it is blocked because the given server has paused writes. */
  freedFrom(server: SimulatedServer): void {
    if (this.held && this.target === server) this.disconnect();
  }

  private pong(): void {
    const { now } = this.sentinel;
    this.pongAt = now;
    // Any error other than LOADING and MASTERDOWN counts as no reply.
    if (this.isDenied || this.target.refusesPing) return;
    this.availableAt = now;
    this.pingPendingAt = 0;
  }

  ping(): void {
    const { now } = this.sentinel;
    this.pingedAt = now;
    if (this.pingPendingAt === 0) this.pingPendingAt = now;
    if (this.answers) this.pong();
  }

  askInfo(): void {
    this.infoAskedAt ||= this.sentinel.now;
    if (!this.answers) return;
    this.infoAskedAt = 0;
    if (!this.isDenied) this.sentinel.refresh(this, this.target as SimulatedServer);
  }

  /** Sends a command that runs in the target process. It is queued if the connection is blocked. */
  command(run: () => void): void {
    const { target, sentinel } = this;
    if (this.isDenied) return;
    if (this.held) {
      this.queue.push(run);
      return;
    }
    const { life } = this;
    sentinel.network.send(
      sentinel.host,
      target.host,
      () => target.receive(run, undefined, life),
      this.connectedAt,
      COMMANDS,
      target,
    );
  }

  /** Sends a PUBLISH. If the target is a master whose writes are paused, the command blocks the connection. */
  publish(run: () => void): void {
    if (this.isDenied || !this.hasAnswered(this.sentinel.now - 500)) return;
    const server = this.target as SimulatedServer;
    if (this.kind !== 'sentinel' && server.isPaused && server.role === 'master') {
      this.held = true;
      this.isReleased = false;
      server.pauses.hold(() => {
        this.isReleased = true;
      });
      this.queue.push(run);
    } else {
      run();
    }
  }
}
