import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { timesLogged } from './support/agent.js';
import { populate } from './support/data.js';
import { acknowledged, masterTerms } from './support/master-terms.js';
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

// Regression test: an idle master never appeared isolated, because WAIT counts old acknowledgements (on Redis 8, and on
// older versions if there are no writes).
it('fences an isolated strict master, idle or busy, and lifts the fence when the partition heals', {
  tags: 'quick',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.STRICT });
  const until = (line: string, times: number) =>
    rehearsal.until(() => timesLogged(rehearsal, master, line) >= times, `no ${line}`);
  cutOff(rehearsal, master);
  await until('fenced replying=', 1);
  reconnect(rehearsal, master);
  await until('fence-lifted', 1);
  expect(await rehearsal.healthy()).toBe(master);

  const writer = rehearsal.writer();
  await acknowledged(rehearsal, writer, 200);
  cutOff(rehearsal, master);
  await until('fenced replying=', 2);
  // Writes must stop before a failover is possible, which is after down-after (3 s). On a busy machine, replies from
  // before the fence can arrive a little later.
  await sleep(200);
  const silent = writer.acks.length;
  await sleep(500);
  expect(writer.acks.length).toBe(silent);
  reconnect(rehearsal, master);
  await until('fence-lifted', 2);
  await acknowledged(rehearsal, writer, 100);
  await rehearsal.healthy();
  expect(await writer.report()).toMatchObject({ lost: 0 });
});

it('does not fence a strict master under load, during a fork, or during a full sync', {
  tags: 'long',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.STRICT });
  const replica = rehearsal.servers.find((pod) => pod !== master) ?? '';
  await populate(rehearsal, master, 100_000);
  const writer = rehearsal.writer({ perSecond: 0, writers: 4 });
  await acknowledged(rehearsal, writer, 100);
  for (let round = 0; round < 2; round++) {
    await rehearsal.view.redis(master, 'BGREWRITEAOF');
    await rehearsal.crashPod(replica);
    rehearsal.loseVolume(replica);
    rehearsal.start([replica]);
    await rehearsal.healthy();
  }
  expect(await writer.report()).toMatchObject({ lost: 0 });
  expect(masterTerms(writer.acks)).toEqual([master]);
  expect(timesLogged(rehearsal, master, 'fenced')).toBe(0);
  expect(timesLogged(rehearsal, master, 'server-killed')).toBe(0);
});

// Here the other side of the partition is frozen. test/simulation/scenarios checks that clients find the new master
// there.
it('turns clients away from an isolated master for a few seconds, and then allows reads again', {
  tags: 'long',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal();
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
