// @module-tag long
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { startSites } from './sites.js';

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
