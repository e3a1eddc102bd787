import type { Catalog, RecoveryWindow } from './backups/catalog.js';
import type { LogEvent } from './log.js';

/** The environment variable that holds the `RestoreSelector` of a restore or a restore test, as JSON. */
export const SELECTOR_VARIABLE = 'RESTORE_SELECTOR';

/** The environment variable that holds the `InPlaceRequest` of a restore Job, as JSON. */
export const REPLACE_VARIABLE = 'RESTORE_REPLACE';

/** The user's consent that a restore Job replaces the data of a running topology. */
export interface InPlaceRequest {
  /** The ID of the data set to replace. The Job leaves any other data set unchanged. */
  readonly id: string;
  /** The number of keys that will be restored. Undefined if no test restore has counted them. */
  readonly keys?: number;
  readonly skipDump?: boolean;
}

/** The state of the archiver, which uploads the writes between backups for point-in-time recovery. */
export interface ArchiveStatus {
  /** The period in which any second can be restored. The archiver is still extending this period. */
  readonly window?: RecoveryWindow;
  /** The reason why recent writes cannot be restored. Undefined if the archive is up to date. */
  readonly problem?: string;
}

/** The result of a successful backup Job. */
export interface BackupTaken {
  readonly event: 'taken';
  readonly backup: string;
  readonly incarnation: string;
  readonly keys: number;
  readonly bytes: number;
  readonly seconds: number;
  /** Problems that did not stop the backup, such as a sharp drop in size or a refused deletion of an old backup. */
  readonly warnings: readonly string[];
}

/** An event in the log of the backup program. A Job's last event is also its container's termination message. */
export type BackupEvent = LogEvent &
  (
    | { readonly event: 'progress' | 'waiting' | 'gap' | 'retention' | 'restore-skipped' | 'failed' }
    | BackupTaken
    | { readonly event: 'restored'; readonly backup: string; readonly keys: number }
    | { readonly event: 'tested'; readonly backup: string; readonly keys: number; readonly seconds: number }
    | { readonly event: 'listed'; readonly catalog: Catalog }
    | { readonly event: 'archive-status'; readonly status: ArchiveStatus }
  );
