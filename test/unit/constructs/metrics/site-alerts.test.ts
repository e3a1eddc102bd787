import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { BridgeStatus } from '../../../../src/contract/site.js';
import { metricsOf } from '../../../../src/programs/bridge/bridge.js';
import { siteStatus } from '../../programs/bridge/status.js';
import { alertsOf, dashboardQueries, groupsOf, MONITORED, metricsIn } from './support/monitored-topology.js';
import { programOf } from './support/programs.js';

const PROMTOOL = programOf('promtool');
const SITE = { ...MONITORED, allowPlainText: true, standbyOf: { server: 'west' } };
const [east, west] = [siteStatus('east'), siteStatus('west')];
const STANDBY: BridgeStatus = { version: 1, state: 'following', text: '', site: west, peer: east, lagSeconds: 1 };

const CASES: [string, Partial<BridgeStatus> | undefined, string[]][] = [
  ['a standby in sync', {}, []],
  ['an active site', { state: 'active', site: east, lagSeconds: undefined }, []],
  ['a slow standby', { lagSeconds: 61 }, ['StandbyLagging']],
  ['a standby that has never been in sync', { state: 'syncing', lagSeconds: undefined }, ['StandbyLagging']],
  [
    'a cut link',
    { state: 'disconnected', peer: undefined, lagSeconds: 600 },
    ['StandbyLagging', 'OtherSiteUnreachable'],
  ],
  ['a bridge that is down', undefined, ['OtherSiteUnreachable']],
  ['split brain', { state: 'split-brain', site: east, lagSeconds: undefined }, ['SiteNeedsDecision']],
];

/** The bridge's real metrics as constant series, and one metric of an agent. */
function seriesOf(status: Partial<BridgeStatus> | undefined) {
  const text = `redis_sentinel_agent_build_info 1\n${status ? metricsOf({ ...STANDBY, ...status }) : ''}`;
  return [...text.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)].map(([, name, labels = '', value]) => ({
    series: `${name}{namespace="shop",topology="cache",${labels}}`,
    values: `${value}+0x10`,
  }));
}

it.runIf(PROMTOOL)('each alert of a site fires for its own faults only', () => {
  const folder = mkdtempSync(join(tmpdir(), 'site-alerts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const groups = groupsOf(SITE).filter(({ name }) => name.endsWith('.sites'));
  const tests = CASES.map(([name, status, alerts]) => ({
    name,
    interval: '1m',
    input_series: seriesOf(status),
    promql_expr_test: [
      {
        expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
        eval_time: '10m',
        exp_samples: alerts.map((alert) => ({ labels: `{alertname="RedisSentinel${alert}"}`, value: 1 })),
      },
    ],
  }));
  writeFileSync(join(folder, 'rules.yaml'), JSON.stringify({ groups }));
  writeFileSync(
    join(folder, 'test.yaml'),
    JSON.stringify({ rule_files: ['rules.yaml'], evaluation_interval: '1m', tests }),
  );
  const { status, stdout, stderr } = spawnSync(PROMTOOL as string, ['test', 'rules', join(folder, 'test.yaml')]);
  expect(status, `${stdout}${stderr}`).toBe(0);
});

it('a site has runbooks for its alerts, and no alert for being read-only', () => {
  const alerts = alertsOf(SITE);
  expect(alerts.filter(({ annotations }) => !annotations.runbook)).toEqual([]);
  expect(alerts.map(({ alert }) => alert)).not.toContain('RedisSentinelReceiving');
});

it('the dashboard of a site shows metrics that the bridge has', () => {
  const shown = dashboardQueries(SITE)
    .flatMap(metricsIn)
    .filter((name) => name.startsWith('redis_sentinel_site_'));
  expect(shown).toContain('redis_sentinel_site_lag_seconds');
  expect(shown.filter((name) => !metricsOf(STANDBY).includes(`# TYPE ${name} `))).toEqual([]);
});
