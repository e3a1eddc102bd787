import { randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { Archive } from '../../../src/programs/backup/archive/archive.js';
import { findBackup } from '../../../src/programs/backup/restore.js';
import { retain } from '../../../src/programs/backup/retention.js';
import { takeBackup } from '../../../src/programs/backup/take.js';
import type { PlainServer } from '../mover/support/plain-server.js';
import { pastSecond, restored, servers, until } from './archive-support.js';
import { hasRclone } from './real-store.js';
import { server, sideOf } from './servers.js';
import { realStore } from './store.js';

test.skipIf(!hasRclone)(
  'more than can be held while the store is away is a gap, which ends with the next backup (rclone)',
  { tags: 'long', timeout: 90_000 },
  async () => {
    const { real, store } = await realStore();
    const [master] = (await servers(1)) as [PlainServer];
    const said: string[] = [];
    const archive = new Archive('cache', sideOf(master), store, ({ message }) => said.push(message), 2 ** 20);
    void archive.run();
    await until(() => archive.state.isReady);
    await master.ask('SET', 'before', 'here');
    const before = await pastSecond();
    await master.ask('SET', 'lost', 'in time');
    const within = await pastSecond();
    real.goAway();
    const write = (bytes: number) => master.ask('SET', 'large', randomBytes(bytes).toString('base64'));
    await write(6 * 2 ** 20);
    await until(() => said.some((line) => line.includes('no more can be held')));
    // More than the master keeps for replicas that were away.
    await write(2 ** 20);
    await master.ask('FLUSHALL');
    const lost = await pastSecond();
    real.comeBack();
    await until(() => said.some((line) => line.includes('gap')));
    await takeBackup('cache', sideOf(master), store);
    await until(() => archive.state.isReady);
    await master.ask('SET', 'after', 'here');
    const after = await pastSecond();
    await archive.stop();
    expect(await (await restored(store, before)).ask('KEYS', '*')).toEqual(['before']);
    expect(await (await restored(store, within)).ask('DBSIZE')).toBe(2);
    expect(await (await restored(store, after)).ask('KEYS', '*')).toEqual(['after']);
    await expect(findBackup(store, lost)).rejects.toThrow(/is not covered: any second .* from .* to .*, and from /);
  },
);

test.skipIf(!hasRclone)('what was written before the oldest backup goes with the one before it (rclone)', async () => {
  const { real, store } = await realStore();
  const side = sideOf(await server());
  const days = [1, 2, 3].map((day) => `2026-12-0${day}`);
  const part = (day: string) => join(day, `${day}T04-00-00Z_5s_1-2_${'a'.repeat(40)}.aof.gz`);
  const folder = join(real.folder, 'cache', 'archive');
  for (const day of days) {
    await takeBackup('cache', side, store, new Date(`${day}T03:00:00Z`));
    await takeBackup('cache', side, store.within('archive'), new Date(`${day}T05:00:00Z`));
    mkdirSync(join(folder, day));
    writeFileSync(join(folder, part(day)), '');
  }
  writeFileSync(join(folder, days[0] as string, 'notes.txt'), "somebody's");
  expect(await retain(store, 2)).toBe('removed 2026-12-01T03-00-00Z 2026-12-01');
  const left = days.slice(1).flatMap((day) => [`${day}T05-00-00Z.json`, `${day}T05-00-00Z.rdb`, part(day)]);
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  expect(files.map(({ parentPath, name }) => relative(folder, join(parentPath, name))).sort()).toEqual(
    [...left, join(days[0] as string, 'notes.txt')].sort(),
  );
});
