import { nameAt } from '../manifest.js';

/** A stretch of what a master wrote, as the store keeps it. Its name says all this. */
export interface Part {
  /** From when to when it was heard, in s since 1970; what was written in the second `end` may be in the next one. */
  readonly begin: number;
  readonly end: number;
  /** Replication offsets before it and behind it. */
  readonly from: number;
  readonly to: number;
  /** The replication ID to which they belong. */
  readonly history: string;
  /** What was written just before it is in no part. */
  readonly isFirst: boolean;
}

const NAME = /^(\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ)_(\d+)s_(\d+)-(\d+)_([0-9a-f]{40})(_first)?\.aof\.gz$/;

/** What the names of all parts, and of nothing else, match for rclone. */
export const PARTS_PATTERN = '*Z_*s_*-*_*.aof.gz';

export function nameOf({ begin, end, from, to, history, isFirst }: Part): string {
  return `${nameAt(new Date(begin * 1000))}_${end - begin}s_${from}-${to}_${history}${isFirst ? '_first' : ''}.aof.gz`;
}

/** @returns undefined where it is the name of something else */
export function partNamed(name: string): Part | undefined {
  const [, time, seconds, from, to, history, first] = NAME.exec(name) ?? [];
  if (time === undefined || history === undefined) return undefined;
  const begin = secondOf(time);
  return {
    begin,
    end: begin + Number(seconds),
    from: Number(from),
    to: Number(to),
    history,
    isFirst: first !== undefined,
  };
}

/** @param name as `nameAt` writes a time */
export function secondOf(name: string): number {
  return Date.parse(name.replace(/T(\d\d)-(\d\d)-(\d\d)Z$/, 'T$1:$2:$3Z')) / 1000;
}

/** The folder of a part: the day on which it begins. */
export function dayOf({ begin }: Part): string {
  return new Date(begin * 1000).toISOString().slice(0, 10);
}
