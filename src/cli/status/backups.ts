import { Schedule } from '../../constructs/kube/schedule.js';
import type { ArchiveStatus, BackupEvent } from '../../contract/backup.js';
import { dataSetOf } from '../../contract/backups/ownership.js';
import { parseLog } from '../../contract/log.js';
import { COMPONENT, objectNames } from '../../contract/names.js';
import { BACKUP_PROGRAM } from '../../contract/paths.js';
import { ARCHIVE_PORT } from '../../contract/ports.js';
import {
  BACKUP_CONTAINER,
  type BackupJob,
  type CronJob,
  failureText,
  finalEventOf,
  outcomeOf,
  stuckReason,
} from '../shared/backup-jobs.js';
import { isForbidden, type Kubectl, type RunOptions } from '../shared/kubectl.js';
import { findObject, type KubeObject, newestFirst, type Pod } from '../shared/kubernetes.js';
import { ageText } from '../shared/phrases.js';
import { componentSubject, type Finding, LONGER_TIMEOUT, MISSING_WORKLOAD } from './evaluation.js';
import { isExecDenied, proxiedStatus } from './pod-proxy.js';

/** The state of a CronJob and its recent Jobs. */
export interface ObservedSchedule {
  readonly isSuspended: boolean;
  /** The time since the last success, as text. Undefined if no run has succeeded. */
  readonly successAge?: string;
  /** The last log event of the most recent successful Job, if its pod still exists. */
  readonly success?: BackupEvent;
  readonly isOverdue: boolean;
  /** The reason why the latest run failed or is stuck. */
  readonly problem?: string;
}

interface ObservedArchive extends ArchiveStatus {
  /** The reason why the state of the pod that continuously uploads writes is unknown. */
  readonly silence?: string;
}

export interface ObservedBackups {
  readonly backup: ObservedSchedule;
  readonly restoreTest?: ObservedSchedule;
  /** The state of the pod that continuously uploads writes. Undefined unless `backup.continuous` is set. */
  readonly archive?: ObservedArchive;
}

/**
 * A failure to list the backup CronJobs. A missing permission is reported only if backup pods exist, which shows that
 * the topology uses backups.
 */
export interface BackupsUnreadable {
  readonly error: string;
}

/** How long a backup pod may stay Pending (waiting for a node or a volume) before `status` reports a problem. */
const START_GRACE_MS = 5 * 60_000;

/** Reads the state of a topology's backups from the cluster. Returns undefined if backups are not configured. */
export async function observeBackups(
  topology: string,
  pods: readonly Pod[],
  kubectl: Kubectl,
  options: RunOptions,
): Promise<ObservedBackups | BackupsUnreadable | undefined> {
  const names = objectNames(topology);
  let objects: KubeObject[];
  try {
    objects = await kubectl.listTopology('cronjobs,jobs,deployments', topology, options);
  } catch (error) {
    const hasBackups = pods.some(({ metadata }) => /^(backup|archive)$/.test(metadata.labels?.[COMPONENT] ?? ''));
    const { message } = error as Error;
    return isForbidden(message) && !hasBackups ? undefined : { error: message };
  }
  const seen = (name: string) => {
    const cronJob = findObject(objects, { kind: 'CronJob', name }) as CronJob | undefined;
    return cronJob && observedSchedule(cronJob, ownedBy(cronJob, objects) as BackupJob[], pods, Date.now());
  };
  const backup = seen(names.backup);
  if (!backup) return undefined;
  const archive =
    findObject(objects, { kind: 'Deployment', name: names.archive }) && (await queryArchiver(pods, kubectl, options));
  return { backup, restoreTest: seen(names.restoreTest), archive };
}

function observedSchedule(
  { metadata, spec, status }: CronJob,
  jobs: BackupJob[],
  pods: readonly Pod[],
  now: number,
): ObservedSchedule {
  const succeeded = jobs.find((job) => outcomeOf(job)?.type === 'Complete');
  const times = [status?.lastSuccessfulTime, succeeded?.status?.completionTime];
  const lastSuccess = times
    .filter((time) => time !== undefined)
    .sort()
    .at(-1);
  const seconds = (now - Date.parse(lastSuccess ?? metadata.creationTimestamp ?? '')) / 1000;
  const [successfulPod] = succeeded ? ownedBy(succeeded, pods) : [];
  const isSuspended = spec.suspend === true;
  return {
    isSuspended,
    successAge: lastSuccess && ageText(lastSuccess, now),
    success: successfulPod && finalEventOf(successfulPod),
    isOverdue: !isSuspended && seconds > (Schedule.parse(spec.schedule)?.overdueAfter ?? Number.POSITIVE_INFINITY),
    problem: problemOf(jobs, pods, now),
  };
}

/**
 * Describes why a CronJob is failing, if it is. A stuck running Job is reported first, because it blocks the schedule.
 * Otherwise the result of the last finished Job is used.
 */
function problemOf(jobs: readonly BackupJob[], pods: readonly Pod[], now: number): string | undefined {
  const failureOf = (job: BackupJob) => ownedBy(job, pods).flatMap((pod) => podFailure(pod, now) ?? [])[0];
  const [blocked] = jobs.filter((job) => !outcomeOf(job)).flatMap((job) => failureOf(job) ?? []);
  if (blocked !== undefined) return blocked;
  const last = jobs.find(outcomeOf);
  const outcome = last && outcomeOf(last);
  return last && outcome?.type === 'Failed' ? failureText(outcome, failureOf(last)) : undefined;
}

function podFailure(pod: Pod, now: number): string | undefined {
  const { metadata, spec, status } = pod;
  const final = finalEventOf(pod);
  if (final) return final.event === 'failed' ? final.message : undefined;
  const isLate = status?.phase === 'Pending' && now - Date.parse(metadata.creationTimestamp ?? '') > START_GRACE_MS;
  if (isLate) return stuckReason(pod) ?? `Pod ${metadata.name} is stuck in Pending. A Secret or volume may be missing.`;
  return spec.nodeName === undefined ? undefined : stuckReason(pod);
}

async function queryArchiver(pods: readonly Pod[], kubectl: Kubectl, options: RunOptions): Promise<ObservedArchive> {
  const [pod] = newestFirst(pods.filter(({ metadata }) => metadata.labels?.[COMPONENT] === 'archive'));
  if (!pod) return { problem: 'The archiver has no pod.' };
  const { name } = pod.metadata;
  const command = ['exec', name, '-c', BACKUP_CONTAINER, '--', 'node', BACKUP_PROGRAM, 'archive-status'];
  const { stdout, stderr, timedOut } = await kubectl.attempt(command, options);
  if (timedOut) return { silence: 'The archiver did not reply in time.' };
  if (isExecDenied(stderr) && pod.status?.phase === 'Running') {
    const { value, error } = await proxiedStatus<ArchiveStatus>(
      pod.metadata,
      ARCHIVE_PORT,
      JSON.parse,
      kubectl,
      options,
    );
    return value ?? { silence: `The archiver did not report its status: ${error}.` };
  }
  const last = parseLog<BackupEvent>(stdout).at(-1);
  if (last?.event === 'archive-status') return last.status;
  const isRunning = pod.status?.phase === 'Running';
  const hint = isRunning ? `Check its node ${pod.spec.nodeName}.` : 'A Secret or volume may be missing.';
  return { problem: stuckReason(pod) ?? `Pod ${name} does not reply. ${hint}` };
}

function ownedBy<T extends KubeObject>(owner: KubeObject, objects: readonly T[]): T[] {
  const isOwner = ({ kind, name }: { kind: string; name: string }) =>
    kind === owner.kind && name === owner.metadata.name;
  return newestFirst(objects.filter(({ metadata }) => metadata.ownerReferences?.some(isOwner)));
}

/** Describes the last good backup, the recovery window and the last restore test, one line each. */
export function describeBackups(seen: ObservedBackups | BackupsUnreadable): string | undefined {
  if ('error' in seen) return undefined;
  const { backup, archive, restoreTest } = seen;
  const { success, successAge } = backup;
  const details = success?.event === 'taken' ? ` (${success.backup}, ${success.keys} keys)` : '';
  const missing = archive?.silence || archive?.problem ? 'unknown' : 'none';
  const window = archive?.window ? `${archive.window.from} to ${archive.window.to}` : missing;
  return [
    `last good backup: ${successAge === undefined ? 'none yet' : `${successAge} ago${details}`}`,
    ...(archive ? [`recovery window: ${window}`] : []),
    `last restore test: ${testText(restoreTest)}`,
  ].join('\n');
}

function testText(test: ObservedSchedule | undefined): string {
  const passed = test?.successAge === undefined ? undefined : `passed ${test.successAge} ago`;
  if (test?.problem !== undefined) return passed ? `failing (last ${passed})` : 'failing';
  return passed ?? (test?.isSuspended === false ? 'none yet' : 'not scheduled');
}

/**
 * Reports problems with a topology's backups, restore tests and continuous archiving.
 * @param running the ID of the data set that the servers hold now. A warning is reported if the last backup is of a
 *   different data set.
 */
export function* backupFindings(
  topology: string,
  seen: ObservedBackups | BackupsUnreadable | undefined,
  running: string | undefined,
): Generator<Finding> {
  if (!seen) return;
  if ('error' in seen) {
    const fix = isForbidden(seen.error) ? 'Ask for permission to list CronJobs, Jobs and Deployments.' : LONGER_TIMEOUT;
    yield { kind: 'unknown', message: `The state of the backups is unknown: ${seen.error}`, fix };
    return;
  }
  const { backup, restoreTest, archive } = seen;
  const backUp = `cdk8s-redis-sentinel backup ${topology}`;
  const backupProblem = backup.isSuspended ? 'The CronJob is suspended.' : problemText(backup);
  if (backupProblem !== undefined) {
    yield {
      kind: 'degraded',
      message: `Backups are failing: ${backupProblem}`,
      fix: `Remove the cause, then run ${backUp}`,
      about: [componentSubject('backup')],
    };
  }
  if (archive?.problem !== undefined) {
    const fix = `The archiver keeps retrying. For details, run kubectl logs deployment/${topology}-archive -c backup`;
    yield {
      kind: 'degraded',
      message: `Recent writes are not archived: ${archive.problem}`,
      fix,
      about: [componentSubject('archive'), componentSubject('server'), MISSING_WORKLOAD],
    };
  }
  if (archive?.silence) {
    yield { kind: 'unknown', message: archive.silence, fix: LONGER_TIMEOUT };
  }
  const testProblem = restoreTest && problemText(restoreTest);
  if (testProblem !== undefined) {
    const fix = `Remove the cause, then run kubectl create job --from=cronjob/${topology}-restore-test retest`;
    yield { kind: 'degraded', message: `The restore test is failing: ${testProblem}`, fix };
  }
  if (backup.success?.event !== 'taken') return;
  const { incarnation, warnings } = backup.success;
  for (const message of warnings)
    yield { kind: 'warning', message, fix: `see cdk8s-redis-sentinel backups ${topology}` };
  if (running !== undefined && dataSetOf(incarnation) !== running) {
    yield {
      kind: 'warning',
      message: `the last good backup belongs to the earlier data set ${incarnation}, not to the current data`,
      fix: backUp,
    };
  }
}

function problemText({ problem, isOverdue, successAge }: ObservedSchedule): string | undefined {
  if (problem !== undefined || !isOverdue) return problem;
  return successAge === undefined ? 'No run has succeeded yet.' : `No run has succeeded for ${successAge}.`;
}
