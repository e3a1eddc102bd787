import type { Clock } from '../../src/programs/agent/common/clock.js';
import type { Driver } from '../../src/programs/agent/loop/drive/driver.js';
import type {
  ConnectionPurpose,
  PeerConnection as DriversLine,
  PeerConnectionEvents,
  RequestEnd,
} from '../../src/programs/agent/loop/drive/transport.js';
import { type AgentEvent, formatEvent } from '../../src/programs/agent/state/events.js';
import type { MemberAddress, OrderResult, PodConfig } from '../../src/programs/agent/state/observed-state.js';
import type { Checks, Cluster } from './checks.js';
import { once } from './events.js';
import { COMMANDS } from './network.js';
import type { SimulatedPod } from './pod.js';
import type { Process } from './process.js';
import type { Sentinel } from './sentinel.js';
import type { SimulatedServer } from './server.js';
import type { Disk } from './volume.js';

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
    return this.driver.decision?.why ?? {};
  }

  changed(): void {
    if (!this.dead) this.driver.changed();
  }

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

/** The timeout for connecting, in milliseconds. It matches src/programs/agent/engine/link.ts. */
const CONNECT_TIMEOUT_MS = 1000;
/** How long an agent waits for a reply. A command that times out counts as failed, but may still be executed. */
export const COMMAND_TIMEOUT_MS = 1000;
/** The time until a container's launcher reacts to a file that the agent has written. */
export const FILE_SIGNAL_DELAY_MS = 2;

/**
 * Sends a reply to the agent.
 * @param take A function that runs in the agent when the reply arrives, or `false` for an error reply. The function
 *   returns `'same'` if the reply changed nothing.
 * @param bytes The size of the reply, if it is large enough to matter to the network.
 */
export type Respond = (take: (() => unknown) | false, bytes?: number) => void;
/** A simulated request: a function that runs in the server or Sentinel that receives it. */
export type SimulatedQuery = (respond: Respond, askedAt: number) => void;

interface TcpSession {
  /** The remote process's start count (`Process.life`) when it accepted the connection, or 0 until then. */
  process: number;
  /** The time at which the first reply arrived, on the agent's clock. */
  readyAt?: number;
  since: number;
  ended: boolean;
  readonly open: ((end: RequestEnd) => void)[];
}

/** An agent's simulated connection to a server or Sentinel. It connects on demand. */
export class SimulatedConnection implements DriversLine<SimulatedQuery> {
  private session?: TcpSession;

  constructor(
    private readonly agent: AgentProcess,
    private readonly process: Process,
    private readonly events: PeerConnectionEvents,
  ) {}

  get connectedSince(): number | undefined {
    return this.session?.readyAt;
  }

  ask(query: SimulatedQuery, askedAt: number, done: (end: RequestEnd) => void): void {
    this.send((respond) => query(respond, askedAt), done);
  }

  /** Sends a command. `done` is called once, with the reply or after `COMMAND_TIMEOUT_MS`. */
  order(query: (respond: Respond) => void, done?: (result: OrderResult, end: RequestEnd) => void): void {
    const finish = once((end: RequestEnd) => done?.(resultOf(end), end));
    this.agent.later(COMMAND_TIMEOUT_MS, () => finish('silent'));
    this.send(query, finish);
  }

  /** Sends a command whose reply has no value. The process refuses the command if `run` returns false. */
  command(run: () => unknown, done?: (result: OrderResult) => void): void {
    this.order((respond) => respond(run() === false ? false : () => {}), done);
  }

  /**
   * Calls the function `read` in the connected server or Sentinel. `done` receives the result, or undefined if no reply
   * arrives in time.
   */
  query<T>(read: () => T, done: (value: T | undefined, end: RequestEnd) => void): void {
    let received: T | undefined;
    const query = (respond: Respond) => {
      const value = read();
      respond(() => {
        received = value;
      });
    };
    this.order(query, (_, end) => done(received, end));
  }

  abort(): void {
    if (this.session) this.finish(this.session, 'silent');
  }

  /**
   * Closes this connection after the remote process has exited or disconnected its clients.
   * @param session The process's start count (`Process.life`) at that time. If the process has restarted and the agent
   *   has reconnected since, the new connection stays open.
   */
  closed(process: Process, session: number): void {
    if (this.session && process === this.process && this.session.process === session)
      this.finish(this.session, 'closed');
  }

  private send(query: (respond: Respond) => void, done: (end: RequestEnd) => void): void {
    this.session ??= this.connect();
    const { session, agent, process } = this;
    session.open.push(done);
    const arrive = () => {
      if (session.ended) return;
      process.receive(
        () => {
          query((take, bytes) =>
            agent.answered(
              process,
              session.since,
              () => {
                if (session.ended || !remove(session.open, done)) return;
                this.authenticate(session);
                done(take === false ? 'busy' : take() === 'same' ? 'same' : 'answered');
              },
              bytes,
            ),
          );
        },
        () => agent.answered(process, session.since, () => this.finish(session, 'closed')),
        session.process,
      );
    };
    const { queryMs } = agent.world.setting;
    const transmit = () => {
      if (session.process !== 0)
        agent.world.network.send(agent.host, process.host, arrive, session.since, COMMANDS, process);
      else agent.world.network.connectTo(agent.host, process, () => this.accepted(session, arrive));
    };
    if (queryMs > 0) agent.world.events.after(queryMs, transmit);
    else transmit();
  }

  private accepted(session: TcpSession, arrive: () => void): void {
    const { process, agent } = this;
    if (session.ended) return;
    if (!process.alive) {
      agent.answered(process, session.since, () => this.finish(session, 'refused'));
      return;
    }
    if (session.process === 0) {
      const handshake = process.handshake(agent.pod.active.passwords, process.host === agent.host);
      if (handshake !== 'in') {
        process.receive(() => agent.answered(process, session.since, () => this.finish(session, handshake)));
        return;
      }
      session.process = process.life;
      session.since = agent.world.events.now;
    }
    arrive();
  }

  private connect(): TcpSession {
    const { agent } = this;
    const session: TcpSession = {
      process: 0,
      since: agent.world.events.now,
      readyAt: undefined,
      ended: false,
      open: [],
    };
    agent.later(CONNECT_TIMEOUT_MS + agent.world.setting.queryMs, () => {
      if (session.readyAt === undefined) this.finish(session, 'silent');
    });
    return session;
  }

  private authenticate(session: TcpSession): void {
    if (session.readyAt !== undefined) return;
    session.readyAt = this.agent.now();
    this.events.onReady();
  }

  /** Closes a connection, and completes all its pending requests with the result `end`. */
  private finish(session: TcpSession, end: RequestEnd): void {
    if (session.ended) return;
    session.ended = true;
    if (this.session === session) this.session = undefined;
    const wasReady = session.readyAt !== undefined;
    for (const done of session.open.splice(0)) done(end);
    if (wasReady && end === 'closed') this.events.onLost();
  }
}

function remove<T>(all: T[], one: T): boolean {
  const index = all.indexOf(one);
  // Fast path for the usual case of a single element.
  if (index === 0 && all.length === 1) all.pop();
  else if (index >= 0) all.splice(index, 1);
  return index >= 0;
}

/**
 * Converts a request's outcome to the result of a command, as src/programs/agent/loop/executor.ts does. The result
 * `refused` means that the command was certainly not executed.
 */
function resultOf(end: RequestEnd): OrderResult {
  if (end === 'answered' || end === 'same') return 'done';
  return end === 'silent' || end === 'closed' ? 'failed' : 'refused';
}
