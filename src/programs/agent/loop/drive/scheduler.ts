import type { ObservedState } from '../../state/observed-state.js';
import type { PollNeeds } from '../../state/orders.js';
import type { Decision } from '../decide/agent.js';
import { isSteadyState } from '../decide/steady-state.js';
import { MAX_SLEEP_WHILE_PENDING_MS } from './periodic.js';

/**
 * Determines when the agent next wakes up, and when it next runs its decision functions. An idle agent only polls. It
 * runs the decision functions when a reply reports a change, and at least once per second. Times are in milliseconds on
 * the agent's clock.
 */
export class Scheduler {
  /** The polls that the decision functions requested when they last ran. */
  needs: PollNeeds = {};
  private steady = false;
  private decideAt = Number.NEGATIVE_INFINITY;

  /**
   * Records that the decision functions have run, and schedules their next run. That run is in `again` milliseconds, or
   * earlier if a periodic task or connection timeout is `due` before then.
   */
  decided({ needs, again }: Pick<Decision, 'needs' | 'again'>, now: number, due: number): void {
    this.needs = needs;
    this.steady = isSteadyState(needs, again);
    this.decideAt = Math.min(due, now + again);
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

/**
 * The master's lease counts as held without interruption if its renewals arrive at most this far apart. Renewals are
 * due every 250 ms, or every 500 ms in `durable`.
 */
const MAX_RENEWAL_GAP_MS = 800;

/** Tracks when a replica receives the master's renewals of its lease (a time-limited permission to write). */
export class LeaseTracker {
  lease: ObservedState['lease'];
  private within?: number;

  /** The time at which the next renewal counts as late, or Infinity if none is expected. */
  get lateAt(): number {
    return this.lease && this.within !== undefined ? this.lease.renewedAt + this.within : Number.POSITIVE_INFINITY;
  }

  isAwaited(now: number): boolean {
    return this.within !== undefined && now < this.lateAt;
  }

  /**
   * Sets the deadline for the next lease renewal to `ms` milliseconds after the last one. Clears the deadline if that
   * time has already passed, or if `ms` is undefined.
   */
  expectWithin(ms: number | undefined, now: number): void {
    this.within = this.lease && ms !== undefined && now < this.lease.renewedAt + ms ? ms : undefined;
  }

  onRenewal(now: number): void {
    const { renewedAt = Number.NEGATIVE_INFINITY, steadySince = now } = this.lease ?? {};
    this.lease = { renewedAt: now, steadySince: now - renewedAt > MAX_RENEWAL_GAP_MS ? now : steadySince };
  }
}
