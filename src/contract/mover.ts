import type { LogEvent } from './log.js';
import type { Replacement } from './replacement.js';

export const MOVER_PHASES = [
  'starting',
  'copying',
  'following',
  'moved',
  'independent',
  'waiting',
  'no-writer',
] as const;

export const MOVER_STATUS_VERSION = 1;

/** The two sides of a migration. They keep these names after the cutover. */
export const MIGRATION_SIDES = ['source', 'target'] as const;
export type MigrationSide = (typeof MIGRATION_SIDES)[number];

/** The status of the mover, the pod that copies data during a migration. It is served at `/status`. */
export interface MoverStatus {
  readonly version: typeof MOVER_STATUS_VERSION;
  /**
   * The state of the migration.
   *
   * - `following`: the source accepts writes, and the target is in sync.
   * - `moved`: the cutover is done. The target accepts writes, and the source is kept in sync with it.
   * - `independent`: the topology has its own data, so the mover is idle.
   * - `waiting`: the mover cannot copy data, for the reason in `text`.
   * - `no-writer`: both sides are read-only.
   */
  readonly phase: (typeof MOVER_PHASES)[number];
  /** A human-readable summary. */
  readonly text: string;
  /** The side that accepts writes. Undefined while the outcome of a cutover is unknown, and in phase `independent`. */
  readonly writer?: MigrationSide;
  /** The replication lag in bytes. */
  readonly behind: number;
  /** The number of keys that have changed and still have to be copied. */
  readonly keysBehind: number;
  /** The number of keys on the side that is being copied to. */
  readonly keys: number;
}

/** The options of `cdkrs cutover`, which the mover uses for its checks and for the cutover itself. */
export interface CutoverRequest {
  /** The side that should accept writes after the cutover. */
  readonly to: MigrationSide;
  /**
   * Whether the user has stopped all clients that write. If so, the mover checks that no writes arrive, instead of
   * pausing writes.
   */
  readonly writersStopped?: boolean;
  /**
   * Whether to cut over even if the side that currently accepts writes is unreachable, or if the two sides' data
   * differs.
   */
  readonly force?: boolean;
}

/** A command for the mover. The CLI passes it as JSON to the program in the mover's pod. */
export type MoverCommand =
  | { readonly command: 'status' | 'writer' | 'disconnect-clients' }
  /** Runs the checks for a cutover. `compare` is the number of random keys to compare between the sides, or `all`. By default, the mover decides. */
  | ({ readonly command: 'check'; readonly compare?: number | 'all' } & CutoverRequest)
  | ({ readonly command: 'cutover' } & CutoverRequest)
  /** Runs the checks of `discard`, and reports the data of both sides. */
  | { readonly command: 'check-discard'; readonly side: MigrationSide }
  /** Sends a dump of the external Redis. */
  | { readonly command: 'dump' }
  | { readonly command: 'discard'; readonly side: MigrationSide; readonly skipDump?: boolean };

/** An event in the mover's log, or in the output of a mover command. A command's last event is `done` or `failed`. */
export type MoverEvent = LogEvent &
  (
    | { readonly event: 'progress' | 'waiting' | 'writes-paused' | 'warning' | 'done' | 'failed' }
    /** The cutover has moved writes to the requested side, so Services can be switched to that side. */
    | { readonly event: 'writes-moved'; readonly pausedMs: number }
    /** The IP addresses of the applications that are connected to the side that accepts writes. */
    | { readonly event: 'clients'; readonly addresses: readonly string[] }
    | { readonly event: 'replacement'; readonly replacement: Replacement }
    | { readonly event: 'dump-chunk'; readonly base64: string }
    | { readonly event: 'dump-end'; readonly sha256: string }
    | { readonly event: 'writer'; readonly writer?: MigrationSide }
    | { readonly event: 'status'; readonly status: MoverStatus }
  );
