import { readFileSync } from 'node:fs';
import { Duration } from 'cdk8s';
import { describe, expect, it } from 'vitest';
import { ExternalRedis, Persistence, Profile, type RedisSentinelProps, Sentinels } from '../../../../src/index.js';
import { Clock } from '../../../../src/programs/agent/common/clock.js';
import { metrics } from '../../../../src/programs/agent/http/metrics.js';
import { Counters } from '../../../../src/programs/agent/report/counters.js';
import { event } from '../../../../src/programs/agent/state/events.js';
import { archiveMetrics } from '../../../../src/programs/backup/archive/serve.js';
import { metricsOf } from '../../../../src/programs/mover/attempt.js';
import { withAlertTable } from '../../../../tools/docs/alerts.js';
import { anchorsOf, read } from '../../../repository/docs/support/pages.js';
import { observedState } from '../../../support/agent/observed-state.js';
import { WORKLOAD } from '../../../support/agent/workload.js';
import { SCRAPED } from '../scraped.js';
import { synth } from '../synth.js';
import { alertsOf, dashboardOf, dashboardQueries, MONITORED, metricsIn } from './support/monitored-topology.js';

const RULES: RedisSentinelProps = { metrics: { rules: true } };
const namesOf = (props: RedisSentinelProps) => alertsOf(props).map(({ alert }) => alert.replace('RedisSentinel', ''));

/**
 * Returns the names of the metrics recorded from a real program. The first line of each file describes the recording.
 */
function recorded(program: string): string[] {
  const text = readFileSync(new URL(`recorded/${program}.txt`, import.meta.url), 'utf8');
  return text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
}

/** Returns the names of all metrics that the agent can export. */
function ofAgent(): string[] {
  const counters = new Counters();
  counters.role('master');
  counters.count(event('failover-completed', { reason: 'server-exited' }));
  const replica = { address: '10.0.0.1', offset: 1, lagMs: 0, online: true };
  const { observed, memory } = observedState({
    info: { replicas: [replica] },
    memory: { switchover: { lastMs: 1 }, failover: { lastCrashMs: 1 } },
  });
  const waiting = new Map([['server', { reason: 'r', since: 0 }]]);
  const volume = { size: 2, available: 1 };
  const certificate = { why: 'in use', expires: '2027-01-01T00:00:00.000Z', days: 80 };
  const clock = new Clock();
  const memoryLimit = { limit: 1, planned: 1, isLowered: false };
  const facts = { certificate, clockAheadMs: 1, memoryLimit, volume, workload: WORKLOAD };
  const input = { observed, memory, decision: undefined, counters, clock, facts, waiting, now: observed.now };
  return [...metrics(input).matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name ?? '');
}

/** Returns the names of the relay's metrics. It reads the source, because a relay starts only beside a server. */
function ofRelay(): string[] {
  const source = ['start-relay', 'report'].map((file) => read(`src/programs/gateway/${file}.ts`)).join();
  const names = [...source.matchAll(/'(relay_\w+)'/g)].map(([, name]) => `redis_sentinel_gateway_${name}`);
  return names.flatMap((name) => (name.endsWith('_seconds') ? [name, `${name}_bucket`, `${name}_count`] : name));
}

const KNOWN = new Set([
  'up',
  ...ofAgent(),
  ...ofRelay(),
  ...(archiveMetrics({}).match(/^\w+/gm) ?? []),
  ...['redis_exporter', 'haproxy', 'kube-state-metrics'].flatMap((program) => recorded(program)),
]);
/** Matches a label selector for this topology or its CronJobs. kube-state-metrics has no topology label. */
const OWN = /^\{namespace="shop", (topology="cache"|cronjob="cache-(backup|restore-test)"\})/;

describe('each alert', () => {
  const alerts = alertsOf();

  it.each(alerts.map((alert) => [alert.alert, alert] as const))('%s queries only metrics that exist', (_, { expr }) => {
    expect(metricsIn(expr).length).toBeGreaterThan(0);
    expect(metricsIn(expr).filter((name) => !KNOWN.has(name))).toEqual([]);
  });

  it.each(alerts.map((alert) => [alert.alert, alert] as const))('%s selects only this topology', (_, { expr }) => {
    const selectors = expr.match(/\{[^}]*\}/g) ?? [];
    expect(selectors.filter((each) => !OWN.test(each))).toEqual([]);
    expect(selectors).toHaveLength(metricsIn(expr).length);
  });

  it.each(alerts.map((alert) => [alert.alert, alert] as const))(
    '%s includes the text of its runbook',
    (_, { alert, annotations: { runbook = '', runbook_url: url } }) => {
      expect(anchorsOf('docs/runbooks.md')).toContain(alert.toLowerCase());
      const [first = ''] = runbook.split(/[.:`\n]/, 1);
      expect(first.length).toBeGreaterThan(10);
      expect(read('docs/runbooks.md').split(`### ${alert}\n`)[1]?.trimStart()).toMatch(new RegExp(`^${first}`));
      // Markdown links do not work in an alert, Prometheus interprets braces, and commands must be ready to copy.
      expect(runbook).not.toMatch(/\]\(|\{\{|^#|production/m);
      expect(url).toBeUndefined();
    },
  );

  it.each(alerts.map((alert) => [alert.alert, alert] as const))(
    '%s has a severity, summary and description',
    (_, alert) => {
      expect(['critical', 'warning', 'info']).toContain(alert.labels.severity);
      expect(alert.annotations.summary).toMatch(
        /^Redis \{\{ \$labels\.namespace \}\}\/\{\{ \$labels\.(pod|topology) \}\} \w/,
      );
      expect(alert.annotations.description).toMatch(/^[A-Z].*(\.|\}\})$/);
    },
  );

  it('has a unique name', () => {
    expect(new Set(alerts.map(({ alert }) => alert)).size).toBe(alerts.length);
  });
});

it('the metrics page lists every alert (`npm run docs` updates the table)', () => {
  const page = read('docs/metrics.md');
  expect(withAlertTable(page)).toBe(page);
  for (const { alert } of alertsOf()) expect(page).toContain(`(runbooks.md#${alert.toLowerCase()})`);
});

describe('alerts are omitted', () => {
  it.each<[string, RedisSentinelProps, RedisSentinelProps, string[]]>([
    [
      'for exporter metrics without an exporter',
      MONITORED,
      { ...MONITORED, metrics: { rules: true } },
      ['ExportersMissing'],
    ],
    ['for proxies without proxies', MONITORED, { ...MONITORED, access: {} }, ['ProxyWithoutMaster']],
    [
      'for backups without backups',
      MONITORED,
      { ...MONITORED, backup: undefined },
      ['BackupTooOld', 'RestoreTestTooOld', 'ArchiveFailing'],
    ],
    [
      'for restore tests if they are disabled',
      MONITORED,
      { ...MONITORED, backup: { schedule: '@daily', to: 's3:bucket', continuous: true, restoreTest: 'never' } },
      ['RestoreTestTooOld'],
    ],
    [
      'for volumes without persistence',
      { ...RULES, profile: Profile.ASYNC },
      { ...RULES, profile: Profile.ASYNC, persistence: Persistence.none() },
      [
        'VolumeFull',
        'DiskFailed',
        'AppendOnlyFails',
        'SlowDisk',
        'VolumeFilling',
        'OldDataKept',
        'HardLinksUnsupported',
        'DataFileIgnored',
      ],
    ],
    [
      'for memory with an eviction policy',
      MONITORED,
      { ...MONITORED, maxmemoryPolicy: 'allkeys-lru' },
      ['MemoryNearLimit'],
    ],
    [
      'for snapshots without snapshots',
      MONITORED,
      { ...MONITORED, persistence: Persistence.appendOnly() },
      ['SnapshotsFail'],
    ],
  ])('%s', (_, whole, fewer, missing) => {
    const left = namesOf(fewer);
    expect(namesOf(whole).filter((name) => !left.includes(name))).toEqual(missing);
  });
});

describe('the PrometheusRule', () => {
  it("has the given labels and the topology's labels", () => {
    const rules = { labels: { release: 'prometheus' } };
    const { metadata, apiVersion } = synth({ labels: { team: 'shop' }, metrics: { rules } }).one('PrometheusRule');
    expect(apiVersion).toBe('monitoring.coreos.com/v1');
    expect(metadata.labels).toMatchObject({ release: 'prometheus', team: 'shop' });
  });

  it('links to the runbooks at a custom URL', () => {
    const [alert] = alertsOf({ metrics: { rules: { runbooks: 'https://wiki.example/r' } } });
    expect(alert?.annotations).toMatchObject({ runbook_url: 'https://wiki.example/r#redissentinelnomaster' });
    expect(alert?.annotations.runbook).toContain('Manual promotion');
  });

  it('counts agents of separate Sentinels too', () => {
    const props = { ...RULES, profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 5 }) };
    const exprOf = (name: string) => alertsOf(props).find(({ alert }) => alert === `RedisSentinel${name}`)?.expr;
    expect(exprOf('AgentsMissing')).toContain('< 8 or');
    expect(exprOf('SentinelsMissing')).toContain('< 5');
    expect(exprOf('NoSentinelMajority')).toContain('< 3');
  });

  it.each([
    [30, 3, '2m', '2m', '5m', '15m'],
    [15, 3, '2m', '2m', '5m', '15m'],
    [120, 3, '6m30s', '6m', '6m', '15m'],
    [30, 60, '3m30s', '2m', '5m', '15m'],
  ])('waits for at least three scrapes: interval %s s, downAfter %s s', (interval, downAfter, ...times) => {
    const props: RedisSentinelProps = {
      ...MONITORED,
      failover: { downAfter: Duration.seconds(downAfter) },
      network: SCRAPED,
      metrics: { rules: true, monitor: { interval: Duration.seconds(interval) } },
    };
    const timeOf = (name: string) => alertsOf(props).find(({ alert }) => alert === `RedisSentinel${name}`)?.for;
    expect(['NoMaster', 'WritesRefused', 'ReplicaOutOfSync', 'AgentsMissing'].map(timeOf)).toEqual(times);
  });

  it('is not created by default', () => {
    expect(synth({ network: SCRAPED, metrics: { monitor: {} } }).all('PrometheusRule')).toEqual([]);
  });

  it('rejects a runbook URL with an anchor', () => {
    const runbooks = 'https://wiki.example/r#top';
    expect(() => synth({ metrics: { rules: { runbooks } } })).toThrow(/'runbooks' must be a URL without an anchor/);
  });
});

describe('the dashboard', () => {
  const board = dashboardOf();

  it('queries only metrics that exist, and only for this topology', () => {
    const queries = dashboardQueries();
    expect(queries.length).toBeGreaterThan(30);
    for (const expr of queries) {
      expect(
        metricsIn(expr).filter((name) => !KNOWN.has(name)),
        expr,
      ).toEqual([]);
      for (const each of expr.match(/\{[^}]*\}/g) ?? []) expect(each).toMatch(OWN);
    }
  });

  it("uses only the agents' and gateways' metrics if there is no exporter", () => {
    const props: RedisSentinelProps = { ...MONITORED, backup: undefined, metrics: { dashboard: true } };
    const names = dashboardQueries(props).flatMap(metricsIn);
    expect(names.length).toBeGreaterThan(15);
    expect(names.filter((name) => !/^redis_sentinel_(agent|gateway)_/.test(name))).toEqual([]);
  });

  it('shows every metric of the mover during a migration', () => {
    const told = metricsOf({ phase: 'copying', text: '', behind: 0, keysBehind: 0, keys: 0 }).match(
      /(?<=^# TYPE )\S+/gm,
    );
    const asked = dashboardQueries({ ...MONITORED, migrateFrom: ExternalRedis.server('old') }).flatMap(metricsIn);
    expect(asked.filter((name) => !KNOWN.has(name)).sort()).toEqual(told?.sort());
  });

  it('has panels that do not overlap or exceed the grid width', () => {
    const taken = new Set<string>();
    for (const { gridPos: at } of board.panels) {
      expect(at.x + at.w).toBeLessThanOrEqual(24);
      for (let x = at.x; x < at.x + at.w; x++) {
        for (let y = at.y; y < at.y + at.h; y++) {
          expect(taken).not.toContain(`${x}/${y}`);
          taken.add(`${x}/${y}`);
        }
      }
    }
    const ids = board.panels.map(({ id }: { id: number }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('has a unique UID per topology, and the Grafana discovery label', () => {
    const { metadata } = synth(MONITORED).one('ConfigMap', 'cache-dashboard');
    expect(metadata.labels.grafana_dashboard).toBe('1');
    expect(dashboardOf({ ...MONITORED, namespace: 'search' }).uid).not.toBe(board.uid);
    expect(board.uid.length).toBeLessThanOrEqual(40);
  });

  it('has a namespace variable if the namespace is unknown', () => {
    const names = ({ templating }: typeof board) => templating.list.map(({ name }: { name: string }) => name);
    expect(names(board)).toEqual(['datasource']);
    expect(names(dashboardOf({ ...MONITORED, namespace: undefined }))).toEqual(['datasource', 'namespace']);
  });

  it('has the given labels and annotations', () => {
    const dashboard = { labels: { grafana_dashboard: 'yes' }, annotations: { grafana_folder: 'Redis' } };
    const { metadata } = synth({ annotations: { contact: 'a' }, metrics: { dashboard } }).one(
      'ConfigMap',
      'cache-dashboard',
    );
    expect(metadata.labels.grafana_dashboard).toBe('yes');
    expect(metadata.annotations).toMatchObject({ contact: 'a', grafana_folder: 'Redis' });
  });
});
