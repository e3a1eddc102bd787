/** A time range, in milliseconds. */
export interface Window {
  readonly from: number;
  readonly to: number;
}

/** A time range without an acknowledged write. */
export interface Gap extends Window {
  readonly ms: number;
}

/**
 * Measures an outage: the longest gap between two acknowledged writes. A gap that overlaps `window` counts with its
 * full length, and other gaps are ignored.
 *
 * If there is no write before the window, the window's start counts as one. Likewise, its end counts as a write if none
 * follows, so that an ongoing outage is measured too.
 * @param acknowledgedAt the times of the acknowledgements, in any order
 */
export function longestGap(acknowledgedAt: readonly number[], window: Window): Gap {
  const times = [...acknowledgedAt].sort((a, b) => a - b);
  const before = times.filter((time) => time <= window.from).at(-1) ?? window.from;
  const during = times.filter((time) => time > window.from && time < window.to);
  const after = times.find((time) => time >= window.to) ?? window.to;
  let longest: Gap = { from: before, to: before, ms: 0 };
  let previous = before;
  for (const time of [...during, after]) {
    if (time - previous > longest.ms) longest = { from: previous, to: time, ms: time - previous };
    previous = time;
  }
  return longest;
}
