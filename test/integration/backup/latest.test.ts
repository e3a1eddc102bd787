import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { dayOf, nameOf } from '../../../src/programs/backup/archive/segments.js';
import type { PlainServer } from '../mover/support/plain-server.js';
import { pastSecond, replicated, servers, startArchive, until } from './archive-support.js';
import { hasRclone } from './real-store.js';
import { backUp, restored, server } from './servers.js';
import { FOLDER } from './source.js';
import { realStore } from './store.js';

describe.skipIf(!hasRclone)('a restore of the latest state (rclone)', () => {
  test('does not fall back to an older backup if the newest one is damaged', async () => {
    const [{ real, store }, source] = await Promise.all([realStore(), server()]);
    const older = await backUp(source, store, { now: new Date(Date.now() - 60_000) });
    await source.ask('SET', 'order', '1');
    const newest = await backUp(source, store);
    rmSync(join(real.folder, FOLDER, `${newest.name}.rdb`));
    await expect(restored(store)).rejects.toThrow(`${newest.name}.json is ignored because its dump is missing`);
    expect(await (await restored(store, { backup: older.name })).ask('DBSIZE')).toBe(0);
  });

  test('does not fall back to an older state if the newest segment of the archive is empty', async () => {
    const [{ real, store }, source] = await Promise.all([realStore(), server()]);
    const { name, replicationId, offset } = await backUp(source, store, { now: new Date(Date.now() - 60_000) });
    const addEmptySegment = (secondsAgo: number) => {
      const begin = Math.floor(Date.now() / 1000) - secondsAgo;
      const segment = { begin, end: begin + 5, from: offset, to: offset + 100, replicationId, isFirst: true };
      const folder = join(real.folder, FOLDER, 'archive', dayOf(segment));
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, nameOf(segment)), '');
      return nameOf(segment);
    };
    // Neither a segment from before the backup nor one with a date in the future has later writes.
    for (const secondsAgo of [600, -600]) addEmptySegment(secondsAgo);
    expect(await (await restored(store)).ask('DBSIZE')).toBe(0);
    const newest = addEmptySegment(30);
    await expect(restored(store)).rejects.toThrow(`the segment ${newest} is empty`);
    expect(await (await restored(store, { backup: name })).ask('DBSIZE')).toBe(0);
  });

  test('includes the archive if the newest backup was taken just before a failover', {
    tags: 'long',
    timeout: 90_000,
  }, async () => {
    const { store } = await realStore();
    const [old, heir, replica] = (await servers(2)) as [PlainServer, PlainServer, PlainServer];
    let master = old;
    const source = replicated(() => master, replica);
    const write = async (key: string) => {
      await master.ask('SET', key, '1');
      await until(async () => (await replica.ask('EXISTS', key)) === 1 && (await heir.ask('EXISTS', key)) === 1);
    };
    await (await startArchive(source, store)).archive.stop();
    // The archiver records these writes after the failover, under another replication ID than that of the dump.
    await write('before');
    await backUp(replica, store);
    await old.end();
    master = heir;
    await heir.ask('REPLICAOF', 'NO', 'ONE');
    await replica.ask('REPLICAOF', '127.0.0.1', `${heir.port}`);
    await write('between');
    const { archive } = await startArchive(source, store);
    await write('after');
    await pastSecond();
    await archive.stop();
    expect(await (await restored(store)).ask('EXISTS', 'before', 'between', 'after')).toBe(3);
  });
});
