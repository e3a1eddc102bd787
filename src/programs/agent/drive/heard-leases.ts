import type { Known } from '../decide/known.js';

/** Renewals come every 0.25 s; after a longer pause they are not steady any more, ms. */
const MISSING_MS = 600;

/** What this pod's server was sent of its master's lease. */
export class HeardLeases {
  lease: Known['lease'];
  private within?: number;

  /** When the next renewal is late; never where none is expected. */
  get lateAt(): number {
    return this.lease && this.within !== undefined ? this.lease.heardAt + this.within : Number.POSITIVE_INFINITY;
  }

  isAwaited(now: number): boolean {
    return this.within !== undefined && now < this.lateAt;
  }

  /** @param ms after the one before. One that is late already has been decided on */
  expectWithin(ms: number | undefined, now: number): void {
    this.within = this.lease && ms !== undefined && now < this.lease.heardAt + ms ? ms : undefined;
  }

  heard(now: number): void {
    const { heardAt = Number.NEGATIVE_INFINITY, steadySince = now } = this.lease ?? {};
    this.lease = { heardAt: now, steadySince: now - heardAt > MISSING_MS ? now : steadySince };
  }
}
