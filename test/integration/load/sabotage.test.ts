// @module-tag long

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { NO_GUARD, NO_HAND_OVER, NO_PRIORITY_RULE, type Sabotage, sabotaged } from '../../e2e/faults/sabotage.js';
import { topologyOf } from '../../e2e/faults/topologies.js';
import { endsWithTest } from '../../support/ends-with.js';
import { ALL, fill, kept } from '../topology/support/data.js';

// What the fault suite does on a cluster to be sure that it finds lost writes, without one: each protection switched off,
// and its fault. Where nothing is lost then, the suite would prove nothing either.

async function healthyWithout(sabotage: Sabotage) {
  const manifest = await sabotaged(topologyOf('default', 'redis'), sabotage);
  const rehearsal = await Rehearsal.create(manifest.objects as KubeObject[]);
  endsWithTest(rehearsal);
  rehearsal.start();
  const master = await rehearsal.healthy();
  await fill(rehearsal, master);
  return { rehearsal, master };
}

it('without the guard, all is lost when all pods stop and the master comes back empty', async () => {
  const { rehearsal, master } = await healthyWithout(NO_GUARD);
  await Promise.all(rehearsal.servers.map((server) => rehearsal.crashPod(server)));
  rehearsal.loseVolume(master);
  rehearsal.start();
  await rehearsal.healthy();
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(0);
});

it('without the priority rule, all is lost when the master dies while its only replica synchronises', async () => {
  const { rehearsal, master } = await healthyWithout(NO_PRIORITY_RULE);
  // 2000 keys, at each of which the master sleeps 4 ms while it makes the copy: 8 s.
  await rehearsal.view.redis(master, 'EVAL', "for i = 1, 2000 do redis.call('SET', 'f:' .. i, i) end", '0');
  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'rdb-key-save-delay', '4000');
  const [fresh, other] = rehearsal.servers.filter((server) => server !== master) as [string, string];
  rehearsal.killServer(other, 'SIGSTOP');
  await rehearsal.crashPod(fresh);
  rehearsal.loseVolume(fresh);
  rehearsal.start([fresh]);
  await rehearsal.until(
    async () => /master_sync_in_progress:1/.test(String(await rehearsal.view.redis(fresh, 'INFO', 'replication'))),
    'no synchronisation is under way',
  );
  rehearsal.killServer(master);
  expect(await rehearsal.masterOtherThan(master)).toBe(fresh);
  rehearsal.killServer(other, 'SIGCONT');
  await rehearsal.healthy();
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(0);
});

it('with the plain FAILOVER of Sentinel in its place, a hand-over loses acknowledged writes', async () => {
  const { rehearsal, master } = await healthyWithout(NO_HAND_OVER);
  const writer = rehearsal.writer();
  await sleep(1000);
  await rehearsal.replacePod(master);
  await rehearsal.healthy();
  expect((await writer.report()).lost).toBeGreaterThan(0);
});

it('with all of them, the same hand-over loses none', async () => {
  const rehearsal = await Rehearsal.create(topologyOf('default', 'redis').objects as KubeObject[]);
  endsWithTest(rehearsal);
  rehearsal.start();
  const master = await rehearsal.healthy();
  await fill(rehearsal, master);
  const writer = rehearsal.writer();
  await sleep(1000);
  await rehearsal.replacePod(master);
  await rehearsal.healthy();
  expect((await writer.report()).lost).toBe(0);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});
