import type { Manifest, Span } from '../../../contract/backup.js';
import { nameOf, type Part } from './parts.js';

/** A dump from which parts can be played on, by its place among the master's writes. */
export type Base = Pick<Manifest, 'history' | 'offset'>;

/** What restores a moment: a dump, and the parts to play after it. */
export interface Plan<B extends Base> {
  readonly base: B;
  readonly parts: readonly Part[];
}

const isIn = (part: Part) => (base: Base) =>
  part.history === base.history && part.from <= base.offset && base.offset <= part.to;

/**
 * Parts of which each begins where the one before it ends, the oldest first. They are looked for backwards, as each part has one
 * past, while after a split of the network two pods may have written what came next.
 */
function stretchesOf(parts: readonly Part[]): Part[][] {
  const newestFirst = parts.toSorted((one, other) => other.begin - one.begin || other.to - one.to);
  const byEnd = new Map<number, Part[]>();
  for (const part of newestFirst) byEnd.set(part.to, [...(byEnd.get(part.to) ?? []), part]);
  const left = new Set(newestFirst);
  const before = ({ from, history, isFirst }: Part): Part | undefined => {
    const found = isFirst ? [] : (byEnd.get(from) ?? []).filter((part) => left.has(part));
    // After a failover the same offset belongs to another ID.
    return found.find((part) => part.history === history) ?? found[0];
  };
  const stretches: Part[][] = [];
  for (const newest of left) {
    const stretch: Part[] = [];
    for (let part: Part | undefined = newest; part; part = before(part)) {
      left.delete(part);
      stretch.push(part);
    }
    stretches.push(stretch.reverse());
  }
  return stretches;
}

/** Whether there is a dump after which that part can be played, with those between them. */
export function isOfUse(last: Part, parts: readonly Part[], bases: readonly Base[]): boolean {
  const stretch = stretchesOf(parts).find((one) =>
    one.some(({ to, history }) => to === last.to && history === last.history),
  );
  return stretch?.some((part) => bases.some(isIn(part))) === true;
}

/** @param second since 1970 */
export const timeText = (second: number): string => new Date(second * 1000).toISOString().replace('.000', '');

/** From when to when any second can be restored, the oldest first. */
export function spansOf(parts: readonly Part[], bases: readonly Base[]): Span[] {
  return stretchesOf(parts)
    .flatMap((stretch) => {
      // When within that part the dump was taken is not known.
      const from = stretch.find((part) => bases.some(isIn(part)))?.end ?? Number.POSITIVE_INFINITY;
      const to = (stretch.at(-1) as Part).end - 1;
      return to < from ? [] : [{ from: timeText(from), to: timeText(to) }];
    })
    .sort((one, other) => one.from.localeCompare(other.from));
}

/**
 * @param second the last one whose writes are wanted, since 1970
 * @param bases the newest first
 * @returns undefined where nothing covers it
 */
export function planFor<B extends Base>(
  second: number,
  parts: readonly Part[],
  bases: readonly B[],
): Plan<B> | undefined {
  for (const stretch of stretchesOf(parts)) {
    const last = stretch.findIndex(({ end }) => end > second);
    for (let at = last - 1; at >= 0; at--) {
      const base = bases.find(isIn(stretch[at] as Part));
      if (base) return { base, parts: stretch.slice(at, last + 1) };
    }
  }
  return undefined;
}

/** Parts before which one is missing that was there, or should have been. */
export function missingIn(parts: readonly Part[]): string[] {
  const ends = new Set(parts.map(({ to }) => to));
  const oldest = parts.reduce((least, { begin }) => Math.min(least, begin), Number.POSITIVE_INFINITY);
  return parts
    .filter(({ begin, from, isFirst }) => !isFirst && begin > oldest && !ends.has(from))
    .map((part) => `the part before ${nameOf(part)} is missing`);
}
