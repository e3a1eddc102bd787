import type { Clock } from '../../programs/agent/common/clock.js';
import { type AgentEvent, formatEvent } from '../../programs/agent/common/events.js';
import type {
  AgentReport,
  EngineProcess,
  MemberAddress,
  ObservedState,
  PodConfig,
} from '../../programs/agent/decide/observed-state.js';
import { HEARTBEAT_MS } from '../../programs/agent/decide/reports.js';
import type { SavedMemory } from '../../programs/agent/decide/saved-memory.js';
import {
  Driver,
  type DriverHost,
  type HostOrder,
  type MutableObservedState,
} from '../../programs/agent/drive/driver.js';
import { PasswordDriver } from '../../programs/agent/drive/password.js';
import type { PeerConnectionEvents } from '../../programs/agent/drive/peer-connection.js';
import type { MutableSentinelState, MutableServerState } from '../../programs/agent/drive/peer-state.js';
import { nextDue } from '../../programs/agent/drive/periodic.js';
import { RenewalDriver } from '../../programs/agent/drive/renewal.js';
import { StaleVotesDriver } from '../../programs/agent/drive/stale-votes.js';
import type { ConfirmationResult, ConnectionPurpose, Transport } from '../../programs/agent/drive/transport.js';
import type { EpochRecord } from '../../programs/agent/protocol/state.js';
import { SimulatedConnection, type SimulatedQuery } from './connection.js';
import type { ScheduledEvent } from './events.js';
import { execute } from './execute.js';
import { SimulatedIncarnation } from './incarnation.js';
import { SimulatedPeerNetwork } from './peer-network.js';
import type { ContainerState, SimulatedPod } from './pod.js';
import type { Process } from './process.js';
import { confirmQuery, sentinelQueries, serverQueries } from './queries.js';
import type { Sentinel } from './sentinel.js';
import type { SimulatedServer } from './server.js';
import { SimulatedCertificate, SimulatedPassword, SimulatedVotes } from './steps.js';
import type { Differences, World } from './world.js';

/**
 * How long the agent collects changes before it makes a decision, in milliseconds. While no fault is active, the longer
 * `COALESCE_QUIET_MS` is used instead, to speed up the simulation.
 */
const COALESCE_MS = 0.5;
const COALESCE_QUIET_MS = 5;

/**
 * A simulated agent process, from its start to its exit. It runs the real `Driver` and `Clock`, and simulates their
 * sockets, files and timers.
 *
 * Not modelled: the Sentinel's CPU usage.
 */
export class SimulatedAgent implements DriverHost, Transport<SimulatedQuery> {
  readonly plan: PodConfig;
  readonly clock: Clock;
  readonly driver: Driver<SimulatedQuery>;
  /**
   * Simulates how the agent stores the ID of the topology's data and the phase of its import. Undefined unless the
   * simulated topology imports data (`Setting.receives`).
   */
  readonly incarnation?: SimulatedIncarnation;
  readonly peerNetwork: SimulatedPeerNetwork;
  /** The factor by which this agent's clock stretches all of its timeouts. */
  private readonly timerScale: number;
  dead = false;
  /** The agent's connections to the servers, by address. They carry both its queries and its commands. */
  private readonly toServers = new Map<MemberAddress, SimulatedConnection>();
  private readonly toSentinels = new Map<MemberAddress, SimulatedConnection>();
  private readonly connections: SimulatedConnection[] = [];
  /** The periodic tasks that rotate passwords, renew certificates and clear a Sentinel's stale "master down" votes. */
  private readonly steps: readonly { tick(now: number): number }[];
  private timer?: ScheduledEvent;
  private stops = 0;
  private inbox: (() => void)[] = [];
  private unlogged: SavedMemory;

  constructor(
    readonly world: World,
    readonly pod: SimulatedPod,
    readonly host: number,
    { decide, driver = (props) => new Driver(props), steps = {} }: Differences,
  ) {
    this.plan = pod.plan;
    this.timerScale = world.setting.timerScales?.[host] ?? 1;
    this.clock = world.newClock(this.timerScale);
    const { serverContainer, sentinelContainer, data, sentinelState } = pod;
    this.incarnation = world.feeder && new SimulatedIncarnation(this);
    this.driver = driver({
      host: this,
      plan: this.plan,
      transport: this,
      observed: {
        server: this.processOf(serverContainer),
        sentinel: this.processOf(sentinelContainer),
        data,
        sentinelState,
        promoteOrdered: false,
        agentId: `${this.name}@${world.events.now.toFixed(3)}`,
        epochRecord: pod.volume.record,
      },
      savedMemory: pod.loadState(),
      incarnation: this.incarnation,
      decide,
    });
    this.peerNetwork = new SimulatedPeerNetwork(this);
    this.unlogged = this.driver.memory.saved;
    this.steps = [
      new PasswordDriver(new SimulatedPassword(this), steps.password),
      new RenewalDriver(new SimulatedCertificate(this), steps.renewal),
      // The real agent runs this driver with `engine: valkey`.
      ...(this.plan.hasSentinel && world.engine.keepsVotes
        ? [new StaleVotesDriver(new SimulatedVotes(this), steps.staleVotes)]
        : []),
    ];
    this.changed();
  }

  get name(): string {
    return `agent-${this.pod.name}`;
  }

  /** The reason that each decision rule gave in the agent's latest decision, by rule name. */
  get why(): Readonly<Record<string, string>> {
    return this.driver.decision?.why ?? {};
  }

  changed(): void {
    if (!this.dead) this.driver.changed();
  }

  // Implementation of `Transport`.

  toServer(address: MemberAddress, purpose: ConnectionPurpose, events: PeerConnectionEvents): SimulatedConnection {
    const connection = this.connect(this.world.serverAt(address) as SimulatedServer, events);
    if (purpose !== 'confirm') this.toServers.set(address, connection);
    return connection;
  }

  toSentinel(address: MemberAddress, events: PeerConnectionEvents): SimulatedConnection {
    const connection = this.connect(this.world.sentinelAt(address) as Sentinel, events);
    this.toSentinels.set(address, connection);
    return connection;
  }

  serverQueries(address: MemberAddress, seen: MutableServerState) {
    return serverQueries(this.world.serverAt(address) as SimulatedServer, seen);
  }

  confirmQuery(confirmed: (round: ConfirmationResult) => boolean): SimulatedQuery {
    return confirmQuery(this.pod.server as SimulatedServer, this.plan.minReplicas, confirmed);
  }

  sentinelQueries(address: MemberAddress, seen: MutableSentinelState) {
    const sentinel = this.world.sentinelAt(address) as Sentinel;
    return sentinelQueries(sentinel, seen, sentinel === this.pod.sentinel);
  }

  serverConnection(address: MemberAddress): SimulatedConnection {
    return this.toServers.get(address) as SimulatedConnection;
  }

  sentinelConnection(address: MemberAddress): SimulatedConnection {
    return this.toSentinels.get(address) as SimulatedConnection;
  }

  private connect(process: Process, events: PeerConnectionEvents): SimulatedConnection {
    const connection = new SimulatedConnection(this, process, events);
    this.connections.push(connection);
    return connection;
  }

  // Clock and timers.

  now(): number {
    return this.clock.now();
  }

  later(ms: number, run: () => void): void {
    this.world.events.after(ms, () => this.take(run));
  }

  /** Calls `run` after `ms` milliseconds on this agent's clock. */
  timeout(ms: number, run: () => void): void {
    this.later(ms * this.timerScale, run);
  }

  defer(run: () => void): void {
    this.later(this.world.isQuiet ? COALESCE_QUIET_MS : COALESCE_MS, run);
  }

  sleep(ms: number, run: () => void): void {
    this.timer?.cancel();
    this.timer = this.world.events.after(ms * this.timerScale, () => this.take(run));
  }

  /**
   * Simulates a reply from the process `from`: calls `run` in this agent when the reply arrives.
   * @param since the time at which the connection was opened
   */
  answered(from: Process, since: number, run: () => void): void {
    from.send(this.host, () => this.take(run), since);
  }

  /**
   * Runs a callback in this agent. The callback is queued if the agent is suspended, and dropped if the agent has
   * exited.
   */
  take(run: () => void): void {
    if (this.dead) return;
    if (this.stops > 0) this.inbox.push(run);
    else run();
  }

  get stopped(): boolean {
    return this.stops > 0;
  }

  /** Suspends the agent, like SIGSTOP. Returns a function that resumes it. */
  stop(): () => void {
    this.stops++;
    return () => {
      if (--this.stops > 0 || this.dead) return;
      this.pod.agentBackAt = this.world.events.now;
      const { inbox } = this;
      this.inbox = [];
      // After a stall, either the overdue timers or the queued input may run first. The agent must handle both orders.
      const timersFirst = this.world.random.chance(0.5);
      if (timersFirst) this.driver.runOnce();
      for (const run of inbox) run();
      if (!timersFirst) this.driver.runOnce();
    };
  }

  /** Terminates the agent. If `silently` is true, its peers do not see their connections close, as in a node loss. */
  end(silently = false): void {
    this.dead = true;
    if (!silently) this.peerNetwork.closeAll();
    // The agent's connections close, which cancels the lease commands pending on the server.
    this.pod.server?.receive(() => this.pod.server?.lease.end());
    this.timer?.cancel();
  }

  // Incoming notifications.

  /**
   * Closes this agent's connections to `process`, after the process has dropped them.
   * @param life The process's start count (`Process.life`) at that time. Connections to a later run stay open.
   */
  closed(process: Process, life: number): void {
    this.take(() => {
      for (const connection of this.connections) connection.closed(process, life);
    });
  }

  /** Handles an event from the Sentinel that this agent subscribes to (`plan.nearest`). */
  onSentinelEvent(): void {
    this.take(() => this.driver.peers.expireNearest());
  }

  /** Handles the notification, received through this pod's replica, that the master has renewed its write lease. */
  leaseRenewed(): void {
    this.take(() => this.driver.leaseRenewed());
  }

  // Implementation of `DriverHost`.

  observe(observed: MutableObservedState, now: number): number {
    const { pod } = this;
    observed.server = this.processOf(pod.serverContainer);
    observed.sentinel = this.processOf(pod.sentinelContainer);
    observed.isProxied = this.world.setting.isProxied;
    observed.isGatewayDown = this.world.relays[this.host]?.isDown;
    observed.data = pod.data;
    observed.sentinelState = pod.sentinelState;
    observed.stopRequestedAt = pod.run.handOverAsked ? (observed.stopRequestedAt ?? now) : undefined;
    observed.promoteOrdered = pod.run.promoteOrdered;
    const { switchover } = pod.run;
    if (switchover) {
      observed.switchover = { ...switchover, madeAt: observed.realNow - (this.world.events.now - switchover.madeAt) };
      pod.run.switchover = undefined;
    }
    // The periodic tasks are due once per second. To speed up the simulation, they have no timer of their own, and run
    // whenever the agent next observes its pod.
    for (const step of this.steps) step.tick(now);
    return nextDue(now, HEARTBEAT_MS);
  }

  execute(order: HostOrder): void {
    execute(this, order);
  }

  saveRecord(record: EpochRecord, done: (isSaved: boolean) => void): void {
    const { volume } = this.pod;
    const ms = this.world.disks[this.host]?.fsync() ?? 0;
    // An agent that dies during the write may or may not have changed the record.
    this.later(ms / 2, () => {
      volume.record = record;
      this.later(ms / 2, () => done(true));
    });
  }

  publish(report: AgentReport): void {
    this.peerNetwork.publish(report);
  }

  persist(saved: SavedMemory, _known: ObservedState): void {
    if (saved !== this.unlogged) this.pod.saveState(saved);
    this.unlogged = saved;
  }

  log(event: AgentEvent): void {
    this.world.note(() => [this.name, formatEvent(event), event]);
  }

  decided(): void {
    this.incarnation?.notify();
  }

  private readonly processes = new Map<ContainerState, EngineProcess & { readonly change: number }>();

  /** Returns a container's process state, with the time at which this agent first saw that state. */
  private processOf(container: ContainerState): EngineProcess {
    const seen = this.processes.get(container);
    if (seen?.change === container.changes) return seen;
    const { state, changes } = container;
    const fresh = { state, since: this.now(), change: changes, run: state === 'running' ? `${changes}` : undefined };
    this.processes.set(container, fresh);
    return fresh;
  }
}
