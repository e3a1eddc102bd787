import { isForbidden } from '../shared/kubectl.js';
import type { BackupsUnreadable, ObservedBackups, ObservedSchedule } from './backups.js';
import type { Finding } from './evaluation.js';
import { componentSubject, MISSING_WORKLOAD } from './root-causes.js';

/** Describes the last good backup, the recovery window and the last restore test, one line each. */
export function describeBackups(seen: ObservedBackups | BackupsUnreadable): string | undefined {
  if ('error' in seen) return undefined;
  const { backup, archive, restoreTest } = seen;
  const { success, successAge } = backup;
  const details = success?.event === 'taken' ? ` (${success.backup}, ${success.keys} keys)` : '';
  const missing = archive?.isSilent ? 'unknown' : 'none';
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
    const fix = isForbidden(seen.error)
      ? 'Ask for permission to list CronJobs, Jobs and Deployments.'
      : 'Run this command again with a longer --timeout.';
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
  if (archive?.isSilent) {
    yield {
      kind: 'unknown',
      message: 'The archiver did not reply in time.',
      fix: 'Run this command again with a longer --timeout.',
    };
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
  if (running !== undefined && incarnation !== running) {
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
