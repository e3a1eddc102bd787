// @module-tag long
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { headOf } from '../../support/feeder-client.js';
import { keyCounts } from '../topology/support/receiving.js';
import { onVolume, untilStamped } from '../topology/support/volume.js';
import { SOON, startSites } from './sites.js';

const TIMEOUT = { timeout: 300_000 };
const PROFILES = [
  ['async', { profile: Profile.ASYNC }],
  ['durable', { profile: Profile.DURABLE }],
] as const;

it.for(PROFILES)('a %s standby replicates and can be promoted without any one pod', TIMEOUT, async ([, props]) => {
  const [east, west] = await startSites(props);
  const { rehearsal } = west;
  const expectReplication = async (key: string, lost?: string) => {
    await east.onMaster('SET', key, 'value');
    for (const pod of rehearsal.servers.filter((one) => one !== lost)) {
      await expect.poll(() => rehearsal.view.redis(pod, 'GET', key), SOON).toBe('value');
    }
    await west.until('following');
  };
  west.log.length = 0;
  await rehearsal.crashPod('cache-2');
  await expectReplication('without a replica', 'cache-2');
  rehearsal.start(['cache-2']);
  await expectReplication('with the replica');

  // A frozen pod keeps its connections open, as on a lost node.
  const frozen = await headOf(rehearsal);
  rehearsal.freeze(frozen);
  await expectReplication('without the first head', frozen);
  rehearsal.thaw(frozen);
  await expectReplication('with the first head');
  expect(west.log.filter((line) => line.includes('A partial resync is not possible'))).toEqual([]);

  const crashed = await headOf(rehearsal);
  await Promise.all([east.crash(), rehearsal.crashPod(crashed)]);
  await west.send({ command: 'force-promote' });
  west.startWriting();
  await expect.poll(() => west.acknowledged.size, SOON).toBeGreaterThan(0);
  await west.stopWriting();
  rehearsal.start([crashed]);
  expect(await west.missingOn(await rehearsal.healthy(), west)).toEqual([]);
  expect(await keyCounts(rehearsal)).toEqual([6, 6, 6]);
});

it.for(PROFILES)('a %s standby replicates and can be promoted while server 0 is down', TIMEOUT, async ([, props]) => {
  const [east, west] = await startSites(props);
  const { rehearsal } = west;
  await rehearsal.crashPod('cache-0');
  await east.onMaster('SET', 'second', 'value');
  for (const pod of ['cache-1', 'cache-2']) {
    await expect.poll(() => rehearsal.view.redis(pod, 'GET', 'second'), SOON).toBe('value');
  }
  await west.until('following');
  await east.crash();
  await west.send({ command: 'force-promote' });
  const master = await rehearsal.masterOtherThan('cache-0');
  await expect.poll(() => rehearsal.view.redis(master, 'GETSET', 'second', 'new'), SOON).toBe('value');
});

it.for(PROFILES)('a forced promotion of a restarted %s site keeps its newest data', TIMEOUT, async ([, props]) => {
  const [east, west] = await startSites(props);
  const { rehearsal } = east;
  const fill = (from: number, to: number) => ['EVAL', `for i = ${from}, ${to} do redis.call('SET', i, i) end`, '0'];
  await east.onMaster(...fill(2, 1000));
  await west.until('following');
  await rehearsal.crashPod('cache-0');
  const survivors = ['cache-1', 'cache-2'];
  const write = () => Promise.any(survivors.map((pod) => rehearsal.view.redis(pod, ...fill(1001, 2000))));
  await expect.poll(write, SOON).toBeNull();
  for (const pod of survivors) await expect.poll(() => rehearsal.view.redis(pod, 'DBSIZE'), SOON).toBe(2000);
  await west.until('following');
  await east.crash();
  await west.send({ command: 'force-promote' });

  east.start();
  await east.until('blocked', 'was fenced');
  await expect.poll(() => keyCounts(rehearsal), SOON).toEqual([1000, 2000, 2000]);
  await west.crash();
  await east.send({ command: 'force-promote' });
  await rehearsal.healthy();
  expect(await keyCounts(rehearsal)).toEqual([2000, 2000, 2000]);
});

it.for([
  ['one small write', 0],
  ['one small write that follows many Pub/Sub messages', 100_000],
] as const)(
  'a forced promotion prefers a server that has missed the election of the head, and leads by %s',
  TIMEOUT,
  async ([, messageBytes]) => {
    const [east, west] = await startSites({}, { environment: { WHEN_ABANDONED_AFTER: '1' } });
    const { rehearsal } = west;
    const behind = ['cache-1', 'cache-2'];
    await east.onMaster('SET', 'first', 'value');
    await untilStamped(rehearsal);
    // The note is not flushed, so a power failure can leave an earlier one.
    const notePath = onVolume(rehearsal, 'cache-0', 'redis.received');
    await expect.poll(() => readFileSync(notePath, 'utf8'), SOON).toContain('offset');
    const note = readFileSync(notePath);
    if (messageBytes > 0) {
      await east.onMaster('PUBLISH', 'news', 'x'.repeat(messageBytes));
      await sleep(2500); // Wait until the agents have noted the offset.
    }
    const keys = Number(await east.onMaster('DBSIZE'));
    await Promise.all(behind.map((pod) => rehearsal.crashPod(pod)));
    await east.onMaster('SET', 'second', 'value');
    await expect.poll(() => rehearsal.view.redis('cache-0', 'GET', 'second'), SOON).toBe('value');
    await Promise.all([east.crash(), west.crash()]);
    writeFileSync(notePath, note);
    rehearsal.start(behind);
    expect(await headOf(rehearsal)).toBeOneOf(behind);
    rehearsal.start(['cache-0']);
    west.startBridge();
    await expect.poll(() => keyCounts(rehearsal), SOON).toEqual([keys + 1, keys, keys]);
    await west.send({ command: 'force-promote' });
    expect(await west.onMaster('GET', 'second')).toBe('value');
  },
);
