import type { BackupEvent } from '../../contract/backup.js';
import { type BackupManifest, protectedCollapses } from '../../contract/backups/catalog.js';
import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';
import type { Logger } from '../runtime/log.js';
import { readIncarnation } from './catalog.js';
import { prune } from './prune.js';
import type { Store } from './store.js';
import { type DumpSource, type TakeBackupOptions, takeBackup } from './take.js';

export interface BackupJobOptions extends TakeBackupOptions {
  /**
   * The rules that select the backups to keep.
   * @default - nothing is deleted
   */
  readonly retention?: RetentionPolicy;
  readonly log: Logger<BackupEvent>;
}

/**
 * Takes a backup, checks that it is listed in the bucket, and deletes old backups according to the retention policy.
 * @param root the bucket folder for the topology's name, with one subfolder for each data set
 * @returns the Job's final event
 */
export async function runBackup(source: DumpSource, root: Store, options: BackupJobOptions): Promise<BackupEvent> {
  const started = performance.now();
  const taken = await takeBackup(source, root, options);
  const { name, namespace, incarnation, keys, bytes } = taken;
  const { backups, invalid } = await readIncarnation(root, { namespace, id: incarnation });
  if (!backups.some((backup) => backup.name === name)) {
    const reason = invalid.find((line) => line.startsWith(name)) ?? 'it is not listed';
    throw new Error(`The backup ${name} was uploaded, but ${reason}.`);
  }
  const warnings = protectedCollapses(backups)
    .filter(({ after }) => after.name === name)
    .map(
      ({ before }) =>
        `The data collapsed from ${before.keys} keys (${before.bytes} bytes) to ${keys} keys (${bytes} bytes). ` +
        `Retention keeps the backup ${before.name}.`,
    );
  warnings.push(...(await applyRetention(root, taken, options)));
  const seconds = Math.round((performance.now() - started) / 100) / 10;
  const message = [`Took the backup ${name} with ${keys} keys in ${seconds} s.`, ...warnings].join(' ');
  return { event: 'taken', backup: name, incarnation, keys, bytes, seconds, warnings, message };
}

/**
 * Deletes old backups, and returns a warning if that fails. A failed deletion does not fail the backup, because an
 * object lock or the access key's permissions may block deletion on purpose.
 */
async function applyRetention(
  root: Store,
  taken: BackupManifest,
  { retention, log }: BackupJobOptions,
): Promise<string[]> {
  if (!retention) return [];
  try {
    const removed = await prune(root, taken, retention);
    if (removed.length > 0) log({ event: 'retention', message: `Deleted ${removed.join(', ')}.` });
    return [];
  } catch (error) {
    return [`Old backups were not deleted. Allow deletion, or set backup.prune to false. ${(error as Error).message}`];
  }
}
