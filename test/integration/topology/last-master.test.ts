// @module-tag long
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { crashAll, SOON } from './support/all-stopped.js';
import { ALL, fill, kept, populate, rewrite } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';

it('promotes another server after the timeout if the last master dies permanently while loading', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE }, SOON);
  await populate(rehearsal, master, 5000);
  await rewrite(rehearsal, master);
  await fill(rehearsal, master);
  await sleep(1500); // Wait for a stamp after the last write.
  await crashAll(rehearsal);
  // Loading 5,000 keys at 10 ms each takes much longer than the other pods' startup. The server handles requests every
  // few keys.
  rehearsal.start([master], ['key-load-delay 10000', 'loading-process-events-interval-bytes 1024']);
  rehearsal.start(rehearsal.servers.filter((pod) => pod !== master));
  await rehearsal.until(
    async () => (await rehearsal.view.info(master, 'persistence')).loading === '1',
    'it does not load',
  );
  await rehearsal.crashPod(master);
  const heir = await rehearsal.masterOtherThan(master);
  expect(await kept(rehearsal, heir)).toBe(ALL);
  rehearsal.start([master]);
  expect(await rehearsal.healthy()).toBe(heir);
});
