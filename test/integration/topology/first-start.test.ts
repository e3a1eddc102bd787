import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Sentinels } from '../../../src/constructs/topology/sentinels.js';
import { httpGet, timesLogged, untilLogged } from './support/agent.js';
import { epochOf } from './support/master-terms.js';
import { rehearsed } from './support/rehearsed.js';

it('makes the first server master in any start order, once a majority of the Sentinels replies', async () => {
  const rehearsal = await rehearsed({ profile: Profile.ASYNC });
  rehearsal.container('cache-2', 'sentinel').hold();
  rehearsal.start(['cache-2', 'cache-1']);
  await untilLogged(rehearsal, 'waiting 1 of 3 Sentinels reply, and 2 are required', ['cache-1', 'cache-2']);
  rehearsal.start(['cache-0']);
  await rehearsal.until(async () => (await rehearsal.view.role('cache-0')) === 'master', 'no master');
  rehearsal.container('cache-2', 'sentinel').release();
  expect(await rehearsal.healthy()).toBe('cache-0');
  // The first epoch is not always 1: an agent does not vote on a ballot that was opened before it had a record (rule 7).
  expect(await epochOf(rehearsal, 'cache-2')).toBe(await epochOf(rehearsal, 'cache-0'));
});

it('starts no server without a Sentinel majority or without the first server, and logs what it waits for', {
  tags: 'long',
}, async () => {
  const rehearsal = await rehearsed({ profile: Profile.ASYNC });
  const roles = () => Promise.all(['cache-1', 'cache-2'].map((pod) => rehearsal.view.role(pod)));
  for (const pod of ['cache-1', 'cache-2']) rehearsal.container(pod, 'sentinel').hold();
  rehearsal.start(['cache-1', 'cache-2']);
  await untilLogged(rehearsal, 'waiting 0 of 3 Sentinels reply, and 2 are required', ['cache-1', 'cache-2']);
  expect(await roles()).toEqual(['down', 'down']);
  // A waiting pod must pass its liveness probe, or the kubelet would kill it.
  expect(await httpGet(rehearsal, 'cache-1', '/livez')).toBe(200);
  expect(await httpGet(rehearsal, 'cache-1', '/readyz?of=redis')).toBe(503);
  for (const pod of ['cache-1', 'cache-2']) rehearsal.container(pod, 'sentinel').release();
  await untilLogged(rehearsal, 'It is waiting for server 0', ['cache-1', 'cache-2']);
  expect(await roles()).toEqual(['down', 'down']);
  rehearsal.start(['cache-0']);
  expect(await rehearsal.healthy()).toBe('cache-0');
});

it('runs with separate Sentinel pods and two servers', { tags: 'long' }, async () => {
  const rehearsal = await rehearsed({
    profile: Profile.ASYNC,
    servers: 2,
    sentinels: Sentinels.separate({ count: 3 }),
    writeSafety: { minReplicasToWrite: 0 },
  });
  rehearsal.start();
  const master = await rehearsal.healthy();
  rehearsal.killServer(master);
  expect(await rehearsal.masterOtherThan(master)).toBe('cache-1');
  expect(await rehearsal.healthy()).toBe('cache-1');
  expect(timesLogged(rehearsal, master, 'reason=server-exited oldMaster=')).toBe(1);
});
