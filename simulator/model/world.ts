import { type Differences, SimulatedAgent } from './agent.js';
import { Checks } from './checks.js';
import { SimulatedReader, SimulatedWriter } from './clients.js';
import { Disk } from './disk.js';
import { type Note, SimulationEnvironment } from './environment.js';
import { Feeder } from './feeder.js';
import { HostileClient } from './hostile-client.js';
import { WriteLedger } from './ledger.js';
import { COMMANDS } from './network.js';
import { SimulatedPod } from './pod.js';
import type { ProcessPeer } from './process.js';
import { Random } from './random.js';
import { ReceivingChecks } from './receiving-checks.js';
import { SimulatedRelay } from './relay.js';
import { SimulatedSecrets } from './secrets.js';
import { Sentinel } from './sentinel.js';
import type { Hello, SentinelState } from './sentinel-state.js';
import { SimulatedServer } from './server.js';
import { podConfigOf, type Setting, withServers } from './setting.js';

/** One simulated topology with its pods, network, clients and invariant checks. */
export class World extends SimulationEnvironment {
  readonly servers: SimulatedServer[] = [];
  readonly sentinels: Sentinel[] = [];
  readonly pods: SimulatedPod<SimulatedAgent>[] = [];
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
  readonly relayConfirmations?: number;
  /** Whether the gateways stall at random while a fault is active. */
  stallsGateways = true;
  /** The time at which a server or Sentinel container last started. */
  lastContainerAt = 0;
  private tenures = 0;
  private readonly agentPeers: ProcessPeer[] = [];

  constructor(
    setting: Setting,
    private readonly differences: Differences = {},
    listener?: (at: number, note: Note) => void,
  ) {
    super(setting, { ...setting.engine, ...differences.engine }, listener);
    const { servers, separateSentinels } = setting;
    this.startPriority = differences.startPriority ?? 0;
    this.relayConfirmations = differences.relayConfirmations;
    const pods = servers + separateSentinels;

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

  private addPod(host: number, hasServer: boolean): void {
    const { setting } = this;
    const ordinal = hasServer ? host : host - setting.servers;
    const defaultPlan = podConfigOf(setting, ordinal, hasServer);
    const plan = this.differences.plan?.(defaultPlan) ?? defaultPlan;
    const disk = new Disk(this.events, new Random(setting.seed, `disk-${host}`), setting.fsyncMs);
    this.disks.push(disk);
    const server = hasServer ? new SimulatedServer(this, ordinal, plan.me, host, disk) : undefined;
    if (server) {
      this.servers.push(server);
      if (setting.profile === 'durable') this.relays.push(new SimulatedRelay(this, server));
    }
    const sentinel = plan.hasSentinel
      ? new Sentinel(this, ordinal, plan.sentinels[ordinal] as string, plan.sentinelIds[ordinal] as string, host, disk)
      : undefined;
    if (sentinel) this.sentinels.push(sentinel);
    const pod = new SimulatedPod<SimulatedAgent>(this, plan, host, server, sentinel, disk);
    this.pods.push(pod);
    server?.watch({ host, closed: () => pod.serverEnded() });
    sentinel?.watch({ host, closed: () => pod.sentinelEnded() });
    this.agentPeers.push({ host, closed: (process, life) => pod.agent?.closed(process, life) });
  }

  begin(): void {
    const { initialServers } = this.setting;
    for (const pod of this.pods) {
      if (initialServers) this.configure(pod, initialServers);
      if (this.lists(pod.host, pod.host)) this.events.after(this.random.between(0, 500), () => pod.create());
    }
    for (const writer of this.writers) writer.begin();
    // A reader on a server's node stays with that server in a partition.
    if (this.relays.length > 0)
      for (const host of [0, this.clientHost]) new SimulatedReader(this, host, this.writers.length).begin();
    this.feeder?.begin();
  }

  /** Gives a pod that is about to be created the configuration of a topology with this number of servers. */
  configure(pod: SimulatedPod, servers: number): void {
    const setting = withServers(this.setting, servers);
    this.rescaled.set(pod.host, setting);
    pod.plan = podConfigOf(setting, pod.plan.ordinal, pod.plan.hasServer);
  }

  newAgent(pod: SimulatedPod): SimulatedAgent {
    return new SimulatedAgent(this, pod, pod.host, this.differences);
  }

  /** The most recently promoted master that is running, ignoring the pods in `except`. */
  newestMaster(except?: ReadonlySet<number>): SimulatedServer | undefined {
    const masters = this.servers.filter(({ alive, role, host }) => alive && role === 'master' && !except?.has(host));
    return masters.sort((one, other) => other.tenure - one.tenure)[0];
  }

  serverAt(address: string): SimulatedServer | undefined {
    return this.servers.find((server) => server.address === address);
  }

  sentinelAt(address: string): Sentinel | undefined {
    return this.sentinels.find((sentinel) => sentinel.address === address);
  }

  // Notifications from the servers and Sentinels.

  newTenure(server: SimulatedServer): number {
    const tenure = ++this.tenures;
    this.checks.tenureStarted(server, tenure);
    this.receivingChecks?.becomesMaster(server);
    return tenure;
  }

  clientsDropped(server: SimulatedServer): void {
    const { life } = server;
    for (const peer of this.agentPeers) this.network.send(server.host, peer.host, () => peer.closed(server, life));
    for (const writer of this.writers) this.network.send(server.host, writer.host, () => writer.closed(server));
    const relay = this.relays[server.ordinal];
    if (relay?.server === server) server.send(server.host, () => relay.closed());
  }

  configured(sentinel: SentinelState): void {
    this.checks.configured(sentinel);
    this.notifyAgents(sentinel);
  }

  notifyAgents(sentinel: SentinelState): void {
    for (const pod of this.pods) {
      if (pod.plan.nearest !== sentinel.address) continue;
      this.network.send(sentinel.host, pod.host, () => pod.agent?.onSentinelEvent());
    }
  }

  promoting(server: SimulatedServer, by: string, epoch?: number): void {
    this.note(() => [by, `promotes ${server.name}${epoch === undefined ? '' : ` in epoch ${epoch}`}`]);
  }

  /**
   * Delivers a hello message that was published on `server` to the subscribed Sentinels. Sentinels that already have
   * the message's information are skipped.
   */
  spreadHello(server: SimulatedServer, from: SentinelState | undefined, hello: Hello): void {
    for (const sentinel of this.sentinels) {
      if (sentinel === from || !sentinel.alive || sentinel.knows(hello)) continue;
      const since = sentinel.connectedSince(server);
      if (since === undefined) continue;
      this.network.send(
        server.host,
        sentinel.host,
        () => sentinel.receive(() => sentinel.processHello(hello)),
        since,
        COMMANDS,
        server,
      );
    }
  }
}
