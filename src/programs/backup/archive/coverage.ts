import type { Flush, Manifest, RecoveryWindow } from '../../../contract/backups/catalog.js';
import { nameOf, type Part } from './parts.js';

/** A dump's position in the replication stream. */
export type Base = Pick<Manifest, 'replicationId' | 'offset'>;

/** A dump, and the segments to replay after it. */
export interface Plan<B extends Base> {
  readonly base: B;
  readonly parts: readonly Part[];
}

const isIn = (part: Part) => (base: Base) =>
  part.replicationId === base.replicationId && part.from <= base.offset && base.offset <= part.to;

/** Formats seconds since 1970 as a time in UTC. */
export const timeText = (second: number): string => new Date(second * 1000).toISOString().replace('.000', '');

/**
 * Groups segments into chains without gaps. The newest chain comes first, and each chain starts with its oldest segment.
 * Chains are built backwards, because a segment has one predecessor but may have two successors after a split brain.
 */
function chainsOf(parts: readonly Part[]): Part[][] {
  const newestFirst = parts.toSorted((one, other) => other.begin - one.begin || other.to - one.to);
  const byEnd = new Map<number, Part[]>();
  for (const part of newestFirst) byEnd.set(part.to, [...(byEnd.get(part.to) ?? []), part]);
  const left = new Set(newestFirst);
  const before = ({ from, replicationId, isFirst }: Part): Part | undefined => {
    const found = isFirst ? [] : (byEnd.get(from) ?? []).filter((part) => left.has(part));
    // After a failover, the offsets continue under another replication ID.
    return found.find((part) => part.replicationId === replicationId) ?? found[0];
  };
  const chains: Part[][] = [];
  for (const newest of left) {
    const chain: Part[] = [];
    for (let part: Part | undefined = newest; part; part = before(part)) {
      left.delete(part);
      chain.push(part);
    }
    chains.push(chain.reverse());
  }
  return chains;
}

/** Returns the first second that can be restored in the chain of `last`, or undefined if that chain has no dump. */
export function windowStart(last: Part, parts: readonly Part[], bases: readonly Base[]): number | undefined {
  const isLast = ({ to, replicationId }: Part) => to === last.to && replicationId === last.replicationId;
  return firstSecond(chainsOf(parts).find((chain) => chain.some(isLast)) ?? [], bases);
}

/** The name of a segment does not show when the dump was taken within it, so a window starts at the segment's end. */
function firstSecond(chain: readonly Part[], bases: readonly Base[]): number | undefined {
  return chain.find((part) => bases.some(isIn(part)))?.end;
}

/** Returns the recovery windows, oldest first. */
export function windowsOf(parts: readonly Part[], bases: readonly Base[]): RecoveryWindow[] {
  return chainsOf(parts)
    .flatMap((chain) => {
      const from = firstSecond(chain, bases);
      const to = (chain.at(-1) as Part).end - 1;
      return from === undefined || to < from ? [] : [{ from: timeText(from), to: timeText(to) }];
    })
    .sort((one, other) => one.from.localeCompare(other.from));
}

/** Returns the flushes that have a dump before them in their chain, oldest first. */
export function flushesOf(parts: readonly Part[], bases: readonly Base[]): Flush[] {
  const flushes: Flush[] = [];
  for (const chain of chainsOf(parts)) {
    let hasBase = false;
    for (const part of chain) {
      if (hasBase && part.flush) flushes.push({ command: part.flush, time: timeText(part.begin) });
      hasBase ||= bases.some(isIn(part));
    }
  }
  return flushes.sort((one, other) => one.time.localeCompare(other.time));
}

/** Plans a restore up to the end of a second. @returns undefined if no recovery window covers it */
export function planFor<B extends Base>(second: number, parts: readonly Part[], bases: readonly B[]) {
  for (const chain of chainsOf(parts)) {
    const last = chain.findIndex(({ end }) => end > second);
    const plan = last < 0 ? undefined : planUpTo(chain.slice(0, last), bases);
    if (plan) return { ...plan, parts: [...plan.parts, chain[last] as Part] };
  }
  return undefined;
}

/** Plans a restore that stops just before the first flush of a second. @returns undefined if that is not possible */
export function planBeforeFlush<B extends Base>(second: number, parts: readonly Part[], bases: readonly B[]) {
  for (const chain of chainsOf(parts)) {
    const flush = chain.findIndex((part) => part.flush && part.begin === second);
    const plan = flush < 0 ? undefined : planUpTo(chain.slice(0, flush), bases);
    if (plan) return plan;
  }
  return undefined;
}

/**
 * Plans a restore of everything that was saved. A dump from just before a failover can match no segment, because the
 * archive continued under another replication ID. An older dump and the archive then reach further than the newest dump.
 */
export function planLatest(newest: Manifest, parts: readonly Part[], bases: readonly Manifest[]): Plan<Manifest> {
  const chains = chainsOf(parts);
  const plans = (from: readonly Manifest[]) => chains.flatMap((chain) => planUpTo(chain, from) ?? []);
  const [own = { base: newest, parts: [] }] = plans([newest]);
  const [other] = plans(bases);
  const last = other?.parts.at(-1);
  if (!other || !last) return own;
  // Within one replication ID, offsets are more reliable than the clocks of two pods.
  const isDumpAhead = last.replicationId === newest.replicationId && last.to < newest.offset;
  const ownEnd = own.parts.at(-1)?.end ?? Date.parse(newest.time) / 1000;
  return last.end > ownEnd && !isDumpAhead ? other : own;
}

/** Starts from the latest dump in the chain, so that as little as possible is replayed. */
function planUpTo<B extends Base>(chain: readonly Part[], bases: readonly B[]): Plan<B> | undefined {
  for (let index = chain.length - 1; index >= 0; index--) {
    const base = bases.find(isIn(chain[index] as Part));
    if (base) return { base, parts: chain.slice(index) };
  }
  return undefined;
}

/** Describes the segments that were uploaded but are gone. @param since only reports holes that end after this second */
export function missingIn(parts: readonly Part[], since?: number): string[] {
  const ends = new Set(parts.map(({ to }) => to));
  const oldest = since ?? parts.reduce((least, { begin }) => Math.min(least, begin), Number.POSITIVE_INFINITY);
  return parts
    .filter(({ begin, from, isFirst }) => !isFirst && begin > oldest && !ends.has(from))
    .map((part) => `the segment before ${nameOf(part)} is missing`);
}
