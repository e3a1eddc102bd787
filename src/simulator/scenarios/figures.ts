import type { FaultResult } from './measure.js';

/** Formats milliseconds as seconds, or Infinity as `never`. */
export function time(ms: number): string {
  if (ms === Number.POSITIVE_INFINITY) return 'never';
  return `${(ms / 1000).toFixed(ms < 99_950 ? 2 : 0)} s`;
}

/** Formats the result of one run as a single line. */
export function figuresText({ gap, acknowledged, lost, lostConfirmed, refused, healthy }: FaultResult): string {
  return [
    `longest gap without acknowledged writes ${time(gap)}`,
    `${acknowledged} acknowledged, ${lost} of them lost, ${lostConfirmed} confirmed writes lost`,
    `${refused} refused`,
    healthy === Number.POSITIVE_INFINITY
      ? 'did not recover during the run'
      : `healthy ${time(healthy)} after the end of the fault`,
  ].join('; ');
}
