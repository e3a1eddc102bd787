import type { Clock } from '../../src/programs/agent/common/clock.js';
import type { ConnectionPurpose, PeerConnectionEvents } from '../../src/programs/agent/connections/drive/transport.js';
import type { Driver } from '../../src/programs/agent/loop/drive/driver.js';
import { type AgentEvent, formatEvent } from '../../src/programs/agent/state/events.js';
import type { MemberAddress, PodConfig } from '../../src/programs/agent/state/observed-state.js';
import type { Checks, Cluster } from './checks.js';
import { SimulatedConnection, type SimulatedQuery } from './connection.js';
import type { Disk } from './disk.js';
import type { SimulatedPod } from './pod.js';
import type { Process } from './process.js';
import type { Sentinel } from './sentinel.js';
import type { SimulatedServer } from './server.js';

export type AgentPod = SimulatedPod<AgentProcess>;

/** The part of the simulation that an agent can reach. */
export interface AgentWorld<Agent extends AgentProcess = AgentProcess> extends Cluster {
  readonly pods: readonly SimulatedPod<Agent>[];
  readonly disks: readonly Disk[];
  readonly checks: Checks;
  readonly feeder?: { readonly server: SimulatedServer };
  sentinelAt(address: string): Sentinel | undefined;
  promoting(server: SimulatedServer, by: string, epoch?: number): void;
}

/** The event loop, timers and connections of a simulated agent. */
export abstract class AgentProcess {
  abstract readonly world: AgentWorld;
  abstract readonly pod: SimulatedPod;
  abstract readonly host: number;
  abstract readonly plan: PodConfig;
  abstract readonly clock: Clock;
  abstract readonly driver: Driver<SimulatedQuery>;
  /** The factor by which this agent's clock stretches all of its timeouts. */
  protected timerScale = 1;
  dead = false;
  /** The agent's connections to the servers, by address. They carry both its queries and its commands. */
  private readonly toServers = new Map<MemberAddress, SimulatedConnection>();
  private readonly toSentinels = new Map<MemberAddress, SimulatedConnection>();
  private readonly connections: SimulatedConnection[] = [];
  private stops = 0;
  private inbox: (() => void)[] = [];

  get name(): string {
    return `agent-${this.pod.name}`;
  }

  /** The reason that each decision rule gave in the agent's latest decision, by rule name. */
  get why(): Readonly<Record<string, string>> {
    return Object.fromEntries(this.driver.decision?.why ?? []);
  }

  changed(): void {
    if (!this.dead) this.driver.changed();
  }

  toServer(address: MemberAddress, _purpose: ConnectionPurpose, events: PeerConnectionEvents): SimulatedConnection {
    const connection = this.connect(this.world.serverAt(address) as SimulatedServer, events);
    this.toServers.set(address, connection);
    return connection;
  }

  toSentinel(address: MemberAddress, events: PeerConnectionEvents): SimulatedConnection {
    const connection = this.connect(this.world.sentinelAt(address) as Sentinel, events);
    this.toSentinels.set(address, connection);
    return connection;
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

  now(): number {
    return this.clock.now();
  }

  /** The node's wall clock, in milliseconds. Unlike `now()`, it can step. */
  wallNow(): number {
    return this.world.events.now + this.pod.wallClockOffset;
  }

  /** Runs a job of the agent's queue of volume writes, which a stalled disk blocks. */
  enqueueWrite(job: () => void): void {
    const { stallMs } = this.pod.disk;
    if (stallMs > 0) this.later(stallMs, job);
    else job();
  }

  later(ms: number, run: () => void): void {
    this.world.events.after(ms, () => this.take(run));
  }

  /** Calls `run` after `ms` milliseconds on this agent's clock. */
  timeout(ms: number, run: () => void): void {
    this.later(ms * this.timerScale, run);
  }

  /**
   * Simulates a reply from the process `from`: calls `run` in this agent when the reply arrives.
   * @param since the time at which the connection was opened
   */
  answered(from: Process, since: number, run: () => void, bytes = 0): void {
    from.send(this.host, () => this.take(run), since, bytes);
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
      const { inbox } = this;
      this.inbox = [];
      // After a stall, either the overdue timers or the queued input may run first. The agent must handle both orders.
      const timersFirst = this.world.random.chance(0.5);
      if (timersFirst) this.driver.runOnce();
      for (const run of inbox) run();
      if (!timersFirst) this.driver.runOnce();
    };
  }

  /**
   * Closes this agent's connections to `process`, after the process has dropped them.
   * @param life The process's start count (`Process.life`) at that time. Connections to a later run stay open.
   */
  closed(process: Process, life: number): void {
    this.take(() => {
      for (const connection of this.connections) connection.closed(process, life);
    });
  }

  log(event: AgentEvent): void {
    this.world.note(() => [this.name, formatEvent(event), event]);
  }

  abstract end(silently?: boolean): void;
}

/** The time until a container's launcher reacts to a file that the agent has written. */
export const FILE_SIGNAL_DELAY_MS = 2;
