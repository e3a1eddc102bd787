// @module-tag long
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { replicaDumps, SentinelSource } from '../../../src/programs/backup/take.js';
import { incarnationOf, sendOrder } from '../../support/feeder-client.js';
import { server } from '../mover/support/migration.js';
import { type Site, SOON, startSites } from './sites.js';

const TIMEOUT = { timeout: 300_000 };

function read(site: Site, key: string, pod = 'cache-0') {
  return site.rehearsal.view.redis(pod, 'GET', key);
}

async function readiness({ rehearsal: { endpoints } }: Site, of: string, pod = 'cache-1'): Promise<number> {
  return (await fetch(`http://${endpoints.addressOf(pod)}:${endpoints.agentPort}/readyz?of=${of}`)).status;
}

it('a standby follows through failovers and a cut link, unseen by the master', TIMEOUT, async () => {
  const [east, west] = await startSites();
  const { rehearsal } = east;
  west.log.length = 0;
  const fullSyncs = await west.fullSyncs();
  east.startWriting();
  for (let failover = 0; failover < 3; failover++) {
    rehearsal.killServer(await rehearsal.healthy());
    await sleep(100);
    // The Sentinels would list the standby as a third replica, and the topology would not count as healthy.
    const master = await rehearsal.healthy();
    await west.until('following');
    expect((await rehearsal.view.info(master, 'replication')).connected_slaves).toBe('2');
  }
  east.link.cut();
  await sleep(3000);
  expect((await west.status()).lagSeconds).toBeGreaterThanOrEqual(3);
  expect([await readiness(west, 'replica'), await readiness(west, 'master')]).toEqual([200, 503]);
  // The time of the last sync is on the volumes, so a new bridge does not understate the lag.
  await west.stopBridge();
  west.startBridge();
  await west.until('disconnected');
  expect((await west.status()).lagSeconds).toBeGreaterThanOrEqual(3);
  east.link.heal();
  await east.stopWriting();
  await west.until('following');
  expect(east.acknowledged.size).toBeGreaterThan(0);
  expect(await east.missingOn(await rehearsal.healthy(), east)).toEqual([]);
  expect(await west.missingOn('cache-0', east)).toEqual([]);
  expect(await west.fullSyncs()).toBe(fullSyncs);
  expect(west.log.filter((line) => line.includes('A partial resync is not possible'))).toEqual([]);
});

it('a standby stays read-only when it loses pods and volumes, and can be backed up', TIMEOUT, async () => {
  const [east, west] = await startSites();
  west.startWriting();
  await west.crash();
  west.rehearsal.loseVolume('cache-0');
  await east.onMaster('SET', 'second', 'value');
  west.start();
  await west.until('following');
  await expect.poll(() => read(west, 'second', 'cache-2'), SOON).toBe('value');
  expect(west.acknowledged.size).toBe(0);

  const { user, password } = west.server('cache-0');
  const { agentPort, masterName } = west.rehearsal.endpoints;
  const source = new SentinelSource({
    masterName,
    sentinels: [],
    agentPort,
    standbyServers: west.rehearsal.servers.map((pod) => west.server(pod)),
    login: () => ({ user, password }),
  });
  await expect.poll(() => source.replicas().then(({ length }) => length), SOON).toBe(2);
  expect(await source.incarnation()).toBe((await incarnationOf(west.rehearsal)).id);
  const dump = await replicaDumps(source).dump();
  dump.close();
  expect(dump.facts.keys).toBe(2);
  const foreign = { order: 'attach', host: '127.0.0.1', port: 1, source: 'a backup', discard: true };
  expect(await sendOrder(west.rehearsal, foreign)).toMatchObject({ code: 409 });
});

it('after a forced promotion, the old site is fenced, keeps its data, and follows on request', TIMEOUT, async () => {
  const [east, west] = await startSites();
  east.startWriting();
  await sleep(500);
  for (const { link } of [east, west]) link.cut();
  await east.onMaster('SET', 'only in the east', 'value');
  await sleep(500);
  await east.crash();
  const lostSince = Date.now() - ((await west.status()).lagSeconds as number) * 1000;
  await west.send({ command: 'force-promote' });
  await west.onMaster('SET', 'only in the west', 'value');
  const missing = await west.missingOn('cache-0', east);
  expect(missing.length).toBeGreaterThan(0);
  expect(Math.min(...missing)).toBeGreaterThanOrEqual(lostSince);

  const acknowledged = east.acknowledged.size;
  for (const { link } of [east, west]) link.heal();
  // The servers could start long before the bridge does.
  east.rehearsal.start();
  await sleep(8000);
  east.startBridge();
  await east.until('blocked', 'was fenced');
  await expect.poll(() => read(east, 'only in the east'), SOON).toBe('value');
  await expect.poll(async () => (await east.status()).site?.isSettled, SOON).toBe(true);
  expect(east.acknowledged.size).toBe(acknowledged);

  await east.send({ command: 'follow' });
  await east.until('following');
  expect([await read(east, 'only in the east'), await read(east, 'only in the west')]).toEqual([null, 'value']);
  const folders = east.rehearsal.servers.map((pod) => join(east.rehearsal.folder, pod, 'volumes/data/redis'));
  const [[folder = '', file = ''] = []] = folders.flatMap((one) =>
    readdirSync(one).flatMap((name) => (/^replaced-.*\.rdb$/.test(name) ? [[one, name]] : [])),
  );
  const reader = await server(undefined, ['--dir', folder, '--dbfilename', file, '--appendonly', 'no']);
  await expect.poll(() => reader.ask('GET', 'only in the east'), SOON).toBe('value');
});

it('a running site stops accepting writes when it reaches a site with a higher term', TIMEOUT, async () => {
  const [east, west] = await startSites();
  for (const { link } of [east, west]) link.cut();
  await west.until('disconnected');
  // Server 0 is empty, so another server must become master.
  await west.rehearsal.crashPod('cache-0');
  west.rehearsal.loseVolume('cache-0');
  // The pod stays down until the bridge has noticed, because a restart can fit between two of the bridge's polls.
  await expect.poll(async () => (await west.status()).site?.servers, SOON).toBe(2);
  west.rehearsal.start(['cache-0']);
  await expect.poll(async () => (await west.status()).site?.isSettled, SOON).toBe(true);
  await west.send({ command: 'force-promote' });
  expect(await west.onMaster('GET', 'first')).toBe('value');
  east.startWriting();
  await expect.poll(() => east.acknowledged.size, SOON).toBeGreaterThan(0);
  for (const { link } of [east, west]) link.heal();
  await expect.poll(async () => (await east.status()).site, SOON).toMatchObject({ hasMaster: false, isSettled: true });
  await sleep(100);
  const acknowledged = east.acknowledged.size;
  await sleep(3000);
  expect(east.acknowledged.size).toBe(acknowledged);
  await expect.poll(() => east.missingOn('cache-2', east), SOON).toEqual([]);
});

it('a site that returns without its volumes is read-only, and the standby keeps its data', TIMEOUT, async () => {
  const [east, west] = await startSites();
  await east.crash();
  for (const pod of east.rehearsal.pods) east.rehearsal.loseVolume(pod);
  east.startWriting();
  east.start();
  await east.until('no-active-site');
  await expect.poll(async () => (await east.status()).site?.isSettled, SOON).toBe(true);
  expect(east.acknowledged.size).toBe(0);
  await east.stopWriting();
  await expect(east.send({ command: 'force-promote' })).rejects.toThrow('this site is empty');
  // Even a person who promotes the wrong site during a partition does not lose the only copy.
  west.link.cut();
  await east.until('disconnected');
  await east.send({ command: 'force-promote' });
  west.link.heal();
  await west.until('blocked');
  expect(await read(west, 'first')).toBe('value');
  await west.send({ command: 'force-promote' });
  // The other site is fenced, and follows without a command because it is empty.
  await east.until('following');
  expect(await read(east, 'first')).toBe('value');
});

it('a standby can be promoted while a full sync is being transferred', TIMEOUT, async () => {
  const [east, west] = await startSites();
  await west.stopBridge();
  await east.onMaster('EVAL', "for i = 1, 500 do redis.call('SETRANGE', 'filler' .. i, 20000, 'x') end", '0');
  // The dump is sent in small pieces, and takes 50 s.
  const slowly = ['CONFIG', 'SET', 'rdb-key-save-delay', '100000', 'rdbcompression', 'no'];
  for (const pod of east.rehearsal.servers) await east.rehearsal.view.redis(pod, ...slowly);
  // Restarted servers have lost their replication ID, and need a full sync.
  await west.crash();
  west.rehearsal.start();
  west.startBridge();
  await west.until('syncing', 'A full sync is running');
  await east.crash();
  await west.send({ command: 'force-promote' });
  expect([await west.onMaster('GET', 'first'), await west.onMaster('DBSIZE')]).toEqual(['value', 1]);
});
