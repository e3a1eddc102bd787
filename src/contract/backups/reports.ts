import type { Catalog, RecoveryWindow } from './catalog.js';

/**
 * The result of a run of the backup program. It is the last line of the log. All results except the catalog, which can
 * be too long, are also the container's termination message.
 */
export type BackupReport =
  | {
      readonly result: 'taken';
      readonly incarnation: string;
      readonly name: string;
      readonly time: string;
      readonly keys: number;
      readonly bytes: number;
      /** Problems that did not stop the backup, such as a collapse in size or a refused deletion. */
      readonly warnings: readonly string[];
    }
  | { readonly result: 'tested' | 'restored'; readonly summary: string }
  | { readonly result: 'listed'; readonly catalog: Catalog }
  | { readonly result: 'failed'; readonly problem: string };

/** The archiver's state, as printed by `backup.cjs archive-status`. */
export interface ArchiveStatus {
  /** The recovery window that the archiver is extending. */
  readonly window?: RecoveryWindow;
  /** Why recent writes cannot be restored. Undefined if the archive is up to date. */
  readonly problem?: string;
}

/** The environment variable that holds the `RestoreSelector` of a restore or a restore test, as JSON. */
export const SELECTOR_VARIABLE = 'RESTORE_SELECTOR';

/** Returns the report in a log or a termination message, if there is one. */
export function reportIn(text: string): BackupReport | undefined {
  const line = text.split('\n').findLast((one) => one.startsWith('{"result":'));
  try {
    return line === undefined ? undefined : (JSON.parse(line) as BackupReport);
  } catch {
    // Kubernetes truncates long termination messages.
    return undefined;
  }
}
