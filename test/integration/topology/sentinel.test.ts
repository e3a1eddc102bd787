import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { timesLogged } from './support/agent.js';
import { ALL, fill, kept } from './support/data.js';
import { untilDownAfterLowered } from './support/down-after.js';
import { epochOf } from './support/master-terms.js';
import { misdirectSentinel } from './support/misdirect.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { onVolume } from './support/volume.js';

it('a Sentinel keeps its ID, master and epoch across restarts, and recovers them after losing its volume', {
  tags: 'long',
}, async () => {
  const { rehearsal, master: first } = await healthyRehearsal();
  const { sentinels, view } = rehearsal;
  await fill(rehearsal, first);
  const identities = () => Promise.all(sentinels.map((pod) => view.sentinel(pod, 'SENTINEL', 'MYID')));
  const before = await identities();

  // A Sentinel that misses the very first failover has a record that there was data, but no epoch. Its view of the
  // master must not count as much as an election.
  await rehearsal.until(() => existsSync(onVolume(rehearsal, first, 'sentinel/had-data')), 'not noted');
  await rehearsal.container(first, 'sentinel').terminate(1000);
  rehearsal.killServer(first);
  const master = await rehearsal.masterOtherThan(first);
  rehearsal.container(first, 'sentinel').start();
  expect(await rehearsal.healthy()).toBe(master);
  const epoch = await epochOf(rehearsal, master);
  expect(epoch).toBeGreaterThan(1);

  for (let round = 0; round < 2; round++) {
    for (const pod of sentinels) rehearsal.killServer(pod, 'SIGKILL', 'sentinel');
    await rehearsal.until(
      async () =>
        (await Promise.all(sentinels.map((pod) => view.sentinelView(pod)))).every((seen) => seen.master === master),
      'the Sentinels are not back',
    );
  }
  expect(await rehearsal.healthy()).toBe(master);
  expect(await identities()).toEqual(before);
  expect(await epochOf(rehearsal, master)).toBe(epoch);
  expect(
    timesLogged(rehearsal, master, `sentinel-state-restored master=${rehearsal.endpoints.addressOf(master)}`),
  ).toBeGreaterThan(1);

  const other = rehearsal.servers.find((pod) => pod !== master) ?? '';
  // The agent may already have adopted the others' master at the very first start.
  const adopted = timesLogged(rehearsal, other, 'sentinel-state-adopted master=');
  await rehearsal.crashPod(other);
  rehearsal.loseVolume(other);
  rehearsal.start([other]);
  expect(await rehearsal.healthy()).toBe(master);
  expect(await epochOf(rehearsal, other)).toBe(epoch);
  expect(timesLogged(rehearsal, other, 'sentinel-state-adopted master=')).toBe(adopted + 1);

  // No stale Sentinel counts as a voter, so a failover still succeeds.
  await rehearsal.crashPod(master);
  const heir = await rehearsal.masterOtherThan(master);
  expect(await kept(rehearsal, heir)).toBe(ALL);
});

it('a Sentinel that reports the wrong master in the current epoch is corrected without moving the master', {
  tags: 'long',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const { view } = rehearsal;
  const [other = '', wrong = ''] = rehearsal.servers.filter((pod) => pod !== master);
  const named = async () => (await view.sentinelView(wrong)).master;
  await fill(rehearsal, master);
  const epoch = await epochOf(rehearsal, master);
  await misdirectSentinel(rehearsal, wrong, master, other);
  expect(await named()).toBe(other);

  await rehearsal.until(async () => (await named()) === master, 'it is not settled', { timeoutMs: 30_000 });
  expect(await rehearsal.healthy()).toBe(master);
  expect(await epochOf(rehearsal, wrong)).toBe(epoch + 2);
  expect(timesLogged(rehearsal, master, 'reason=sentinels-report-wrong-master')).toBe(1);
  expect(await kept(rehearsal, master)).toBe(ALL);
  for (const pod of rehearsal.servers) {
    for (const word of ['failover-completed', 'demote', 'promotion-announced'])
      expect(timesLogged(rehearsal, pod, word)).toBe(0);
  }
});

it('a Sentinel has the configured poll and TILT periods', async () => {
  const { rehearsal } = await healthyRehearsal();
  const reply = await rehearsal.view.sentinel('cache-1', 'SENTINEL', 'DEBUG');
  const words = (Array.isArray(reply) ? reply.flat() : []).map(String);
  const value = (name: string) => words[words.indexOf(name) + 1];
  expect([value('TILT-PERIOD'), value('INFO-PERIOD'), value('ASK-PERIOD'), value('PING-PERIOD')]).toEqual([
    '5000',
    '1000',
    '500',
    '500',
  ]);
});

it('a promotion by Sentinel is announced to all Sentinels, but a manual REPLICAOF NO ONE is not', {
  tags: 'long',
  timeout: 120_000,
}, async () => {
  const { rehearsal, master: first } = await healthyRehearsal({ profile: Profile.ASYNC });
  const replica = rehearsal.servers.find((pod) => pod !== first) as string;
  await rehearsal.view.redis(replica, 'REPLICAOF', 'NO', 'ONE');
  // The Sentinels make it a replica again.
  expect(await rehearsal.healthy()).toBe(first);
  const announced = () =>
    rehearsal.servers.filter((pod) => timesLogged(rehearsal, pod, 'promotion-announced epoch=') > 0);
  expect(announced()).toEqual([]);

  // Stop the agents until a Sentinel has promoted a replica, or they would fail over first. Sentinel detects the
  // promotion with its next INFO, within 1 s, and sometimes does so before the agent, so retry.
  let master = first;
  for (let round = 0; round < 5 && announced().length === 0; round++) {
    const others = rehearsal.servers.filter((pod) => pod !== master);
    await untilDownAfterLowered(rehearsal);
    for (const pod of others) rehearsal.signalAgent(pod, 'SIGSTOP');
    await rehearsal.crashPod(master);
    const heir = await rehearsal.masterOtherThan(master);
    for (const pod of others) rehearsal.signalAgent(pod, 'SIGCONT');
    rehearsal.start([master]);
    expect(await rehearsal.healthy()).toBe(heir);
    master = heir;
  }
  expect(announced().length).toBeGreaterThan(0);
});
