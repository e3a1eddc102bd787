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
 * Measures an outage: the longest gap between two acknowledged writes. Only gaps that overlap `window` count, including
 * their parts outside the window. If no write was acknowledged before the window, the first gap starts at the window's
 * start. If none was acknowledged after the window, the last gap ends at the window's end, so an ongoing outage is
 * counted too.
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
