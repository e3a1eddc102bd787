import type { RelayHost } from './host.js';

/**
 * A delayed request waits for two more round trips, which pays off only if an fsync takes longer. Constant writes hide
 * the time of a round trip, so it is assumed to be at most that between two zones.
 */
const MAX_ROUND_TRIP_MS = 1.5;
/** A shorter wait is no sign of an fsync. */
const MIN_FSYNC_MS = 1;
/** The factor by which the estimated fsync time falls with each marker that was not delayed. */
const DECAY = 0.9;
/** How long a new group accepts requests in any case, in fsyncs. Clients that just got a reply can then join it. */
const JOIN_FSYNCS = 0.75;
/** The longest delay of a request, in fsyncs. If a group takes longer, the master's disk is not the cause. */
const MAX_DELAY_FSYNCS = 5;
/** The longest delay of a request with any disk. `SCRIPT KILL` must reach a server that cannot confirm. */
const MAX_DELAY_MS = 250;

/**
 * Delays new requests until the held replies have been confirmed, and then forwards them together.
 *
 * A server handles no command during an fsync. If writes keep arriving, each step of a confirmation therefore waits for
 * the fsync of later writes. This class affects only speed: it never decides whether a reply is released.
 */
export class GroupCommit {
  private fsyncMs = 0;
  private roundTripMs = MAX_ROUND_TRIP_MS;
  private startedAt = -Infinity;
  private hasReplies = false;
  private delayed: (() => void)[] = [];

  constructor(private readonly host: Pick<RelayHost, 'now' | 'after'>) {}

  /** Records how long a marker waited behind the master's writes, in milliseconds. */
  observeMarker(waitedMs: number): void {
    this.fsyncMs = Math.max(Math.min(waitedMs, MAX_DELAY_MS), this.fsyncMs * DECAY);
  }

  /** Records the time from sending a marker to its confirmation, in milliseconds. It includes a round trip. */
  observeConfirmation(tookMs: number): void {
    this.roundTripMs = Math.min(this.roundTripMs, tookMs);
  }

  replyHeld(): void {
    this.hasReplies = true;
  }

  /** Calls `forward` now, or when the next group starts. Keeps the order. */
  submit(forward: () => void): void {
    const { delayed } = this;
    if (delayed.length === 0 && this.isOpen) forward();
    else if (delayed.push(forward) === 1) {
      const limitMs = Math.min(Math.ceil(MAX_DELAY_FSYNCS * this.fsyncMs), MAX_DELAY_MS);
      this.host.after(limitMs, () => this.delayed === delayed && this.startGroup());
    }
  }

  /** Forwards the delayed requests. */
  startGroup(): void {
    const { delayed } = this;
    this.delayed = [];
    this.hasReplies = false;
    this.startedAt = this.host.now();
    for (const forward of delayed) forward();
  }

  private get isOpen(): boolean {
    const { fsyncMs } = this;
    if (!this.hasReplies || fsyncMs < Math.max(MIN_FSYNC_MS, 2 * this.roundTripMs)) return true;
    return this.host.now() < this.startedAt + JOIN_FSYNCS * fsyncMs;
  }
}
