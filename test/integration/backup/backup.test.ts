import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findBackup } from '../../../src/programs/backup/find.js';
import { readIncarnations, type Store } from '../../../src/programs/backup/store.js';
import { replicaDumps, runBackup } from '../../../src/programs/backup/take.js';
import { contents, fillWithAll } from '../mover/support/contents.js';
import { type PlainServer, PROGRAMS } from '../mover/support/plain-server.js';
import { hasRclone } from './real-store.js';
import { backUp, restored, server } from './servers.js';
import { FOLDER, INCARNATION, OWNER, sourceOf } from './source.js';
import { realStore } from './store.js';

const day = (number: number) => new Date(Date.UTC(2026, 11, number, 3));

/** Runs a backup Job that keeps two backups. */
function job(source: PlainServer, root: Store, now: Date, { id = INCARNATION, namespace = 'shop' } = {}) {
  const options = { ...OWNER, namespace, now, retention: { last: 2 }, log() {} };
  return runBackup(replicaDumps(sourceOf(source, id)), root, options);
}

async function setUp() {
  const [{ real, store }, source] = await Promise.all([realStore(), server()]);
  await source.lua("for i = 1, 100 do r('SET', 'order:' .. i, i) end");
  const days = async (id = INCARNATION) => {
    const { backups = [] } = (await readIncarnations(store)).find((one) => one.id === id) ?? {};
    return backups.map(({ time }) => new Date(time).getUTCDate());
  };
  return { real, store, source, days, folder: join(real.folder, FOLDER) };
}

describe.skipIf(!hasRclone)('backups in an S3 bucket (rclone)', () => {
  test('restore every type of value, also as a foreign dump', { tags: 'quick' }, async () => {
    const { store, source, folder } = await setUp();
    await fillWithAll(source);
    const { name, ...manifest } = await backUp(source, store);
    expect(manifest).toMatchObject({ keys: 113, engine: expect.stringMatching(/^(Redis|Valkey) \d/) });
    expect(readdirSync(folder).sort()).toEqual([`${name}.json`, `${name}.rdb`]);
    expect(await contents(await restored(store))).toEqual(await contents(source));
    await store.write('export.rdb', [readFileSync(join(folder, `${name}.rdb`))]);
    expect(await contents(await restored(store, { backup: 'export.rdb' }))).toEqual(await contents(source));
  });

  test.each(PROGRAMS)('of $name are the bytes that the server sent', async (program) => {
    const [{ real, store }, source] = await Promise.all([realStore(), server(program)]);
    const types = [
      ['SET', 'string', '1'],
      ['ARSET', 'array', '0', 'x'],
      ['VADD', 'vectors', 'VALUES', '1', '1', 'a'],
    ];
    for (const command of types) {
      const [known] = (await source.ask('COMMAND', 'INFO', command[0] as string)) as unknown[];
      if (known) await source.ask(...command);
    }
    const { name, keys } = await backUp(source, store);
    const target = await server(program, {
      config: ['--dir', join(real.folder, FOLDER), '--dbfilename', `${name}.rdb`],
    });
    expect([keys, await target.ask('DBSIZE')]).toEqual(Array(2).fill(await source.ask('DBSIZE')));
  });

  test("topologies with the same name neither prune nor restore each other's backups", async () => {
    const [{ store, source, days }, staging] = await Promise.all([setUp(), server()]);
    await staging.ask('SET', 'staging', '1');
    await job(source, store, day(1));
    // Copied volumes have the same ID, so only the namespace separates these two.
    for (const number of [2, 3, 4]) await job(staging, store, day(number), { namespace: 'staging' });
    expect(await days()).toEqual([1]);
    expect(await (await restored(store)).ask('DBSIZE')).toBe(100);
    await expect(restored(store, {}, 'third')).rejects.toThrow('No data set matches the namespace third');
    // A namesake in another cluster can have the same namespace too.
    for (const number of [2, 3, 4]) await job(staging, store, day(number), { id: 'bbbb2222' });
    await expect(restored(store)).rejects.toThrow(/Several data sets.*shop_aaaa1111.*100 keys.*shop_bbbb2222/s);
    expect(await (await restored(store, { incarnation: 'shop_aaaa1111' })).ask('DBSIZE')).toBe(100);
  });

  test('a topology that was recreated empty leaves the earlier backups alone', async () => {
    const [{ store, source, days }, empty] = await Promise.all([setUp(), server()]);
    await job(source, store, day(1));
    for (const number of [2, 3, 4]) await job(empty, store, day(number), { id: 'bbbb2222' });
    expect([await days(), await days('bbbb2222')]).toEqual([[1], [4, 3]]);
    await expect(restored(store)).rejects.toThrow('Several data sets');
    expect(await (await restored(store, { incarnation: 'aaaa' })).ask('DBSIZE')).toBe(100);
  });

  test('a restore key that stayed in the file is refused after a second disaster', async () => {
    const { store, source } = await setUp();
    await job(source, store, day(1));
    const find = (ignoreNewerBackups = false) =>
      findBackup(store, { incarnation: 'aaaa', ignoreNewerBackups }, { namespace: 'shop', ownRoot: store });
    await find();
    await job(source, store, day(2), { id: 'bbbb2222' });
    await expect(find()).rejects.toThrow(/has a newer backup .* of shop_bbbb2222/);
    await find(true);
  });

  test('retention keeps the last backup before a flush, and reports it', async () => {
    const { store, source, days } = await setUp();
    for (const number of [1, 2]) await job(source, store, day(number));
    await source.ask('FLUSHALL');
    const { message } = await job(source, store, day(3));
    expect(message).toMatch(/collapsed from 100 keys .* to 0 keys .* Retention keeps the backup 2026-12-02T03/);
    for (const number of [4, 5, 6]) await job(source, store, day(number));
    expect(await days()).toEqual([6, 5, 3, 2]);
    expect(await (await restored(store, { backup: '2026-12-02T03-00-00Z' })).ask('DBSIZE')).toBe(100);
  });

  test('empty files dated 2099 neither count nor get deleted', async () => {
    const { store, source, days, folder } = await setUp();
    await job(source, store, day(1));
    const junk = Array.from({ length: 14 }, (_, index) => `2099-01-${10 + index}T03-00-00Z-abcd`).flatMap((name) => [
      `${name}.json`,
      `${name}.rdb`,
    ]);
    for (const file of junk) writeFileSync(join(folder, file), '');
    await job(source, store, day(2));
    expect(await days()).toEqual([2, 1]);
    expect(readdirSync(folder)).toEqual(expect.arrayContaining(junk));
    expect(await (await restored(store)).ask('DBSIZE')).toBe(100);
  });

  test('retention deletes abandoned uploads and old days of the archive, but no unknown file', async () => {
    const { store, source, folder } = await setUp();
    await job(source, store, day(1));
    const segment = (date: string) => `archive/${date}/${date}T04-00-00Z_5s_1-2_${'a'.repeat(40)}.aof.gz`;
    const kept = ['notes.txt', 'archive/2026-12-01/notes.txt', segment('2026-12-02'), segment('2026-12-03')];
    const deleted = ['2026-11-01T03-00-00Z-abcd.rdb', segment('2026-12-01')];
    for (const file of [...kept, ...deleted]) {
      mkdirSync(join(folder, file, '..'), { recursive: true });
      writeFileSync(join(folder, file), 'x');
    }
    for (const number of [2, 3]) await job(source, store, day(number));
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    expect([...kept, ...deleted].filter((file) => files.includes(file))).toEqual(kept);
  });
});
