// @module-tag long

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import type { AgentStatus } from '../../../src/contract/agent-status.js';
import { timesLogged, untilLogged } from './support/agent.js';
import { epochOf } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { startWithUsers } from './support/users.js';

const RESTORED_WITHIN_MS = 30_000;

async function changesIn({ endpoints }: Rehearsal, pod: string): Promise<string[]> {
  const reply = await fetch(`http://${endpoints.addressOf(pod)}:${endpoints.agentPort}/status`);
  const { settingChanges = [] } = (await reply.json()) as AgentStatus;
  return settingChanges.map(({ setting, found, isRestored }) => `${setting} ${found} ${isRestored}`).sort();
}

it('restores and reports the settings that a client has changed, except in a pod that keeps them', async () => {
  const { rehearsal, master } = await startWithUsers({ profile: Profile.DURABLE });
  const { view } = rehearsal;
  const [keeping = '', untouched = ''] = rehearsal.servers.filter((pod) => pod !== master);
  const keepFile = join(rehearsal.container(keeping, 'agent').plan.env.RUN_DIR ?? '', 'keep-settings');
  const setting = async (pod: string, name: string) => String(await view.redis(pod, 'CONFIG', 'GET', name));
  writeFileSync(keepFile, '');
  // A Sentinel starts with a longer down-after, which its agent then lowers without a report.
  await expect.poll(async () => (await view.sentinelView(master)).view?.downAfterMs, { timeout: 30_000 }).toBe(3000);
  await sleep(2000);

  await view.redis(keeping, 'CONFIG', 'SET', 'appendfsync', 'no');
  await view.redis(master, 'CONFIG', 'SET', 'min-replicas-to-write', '0');
  await view.sentinel(master, 'SENTINEL', 'SET', 'mymaster', 'quorum', '1', 'down-after-milliseconds', '90000');
  await view.sentinel(master, 'SENTINEL', 'DEBUG', 'TILT-PERIOD', '99000');

  await expect
    .poll(() => changesIn(rehearsal, master), { timeout: RESTORED_WITHIN_MS, interval: 250 })
    .toEqual([
      'TILT-PERIOD 99000 true',
      'down-after-milliseconds 90000 true',
      'min-replicas-to-write 0 true',
      'quorum 1 true',
    ]);
  expect(await setting(master, 'min-replicas-to-write')).toMatch(/\b1$/);
  expect((await view.sentinelView(master)).view).toMatchObject({ quorum: 2, downAfterMs: 3000 });
  expect(await changesIn(rehearsal, untouched)).toEqual([]);
  // Each agent checks its settings on its own schedule.
  await expect
    .poll(() => changesIn(rehearsal, keeping), { timeout: RESTORED_WITHIN_MS })
    .toEqual(['appendfsync no false']);
  expect(await setting(keeping, 'appendfsync')).toMatch(/no$/);

  rmSync(keepFile);
  await untilLogged(rehearsal, 'setting-restored', [keeping], RESTORED_WITHIN_MS);
  expect(await setting(keeping, 'appendfsync')).toMatch(/always$/);
}, 120_000);

it.each(['auth-pass', 'auth-user'])('restores %s of a Sentinel that can no longer log in', async (name) => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const [pod = ''] = rehearsal.sentinels;
  await rehearsal.view.sentinel(pod, 'SENTINEL', 'SET', 'mymaster', name, 'mistyped');
  await untilLogged(rehearsal, `setting-restored setting=${name}`, [pod], RESTORED_WITHIN_MS);
  expect(await rehearsal.healthy()).toBe(master);
  expect(timesLogged(rehearsal, pod, 'mistyped')).toBe(0);
});

it('restores the master and its epoch after SENTINEL REMOVE on all Sentinels', { timeout: 180_000 }, async () => {
  const { rehearsal, master: first } = await healthyRehearsal({ profile: Profile.DURABLE });
  // A Sentinel without state would name the first server.
  await rehearsal.replacePod(first);
  const master = await rehearsal.healthy();
  expect(master).not.toBe(first);
  const epoch = await epochOf(rehearsal, master);

  for (const pod of rehearsal.sentinels) await rehearsal.view.sentinel(pod, 'SENTINEL', 'REMOVE', 'mymaster');

  await untilLogged(rehearsal, 'setting-restored setting=monitor', rehearsal.sentinels, RESTORED_WITHIN_MS);
  expect(await rehearsal.healthy()).toBe(master);
  expect(await epochOf(rehearsal, first)).toBe(epoch);
  for (const pod of rehearsal.pods) expect(timesLogged(rehearsal, pod, 'setting-restored')).toBe(1);
});
