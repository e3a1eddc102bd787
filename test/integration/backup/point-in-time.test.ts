import { readdirSync, renameSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readCatalog } from '../../../src/programs/backup/find.js';
import type { PlainServer } from '../mover/support/plain-server.js';
import { pastSecond, replicated, servers, startArchive, until, untilRecorded } from './archive-support.js';
import { hasRclone } from './real-store.js';
import { backUp, restored } from './servers.js';
import { FOLDER } from './source.js';
import { realStore } from './store.js';

test.skipIf(!hasRclone)(
  'every second can be restored across an archiver restart, a failover and a bucket outage (rclone)',
  { tags: 'quick' },
  async () => {
    const { real, store } = await realStore();
    const [old, heir, replica] = (await servers(2)) as [PlainServer, PlainServer, PlainServer];
    let master = old;
    const source = replicated(() => master, replica);
    await old.ask('SET', 'oldest', 'here');
    const first = await startArchive(source, store);
    const known: { time: string; count: number }[] = [];
    const write = async () => {
      for (let index = 0; index < 100; index++) await master.ask('INCR', 'counter');
      known.push({ time: await pastSecond(), count: 100 * (known.length + 1) });
    };
    await write();
    await first.archive.stop();
    const { archive, events } = await startArchive(source, store);
    await write();
    await old.end();
    master = heir;
    await heir.ask('REPLICAOF', 'NO', 'ONE');
    await replica.ask('REPLICAOF', '127.0.0.1', `${heir.port}`);
    await until(() => events.filter(({ message }) => message.startsWith('Recording')).length > 1);
    await write();
    real.goAway();
    await write();
    await until(() => archive.status.problem?.includes('The remote is unreachable') === true);
    real.comeBack();
    await write();
    await heir.ask('SET', 'newer', 'wrong');
    await untilRecorded(heir, replica);
    await archive.stop();
    expect(events.map(({ event }) => event)).not.toContain('gap');
    expect((await readCatalog(store, 'shop')).incarnations[0]?.backups).toHaveLength(1);
    for (const { time, count } of known) {
      const target = await restored(store, { time });
      expect([time, await target.ask('GET', 'counter')]).toEqual([time, `${count}`]);
      expect([await target.ask('GET', 'oldest'), await target.ask('DBSIZE')]).toEqual(['here', 2]);
    }
    expect(await (await restored(store)).ask('GET', 'newer')).toBe('wrong');

    const [day = ''] = readdirSync(join(real.folder, FOLDER, 'archive'));
    const folder = join(real.folder, FOLDER, 'archive', day);
    const segments = readdirSync(folder).sort();
    const middle = segments[segments.length >> 1] as string;
    const time = known.at(-1)?.time;
    renameSync(join(folder, middle), join(real.folder, middle));
    await expect(restored(store, { time })).rejects.toThrow(
      /not in a recovery window.*the segment before .* is missing/,
    );
    await expect(restored(store)).rejects.toThrow(/The latest writes cannot be restored: the segment before/);
    renameSync(join(real.folder, middle), join(folder, middle));
    truncateSync(join(folder, middle), 50);
    await expect(restored(store, { time })).rejects.toThrow(`The segment ${middle} is invalid`);
  },
);

test.skipIf(!hasRclone)(
  'flushes are listed, and a restore stops exactly before one (rclone)',
  { tags: 'long' },
  async () => {
    const { store } = await realStore();
    const [master, replica] = (await servers(1)) as [PlainServer, PlainServer];
    const { archive } = await startArchive(
      replicated(() => master, replica),
      store,
    );
    // All of this happens within a second, so a restore by time could not separate the writes from the flush.
    await master.ask('SET', 'before', '1');
    await master.ask('FLUSHALL');
    await master.ask('SET', 'between', '1');
    await pastSecond();
    await master.lua("r('SET', 'in the script', '1') r('FLUSHDB')");
    await master.ask('SET', 'after', '1');
    await pastSecond();
    await backUp(replica, store);
    await archive.stop();
    const flushes = (await readCatalog(store, 'shop')).incarnations[0]?.flushes ?? [];
    expect(flushes.map(({ command }) => command)).toEqual(['FLUSHALL', 'FLUSHDB']);
    const keysBefore = async (index: number) =>
      (await restored(store, { beforeFlush: flushes[index]?.time })).ask('KEYS', '*');
    expect([await keysBefore(0), await keysBefore(1)]).toEqual([['before'], ['between']]);
    await expect(restored(store, { beforeFlush: '2020-01-01T00:00:00Z' })).rejects.toThrow(flushes[0]?.time);
  },
);
