import {
  type Backup,
  type BackupManifest,
  type Collapse,
  newestFirst,
  protectedCollapses,
} from '../../contract/backups/catalog.js';
import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';
import { archiveIn, daysIn, SEGMENT_PATTERN } from './archive/segments.js';
import { backupNameOf, dumpOf, manifestOf, nameAt, readIncarnation, type Store, testOf } from './store.js';

const DAY_MS = 24 * 60 * 60 * 1000;

/**
 * Functions that map a time to its day, week or month, in UTC. Adding 3 days makes weeks start on Monday, because 1
 * January 1970 was a Thursday.
 */
const PERIODS = {
  daily: (time: string) => time.slice(0, 10),
  weekly: (time: string) => String(Math.floor((Date.parse(time) / DAY_MS + 3) / 7)),
  monthly: (time: string) => time.slice(0, 7),
} as const;

export interface RetentionPlan {
  readonly remove: readonly Backup[];
  /** The backups that `policy.last` and `policy.daily` keep. All archived writes since the oldest of them are kept. */
  readonly recent: readonly Backup[];
  readonly collapses: readonly Collapse[];
}

/**
 * Decides which backups to delete. The rules count backups and never compare ages, so a wrong clock cannot make all
 * backups expire.
 * @param backups the valid backups in one topology's folder
 * @param taken the backup that this Job has just taken
 */
export function planRetention(
  backups: readonly Backup[],
  taken: BackupManifest,
  policy: RetentionPolicy,
): RetentionPlan {
  const sorted = backups.toSorted(newestFirst);
  // Backups with a later sequence number or time than the one just taken are neither counted nor deleted.
  const past = sorted.filter((one) => newestFirst(taken, one) <= 0 && one.time <= taken.time);
  const counted = past.filter((one) => !one.forArchive && !hasFailedTest(one));
  // Until there are enough, the recovery window starts at the archiver's backup.
  const recent = counted.length < policy.last ? past : counted.slice(0, policy.last);
  const oldestRecent = recent.at(-1) ?? taken;
  // A collapse is a sudden drop in the amount of data. If the last backup before a collapse failed its restore test, an
  // earlier backup is needed too.
  const collapses = [...protectedCollapses(sorted), ...protectedCollapses(sorted.filter((one) => !hasFailedTest(one)))];
  const daily = newestPerPeriod(counted, PERIODS.daily, policy.daily);
  const keep = new Set([
    ...past.filter((one) => newestFirst(one, oldestRecent) <= 0),
    ...daily,
    ...newestPerPeriod(counted, PERIODS.weekly, policy.weekly),
    ...newestPerPeriod(counted, PERIODS.monthly, policy.monthly),
    // The two newest backups that passed a restore test are kept. Keeping only the newest is not enough: a concurrent
    // Job that has not seen its test result may be deleting it.
    ...sorted.filter((one) => one.tested && !hasFailedTest(one)).slice(0, 2),
    // The backup after a collapse stays as well, because later runs detect the collapse by comparing the two.
    ...collapses.flatMap(({ before, after }) => [before, after]),
  ]);
  return { remove: past.filter((one) => !keep.has(one)), recent: [...recent, ...daily], collapses };
}

function hasFailedTest({ tested }: Backup): boolean {
  return tested?.problem !== undefined;
}

/** Returns the newest backup of each of the last `count` periods. Periods without a backup do not count. */
function newestPerPeriod(backups: readonly Backup[], periodOf: (time: string) => string, count = 0): Backup[] {
  const newest = new Map<string, Backup>();
  for (const backup of backups) {
    const period = periodOf(backup.time);
    if (newest.size < count && !newest.has(period)) newest.set(period, backup);
  }
  return [...newest.values()];
}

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
