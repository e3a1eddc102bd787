// @module-tag long
import { buffer } from 'node:stream/consumers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runRestoreJob } from '../../../src/programs/backup/restore/job.js';
import { replicaDumps, SentinelSource } from '../../../src/programs/backup/take.js';
import { LocalSite } from '../../../src/programs/bridge/local-site.js';
import { headOf, incarnationOf, sendOrder } from '../../support/feeder-client.js';
import { backupWithKeys, inPlaceOptions, keysInDump } from '../restore/job-options.js';
import { foreignBackup, restored } from '../restore/support.js';
import { keyCounts } from '../topology/support/receiving.js';
import { type Site, SOON, startSites } from './sites.js';

const TIMEOUT = { timeout: 180_000 };
const BACKED_UP = { backup: { schedule: '0 3 * * *', to: 's3:bucket', passwordSecret: { name: 'cache-auth' } } };

/** Takes a backup of a read-only site as its backup pod does, and loads the backup into a new server. */
async function restoredBackupOf(site: Site) {
  const { agentPort, masterName, password } = site.rehearsal.endpoints;
  const standbyServers = site.rehearsal.servers.map((pod) => site.server(pod));
  const login = () => ({ user: 'backup', password });
  const source = new SentinelSource({ masterName, sentinels: [], agentPort, standbyServers, login });
  await source.incarnation();
  return restored(foreignBackup(await buffer((await replicaDumps(source).dump()).content)));
}

it(
  'a standby is restored after a FLUSHALL and the loss of the active site, which returns read-only',
  TIMEOUT,
  async () => {
    const [[east, west], backup] = await Promise.all([startSites(BACKED_UP), backupWithKeys(2)]);
    await east.onMaster('FLUSHALL');
    await east.onMaster('SET', 'after the flush', 'value');
    await west.until('following');
    await east.crash();
    await west.until('disconnected');

    expect(await runRestoreJob(await inPlaceOptions(west.rehearsal, backup))).toMatchObject({ keys: 2 });
    expect(await west.onMaster('SET', 'live', 'value')).toBe('OK');
    east.startWriting();
    east.start();
    await east.until('blocked', 'was fenced');
    expect(east.acknowledged.size).toBe(0);
    await expect
      .poll(() => restoredBackupOf(east).then((copy) => copy.ask('KEYS', '*')), SOON)
      .toEqual(['after the flush']);

    await east.rehearsal.crashPod('cache-2');
    await expect.poll(() => east.send({ command: 'follow' }), SOON).toBeUndefined();
    expect(await keysInDump(east.rehearsal, east.log.join())).toBe(1);
    east.rehearsal.start(['cache-2']);
    await expect.poll(() => keyCounts(east.rehearsal), SOON).toEqual([3, 3, 3]);
  },
);

it('a promoted site keeps its term through a restore, so the lost site returns read-only', TIMEOUT, async () => {
  const [[east, west], backup] = await Promise.all([startSites(BACKED_UP), backupWithKeys(2)]);
  await east.crash();
  await west.send({ command: 'force-promote' });
  expect(await runRestoreJob(await inPlaceOptions(west.rehearsal, backup))).toMatchObject({ keys: 2 });
  east.startWriting();
  east.start();
  await east.until('blocked', 'was fenced');
  expect([east.acknowledged.size, await west.onMaster('SET', 'live', 'value')]).toEqual([0, 'OK']);
});

it(
  'an active site is restored with its bridge running, and the standby keeps its data until it follows',
  TIMEOUT,
  async () => {
    const [[east, west], backup] = await Promise.all([startSites(BACKED_UP), backupWithKeys(2)]);
    expect(await runRestoreJob(await inPlaceOptions(east.rehearsal, backup))).toMatchObject({ keys: 2 });
    await west.until('blocked');
    expect(await keyCounts(west.rehearsal)).toEqual([1, 1, 1]);

    await east.onMaster('FLUSHALL');
    await expect.poll(async () => (await west.status()).peer?.keys, SOON).toBe(0);
    await expect(west.send({ command: 'follow', skipDump: true })).rejects.toThrow('the other site is empty');
    await east.onMaster('MSET', 'a', '1', 'b', '2');
    await expect.poll(async () => (await west.status()).peer?.keys, SOON).toBe(2);
    // A poll that times out after the command has taken effect must not make the command fail.
    const polls = vi.spyOn(LocalSite.prototype, 'observe');
    onTestFinished(() => polls.mockRestore());
    await west.send({ command: 'follow' }, ({ message }) => {
      if (!message.startsWith('Replacing')) return;
      for (let poll = 0; poll < 10; poll++) polls.mockRejectedValueOnce(new Error('No agent has replied.'));
    });
    await expect.poll(() => keyCounts(west.rehearsal), SOON).toEqual([2, 2, 2]);
  },
);

it('a restore stops if the other site is promoted by force, and its site stays read-only', TIMEOUT, async () => {
  const [[east, west], backup] = await Promise.all([startSites(BACKED_UP), backupWithKeys(2)]);
  const [reached, resumed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  async function read(file: string) {
    const { load } = await incarnationOf(east.rehearsal);
    if (load?.replaces?.dump) {
      reached.resolve();
      await resumed.promise;
    }
    return backup.store.read(file);
  }
  const options = await inPlaceOptions(east.rehearsal, { ...backup, store: { read } });
  const outcome = runRestoreJob(options).catch(({ message }: Error) => message);
  await reached.promise;
  await west.send({ command: 'force-promote' });
  await expect.poll(async () => (await east.status()).site?.record.role, SOON).toBe('fenced');
  east.startWriting();
  resumed.resolve();

  expect(await outcome).toContain('The restore was stopped, because the other site is active.');
  await east.until('blocked', 'was fenced');
  expect([east.acknowledged.size, await west.onMaster('SET', 'live', 'value')]).toEqual([0, 'OK']);
});

it('a restore that ends during a network outage does not outrank a forced promotion', TIMEOUT, async () => {
  const [[east, west], backup] = await Promise.all([startSites(BACKED_UP), backupWithKeys(2)]);
  await east.stopBridge();
  await west.send({ command: 'force-promote' });
  await runRestoreJob(await inPlaceOptions(east.rehearsal, backup));
  const [restored, promoted] = await Promise.all([east, west].map((site) => incarnationOf(site.rehearsal)));
  expect(restored?.writer?.term).toBeLessThan(Number(promoted?.writer?.term));
  east.startBridge();
  await east.until('blocked', 'was fenced');
});

it('a site whose restore was interrupted can follow the other site once that site is back', TIMEOUT, async () => {
  const [east, west] = await startSites(BACKED_UP);
  await east.crash();
  const order = { order: 'restore', source: 'interrupted', keys: 2 };
  expect(await sendOrder(west.rehearsal, order, { pod: await headOf(west.rehearsal) })).toMatchObject({ code: 200 });
  await west.until('starting', "run 'cdkrs restore' again");
  east.start();
  await east.onMaster('SET', 'second', 'value');

  await west.until('blocked', "run 'cdkrs follow'");
  await west.send({ command: 'follow' });
  await west.until('following');
  await expect.poll(() => keyCounts(west.rehearsal), SOON).toEqual([2, 2, 2]);
});

it('a standby can be backed up although its servers have no replication link', TIMEOUT, async () => {
  const [east, west] = await startSites(BACKED_UP);
  const library = "#!lua name=library\nredis.register_function('one', function() return 1 end)";
  await east.onMaster('FUNCTION', 'LOAD', library);
  await east.onMaster('SET', 'expiring', 'value', 'PXAT', '4102444800000');
  await east.onMaster(
    'EVAL',
    "redis.call('SELECT', 3) for i = 1, 3000 do redis.call('HSET', 'h' .. i, 'f', i) end",
    '0',
  );
  await west.until('following');
  // The time of the last sync is saved every 10 s.
  await expect.poll(async () => (await west.status()).site?.record.syncedAt, SOON).toBeDefined();
  await Promise.all([east.crash(), west.crash()]);
  west.start();
  await expect.poll(async () => (await west.status()).site?.isSettled, SOON).toBe(true);

  await expect.poll(() => restoredBackupOf(west), SOON).toBeDefined();
  const copy = await restoredBackupOf(west);
  expect(await copy.ask('INFO', 'keyspace')).toMatch(/db0:keys=2,expires=1.*db3:keys=3000,/s);
  expect([await copy.ask('PEXPIRETIME', 'expiring'), await copy.ask('FCALL', 'one', '0')]).toEqual([4102444800000, 1]);
});
