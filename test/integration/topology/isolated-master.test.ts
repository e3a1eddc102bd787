import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { timesLogged } from './support/agent.js';
import { acknowledged } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';

/**
 * Isolates the master by freezing all other pods. As in a partition, requests to them are neither answered nor refused.
 */
function cutOff(rehearsal: Rehearsal, master: string): void {
  for (const pod of rehearsal.servers.filter((name) => name !== master)) rehearsal.freeze(pod);
}

function reconnect(rehearsal: Rehearsal, master: string): void {
  for (const pod of rehearsal.servers.filter((name) => name !== master)) rehearsal.thaw(pod);
}

it('an isolated master acknowledges no write, and resumes when the partition heals', { tags: 'quick' }, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const writer = rehearsal.writer();
  await acknowledged(rehearsal, writer, 200);
  cutOff(rehearsal, master);
  // Replies that a replica has already confirmed can arrive a little later.
  await sleep(500);
  const silent = writer.acks.length;
  await sleep(1000);
  expect(writer.acks.length).toBe(silent);
  reconnect(rehearsal, master);
  await acknowledged(rehearsal, writer, 100);
  await rehearsal.healthy();
  expect(await writer.report()).toMatchObject({ lost: 0 });
});

// Here the other side of the partition is frozen. test/simulation/scenarios checks that clients find the new master
// there.
it('turns clients away from an isolated master for a few seconds, and then allows reads again', {
  tags: 'long',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.ASYNC });
  await rehearsal.view.redis(master, 'SET', 'a', '1');
  const named = () => rehearsal.view.sentinel(master, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster').catch(() => 0);
  const before = await named();
  cutOff(rehearsal, master);
  await rehearsal.until(() => timesLogged(rehearsal, master, 'clients-redirected') === 1, 'its clients stay');
  await rehearsal.until(async () => (await named()) === 0, 'its Sentinel still answers');
  await rehearsal.until(async () => (await named()) !== 0, 'its Sentinel stays away');
  expect(await named()).toEqual(before);
  expect(await rehearsal.view.redis(master, 'GET', 'a')).toBe('1');
  reconnect(rehearsal, master);
  await rehearsal.healthy();
  expect(timesLogged(rehearsal, master, 'clients-redirected')).toBe(1);
});
