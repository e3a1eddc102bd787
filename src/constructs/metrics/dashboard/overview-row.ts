import { CONDITION_LIST } from '../../../contract/conditions.js';
import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { by, type DashboardRow, stat, table } from './panel.js';
import { workloadQueries } from './workload-rows.js';

/** Returns the first row: the current master, whether it accepts writes, and its memory, errors and latency. */
export function overviewRow(monitored: MonitoredTopology, hasAlerts: boolean): DashboardRow {
  const series = new SeriesSelectors(monitored);
  const { memory, errors, latency, commands } = workloadQueries(monitored);
  // Pods are scraped at different times, so two of them can appear as master after a switchover. The newer one counts.
  const master = `topk(1, max by (pod) (${series.agent('server_master_since_timestamp_seconds')}))`;
  const ofMaster = (expr: string) => `(${expr}) and on (pod) ${master}`;
  const blocking = CONDITION_LIST.filter(([, { blocksWrites }]) => blocksWrites).map(([type]) => type);
  const isBlocked = `max by (pod) (${series.agent('condition').replace(/}$/, `, type=~"${blocking.join('|')}"}`)})`;
  const alerts = table({
    title: 'Alerts',
    width: 12,
    queries: [{ expr: series.other('ALERTS', { alertstate: 'firing' }) }],
    columns: { alertname: 'alert', pod: 'pod', process: 'process', severity: 'severity' },
    value: 'firing',
  });
  return {
    title: 'Now',
    panels: [
      stat({ title: 'Master', width: 4, showsName: true, queries: by('pod', master), none: 'none' }),
      stat({
        title: 'Writes',
        description: "Whether the master accepts its agent's test write on a new connection.",
        width: 4,
        texts: { 0: 'failing', 1: 'working' },
        steps: [
          [null, 'red'],
          [1, 'green'],
        ],
        queries: [{ expr: `max(${ofMaster(`1 - ${isBlocked}`)}) or vector(0)` }],
      }),
      stat({
        title: 'Memory',
        description: 'The share of maxmemory that the master uses.',
        width: 4,
        unit: 'percentunit',
        queries: [{ expr: ofMaster(memory) }],
      }),
      stat({ title: 'Errors', width: 4, unit: 'ops', queries: [{ expr: ofMaster(errors) }] }),
      stat({
        title: 'Latency',
        description:
          'The mean execution time of a command on the master, without the network and the wait for replicas.',
        width: 4,
        unit: 's',
        queries: [{ expr: ofMaster(latency) }],
      }),
      stat({ title: 'Commands', width: 4, unit: 'ops', queries: [{ expr: ofMaster(commands) }] }),
      table({
        title: 'Conditions',
        description: 'The problems that the agents report now. `cdkrs status` shows how to fix them.',
        width: hasAlerts ? 12 : 24,
        queries: [{ expr: `${series.agent('condition')} == 1` }],
        columns: { pod: 'pod', type: 'condition', reason: 'reason' },
        value: 'true',
      }),
      ...(hasAlerts ? [alerts] : []),
    ],
  };
}
