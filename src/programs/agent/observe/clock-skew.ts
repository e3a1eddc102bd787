import { parseInfo } from '../../../redis/info.js';
import type { AgentContext } from '../agent-context.js';
import type { Address } from '../decide/known.js';
import { isDue } from '../drive/rhythm.js';
import { event } from '../events.js';
import type { Servers } from './servers.js';

const LOOK_MS = 60_000;
/** While no other has told, as when all start, ms. */
const FIRST_LOOK_MS = 5000;
const ASK_MS = 1000;
/** What an answer that took longer says of the time is too vague, ms. Half of it is the greatest error. */
const ROUND_TRIP_MS = 500;
/** Four times the greatest error; clocks that are kept by NTP differ by milliseconds, ms. */
const OFF_MS = 1000;

/**
 * Compares the clocks of the servers once a minute. Each replica removes what has expired by the clock of its own node as soon as
 * it is promoted: one whose clock is ahead deletes keys too early, and one that is behind keeps them too long.
 */
export class Clocks {
  /** By how much the clock of this pod's server is ahead of most, ms; undefined where no other has told. */
  aheadMs?: number;
  private isOff = false;
  private dueAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly context: AgentContext,
    private readonly servers: Servers,
  ) {}

  /** @returns when to look at it again */
  tick(now: number): number {
    if (isDue(this.dueAt, FIRST_LOOK_MS, now)) {
      this.dueAt = now + (this.aheadMs === undefined ? FIRST_LOOK_MS : LOOK_MS);
      void this.compare();
    }
    return this.dueAt;
  }

  private async compare(): Promise<void> {
    const { plan, say } = this.context;
    const [own, ...others] = await Promise.all(
      [plan.me, ...plan.servers.filter((address) => address !== plan.me)].map((address) => this.ask(address)),
    );
    this.aheadMs = aheadOf(own, others);
    const isOff = Math.abs(this.aheadMs ?? 0) >= OFF_MS;
    if (isOff !== this.isOff)
      say(isOff ? event('clock-off', { aheadMs: Math.round(this.aheadMs ?? 0) }) : event('clock-right'));
    this.isOff = isOff;
  }

  /** By how much the clock of that server is ahead of this process', ms. */
  private ask(address: Address): Promise<number | undefined> {
    return new Promise((resolve) => {
      const link = this.servers.link(address);
      if (!link) return resolve(undefined);
      const asked = Date.now();
      link.ask(
        ['INFO', 'server'],
        (outcome) => {
          const answered = Date.now();
          const text = outcome.kind === 'reply' && typeof outcome.reply === 'string' ? outcome.reply : '';
          const time = Number(parseInfo(text).get('server_time_usec')) / 1000;
          const isExact = answered >= asked && answered - asked <= ROUND_TRIP_MS;
          resolve(isExact && Number.isFinite(time) ? time - (asked + answered) / 2 : undefined);
        },
        ASK_MS,
      );
    });
  }
}

/** How far the first is ahead of the median of all, where it and another are known; of two medians, the one further away. */
export function aheadOf(own: number | undefined, others: readonly (number | undefined)[]): number | undefined {
  const known = others.filter((one) => one !== undefined);
  if (own === undefined || known.length === 0) return undefined;
  const all = [own, ...known].sort((one, other) => one - other);
  const [low = own, high = own] = [all[(all.length - 1) >> 1], all[all.length >> 1]];
  return Math.abs(own - low) > Math.abs(own - high) ? own - low : own - high;
}
