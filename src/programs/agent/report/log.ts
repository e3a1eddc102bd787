import type { AgentLogEvent } from '../../../contract/agent-events.js';
import { createLogger } from '../../runtime/log.js';
import { type AgentEvent, event, lineOf } from '../events.js';

/** How often what goes on is said again, ms. */
const AGAIN_MS = 30_000;
/** Reasons that are remembered to have been said. */
const REMEMBERED = 32;

const log = createLogger<AgentLogEvent>('agent', process.stderr);

/** Logs an event on standard error, because standard output carries the result of the `status` command. */
export function say(event: AgentEvent): void {
  log({ event: event.name, ...event.fields, message: lineOf(event) });
}

export interface WaitingFor {
  readonly reason: string;
  /** Since when, for this reason or another before it; ms. */
  readonly since: number;
}

/** Says a new reason for waiting once, and one that lasts, or that comes again and again, every 30 s. */
export class Waiting {
  /** What of this pod waits (`server`, `sentinel`, `agent`), and for what. */
  readonly reasons = new Map<string, WaitingFor>();
  private readonly saidAt = new Map<string, number>();

  /** @param now ms, of a clock that never jumps */
  constructor(
    private readonly now: () => number,
    private readonly tell: (event: AgentEvent) => void = say,
  ) {}

  /** @param name `error` where somebody has to do something about it */
  because(who: string, reason: string, name: 'waiting' | 'error' = 'waiting'): void {
    const now = this.now();
    const before = this.reasons.get(who);
    if (before?.reason !== reason) this.reasons.set(who, { reason, since: before?.since ?? now });
    if (now - (this.saidAt.get(reason) ?? Number.NEGATIVE_INFINITY) < AGAIN_MS) return;
    this.saidAt.delete(reason);
    this.saidAt.set(reason, now);
    const [oldest] = this.saidAt.keys();
    if (this.saidAt.size > REMEMBERED && oldest !== undefined) this.saidAt.delete(oldest);
    this.tell(event(name, {}, reason));
  }

  over(who: string): void {
    this.reasons.delete(who);
  }

  /** By who waits. @param server for what the decisions have it wait: where its volume is at fault, that is why */
  all(server?: WaitingFor): Record<string, WaitingFor> {
    return { ...(server && { server }), ...Object.fromEntries(this.reasons) };
  }
}
