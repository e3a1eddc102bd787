import { Names } from '../../../contract/names.js';
import { CronJobSeries } from '../cron-jobs.js';
import type { MonitoredTopology } from '../monitored-topology.js';
import { type DashboardRow, stat } from './panel.js';

/** Returns the row with the age of the last backup and restore test. */
export function backupRows(monitored: MonitoredTopology): DashboardRow[] {
  const { topology, backup } = monitored;
  if (!backup) return [];
  const names = new Names(topology);
  const age = (title: string, cronJob: string, overdueAfter: number) =>
    stat({
      title,
      description:
        'The time since the CronJob last succeeded, or since it was created if it never has. Needs kube-state-metrics.',
      width: 6,
      unit: 's',
      steps: monitored.isShared
        ? undefined
        : [
            [null, 'green'],
            [overdueAfter, 'red'],
          ],
      queries: [{ expr: new CronJobSeries(monitored, cronJob).sinceSuccess }],
    });
  const tested =
    backup.testOverdueAfter === undefined
      ? []
      : [age('Since the last successful restore test', names.restoreTest, backup.testOverdueAfter)];
  return [
    {
      title: 'Backups',
      panels: [age('Since the last successful backup', names.backup, backup.overdueAfter), ...tested],
    },
  ];
}
