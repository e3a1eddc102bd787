import type { ObservedState } from '../../state/observed-state.js';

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
