import { CLOSE_REASONS, type CloseReason, type RelayEvent } from '../../contract/relay.js';
import type { Logger } from '../runtime/log.js';
import { counter, Histogram, type MetricFamily } from '../runtime/metrics.js';

const LOG_INTERVAL_MS = 1000;

/**
 * Collects the relay's metrics: how long replies were held, and how many client connections were closed. Also logs why
 * they were closed.
 */
export class RelayReport {
  private readonly latency = new Histogram([0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.1, 0.5, 2.5]);
  private readonly closedCounts = new Map<CloseReason, number>();
  private readonly loggedAt = new Map<CloseReason, number>();

  private cleanReads = 0;

  constructor(private readonly log: Logger<RelayEvent>) {}

  readClean(replies: number): void {
    this.cleanReads += replies;
  }

  confirmed(seconds: number): void {
    this.latency.observe(seconds);
  }

  closed(reason: CloseReason, connections: number, cause: string): void {
    if (connections === 0) return;
    this.closedCounts.set(reason, (this.closedCounts.get(reason) ?? 0) + connections);
    const now = performance.now();
    if (now - (this.loggedAt.get(reason) ?? -Infinity) < LOG_INTERVAL_MS) return;
    this.loggedAt.set(reason, now);
    this.log({ event: 'connections-closed', reason, message: `Closed client connections (${connections}): ${cause}.` });
  }

  get refused(): number {
    return this.closedCounts.get('connection-limit') ?? 0;
  }

  get metrics(): MetricFamily[] {
    return [
      this.latency.family(
        'relay_confirmation_seconds',
        'Time that replies waited for the replicas to confirm them (the longest wait in each batch).',
      ),
      counter('relay_clean_reads_total', 'Replies to reads that waited for no fsync.', this.cleanReads),
      counter(
        'relay_closed_connections_total',
        'Client connections that the relay closed, by reason.',
        CLOSE_REASONS.map((reason) => [{ reason }, this.closedCounts.get(reason) ?? 0]),
      ),
    ];
  }
}
