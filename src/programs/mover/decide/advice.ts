// The messages of a mover that cannot continue without a user. A message recommends a command only if the observed state
// proves that the command deletes no write.

import type { MigrationSide } from '../../../contract/mover.js';
import type { LoadRecord } from '../../../contract/receiving.js';
import { type Info, includesHistory, type ReplicationPosition } from '../../../redis/info.js';
import type { Checkpoint } from './sync-plan.js';

/** The two sides of a migration whose copy cannot be resumed. */
export interface CountedSides {
  /** The side that holds the copy. */
  readonly side: MigrationSide;
  readonly keys: number;
  /** The number of keys on the side that accepts writes. */
  readonly writerKeys: number;
}

/**
 * Returns why a full sync must not replace the topology's data, or undefined if the external Redis has all of its writes.
 * @param positions the points in the external Redis's replication stream that the topology's data is known to have
 * @param writer the external Redis's reply to `INFO`
 */
export function whyNotReceive(
  sides: CountedSides,
  load: LoadRecord | undefined,
  positions: readonly ReplicationPosition[],
  writer: Info,
): string | undefined {
  const recorded = { replicationId: load?.source ?? '', offset: Number.POSITIVE_INFINITY };
  const isCopy = load && (!load.verifiedIn || positions.some(({ replicationId }) => replicationId === load.verifiedIn));
  const known = isCopy ? [recorded, ...positions] : positions;
  if (sides.keys === 0 || known.some((position) => includesHistory(writer, position))) return undefined;
  const problem = isCopy ? 'has restarted or was replaced' : `may lack the last writes of the ${sides.side}`;
  return `The ${otherSide(sides.side)} ${problem}. ${advise(sides, { isComplete: load?.state === 'complete' })}`;
}

/**
 * Describes an external Redis that has no valid checkpoint.
 * @param isUnfinished whether its data is from an initial copy that was interrupted
 */
export function describeForeignData(sides: CountedSides, isUnfinished: boolean): string {
  return `The ${sides.side} is not a copy of the ${otherSide(sides.side)}. ${advise(sides, { isContained: isUnfinished })}`;
}

/** Describes a target whose data no cutover or copy of this topology explains. It may be the only writer. */
export function describeOccupiedTarget({ keys }: CountedSides): string {
  return `The target is not a copy of the source. It has ${keys} keys that may exist nowhere else, so it is never discarded. Remove 'migrateTo', or set it to an empty server.`;
}

/**
 * Describes an external Redis to which copying cannot resume from its checkpoint.
 * @param writer the topology's reply to `INFO`
 */
export function describeLostStream(sides: CountedSides, { applied }: Checkpoint, writer: Info): string {
  const advice = advise(sides, { isContained: includesHistory(writer, applied), isComplete: true });
  return `The ${otherSide(sides.side)} has restarted, or can no longer send the writes that the ${sides.side} has missed. ${advice}`;
}

/** Describes a migration in which the external Redis should accept writes, but another cutover has made it read-only. */
export function describeFencedWriter(side: MigrationSide): string {
  return `Neither side accepts writes. A cutover has made the ${side} read-only, but this topology has no record of it, for example because it has lost its data. Unless another topology has taken over the writes, run '${forcedCutover(side)}' to make the ${side} writable. If the cutover switched a Service, add --switch-service.`;
}

/**
 * @param copy `isContained` if the side that accepts writes provably has every write of the copy, and `isComplete` if a
 *   forced cutover can use the copy
 */
function advise(
  { side, keys, writerKeys }: CountedSides,
  copy: { isContained?: boolean; isComplete?: boolean },
): string {
  const writer = otherSide(side);
  const state = `The ${writer} has ${writerKeys} keys. The ${side} has ${keys} keys, and was left unchanged.`;
  if (keys === 0 || (copy.isContained && writerKeys > 0)) {
    return `${state} To copy the ${writer} again, run 'cdkrs cutover --discard ${side}'.`;
  }
  if (writerKeys === 0 && copy.isComplete)
    return `${state} To make the ${side} writable, run '${forcedCutover(side)}'.`;
  return `${state} It may hold the only copy of some data: see docs/migration.md#choose-which-side-to-keep.`;
}

function otherSide(side: MigrationSide): MigrationSide {
  return side === 'source' ? 'target' : 'source';
}

function forcedCutover(to: MigrationSide): string {
  return to === 'source' ? 'cdkrs cutover --back --force' : 'cdkrs cutover --force';
}
