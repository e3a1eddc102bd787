import type { EventFields } from '../../contract/agent-events.js';
import { Clock } from '../../programs/agent/common/clock.js';
import type { AgentEvent } from '../../programs/agent/common/events.js';
import type { PodConfig } from '../../programs/agent/decide/observed-state.js';
import type { decidePassword } from '../../programs/agent/decide/password.js';
import type { decideRenewal } from '../../programs/agent/decide/renewal.js';
import type { decideStaleVotes } from '../../programs/agent/decide/stale-votes.js';
import type { Decide, Driver, DriverProps } from '../../programs/agent/drive/driver.js';
import { SimulatedAgent } from './agent.js';
import { Checks } from './checks.js';
import type { SimulatedQuery } from './connection.js';
import { EventQueue } from './events.js';
import { Feeder } from './feeder.js';
import { Branch, type Dataset } from './history.js';
import { HostileClient } from './hostile-client.js';
import { WriteLedger } from './ledger.js';
import { SimulatedNetwork } from './network.js';
import { SimulatedPod } from './pod.js';
import type { ProcessPeer } from './process.js';
import { Random } from './random.js';
import { SimulatedReader } from './reader.js';
import { ReceivingChecks } from './receiving-checks.js';
import { SimulatedRelay } from './relay.js';
import { SimulatedSecrets } from './secrets.js';
import { type Hello, Sentinel } from './sentinel.js';
import { SimulatedServer } from './server.js';
import { type Addresses, addressesOf, podConfigOf, type Setting, type SimulatedEngineSettings } from './setting.js';
import { Disk } from './volume.js';
import { SimulatedWriter } from './writer.js';

/**
 * Deliberate deviations from the real behavior. Tests use them to show that the simulator detects the resulting
 * violations.
 */
export interface Differences {
  /** Replaces the agent's decision function. */
  readonly decide?: Decide;
  /** Creates each agent's driver, for example one that records its inputs and outputs. */
  readonly driver?: (props: DriverProps<SimulatedQuery>) => Driver<SimulatedQuery>;
  /** Stops agents from detecting their own stalls, so that a stalled agent wrongly blames the servers. */
  readonly ignoresStalls?: boolean;
  /**
   * The `replica-priority` with which servers start.
   * @default 0
   */
  readonly startPriority?: number;
  /** Replaces the decision functions for password rotation, certificate renewal and stale Sentinel votes. */
  readonly steps?: {
    readonly password?: typeof decidePassword;
    readonly renewal?: typeof decideRenewal;
    readonly staleVotes?: typeof decideStaleVotes;
  };
  /**
   * The number of replicas that must confirm a write before the client gets its reply, in the durable profile.
   * @default - `minReplicas`
   */
  readonly relayConfirmations?: number;
  readonly engine?: Partial<SimulatedEngineSettings>;
  readonly plan?: (plan: PodConfig) => PodConfig;
}

/** A named event from a simulated server, Sentinel or fault. Events from agents have the type `AgentEvent` instead. */
export interface ModelEvent {
  readonly name: 'promotion-ordered' | 'became-master' | 'considered-down' | 'node-isolated';
  readonly fields?: EventFields;
}

/** One log entry: its source, its message, and the structured event if there is one. */
export type Note = readonly [who: string, what: string, event?: AgentEvent | ModelEvent];

/** One simulated topology with its pods, network, clients and invariant checks. */
export class World {
  readonly events = new EventQueue();
  readonly network: SimulatedNetwork;
  readonly random: Random;
  readonly engine: SimulatedEngineSettings;
  readonly servers: SimulatedServer[] = [];
  readonly sentinels: Sentinel[] = [];
  readonly pods: SimulatedPod[] = [];
  readonly disks: Disk[] = [];
  readonly writers: SimulatedWriter[] = [];
  /** The gateways, by the ordinal of their server. Empty unless the profile is durable. */
  readonly relays: SimulatedRelay[] = [];
  readonly ledger: WriteLedger;
  readonly checks: Checks;
  readonly secrets: SimulatedSecrets;
  /** The simulated migration that loads data into the topology. Undefined unless `Setting.receives` is set. */
  readonly feeder?: Feeder;
  readonly receivingChecks?: ReceivingChecks;
  /** The client that attacks the topology. Undefined unless `Setting.hostile` is set. */
  readonly hostileClient?: HostileClient;
  readonly startPriority: number;
  readonly relayConfirmations: number;
  /** Whether no fault is active. If so, clients write less often to speed up the simulation. */
  isQuiet = true;
  /** Whether the gateways stall at random while a fault is active. */
  stallsGateways = true;
  /** The time at which a server or Sentinel container last started. */
  lastContainerAt = 0;
  /**
   * The multiplier for the durations of full syncs, loading and rewrites. A higher value simulates a larger dataset.
   */
  growth = 1;
  private branches = 0;
  private terms = 0;
  private readonly addresses: Addresses;
  private readonly agentPeers: ProcessPeer[] = [];
  private readonly byAddress = new Map<string, SimulatedServer>();
  private readonly sentinelsByAddress = new Map<string, Sentinel>();

  constructor(
    readonly setting: Setting,
    private readonly differences: Differences = {},
    private readonly listener?: (at: number, note: Note) => void,
  ) {
    const { seed, servers, separateSentinels } = setting;
    this.random = new Random(seed, 'world');
    this.engine = { ...setting.engine, ...differences.engine };
    this.startPriority = differences.startPriority ?? 0;
    this.relayConfirmations = differences.relayConfirmations ?? this.engine.minReplicas;
    this.addresses = addressesOf(setting);
    const pods = servers + separateSentinels;
    this.network = new SimulatedNetwork(this.events, new Random(seed, 'network'), setting.latency, pods + 1);
    this.ledger = new WriteLedger(this);
    this.checks = new Checks(this);
    this.secrets = new SimulatedSecrets(this);
    this.feeder = setting.receives ? new Feeder(this) : undefined;
    this.receivingChecks = this.feeder && new ReceivingChecks(this, this.feeder);
    this.hostileClient = setting.hostile ? new HostileClient(this) : undefined;
    for (let ordinal = 0; ordinal < pods; ordinal++) this.addPod(ordinal, ordinal < servers);
    for (const server of this.servers) for (const other of this.servers) if (other !== server) other.watch(server);
    for (const process of [...this.servers, ...this.sentinels]) {
      for (const peer of this.agentPeers) process.watch(peer);
    }
    for (let index = 0; index < setting.writers; index++)
      this.writers.push(new SimulatedWriter(this, this.clientHost, index));
  }

  /** The index of the network host on which the clients run, outside the topology's pods. */
  get clientHost(): number {
    return this.setting.servers + this.setting.separateSentinels;
  }

  private addPod(host: number, hasServer: boolean): void {
    const { setting } = this;
    const ordinal = hasServer ? host : host - setting.servers;
    const defaultPlan = podConfigOf(setting, this.addresses, ordinal, hasServer);
    const plan = this.differences.plan?.(defaultPlan) ?? defaultPlan;
    const disk = new Disk(new Random(setting.seed, `disk-${host}`), setting.fsyncMs);
    this.disks.push(disk);
    const server = hasServer ? new SimulatedServer(this, ordinal, plan.me, host, disk) : undefined;
    if (server) {
      this.servers.push(server);
      if (setting.profile === 'durable') this.relays.push(new SimulatedRelay(server));
      this.byAddress.set(server.address, server);
    }
    let sentinel: Sentinel | undefined;
    if (plan.hasSentinel) {
      sentinel = new Sentinel(
        this,
        ordinal,
        plan.sentinels[ordinal] as string,
        plan.sentinelIds[ordinal] as string,
        host,
      );
      this.sentinels.push(sentinel);
      this.sentinelsByAddress.set(sentinel.address, sentinel);
    }
    const pod = new SimulatedPod(this, plan, host, server, sentinel);
    this.pods.push(pod);
    server?.watch({ host, closed: () => pod.serverEnded() });
    sentinel?.watch({ host, closed: () => pod.sentinelEnded() });
    this.agentPeers.push({ host, closed: (process, life) => pod.agent?.closed(process, life) });
  }

  begin(): void {
    for (const pod of this.pods) this.events.after(this.random.between(0, 500), () => pod.create());
    for (const writer of this.writers) writer.begin();
    // A reader on a server's node stays with that server in a partition.
    if (this.relays.length > 0)
      for (const host of [0, this.clientHost]) new SimulatedReader(this, host, this.writers.length).begin();
    this.feeder?.begin();
  }

  newAgent(pod: SimulatedPod): SimulatedAgent {
    return new SimulatedAgent(this, pod, pod.host, this.differences);
  }

  newClock(timerScale: number): Clock {
    const clock = new Clock(() => this.events.now / timerScale);
    if (this.differences.ignoresStalls) clock.expect = () => {};
    return clock;
  }

  /** The most recently promoted master that is running, ignoring the pods in `except`. */
  newestMaster(except?: ReadonlySet<number>): SimulatedServer | undefined {
    const masters = this.servers.filter(({ alive, role, host }) => alive && role === 'master' && !except?.has(host));
    return masters.sort((one, other) => other.term - one.term)[0];
  }

  serverAt(address: string): SimulatedServer | undefined {
    return this.byAddress.get(address);
  }

  sentinelAt(address: string): Sentinel | undefined {
    return this.sentinelsByAddress.get(address);
  }

  newRoot(): Branch {
    return new Branch(++this.branches);
  }

  newBranch(from: Dataset): Branch {
    return new Branch(++this.branches, from.branch, from.count);
  }

  copyMs(): number {
    return this.growth * this.setting.copyMs * this.random.between(0.7, 1.5);
  }

  loadMs(): number {
    return this.growth * this.setting.loadMs * this.random.between(0.7, 1.5);
  }

  rewriteMs(): number {
    return this.growth * this.setting.rewriteMs * this.random.between(0.7, 1.5);
  }

  /** Logs an entry. The function `note` creates the entry, and is called only if there is a listener. */
  note(note: () => Note): void {
    this.listener?.(this.events.now, note());
  }

  reaches(one: SimulatedServer | Sentinel, other: SimulatedServer | Sentinel): boolean {
    return this.network.connects(one.host, other.host);
  }

  // Notifications from the servers and Sentinels.

  newTerm(server: SimulatedServer): number {
    const term = ++this.terms;
    this.checks.termStarted(server, term);
    this.receivingChecks?.becomesMaster(server);
    return term;
  }

  termEnded(server: SimulatedServer): void {
    this.checks.termEnded(server);
  }

  linkUp(server: SimulatedServer): void {
    server.hasSynced = true;
    this.note(() => [server.name, `is in sync with ${server.link.master?.name}`]);
  }

  clientsDropped(server: SimulatedServer): void {
    const { life } = server;
    for (const peer of this.agentPeers) this.network.send(server.host, peer.host, () => peer.closed(server, life));
    for (const writer of this.writers) this.network.send(server.host, writer.host, () => writer.closed(server));
    const relay = this.relays[server.ordinal];
    if (relay?.server === server) server.send(server.host, () => relay.closed());
  }

  configured(sentinel: Sentinel): void {
    this.checks.configured(sentinel);
    this.notifyAgents(sentinel);
  }

  notifyAgents(sentinel: Sentinel): void {
    for (const pod of this.pods) {
      if (pod.plan.nearest !== sentinel.address) continue;
      this.network.send(sentinel.host, pod.host, () => pod.agent?.onSentinelEvent());
    }
  }

  /** Notifies a replica's agent that the master's write lease has been renewed. */
  leaseRenewed(server: SimulatedServer): void {
    this.pods[server.host]?.agent?.leaseRenewed();
  }

  promoting(server: SimulatedServer, by: string, epoch?: number): void {
    this.note(() => [
      by,
      `promotes ${server.name}${epoch === undefined ? '' : ` in epoch ${epoch}`}`,
      { name: 'promotion-ordered', fields: { server: server.name } },
    ]);
  }

  /**
   * Delivers a hello message that was published on `server` to the subscribed Sentinels. Sentinels that already have
   * the message's information are skipped.
   */
  spreadHello(server: SimulatedServer, from: Sentinel | undefined, hello: Hello): void {
    for (const sentinel of this.sentinels) {
      if (sentinel === from || !sentinel.alive || sentinel.knows(hello)) continue;
      const since = sentinel.connectedSince(server);
      if (since === undefined) continue;
      this.network.send(server.host, sentinel.host, () => sentinel.receive(() => sentinel.processHello(hello)), since);
    }
  }
}
