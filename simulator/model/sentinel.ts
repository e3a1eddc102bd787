import { askOthers, MAX_DESYNC, selectReplica, stepFailover } from './sentinel-failover.js';
import { type Hello, Instance, PUBLISH_PERIOD, SentinelState } from './sentinel-state.js';
import { publish, type SimulatedServer } from './server.js';
import { slaveof } from './server-commands.js';
import type { SentinelFile, SimulatedVolume } from './volume.js';

const TILT_TRIGGER = 2000;
const HELLO_BYTES = 200;

/**
 * A model of Sentinel, based on Redis' sentinel.c: its timer, failure detection, votes, failovers, hello messages and
 * configuration file.
 *
 * Simplified:
 * - A PING, INFO or PUBLISH to a responsive instance gets its reply in the same timer run, without a round trip.
 * - There is one master, and there are no scripts.
 * - Pub/Sub connections (`pc`) are not modelled. A hello message reaches every Sentinel that is connected to the
 *   server.
 * - A hello message with no new information is not sent.
 */
export class Sentinel extends SentinelState {
  /** Whether the pod's agent has claimed the next restart for this Sentinel. */
  isClaimed = false;
  /** Whether the Sentinel lists a peer that has left. Simplified: that peer does not count towards the majority. */
  hasStalePeer = false;
  private timerAt = 0;

  start(volume: SimulatedVolume, state: SentinelFile): void {
    this.begin();
    this.volume = volume;
    this.isClaimed = false;
    this.hasStalePeer = false;
    const { world } = this;
    this.downAfter = world.engine.downAfter;
    this.configEpoch = state.configEpoch;
    this.leaderEpoch = state.leaderEpoch;
    this.currentEpoch = Math.max(state.currentEpoch, state.configEpoch, state.leaderEpoch);
    this.tiltSince = undefined;
    this.monitor(world.servers[state.master] as SimulatedServer);
    this.others = world.sentinels
      .filter((sentinel) => sentinel !== this && world.lists(this.host, sentinel.host))
      .map((sentinel) => new Instance(this, sentinel, 'sentinel'));
    this.flush();
    this.timerAt = this.now;
    this.tick(this.life);
    world.configured(this);
    world.note(() => [this.name, `starts, master ${this.master.address} in epoch ${this.configEpoch}`]);
  }

  /** Schedules the next run of Sentinel's timer. As in Redis, the frequency is random, from 10 to 19 Hz. */
  private tick(life: number): void {
    this.events.after(1000 / (10 + this.world.random.below(10)), () => {
      if (!this.alive || this.life !== life) return;
      if (this.responsive) this.timer();
      this.tick(life);
    });
  }

  protected override resumed(): void {
    this.timer();
  }

  /** Applies a step of the wall clock, by moving every stored time in the opposite direction. */
  stepClock(ms: number): void {
    this.timerAt -= ms;
    this.failoverStartAt -= ms;
    this.failoverChangedAt -= ms;
    for (const instance of [this.master, ...this.replicas, ...this.others]) instance.stepClock(ms);
  }

  private timer(): void {
    const { now } = this;
    if (now < this.timerAt || now - this.timerAt > TILT_TRIGGER) {
      this.tiltSince = now;
      this.world.note(() => [this.name, '+tilt']);
    }
    this.timerAt = now;
    this.handle(this.master);
    for (const replica of this.replicas) this.handle(replica);
    for (const other of this.others) this.handle(other);
    if (this.failover === 'update-config') {
      const to = this.promoted ?? this.master;
      this.switchTo(to.target as SimulatedServer);
    }
  }

  private handle(instance: Instance): void {
    instance.tick();
    if (!instance.disconnected) this.sendPeriodically(instance);
    if (this.tiltSince !== undefined) {
      if (this.now - this.tiltSince < this.world.engine.tiltPeriod) return;
      this.tiltSince = undefined;
      this.world.note(() => [this.name, '-tilt']);
    }
    instance.checkDown();
    if (instance.kind !== 'master') return;
    this.checkObjectivelyDown();
    if (this.startFailoverIfNeeded()) askOthers(this, true);
    if (this.failoverInProgress) stepFailover(this);
    askOthers(this, false);
  }

  private sendPeriodically(instance: Instance): void {
    const { now } = this;
    const { infoPeriod } = this.world.engine;
    if (instance.kind !== 'sentinel') {
      const often =
        instance.kind === 'replica' && (this.objectivelyDown || this.failoverInProgress || instance.linkDownMs !== 0);
      if (instance.infoAt === 0 || now - instance.infoAt > (often ? 1000 : infoPeriod)) instance.askInfo();
    }
    const period = Math.min(this.downAfter, this.pingPeriod);
    if (now - instance.pongAt > period && now - instance.pingedAt > period / 2) instance.ping();
    if (now - instance.publishedAt > PUBLISH_PERIOD) this.hello(instance);
  }

  private checkObjectivelyDown(): void {
    let agree = 0;
    if (this.master.subjectivelyDown) {
      agree = 1;
      for (const other of this.others) if (other.reportsDown) agree++;
    }
    const down = agree >= this.world.engineOf(this.host).quorum;
    if (down !== this.objectivelyDown) this.emit(`${down ? '+' : '-'}odown ${this.master.address}`);
    this.objectivelyDown = down;
  }

  private startFailoverIfNeeded(): boolean {
    if (!this.objectivelyDown || this.failoverInProgress) return false;
    if (this.now - this.failoverStartAt < 2 * this.world.engine.failoverTimeout) return false;
    this.startFailover();
    return true;
  }

  private startFailover(): void {
    this.failover = 'wait-start';
    this.failoverEpoch = ++this.currentEpoch;
    this.failoverStartAt = this.now + this.world.random.below(MAX_DESYNC);
    this.failoverChangedAt = this.now;
    this.emit(`+try-failover in epoch ${this.failoverEpoch}`);
  }

  /** Sends a hello message, directly to a Sentinel or through a server's Pub/Sub channel. */
  private hello(instance: Instance): void {
    const message = this.helloMessage();
    if (instance.kind === 'sentinel') {
      instance.publishedAt = this.now;
      const other = instance.target as Sentinel;
      if (other.knows(message)) return;
      instance.command(() => other.processHello(message));
      return;
    }
    const server = instance.target as SimulatedServer;
    instance.publish(() => {
      instance.publishedAt = this.now;
      const hello = () => publish(server, HELLO_BYTES, () => this.world.spreadHello(server, this, message));
      server.receive(hello);
    });
  }

  /** Whether the hello message contains nothing new for this Sentinel. */
  knows(hello: Hello): boolean {
    return this.currentEpoch >= hello.currentEpoch && this.configEpoch >= hello.configEpoch;
  }

  processHello(hello: Hello): void {
    if (hello.currentEpoch > this.currentEpoch) {
      this.currentEpoch = hello.currentEpoch;
      this.flush();
    }
    if (this.configEpoch >= hello.configEpoch) return;
    this.configEpoch = hello.configEpoch;
    if (hello.master !== this.master.target) this.switchTo(hello.master);
    else this.world.configured(this);
  }

  /** Switches to a new master (`+switch-master`). */
  switchTo(server: SimulatedServer): void {
    const { infoAt } = this.master;
    const old = this.master.target as SimulatedServer;
    this.monitor(server);
    // As in sentinel.c, the next INFO is not sent any earlier because of the switch.
    this.master.infoAt = infoAt;
    this.flush();
    this.world.note(() => [
      this.name,
      `+switch-master ${old.address} to ${server.address} in epoch ${this.configEpoch}`,
    ]);
    this.world.configured(this);
  }

  /** Starts to monitor `server` as the master, and discards the state of the previous master and its replicas. */
  private monitor(server: SimulatedServer): void {
    this.clearFailover();
    this.objectivelyDown = false;
    this.failoverStartAt = Number.NEGATIVE_INFINITY;
    this.leader = undefined;
    this.master = new Instance(this, server, 'master');
    this.replicas = this.world.servers
      .filter((other) => other !== server)
      .map((other) => new Instance(this, other, 'replica'));
  }

  /**
   * Processes a server's INFO reply, like `sentinelRefreshInstanceInfo`. The reply can make the Sentinel advance a
   * failover or reconfigure the server.
   */
  refresh(instance: Instance, server: SimulatedServer): void {
    const { now } = this;
    instance.infoAt = now;
    instance.runId = server.startedAt + 1;
    const role = server.role;
    if (role === 'replica') {
      const follows = server.link.master?.address ?? '';
      if (follows !== instance.follows) {
        instance.follows = follows;
        instance.configChangedAt = now;
      }
      instance.linkDownMs = server.link.downMs;
      instance.linkUp = server.link.state === 'up';
      instance.priority = server.priority;
      instance.offset = server.replicaOffset;
    } else {
      instance.linkDownMs = 0;
    }
    if (role !== instance.roleReported) {
      instance.roleReported = role;
      instance.roleReportedAt = now;
      if (role === 'replica') instance.configChangedAt = now;
    }
    if (this.tiltSince !== undefined || instance.kind === 'master') return;
    if (role === 'master') seenAsMaster(this, instance);
    else seenAsReplica(this, instance);
  }

  /** Handles `SENTINEL FAILOVER`. Returns false if a failover is in progress or no replica can be promoted. */
  failoverAsked(): boolean {
    if (this.failoverInProgress || selectReplica(this) === undefined) return false;
    this.startFailover();
    this.forced = true;
    return true;
  }

  /** Returns when the authenticated connection to the server was opened, or undefined if there is none. */
  connectedSince(server: SimulatedServer): number | undefined {
    const instance =
      this.master.target === server ? this.master : this.replicas.find(({ target }) => target === server);
    return instance?.connected && !instance.isDenied && instance.life === server.life
      ? instance.connectedAt
      : undefined;
  }

  /** Closes all outgoing connections, so that they are reopened with the current password. */
  reconnect(): void {
    for (const instance of [this.master, ...this.replicas, ...this.others]) instance.disconnect();
  }

  /** Replaces the entry of each Sentinel that reports the master as down, as a hello message with a new ID does. */
  replaceVoters(): void {
    this.others = this.others.map((other) =>
      other.reportsDown ? new Instance(this, other.target, 'sentinel') : other,
    );
    this.flush();
  }

  /** Closes any connection that is blocked because the given server has paused writes. */
  freedFrom(server: SimulatedServer): void {
    for (const instance of [this.master, ...this.replicas]) instance.freedFrom(server);
  }

  protected ended(): void {
    this.world.note(() => [this.name, 'has exited']);
  }
}

function seenAsMaster(sentinel: SentinelState, instance: Instance): void {
  const { now } = sentinel;
  if (instance.promoted && sentinel.failover === 'wait-promotion') {
    sentinel.configEpoch = sentinel.failoverEpoch;
    sentinel.failover = 'reconf-replicas';
    sentinel.failoverChangedAt = now;
    sentinel.flush();
    sentinel.world.configured(sentinel);
    sentinel.emit(`+promoted-slave ${instance.address} in epoch ${sentinel.configEpoch}`);
    sentinel.helloSoon();
    return;
  }
  const wait = 4 * PUBLISH_PERIOD;
  if (
    !instance.promoted &&
    masterLooksSane(sentinel) &&
    noDownFor(instance, now, wait) &&
    now - instance.roleReportedAt > wait
  ) {
    const { master } = sentinel;
    instance.command(() => slaveof(instance.target as SimulatedServer, master.target as SimulatedServer));
    sentinel.world.note(() => [sentinel.name, `+convert-to-slave ${instance.address}`]);
  }
}

function seenAsReplica(sentinel: SentinelState, instance: Instance): void {
  const { now } = sentinel;
  const { failoverTimeout } = sentinel.world.engine;
  const { master } = sentinel;
  if (
    instance.follows !== master.address &&
    masterLooksSane(sentinel) &&
    noDownFor(instance, now, failoverTimeout) &&
    now - instance.configChangedAt > failoverTimeout
  ) {
    instance.command(() => slaveof(instance.target as SimulatedServer, master.target as SimulatedServer));
    sentinel.world.note(() => [sentinel.name, `+fix-slave-config ${instance.address}`]);
  }
  if (instance.reconf === 'sent' && instance.follows === sentinel.promoted?.address) instance.reconf = 'inprog';
  if (instance.reconf === 'inprog' && instance.linkUp) instance.reconf = 'done';
}

function masterLooksSane(sentinel: SentinelState): boolean {
  const { master } = sentinel;
  return (
    master.roleReported === 'master' &&
    !master.subjectivelyDown &&
    !sentinel.objectivelyDown &&
    sentinel.now - master.infoAt < 2 * sentinel.world.engine.infoPeriod
  );
}

function noDownFor(instance: Instance, now: number, ms: number): boolean {
  return instance.subjectivelyDownSince === 0 || now - instance.subjectivelyDownSince > ms;
}
