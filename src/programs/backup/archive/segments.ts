import type { Flush } from '../../../contract/backups/catalog.js';
import { nameAt } from '../manifest.js';
import type { Store } from '../store.js';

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
  const segments: Segment[] = [];
  for (const day of await daysIn(archive)) {
    for (const { name, bytes } of await archive.within(day).list()) {
      const segment = parseSegmentName(name);
      if (segment && bytes !== 0 && dayOf(segment) === day) segments.push(segment);
    }
  }
  return segments;
}
