import type { Decision } from '../decide/agent.js';
import type { PollNeeds } from '../decide/orders.js';
import { isSteadyState } from '../decide/steady-state.js';
import { FILE_CHECK_INTERVAL_MS, isDue, MAX_SLEEP_WHILE_PENDING_MS } from './periodic.js';

/**
 * Determines when the agent next wakes up and when it next runs its decisions. While nothing changes, the agent only
 * polls, until a reply reports a change or a second has passed. Times are in milliseconds on the agent's clock.
 */
export class Scheduler {
  /** The polls that the decisions requested when they last ran. */
  needs: PollNeeds = {};
  private steady = false;
  private decideAt = Number.NEGATIVE_INFINITY;

  /**
   * Records that the decisions have run. `due` is the time of the next periodic task or connection timeout. The
   * decisions run again by then at the latest.
   */
  decided({ needs, again }: Pick<Decision, 'needs' | 'again'>, now: number, due: number): void {
    this.needs = needs;
    this.steady = isSteadyState(needs, again);
    this.decideAt = Math.min(due, now + again);
  }

  /** Whether the agent is only monitoring, so that an unchanged reply need not run the decisions again. */
  get isSteadyState(): boolean {
    return this.steady;
  }

  /** Whether the agent, on waking up, only needs to send polls and can skip the decisions. */
  onlyPolls(now: number, awaitsLocalReply: boolean): boolean {
    return this.steady && !awaitsLocalReply && !isDue(this.decideAt, FILE_CHECK_INTERVAL_MS, now);
  }

  /** Returns the time of the next wake-up. `pollAt` is when the next poll is due. */
  nextWakeAt(now: number, pollAt: number, awaitsLocalReply: boolean): number {
    const next = Math.min(this.decideAt, pollAt);
    return awaitsLocalReply ? Math.min(next, now + MAX_SLEEP_WHILE_PENDING_MS) : next;
  }
}
