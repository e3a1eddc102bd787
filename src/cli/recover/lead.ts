// Finds out which of two copies ends later, and by how many bytes of writes. Damage is left to ranking.ts.

import { type CopyPosition, type CopySummary, SET_OVERHEAD_BYTES } from '../../contract/recovery.js';
import type { Copy } from './copies.js';

/** One copy ends after the other. */
export interface Ahead {
  readonly outcome: 'ahead';
  readonly later: Copy;
  readonly earlier: Copy;
  /** The distance between the replication offsets of the two copies. */
  readonly bytes: number;
  /** Whether the distance is no upper bound, because an offset is an estimate, or has started again. */
  readonly mayBeLarger?: boolean;
}

export type Lead = Ahead | { readonly outcome: 'same-end' } | { readonly outcome: 'unknown' };

export interface ByteBounds {
  readonly min: number;
  readonly max: number;
}

const SAME_END: Lead = { outcome: 'same-end' };
const UNKNOWN: Lead = { outcome: 'unknown' };

/** Compares the ends of two copies. */
export function leadOf(one: Copy, other: Copy): Lead {
  if (one.stream && one.stream.id === other.stream?.id) return leadInStream(one, other);
  const distance = (one.stream?.offset ?? endOf(one.mark)) - (other.stream?.offset ?? endOf(other.mark));
  const sinceOf = ({ stream }: CopySummary) => stream?.since ?? Number.MAX_SAFE_INTEGER;
  const order = one.epoch - other.epoch || (one.stream && other.stream ? sinceOf(one) - sinceOf(other) : 0);
  if (order !== 0) {
    // A file that has lost its end and all its stamps may end long before the epoch that its record names.
    const { damage, mark, stream } = order > 0 ? one : other;
    if (damage === 'end' && !mark && !stream) return UNKNOWN;
    // Offsets continue across a failover, and start again after a full outage.
    return ordered(one, other, order, { bytes: Math.max(0, Math.sign(order) * distance || 0), mayBeLarger: true });
  }
  if (one.mark && other.mark) {
    const byStamps = one.mark.offset - other.mark.offset || one.mark.bytes - other.mark.bytes;
    const [later, { offset }] = byStamps > 0 ? [one, other.mark] : [other, one.mark];
    // The stamps of an idle master are not writes.
    if (offset >= (later.idleFrom ?? Infinity)) return SAME_END;
    return ordered(one, other, byStamps, { bytes: Math.abs(endOf(one.mark) - endOf(other.mark)) });
  }
  if (Number.isNaN(distance) || (one.stream && other.stream)) return UNKNOWN;
  return ordered(one, other, distance, { bytes: Math.abs(distance) });
}

/**
 * Compares two copies with the same replication ID.
 *
 * **Invariant: an estimated offset never orders two copies.** It omits Pub/Sub messages, which can be of any size.
 */
function leadInStream(one: Copy, other: Copy): Lead {
  const distance = (one.stream?.offset ?? 0) - (other.stream?.offset ?? 0);
  const bytes = Math.abs(distance);
  if (!one.stream?.bounds && !other.stream?.bounds) return ordered(one, other, distance, { bytes });
  const [first, second] = [offsetBounds(one), offsetBounds(other)];
  const byBounds = Number(first.min >= second.max) - Number(second.min >= first.max);
  if (byBounds !== 0) return ordered(one, other, byBounds, { bytes, mayBeLarger: true });
  const [a, b] = [one.sourceMark, other.sourceMark];
  if (!a || !b) return UNKNOWN;
  const byStamps = a.epoch - b.epoch || a.offset - b.offset || a.bytes - b.bytes;
  return ordered(one, other, byStamps, { bytes: Math.abs(endOf(a) - endOf(b)), mayBeLarger: a.epoch !== b.epoch });
}

function offsetBounds({ stream }: Copy): ByteBounds {
  const { offset = 0, bounds } = stream ?? {};
  return bounds ? { min: bounds.min, max: bounds.max ?? Infinity } : { min: offset, max: offset };
}

/** @param order positive if `one` ends later, and negative if `other` does */
function ordered(one: Copy, other: Copy, order: number, distance: Pick<Ahead, 'bytes' | 'mayBeLarger'>): Lead {
  if (order === 0) return SAME_END;
  const [later, earlier] = order > 0 ? [one, other] : [other, one];
  return { outcome: 'ahead', later, earlier, ...distance };
}

/** Returns the replication offset at which a file about ends, or NaN if the file has no stamp. */
function endOf(stamp: Omit<CopyPosition, 'epoch'> | undefined): number {
  return stamp ? stamp.offset + stamp.bytes : Number.NaN;
}

/**
 * Returns the bounds on the size of the writes that only the later copy has, in bytes.
 *
 * **Invariant: `min` counts only writes that the later copy provably has.** Offsets also grow with Pub/Sub messages and
 * stamps, so their distance is only an upper bound. Additional keys prove writes only if no deletion can have been lost.
 */
export function writesBetween({ earlier, later, bytes, mayBeLarger }: Ahead): ByteBounds {
  const counted = later.pod.laterWrites?.[earlier.pod.name];
  if (counted?.isExact) return { min: counted.bytes, max: counted.bytes };
  const keysProveWrites = earlier.damage !== 'inside' && !mayHaveUndoneDeletions(later);
  const addedKeys = keysProveWrites ? (later.keys ?? 0) - (earlier.keys ?? Infinity) : 0;
  const min = Math.max(counted?.bytes ?? 0, Math.min(addedKeys * SET_OVERHEAD_BYTES, bytes));
  return { min, max: mayBeLarger ? Infinity : Math.max(min, bytes) };
}

/** Whether a salvage drops commands. A few bytes of those can have deleted any number of keys. */
export function mayHaveUndoneDeletions({ damage, hasAllCommands }: CopySummary): boolean {
  return damage === 'inside' && !hasAllCommands;
}
