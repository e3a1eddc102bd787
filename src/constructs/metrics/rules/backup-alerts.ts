import { Names } from '../../../contract/names.js';
import { CronJobSeries } from '../cron-jobs.js';
import type { Watched } from '../watched.js';
import type { AlertProps } from './alert.js';
import { Patience } from './patience.js';

/** What kube-state-metrics must tell of the CronJobs; nothing where no backups are taken. */
export function backupAlerts(watched: Watched): AlertProps[] {
  const { topology, backup } = watched;
  if (!backup) return [];
  const names = new Names(topology);
  const { ofTopology: lasting } = new Patience(watched);
  const ofTopology = (expr: string) => `label_replace(${expr}, "topology", "${topology}", "", "")`;
  const taken = new CronJobSeries(watched, names.backup);
  const tested = new CronJobSeries(watched, names.restoreTest);
  const untested: AlertProps[] =
    backup.testLateAfter === undefined
      ? []
      : [
          {
            name: 'RestoreTestTooOld',
            severity: 'warning',
            expr: ofTopology(`${tested.sinceSuccess} > ${backup.testLateAfter}`),
            lasting,
            summary: 'has had no backup that was seen to be restored for {{ $value | humanizeDuration }}',
            description:
              'The last good test of a restore is older than it should be: the newest backups may not be what they seem to be.',
          },
        ];
  return [
    {
      name: 'BackupTooOld',
      severity: 'warning',
      expr: ofTopology(`${taken.sinceSuccess} > ${backup.lateAfter} or absent(${taken.created})`),
      lasting,
      summary: 'has no new backup, or nobody tells of it',
      description:
        'The last good backup is older than it should be, or kube-state-metrics does not tell of it. What was written since is in no backup.',
    },
    ...untested,
  ];
}
