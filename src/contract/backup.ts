import type { LogEvent } from './log.js';

/** Describes a backup. A backup counts only once its manifest is written, so partial uploads are never listed. */
export interface Manifest {
  readonly version: 1;
  readonly topology: string;
  /** When the dump started, in UTC. */
  readonly time: string;
  /** The engine that wrote the dump, such as `Redis 8.2.10`. */
  readonly engine: string;
  readonly keys: number;
  readonly bytes: number;
  /** The checksum of the dump, in hexadecimal. */
  readonly sha256: string;
  /** The replication ID that `offset` belongs to. */
  readonly history: string;
  readonly offset: number;
}

/** The result of a restore test, stored next to the backup. */
export interface Tested {
  readonly version: 1;
  /** When the test ran, in UTC. */
  readonly time: string;
  /** The engine that loaded the dump. Undefined if the test failed before that. */
  readonly engine?: string;
  /** The time to download and load the dump. */
  readonly seconds: number;
  /** Why the backup cannot be restored. Undefined if the test passed. */
  readonly problem?: string;
}

/** A period that point-in-time recovery covers. Both ends are inclusive, in UTC. */
export interface Span {
  readonly from: string;
  readonly to: string;
}

export const BACKUP_LIST_VERSION = 1;

/** The backups of a topology, newest first. */
export interface BackupList {
  readonly version: typeof BACKUP_LIST_VERSION;
  readonly backups: readonly (Manifest & { readonly name: string; readonly tested?: Tested })[];
  readonly spans: readonly Span[];
}

/** An event in the log of the backup program. */
export type BackupEvent = LogEvent &
  (
    | { readonly event: 'progress' | 'waiting' | 'gap' | 'retention' | 'restore-skipped' | 'failed' }
    | { readonly event: 'taken'; readonly keys: number; readonly bytes: number; readonly seconds: number }
    | { readonly event: 'restored'; readonly backup: string; readonly keys: number }
    | { readonly event: 'tested'; readonly backup: string; readonly engine?: string; readonly seconds: number }
    | { readonly event: 'listed'; readonly list: BackupList }
  );
