import type { ObservedState } from '../decide/observed-state.js';

/** Renewals are due every 250 ms. After a gap longer than this, they no longer count as steady. */
const MAX_RENEWAL_GAP_MS = 600;

/** Tracks the master's lease renewals as a replica receives them. */
export class LeaseTracker {
  lease: ObservedState['lease'];
  private within?: number;

  /** When the next renewal counts as late, or Infinity if none is expected. */
  get lateAt(): number {
    return this.lease && this.within !== undefined ? this.lease.heardAt + this.within : Number.POSITIVE_INFINITY;
  }

  isAwaited(now: number): boolean {
    return this.within !== undefined && now < this.lateAt;
  }

  /** Sets the maximum age of the last renewal. It has no effect if that renewal is already older. */
  expectWithin(ms: number | undefined, now: number): void {
    this.within = this.lease && ms !== undefined && now < this.lease.heardAt + ms ? ms : undefined;
  }

  onRenewal(now: number): void {
    const { heardAt = Number.NEGATIVE_INFINITY, steadySince = now } = this.lease ?? {};
    this.lease = { heardAt: now, steadySince: now - heardAt > MAX_RENEWAL_GAP_MS ? now : steadySince };
  }
}
