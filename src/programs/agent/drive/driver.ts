import type { Clock } from '../clock.js';
import { type Decision, newMemory, decide as realDecide } from '../decide/agent.js';
import type { Known, Plan } from '../decide/known.js';
import type { Durable, Memory } from '../decide/memory.js';
import type { Order } from '../decide/orders.js';
import type { AgentEvent } from '../events.js';
import { HeardLeases } from './heard-leases.js';
import { IncarnationDriver, type IncarnationHost } from './incarnation.js';
import { Pace } from './pace.js';
import { Peers } from './peers.js';
import { Results } from './results.js';
import type { Wire } from './wire.js';

export type MutableKnown = { -readonly [K in keyof Known]: Known[K] };
/** The orders that a host executes. The driver executes the others itself. */
export type HostOrder = Exclude<Order, { do: 'save-incarnation' | 'reply-to-feeder' }>;
export type Decide = (known: Known, memory: Memory) => Decision;

/** What the driver knows of by itself: who says what, and how orders ended. */
type Told =
  | 'now'
  | 'realNow'
  | 'plan'
  | 'servers'
  | 'sentinels'
  | 'confirmed'
  | 'confirmPendingSince'
  | 'busySince'
  | 'lease'
  | 'incarnation'
  | 'results';

/** Where an agent runs: a pod, or the simulation of one. It does as it is told, and decides nothing. */
export interface Host {
  readonly clock: Clock;
  /** Runs it once all is known that comes at this moment. */
  soon(run: () => void): void;
  /** Runs it after so many ms, in the place of what was to be run then before. */
  sleep(ms: number, run: () => void): void;
  /**
   * Looks at what is no answer: containers, the volume, what persons and hooks ask for.
   * @returns when to look at it again
   */
  look(known: MutableKnown, now: number): number;
  carryOut(order: HostOrder): void;
  /** What an agent that comes after this one must know. */
  remember(durable: Durable, known: Known): void;
  /** A line for the log. */
  say(event: AgentEvent): void;
  /** Called after each time that decisions were taken and their orders carried out. */
  decided(): void;
}

export interface DriverProps<Question> {
  readonly host: Host;
  readonly plan: Plan;
  readonly wire: Wire<Question>;
  /** What is known at the beginning beside the answers. */
  readonly known: Omit<Known, Told>;
  /** What an agent before this one knew. */
  readonly recalled: Partial<Durable>;
  /** @default - the topology counts as active, and has no incarnation ID */
  readonly incarnation?: IncarnationHost;
  /** @default - the decisions */
  readonly decide?: Decide;
}

/**
 * The agent itself, wherever it runs: what comes in (an answer, the end of a connection, a file, the time) changes what is
 * known; then all decisions are taken again, their orders are carried out, and what they need to know is asked for.
 */
export class Driver<Question> {
  readonly peers: Peers<Question>;
  readonly results: Results;
  readonly known: MutableKnown;
  readonly incarnation?: IncarnationDriver;
  memory: Memory;
  decision?: Decision;
  private readonly pace = new Pace();
  private readonly leases = new HeardLeases();
  private isDue = false;
  /** When the next question is due. */
  private askAt = Number.POSITIVE_INFINITY;
  /** Until when it sleeps. */
  private wakesAt?: number;

  constructor(private readonly props: DriverProps<Question>) {
    const { host, plan, wire, known, recalled } = props;
    const { clock } = host;
    const now = () => clock.now();
    const changed = () => this.changed();
    this.results = new Results(now, changed);
    this.peers = new Peers({ plan, wire, now, changed, unchanged: () => this.unchanged() });
    this.incarnation = props.incarnation && new IncarnationDriver(props.incarnation, () => this.known, now, changed);
    this.known = {
      ...known,
      now: now(),
      realNow: clock.realNow(),
      plan,
      servers: this.peers.servers,
      sentinels: this.peers.sentinels,
      confirmed: undefined,
      confirmPendingSince: undefined,
      results: this.results.map,
      incarnation: this.incarnation?.observed,
    };
    this.memory = newMemory(recalled);
  }

  /** Something is known that was not known before. What comes at the same time is decided on at once. */
  changed(): void {
    if (this.isDue) return;
    this.isDue = true;
    this.props.host.soon(() => this.pass());
  }

  /** What was awaited has come, and says what is known. */
  unchanged(): void {
    if (!this.pace.isAtEase) this.changed();
    else if (!this.isDue) this.sleep(this.props.host.clock.now());
  }

  /** The own server was sent a renewal of its master's lease. One that comes in time is no news. */
  leaseRenewed(): void {
    const now = this.props.host.clock.now();
    const isInTime = this.leases.isAwaited(now);
    this.leases.heard(now);
    if (!isInTime) this.changed();
    else if (!this.isDue) this.sleep(now);
  }

  /** One round: look, decide, act, ask. */
  pass(): void {
    this.isDue = false;
    const { host, decide = realDecide } = this.props;
    const { known, peers } = this;
    const now = host.clock.now();
    known.now = now;
    known.realNow = host.clock.realNow();
    const due = Math.min(host.look(known, now), peers.tick(now));
    peers.ownDoes(known.server);
    known.confirmed = peers.confirmed;
    known.confirmPendingSince = peers.confirmPendingSince;
    known.busySince = peers.busySince;
    known.lease = this.leases.lease;
    const decision = decide(known, this.memory);
    this.decision = decision;
    this.memory = decision.memory;
    for (const event of decision.say) host.say(event);
    for (const order of decision.orders) this.carryOut(order);
    host.remember(this.memory.durable, known);
    host.decided();
    this.pace.decided(decision, now, due);
    this.leases.expectWithin(decision.needs.lease, now);
    this.ask(now);
  }

  private carryOut(order: Order): void {
    if (order.do === 'save-incarnation') this.incarnation?.save(order.record);
    else if (order.do === 'reply-to-feeder') this.incarnation?.reply(order.refusal);
    else this.props.host.carryOut(order);
  }

  private ask(now: number): void {
    const { needs } = this.pace;
    const watchAt = this.incarnation?.watchPeers(needs.agents !== undefined, now) ?? Number.POSITIVE_INFINITY;
    this.askAt = Math.min(this.peers.want(needs, now), watchAt);
    this.sleep(now);
  }

  private sleep(now: number): void {
    const { host } = this.props;
    const next = Math.min(this.askAt, this.leases.lateAt);
    const due = Math.max(now + 1, this.pace.sleepsUntil(now, next, this.peers.awaitsOwn));
    if (due === this.wakesAt) return;
    this.wakesAt = due;
    host.clock.expect(due);
    host.sleep(due - now, () => this.wake());
  }

  /** It has slept for as long as it could. */
  private wake(): void {
    this.wakesAt = undefined;
    const now = this.props.host.clock.now();
    if (now < this.leases.lateAt && this.pace.onlyAsks(now, this.peers.awaitsOwn)) this.ask(now);
    else this.pass();
  }
}
