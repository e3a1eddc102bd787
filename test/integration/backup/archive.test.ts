import { randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { PlainServer } from '../mover/support/plain-server.js';
import { pastSecond, replicated, servers, startArchive, stopAfterWrite, until } from './archive-support.js';
import { hasRclone } from './real-store.js';
import { backUp, restored } from './servers.js';
import { INCARNATION, sourceOf } from './source.js';
import { realStore } from './store.js';

test.skipIf(!hasRclone)(
  'a bucket outage that overflows the queue causes a gap, which ends with the next backup (rclone)',
  { tags: 'long', timeout: 90_000 },
  async () => {
    const { real, store } = await realStore();
    const [master] = (await servers(1)) as [PlainServer];
    const { archive, events } = await startArchive(sourceOf(master), store, { maxQueuedBytes: 2 ** 20 });
    await master.ask('SET', 'before', 'here');
    const before = await pastSecond();
    await master.ask('SET', 'lost', 'in time');
    const within = await pastSecond();
    real.goAway();
    const write = (bytes: number) => master.ask('SET', 'large', randomBytes(bytes).toString('base64'));
    await write(6 * 2 ** 20);
    await until(() => events.some(({ message }) => message.includes('The upload queue is full')));
    // This is more than the master's backlog holds.
    await write(12 * 2 ** 20);
    await master.ask('FLUSHALL');
    const lost = await pastSecond();
    real.comeBack();
    await until(() => events.some(({ event }) => event === 'gap'));
    await backUp(master, store);
    await until(() => archive.status.problem === undefined);
    await master.ask('SET', 'after', 'here');
    const after = await pastSecond();
    await stopAfterWrite(archive, () => master.ask('SET', 'newer', 'wrong'));
    expect(await (await restored(store, { time: before })).ask('KEYS', '*')).toEqual(['before']);
    expect(await (await restored(store, { time: within })).ask('DBSIZE')).toBe(2);
    expect(await (await restored(store, { time: after })).ask('KEYS', '*')).toEqual(['after']);
    await expect(restored(store, { time: lost })).rejects.toThrow(/Recovery windows: .* to .*, .* to /);
  },
);

test.skipIf(!hasRclone)("the archiver never writes a new incarnation into the old one's folder (rclone)", async () => {
  const { real, store } = await realStore();
  const [[master, replica], [empty]] = (await Promise.all([servers(1), servers(1)])) as [
    [PlainServer, PlainServer],
    [PlainServer],
  ];
  let current = replicated(() => master, replica);
  const source = {
    incarnation: () => current.incarnation(),
    master: () => current.master(),
    replicas: () => current.replicas(),
  };
  const { archive, ended } = await startArchive(source, store);
  await master.ask('SET', 'order', '1');
  await pastSecond();
  current = sourceOf(empty, 'bbbb2222');
  await replica.end();
  await ended;
  await archive.stop();
  expect(readdirSync(join(real.folder, 'cache'))).toEqual([`shop_${INCARNATION}`]);
  expect(await (await restored(store)).ask('KEYS', '*')).toEqual(['order']);
});
