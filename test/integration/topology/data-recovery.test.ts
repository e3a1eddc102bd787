// @module-tag long
import { appendFileSync, existsSync, readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { promote, timesLogged, untilLogged } from './support/agent.js';
import { crashAll } from './support/all-stopped.js';
import { ALL, fill, kept } from './support/data.js';
import { healthyRehearsal, objectsOf } from './support/rehearsed.js';
import { appendOnlyFile, cut, onVolume } from './support/volume.js';

it('repairs zeros at the end of every append-only file after a full outage, and keeps them', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  await fill(rehearsal, master);
  await crashAll(rehearsal);
  for (const pod of rehearsal.servers) appendFileSync(appendOnlyFile(rehearsal, pod, 'incr'), Buffer.alloc(12));
  rehearsal.start();
  await rehearsal.healthy();
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
  for (const pod of rehearsal.servers) {
    expect(timesLogged(rehearsal, pod, 'removedBytes=12')).toBe(1);
    expect(readdirSync(onVolume(rehearsal, pod, 'redis'))).toContainEqual(expect.stringMatching(/\.torn$/));
  }
}, 120_000);

it('waits for salvage if no server can load its files', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  await fill(rehearsal, master);
  expect(await promote(rehearsal, master)).toMatchObject({ code: 1 });
  await crashAll(rehearsal);
  for (const pod of rehearsal.servers)
    cut(onVolume(rehearsal, pod, 'redis/appendonlydir/appendonly.aof.manifest'), () => 10);
  rehearsal.start();
  await untilLogged(rehearsal, 'the data files of servers 0, 1 and 2 cannot be read', [master]);
  expect(await promote(rehearsal, master)).toMatchObject({ code: 0 });
  expect(await rehearsal.healthy()).toBe(master);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
}, 120_000);

async function restartWith(rehearsal: Rehearsal, persistence: Persistence): Promise<string> {
  await Promise.all(rehearsal.servers.map((pod) => rehearsal.deletePod(pod)));
  rehearsal.apply(objectsOf({ profile: Profile.ASYNC, persistence }));
  await Promise.all(rehearsal.servers.map((pod) => rehearsal.replacePod(pod)));
  return rehearsal.healthy();
}

it('loads its data after a change from the append-only file to snapshots with downtime, and back', async () => {
  const { rehearsal, master: first } = await healthyRehearsal({ profile: Profile.ASYNC });
  await fill(rehearsal, first);
  const second = await restartWith(rehearsal, Persistence.of({ snapshots: { save: ['3600 1'] } }));
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
  await untilLogged(rehearsal, 'data-converted');
  expect(existsSync(onVolume(rehearsal, second, 'redis/appendonlydir'))).toBe(false);

  await rehearsal.view.redis(second, 'SET', 'later', 'value');
  const third = await restartWith(rehearsal, Persistence.appendOnly());
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
  expect(await rehearsal.view.redis(third, 'GET', 'later')).toBe('value');
}, 180_000);
