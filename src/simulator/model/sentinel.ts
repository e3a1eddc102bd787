import type { Address } from '../../programs/agent/decide/known.js';
import { Process } from './process.js';
import { type FailoverState, selectReplica, stepFailover } from './sentinel-failover.js';
import { PUBLISH_PERIOD, takeInfo } from './sentinel-info.js';
import { Instance } from './sentinel-instance.js';
import { askOthers, MAX_DESYNC } from './sentinel-votes.js';
import type { Server } from './server.js';
import { publish } from './server-commands.js';
import type { SentinelFile, Volume } from './volume.js';
import type { ModelEvent, World } from './world.js';

const TILT_TRIGGER = 2000;
const HELLO_BYTES = 200;

/**
 * A Sentinel, after Redis' sentinel.c: its timer, what it considers down, votes, failovers, hello messages and its file.
 *
 * Simpler than Sentinel: a PING, INFO or PUBLISH that can be answered is answered at the timer's turn that sends it, without
 * the way there and back; there is one master; the subscriptions (`pc`) are not modelled, a hello message reaches all
 * Sentinels whose connection to that server stands; a hello that tells nothing new is not sent at all; no scripts.
 */
export class Sentinel extends Process {
  currentEpoch = 0;
  configEpoch = 0;
  /** Its own vote, and in which epoch. */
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
  volume!: Volume;
  tiltSince?: number;
  private timerAt = 0;

  constructor(
    readonly world: World,
    readonly ordinal: number,
    readonly address: Address,
    /** myid */
    readonly id: string,
    host: number,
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

  start(volume: Volume, state: SentinelFile): void {
    this.begin();
    this.volume = volume;
    const { world } = this;
    this.downAfter = world.engine.downAfter;
    this.configEpoch = state.configEpoch;
    this.leaderEpoch = state.leaderEpoch;
    this.leader = undefined;
    this.currentEpoch = Math.max(state.currentEpoch, state.configEpoch, state.leaderEpoch);
    this.tiltSince = undefined;
    this.failoverStartAt = Number.NEGATIVE_INFINITY;
    this.objectivelyDown = false;
    this.clearFailover();
    this.master = new Instance(this, world.servers[state.master] as Server, 'master');
    this.replicas = world.servers
      .filter((server) => server.ordinal !== state.master)
      .map((server) => new Instance(this, server, 'replica'));
    this.others = world.sentinels
      .filter((sentinel) => sentinel !== this)
      .map((sentinel) => new Instance(this, sentinel, 'sentinel'));
    this.flush();
    this.timerAt = this.now;
    this.tick(this.life);
    world.configured(this);
    world.note(() => [this.name, `starts, master ${this.master.address} in epoch ${this.configEpoch}`]);
  }

  /** Redis changes its `hz` at each turn, from 10 up to 19. */
  private tick(life: number): void {
    this.events.after(1000 / (10 + this.world.random.below(10)), () => {
      if (!this.alive || this.life !== life) return;
      if (!this.stopped) this.timer();
      this.tick(life);
    });
  }

  protected override resumed(): void {
    this.timer();
  }

  private timer(): void {
    const { now } = this;
    if (now - this.timerAt > TILT_TRIGGER) {
      this.tiltSince = now;
      this.world.note(() => [this.name, '+tilt']);
    }
    this.timerAt = now;
    this.handle(this.master);
    for (const replica of this.replicas) this.handle(replica);
    for (const other of this.others) this.handle(other);
    if (this.failover === 'update-config') {
      const to = this.promoted ?? this.master;
      this.switchTo(to.target as Server);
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

  /** An event, to the log and to those who subscribe. */
  tell(line: string, event?: ModelEvent): void {
    this.world.note(() => [this.name, line, event]);
    this.world.tellAgents(this);
  }

  private checkObjectivelyDown(): void {
    let agree = 0;
    if (this.master.subjectivelyDown) {
      agree = 1;
      for (const other of this.others) if (other.saysDown) agree++;
    }
    const down = agree >= this.world.engine.quorum;
    if (down !== this.objectivelyDown) this.tell(`${down ? '+' : '-'}odown ${this.master.address}`);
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
    this.tell(`+try-failover in epoch ${this.failoverEpoch}`);
  }

  /** The hello message by which Sentinels tell one another of a new master. */
  private hello(instance: Instance): void {
    const news = this.helloMessage();
    if (instance.kind === 'sentinel') {
      instance.publishedAt = this.now;
      const other = instance.target as Sentinel;
      if (other.knows(news)) return;
      instance.command(() => other.takeHello(news));
      return;
    }
    const server = instance.target as Server;
    instance.publish(() => {
      instance.publishedAt = this.now;
      const hello = () => publish(server, HELLO_BYTES, () => server.world.spreadHello(server, this, news));
      server.receive(hello);
    });
  }

  helloMessage(): Hello {
    const named = this.failover === 'reconf-replicas' || this.failover === 'update-config' ? this.promoted : undefined;
    return {
      currentEpoch: this.currentEpoch,
      master: (named ?? this.master).target as Server,
      configEpoch: this.configEpoch,
    };
  }

  /** Would the message tell it anything? */
  knows(hello: Hello): boolean {
    return this.currentEpoch >= hello.currentEpoch && this.configEpoch >= hello.configEpoch;
  }

  takeHello(hello: Hello): void {
    if (hello.currentEpoch > this.currentEpoch) {
      this.currentEpoch = hello.currentEpoch;
      this.flush();
    }
    if (this.configEpoch >= hello.configEpoch) return;
    this.configEpoch = hello.configEpoch;
    if (hello.master !== this.master.target) this.switchTo(hello.master);
    else this.world.configured(this);
  }

  /** The next hello goes out at once. */
  helloSoon(): void {
    this.master.publishedAt -= PUBLISH_PERIOD + 1;
    for (const instance of this.replicas) instance.publishedAt -= PUBLISH_PERIOD + 1;
    for (const instance of this.others) instance.publishedAt -= PUBLISH_PERIOD + 1;
  }

  /** +switch-master */
  switchTo(server: Server): void {
    const { infoAt } = this.master;
    const old = this.master.target as Server;
    this.clearFailover();
    this.objectivelyDown = false;
    this.failoverStartAt = Number.NEGATIVE_INFINITY;
    this.leader = undefined;
    this.master = new Instance(this, server, 'master');
    // It is not asked sooner for that, as in sentinel.c.
    this.master.infoAt = infoAt;
    this.replicas = this.world.servers
      .filter((other) => other !== server)
      .map((other) => new Instance(this, other, 'replica'));
    this.flush();
    this.world.note(() => [
      this.name,
      `+switch-master ${old.address} to ${server.address} in epoch ${this.configEpoch}`,
    ]);
    this.world.configured(this);
  }

  clearFailover(): void {
    this.failover = 'none';
    this.forced = false;
    this.promoted = undefined;
  }

  /** An INFO has come. */
  refresh(instance: Instance, server: Server): void {
    takeInfo(this, instance, server);
  }

  flush(): void {
    this.volume.sentinel = {
      master: this.helloMessage().master.ordinal,
      configEpoch: this.configEpoch,
      leaderEpoch: this.leaderEpoch,
      currentEpoch: this.currentEpoch,
    };
  }

  /** SENTINEL FAILOVER */
  failoverAsked(): boolean {
    if (this.failoverInProgress || selectReplica(this) === undefined) return false;
    this.startFailover();
    this.forced = true;
    return true;
  }

  /** Since when its connection to that server stands; undefined without one. */
  connectedSince(server: Server): number | undefined {
    const instance =
      this.master.target === server ? this.master : this.replicas.find(({ target }) => target === server);
    return instance?.connected && !instance.isDenied && instance.life === server.life
      ? instance.connectedAt
      : undefined;
  }

  /** Its links are recreated, as when a password is set. */
  reconnect(): void {
    for (const instance of [this.master, ...this.replicas, ...this.others]) instance.disconnect();
  }

  /** The server closes the connection on which a PUBLISH is held. */
  freedFrom(server: Server): void {
    for (const instance of [this.master, ...this.replicas]) instance.freedFrom(server);
  }

  protected ended(): void {
    this.world.note(() => [this.name, 'has ended']);
  }
}

/** What a hello message tells of the master. */
export interface Hello {
  readonly currentEpoch: number;
  readonly master: Server;
  readonly configEpoch: number;
}
