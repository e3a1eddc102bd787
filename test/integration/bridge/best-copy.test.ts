// @module-tag long
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { BridgeCommand, BridgeEvent } from '../../../src/contract/site.js';
import { headOf } from '../../support/feeder-client.js';
import { commandFor } from '../topology/support/command.js';
import { addKeys, keysOnServers } from '../topology/support/data.js';
import { appendOnlyFile, untilStamped } from '../topology/support/volume.js';
import { type Site, SOON, startSites } from './sites.js';

const TIMEOUT = { timeout: 300_000 };

/** Waits until these servers have the keys in their files. */
async function untilStored({ rehearsal }: Site, pods: readonly string[], keys: number): Promise<void> {
  for (const pod of pods) {
    await expect.poll(() => rehearsal.view.redis(pod, 'DBSIZE'), SOON).toBe(keys);
    await expect
      .poll(() => rehearsal.view.info(pod, 'persistence'), SOON)
      .toMatchObject({ aof_rewrite_in_progress: '0' });
  }
  await sleep(2000);
}

/** Runs `cdkrs promote --force` once the site has a head, and returns its output. */
async function promoteByForce(site: Site): Promise<string> {
  const { run, serve } = commandFor(site.rehearsal);
  await serve<BridgeCommand>('bridge', async (command, reply: (event: BridgeEvent) => void) =>
    command.command === 'status'
      ? reply({ event: 'status', status: await site.status(), message: '' })
      : site.send(command, reply),
  );
  await headOf(site.rehearsal);
  const { status, stdout, stderr } = await run(['promote', 'cache', '--force', '--yes']);
  expect(status, stdout + stderr + site.rehearsal.tails()).toBe(0);
  return stdout;
}

/** Returns a stopped standby whose servers have 2,001, 1,001 and 2,001 keys. The active site is lost. */
async function standbyWithStaleServer(): Promise<Site> {
  const [east, west] = await startSites();
  const master = await east.rehearsal.healthy();
  await addKeys(east.rehearsal, master, 'early', 1000);
  await untilStored(west, west.rehearsal.servers, 1001);
  await untilStamped(west.rehearsal);
  await west.rehearsal.crashPod('cache-1');
  await addKeys(east.rehearsal, master, 'late', 1000);
  await untilStored(west, ['cache-2'], 2001);
  await Promise.all([east.crash(), west.crash()]);
  return west;
}

it('a forced promotion salvages a damaged copy that loses less than the intact one', TIMEOUT, async () => {
  const west = await standbyWithStaleServer();
  for (const pod of ['cache-0', 'cache-2']) {
    const file = appendOnlyFile(west.rehearsal, pod, 'incr');
    writeFileSync(file, readFileSync(file).fill(0, 40_960, 45_056));
  }
  west.start();
  await expect.poll(async () => (await west.status()).site, SOON).toMatchObject({ keys: 1001, isSettled: true });
  const keys = Number(/elected with (\d+) keys, as announced/.exec(await promoteByForce(west))?.[1]);
  expect(keys).toBeGreaterThan(1001);
  const master = await west.rehearsal.healthy();
  // The salvage resumes at the active site's next stamp, which precedes these keys.
  expect(await west.rehearsal.view.redis(master, 'KEYS', 'late:*')).toHaveLength(1000);
  expect(await keysOnServers(west.rehearsal)).toEqual([keys, keys, keys]);
});

it('a forced promotion of a restarted standby keeps its newest copy', TIMEOUT, async () => {
  const west = await standbyWithStaleServer();
  west.rehearsal.loseVolume('cache-0');
  west.start();
  await expect.poll(async () => (await west.status()).site, SOON).toMatchObject({ keys: 2001, isSettled: true });
  expect(await promoteByForce(west)).toContain('cache-2 was elected with 2001 keys, as announced');
  await west.rehearsal.healthy();
  expect(await keysOnServers(west.rehearsal)).toEqual([2001, 2001, 2001]);
});

it('data that was discarded does not win on a server that missed its replacement', TIMEOUT, async () => {
  const [east, west] = await startSites({}, { environment: { WHEN_ABANDONED_AFTER: '3' } });
  for (const { link } of [east, west]) link.cut();
  await west.until('disconnected');
  await addKeys(east.rehearsal, await east.rehearsal.healthy(), 'discarded', 150, east.rehearsal.servers);
  expect(await promoteByForce(west)).toContain('as announced');
  await addKeys(west.rehearsal, await west.rehearsal.healthy(), 'kept', 2100);
  for (const { link } of [east, west]) link.heal();
  await east.until('blocked', 'was fenced');
  await expect.poll(async () => (await east.status()).site?.isSettled, SOON).toBe(true);
  await east.rehearsal.crashPod('cache-2');
  await expect.poll(async () => (await east.status()).peer?.hasMaster, SOON).toBe(true);
  await east.send({ command: 'follow' });
  await untilStored(east, ['cache-0', 'cache-1'], 2101);
  await Promise.all([east.crash(), west.crash()]);
  east.rehearsal.start(['cache-1', 'cache-2']);
  east.startBridge();
  await expect.poll(async () => (await east.status()).site, SOON).toMatchObject({ keys: 2101, servers: 2 });
  expect(await promoteByForce(east)).toMatch(/cache-0 may have newer data.*with 2101 keys, as announced/s);
  east.rehearsal.start(['cache-0']);
  await east.rehearsal.healthy();
  expect(await keysOnServers(east.rehearsal)).toEqual([2101, 2101, 2101]);
});
