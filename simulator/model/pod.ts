import type { PodConfig, SavedSentinelState, VolumeData } from '../../src/programs/agent/state/observed-state.js';
import type { Order } from '../../src/programs/agent/state/orders.js';
import type { SavedMemory } from '../../src/programs/agent/state/saved-memory.js';
import type { Disk } from './disk.js';
import type { ScheduledEvent } from './events.js';
import { dataOn, NO_STATE, NO_VOLUME_DATA, type RunDir, stateOn } from './inspect.js';
import { backOff } from './kubelet.js';
import type { Credentials } from './process.js';
import type { RelayWorld } from './relay.js';
import type { Mounted, SimulatedSecrets } from './secrets.js';
import type { Sentinel } from './sentinel.js';
import type { SimulatedServer } from './server.js';
import { shutDown } from './server-commands.js';
import { SimulatedVolume } from './volume.js';

export interface ContainerState {
  state: 'absent' | 'waiting' | 'running';
  /** The number of times that `state` has changed. Comparing it with an earlier value detects a restart. */
  changes: number;
  restarts: number;
  timer?: ScheduledEvent;
}

/**
 * The range of delays from pod creation to the start of the agent's container, in milliseconds. This range and the next
 * two were observed on a cluster.
 */
const AGENT_START_MS = [500, 1200] as const;
/** The range of delays from the agent's start to the Sentinel's start, in milliseconds. */
const SENTINEL_START_MS = [800, 1400] as const;
/** The range of delays from the Sentinel's start to the server's start, in milliseconds. */
const SERVER_START_MS = [100, 1100] as const;
/**
 * How long packets to a deleted pod are dropped silently, in milliseconds. After that, the pod's Service refuses
 * connections. Observed on a cluster.
 */
const STALE_ADDRESS_MS = [2000, 3000] as const;
/**
 * The delay from pod creation until the pod is reachable, in milliseconds. Kubernetes publishes the pod's address
 * shortly after the first container starts.
 */
const REACHABLE_AFTER_MS = [1000, 2000] as const;
/** The part of the grace period reserved for the server's shutdown. The preStop hook may use only the rest. */
const SHUTDOWN_RESERVE_MS = 35_000;
/** The time that a server needs to load the smallest file that the agent considers large. */
const LARGE_FILE_LOAD_MS = 300;
/** The interval at which the agent tests a volume that is not writable. It matches the real agent. */
const VOLUME_RETRY_MS = 5000;

/** An agent, as its pod and the injected faults control it. */
export interface PodAgent {
  readonly name: string;
  readonly why: Readonly<Record<string, string>>;
  readonly stopped: boolean;
  changed(): void;
  stop(): () => void;
  end(silently?: boolean): void;
}

interface PodWorld<Agent> extends RelayWorld {
  readonly secrets: SimulatedSecrets;
  readonly startPriority: number;
  readonly checks: { volumeLost(): void };
  readonly receivingChecks?: { volumeLost(pod: SimulatedPod): void };
  lastContainerAt: number;
  newAgent(pod: SimulatedPod): Agent;
}

/**
 * A simulated pod, including the kubelet, the containers' start scripts and the preStop hook. One object represents a
 * pod and all its replacements with the same name.
 *
 * Simplified: images are already pulled, containers start within a few hundred milliseconds, and probes have no effect.
 * A container's back-off resets only when the pod is replaced. A new pod's endpoint exists immediately.
 */
export class SimulatedPod<Agent extends PodAgent = PodAgent> {
  run: RunDir = { handOverAsked: false, promoteOrdered: false };
  volume = new SimulatedVolume();
  /** The agent's view of the data on the volume. It is refreshed each time the server's container starts. */
  data: VolumeData = NO_VOLUME_DATA;
  sentinelState: SavedSentinelState = NO_STATE;
  agent?: Agent;
  /** The sum of all steps of the node's wall clock, in milliseconds. */
  wallClockOffset = 0;
  /** The Secrets as currently mounted in this pod. */
  mounted: Mounted;
  /** The credentials in the pod's in-memory volume. Each of the pod's processes starts with these credentials. */
  active: Credentials;
  readonly serverContainer: ContainerState = { state: 'absent', changes: 0, restarts: 0 };
  readonly sentinelContainer: ContainerState = { state: 'absent', changes: 0, restarts: 0 };
  /** The pod's lifecycle state. `deleting` means that it is terminating. */
  state: 'gone' | 'running' | 'deleting' = 'gone';
  /** The restart count of the agent's container, which determines its back-off. */
  private agentRestarts = 0;
  /** A counter that increases when the pod is created or disappears. It invalidates the previous pod's timers. */
  private life = 0;
  private hookReleased?: () => void;
  private noteSnapshot?: () => void;

  constructor(
    private readonly world: PodWorld<Agent>,
    public plan: PodConfig,
    readonly host: number,
    readonly server: SimulatedServer | undefined,
    readonly sentinel: Sentinel | undefined,
    readonly disk: Disk,
  ) {
    const { secrets } = world;
    this.active = secrets.credentials;
    this.mounted = secrets.mounted;
  }

  get name(): string {
    return this.server === undefined ? `sentinel-${this.plan.ordinal}` : `${this.plan.ordinal}`;
  }

  private get hasLargeFile(): boolean {
    return this.world.growth * this.world.setting.loadMs >= LARGE_FILE_LOAD_MS;
  }

  private later(ms: number, run: () => void): ScheduledEvent {
    const { life } = this;
    return this.world.events.after(ms, () => {
      if (this.life === life) run();
    });
  }

  /** Creates the pod and starts its containers in order: agent, Sentinel, server. */
  create(): void {
    const { random } = this.world;
    this.life++;
    this.state = 'running';
    this.later(random.between(...REACHABLE_AFTER_MS), () => this.world.network.settle(this.host));
    this.run = { handOverAsked: false, promoteOrdered: false };
    this.data = NO_VOLUME_DATA;
    this.sentinelState = stateOn(this.volume, this.world.servers);
    this.active = this.world.secrets.credentials;
    this.mount();
    this.serverContainer.restarts = 0;
    this.sentinelContainer.restarts = 0;
    this.agentRestarts = 0;
    this.world.note(() => [`pod-${this.name}`, 'is created']);
    this.world.relays[this.host]?.start();
    const agentAt = random.between(...AGENT_START_MS);
    const sentinelAt = agentAt + random.between(...SENTINEL_START_MS);
    this.later(agentAt, () => this.startAgent());
    if (this.sentinel) this.later(sentinelAt, () => this.prepare(this.sentinelContainer));
    if (this.server)
      this.later(sentinelAt + random.between(...SERVER_START_MS), () => this.prepare(this.serverContainer));
  }

  /** Updates the mounted Secrets, as the kubelet does periodically. */
  mount(): void {
    this.mounted = this.world.secrets.mounted;
  }

  loseVolume(): void {
    const empty = this.volume.aof === undefined && this.volume.sentinel === undefined;
    this.volume = new SimulatedVolume();
    this.world.receivingChecks?.volumeLost(this);
    if (empty) return;
    this.world.checks.volumeLost();
    this.world.note(() => [`pod-${this.name}`, 'has lost its volume']);
  }

  /** Lets a container wait for its start order, once the agent has found the volume writable. */
  private prepare(container: ContainerState): void {
    const delayMs = this.disk.isWritable ? this.disk.stallMs : VOLUME_RETRY_MS;
    if (delayMs > 0) this.later(delayMs, () => this.prepare(container));
    else this.set(container, 'waiting');
  }

  private set(container: ContainerState, state: ContainerState['state']): void {
    if (container.state === state) return;
    container.state = state;
    if (state === 'waiting') {
      this.world.lastContainerAt = this.world.events.now;
      if (container === this.serverContainer) this.data = dataOn(this.volume, this.plan, this.hasLargeFile);
      else this.sentinelState = stateOn(this.volume, this.world.servers);
    }
    container.changes++;
    this.agent?.changed();
  }

  private startAgent(): void {
    // The agent does not start with an expired certificate.
    if (this.mounted.certificate.expiresAt <= this.world.events.now) {
      this.later(1000, () => this.startAgent());
      return;
    }
    this.agent = this.world.newAgent(this);
    this.world.note(() => [this.agent?.name ?? '', 'starts']);
  }

  saveState(memory: SavedMemory): void {
    const { serverContainer: server, sentinelContainer: sentinel } = this;
    this.run.remembered = { memory, server: server.changes, sentinel: sentinel.changes };
  }

  /**
   * Returns the state that the agent saved before it restarted. If the server or the Sentinel has exited since then,
   * the saved state about that process is left out.
   */
  loadState(): Partial<SavedMemory> {
    const { serverContainer: server, sentinelContainer: sentinel } = this;
    const { remembered } = this.run;
    if (remembered === undefined) return {};
    const { patient, ...serverState } = remembered.memory;
    return {
      ...(server.state === 'running' && remembered.server === server.changes && serverState),
      ...(sentinel.state === 'running' && { patient: remembered.sentinel === sentinel.changes ? patient : true }),
    };
  }

  /** Kills the agent. The kubelet restarts it after a back-off. */
  killAgent(): void {
    if (!this.agent) return;
    this.endAgent();
    this.later(backOff(this.world.random, this.agentRestarts++), () => this.startAgent());
  }

  private endAgent(silently = false): void {
    this.agent?.end(silently);
    this.agent = undefined;
  }

  // Orders from the agent, which arrive through the in-memory volume.

  startServer(order: Extract<Order, { do: 'start-server' }>): void {
    const { server, serverContainer, world } = this;
    if (!server || serverContainer.state !== 'waiting') return;
    if (order.setAside) {
      this.volume.aof = undefined;
      this.volume.damaged = false;
      this.volume.note('outdated', false);
    }
    const snapshot = order.substitute === 'snapshot' ? this.volume.snapshot : undefined;
    this.volume.snapshot = undefined;
    this.set(serverContainer, 'running');
    serverContainer.timer = this.later(world.setting.launchMs * world.random.between(0.5, 2), () => {
      if (this.volume.damaged && this.volume.aof !== undefined) return this.serverEnded();
      server.setCredentials(this.active);
      world.secrets.certificateLoaded();
      server.start(this.volume, {
        master: server,
        priority: world.startPriority,
        skipsFile: order.substitute !== undefined,
        snapshot,
      });
    });
  }

  killServer(): void {
    const { server, serverContainer } = this;
    if (!server || serverContainer.state !== 'running') return;
    if (server.alive) server.kill();
    else {
      serverContainer.timer?.cancel();
      this.serverEnded();
    }
  }

  startSentinel(order: Extract<Order, { do: 'start-sentinel' }>): void {
    const { sentinel, sentinelContainer, world } = this;
    if (!sentinel || sentinelContainer.state !== 'waiting') return;
    const master = world.serverAt(order.master)?.ordinal ?? 0;
    const { configEpoch, leaderEpoch, currentEpoch } = order;
    this.set(sentinelContainer, 'running');
    this.volume.sentinel = { master, configEpoch, leaderEpoch, currentEpoch };
    this.later(world.random.between(10, 50), () => {
      sentinel.setCredentials(this.active);
      sentinel.start(this.volume, { master, configEpoch, leaderEpoch, currentEpoch });
    });
  }

  serverEnded(): void {
    this.set(this.serverContainer, 'absent');
    if (this.state === 'deleting') {
      this.hookReleased = undefined;
      this.stopSidecars();
    } else if (this.state === 'running') {
      this.restart(this.serverContainer);
    }
  }

  sentinelEnded(): void {
    this.set(this.sentinelContainer, 'absent');
    if (this.state === 'running') this.restart(this.sentinelContainer);
  }

  private restart(container: ContainerState): void {
    this.later(backOff(this.world.random, container.restarts++), () => this.prepare(container));
  }

  // Pod termination.

  /**
   * Deletes the pod gracefully: runs the preStop hook, shuts down the server, then stops the sidecars. Calls `gone`
   * afterwards.
   */
  delete(gone: () => void): void {
    if (this.state !== 'running') return;
    this.state = 'deleting';
    this.whenGone = gone;
    this.world.note(() => [`pod-${this.name}`, 'is deleted']);
    const { server } = this;
    if (!server || this.serverContainer.state !== 'running') {
      this.serverContainer.timer?.cancel();
      this.set(this.serverContainer, 'absent');
      this.stopSidecars();
      return;
    }
    this.later(this.world.setting.policy.grace, () => this.killAll());
    this.run.handOverAsked = true;
    this.agent?.changed();
    const terminate = () => {
      this.hookReleased = undefined;
      this.run.handOverAsked = false;
      this.agent?.changed();
      if (server.alive) shutDown(server);
      else this.killServer();
    };
    this.hookReleased = () => this.later(this.world.random.between(0, 100), terminate);
    this.later(this.world.setting.policy.grace - SHUTDOWN_RESERVE_MS, () => this.releaseHook());
  }

  private whenGone?: () => void;

  releaseHook(): void {
    const { hookReleased } = this;
    this.hookReleased = undefined;
    hookReleased?.();
  }

  /** Makes the server save a snapshot when it stops. The snapshot counts only if this agent process sees the exit. */
  requestSnapshot(): void {
    const { server, agent } = this;
    if (!server?.alive || !this.plan.persistent || !this.disk.canStoreCopy) return;
    server.file.onSnapshot = (snapshot) => {
      this.noteSnapshot = () => {
        if (this.agent === agent) this.volume.snapshot = snapshot;
      };
    };
  }

  private stopSidecars(): void {
    this.later(this.world.random.between(20, 200), () => {
      this.sentinel?.end();
      this.later(this.world.random.between(20, 200), () => {
        this.noteSnapshot?.();
        this.killAll();
      });
    });
  }

  /** Kills all containers immediately and completes any pending deletion. */
  killAll(): void {
    if (this.state === 'gone') return;
    this.vanish(false);
    const { whenGone } = this;
    this.whenGone = undefined;
    whenGone?.();
  }

  /** Removes the pod. If `silently` is true, peers do not see their connections close, as in a node loss. */
  vanish(silently: boolean): void {
    if (silently) this.whenGone = undefined;
    this.life++;
    this.state = 'gone';
    this.hookReleased = undefined;
    this.noteSnapshot = undefined;
    this.endAgent(silently);
    this.server?.end(silently);
    this.world.relays[this.host]?.end(silently);
    this.sentinel?.end(silently);
    this.set(this.serverContainer, 'absent');
    this.set(this.sentinelContainer, 'absent');
    this.world.network.forgetFrom(this.host);
    if (!silently) this.keepStaleAddress();
    this.world.note(() => [`pod-${this.name}`, 'is gone']);
    // Without persistence, the volume is an emptyDir and is deleted with the pod.
    if (!this.plan.persistent) this.loseVolume();
  }

  /**
   * Drops packets to the removed pod's address for a while. In Kubernetes, a Service keeps routing to a pod for some
   * time after the pod's network is gone.
   */
  private keepStaleAddress(): void {
    const { network, random } = this.world;
    network.lose(this.host);
    this.later(random.between(...STALE_ADDRESS_MS), () => network.settle(this.host));
  }
}
