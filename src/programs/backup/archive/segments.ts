import type { BackupManifest, Flush, RecoveryWindow } from '../../../contract/backups/catalog.js';
import { nameAt, type Store } from '../store.js';

/** One file of the archive, which holds a part of the replication stream. All fields are encoded in the file's name. */
export interface Segment {
  /**
   * The times at which recording started (`begin`) and ended (`end`), in seconds since 1970. The next segment may also
   * hold writes from the second `end`.
   */
  readonly begin: number;
  readonly end: number;
  /** The replication offsets at which the segment starts (`from`) and ends (`to`). */
  readonly from: number;
  readonly to: number;
  readonly replicationId: string;
  /** True if the writes just before this segment were not recorded. */
  readonly isFirst: boolean;
  /** `FLUSHALL` or `FLUSHDB`, if the segment starts with that command or with a transaction that contains it. */
  readonly flush?: Flush['command'];
}

const NAME =
  /^(\d{4}-\d\d-\d\d)T(\d\d)-(\d\d)-(\d\d)Z_(\d{1,9})s_(\d{1,15})-(\d{1,15})_([0-9a-f]{40})(_first)?(?:_(FLUSHALL|FLUSHDB))?\.aof\.gz$/;

export const SEGMENT_PATTERN = '*Z_*s_*-*_*.aof.gz';

export function nameOf({ begin, end, from, to, replicationId, isFirst, flush }: Segment): string {
  const marks = `${isFirst ? '_first' : ''}${flush ? `_${flush}` : ''}`;
  return `${nameAt(new Date(begin * 1000))}_${end - begin}s_${from}-${to}_${replicationId}${marks}.aof.gz`;
}

/** Parses a file name. @returns undefined if the file is not a segment */
export function parseSegmentName(name: string): Segment | undefined {
  const [, day, hour, minute, second, duration, from, to, replicationId, first, flush] = NAME.exec(name) ?? [];
  const begin = Date.parse(`${day}T${hour}:${minute}:${second}Z`) / 1000;
  if (replicationId === undefined || Number.isNaN(begin) || Number(to) <= Number(from)) return undefined;
  return {
    begin,
    end: begin + Number(duration),
    from: Number(from),
    to: Number(to),
    replicationId,
    isFirst: first !== undefined,
    flush: flush as Segment['flush'],
  };
}

/** Returns the name of the segment's folder: the day on which the segment begins, as `YYYY-MM-DD` in UTC. */
export function dayOf({ begin }: Segment): string {
  return new Date(begin * 1000).toISOString().slice(0, 10);
}

/**
 * Returns the `archive` subfolder of a topology's backup folder. It holds the archived writes, in one subfolder for
 * each day.
 */
export const archiveIn = (store: Store): Store => store.within('archive');

const DAY = /^\d{4}-\d\d-\d\d$/;

/** Returns the days that have a folder, oldest first. */
export async function daysIn(archive: Store): Promise<string[]> {
  return (await archive.folders()).filter((name) => DAY.test(name)).sort();
}

/** Lists the segments of all days. A segment is a file that holds a part of the replication stream. */
export async function segmentsIn(archive: Store): Promise<Segment[]> {
  return (await listArchive(archive)).segments;
}

/** Lists the usable segments of all days, and those whose file is empty. */
export async function listArchive(archive: Store): Promise<Record<'segments' | 'empty', Segment[]>> {
  const segments: Segment[] = [];
  const empty: Segment[] = [];
  for (const day of await daysIn(archive)) {
    for (const { name, bytes } of await archive.within(day).list()) {
      const segment = parseSegmentName(name);
      if (segment && dayOf(segment) === day) (bytes === 0 ? empty : segments).push(segment);
    }
  }
  return { segments, empty };
}

/** A dump's position in the replication stream. */
export type BaseDump = Pick<BackupManifest, 'replicationId' | 'offset'>;

/**
 * The files that a restore needs: a dump (`base`), and the segments of archived writes to replay after it (`parts`).
 */
export interface RestorePlan<B extends BaseDump> {
  readonly base: B;
  readonly parts: readonly Segment[];
}

const isIn = (segment: Segment) => (base: BaseDump) =>
  segment.replicationId === base.replicationId && segment.from <= base.offset && base.offset <= segment.to;

/** Formats seconds since 1970 as a time in UTC. */
export const timeText = (second: number): string => new Date(second * 1000).toISOString().replace('.000', '');

/**
 * Groups the archive's segments (files) into chains. A chain is a sequence of segments without a gap. The newest chain
 * comes first, and each chain starts with its oldest segment.
 *
 * Each chain is traced backwards from its newest segment. Tracing forwards would be ambiguous, because a segment can
 * have two successors after a split brain.
 */
function chainsOf(segments: readonly Segment[]): Segment[][] {
  const newestFirst = segments.toSorted((one, other) => other.begin - one.begin || other.to - one.to);
  const byEnd = new Map<number, Segment[]>();
  for (const segment of newestFirst) byEnd.set(segment.to, [...(byEnd.get(segment.to) ?? []), segment]);
  const left = new Set(newestFirst);
  const before = ({ from, replicationId, isFirst }: Segment): Segment | undefined => {
    const found = isFirst ? [] : (byEnd.get(from) ?? []).filter((segment) => left.has(segment));
    // After a failover, the offsets continue under another replication ID.
    return found.find((segment) => segment.replicationId === replicationId) ?? found[0];
  };
  const chains: Segment[][] = [];
  for (const newest of left) {
    const chain: Segment[] = [];
    for (let segment: Segment | undefined = newest; segment; segment = before(segment)) {
      left.delete(segment);
      chain.push(segment);
    }
    chains.push(chain.reverse());
  }
  return chains;
}

/**
 * Returns the start of the recovery window that includes the segment `last`, in seconds since 1970. The window cannot
 * cross a gap in the archive. Returns undefined if no dump was taken in that gapless part of the archive.
 */
export function windowStart(
  last: Segment,
  segments: readonly Segment[],
  bases: readonly BaseDump[],
): number | undefined {
  const isLast = ({ to, replicationId }: Segment) => to === last.to && replicationId === last.replicationId;
  return firstSecond(chainsOf(segments).find((chain) => chain.some(isLast)) ?? [], bases);
}

/**
 * Returns the earliest time to which `chain` can be restored, in seconds since 1970. A dump's exact time is unknown, so
 * the result is the end time of the first segment that contains a dump's offset.
 */
function firstSecond(chain: readonly Segment[], bases: readonly BaseDump[]): number | undefined {
  return chain.find((segment) => bases.some(isIn(segment)))?.end;
}

/** Returns the time ranges to which a point-in-time recovery is possible, oldest first. */
export function windowsOf(segments: readonly Segment[], bases: readonly BaseDump[]): RecoveryWindow[] {
  return chainsOf(segments)
    .flatMap((chain) => {
      const from = firstSecond(chain, bases);
      const to = (chain.at(-1) as Segment).end - 1;
      return from === undefined || to < from ? [] : [{ from: timeText(from), to: timeText(to) }];
    })
    .sort((one, other) => one.from.localeCompare(other.from));
}

/**
 * Lists the archived `FLUSHALL` and `FLUSHDB` commands that a restore can undo, oldest first. A flush can be undone if
 * there is an earlier dump, and the archive has no gap between that dump and the flush.
 */
export function flushesOf(segments: readonly Segment[], bases: readonly BaseDump[]): Flush[] {
  const flushes: Flush[] = [];
  for (const chain of chainsOf(segments)) {
    let hasBase = false;
    for (const segment of chain) {
      if (hasBase && segment.flush) flushes.push({ command: segment.flush, time: timeText(segment.begin) });
      hasBase ||= bases.some(isIn(segment));
    }
  }
  return flushes.sort((one, other) => one.time.localeCompare(other.time));
}

/**
 * Chooses the dump and the segments for a restore up to and including `second`, a Unix time.
 * @returns undefined if no recovery window covers that second
 */
export function planFor<B extends BaseDump>(second: number, segments: readonly Segment[], bases: readonly B[]) {
  for (const chain of chainsOf(segments)) {
    const last = chain.findIndex(({ end }) => end > second);
    const plan = last < 0 ? undefined : planUpTo(chain.slice(0, last), bases);
    if (plan) return { ...plan, parts: [...plan.parts, chain[last] as Segment] };
  }
  return undefined;
}

/**
 * Chooses the dump and the segments for a restore that stops just before a `FLUSHALL` or `FLUSHDB`. `second` is the
 * Unix time of the flush. If that second has several flushes, the restore stops before the first.
 * @returns undefined if no flush at that time can be undone
 */
export function planBeforeFlush<B extends BaseDump>(second: number, segments: readonly Segment[], bases: readonly B[]) {
  for (const chain of chainsOf(segments)) {
    const flush = chain.findIndex((segment) => segment.flush && segment.begin === second);
    const plan = flush < 0 ? undefined : planUpTo(chain.slice(0, flush), bases);
    if (plan) return plan;
  }
  return undefined;
}

/**
 * Chooses the dump and the segments for a restore of the latest data. The restore normally starts from the newest dump.
 * If that dump was taken just before a failover, the archive may have no writes that continue from it. An older dump is
 * then chosen, if that dump plus the archived writes gives more recent data.
 */
export function planLatest(
  newest: BackupManifest,
  segments: readonly Segment[],
  bases: readonly BackupManifest[],
): RestorePlan<BackupManifest> {
  const chains = chainsOf(segments);
  const plans = (from: readonly BackupManifest[]) => chains.flatMap((chain) => planUpTo(chain, from) ?? []);
  const [own = { base: newest, parts: [] }] = plans([newest]);
  const [other] = plans(bases);
  const last = other?.parts.at(-1);
  if (!other || !last) return own;
  // Within one replication ID, offsets are more reliable than the clocks of two pods.
  const isDumpAhead = last.replicationId === newest.replicationId && last.to < newest.offset;
  const ownEnd = own.parts.at(-1)?.end ?? Date.parse(newest.time) / 1000;
  return last.end > ownEnd && !isDumpAhead ? other : own;
}

/**
 * Plans a restore to the end of `chain`, a sequence of segments without a gap. The plan starts from the latest dump
 * whose offset is in these segments, so that as little as possible is replayed.
 */
function planUpTo<B extends BaseDump>(chain: readonly Segment[], bases: readonly B[]): RestorePlan<B> | undefined {
  for (let index = chain.length - 1; index >= 0; index--) {
    const base = bases.find(isIn(chain[index] as Segment));
    if (base) return { base, parts: chain.slice(index) };
  }
  return undefined;
}

/**
 * Returns a message for each segment (file) of the archive that was uploaded but no longer exists.
 * @param since a time in seconds since 1970. Segments that ended at or before this time are not reported.
 */
export function missingIn(segments: readonly Segment[], since?: number): string[] {
  const ends = new Set(segments.map(({ to }) => to));
  const oldest = since ?? segments.reduce((least, { begin }) => Math.min(least, begin), Number.POSITIVE_INFINITY);
  return segments
    .filter(({ begin, from, isFirst }) => !isFirst && begin > oldest && !ends.has(from))
    .map((segment) => `the segment before ${nameOf(segment)} is missing`);
}
