import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { timesLogged } from './support/agent.js';
import { ALL, fill, kept } from './support/data.js';
import { acknowledged, masterTerms } from './support/master-terms.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';

it('replaces a hung master, but not one that stalls for less than downAfter', { tags: 'quick' }, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  for (let round = 0; round < 2; round++) {
    rehearsal.killServer(master, 'SIGSTOP');
    await sleep(1000);
    rehearsal.killServer(master, 'SIGCONT');
    await sleep(500);
  }
  expect(await rehearsal.view.role(master)).toBe('master');

  const writer = rehearsal.writer();
  await acknowledged(rehearsal, writer, 200);
  rehearsal.killServer(master, 'SIGSTOP');
  const heir = await rehearsal.masterOtherThan(master);
  await acknowledged(rehearsal, writer, 100);
  rehearsal.killServer(master, 'SIGCONT');
  expect(await rehearsal.healthy()).toBe(heir);
  await acknowledged(rehearsal, writer, 100);
  expect(await writer.report()).toMatchObject({ lost: 0 });
  expect(masterTerms(writer.acks)).toEqual([master, heir]);
});

// Regression test: while the servers were still starting, the Sentinels began a failover that found no replica. They
// then started no other for twice failover-timeout (20 s).
it('leaves a hung master of a cache to Sentinel, even soon after a slow start, and demotes it when it resumes', {
  tags: 'long',
}, async () => {
  const rehearsal = await rehearsed({ profile: Profile.CACHE });
  for (const server of rehearsal.servers) rehearsal.container(server, 'redis').hold();
  rehearsal.start();
  // The delay is longer than down-after (1 s in this profile), but shorter than an image pull.
  await sleep(4000);
  for (const server of rehearsal.servers) rehearsal.container(server, 'redis').release();
  const master = await rehearsal.healthy();
  await fill(rehearsal, master);
  const stopped = rehearsal.killServer(master, 'SIGSTOP');
  const heir = await rehearsal.masterOtherThan(master);
  // The limit is well below the 20 s back-off. On an idle machine, the failover takes 2 s.
  expect(performance.now() - stopped).toBeLessThan(12_000);
  rehearsal.killServer(master, 'SIGCONT');
  await rehearsal.until(async () => (await rehearsal.view.role(master)) === 'replica', 'the old master stays master');
  expect(await rehearsal.healthy()).toBe(heir);
  expect(timesLogged(rehearsal, master, 'server-killed')).toBe(0);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});
