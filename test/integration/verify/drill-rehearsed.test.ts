// @module-tag long
// Tests drills on a rehearsed topology, with its agents and its verification Job.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chart, Testing } from 'cdk8s';
import { expect, test } from 'vitest';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { RedisSentinel } from '../../../src/constructs/topology/redis-sentinel.js';
import { Drill } from '../../../src/constructs/verification/drill.js';
import type { VerificationReport } from '../../../src/contract/verification.js';
import { Auth, Profile, SentinelAuth } from '../../../src/index.js';
import { closeAfterTest } from '../../support/test-cleanup.js';

async function rehearsed(props: RedisSentinelProps, drill: Drill) {
  const chart = new Chart(Testing.app(), 'test');
  new RedisSentinel(chart, 'cache', { name: 'cache', ...props }).addVerification({ drill });
  const rehearsal = await Rehearsal.create(chart.toJson() as KubeObject[]);
  closeAfterTest(rehearsal);
  rehearsal.start();
  return { rehearsal, master: await rehearsal.healthy() };
}

async function verdict(rehearsal: Rehearsal) {
  const { code, output } = (await rehearsal.verify()) ?? { code: -1, output: 'no Job' };
  const { report }: { report: VerificationReport } = JSON.parse(output.trimEnd().split('\n').at(-1) ?? '');
  return { code, output, figures: report.checks.at(-1)?.figures };
}

/** Returns the verification's log so far. */
function logOf({ folder }: Rehearsal): string {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const log = files.find((file) => file.endsWith('logs/verify.log'));
  return log === undefined ? '' : readFileSync(join(folder, log), 'utf8');
}

test.each([
  ['strict', Profile.STRICT],
  ['cache', Profile.CACHE],
])('a switchover in the %s profile loses no write, and the topology recovers', async (_, profile) => {
  const { rehearsal, master } = await rehearsed({ profile }, Drill.switchover());
  const { code, output, figures } = await verdict(rehearsal);
  expect(code, output).toBe(0);
  expect(figures).toMatchObject({ lost: 0, lostConfirmed: 0 });
  expect(await rehearsal.healthy()).not.toBe(master);
});

test('a switchover logs in to the Sentinels with their own password', async () => {
  const auth = Auth.fromSecret('servers', { sentinels: SentinelAuth.fromSecret('sentinels') });
  const { rehearsal, master } = await rehearsed({ auth }, Drill.switchover());
  const { code, output } = await verdict(rehearsal);
  expect(code, output).toBe(0);
  expect(await rehearsal.healthy()).not.toBe(master);
});

test('an observed crash of the master is measured, and loses no confirmed write', async () => {
  const { rehearsal, master } = await rehearsed({ profile: Profile.STRICT }, Drill.observe());
  const verification = verdict(rehearsal);
  // The checks take a second or two. The drill then waits for minutes.
  const waits = () => logOf(rehearsal).includes('now make the master fail');
  await rehearsal.until(waits, 'the drill does not wait for the failover');
  rehearsal.killServer(master);
  const { code, output, figures } = await verification;
  expect(code, output).toBe(0);
  expect(figures).toMatchObject({ lostConfirmed: 0, pausedMs: null });
  // The outage must be longer than the normal interval between two writes.
  expect(figures?.outageMs).toBeGreaterThan(15);
});
