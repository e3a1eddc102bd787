import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Manifest } from '../../../src/contract/backup.js';
import { withoutUnknown } from '../../../src/contract/engine/directives.js';
import type { EngineKind } from '../../../src/contract/engine/engine.js';
import { testedOf, testNewest } from '../../../src/programs/backup/restore-test.js';
import { Store } from '../../../src/programs/backup/store.js';
import { prune, takeBackup } from '../../../src/programs/backup/take.js';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';
import { removeFolder } from '../../support/remove-folder.js';
import { type PlainObject, synth } from '../../unit/constructs/synth.js';
import { fillWithAll } from '../mover/support/contents.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { hasRclone, RealStore } from './real-store.js';
import { server, sideOf } from './servers.js';

const NAME = '2026-12-05T03-00-00Z';

async function backup(newest = PROGRAMS.at(-1)) {
  const [real, source] = await Promise.all([RealStore.start(), server(newest)]);
  onTestFinished(() => real.stop());
  const store = new Store(real.port, 's3:bucket/cache');
  await store.ready();
  await fillWithAll(source);
  await source.ask('SET', 'expires before it is read', '1', 'PX', '300');
  const manifest = await takeBackup('cache', sideOf(source), store, new Date('2026-12-05T03:00:00Z'));
  const file = (end: string) => join(real.folder, 'cache', `${NAME}.${end}`);
  return { store, source, manifest, file };
}

/** The container of the manifest, with this machine's server, paths and port. */
async function emptyServer(program = PROGRAMS.at(-1)) {
  const folder = mkdtempSync(join(tmpdir(), 'restore-test-'));
  const port = await freePort();
  const objects = synth({ backup: { schedule: '0 3 * * *', to: 's3:bucket' } });
  const { spec } = objects.one('CronJob', 'cache-restore-test').spec.jobTemplate.spec.template;
  const { command } = spec.initContainers.find(({ name }: PlainObject) => name === 'server');
  const configured = (kind: string) => {
    const volume = spec.volumes.find(({ name }: PlainObject) => name === kind);
    return (volume.projected?.sources[0] ?? volume).configMap.name;
  };
  const [kind = '', version = ''] = program?.name.split(' ') ?? [];
  const common = objects.one('ConfigMap', configured('config')).data['redis.conf'];
  const files = {
    'redis.conf': withoutUnknown(common, kind as EngineKind, version),
    'serve-dump.sh': objects.one('ConfigMap', configured('program')).data['serve-dump.sh'],
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const here = command.map((word: string) => {
    if (word === '6379') return String(port);
    if (word === 'redis-server') return program?.path;
    return word.replace(/^\/etc\/redis-sentinel\/\w+|^\/dump/, folder);
  });
  const child = own(spawn(here[0], here.slice(1), { stdio: 'ignore' }));
  onTestFinished(() => {
    child.kill();
    return removeFolder(folder);
  });
  return { endpoint: { host: '127.0.0.1', port }, folder };
}

test.skipIf(!hasRclone)(
  'an empty server begins with the newest backup, which is noted beside it (rclone)',
  async () => {
    const [{ store, manifest, file }, empty] = await Promise.all([backup(), emptyServer()]);
    const tested = await testNewest(store, empty);
    expect(tested).toMatchObject({ name: NAME, engine: manifest.engine, problem: undefined });
    expect(await testedOf(store, NAME)).toMatchObject({ version: 1, time: tested.time, seconds: tested.seconds });
    // The server gives its memory back, and the note goes with the backup.
    await expect.poll(() => readFileSync(join(empty.folder, 'log'), 'utf8')).toContain('bye bye');
    expect(readFileSync(file('test.json'), 'utf8')).toContain(tested.time);
    expect(await prune(store, 0)).toEqual([NAME]);
    expect(await store.list()).toEqual([]);
  },
);

test.skipIf(!hasRclone)('a damaged backup is found out, and that is noted too (rclone)', async () => {
  const [{ store, file }, empty] = await Promise.all([backup(), emptyServer()]);
  const dump = readFileSync(file('rdb'));
  const place = dump.length - 20;
  dump.writeUInt8(dump.readUInt8(place) ^ 1, place);
  writeFileSync(file('rdb'), dump);
  expect((await testNewest(store, empty)).problem).toContain('its checksum is another');
  expect((await testedOf(store, NAME)).problem).toContain('its checksum is another');
});

/** Writes another dump, and a manifest that fits. */
function replace(file: (end: string) => string, dump: Buffer, manifest: Manifest): void {
  writeFileSync(file('rdb'), dump);
  const sha256 = createHash('sha256').update(dump).digest('hex');
  writeFileSync(file('json'), JSON.stringify({ ...manifest, sha256, bytes: dump.length }));
}

test.skipIf(!hasRclone)('a server that is too old for it is told of with both versions (rclone)', async () => {
  const [{ store, file, manifest }, empty] = await Promise.all([backup(), emptyServer()]);
  const dump = readFileSync(file('rdb'));
  // `REDIS0011`, `VALKEY080`
  dump.write('99', 7, 'latin1');
  replace(file, dump, { ...manifest, engine: 'Redis 99.1.0' });
  const { problem, engine } = await testNewest(store, empty);
  expect(problem).toBe(
    `${engine} cannot read what Redis 99.1.0 has written: give 'engine' that version or a newer one`,
  );
});

test.skipIf(!hasRclone)('a server that ends while it reads is not waited for (rclone)', async () => {
  const [{ store, file, manifest }, empty] = await Promise.all([backup(), emptyServer()]);
  replace(file, readFileSync(file('rdb')).subarray(0, -30), manifest);
  expect((await testNewest(store, empty)).problem).toMatch(/ended while it read the dump/);
});
