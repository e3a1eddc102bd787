import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { type Site, SOON, startSites, switchTo } from './sites.js';

/** Stops the writers, and checks that every server of both sites has every acknowledged write. */
async function expectNothingLost(active: Site, standby: Site): Promise<void> {
  const before = active.acknowledged.size;
  await expect.poll(() => active.acknowledged.size, SOON).toBeGreaterThan(before + 20);
  await Promise.all([active.stopWriting(), standby.stopWriting()]);
  for (const site of [active, standby]) {
    for (const pod of site.rehearsal.servers) {
      await expect.poll(() => site.missingOn(pod, active, standby), SOON).toEqual([]);
    }
  }
}

async function switchAndBack(east: Site, west: Site): Promise<void> {
  const fullSyncs = async () => (await east.fullSyncs()) + (await west.fullSyncs());
  const before = await fullSyncs();
  for (const site of [east, west]) site.startWriting();
  await expect.poll(() => east.acknowledged.size, SOON).toBeGreaterThan(20);
  expect(west.acknowledged.size).toBe(0);
  for (const [to, from] of [[west, east] as const, [east, west] as const]) {
    expect((await switchTo(to, from)).join('\n')).not.toMatch(/Warning|active again/);
    await to.rehearsal.healthy();
    await from.until('following');
  }
  await expectNothingLost(east, west);
  expect(west.acknowledged.size).toBeGreaterThan(0);
  expect(await fullSyncs()).toBe(before);
  expect((await east.status()).site?.record).toMatchObject({ role: 'active', term: 3 });
}

it('a planned switch and the switch back lose no write and need no full sync', { tags: 'quick' }, async () => {
  const [east, west] = await startSites();
  await switchAndBack(east, west);
});

it('a switch and the switch back also work for durable Valkey sites whose master is not server 0', {
  tags: 'long',
  timeout: 240_000,
}, async () => {
  const [east, west] = await startSites({ profile: Profile.DURABLE, engine: Engine.valkey() });
  await east.rehearsal.replacePod('cache-0');
  expect(await east.rehearsal.healthy()).not.toBe('cache-0');
  await west.until('following');
  await switchAndBack(east, west);
});

it('repeating the command completes a switch that a crash has interrupted', {
  tags: 'long',
  timeout: 400_000,
}, async () => {
  let [from, to] = await startSites();
  const restartBridge = (site: Site) => site.stopBridge().then(() => site.startBridge());
  const restartSite = (site: Site) => site.crash().then(() => site.start());
  const interruptions: (() => Promise<unknown>)[] = [
    // The command is killed after the demotion, before it has ordered the promotion.
    () => from.send({ command: 'demote' }),
    // The standby misses the last writes, and the demoted site can no longer send them.
    async () => {
      from.link.cut();
      await sleep(200);
      await from.send({ command: 'demote' });
      await restartBridge(from);
      from.link.heal();
    },
    async () => {
      await from.send({ command: 'demote' });
      await restartSite(from);
    },
    async () => {
      await from.send({ command: 'demote' });
      await restartSite(to);
    },
  ];
  for (const interrupt of interruptions) {
    await expect.poll(async () => (await from.status()).site?.isSettled, SOON).toBe(true);
    await expect.poll(async () => (await from.status()).peer?.isSettled, SOON).toBe(true);
    for (const site of [from, to]) site.startWriting();
    await sleep(200);
    await interrupt();
    await switchTo(to, from);
    await from.until('following');
    await expectNothingLost(to, from);
    [from, to] = [to, from];
  }
});
