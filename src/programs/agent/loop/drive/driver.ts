import type { Clock } from '../../common/clock.js';
import type { Mutable, Transport } from '../../connections/drive/transport.js';
import { MasterHeartbeats } from '../../election/drive/master-heartbeats.js';
import { PeerPollers } from '../../peers/drive/peers.js';
import type { EpochRecord } from '../../protocol/state.js';
import { IncarnationDriver, type IncarnationHost } from '../../receiving/drive/incarnation.js';
import type { AgentEvent } from '../../state/events.js';
import type {
  AgentReport,
  ObservedAgent,
  ObservedState,
  PodConfig,
  RestartReason,
} from '../../state/observed-state.js';
import { OrderResults } from '../../state/order-results.js';
import type { Order } from '../../state/orders.js';
import type { SavedMemory } from '../../state/saved-memory.js';
import { type Decision, newMemory, decide as realDecide } from '../decide/agent.js';
import type { Memory } from '../decide/memory.js';
import { isAtRest } from '../decide/steady-state.js';
import { Scheduler } from './scheduler.js';

/** A larger change of the wall clock's offset may be a step, which the decision functions must see at once. */
const CLOCK_NOISE_MS = 100;

export type MutableObservedState = Mutable<ObservedState>;
/** The orders that `Driver` passes to its host (the pod or the simulator). It executes the others itself. */
export type HostOrder = Exclude<Order, { do: 'save-incarnation' | 'reply-to-feeder' | 'save-record' }>;
export type Decide = (observed: ObservedState, memory: Memory) => Decision;

/** The fields of the observed state that the driver fills in itself. */
type DriverFields =
  | 'now'
  | 'realNow'
  | 'plan'
  | 'servers'
  | 'sentinels'
  | 'busySince'
  | 'masterHeartbeats'
  | 'incarnation'
  | 'agents'
  | 'isSavingRecord'
  | 'restartRequests'
  | 'results';

/** The interface through which the agent's main loop uses its environment: a real pod or the simulator. */
export interface DriverHost {
  readonly clock: Clock;
  /** Calls `run` after the events that are already queued. */
  defer(run: () => void): void;
  /** Calls `run` after `ms` milliseconds, and cancels the previous timer. */
  sleep(ms: number, run: () => void): void;
  /**
   * Updates the state that does not come from polls: containers, the volume, and requests from operators and hooks.
   * Returns the time at which to call this method again.
   */
  observe(observed: MutableObservedState, now: number): number;
  execute(order: HostOrder): void;
  /** Writes the record to the volume, after all earlier writes. Calls `done` once it is on disk or writing has failed. */
  saveRecord(record: EpochRecord, done: (isSaved: boolean) => void): void;
  /** Sends the report to all connected agents, and to each agent that connects later. */
  publish(report: AgentReport): void;
  /** Saves the state that must survive a restart of the agent. */
  persist(saved: SavedMemory, observed: ObservedState): void;
  log(event: AgentEvent): void;
  /** Called each time the decision functions have run and their orders have been issued. */
  decided(): void;
}

export interface DriverProps<Query> {
  readonly host: DriverHost;
  readonly plan: PodConfig;
  readonly transport: Transport<Query>;
  /** The initial values of the observed fields that `host` keeps up to date. */
  readonly observed: Omit<ObservedState, DriverFields>;
  /** The state that the previous agent process saved before it exited. */
  readonly savedMemory: Partial<SavedMemory>;
  /**
   * Stores the topology's phase and incarnation, and fetches those of the other members.
   * @default - the topology counts as active, and has no incarnation
   */
  readonly incarnation?: IncarnationHost;
  /**
   * Replaces the decision function, for tests.
   * @default - the real decisions
   */
  readonly decide?: Decide;
}

/**
 * The agent's main loop, in a pod and in the simulation. The driver updates the observed state when a reply arrives, a
 * connection closes, a file changes or a timer fires. It then runs the decision functions, passes their orders to the
 * host, and sends the polls that they request.
 */
export class Driver<Query> {
  readonly peers: PeerPollers<Query>;
  readonly results: OrderResults;
  readonly observed: MutableObservedState;
  readonly incarnation?: IncarnationDriver;
  memory: Memory;
  decision?: Decision;
  private readonly scheduler = new Scheduler();
  private readonly heartbeats = new MasterHeartbeats();
  private readonly agents = new Map<number, ObservedAgent>();
  private readonly restartRequests = new Map<string, { reason: RestartReason; seenAt: number }>();
  private isDue = false;
  private pollAt = Number.POSITIVE_INFINITY;
  private wakesAt?: number;

  constructor(private readonly props: DriverProps<Query>) {
    const { host, plan, transport, observed, savedMemory } = props;
    const { clock } = host;
    const now = () => clock.now();
    const changed = () => this.changed();
    this.results = new OrderResults(now, changed);
    this.peers = new PeerPollers({ plan, transport, now, changed, unchanged: () => this.unchanged() });
    this.incarnation = props.incarnation && new IncarnationDriver(props.incarnation, () => this.observed, now, changed);
    this.observed = {
      ...observed,
      now: now(),
      realNow: clock.realNow(),
      plan,
      servers: this.peers.servers,
      sentinels: this.peers.sentinels,
      agents: this.agents,
      isSavingRecord: false,
      restartRequests: this.restartRequests,
      results: this.results.map,
      incarnation: this.incarnation?.observed,
    };
    this.memory = newMemory(savedMemory);
  }

  /** Schedules a run of the decision functions. Several calls before that run cause no additional runs. */
  changed(): void {
    if (this.isDue) return;
    this.isDue = true;
    this.props.host.defer(() => this.runOnce());
  }

  /** Handles a reply that reports no change. The decision functions run again, unless the agent is idle. */
  unchanged(): void {
    if (!this.scheduler.isSteadyState) this.changed();
    else if (!this.isDue) this.sleep(this.props.host.clock.now());
  }

  /** Handles a message from another agent. A heartbeat repeats that agent's previous report object. */
  reportReceived(report: AgentReport): void {
    const isNew = this.agents.get(report.ordinal)?.report !== report;
    this.agents.set(report.ordinal, { report, receivedAt: this.props.host.clock.now() });
    const { plan, epochRecord } = this.observed;
    if (plan.detectNodeLoss && report.ordinal === epochRecord?.term.master) this.masterHeartbeatReceived();
    if (isNew && !this.canWait(report)) this.changed();
  }

  /** Runs the decision functions again only if the heartbeat was late or unexpected. */
  private masterHeartbeatReceived(): void {
    const now = this.props.host.clock.now();
    if (!this.heartbeats.received(now)) this.changed();
    else if (!this.isDue) this.sleep(now);
  }

  /**
   * Whether a report gives this agent nothing to do in the running election. Only the coordinator acts on a running
   * server's promise, and only the chosen agent acts on the choice. The others read the report in their next pass, which
   * runs every 100 ms until there is a master. An earlier pass would take CPU time from the election.
   */
  private canWait({ ballot, term, choice, position, server }: AgentReport): boolean {
    const own = this.memory.member.report;
    if (own?.ballot.epoch !== ballot.epoch || server !== 'running') return false;
    if (term.epoch === ballot.epoch || own.term.epoch === ballot.epoch) return false;
    if (own.choice || choice) return own.choice !== undefined || choice?.master !== own.ordinal;
    return !position || (position.stream !== undefined && ballot.coordinator !== this.observed.agentId);
  }

  /** Handles the end of the connection to another agent. */
  agentDisconnected(ordinal: number): void {
    if (this.agents.delete(ordinal)) this.changed();
  }

  /** Replaces a background task's request to restart the local Sentinel. See `RequestRestart`. */
  requestRestart(task: string, reason: RestartReason | undefined, seenAt: number): void {
    if (reason) this.restartRequests.set(task, { reason, seenAt });
    if (reason || this.restartRequests.delete(task)) this.changed();
  }

  /** Makes the agent order the server's role or the Sentinel's down-after again, even if its value seems right. */
  reapply(control: 'role' | 'down-after'): void {
    const { memory } = this;
    this.memory =
      control === 'role'
        ? { ...memory, member: { ...memory.member, role: {} } }
        : { ...memory, downAfter: { orderedAt: this.props.host.clock.now() } };
    this.changed();
  }

  /**
   * Runs one pass of the main loop: updates the observed state, runs the decisions, and executes their orders.
   * @param isRoutine whether only the timer has caused this pass
   */
  runOnce(isRoutine = false): void {
    this.isDue = false;
    const { host, decide = realDecide } = this.props;
    const { observed, peers } = this;
    const now = host.clock.now();
    observed.now = now;
    observed.realNow = host.clock.realNow();
    const { wallClockOffset = 0 } = observed;
    const due = Math.min(host.observe(observed, now), peers.tick(now));
    peers.setLocalProcess(observed.server);
    observed.busySince = peers.busySince;
    observed.masterHeartbeats = this.heartbeats.observed;
    const isClockSteady = Math.abs((observed.wallClockOffset ?? 0) - wallClockOffset) < CLOCK_NOISE_MS;
    if (isRoutine && isClockSteady && this.mayRest(now)) {
      this.scheduler.rested(now, due);
      host.decided();
      this.poll(now);
      return;
    }
    const decision = decide(observed, this.memory);
    this.decision = decision;
    const { report } = decision.memory.member;
    const isNewReport = report !== undefined && report !== this.memory.member.report;
    this.memory = decision.memory;
    if (isNewReport) {
      host.publish(report);
      // The agent's own report is an input of its decisions too. The result of a role change triggers a pass anyway.
      if (!this.canWait(report) && this.memory.member.role.pending === undefined) this.changed();
    }
    for (const event of decision.log) host.log(event);
    for (const order of decision.orders) this.execute(order);
    host.persist(this.memory.saved, observed);
    host.decided();
    this.scheduler.decided(decision, now, due);
    this.heartbeats.expectWithin(decision.needs.heartbeat, now);
    this.poll(now);
  }

  private mayRest(now: number): boolean {
    const isWaiting = this.peers.awaitsLocalReply || now >= this.heartbeats.lateAt;
    return !isWaiting && this.scheduler.mayRest(now) && isAtRest(this.observed, this.memory);
  }

  private execute(order: Order): void {
    if (order.do === 'save-incarnation') this.incarnation?.save(order.record);
    else if (order.do === 'reply-to-feeder') this.incarnation?.reply(order.refusal);
    else if (order.do === 'save-record') this.saveRecord(order.record);
    else this.props.host.execute(order);
  }

  private saveRecord(record: EpochRecord): void {
    const { observed } = this;
    observed.isSavingRecord = true;
    this.props.host.saveRecord(record, (isSaved) => {
      observed.isSavingRecord = false;
      observed.hasSaveFailed = !isSaved;
      if (isSaved) observed.epochRecord = record;
      this.changed();
    });
  }

  private poll(now: number): void {
    const { needs } = this.scheduler;
    const watchAt = this.incarnation?.watchPeers(needs.agents !== undefined, now) ?? Number.POSITIVE_INFINITY;
    this.pollAt = Math.min(this.peers.want(needs, now), watchAt);
    this.sleep(now);
  }

  private sleep(now: number): void {
    const { host } = this.props;
    const next = Math.min(this.pollAt, this.heartbeats.lateAt);
    const due = Math.max(now + 1, this.scheduler.nextWakeAt(now, next, this.peers.awaitsLocalReply));
    if (due === this.wakesAt) return;
    this.wakesAt = due;
    host.clock.expect(due);
    host.sleep(due - now, () => this.wake());
  }

  /**
   * Handles the timer. Runs the whole main loop if the decision functions are due, and otherwise only sends the polls
   * that are due.
   */
  private wake(): void {
    this.wakesAt = undefined;
    const now = this.props.host.clock.now();
    if (now < this.heartbeats.lateAt && this.scheduler.onlyPolls(now, this.peers.awaitsLocalReply)) this.poll(now);
    else this.runOnce(true);
  }
}
