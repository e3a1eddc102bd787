// @module-tag slow
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Alert } from '../../../../src/constructs/metrics/rules/alert.js';
import { History, MINUTES, STEP_SECONDS } from './support/history.js';
import { alertsOf, groupsOf, MONITORED, sharedGroups } from './support/monitored-topology.js';
import { programOf } from './support/programs.js';

const PROMTOOL = programOf('promtool');
const AGENT = 'redis_sentinel_agent_';
/** Every fault starts at minute 20. */
const FAULT = { from: 20 };

/** The number of firing alerts, by name without the `RedisSentinel` prefix. */
type Firing = Readonly<Record<string, number>>;

interface Case {
  readonly what: string;
  readonly history: History;
  /** The alerts that fire at given minutes. None may fire one step before the first entry. */
  readonly fires: readonly (readonly [at: number, firing: Firing])[];
}

const history = () => new History();
const agents = (name: string, where: Readonly<Record<string, string>>, value: Parameters<History['set']>[3]) =>
  history().set(AGENT + name, { topology: 'cache', ...where }, FAULT, value);
const exporters = (name: string, pod: string, value: number) =>
  history().set(`redis_${name}`, { pod, endpoint: 'redis' }, FAULT, value);

const cronJobs = (name: string, lastSuccess: number | 'gone') =>
  history().set('kube_cronjob_status_last_successful_time', { cronjob: `cache-${name}` }, { from: 0 }, lastSuccess);

/** The minutes for which each condition is true before its alert fires. */
const CONDITION_DELAYS = {
  VolumeNotWritable: 1.5,
  VolumeTooNew: 1.5,
  VolumeShared: 1.5,
  LauncherUnreachable: 1.5,
  HelloIgnored: 1.5,
  VolumeFull: 1.5,
  DiskFailed: 1.5,
  ResidentMemoryHigh: 2,
  MemoryFull: 1.5,
  ClientLimitReached: 1.5,
  AppendOnlyFails: 2,
  SnapshotsFail: 2,
  WritesRefused: 2,
  ReplicaLagging: 5,
  CommandRejected: 5,
  AgentsUnreachable: 5,
  FailoverImpossible: 15,
  UserChanged: 1.5,
  ClientsDisconnected: 0,
  MemoryLimitLowered: 1.5,
  SettingNotRestored: 1.5,
  ClockSkew: 10,
  ClockStepped: 0,
  SlowDisk: 5,
  CertificateExpiring: 5,
  CertificateIgnored: 5,
  MemoryNearLimit: 10,
  ClientsNearLimit: 5,
  VolumeFilling: 15,
  OldDataKept: 30,
  HardLinksUnsupported: 5,
  DataFileIgnored: 5,
  SettingChanged: 0,
  ConfigurationDrift: 30,
};

/** Faults, each with the alerts that it must trigger and no others. */
const FAULTS: readonly Case[] = [
  ...Object.entries(CONDITION_DELAYS).map(
    ([type, minutes]): Case => ({
      what: `the condition ${type} is true`,
      history: agents('condition', { pod: 'cache-0', type }, 1),
      fires: [[FAULT.from + minutes, { [type]: 1 }]],
    }),
  ),
  {
    what: 'no server is master',
    history: agents('server_role', { role: 'master' }, 0),
    fires: [[22, { NoMaster: 1 }]],
  },
  {
    what: 'a topology keeps receiving data, without a master, links or Sentinels',
    history: receiving(),
    fires: [[35, { Receiving: 1 }]],
  },
  {
    what: 'a load fails',
    history: agents('load_failed', {}, 1),
    fires: [[21.5, { LoadFailed: 1 }]],
  },
  {
    what: 'no server is master, and one member has missed the promotion',
    history: agents('server_role', { role: 'master' }, 0).set(
      `${AGENT}phase`,
      { pod: 'cache-2', phase: 'receiving' },
      FAULT,
      1,
    ),
    fires: [[22, { NoMaster: 1 }]],
  },
  {
    what: 'two servers are master',
    history: agents('server_role', { role: 'master', pod: 'cache-1' }, 1),
    fires: [[22, { SeveralMasters: 1 }]],
  },
  {
    what: 'an agent has performed a failover',
    history: agents('failovers_total', { pod: 'cache-1' }, 1),
    fires: [
      [20, { FailedOver: 1 }],
      [34, { FailedOver: 1 }],
      [36, {}],
    ],
  },
  {
    what: 'a server does not reply',
    history: agents('server_up', { pod: 'cache-2' }, 0),
    fires: [[25, { ServerDown: 1 }]],
  },
  {
    what: 'a replica has no link',
    history: agents('server_link_up', { pod: 'cache-2' }, 0),
    fires: [[25, { ReplicaOutOfSync: 1 }]],
  },
  {
    what: 'a master writes 4 MiB/s, which fills its backlog in under a minute',
    history: agents('server_offset_bytes', { pod: 'cache-0' }, (minutes) => 1e9 + minutes * 60 * 4 * 2 ** 20),
    fires: [
      [34, {}],
      [40, { BacklogTooSmall: 1 }],
    ],
  },
  {
    what: 'one of three Sentinels replies',
    history: agents('sentinels_reachable', {}, 1).set(`${AGENT}sentinels_agreeing`, {}, FAULT, 1),
    fires: [
      [22, { NoSentinelMajority: 1 }],
      [35, { NoSentinelMajority: 1, SentinelsMissing: 1 }],
    ],
  },
  {
    what: 'two of three Sentinels reply',
    history: agents('sentinels_reachable', {}, 2).set(`${AGENT}sentinels_agreeing`, {}, FAULT, 2),
    fires: [[35, { SentinelsMissing: 1 }]],
  },
  {
    what: 'a Sentinel reports another master',
    history: agents('sentinels_agreeing', {}, 2),
    fires: [[25, { SentinelsDisagree: 1 }]],
  },
  {
    what: 'a server keeps waiting, for changing reasons',
    history: waiting(),
    fires: [[25.5, { Waiting: 1 }]],
  },
  {
    what: 'an agent is stalled 20% of the time',
    history: agents('stalled_seconds_total', { pod: 'cache-1' }, (minutes) => 1 + minutes * 12),
    fires: [
      [30, {}],
      [35, { AgentStalls: 1 }],
    ],
  },
  {
    what: 'a pod is gone',
    history: history().unread({ pod: 'cache-2', endpoint: 'agent' }, FAULT),
    fires: [[35, { AgentsMissing: 1 }]],
  },
  {
    what: 'no metrics are scraped',
    history: history().unread({ topology: 'cache' }, FAULT),
    fires: [[35, { AgentsMissing: 1, ExportersMissing: 1 }]],
  },
  {
    what: 'an exporter cannot reach its server',
    history: exporters('up', 'cache-2', 0),
    fires: [[35, { ExportersMissing: 1 }]],
  },
  {
    what: 'a proxy has no master',
    history: history().set('haproxy_backend_active_servers', { pod: 'cache-proxy-abc' }, FAULT, 0),
    fires: [[22, { ProxyWithoutMaster: 1 }]],
  },
  {
    what: 'no backup has succeeded for a day and two hours',
    history: cronJobs('backup', -26 * 3600 + FAULT.from * 60),
    fires: [[35.5, { BackupTooOld: 1 }]],
  },
  {
    what: 'the archiver cannot reach the bucket',
    history: history().set('redis_sentinel_archive_healthy', {}, FAULT, 0),
    fires: [[25, { ArchiveFailing: 1 }]],
  },
  {
    what: 'the archiver is down',
    history: history().unread({ endpoint: 'archive' }, FAULT),
    fires: [[25, { ArchiveFailing: 1 }]],
  },
  {
    what: 'no backup has ever succeeded',
    history: cronJobs('backup', 'gone').set(
      'kube_cronjob_created',
      { cronjob: 'cache-backup' },
      { from: 0 },
      -26 * 3600 + FAULT.from * 60,
    ),
    fires: [[35.5, { BackupTooOld: 1 }]],
  },
  {
    what: 'the metrics of the backup CronJob are missing',
    history: history().unread({ cronjob: 'cache-backup' }, FAULT),
    fires: [[35, { BackupTooOld: 1 }]],
  },
  {
    what: 'no restore was tested for a week and two hours',
    history: cronJobs('restore-test', -(7 * 24 + 2) * 3600 + FAULT.from * 60),
    fires: [[35.5, { RestoreTestTooOld: 1 }]],
  },
];

function receiving(): History {
  const all = agents('phase', { phase: 'receiving' }, 1)
    .set(`${AGENT}phase`, { phase: 'active' }, FAULT, 0)
    .set(`${AGENT}server_role`, { role: 'master' }, FAULT, 0)
    .set('haproxy_backend_active_servers', {}, FAULT, 0);
  for (const name of ['server_link_up', 'sentinels_reachable', 'sentinels_agreeing'])
    all.set(AGENT + name, {}, FAULT, 0);
  return all;
}

/** A server that waits from minute 20 on, and whose reason changes at minute 24. */
function waiting(): History {
  const labels = { namespace: 'shop', topology: 'cache', pod: 'cache-2', process: 'server' };
  const all = history();
  for (const [reason, { from, to }] of [
    ['2 of 3 answer', { from: 20, to: 24 }],
    ['nobody has data', { from: 24, to: MINUTES }],
  ] as const) {
    for (const [name, value] of [
      ['waiting', 1],
      ['waiting_seconds', (step: number) => step * STEP_SECONDS - FAULT.from * 60],
    ] as const) {
      all.add(AGENT + name, { ...labels, reason }, value);
      all.set(AGENT + name, { reason }, { from: 0, to: from }, 'gone');
      if (to < MINUTES) all.set(AGENT + name, { reason }, { from: to, to: to + 0.5 }, 'stale');
      if (to < MINUTES) all.set(AGENT + name, { reason }, { from: to + 0.5 }, 'gone');
    }
  }
  return all;
}

/** Normal events that must not trigger any alert. */
const HEALTHY: Readonly<Record<string, History>> = {
  'nothing happens': history(),
  'one scrape of a pod fails': history().unread({ pod: 'cache-0' }, { from: 20, to: 20.5 }),
  'a switchover whose two servers are scraped 30 seconds apart': history().switchOver(20, 'cache-0', 'cache-1'),
  'a rolling update in which each pod is down for two minutes': rolled(),
  'a node is drained, and its pod comes back after four minutes': history().unread(
    { pod: 'cache-1' },
    { from: 20, to: 24 },
  ),
  'a full sync takes four minutes': history()
    .set(`${AGENT}server_link_up`, { pod: 'cache-1' }, { from: 20, to: 24 }, 0)
    .set(`${AGENT}server_offset_bytes`, { pod: 'cache-1' }, { from: 24 }, 50e9),
  'a burst of writes lasts for ten minutes': history().set(
    `${AGENT}server_offset_bytes`,
    { pod: 'cache-0' },
    { from: 20, to: 30 },
    (minutes) => 1e9 + minutes * 60 * 4 * 2 ** 20,
  ),
  'a rewrite takes most of the volume for five minutes': history().set(
    `${AGENT}condition`,
    { type: 'VolumeFilling' },
    { from: 20, to: 25 },
    1,
  ),
  'another topology in the namespace has no master': besides('shop', 'other'),
  'a topology of the same name in another namespace has no master': besides('search', 'cache'),
};

/** A rolling update: the replicas first, then a switchover and the former master. */
function rolled(): History {
  const all = history();
  for (const [place, pod] of ['cache-2', 'cache-1'].entries()) {
    const from = 10 + place * 3;
    all.unread({ pod }, { from, to: from + 2 });
    all.set(`${AGENT}sentinels_reachable`, {}, { from, to: from + 2 }, 2);
    all.set(`${AGENT}sentinels_agreeing`, {}, { from, to: from + 2 }, 2);
  }
  return all.switchOver(16, 'cache-0', 'cache-1').unread({ pod: 'cache-0' }, { from: 16, to: 18 });
}

function besides(namespace: string, topology: string): History {
  return history()
    .topology(namespace, topology)
    .set(`${AGENT}server_role`, { namespace, topology, role: 'master' }, FAULT, 0);
}

describe.runIf(PROMTOOL)('in promtool', () => {
  const folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-alerts-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  beforeAll(() => writeFileSync(join(folder, 'rules.yaml'), JSON.stringify({ groups: groupsOf() })));

  /** Runs promtool's unit tests. Returns its output if they fail, or an empty string. */
  function verdict(...tests: readonly object[]): string {
    return verdictOn('rules.yaml', tests);
  }

  function verdictOn(rules: string, tests: readonly object[]): string {
    const file = join(folder, 'test.yaml');
    const interval = `${STEP_SECONDS}s`;
    const units = tests.map((test) => ({ interval, ...test }));
    // JSON is valid YAML, and much faster to write.
    writeFileSync(file, JSON.stringify({ rule_files: [rules], evaluation_interval: interval, tests: units }));
    // Without these settings, promtool spends a fifth of its time on garbage collection.
    const env = { ...process.env, GOGC: '800', GOMAXPROCS: '1' };
    const { status, stdout, stderr } = spawnSync(PROMTOOL as string, ['test', 'rules', file], {
      encoding: 'utf8',
      env,
    });
    return status === 0 ? '' : stdout + stderr;
  }

  /** Expects exactly these alerts at minute `at`. The PromQL comment identifies the case in promtool's output. */
  const firing = (of: string, at: number, alerts: Firing) => ({
    expr: `count by (alertname) (ALERTS{alertstate="firing"}) # ${of}`,
    eval_time: `${at * 60}s`,
    exp_samples: Object.entries(alerts).map(([name, value]) => ({
      labels: `{alertname="RedisSentinel${name}"}`,
      value,
    })),
  });
  const silent = (of: string) => ({
    expr: `count_over_time(ALERTS{alertstate="firing"}[${MINUTES}m]) # ${of}`,
    eval_time: `${MINUTES}m`,
    exp_samples: [],
  });
  const faultTest = ({ what, history, fires }: Case) => ({
    input_series: history.inputSeries,
    promql_expr_test: [
      firing(what, (fires[0]?.[0] ?? 0) - STEP_SECONDS / 60, {}),
      ...fires.map(([at, alerts]) => firing(what, at, alerts)),
    ],
  });
  const healthyTest = ([what, history]: readonly [string, History]) => ({
    input_series: history.inputSeries,
    promql_expr_test: [silent(what)],
  });

  it('the rules are valid', () => {
    const told = execFileSync(PROMTOOL as string, ['check', 'rules', join(folder, 'rules.yaml')], { encoding: 'utf8' });
    expect(told).toContain(`${alertsOf().length} rules found`);
  });

  // promtool is slow to start, so all cases share one run.
  describe('each alert fires for its fault, and not earlier', () => {
    let told = '';
    beforeAll(() => {
      told = verdict(...FAULTS.map(faultTest));
    });
    it.each(FAULTS.map(({ what }) => what))('%s', (what) => expect(told).not.toContain(`# ${what}"`));
    it('promtool reports no other failures', () => expect(told).toBe(''));
  });

  describe('no alert fires in normal operation', () => {
    let told = '';
    beforeAll(() => {
      told = verdict(...Object.entries(HEALTHY).map(healthyTest));
    });
    it.each(Object.keys(HEALTHY))('%s', (what) => expect(told).not.toContain(`# ${what}"`));
    it('promtool reports no other failures', () => expect(told).toBe(''));
  });

  it("the shared rules apply each topology's own thresholds, and ignore a topology that does not use them", () => {
    const groups = sharedGroups({ namespace: 'five', servers: 5 });
    writeFileSync(join(folder, 'two.yaml'), JSON.stringify({ groups }));
    const { inputSeries } = history()
      .topology('five', 'cache')
      .topology('other', 'cache')
      .set(`${AGENT}server_up`, { namespace: 'other' }, FAULT, 0);
    const missing = { AgentsMissing: 1, ExportersMissing: 1, SentinelsMissing: 1 };
    const labels = { namespace: 'five', topology: 'cache', severity: 'warning' };
    const { annotations } = alertsOf({ ...MONITORED, servers: 5 }).find(({ alert }) =>
      alert.endsWith('SentinelsMissing'),
    ) as Alert;
    const exp_annotations = { ...annotations, summary: 'Redis five/cache has 3 of 5 Sentinels reachable' };
    const alert_rule_test = [
      {
        eval_time: '30m',
        alertname: 'RedisSentinelSentinelsMissing',
        exp_alerts: [{ exp_labels: labels, exp_annotations }],
      },
    ];
    const test = { input_series: inputSeries, promql_expr_test: [firing('two', 30, missing)], alert_rule_test };
    expect(verdictOn('two.yaml', [test])).toBe('');
  });

  it('the test detects both an unexpected alert and a missing alert', () => {
    const { inputSeries } = agents('condition', { pod: 'cache-0', type: 'WritesRefused' }, 1);
    const [ever, never] = [silent('one'), firing('another', 21, { WritesRefused: 1 })];
    const told = verdict({ input_series: inputSeries, promql_expr_test: [ever, never] });
    expect(told).toMatch(/# one".*\n.*exp: nil\n.*got: .*RedisSentinelWritesRefused/);
    expect(told).toMatch(/# another".*\n.*exp: .*RedisSentinelWritesRefused.*\n.*got: nil/);
  });

  it('the Waiting alert includes the reason', () => {
    const alert = alertsOf().find(({ alert }) => alert === 'RedisSentinelWaiting');
    const expected = {
      exp_labels: { severity: 'warning', namespace: 'shop', topology: 'cache', pod: 'cache-2', process: 'server' },
      exp_annotations: {
        ...alert?.annotations,
        summary: 'Redis shop/cache-2 has a process (server) that has been waiting for 5m 30s',
        description: 'A server, Sentinel or agent has been waiting for more than five minutes. Reason: nobody has data',
      },
    };
    const rule = { eval_time: '25m30s', alertname: 'RedisSentinelWaiting', exp_alerts: [expected] };
    expect(verdict({ input_series: waiting().inputSeries, alert_rule_test: [rule] })).toBe('');
  });
});

it('every alert has a test case', () => {
  const tried = new Set(FAULTS.flatMap(({ fires }) => fires.flatMap(([, firing]) => Object.keys(firing))));
  expect(alertsOf().map(({ alert }) => alert)).toEqual(
    expect.arrayContaining([...tried].map((name) => `RedisSentinel${name}`)),
  );
  // gateway-alerts.test.ts has the cases of these two.
  expect(tried.size + ['GatewayDown', 'RelayCannotConfirm'].length).toBe(alertsOf().length);
});
