import type { Duration } from 'cdk8s';
import { DURATION } from '../schema/quantities.js';
import { assertInstance } from '../schema/value-kind.js';

export { bytes } from '../kube/bytes.js';

/** Converts a duration to milliseconds, without throwing on a fraction. */
export function milliseconds(duration: Duration): number {
  assertInstance(DURATION, duration);
  return duration.toMilliseconds({ integral: false });
}

/** Converts a duration to seconds, without throwing on a fraction. */
export function seconds(duration: Duration): number {
  return milliseconds(duration) / 1000;
}
