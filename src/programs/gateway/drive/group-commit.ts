import type { RelayHost } from './host.js';

/**
 * Groups pay off only if an fsync takes this long. A delayed request waits for two more round trips, which take up to 3 ms
 * between zones. A busy CPU also causes shorter waits.
 */
const MIN_FSYNC_MS = 3;
/**
 * The estimated fsync time is the longest wait that `SLOW_MARKERS` of the last `RECENT_MARKERS` markers have reached. A slow
 * disk delays about every second marker. A busy CPU delays only a few, and groups would lower its throughput by a fifth.
 */
const SLOW_MARKERS = 4;
const RECENT_MARKERS = 16;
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
  private readonly markerWaits: number[] = [];
  /** 0 if the disk is fast. */
  private fsyncMs = 0;
  private startedAt = -Infinity;
  private hasReplies = false;
  private delayed: (() => void)[] = [];

  constructor(private readonly host: Pick<RelayHost, 'now' | 'after'>) {}

  /** Records how long a marker waited behind the master's writes, in milliseconds. */
  observeMarker(waitedMs: number): void {
    const { markerWaits } = this;
    if (markerWaits.push(Math.min(waitedMs, MAX_DELAY_MS)) > RECENT_MARKERS) markerWaits.shift();
    const longWaits = markerWaits.filter((ms) => ms >= MIN_FSYNC_MS).sort((one, other) => other - one);
    this.fsyncMs = longWaits[SLOW_MARKERS - 1] ?? 0;
  }

  replyHeld(): void {
    this.hasReplies = true;
  }

  /** Calls `forward` now, or when the next group starts. */
  submit(forward: () => void, mayWrite: () => boolean): void {
    const { delayed } = this;
    if ((delayed.length === 0 && this.isOpen) || !mayWrite()) forward();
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
    if (!this.hasReplies || fsyncMs === 0) return true;
    return this.host.now() < this.startedAt + JOIN_FSYNCS * fsyncMs;
  }
}
