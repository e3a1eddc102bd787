import type { Writer } from '../../contract/mover.js';
import { leave, open, writerOf } from './cutover.js';
import { HasOwnData } from './follower.js';
import type { Marker } from './marker.js';
import type { Side } from './side.js';
import { isClosed } from './write-access.js';

/** `in`: the origin takes writes, and the successor follows it. `back`: the other way round. */
export type Direction = 'in' | 'back';

/**
 * Reads the direction from the markers, and completes or undoes a cut that was broken off.
 *
 * | the origin's marker | the successor's | direction |
 * |---|---|---|
 * | none | none, or it follows | in |
 * | any | none, or independent | back |
 * | it follows | opening | back: the cut is completed |
 * | opening | it follows | in: the cut back is completed |
 *
 * @throws HasOwnData - where the successor is independent and the origin has no marker
 */
export async function settleDirection(origin: Side, successor: Side): Promise<Direction> {
  const here = await successor.marker();
  const there = await origin.marker();
  if (there === undefined) {
    if (here === 'independent') {
      throw new HasOwnData(`${successor.name} has taken the place of ${origin.name}, which has forgotten it`);
    }
    if (here !== undefined) await open(origin);
    return 'in';
  }
  if (here === undefined || here === 'independent') {
    await open(successor);
    return 'back';
  }
  const opening = isOpening(there) ? origin : successor;
  await leave(opening, await writerOf(opening));
  await open(opening);
  return opening === origin ? 'in' : 'back';
}

/** Changes nothing, and does without the origin where it can: that may be gone. */
export async function findWriter(origin: Side, successor: Side): Promise<Writer> {
  const here = await successor.marker();
  if (here === 'independent') {
    // An origin that answers without a marker may be another one than that whose place was taken.
    const isStranger = await origin.marker().then(
      (there) => there === undefined,
      () => false,
    );
    return isStranger || (await successor.onMaster(isClosed)) ? 'undecided' : 'successor';
  }
  if (here !== undefined && !isOpening(here)) return 'origin';
  return (await origin.marker()) === undefined ? 'origin' : 'undecided';
}

/**
 * Where the origin's address has come to lead to the topology, as a Service of the old name does, closing the one would close
 * the other.
 * @throws Error - where it does
 */
export async function assertApart(origin: Side, successor: Side): Promise<void> {
  const [one, other] = await Promise.all([origin.history(), successor.history()]);
  if (!one.some((id) => other.includes(id))) return;
  throw new Error(
    `${origin.name} and ${successor.name} are the same servers: remove 'origin' or 'successor', or correct its address`,
  );
}

function isOpening(marker: Marker): boolean {
  return typeof marker === 'object' && marker.isOpening === true;
}
