// @module-tag long
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { expect, it, onTestFinished } from 'vitest';
import { MASTER_PROXY_PORT } from '../../../src/contract/ports.js';
import { Profile } from '../../../src/index.js';
import { inBullMq, installedBullMq } from '../../e2e/clients/programs/bullmq.js';
import { installedGlide } from '../../e2e/clients/programs/glide.js';
import { read } from '../../repository/docs/support/pages.js';
import { forceSentinelFailover } from '../../support/sentinel-failover.js';
import { SOON } from '../engines/support.js';
import { hasHaproxy, RehearsedProxy } from '../topology/support/proxy.js';
import { healthyRehearsal, objectsOf } from '../topology/support/rehearsed.js';
import { BoundTopology, WITH_DOWNLOAD, WITH_USER } from './failovers.js';

/** Returns the first code block below a heading of docs/clients.md. */
function recipe(heading: string): string {
  return /```\w+\n(.*?)\n```/s.exec(read('docs/clients.md').split(`# ${heading}\n`)[1] ?? '')?.[1] ?? '';
}

it.skipIf(!hasHaproxy)('the recipe for BullMQ follows a switchover and a crash', WITH_DOWNLOAD, async ({ skip }) => {
  const folder = (await installedBullMq()) ?? skip('BullMQ is not available');
  const topology = await BoundTopology.of(WITH_USER);
  await topology.start();
  const queue = topology.run(inBullMq(folder));
  await topology.throughFailovers((stage) => topology.expectWrites({ queue }, stage));
  expect(queue.failed.filter((line) => line.includes('start'))).toEqual([]);
});

it.skipIf(!hasHaproxy)(
  'the recipe for Valkey Glide follows a switchover and a crash',
  { timeout: 300_000 },
  async ({ skip }) => {
    const folder = (await installedGlide()) ?? skip('Valkey Glide is not available');
    const props = { access: { master: true }, profile: Profile.DURABLE };
    const { rehearsal, master } = await healthyRehearsal(props);
    const { password } = rehearsal.endpoints;
    const proxy = await RehearsedProxy.of(objectsOf(props), rehearsal);
    proxy.start();
    await expect.poll(() => proxy.ask(['PING'], MASTER_PROXY_PORT, password), SOON).toMatchObject({ reply: 'PONG' });
    const code = recipe('Valkey Glide')
      .replace('6379', `${MASTER_PROXY_PORT}`)
      .replace('production-master', proxy.address);
    const connect = compileFunction(`return (async () => { ${code} return cache; })()`, ['GlideClient', 'password']);
    const cache = await connect(createRequire(join(folder, 'main.js'))('@valkey/valkey-glide').GlideClient, password);
    onTestFinished(() => cache.close());
    const expectWriteOn = async (pod: string) => {
      await expect.poll(() => cache.set('master', pod), SOON).toBe('OK');
      expect(await rehearsal.view.redis(pod, 'GET', 'master')).toBe(pod);
    };

    await expectWriteOn(master);
    // This blocks for longer than the recipe's `requestTimeout`.
    expect(await cache.blpop(['jobs'], 4)).toBeNull();
    await forceSentinelFailover(rehearsal, master);
    await expectWriteOn(await rehearsal.masterOtherThan(master));
    const second = await rehearsal.healthy();
    rehearsal.killServer(second);
    await expectWriteOn(await rehearsal.masterOtherThan(second));
  },
);
