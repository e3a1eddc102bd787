import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Profile } from '../../../../src/index.js';
import { groupsOf, MONITORED } from './support/monitored-topology.js';
import { programOf } from './support/programs.js';

const PROMTOOL = programOf('promtool');

/** The results of five scrapes of a pod's gateway and agent, and whether the alert fires at the last one. */
const CASES = [
  ['a healthy pod', { gateway: '1 1 1 1 1', agent: '1 1 1 1 1' }, false],
  ['a gateway that stays down', { gateway: '1 0 0 0 0', agent: '1 1 1 1 1' }, true],
  ['a gateway that is restarting', { gateway: '1 1 1 1 0', agent: '1 1 1 1 1' }, false],
  ['a pod that is down', { gateway: '1 0 0 0 0', agent: '1 0 0 0 0' }, false],
] as const;

it.runIf(PROMTOOL)('GatewayDown fires if only the gateway stays down', () => {
  const folder = mkdtempSync(join(tmpdir(), 'gateway-alerts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const groups = groupsOf({ ...MONITORED, profile: Profile.DURABLE }).filter(({ name }) => name.endsWith('.gateways'));
  const tests = CASES.map(([name, scrapes, fires]) => ({
    name,
    interval: '1m',
    input_series: Object.entries(scrapes).map(([endpoint, values]) => ({
      series: `up{namespace="shop",topology="cache",pod="cache-0",endpoint="${endpoint}"}`,
      values,
    })),
    promql_expr_test: [
      {
        expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
        eval_time: '4m',
        exp_samples: fires ? [{ labels: '{alertname="RedisSentinelGatewayDown"}', value: 1 }] : [],
      },
    ],
  }));
  writeFileSync(join(folder, 'rules.yaml'), JSON.stringify({ groups }));
  writeFileSync(join(folder, 'test.yaml'), JSON.stringify({ rule_files: ['rules.yaml'], tests }));
  const { status, stdout, stderr } = spawnSync(PROMTOOL as string, ['test', 'rules', join(folder, 'test.yaml')]);
  expect(status, `${stdout}${stderr}`).toBe(0);
});
