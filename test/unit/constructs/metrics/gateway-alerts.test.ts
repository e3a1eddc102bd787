import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Profile } from '../../../../src/index.js';
import { groupsOf, MONITORED } from './support/monitored-topology.js';
import { programOf } from './support/programs.js';

const PROMTOOL = programOf('promtool');

const STEADY = '1 1 1 1 1 1 1';
const RISING = '1 2 3 4 5 6 7';

/** The values of a healthy master's series in seven scrapes. */
const HEALTHY = {
  gateway: STEADY,
  agent: STEADY,
  master: STEADY,
  confirmed: RISING,
  unconfirmed: STEADY,
  unavailable: STEADY,
  waited: '0 0 0 0 0 0 0',
};

const SERIES: Record<keyof typeof HEALTHY, string> = {
  gateway: 'up{endpoint="gateway"',
  agent: 'up{endpoint="agent"',
  master: 'redis_sentinel_agent_server_role{role="master"',
  confirmed: 'redis_sentinel_gateway_relay_confirmation_seconds_count{endpoint="gateway"',
  waited: 'redis_sentinel_gateway_relay_unconfirmed_seconds{endpoint="gateway"',
  unconfirmed: 'redis_sentinel_gateway_relay_closed_connections_total{reason="unconfirmed"',
  unavailable: 'redis_sentinel_gateway_relay_closed_connections_total{reason="server-unavailable"',
};

/** The series that differ from `HEALTHY`, and the alert that fires at the last scrape. */
const CASES: readonly (readonly [string, Partial<typeof HEALTHY>, string?])[] = [
  ['a healthy pod', {}],
  ['a gateway that stays down', { gateway: '1 0 0 0 0 0 0' }, 'GatewayDown'],
  ['a gateway that is restarting', { gateway: '1 1 1 1 1 1 0' }],
  ['a pod that is down', { gateway: '1 0 0 0 0 0 0', agent: '1 0 0 0 0 0 0' }],
  ['replicas that do not confirm', { confirmed: STEADY, unconfirmed: RISING }, 'RelayCannotConfirm'],
  ['a relay that cannot log in', { confirmed: STEADY, unavailable: RISING }, 'RelayCannotConfirm'],
  ['replies that keep waiting', { confirmed: STEADY, waited: '0 50 110 170 230 290 350' }, 'RelayCannotConfirm'],
  ['slow confirmations', { waited: '2 2 2 2 2 2 2' }],
  ['an idle master', { confirmed: STEADY }],
  ['one failure on an idle master', { confirmed: STEADY, unconfirmed: '1 1 1 1 2 2 2' }],
  ['failures between confirmations', { unconfirmed: RISING }],
  ['a replica in a full sync', { master: '0 0 0 0 0 0 0', confirmed: STEADY, unavailable: RISING }],
];

it.runIf(PROMTOOL)('fires only if a gateway stays down, or the relay of a master confirms nothing', () => {
  const folder = mkdtempSync(join(tmpdir(), 'gateway-alerts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const groups = groupsOf({ ...MONITORED, profile: Profile.DURABLE }).filter(({ name }) => name.endsWith('.gateways'));
  const tests = CASES.map(([name, scrapes, alert]) => ({
    name,
    interval: '1m',
    input_series: Object.entries({ ...HEALTHY, ...scrapes }).map(([key, values]) => ({
      series: `${SERIES[key as keyof typeof SERIES]},namespace="shop",topology="cache",pod="cache-0"}`,
      values,
    })),
    promql_expr_test: [
      {
        expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
        eval_time: '6m',
        exp_samples: alert ? [{ labels: `{alertname="RedisSentinel${alert}"}`, value: 1 }] : [],
      },
    ],
  }));
  writeFileSync(join(folder, 'rules.yaml'), JSON.stringify({ groups }));
  writeFileSync(join(folder, 'test.yaml'), JSON.stringify({ rule_files: ['rules.yaml'], tests }));
  const { status, stdout, stderr } = spawnSync(PROMTOOL as string, ['test', 'rules', join(folder, 'test.yaml')]);
  expect(status, `${stdout}${stderr}`).toBe(0);
});
