import type { EventQueue } from './events.js';
import type { Random } from './random.js';

/** The disk behind a pod's volume, which can be slow, stalled, failed or full. */
export class Disk {
  /** The extra duration of each fsync, in milliseconds. */
  slowness = 0;
  private lastFsync = 0;
  /** Whether writes fail for lack of space. */
  full = false;
  /** Whether there is room for appends, but not for another copy of the data: a rewrite, a snapshot or a full sync. */
  nearlyFull = false;
  /** Whether every request fails with EIO. */
  failed = false;
  /** The time until which the disk completes no request. */
  stalledUntil = 0;

  constructor(
    private readonly events: EventQueue,
    private readonly random: Random,
    private readonly fsyncMs: number,
  ) {}

  get isWritable(): boolean {
    return !this.full && !this.failed;
  }

  get canStoreCopy(): boolean {
    return this.isWritable && !this.nearlyFull;
  }

  /** The rest of the current stall in milliseconds, or 0. */
  get stallMs(): number {
    return Math.max(0, this.stalledUntil - this.events.now);
  }

  /** The duration of the latest fsync or of the slowest possible next one, whichever is longer, in milliseconds. */
  get longestFsync(): number {
    return Math.max(this.lastFsync, this.fsyncMs * 1.5 + this.slowness * 1.2);
  }

  /** The mean duration of an fsync that starts now, in milliseconds. */
  get typicalFsync(): number {
    return this.stallMs + this.fsyncMs + this.slowness;
  }

  /** Returns the duration of one fsync, in milliseconds. */
  fsync(): number {
    this.lastFsync = this.fsyncMs * (0.5 + this.random.next()) + this.slowness * (0.8 + 0.4 * this.random.next());
    return this.stallMs + this.lastFsync;
  }
}
