import type { CronJobSpec, CronJobStatus } from 'kubernetes-types/batch/v1.js';
import { Schedule } from '../../constructs/kube/schedule.js';
import { COMPONENT, selector } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import type { Kubectl } from '../shared/kubectl.js';
import type { Pod, Resource } from '../shared/kubernetes.js';
import type { Finding } from './judgement.js';

/** How long ago something succeeded that is done on a schedule, as its CronJob says. */
export interface ScheduledSeen {
  /** Of the CronJob. */
  readonly name: string;
  /** Seconds; before the first time since it was made. */
  readonly age: number;
  readonly hasSucceeded: boolean;
  readonly isLate: boolean;
}

export interface BackupsSeen {
  readonly backup: ScheduledSeen;
  /** Absent: restores are not tested. */
  readonly restoreTest?: ScheduledSeen;
}

type CronJob = Resource<CronJobSpec, CronJobStatus>;

const TIMEOUT_MS = 4000;

/**
 * Asks only where a backup has left its pod: else there are none, or none yet.
 * @returns undefined where there is nothing to tell, or somebody may not get CronJobs
 */
export async function observeBackups(
  topology: string,
  items: readonly Pod[],
  kubectl: Kubectl,
  signal?: AbortSignal,
): Promise<BackupsSeen | undefined> {
  if (!items.some(({ metadata }) => metadata.labels?.[COMPONENT] === 'backup')) return undefined;
  const options = { timeout: TIMEOUT_MS, signal };
  const cronJobs = await kubectl.list<CronJob>('cronjobs', selector(topology, 'backup'), options).catch(() => []);
  const found = cronJobs.map((cronJob) => seen(cronJob, Date.now()));
  const names = new Names(topology);
  const backup = found.find(({ name }) => name === names.backup);
  return backup && { backup, restoreTest: found.find(({ name }) => name === names.restoreTest) };
}

function seen({ metadata, spec, status }: CronJob, now: number): ScheduledSeen {
  const last = status?.lastSuccessfulTime;
  const age = Math.max(0, Math.round((now - Date.parse(last ?? metadata.creationTimestamp ?? '')) / 1000));
  const lateAfter = Schedule.parse(spec.schedule)?.lateAfter ?? Number.POSITIVE_INFINITY;
  return { name: metadata.name, age, hasSucceeded: last !== undefined, isLate: age > lateAfter };
}

/** `the newest backup is 5 h old; a restore was tested 2 d ago` */
export function describeBackups({ backup, restoreTest }: BackupsSeen): string {
  const newest = backup.hasSucceeded ? `the newest backup is ${ageText(backup.age)} old` : 'there is no backup yet';
  if (!restoreTest) return newest;
  return `${newest}; ${restoreTest.hasSucceeded ? `a restore was tested ${ageText(restoreTest.age)} ago` : 'no restore was tested yet'}`;
}

/** The topology itself is as healthy as without them. */
export function* backupFindings(seen: BackupsSeen | undefined): Generator<Finding> {
  if (seen?.backup.isLate) {
    yield {
      kind: 'warning',
      what: `no backup has succeeded for ${ageText(seen.backup.age)}`,
      fix: `see "RedisSentinelBackupTooOld" in the runbooks; kubectl create job --from=cronjob/${seen.backup.name} now`,
    };
  }
  if (seen?.restoreTest?.isLate) {
    yield {
      kind: 'warning',
      what: `no backup was seen to be restored for ${ageText(seen.restoreTest.age)}`,
      fix: 'see "RedisSentinelRestoreTestTooOld" in the runbooks',
    };
  }
}

function ageText(seconds: number): string {
  const hours = Math.floor(seconds / 3600);
  if (hours === 0) return `${Math.floor(seconds / 60)} min`;
  return hours < 48 ? `${hours} h` : `${Math.floor(hours / 24)} d`;
}
