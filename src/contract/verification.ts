import type { LogEvent } from './log.js';
import { alignRow } from './table.js';

/**
 * The result of a check. `unhealthy` means that a problem was observed. `unknown` means that a check could not
 * complete.
 */
export type Verdict = 'healthy' | 'unhealthy' | 'unknown';

export interface CheckReport {
  /** The stable name of the check, such as `readiness`, `ping` or `drill`. */
  readonly name: string;
  readonly verdict: Verdict;
  readonly milliseconds: number;
  /** A message that describes what the check found, or why it could not complete. */
  readonly found: string;
  /** The result that the check expected. Set only if the verdict is `unhealthy`. */
  readonly expected?: string;
  /** The suggested fix for the problem. Set only if the verdict is `unhealthy`. */
  readonly fix?: string;
  /** The measurements of a failover drill. Set only if the drill wrote data. */
  readonly figures?: DrillMeasurements;
}

/** The measurements of a failover drill. Times are in milliseconds. */
export interface DrillMeasurements {
  /** The `host:port` of the master before the drill. */
  readonly from: string;
  /** The `host:port` of the master after the drill, or null if no new master was reported. */
  readonly to: string | null;
  /** The longest time without an acknowledged write, in milliseconds. */
  readonly outageMs: number;
  /**
   * The time until the topology was healthy again, or null if it did not recover. It is measured from the switchover
   * request. If the drill requested no switchover, it is measured from the last acknowledged write before the outage.
   */
  readonly healthyMs: number | null;
  /** The time for which writes were paused on the old master. Null if the drill made no switchover. */
  readonly pausedMs: number | null;
  readonly writers: number;
  readonly acknowledged: number;
  /** The number of acknowledged writes that were missing afterwards. */
  readonly lost: number;
  /** The number of acknowledged writes that, according to `WAIT`, reached the required replicas (at least one). */
  readonly confirmed: number;
  readonly lostConfirmed: number;
  /** The number of writes that were certainly not applied, because they were rejected or there was no connection. */
  readonly refused: number;
  /** The number of writes that got no reply. They may or may not have been applied. */
  readonly unanswered: number;
}

/** The result of a verification. Fields may be added without notice. Any other change of format increases `version`. */
export interface VerificationReport {
  readonly report: 'redis-sentinel-verification';
  readonly version: 1;
  readonly topology: string;
  readonly mode: string;
  readonly verdict: Verdict;
  readonly exitCode: 0 | 1 | 2;
  /** The time at which the verification started, in ISO 8601 format and UTC. */
  readonly startedAt: string;
  readonly milliseconds: number;
  /** The `host:port` of the master that the Sentinels reported when the topology was ready, or null. */
  readonly master: string | null;
  readonly checks: readonly CheckReport[];
}

/** An event in the log of the verification Job. The last one is `report`. */
export type VerificationEvent = LogEvent &
  (
    | { readonly event: 'waiting' }
    | { readonly event: 'check'; readonly check: CheckReport }
    | { readonly event: 'report'; readonly report: VerificationReport }
  );

/** Formats a line of a verification's log, in which the lines of the Job and those of the CLI share their columns. */
export function checkLine(mark: string, check: string, text: string): string {
  return alignRow([mark, check, text], { widths: [5, 'wrong-password'.length], gap: ' ' });
}
