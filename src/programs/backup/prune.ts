import type { Backup, BackupManifest } from '../../contract/backups/catalog.js';
import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';
import { archiveIn, daysIn } from './archive/contents.js';
import { SEGMENT_PATTERN } from './archive/segments.js';
import { readIncarnation } from './catalog.js';
import { backupNameOf, dumpOf, manifestOf, nameAt, testOf } from './manifest.js';
import { planRetention, type RetentionPlan } from './retention.js';
import type { Store } from './store.js';

/**
 * How long a dump without a manifest is kept before it is deleted. Until then, another Job may still be uploading it.
 */
const UNFINISHED_UPLOAD_GRACE_MS = 24 * 60 * 60 * 1000;
/**
 * How far before a backup's time the archive is still kept. A backup from just after midnight may need an archive
 * segment in the previous day's folder.
 */
const SEGMENT_MARGIN_MS = 60 * 60 * 1000;

/**
 * Applies the retention policy to the folder of the backup that was just taken. Unknown and invalid files are left
 * alone.
 * @param root the bucket folder for the topology's name, with one subfolder for each data set
 * @returns the names of the deleted backups, and of the deleted daily folders of the archive
 */
export async function prune(root: Store, taken: BackupManifest, policy: RetentionPolicy): Promise<string[]> {
  const { folder, backups } = await readIncarnation(root, { namespace: taken.namespace, id: taken.incarnation });
  if (!backups.some(({ name }) => name === taken.name))
    throw new Error(`The new backup ${taken.name} is not listed in ${folder}.`);
  const store = root.within(folder);
  const plan = planRetention(backups, taken, policy);
  const files = new Set((await store.list()).map(({ name }) => name));
  const names = [...plan.remove.map(({ name }) => name), ...unfinishedUploads(files, backups)];
  for (const name of names) {
    // The manifest goes first, so a crash never leaves a backup that is listed but has no dump.
    for (const file of [manifestOf(name), dumpOf(name), testOf(name)]) {
      if (files.has(file)) await store.remove(file);
    }
  }
  return [...names, ...(await pruneArchive(archiveIn(store), plan))];
}

/**
 * Returns the names of abandoned uploads: those that have no manifest, and are over a day older than both of the two
 * newest backups. Two backups are used so that one wrong timestamp cannot cause a deletion.
 */
function unfinishedUploads(files: ReadonlySet<string>, backups: readonly Backup[]): string[] {
  if (backups.length < 2) return [];
  const now = Math.min(...backups.slice(0, 2).map(({ time }) => Date.parse(time)));
  const cutoff = nameAt(new Date(now - UNFINISHED_UPLOAD_GRACE_MS));
  const names = new Set([...files].flatMap((file) => backupNameOf(file) ?? []));
  return [...names].filter((name) => name < cutoff && !files.has(manifestOf(name)));
}

/**
 * Deletes the archive's daily folders that are no longer needed, and returns their names. These days are kept:
 * - the newest day
 * - every day since the oldest backup in `recent`
 * - the days around each sudden drop in the amount of data (`collapses`)
 */
async function pruneArchive(archive: Store, { recent, collapses }: RetentionPlan): Promise<string[]> {
  const firstDayOf = ({ time }: Backup) => new Date(Date.parse(time) - SEGMENT_MARGIN_MS).toISOString().slice(0, 10);
  const isNeeded = (day: string) =>
    recent.some((backup) => day >= firstDayOf(backup)) ||
    collapses.some(({ before, after }) => day >= firstDayOf(before) && day <= after.time.slice(0, 10));
  const expired = recent.length === 0 ? [] : (await daysIn(archive)).slice(0, -1).filter((day) => !isNeeded(day));
  for (const day of expired) await archive.within(day).clear(SEGMENT_PATTERN);
  return expired;
}
