import { MAX_SLEEP_WHILE_PENDING_MS } from '../../common/periodic.js';
import type { PollNeeds } from '../../state/orders.js';
import { IDLE_POLL_MS } from '../../state/orders.js';
import type { Decision } from '../decide/agent.js';
import { isSteadyState } from '../decide/steady-state.js';

/** How long the agent of a healthy replica may skip its decision functions. They then run in every fifth pass. */
const MAX_REST_MS = 4500;

/**
 * Determines when the agent next wakes up, and when it next runs its decision functions. An idle agent only polls. It
 * runs the decision functions when a reply reports a change, and otherwise once per second, unless it is at rest. Times are in milliseconds on
 * the agent's clock.
 */
export class Scheduler {
  /** The polls that the decision functions requested when they last ran. */
  needs: PollNeeds = {};
  private steady = false;
  private decidedAt = Number.NEGATIVE_INFINITY;
  private decideAt = Number.NEGATIVE_INFINITY;

  /**
   * Records that the decision functions have run, and schedules their next run. That run is in `again` milliseconds, or
   * earlier if a periodic task or connection timeout is `due` before then.
   */
  decided({ needs, again }: Pick<Decision, 'needs' | 'again'>, now: number, due: number): void {
    this.needs = needs;
    this.steady = isSteadyState(needs, again);
    this.decideAt = Math.min(due, now + again);
    this.decidedAt = now;
  }

  /** Whether the last decision is recent enough to stay in force for another pass. */
  mayRest(now: number): boolean {
    return this.steady && now - this.decidedAt < MAX_REST_MS;
  }

  /** Records a pass that has skipped the decision functions, and schedules the next pass. */
  rested(now: number, due: number): void {
    this.decideAt = Math.min(due, now + IDLE_POLL_MS);
  }

  /**
   * Whether the agent is idle, so that it need not rerun the decision functions after a reply that reports no change.
   */
  get isSteadyState(): boolean {
    return this.steady;
  }

  /** Whether the agent, on waking up, only needs to send polls and can skip the decision functions. */
  onlyPolls(now: number, awaitsLocalReply: boolean): boolean {
    return this.steady && !awaitsLocalReply && now < this.decideAt;
  }

  /** Returns the time of the next wake-up. `pollAt` is when the next poll is due. */
  nextWakeAt(now: number, pollAt: number, awaitsLocalReply: boolean): number {
    const next = Math.min(this.decideAt, pollAt);
    return awaitsLocalReply ? Math.min(next, now + MAX_SLEEP_WHILE_PENDING_MS) : next;
  }
}
