import { type CheckReport, checkLine, type Verdict } from '../../contract/verification.js';

export const EXIT_CODES: Readonly<Record<Verdict, 0 | 1 | 2>> = { healthy: 0, unhealthy: 1, unknown: 2 };

const MARKS: Readonly<Record<Verdict, string>> = { healthy: 'ok', unhealthy: 'FAIL', unknown: '?' };

export function formatCheck(check: CheckReport): string {
  const { name, verdict, found, expected, fix } = check;
  const text = verdict === 'unhealthy' ? `found ${found}; expected ${expected}; to fix: ${fix}` : found;
  return checkLine(MARKS[verdict], name, verdict === 'unknown' ? `unknown: ${text}` : text);
}

/** Formats a progress message to line up with the results. */
export function formatWaiting(text: string, name = 'readiness'): string {
  return checkLine('wait', name, text);
}

/** The worst verdict of all checks. Unhealthy takes precedence over unknown. */
export function overall(checks: readonly CheckReport[]): Verdict {
  const has = (verdict: Verdict) => checks.some((check) => check.verdict === verdict);
  return has('unhealthy') ? 'unhealthy' : has('unknown') ? 'unknown' : 'healthy';
}
