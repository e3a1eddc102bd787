// @module-tag long
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { crashAll, SOON } from './support/all-stopped.js';
import { ALL, fill, kept } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { untilServed, valuesOf, writeTo } from './support/values.js';
import { onVolume } from './support/volume.js';

const LATE = valuesOf('late', 1, 10, 'written during the rewrite');

it('durable loses nothing if all pods crash before a replica has persisted its full sync, and the master stays away', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE }, SOON);
  const [copied, healthy] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  const noted = () => existsSync(onVolume(rehearsal, copied, 'redis.outdated'));
  await rehearsal.until(() => !noted(), 'the first copy is not written');
  await fill(rehearsal, master);
  // Wait for position stamps.
  await sleep(3000);

  // A restarted replica always needs a full sync. Writing it to the AOF then takes 0.2 s for each of the 100 keys.
  await rehearsal.crashPod(copied);
  rehearsal.start([copied], ['rdb-key-save-delay 200000']);
  await rehearsal.until(noted, 'the copy is not noted');
  // The pod is ready only once it has written the file.
  const isWriting = async () => {
    const info = await rehearsal.view.info(copied);
    return info.master_link_status === 'up' && info.aof_rewrite_in_progress === '1';
  };
  await rehearsal.until(isWriting, 'the copy is not being written');
  await writeTo(rehearsal, master, LATE, [copied, healthy]);
  expect(noted()).toBe(true);

  await crashAll(rehearsal);
  rehearsal.start([copied, healthy]);
  // The old file has all that its replica has confirmed, so the election needs no third server.
  expect(await rehearsal.masterOtherThan(master)).toBe(healthy);
  rehearsal.start([master]);
  expect(await rehearsal.healthy()).toBe(healthy);
  for (const pod of rehearsal.servers) await untilServed(rehearsal, pod, LATE);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
  await rehearsal.until(() => !noted(), 'the copy is not written');
}, 120_000);
