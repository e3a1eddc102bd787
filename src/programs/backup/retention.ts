import {
  type Backup,
  type BackupManifest,
  type Collapse,
  newestFirst,
  protectedCollapses,
} from '../../contract/backups/catalog.js';
import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';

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
  /** The newest `policy.last` backups. All archived writes since the oldest of these backups are kept. */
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
  const recent = counted.slice(0, policy.last);
  const oldestRecent = recent.at(-1) ?? taken;
  // A collapse is a sudden drop in the amount of data. If the last backup before a collapse failed its restore test, an
  // earlier backup is needed too.
  const collapses = [...protectedCollapses(sorted), ...protectedCollapses(sorted.filter((one) => !hasFailedTest(one)))];
  const keep = new Set([
    ...past.filter((one) => newestFirst(one, oldestRecent) <= 0),
    ...newestPerPeriod(counted, PERIODS.daily, policy.daily),
    ...newestPerPeriod(counted, PERIODS.weekly, policy.weekly),
    ...newestPerPeriod(counted, PERIODS.monthly, policy.monthly),
    // The two newest backups that passed a restore test are kept. Keeping only the newest is not enough: a concurrent
    // Job that has not seen its test result may be deleting it.
    ...sorted.filter((one) => one.tested && !hasFailedTest(one)).slice(0, 2),
    // The backup after a collapse stays as well, because later runs detect the collapse by comparing the two.
    ...collapses.flatMap(({ before, after }) => [before, after]),
  ]);
  return { remove: past.filter((one) => !keep.has(one)), recent, collapses };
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
