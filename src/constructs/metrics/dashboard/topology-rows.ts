import { objectNames } from '../../../contract/names.js';
import { CronJobSeries, type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { by, type DashboardRow, graph, stat, states, type ThresholdSteps, table } from './panel.js';

/** Returns the rows that use the agents' metrics. */
export function topologyRows(monitored: MonitoredTopology): DashboardRow[] {
  return [members(monitored), replication(monitored), failovers(monitored), agents(monitored)];
}

/** Returns colour thresholds: green for values of at least `all`, orange for at least `min`, and red otherwise. */
const complete = (all: number, min: number): ThresholdSteps => [
  [null, 'red'],
  [min, 'orange'],
  [all, 'green'],
];

function members(monitored: MonitoredTopology): DashboardRow {
  const { servers, sentinels, isShared } = monitored;
  // The shared dashboard cannot know how many members a topology should have.
  const outOf = (title: string, all: number, enough: number) =>
    isShared ? { title } : { title: `${title}, of ${all}`, steps: complete(all, enough) };
  const series = new SeriesSelectors(monitored);
  const of = (how: string, name: string) => `${how}(${series.agent(name)})`;
  return {
    title: 'Members',
    panels: [
      stat({
        title: 'Master since',
        description: 'When the server became master, as observed by its agent.',
        width: 8,
        unit: 'dateTimeFromNow',
        queries: [{ expr: `${of('max', 'server_master_since_timestamp_seconds')} * 1000` }],
      }),
      stat({
        ...outOf('Servers up', servers, 2),
        width: 4,
        queries: [{ expr: of('sum', 'server_up') }],
      }),
      stat({
        ...outOf('Replicas in sync', servers - 1, 1),
        width: 4,
        queries: [{ expr: of('max', 'replicas_in_sync') }],
      }),
      stat({
        ...outOf('Sentinels', sentinels, Math.floor(sentinels / 2) + 1),
        width: 4,
        queries: [{ expr: of('max', 'sentinels_reachable') }],
      }),
      stat({
        title: 'Failovers, 24 h',
        width: 4,
        queries: [{ expr: `sum(increase(${series.agent('failovers_total')}[1d]))` }],
      }),
      states({
        title: 'Roles',
        description: 'Which server was master, and when.',
        width: 12,
        texts: { 0: 'replica or down', 1: 'master' },
        queries: by('pod', `max by (pod) (${series.agent('server_role', { role: 'master' })})`),
      }),
      table({
        title: 'Waiting processes',
        width: 12,
        unit: 's',
        queries: [{ expr: series.agent('waiting_seconds') }],
        columns: { pod: 'pod', process: 'process', reason: 'reason' },
        value: 'duration',
      }),
    ],
  };
}

function replication(monitored: MonitoredTopology): DashboardRow {
  const series = new SeriesSelectors(monitored);
  const rate = `max by (pod) (rate(${series.agent('server_offset_bytes')}[$__rate_interval]))`;
  const isMaster = `max by (pod) (${series.agent('server_role', { role: 'master' })}) == 1`;
  const legend = `${monitored.topology}-{{ordinal}}`;
  const perReplica = (name: string) => [{ expr: `max by (ordinal) (${series.agent(name)})`, legend }];
  return {
    title: 'Replication',
    panels: [
      graph({
        title: 'Replication lag in bytes',
        description: 'The bytes of the replication stream that each replica has not acknowledged yet.',
        width: 8,
        unit: 'bytes',
        queries: perReplica('replica_behind_bytes'),
      }),
      graph({
        title: 'Age of the oldest missing write',
        description: 'The resolution is one second, because replicas acknowledge once per second.',
        width: 8,
        unit: 's',
        queries: perReplica('replica_lag_seconds'),
      }),
      graph({
        title: 'Master write throughput',
        width: 8,
        unit: 'Bps',
        queries: by('pod', `${rate} and ${isMaster}`),
      }),
    ],
  };
}

function failovers(monitored: MonitoredTopology): DashboardRow {
  const series = new SeriesSelectors(monitored);
  return {
    title: 'Failover',
    panels: [
      graph({
        title: 'Master changes',
        description: 'Each failover or switchover raises the configuration epoch.',
        width: 6,
        unit: 'none',
        queries: [{ expr: `max(${series.agent('config_epoch')})`, legend: 'epoch' }],
      }),
      graph({
        title: 'Duration of the last failover or switchover',
        width: 6,
        unit: 's',
        queries: [
          { expr: `max by (pod) (${series.agent('last_failover_seconds')})`, legend: 'failover, by {{pod}}' },
          { expr: `max by (pod) (${series.agent('last_switchover_seconds')})`, legend: 'switchover, by {{pod}}' },
        ],
      }),
      table({
        title: 'Recent failovers',
        width: 6,
        unit: 'dateTimeFromNow',
        queries: [{ expr: `${series.agent('last_failover_timestamp_seconds')} * 1000` }],
        columns: { pod: 'reported by', reason: 'reason' },
        value: 'when',
      }),
      graph({
        title: 'Unresponsive servers',
        description: 'How often in the last hour a server did not reply for half a second or longer.',
        width: 6,
        unit: 'none',
        queries: by('pod', `max by (pod) (increase(${series.agent('server_unresponsive_total')}[1h]))`),
      }),
    ],
  };
}

function agents(monitored: MonitoredTopology): DashboardRow {
  const series = new SeriesSelectors(monitored);
  const left = `min by (pod) (${series.agent('volume_available_bytes')}) / min by (pod) (${series.agent('volume_size_bytes')})`;
  return {
    title: 'Agents and volumes',
    panels: [
      graph({
        title: 'Agent stall time',
        width: 8,
        unit: 'percentunit',
        queries: by('pod', `max by (pod) (rate(${series.agent('stalled_seconds_total')}[$__rate_interval]))`),
      }),
      graph({
        title: 'Agent memory',
        width: 8,
        unit: 'bytes',
        queries: by('pod', `max by (pod) (${series.agent('resident_memory_bytes')})`),
      }),
      ...(monitored.hasVolumes
        ? [
            graph({
              title: 'Free volume space',
              width: 8,
              unit: 'percentunit',
              queries: by('pod', left),
            }),
          ]
        : []),
    ],
  };
}

/** Returns the row with the age of the last backup and restore test. */
export function backupRows(monitored: MonitoredTopology): DashboardRow[] {
  const { topology, backup } = monitored;
  if (!backup) return [];
  const names = objectNames(topology);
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

/** Returns the row with the progress of a migration, or an empty list if the topology has no migration. */
export function moverRows(monitored: MonitoredTopology): DashboardRow[] {
  if (!monitored.hasMover) return [];
  const mover = (name: string) => new SeriesSelectors(monitored).other(`redis_sentinel_mover_${name}`);
  const over = (name: string) => ({ width: 6, queries: [{ expr: mover(name), legend: '{{pod}}' }] });
  const phase = stat({
    title: 'Phase',
    description:
      'Applications use the source until the phase is `moved`. If the phase is `waiting`, `cdkrs status` shows why.',
    width: 6,
    showsName: true,
    none: 'no mover',
    queries: [{ expr: `topk(1, ${mover('phase')} @ end())`, legend: '{{phase}}' }],
  });
  const panels = [
    phase,
    graph({ title: 'Keys copied', ...over('copied_keys') }),
    graph({ title: 'Bytes behind', unit: 'bytes', ...over('behind_bytes') }),
    graph({
      title: 'Keys behind',
      description: 'The number of keys that have changed and still have to be copied.',
      ...over('behind_keys'),
    }),
  ];
  return [{ title: 'Migration', panels }];
}

/** Returns the row for disaster recovery, or an empty list if the topology is not part of an active-standby pair. */
export function siteRows(monitored: MonitoredTopology): DashboardRow[] {
  if (!monitored.isSite) return [];
  const site = (name: string) => new SeriesSelectors(monitored).other(`redis_sentinel_site_${name}`);
  const over = (name: string, legend: string) => ({ width: 6, queries: [{ expr: `max(${site(name)})`, legend }] });
  const panels = [
    stat({
      title: 'Site state',
      description:
        'Normally `active` on the active site and `following` on the standby. For other states, run `cdkrs status`.',
      width: 6,
      showsName: true,
      none: 'no bridge',
      queries: [{ expr: `topk(1, ${site('state')})`, legend: '{{state}}' }],
    }),
    graph({
      title: 'Standby lag',
      description: 'A forced promotion loses at most this many seconds of writes.',
      unit: 's',
      ...over('lag_seconds', 'lag'),
    }),
    graph({ title: 'Other site reachable', ...over('peer_reachable', 'reachable') }),
    graph({
      title: 'Writer term',
      description: 'The writer term is a counter that rises each time a site is promoted.',
      ...over('term', 'term'),
    }),
  ];
  return [{ title: 'Disaster recovery', panels }];
}
