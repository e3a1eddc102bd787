import type { LogEvent } from './log.js';

/** `unhealthy` means that a problem was observed. `unknown` means that a check could not complete. */
export type Verdict = 'healthy' | 'unhealthy' | 'unknown';

export interface CheckReport {
  /** Stable: `readiness`, `ping`, ... (see checks.ts), `drill`. */
  readonly name: string;
  readonly verdict: Verdict;
  readonly milliseconds: number;
  /** The observation, or why the check could not complete. */
  readonly found: string;
  /** Only when unhealthy. */
  readonly expected?: string;
  /** Only when unhealthy. */
  readonly fix?: string;
  /** Only of a drill that wrote. */
  readonly figures?: DrillFigures;
}

/** What a drill measured. Times in ms. */
export interface DrillFigures {
  /** `host:port` of the master before. */
  readonly from: string;
  /** `host:port` of the master after; null where no other was named. */
  readonly to: string | null;
  /** The longest time in which no writer had an acknowledgement. */
  readonly outageMs: number;
  /** From the order, or from the last acknowledgement before the outage, until nothing was missing; null: it never was. */
  readonly healthyMs: number | null;
  /** How long writes were paused on the old master; null where this program did not pause them. */
  readonly pausedMs: number | null;
  readonly writers: number;
  readonly acknowledged: number;
  /** Acknowledged, and not there when read back. */
  readonly lost: number;
  /** Acknowledged, and by WAIT on as many replicas as a write needs, one at least. */
  readonly confirmed: number;
  readonly lostConfirmed: number;
  /** Not written: refused, or there was no connection. */
  readonly refused: number;
  /** Sent, and not answered: written or not. */
  readonly unanswered: number;
}

/** The result of a verification. Fields may be added; any other change raises `version`. */
export interface Report {
  readonly report: 'redis-sentinel-verification';
  readonly version: 1;
  readonly topology: string;
  readonly mode: string;
  readonly verdict: Verdict;
  readonly exitCode: 0 | 1 | 2;
  /** ISO 8601, UTC. */
  readonly startedAt: string;
  readonly milliseconds: number;
  /** `host:port` that the Sentinels named when the topology was ready, or null. */
  readonly master: string | null;
  readonly checks: readonly CheckReport[];
}

/** An event in the log of the verification Job. The last one is `report`. */
export type VerificationEvent = LogEvent &
  (
    | { readonly event: 'waiting' }
    | { readonly event: 'check'; readonly check: CheckReport }
    | { readonly event: 'report'; readonly report: Report }
  );
