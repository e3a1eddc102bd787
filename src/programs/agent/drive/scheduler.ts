import type { Decision } from '../decide/agent.js';
import type { PollNeeds } from '../decide/orders.js';
import { isSteadyState } from '../decide/steady-state.js';
import { FILE_CHECK_INTERVAL_MS, isDue, MAX_SLEEP_WHILE_PENDING_MS } from './periodic.js';

/**
 * Schedules the rounds of decisions and the agent's sleep. In the steady state, the agent only polls, until a reply
 * reports a change or a second has passed. Times are in milliseconds on the agent's clock.
 */
export class Scheduler {
  /** The observations that the last round requested. */
  needs: PollNeeds = {};
  private steady = false;
  private decideAt = Number.NEGATIVE_INFINITY;

  /** Records a round. `due` is when the host or a peer next needs one. */
  decided({ needs, again }: Pick<Decision, 'needs' | 'again'>, now: number, due: number): void {
    this.needs = needs;
    this.steady = isSteadyState(needs, again);
    this.decideAt = Math.min(due, now + again);
  }

  /** Whether the decisions are in the steady state. */
  get isSteadyState(): boolean {
    return this.steady;
  }

  /** Whether a wake-up only needs to send polls. `awaits` means that a reply from the local server is pending. */
  onlyPolls(now: number, awaits: boolean): boolean {
    return this.steady && !awaits && !isDue(this.decideAt, FILE_CHECK_INTERVAL_MS, now);
  }

  /** Returns the time of the next wake-up. `ask` is when the next poll is due. */
  sleepsUntil(now: number, ask: number, awaits: boolean): number {
    const next = Math.min(this.decideAt, ask);
    return awaits ? Math.min(next, now + MAX_SLEEP_WHILE_PENDING_MS) : next;
  }
}
