import type { RelayHost } from './host.js';

/**
 * Groups pay off only if an fsync takes this long. A delayed request waits for another round trip, and timers are no more
 * precise. A busy CPU also causes shorter waits.
 */
const MIN_FSYNC_MS = 2;
/**
 * The estimated fsync time is the longest that `SLOW_MARKERS` of the last `RECENT_MARKERS` markers have reached. A busy CPU
 * delays only a few, and groups would lower its throughput by a fifth.
 */
const SLOW_MARKERS = 8;
const RECENT_MARKERS = 16;
/** How long the next group waits for the clients that have just got a reply, in fsyncs. */
const GATHER_FSYNCS = 0.4;
/** If most of those clients do not write again in that time, this many groups start without waiting for theirs. */
const GROUPS_WITHOUT_GATHERING = 15;
/** The longest delay of a request, in fsyncs. If a group takes longer, the disks are not the cause. */
const MAX_DELAY_FSYNCS = 5;
/** The longest delay of a request with any disk. `SCRIPT KILL` must reach a server that cannot confirm. */
const MAX_DELAY_MS = 250;

/**
 * Delays new writes until the held replies have been confirmed, and then forwards them together.
 *
 * A replica handles nothing during an fsync. If writes keep arriving, each step of a confirmation therefore waits for the
 * fsync of later writes. This class affects only speed: it never decides whether a reply is released.
 */
export class GroupCommit {
  private readonly markerWaits: number[] = [];
  /** 0 if the disk is fast. */
  private fsyncMs = 0;
  /** Whether requests are forwarded at once. */
  isOpen = true;
  private delayed: (() => void)[] = [];
  /** The number of delayed requests at which the next group starts. */
  private awaited = Infinity;
  /** The number of delayed requests from which the wait for them has paid off. */
  private worthwhile = 0;
  private groupsWithoutGathering = 0;

  constructor(private readonly host: Pick<RelayHost, 'after'>) {}

  /** Records how long the fsync for a marker has taken, in milliseconds. */
  observeMarker(waitedMs: number): void {
    const { markerWaits } = this;
    if (markerWaits.push(Math.min(waitedMs, MAX_DELAY_MS)) > RECENT_MARKERS) markerWaits.shift();
    const longWaits = markerWaits.filter((ms) => ms >= MIN_FSYNC_MS).sort((one, other) => other - one);
    this.fsyncMs = longWaits[SLOW_MARKERS - 1] ?? 0;
  }

  /** Called if the held replies include a write. */
  close(): void {
    this.isOpen = this.fsyncMs === 0 && this.delayed.length === 0;
  }

  /** Calls `forward` now, or when the next group starts. */
  submit(forward: () => void, mayWrite: () => boolean): void {
    const { delayed } = this;
    if (this.isOpen || !mayWrite()) forward();
    else if (delayed.push(forward) >= this.awaited) this.startGroup();
    else if (delayed.length === 1) this.startWithin(Math.min(MAX_DELAY_FSYNCS * this.fsyncMs, MAX_DELAY_MS));
  }

  /** Starts the next group once this many clients, which are getting their replies, have had time to write again. */
  released(clients: number): void {
    if (clients === 0 || this.fsyncMs === 0 || this.groupsWithoutGathering-- > 0) this.startGroup();
    else {
      this.awaited = (this.awaited === Infinity ? this.delayed.length : this.awaited) + clients;
      this.worthwhile = this.awaited - Math.floor(clients / 2);
      this.startWithin(GATHER_FSYNCS * this.fsyncMs);
    }
  }

  /** Forwards the delayed requests. */
  startGroup(): void {
    const { delayed } = this;
    if (delayed.length < this.worthwhile) this.groupsWithoutGathering = GROUPS_WITHOUT_GATHERING;
    this.worthwhile = 0;
    this.delayed = [];
    this.isOpen = true;
    this.awaited = Infinity;
    for (const forward of delayed) forward();
  }

  private startWithin(ms: number): void {
    const { delayed } = this;
    this.host.after(Math.round(ms), () => this.delayed === delayed && this.startGroup());
  }
}
