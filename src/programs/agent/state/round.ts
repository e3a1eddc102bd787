import { type AgentEvent, event } from './events.js';
import type { Order, PollNeeds, Step } from './orders.js';
import { IDLE_POLL_MS } from './orders.js';

/** The combined result of running each of the agent's decision functions once. */
export interface RoundOutcome<Memory> {
  readonly memory: Memory;
  readonly orders: readonly Order[];
  readonly needs: PollNeeds;
  readonly log: readonly AgentEvent[];
  /** Each decision's explanation, by decision name. */
  readonly why: ReadonlyMap<string, string>;
  /**
   * Why the pod is waiting, and since when. A pod can wait to start or wait for a master. Undefined if it is not
   * waiting.
   */
  readonly waiting?: { readonly reason: string; readonly since: number };
  /** The longest time until the decision functions must run again, in milliseconds. */
  readonly again: number;
}

/** A reason for waiting is logged only after it has lasted this long. */
const LOG_WAITING_AFTER_MS = 1000;
/** The minimum interval between two log lines with the same reason for waiting. */
export const LOG_REPEAT_INTERVAL_MS = 30_000;
const MAX_LOGGED_REASONS = 8;

/** Collects the orders, log events and polling needs of all decision functions while each of them runs once. */
export class Round {
  private readonly orders: Order[] = [];
  private readonly log: AgentEvent[] = [];
  private readonly needs = newNeeds();
  private readonly why = new Map<string, string>();
  private again = IDLE_POLL_MS;

  constructor(public numbers: number) {}

  readonly nextNumber = (): number => {
    this.numbers++;
    return this.numbers;
  };

  add<M>(name: string, step: Step<M>): M {
    for (const order of step.orders) this.orders.push(order);
    if (step.log) for (const event of step.log) this.log.push(event);
    const { needs } = step;
    for (const key in needs) {
      const kind = key as keyof PollNeeds;
      const age = needs[kind];
      const shortest = this.needs[kind];
      if (age !== undefined && (shortest === undefined || age < shortest)) this.needs[kind] = age;
    }
    this.why.set(name, step.why);
    if (step.again !== undefined && step.again < this.again) this.again = step.again;
    return step.memory;
  }

  hasOrdered(kind: Order['do']): boolean {
    return this.orders.some((order) => order.do === kind);
  }

  reasonOf(name: string): string | undefined {
    return this.why.get(name);
  }

  logWaiting(now: number, memory: WaitingMemory, reason: string | undefined): WaitingMemory {
    if (reason === undefined) return memory.reason === undefined ? memory : { since: now };
    const since = memory.reason === undefined ? now : memory.since;
    const changedAt = memory.reason === reason ? (memory.changedAt ?? now) : now;
    const logged = memory.logged ?? [];
    const loggedAt = logged.find((one) => one.reason === reason)?.at ?? Number.NEGATIVE_INFINITY;
    const isNew = now - changedAt >= LOG_WAITING_AFTER_MS && now - loggedAt >= LOG_REPEAT_INTERVAL_MS;
    // Log at intervals even if the reason keeps changing.
    const isLogOverdue = now - (logged[0]?.at ?? since) >= LOG_REPEAT_INTERVAL_MS;
    if (!isNew && !isLogOverdue) return { reason, since, changedAt, logged };
    this.log.push(event('waiting', {}, reason));
    const before = logged.filter((one) => one.reason !== reason).slice(0, MAX_LOGGED_REASONS - 1);
    return { reason, since, changedAt, logged: [{ reason, at: now }, ...before] };
  }

  finish<Memory extends { readonly waiting: WaitingMemory }>(memory: Memory): RoundOutcome<Memory> {
    const { orders, log, needs, why, again } = this;
    const { reason, since } = memory.waiting;
    const waiting = reason === undefined ? undefined : { reason, since };
    return { memory, orders, needs, log, why, waiting, again };
  }
}

/** Creates an empty `PollNeeds`. Every key is present, because V8 is faster if all instances have the same keys. */
function newNeeds(): PollNeeds {
  return {
    own: undefined,
    servers: undefined,
    nearest: undefined,
    sentinels: undefined,
    replicas: undefined,
    allReplicas: undefined,
    claims: undefined,
    heartbeat: undefined,
    cpu: undefined,
    agents: undefined,
    reconnect: undefined,
  };
}

/** Why the pod is waiting and since when. The other fields limit how often the reason is logged. */
export interface WaitingMemory {
  readonly reason?: string;
  readonly since: number;
  /** The time at which the reason last changed. */
  readonly changedAt?: number;
  /** The recently logged reasons, newest first. */
  readonly logged?: readonly { readonly reason: string; readonly at: number }[];
}
