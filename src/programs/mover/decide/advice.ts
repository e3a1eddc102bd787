import type { MigrationSide } from '../../../contract/mover.js';

/** The observed state of a migration whose copy cannot be resumed. */
export interface StaleCopy {
  /** The side that holds the copy. */
  readonly side: MigrationSide;
  readonly keys: number;
  /** The number of keys on the side that accepts writes. */
  readonly writerKeys: number;
  /** Whether the side that accepts writes provably has every write of the copy. */
  readonly isContained: boolean;
  /** Whether the copy was complete when it stopped, so that a forced cutover can use it. */
  readonly isComplete: boolean;
}

/** Describes both sides, and how to continue. It recommends `--discard` only if that provably deletes no write. */
export function describeStaleCopy({ side, keys, writerKeys, isContained, isComplete }: StaleCopy): string {
  const writer = side === 'source' ? 'target' : 'source';
  const state = `The ${writer} has ${writerKeys} keys. The ${side} has ${keys} keys, and was left unchanged.`;
  if (keys === 0 || (isContained && writerKeys > 0)) {
    return `${state} To copy the ${writer} again, run 'cdkrs cutover --discard ${side}'.`;
  }
  if (writerKeys === 0 && isComplete) return `${state} To make the ${side} writable, run '${forcedCutover(side)}'.`;
  return `${state} It may hold the only copy of some data: see docs/migration.md#choose-which-side-to-keep.`;
}

/** Describes a migration in which the external Redis should accept writes, but another cutover has made it read-only. */
export function describeFencedWriter(side: MigrationSide): string {
  return `Neither side accepts writes. A cutover has made the ${side} read-only, but this topology has no record of it, for example because it has lost its data. Unless another topology has taken over the writes, run '${forcedCutover(side)}' to make the ${side} writable.`;
}

function forcedCutover(to: MigrationSide): string {
  return to === 'source' ? 'cdkrs cutover --back --force' : 'cdkrs cutover --force';
}
