import { type Size, SizeRoundingBehavior } from 'cdk8s';
import { SIZE } from '../schema/quantities.js';
import { assertInstance } from '../schema/value-kind.js';

/** Converts a size to whole bytes, rounded down. */
export function bytes(size: Size): number {
  assertInstance(SIZE, size);
  return Math.floor(size.toKibibytes({ rounding: SizeRoundingBehavior.NONE }) * 1024);
}
