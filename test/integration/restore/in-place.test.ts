import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Profile, type RedisSentinelProps, Sentinels } from '../../../src/index.js';
import { runRestoreJob } from '../../../src/programs/backup/restore/job.js';
import { encodeCommands } from '../../../src/redis/encode.js';
import { incarnationOf, sendOrder } from '../../support/feeder-client.js';
import { crashAll } from '../topology/support/all-stopped.js';
import { backedUpRehearsal } from '../topology/support/backed-up.js';
import { rewrite } from '../topology/support/data.js';
import { keyCounts } from '../topology/support/receiving.js';
import { backupWithKeys, inPlaceOptions, keysInDump, keysInKeptFiles } from './job-options.js';
import { withSegment } from './support.js';

const SOON = { timeout: 60_000, interval: 100 };
const OLD_KEYS = 5;

async function withOldData(props: RedisSentinelProps = {}) {
  const { rehearsal, master } = await backedUpRehearsal(props);
  await rehearsal.view.redis(master, 'EVAL', `for i = 1, ${OLD_KEYS} do redis.call('SET', 'old:' .. i, i) end`, '0');
  await expect.poll(() => keyCounts(rehearsal), SOON).toEqual(rehearsal.servers.map(() => OLD_KEYS));
  return { rehearsal, master };
}

describe('an in-place restore', () => {
  it('works while a pod is down, keeps a dump, and gives that pod the new data when it returns', async () => {
    const [{ rehearsal, master }, backup] = await Promise.all([withOldData(), backupWithKeys(2)]);
    const empty = { order: 'restore', source: 'empty', keys: 0 };
    expect(await sendOrder(rehearsal, empty, { pod: master })).toMatchObject({
      phase: 'active',
      refusal: `The ${OLD_KEYS} keys of this topology cannot be replaced, because the new data set is empty.`,
    });

    const options = await inPlaceOptions(rehearsal, backup);
    await rehearsal.crashPod('cache-2');
    const result = await runRestoreJob(options);
    expect(result).toMatchObject({ outcome: 'restored', keys: 2 });
    expect(await keysInDump(rehearsal, JSON.stringify(result))).toBe(OLD_KEYS);

    rehearsal.start(['cache-2']);
    await rehearsal.view.redis(await rehearsal.healthy(), 'SET', 'live', 'value');
    expect(await runRestoreJob(options)).toEqual({ outcome: 'skipped' });
    await expect(runRestoreJob({ ...options, request: 'another' })).rejects.toThrow('already accepts writes');
    await expect.poll(() => keyCounts(rehearsal), SOON).toEqual([3, 3, 3]);
    const { id } = await incarnationOf(rehearsal);
    expect(id).not.toBe(options.replace?.id);
    await expect.poll(() => incarnationOf(rehearsal, 'cache-2'), SOON).toMatchObject({ id, phase: 'active' });
    // The repeated Job may ask any agent.
    expect(await incarnationOf(rehearsal, 'cache-2')).toMatchObject({ load: { state: 'complete' } });
  });

  it.each<[string, RedisSentinelProps]>([
    ['durable', { profile: Profile.DURABLE }],
    ['separate Sentinels', { profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) }],
  ])(
    'keeps the old data until the whole dump has arrived, and resumes after a power cut (%s)',
    { tags: 'long' },
    async (_, props) => {
      const [{ rehearsal }, backup] = await Promise.all([withOldData(props), backupWithKeys(2)]);
      async function* brokenDownload() {
        yield* await backup.store.read(backup.file);
        throw new Error('the connection was reset');
      }
      const options = await inPlaceOptions(rehearsal, backup);
      const find = async () => ({ ...backup, store: { read: async () => brokenDownload() } });
      await expect(runRestoreJob({ ...options, find })).rejects.toThrow('the connection was reset');
      expect(await keyCounts(rehearsal)).toEqual([OLD_KEYS, OLD_KEYS, OLD_KEYS]);
      for (const pod of rehearsal.pods)
        expect(await incarnationOf(rehearsal, pod)).toMatchObject({ phase: 'receiving' });

      await Promise.all(rehearsal.pods.map((pod) => rehearsal.crashPod(pod)));
      // The Job's pod may start long before the servers' pods. The delay is longer than all of the Job's attempts.
      const [result] = await Promise.all([runRestoreJob(options), sleep(2000).then(() => rehearsal.start())]);
      expect(await keysInDump(rehearsal, JSON.stringify(result))).toBe(OLD_KEYS);
      await rehearsal.healthy();
      expect(await keyCounts(rehearsal)).toEqual([2, 2, 2]);
    },
  );

  it('does not end when a pod returns that has missed its beginning', { tags: 'long' }, async () => {
    const [{ rehearsal, master }, backup] = await Promise.all([withOldData(), backupWithKeys(2)]);
    const options = await inPlaceOptions(rehearsal, backup);
    await rehearsal.crashPod('cache-2');
    await sendOrder(rehearsal, { order: 'restore', source: 'interrupted', keys: 2 }, { pod: master });
    const { id } = await incarnationOf(rehearsal, master);
    await expect.poll(() => incarnationOf(rehearsal, 'cache-1'), SOON).toMatchObject({ id, head: expect.any(Number) });
    rehearsal.start(['cache-2']);
    await expect.poll(() => incarnationOf(rehearsal, 'cache-2'), SOON).toMatchObject({ id, phase: 'receiving' });
    expect(await runRestoreJob(options)).toMatchObject({ outcome: 'restored', keys: 2 });
  });

  it('is abandoned if only a lost master had recorded it', { tags: 'long' }, async () => {
    const { rehearsal, master } = await withOldData({ profile: Profile.DURABLE });
    const { id } = await incarnationOf(rehearsal, master);
    const others = rehearsal.servers.filter((pod) => pod !== master);
    for (const pod of others) rehearsal.signalAgent(pod, 'SIGSTOP');
    const order = { order: 'restore', source: 'late', keys: 2 };
    expect(await sendOrder(rehearsal, order, { pod: master })).toMatchObject({ code: 200, phase: 'receiving' });
    await rehearsal.crashPod(master);
    for (const pod of others) rehearsal.signalAgent(pod, 'SIGKILL');
    await rehearsal.masterOtherThan(master);
    rehearsal.start([master]);
    await rehearsal.healthy();
    for (const pod of rehearsal.pods)
      await expect.poll(() => incarnationOf(rehearsal, pod), SOON).toMatchObject({ id, phase: 'active' });
  });

  it('repairs a topology that has lost too much data to elect a master', { tags: 'long' }, async () => {
    const [{ rehearsal }, backup] = await Promise.all([withOldData({ profile: Profile.DURABLE }), backupWithKeys(2)]);
    const options = await inPlaceOptions(rehearsal, backup);
    await crashAll(rehearsal);
    for (const pod of ['cache-0', 'cache-1']) rehearsal.loseVolume(pod);
    rehearsal.start();
    await expect.poll(() => rehearsal.log('cache-2', 'agent'), SOON).toContain('Data has been lost');
    const result = await runRestoreJob(options);
    expect(await keysInDump(rehearsal, JSON.stringify(result))).toBe(OLD_KEYS);
    await rehearsal.healthy();
    expect(await keyCounts(rehearsal)).toEqual([2, 2, 2]);
  });

  it('keeps the files of a lost master, which may have writes that the dump lacks', { tags: 'long' }, async () => {
    const [{ rehearsal, master }, backup] = await Promise.all([
      withOldData({ profile: Profile.DURABLE }),
      backupWithKeys(2),
    ]);
    const options = await inPlaceOptions(rehearsal, backup);
    await rehearsal.crashPod(master);
    expect(await runRestoreJob(options)).toMatchObject({ outcome: 'restored' });
    rehearsal.start([master]);
    await rehearsal.healthy();
    expect(await keyCounts(rehearsal)).toEqual([2, 2, 2]);
    expect(await keysInKeptFiles(rehearsal, master)).toBe(OLD_KEYS);
  });

  it('is not undone by a server that has missed it, if no other file has a stamp', { tags: 'long' }, async () => {
    const [{ rehearsal, master: absent }, backup] = await Promise.all([
      withOldData({ profile: Profile.ASYNC }),
      backupWithKeys(2),
    ]);
    const options = await inPlaceOptions(rehearsal, backup);
    await rehearsal.crashPod(absent);
    await rehearsal.masterOtherThan(absent);
    await runRestoreJob(options);
    const master = await rehearsal.masterOtherThan(absent);
    const replica = rehearsal.servers.find((pod) => pod !== absent && pod !== master) as string;
    await expect.poll(() => rehearsal.view.info(replica), SOON).toMatchObject({ master_link_status: 'up' });
    rehearsal.freeze(master);
    await rewrite(rehearsal, replica);
    await Promise.all([master, replica].map((pod) => rehearsal.crashPod(pod)));
    rehearsal.loseVolume(master);
    rehearsal.start();
    await rehearsal.healthy();
    expect(await keyCounts(rehearsal)).toEqual([2, 2, 2]);
  });

  it('ignores an agent that returns with the data set from before an earlier restore', { tags: 'long' }, async () => {
    const [{ rehearsal }, first, second] = await Promise.all([withOldData(), backupWithKeys(2), backupWithKeys(3)]);
    const outdated = JSON.stringify(await incarnationOf(rehearsal, 'cache-2'));
    await rehearsal.crashPod('cache-2');
    await runRestoreJob(await inPlaceOptions(rehearsal, first));
    await rehearsal.masterOtherThan('cache-2');
    // A real agent reports its outdated record only until it has polled its peers, which is too short for a test.
    const agent = createServer((_, response) => response.setHeader('content-type', 'application/json').end(outdated));
    await once(agent.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void agent.close());
    const options = await inPlaceOptions(rehearsal, second);
    const agents = options.topology.agents.with(2, { host: '127.0.0.1', port: (agent.address() as AddressInfo).port });
    const result = await runRestoreJob({ ...options, topology: { ...options.topology, agents } });
    expect(result).toMatchObject({ outcome: 'restored', keys: 3 });
  });

  it('never ends with an empty topology, even if the number of keys was misjudged', { tags: 'long' }, async () => {
    const [{ rehearsal }, backup, empty] = await Promise.all([withOldData(), backupWithKeys(1), backupWithKeys(0)]);
    await expect(runRestoreJob(await inPlaceOptions(rehearsal, empty))).rejects.toThrow('is empty');
    expect(await incarnationOf(rehearsal)).toMatchObject({ phase: 'active' });

    const options = await inPlaceOptions(rehearsal, withSegment(backup, encodeCommands([['DEL', 'new:1']])));
    await expect(runRestoreJob(options)).rejects.toThrow(`The ${OLD_KEYS} keys of this topology cannot be replaced`);
    const result = await runRestoreJob({ ...options, request: 'earlier', find: async () => backup });
    expect(await keysInDump(rehearsal, JSON.stringify(result))).toBe(OLD_KEYS);
  });
});
