import { type Duration, type Size, SizeRoundingBehavior } from 'cdk8s';
import { DURATION, SIZE } from './quantities.js';
import { assertInstance } from './value-kind.js';

/** Converts a duration to milliseconds, without throwing on a fraction. */
export function milliseconds(duration: Duration): number {
  assertInstance(DURATION, duration);
  return duration.toMilliseconds({ integral: false });
}

/** Converts a duration to seconds, without throwing on a fraction. */
export function seconds(duration: Duration): number {
  return milliseconds(duration) / 1000;
}

/** Converts a size to whole bytes, rounded down. */
export function bytes(size: Size): number {
  assertInstance(SIZE, size);
  return Math.floor(size.toKibibytes({ rounding: SizeRoundingBehavior.NONE }) * 1024);
}

export const KIB = 2 ** 10;
export const MIB = 2 ** 20;
