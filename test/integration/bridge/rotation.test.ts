// @module-tag long
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { type Site, SOON, startSites } from './sites.js';

/** Restarts the bridges with passwords that the other site refuses, as after a rotation on one site. */
async function mismatchPasswords(east: Site, west: Site): Promise<void> {
  await Promise.all([east.stopBridge(), west.stopBridge()]);
  east.connectTo(west, 'old');
  west.connectTo(east, 'new');
  west.startBridge();
}

it('a site that returns after a promotion and a password rotation accepts no write', { timeout: 300_000 }, async () => {
  const [east, west] = await startSites();
  await mismatchPasswords(east, west);
  east.startBridge();
  // A rotation alone must not stop the active site.
  await expect.poll(() => east.status(), SOON).toMatchObject({ state: 'active', isLoginRefused: true });
  await east.onMaster('SET', 'only in the east', 'value');

  await east.crash();
  await west.send({ command: 'force-promote' });
  east.startWriting();
  east.start();
  await expect
    .poll(async () => (await east.status()).site, SOON)
    .toMatchObject({ record: { role: 'fenced' }, servers: 3 });
  await sleep(1000);
  expect(east.acknowledged.size).toBe(0);
  expect(await west.onMaster('SET', 'only in the west', 'value')).toBe('OK');
});

it('a running site is fenced by a promoted site that refuses its password', { timeout: 300_000 }, async () => {
  const [east, west] = await startSites();
  await mismatchPasswords(east, west);
  await west.until('disconnected');
  await west.send({ command: 'force-promote' });
  east.startBridge();
  const fenced = { record: { role: 'fenced' }, hasMaster: false, servers: 3 };
  await expect.poll(async () => (await east.status()).site, SOON).toMatchObject(fenced);
  expect(await west.onMaster('GET', 'first')).toBe('value');
});
