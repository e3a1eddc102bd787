// @module-tag long
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { SiteStatus } from '../../../src/contract/site.js';
import { PeerSite } from '../../../src/programs/bridge/peer.js';
import { SOON, startSites } from './sites.js';

it('a standby follows a restarted site, but not a site on old snapshots', { timeout: 300_000 }, async () => {
  const [east, west] = await startSites();
  const { folder, pods } = east.rehearsal;
  const volumes = pods.map((pod) => [join(folder, pod, 'volumes/data'), join(folder, `${pod}.snapshot`)] as const);
  const read = () => west.rehearsal.view.redis('cache-0', 'GET', 'first');
  await east.crash();
  for (const [volume, snapshot] of volumes) cpSync(volume, snapshot, { recursive: true });
  east.start();
  await east.onMaster('SET', 'first', 'newer');
  // The standby would accept the loss of 5 s.
  await sleep(7000);
  await west.until('following');
  expect(await read()).toBe('newer');

  await east.crash();
  for (const [volume, snapshot] of volumes) {
    rmSync(volume, { recursive: true });
    cpSync(snapshot, volume, { recursive: true });
  }
  east.start();
  await east.onMaster('SET', 'second', 'value');
  await west.until('blocked', 'lacks the last');
  // The new heartbeats of the restored site must not end the wait.
  await sleep(3000);
  expect([(await west.status()).state, await read()]).toEqual(['blocked', 'newer']);

  await west.send({ command: 'follow' });
  await west.until('following');
  expect(await read()).toBe('value');
  expect(west.log.join()).toContain('keeps a dump');
});

it('a standby does not take an outdated status of the active site for lost data', { timeout: 180_000 }, async () => {
  const [east, west] = await startSites();
  const outdated = (await west.status()).peer as SiteStatus;
  await east.crash();
  await sleep(7000);
  east.start();
  await east.onMaster('SET', 'key', 'value');
  await west.until('following');

  // One poll returns a status that was read before the standby's latest sync.
  let polls = 0;
  const { poll } = PeerSite.prototype;
  const spy = vi.spyOn(PeerSite.prototype, 'poll').mockImplementation(async function (this: PeerSite, ownId) {
    await poll.call(this, ownId);
    if (ownId !== outdated.id && ++polls === 3) this.status = outdated;
    return this.status;
  });
  onTestFinished(() => spy.mockRestore());
  await expect.poll(() => polls, SOON).toBeGreaterThan(5);
  expect(west.log.join('\n')).not.toMatch(/lacks the last|may have lost data/);
});

it('a standby keeps its files when it follows a site that has lost only its last write', {
  timeout: 180_000,
}, async () => {
  const [east, west] = await startSites();
  const { folder, pods } = east.rehearsal;
  const volumes = pods.map((pod) => [join(folder, pod, 'volumes/data'), join(folder, `${pod}.snapshot`)] as const);
  const read = () => west.rehearsal.view.redis('cache-0', 'GET', 'last');
  const master = await east.rehearsal.healthy();
  await west.until('following');
  for (const [volume, snapshot] of volumes) cpSync(volume, snapshot, { recursive: true });
  await east.rehearsal.view.redis(master, 'SET', 'last', 'only on the standby');
  await expect.poll(read, SOON).toBe('only on the standby');
  await east.crash();
  for (const [volume, snapshot] of volumes) {
    rmSync(volume, { recursive: true });
    cpSync(snapshot, volume, { recursive: true });
  }
  east.start();
  await expect.poll(read, SOON).toBeNull();

  const keptWrites = () =>
    readdirSync(west.rehearsal.folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => /replaced-in-epoch.*\.aof$/.test(path))
      .some((path) => readFileSync(join(west.rehearsal.folder, path), 'latin1').includes('only on the standby'));
  await expect.poll(keptWrites, SOON).toBe(true);
});
