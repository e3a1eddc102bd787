import { Names } from '../../../contract/names.js';
import { CronJobSeries } from '../cron-jobs.js';
import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { type ThresholdName, thresholdSeries } from '../thresholds.js';
import { type AlertProps, BY_TOPOLOGY } from './alert.js';
import { AlertDurations } from './durations.js';

/** Returns the alerts for overdue backups and restore tests. They need kube-state-metrics. */
export function backupAlerts(monitored: MonitoredTopology): AlertProps[] {
  const { topology, backup } = monitored;
  if (!backup) return [];
  const names = new Names(topology);
  const { forTopology: forSeconds } = new AlertDurations(monitored);
  const withTopologyLabel = (expr: string) => `label_replace(${expr}, "topology", "${topology}", "", "")`;
  const taken = new CronJobSeries(monitored, names.backup);
  const tested = new CronJobSeries(monitored, names.restoreTest);
  const untested: AlertProps[] =
    backup.testOverdueAfter === undefined
      ? []
      : [
          {
            name: 'RestoreTestTooOld',
            severity: 'warning',
            expr: monitored.isShared
              ? sharedTooOld('restore_test_age_seconds')
              : withTopologyLabel(`${tested.sinceSuccess} > ${backup.testOverdueAfter}`),
            forSeconds,
            summary: 'has had no successful restore test for {{ $value | humanizeDuration }}',
            description: 'The last successful restore test is too old. The newest backups may not be restorable.',
          },
        ];
  return [
    {
      name: 'BackupTooOld',
      severity: 'warning',
      expr: monitored.isShared
        ? `${sharedTooOld('backup_age_seconds')} or (${limitOf('backup_age_seconds')} unless on ${BY_CRON_JOB} kube_cronjob_created)`
        : withTopologyLabel(`${taken.sinceSuccess} > ${backup.overdueAfter} or absent(${taken.created})`),
      forSeconds,
      summary: "has no recent backup, or its CronJob's metrics are missing",
      description:
        'The last successful backup is too old, or kube-state-metrics does not report the CronJob. Recent writes may not be in any backup.',
    },
    ...untested,
  ];
}

/** Returns the alert for continuous backups. It also fires if the archiver has no pod. */
export function archiveAlerts(monitored: MonitoredTopology): AlertProps[] {
  if (!monitored.hasArchive) return [];
  const series = new SeriesSelectors(monitored);
  const healthy = `max ${BY_TOPOLOGY} (${series.other('redis_sentinel_archive_healthy')})`;
  return [
    {
      name: 'ArchiveFailing',
      severity: 'warning',
      requires: 'archive',
      expr: `count ${BY_TOPOLOGY} (${series.agent('build_info')}) unless ${healthy} == 1`,
      forSeconds: new AlertDurations(monitored).forPod,
      summary: 'does not archive its recent writes',
      description:
        'The archiver is down or cannot upload to the bucket. Point-in-time recovery lacks the recent writes.',
    },
  ];
}

const BY_CRON_JOB = '(namespace, cronjob)';

function limitOf(name: ThresholdName): string {
  return `max by (namespace, cronjob, topology) (${thresholdSeries(name)})`;
}

/**
 * Returns PromQL that finds overdue CronJobs across all topologies.
 * @param name the threshold that sets the maximum time since a CronJob's last success
 */
function sharedTooOld(name: ThresholdName): string {
  const age = `time() - max by ${BY_CRON_JOB} (kube_cronjob_status_last_successful_time or kube_cronjob_created)`;
  return `(${age}) > on ${BY_CRON_JOB} group_left (topology) ${limitOf(name)}`;
}
