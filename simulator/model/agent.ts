import { Clock } from '../../src/programs/agent/common/clock.js';
import { nextDue } from '../../src/programs/agent/common/periodic.js';
import type {
  MutableSentinelState,
  MutableServerState,
  Transport,
} from '../../src/programs/agent/connections/drive/transport.js';
import type { decidePassword } from '../../src/programs/agent/credentials/decide/password.js';
import { PasswordDriver } from '../../src/programs/agent/credentials/drive/password.js';
import {
  type Decide,
  Driver,
  type DriverHost,
  type DriverProps,
  type HostOrder,
  type MutableObservedState,
} from '../../src/programs/agent/loop/drive/driver.js';
import { termInForce } from '../../src/programs/agent/protocol/rules.js';
import type { EpochRecord } from '../../src/programs/agent/protocol/state.js';
import type { decideStaleVotes } from '../../src/programs/agent/sentinel/decide/stale-votes.js';
import { StaleEntriesDriver } from '../../src/programs/agent/sentinel/drive/stale-entries.js';
import type {
  AgentReport,
  EngineProcess,
  MemberAddress,
  ObservedState,
  PodConfig,
} from '../../src/programs/agent/state/observed-state.js';
import { FAILED_SAVE_DELAY_MS } from '../../src/programs/agent/state/orders.js';
import { HEARTBEAT_MS, MASTER_HEARTBEAT_MS } from '../../src/programs/agent/state/reports.js';
import type { SavedMemory } from '../../src/programs/agent/state/saved-memory.js';
import type { decideRenewal } from '../../src/programs/agent/tls/decide/renewal.js';
import { RenewalDriver } from '../../src/programs/agent/tls/drive/renewal.js';
import { AgentProcess, type AgentWorld } from './agent-process.js';
import { SimulatedCertificate } from './certificate.js';
import type { SimulatedQuery } from './connection.js';
import { once, type ScheduledEvent } from './events.js';
import { execute } from './execute.js';
import { SimulatedIncarnation } from './incarnation.js';
import { REPORTS } from './network.js';
import { SimulatedPassword } from './password.js';
import type { ContainerState, SimulatedPod } from './pod.js';
import { sentinelQueries, serverQueries } from './queries.js';
import type { Sentinel } from './sentinel.js';
import { SimulatedEntries } from './sentinel-entries.js';
import type { SimulatedServer } from './server.js';
import type { SimulatedEngineSettings } from './setting.js';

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
export class SimulatedAgent extends AgentProcess implements DriverHost, Transport<SimulatedQuery> {
  readonly plan: PodConfig;
  readonly clock: Clock;
  readonly driver: Driver<SimulatedQuery>;
  /**
   * Simulates how the agent stores the ID of the topology's data and the phase of its import. Undefined unless the
   * simulated topology imports data (`Setting.receives`).
   */
  readonly incarnation?: SimulatedIncarnation;
  readonly peerNetwork: SimulatedPeerNetwork;
  /** The periodic tasks that rotate passwords, renew certificates and clear a Sentinel's stale entries. */
  private readonly steps: readonly { tick(now: number): number }[];
  private timer?: ScheduledEvent;
  private unlogged: SavedMemory;

  constructor(
    readonly world: AgentWorld<SimulatedAgent>,
    readonly pod: SimulatedPod,
    readonly host: number,
    { decide, driver = (props) => new Driver(props), steps = {} }: Differences,
  ) {
    super();
    this.plan = pod.plan;
    this.timerScale = world.setting.timerScales?.[host] ?? 1;
    this.clock = new Clock(() => world.events.now / this.timerScale);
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
    this.publishTerm(pod.volume.record);
    this.peerNetwork = new SimulatedPeerNetwork(this);
    this.unlogged = this.driver.memory.saved;
    this.steps = [
      new PasswordDriver(new SimulatedPassword(this), steps.password),
      new RenewalDriver(new SimulatedCertificate(this, 'tls'), steps.renewal),
      // The real agent always runs this driver. With other engines, the random faults leave it nothing to repair.
      ...(this.plan.hasSentinel && world.engine.keepsVotes
        ? [new StaleEntriesDriver(new SimulatedEntries(this, 'entries'), steps.staleVotes)]
        : []),
    ];
    this.changed();
  }

  // Implementation of `Transport`.

  serverQueries(address: MemberAddress, seen: MutableServerState) {
    return serverQueries(this.world.serverAt(address) as SimulatedServer, seen);
  }

  sentinelQueries(address: MemberAddress, seen: MutableSentinelState) {
    const sentinel = this.world.sentinelAt(address) as Sentinel;
    return sentinelQueries(sentinel, seen, sentinel === this.pod.sentinel);
  }

  // Clock and timers.

  defer(run: () => void): void {
    this.later(this.world.isQuiet ? COALESCE_QUIET_MS : COALESCE_MS, run);
  }

  sleep(ms: number, run: () => void): void {
    this.timer?.cancel();
    this.timer = this.world.events.after(ms * this.timerScale, () => this.take(run));
  }

  /** Terminates the agent. If `silently` is true, its peers do not see their connections close, as in a node loss. */
  end(silently = false): void {
    this.dead = true;
    if (!silently) this.peerNetwork.closeAll();
    if (this.pod.sentinel) this.pod.sentinel.isClaimed = false;
    this.timer?.cancel();
  }

  // Incoming notifications.

  /** Handles an event from the Sentinel that this agent subscribes to (`plan.nearest`). */
  onSentinelEvent(): void {
    this.take(() => this.driver.peers.expireNearest());
  }

  // Implementation of `DriverHost`.

  observe(observed: MutableObservedState, now: number): number {
    const { pod } = this;
    observed.server = this.processOf(pod.serverContainer);
    observed.sentinel = this.processOf(pod.sentinelContainer);
    observed.isGatewayDown = this.world.relays[this.host]?.isDown;
    observed.wallClockOffset = pod.wallClockOffset;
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
    const { volume, disk } = this.pod;
    this.publishTerm(record);
    // The record is overwritten in place, which needs no free space.
    if (disk.failed || (disk.full && !volume.record)) {
      this.timeout(FAILED_SAVE_DELAY_MS, () => done(false));
      return;
    }
    const ms = disk.fsync();
    // An agent that dies during the write may or may not have changed the record.
    this.later(ms / 2, () => {
      volume.record = record;
      this.later(ms / 2, () => done(true));
    });
  }

  private publishTerm(record: EpochRecord | undefined): void {
    const relay = this.world.relays[this.pod.server?.ordinal ?? -1];
    if (relay) relay.term = record && termInForce(record);
  }

  publish(report: AgentReport): void {
    this.peerNetwork.publish(report);
  }

  persist(saved: SavedMemory, _known: ObservedState): void {
    if (saved !== this.unlogged) this.pod.saveState(saved);
    this.unlogged = saved;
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

/**
 * Deliberate deviations from the real behavior. Tests use them to show that the simulator detects the resulting
 * violations.
 */
export interface Differences {
  /** Replaces the agent's decision function. */
  readonly decide?: Decide;
  /** Creates each agent's driver, for example one that records its inputs and outputs. */
  readonly driver?: (props: DriverProps<SimulatedQuery>) => Driver<SimulatedQuery>;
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

// These times match src/programs/agent/peers/peer-network.ts.
const RECONNECT_MS = 200;
const CONNECT_TIMEOUT_MS = 1000;
const SILENCE_TIMEOUT_MS = 4000;

interface PeerAgent extends AgentProcess {
  readonly world: AgentWorld<PeerAgent>;
  readonly peerNetwork: SimulatedPeerNetwork;
}

interface PeerSession {
  readonly peer: PeerAgent;
  /** The time at which the connection was opened. It identifies the connection at both ends. */
  readonly since: number;
  silentMs: number;
}

/** One agent's connections to the other agents. */
class SimulatedPeerNetwork {
  private readonly sessions = new Map<number, PeerSession>();
  private report?: AgentReport;

  constructor(private readonly agent: PeerAgent) {
    for (const pod of agent.world.pods) if (this.dials(pod)) this.dial(pod);
    this.scheduleHeartbeat();
  }

  publish(report: AgentReport): void {
    this.report = report;
    for (const session of this.sessions.values()) this.send(session);
  }

  /** Closes all connections, as the kernel does when the agent exits. */
  closeAll(): void {
    for (const session of this.sessions.values()) this.close(session);
  }

  private dials({ server, host }: SimulatedPod): boolean {
    return server !== undefined && host < this.agent.host;
  }

  private scheduleHeartbeat(): void {
    const intervalMs = this.report?.isLeading && this.agent.plan.detectNodeLoss ? MASTER_HEARTBEAT_MS : HEARTBEAT_MS;
    this.agent.timeout(intervalMs, () => {
      for (const session of this.sessions.values()) {
        session.silentMs += intervalMs;
        if (session.silentMs > SILENCE_TIMEOUT_MS) this.close(session);
        else this.send(session);
      }
      this.scheduleHeartbeat();
    });
  }

  private dial(pod: SimulatedPod<PeerAgent>): void {
    const { agent } = this;
    const finish = once((peer?: PeerAgent) => {
      if (!peer) return agent.timeout(RECONNECT_MS, () => this.dial(pod));
      const since = agent.world.events.now;
      peer.take(() => peer.peerNetwork.open(agent, since));
      this.open(peer, since);
    });
    agent.timeout(CONNECT_TIMEOUT_MS, finish);
    agent.world.network.connectTo(agent.host, { host: pod.host, port: 'agent' }, () =>
      agent.take(() => finish(pod.agent)),
    );
  }

  private open(peer: PeerAgent, since: number): void {
    const session = { peer, since, silentMs: 0 };
    this.sessions.set(peer.host, session);
    this.send(session);
  }

  private send(session: PeerSession): void {
    const { report } = this;
    const { used, accepted } = this.agent.pod.active.passwords;
    this.deliver(session, (network, remote) => {
      const valid = network.agent.pod.active.passwords;
      const isSigned = [used, accepted].some(
        (one) => one !== undefined && (one === valid.used || one === valid.accepted),
      );
      if (!isSigned) return network.close(remote);
      remote.silentMs = 0;
      if (report) network.agent.driver.reportReceived(report);
    });
  }

  private close(session: PeerSession): void {
    const { host } = session.peer;
    const pod = this.agent.world.pods[host] as SimulatedPod<PeerAgent>;
    this.sessions.delete(host);
    this.deliver(session, (network, remote) => network.close(remote));
    if (pod.server) this.agent.driver.agentDisconnected(host);
    if (this.dials(pod)) this.agent.timeout(RECONNECT_MS, () => this.dial(pod));
  }

  private deliver(session: PeerSession, run: (network: SimulatedPeerNetwork, remote: PeerSession) => void): void {
    const { peer, since } = session;
    const { world, host } = this.agent;
    const arrive = () => {
      const remote = peer.peerNetwork.sessions.get(host);
      if (remote?.since === since) run(peer.peerNetwork, remote);
    };
    const listener = { host: Math.min(host, peer.host), port: 'agent' } as const;
    world.network.send(host, peer.host, () => peer.take(arrive), since, REPORTS, listener);
  }
}
