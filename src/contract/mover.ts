import type { LogEvent } from './log.js';

export const MOVER_PHASES = ['starting', 'copying', 'following', 'moved', 'independent', 'waiting'] as const;

export const MOVER_STATUS_VERSION = 1;

/** The mover's status, as served at `/status`. */
export interface MoverStatus {
  readonly version: typeof MOVER_STATUS_VERSION;
  /**
   * `following`: the successor is in sync with the origin. `moved`: the successor accepts writes, and the origin follows it.
   * `independent`: the successor has its own data, so the mover is idle. `waiting`: the mover is retrying after an error.
   */
  readonly phase: (typeof MOVER_PHASES)[number];
  /** A summary for people. */
  readonly text: string;
  /** The lag in bytes, if the mover uses replication. */
  readonly behind: number;
  /** The lag in keys, if the mover copies key by key. */
  readonly keysBehind: number;
  /** The number of keys in the last full sync. */
  readonly keys: number;
}

/** The side that accepts writes. `undecided`: a cutover was interrupted, and is not yet completed or rolled back. */
export type Writer = 'origin' | 'successor' | 'undecided';

/** An event in the mover's log, or in the output of a command. That output ends with `done` or `failed`. */
export type MoverEvent = LogEvent &
  (
    | { readonly event: 'progress' | 'waiting' | 'independent' | 'obstacle' | 'done' | 'failed' }
    /** The other side accepts writes from now on, so Services can be pointed at it. */
    | { readonly event: 'writes-moved'; readonly master: string; readonly pausedMs: number }
    | { readonly event: 'writer'; readonly writer: Writer }
    | { readonly event: 'status'; readonly status: MoverStatus }
  );
