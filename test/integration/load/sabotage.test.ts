// @module-tag long

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { NO_POSITIONS, NO_SWITCHOVER, type Sabotage, sabotaged } from '../../e2e/faults/sabotage.js';
import { topologyOf } from '../../e2e/faults/topologies.js';
import { closeAfterTest } from '../../support/test-cleanup.js';
import { ALL, fill, kept } from '../topology/support/data.js';

// Each test disables one safeguard and injects the fault that it protects against, as the fault suite does on a
// cluster. If no data were lost here, the suite's results would prove nothing.

async function healthyWithout(sabotage: Sabotage) {
  const manifest = await sabotaged(topologyOf('async', 'redis'), sabotage);
  const rehearsal = await Rehearsal.create(manifest.objects as KubeObject[]);
  closeAfterTest(rehearsal);
  rehearsal.start();
  const master = await rehearsal.healthy();
  await fill(rehearsal, master);
  return { rehearsal, master };
}

it('without the comparison of positions, all data is lost when all pods crash and the master restarts empty', async () => {
  const { rehearsal, master } = await healthyWithout(NO_POSITIONS);
  await Promise.all(rehearsal.servers.map((server) => rehearsal.crashPod(server)));
  rehearsal.loseVolume(master);
  rehearsal.start();
  await rehearsal.healthy();
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(0);
});

it("without the comparison of positions, all data is lost when the master dies during its only replica's full sync", async () => {
  const { rehearsal, master } = await healthyWithout(NO_POSITIONS);
  // Slow the dump down to eight seconds, so that the master dies during the full sync.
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

it('a switchover with plain SENTINEL FAILOVER loses acknowledged writes', async () => {
  const { rehearsal, master } = await healthyWithout(NO_SWITCHOVER);
  const writer = rehearsal.writer();
  await sleep(1000);
  await rehearsal.replacePod(master);
  await rehearsal.healthy();
  expect((await writer.report()).lost).toBeGreaterThan(0);
});

it('with all safeguards, the same switchover loses no write', async () => {
  const rehearsal = await Rehearsal.create(topologyOf('async', 'redis').objects as KubeObject[]);
  closeAfterTest(rehearsal);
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
