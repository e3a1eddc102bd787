import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import { serverUsers } from '../../../src/constructs/topology/rights.js';
import { findBackup, restoreBackup } from '../../../src/programs/backup/restore.js';
import { restoreWhenReady } from '../../../src/programs/backup/restore-job.js';
import { Store } from '../../../src/programs/backup/store.js';
import { prune, takeBackup } from '../../../src/programs/backup/take.js';
import { MARKER } from '../../../src/programs/mover/marker.js';
import { once } from '../../../src/programs/mover/side.js';
import { contents, fillWithAll } from '../mover/support/contents.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { hasRclone, RealStore } from './real-store.js';
import { server, sideOf } from './servers.js';

async function realStore(): Promise<{ store: Store; files: () => string[]; folder: string }> {
  const real = await RealStore.start();
  onTestFinished(() => real.stop());
  const store = new Store(real.port, 's3:bucket/cache');
  await store.ready();
  const folder = join(real.folder, 'cache');
  return { store, folder, files: () => readdirSync(folder).sort() };
}

const DAY = 24 * 60 * 60 * 1000;
const [OLDEST, NEWEST] = [new Date('2026-12-01T03:00:00Z'), new Date('2026-12-05T03:00:00Z')];

test.skipIf(!hasRclone)('a backup in a real store is what was there, on any engine (rclone)', async () => {
  const { store, files } = await realStore();
  const [source, target] = [await server(), await server(PROGRAMS.at(-1))];
  await fillWithAll(source);
  const taken = await takeBackup('cache', sideOf(source), store, NEWEST);
  expect(taken).toMatchObject({ topology: 'cache', keys: 13, engine: expect.stringMatching(/^(Redis|Valkey) \d/) });
  expect(files()).toEqual(['2026-12-05T03-00-00Z.json', '2026-12-05T03-00-00Z.rdb']);
  const before = await contents(source);
  await source.ask('FLUSHALL');
  await restoreBackup(sideOf(target), store, await findBackup(store, 'latest'));
  expect(await contents(target)).toEqual(before);
  // And never over data.
  await expect(restoreBackup(sideOf(target), store, { name: 'latest' })).rejects.toThrow();
});

test.skipIf(!hasRclone)(
  'a backup is taken and restored where applications have users of their own (rclone)',
  async () => {
    const { store } = await realStore();
    const [source, target] = [await server(), await server(PROGRAMS.at(-1))];
    await source.ask('SET', 'key', 'value');
    const props = { users: [{ name: 'shop' }], defaultUser: 'closed', engine: 'redis' } as const;
    for (const [one, users] of [
      [source, serverUsers({ ...props, isBackedUp: true })],
      [target, serverUsers({ ...props, isMoved: true })],
    ] as const) {
      for (const [, name = '', rights = ''] of users.matchAll(/^user (\S+) (.*)$/gm))
        if (name !== 'default') await one.ask('ACL', 'SETUSER', name, 'on', '>secret', ...rights.split(' '));
    }
    expect(await takeBackup('cache', sideOf(source, 'backup'), store)).toMatchObject({ keys: 1 });
    expect(await restoreBackup(sideOf(target, 'mover'), store, await findBackup(store, 'latest'))).toBe(1);
    // Sentinel's word that a server is master is checked with it.
    expect(await once({ ...source.endpoint, user: 'backup' }, 'ROLE')).toContain('master');
    // Whoever takes backups can change nothing.
    await expect(once({ ...source.endpoint, user: 'backup' }, 'SET', 'key', 'another')).rejects.toThrow('NOPERM');
  },
);

test.skipIf(!hasRclone)("a dump that somebody else has written is restored by its file's name (rclone)", async () => {
  const { store, folder } = await realStore();
  const [source, target] = [await server(), await server()];
  await source.ask('SET', 'key', 'value');
  await takeBackup('cache', sideOf(source), store, NEWEST);
  const dump = readFileSync(join(folder, '2026-12-05T03-00-00Z.rdb'));
  await store.write('export.rdb', Readable.from([dump]));
  expect(await restoreBackup(sideOf(target), store, await findBackup(store, 'export.rdb'))).toBe(1);
  expect(await target.ask('KEYS', '*')).toEqual(['key']);
});

test.skipIf(!hasRclone)('those beyond the number that is kept go, and dumps without a manifest (rclone)', async () => {
  const { store, files, folder } = await realStore();
  const side = sideOf(await server());
  for (let day = 0; day < 5; day++) await takeBackup('cache', side, store, new Date(OLDEST.getTime() + day * DAY));
  writeFileSync(join(folder, '2026-11-30T03-00-00Z.rdb'), 'half of one');
  writeFileSync(join(folder, 'notes.txt'), "somebody's");
  const removed = await prune(store, 2, NEWEST);
  expect(removed).toEqual([
    '2026-12-03T03-00-00Z',
    '2026-12-02T03-00-00Z',
    '2026-12-01T03-00-00Z',
    '2026-11-30T03-00-00Z',
  ]);
  const left = ['2026-12-04T03-00-00Z', '2026-12-05T03-00-00Z'].flatMap((name) => [`${name}.json`, `${name}.rdb`]);
  expect(files()).toEqual([...left, 'notes.txt']);
  await expect(findBackup(store, '2026-12-01T03-00-00Z')).rejects.toThrow('there are 2026-12-05T03-00-00Z, 2026-12-04');
});

test.skipIf(!hasRclone)(
  'a dump that was changed in the store is never taken for complete, and a new attempt begins again (rclone)',
  async () => {
    const { store, folder } = await realStore();
    const [source, target] = [await server(), await server()];
    await source.ask('SET', 'key', 'value');
    await takeBackup('cache', sideOf(source), store, NEWEST);
    const file = join(folder, '2026-12-05T03-00-00Z.rdb');
    const good = readFileSync(file);
    writeFileSync(file, Buffer.from(good.toString('latin1').replace('value', 'wrong'), 'latin1'));
    const backup = await findBackup(store, 'latest');
    const job = restoreWhenReady(sideOf(target), store, 'latest', { log() {}, pauseMs: 10 });
    await expect(job).rejects.toThrow(/cannot be restored: .*checksum.*; choose another backup/);
    writeFileSync(file, good);
    await restoreBackup(sideOf(target), store, backup);
    expect([await target.ask('GET', 'key'), await target.ask('DBSIZE')]).toEqual(['value', 1]);
  },
);

test.skipIf(!hasRclone)('the key that a verification writes for a moment is not taken for data (rclone)', async () => {
  const { store } = await realStore();
  const [source, target] = [await server(), await server()];
  await source.ask('SET', 'key', 'value');
  await takeBackup('cache', sideOf(source), store, NEWEST);
  await target.ask('SET', 'verification', 'token');
  const said: string[] = [];
  const log = ({ message }: { message: string }) => {
    if (said.push(message) === 1) void target.ask('DEL', 'verification');
  };
  // Without an archive the last second is that of the newest backup.
  await restoreWhenReady(sideOf(target), store, 'last-second', { log, pauseMs: 300 });
  expect(await target.ask('KEYS', '*')).toEqual(['key']);
  await restoreWhenReady(sideOf(target), store, 'latest', { log, pauseMs: 10 });
  expect(said.at(-1)).toMatch(/^nothing to do/);
});

test.skipIf(!hasRclone)('a backup from the time of a migration is restored, without its marker (rclone)', async () => {
  const { store } = await realStore();
  const [source, target] = [await server(), await server()];
  await source.ask('MSET', 'key', 'value', MARKER, 'independent');
  await takeBackup('cache', sideOf(source), store, NEWEST);
  await restoreBackup(sideOf(target), store, await findBackup(store, 'latest'));
  expect(await target.ask('KEYS', '*')).toEqual(['key']);
});
