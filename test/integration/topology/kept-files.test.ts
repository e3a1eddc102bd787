// @module-tag long
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Size } from 'cdk8s';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { untilLogged } from './support/agent.js';
import { crashAll } from './support/all-stopped.js';
import { addKeys, keysOnServers, rewrite } from './support/data.js';
import { untilStored } from './support/receiving.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';
import { evaluated } from './support/status.js';
import { canMount, keptFolders, mountSmall, onVolume, untilCompared } from './support/volume.js';

it('two empty pods wait for the only volume with data', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.ASYNC });
  await addKeys(rehearsal, master, 'key', 1000, rehearsal.servers);
  await sleep(1500); // Wait until the replicas have written their files.
  await crashAll(rehearsal);
  const empty = ['cache-0', 'cache-1'];
  for (const pod of empty) rehearsal.loseVolume(pod);
  rehearsal.start(empty);
  await untilLogged(rehearsal, 'It is waiting for server 2', empty);
  await sleep(6000);
  rehearsal.start(['cache-2']);
  await rehearsal.healthy();
  expect(await keysOnServers(rehearsal)).toEqual([1000, 1000, 1000]);
}, 120_000);

it('a crash, a planned stop and a full outage leave only covered copies', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const write = async (prefix: string) => {
    await addKeys(rehearsal, await rehearsal.healthy(), prefix, 10, rehearsal.servers);
    await sleep(2500); // Wait for a stamp.
  };
  await write('a');
  rehearsal.killServer(master);
  const second = await rehearsal.masterOtherThan(master);
  await write('b');
  await rehearsal.deletePod(second);
  rehearsal.start([second]);
  await write('c');
  await crashAll(rehearsal);
  rehearsal.start();
  await rehearsal.healthy();
  await untilCompared(rehearsal);
  expect(keptFolders(rehearsal)).toEqual([]);
  expect(keptFolders(rehearsal, 'covered')).not.toEqual([]);
}, 180_000);

it('a rewrite and a partial resync leave no copy', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  await addKeys(rehearsal, master, 'key', 10, rehearsal.servers);
  await untilStored(rehearsal, 10);
  for (const pod of rehearsal.servers) await rewrite(rehearsal, pod);
  await untilCompared(rehearsal);
  await rehearsal.replacePod(master);
  await rehearsal.healthy();
  await untilStored(rehearsal, 10);
  await untilCompared(rehearsal);
  expect([...keptFolders(rehearsal), ...keptFolders(rehearsal, 'covered')]).toEqual([]);
});

it.runIf(canMount())('twenty full syncs of a full server raise no condition, and never fill its volume', async () => {
  const rehearsal = await rehearsed({ memory: Size.mebibytes(128) });
  const { view } = rehearsal;
  const pod = 'cache-2';
  // The smallest ratio of a default volume to `memory` is three.
  mountSmall(onVolume(rehearsal, pod), '384m');
  rehearsal.start();
  const master = await rehearsal.healthy();
  const maxmemory = Number((await view.info(master, 'memory')).maxmemory);
  let keys = 0;
  while (Number((await view.info(master, 'memory')).used_memory) < 0.85 * maxmemory)
    await view.redis(master, 'SET', `${keys++}`, randomBytes(375_000).toString('base64'));
  await untilStored(rehearsal, keys);
  for (let sync = 0; sync < 20; sync++) {
    await rehearsal.container(pod, 'redis').kill();
    rehearsal.container(pod, 'redis').start();
    await untilStored(rehearsal, keys);
    await rehearsal.until(async () => (await view.info(pod)).aof_enabled === '1', 'the AOF is off', { everyMs: 100 });
    await untilStored(rehearsal, keys);
    await untilCompared(rehearsal);
    const conditions = (await evaluated(rehearsal)).findings.flatMap(({ condition }) => condition ?? []);
    expect(conditions.filter((type) => /OldDataKept|Volume|Disk/.test(type))).toEqual([]);
  }
  expect(Number((await view.info(master, 'stats')).sync_full)).toBeGreaterThanOrEqual(22);
  expect(rehearsal.log(pod, 'redis') + rehearsal.log(pod, 'agent')).not.toMatch(/No space left|ENOSPC/);
});
