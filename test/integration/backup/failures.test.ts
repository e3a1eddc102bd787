import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { backupsIn } from '../../../src/programs/backup/manifest.js';
import { withRemedy } from '../../../src/programs/backup/remedies.js';
import { findBackup } from '../../../src/programs/backup/restore.js';
import { retain } from '../../../src/programs/backup/retention.js';
import { Store } from '../../../src/programs/backup/store.js';
import { takeBackup } from '../../../src/programs/backup/take.js';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';
import type { PlainServer } from '../mover/support/plain-server.js';
import { hasRclone, RCLONE, type RealStore } from './real-store.js';
import { server, sideOf } from './servers.js';
import { realStore } from './store.js';

const [FIRST, SECOND, THIRD] = [1, 2, 3].map((day) => new Date(`2026-12-0${day}T03:00:00Z`)) as [Date, Date, Date];
const NEWEST = '2026-12-02T03-00-00Z';

/** Another server of the same files, with what is wrong with it. @returns the folder of the backups there */
async function served(real: RealStore, { limit = 'unlimited', more = '' }): Promise<Store> {
  const port = await freePort();
  const serve = `ulimit -f ${limit}; exec "$1" serve s3 --auth-key key,secret --addr 127.0.0.1:${port} ${more} "$2"`;
  own(spawn('/bin/sh', ['-c', serve, 'sh', RCLONE, dirname(real.folder)], { stdio: 'ignore' }));
  const store = new Store(real.port, `s3,endpoint="http://127.0.0.1:${port}":bucket/cache`);
  await vi.waitFor(() => store.list(), { timeout: 20_000 });
  return store;
}

/** Of which a dump takes two seconds. */
async function slowServer() {
  const one = await server(undefined, { config: ['--rdb-key-save-delay', '10000'] });
  await one.ask('EVAL', "for i = 1, 200 do redis.call('SET', i, i) end", '0');
  return one;
}

const dumping = (source: PlainServer) =>
  vi.waitFor(async () => expect(await source.ask('INFO', 'persistence')).toContain('rdb_bgsave_in_progress:1'), 20_000);

const completeIn = async (store: Store) =>
  backupsIn(await store.list()).flatMap(({ name, isComplete }) => (isComplete ? [name] : []));

describe.skipIf(!hasRclone)('there is no false backup, and the next run makes up for it, where (rclone)', () => {
  test('the store goes away in the middle', async () => {
    const [{ real, store }, source] = await Promise.all([realStore(), slowServer()]);
    const taking = takeBackup('cache', sideOf(source), store, FIRST);
    const refused = expect(taking).rejects.toThrow(/does not answer: the next run makes up for it/);
    await sleep(500);
    real.goAway();
    await refused;
    real.comeBack();
    await vi.waitFor(() => takeBackup('cache', sideOf(source), store, SECOND), { timeout: 30_000, interval: 500 });
    expect(await completeIn(store)).toEqual([NEWEST]);
  });

  test('the replica dies in the middle', async () => {
    const [{ store }, source] = await Promise.all([realStore(), slowServer()]);
    const taking = takeBackup('cache', sideOf(source), store, FIRST);
    const refused = expect(taking).rejects.toThrow('closed the connection');
    await sleep(500);
    await source.end();
    await refused;
    expect(await completeIn(store)).toEqual([]);
    await source.start();
    await takeBackup('cache', sideOf(source), store, SECOND);
    expect(await completeIn(store)).toEqual([NEWEST]);
  });

  test('the replica falls silent in the middle, as when its node dies', async () => {
    const [{ store }, source] = await Promise.all([realStore(), slowServer()]);
    const pid = Number(/process_id:(\d+)/.exec(String(await source.ask('INFO', 'server')))?.[1]);
    const refused = expect(takeBackup('cache', sideOf(source), store, FIRST)).rejects.toThrow('is silent');
    await dumping(source);
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ').filter(Boolean);
    const processes = [pid, ...children.map(Number)];
    for (const one of processes) process.kill(one, 'SIGSTOP');
    try {
      await refused;
    } finally {
      for (const one of processes.reverse()) process.kill(one, 'SIGCONT');
    }
    await takeBackup('cache', sideOf(source), store, SECOND);
    expect(await completeIn(store)).toEqual([NEWEST]);
  });

  test('the store is full', async () => {
    const [{ real, store }, source] = await Promise.all([realStore(), server()]);
    await source.ask('SET', 'key', randomBytes(200_000).toString('base64'));
    const full = await served(real, { limit: '100' });
    await expect(takeBackup('cache', sideOf(source), full, FIRST)).rejects.toThrow('the store refuses');
    expect(await completeIn(full)).toEqual([]);
    await takeBackup('cache', sideOf(source), store, SECOND);
    expect(await completeIn(store)).toEqual([NEWEST]);
  });

  test('the credentials are wrong: no server forks for it', async () => {
    const [{ real }, source] = await Promise.all([realStore(), server()]);
    const locked = new Store(real.port, 's3,secret_access_key=wrong:bucket/cache');
    await expect(takeBackup('cache', sideOf(source), locked)).rejects.toThrow('refuses the credentials in rclone.conf');
    expect(await source.ask('INFO', 'stats')).toMatch(/total_forks:0/);
  });
});

test.skipIf(!hasRclone)('a backup counts as taken where old ones may not be removed (rclone)', async () => {
  const [{ real, store }, source] = await Promise.all([realStore(), server()]);
  for (const day of [FIRST, SECOND]) await takeBackup('cache', sideOf(source), store, day);
  const locked = await served(real, { more: '--read-only' });
  expect(await retain(locked, 1, THIRD)).toMatch(/^kept more than 1, as the store does not let them be removed/);
  expect(await completeIn(store)).toHaveLength(2);
  expect(await findBackup(store, 'latest')).toMatchObject({ name: NEWEST });
  expect(await retain(store, 1, THIRD)).toBe('removed 2026-12-01T03-00-00Z');
  expect(await retain(store, 1, THIRD)).toBeUndefined();
});

test.skipIf(!hasRclone)('a backup outlasts more writes than a server holds for a replica (rclone)', async () => {
  const [{ store }, source] = await Promise.all([realStore(), slowServer()]);
  await source.ask('CONFIG', 'SET', 'client-output-buffer-limit', 'replica 1mb 0 0');
  const writing = dumping(source).then(() =>
    source.ask('EVAL', "for i = 1, 200 do redis.call('SET', i, string.rep('x', 100000)) end", '0'),
  );
  const [manifest] = await Promise.all([takeBackup('cache', sideOf(source), store), writing]);
  expect(manifest.keys).toBe(200);
});

// As the services themselves say it.
test.each([
  ['didn\'t find section in config file ("s4")', 'no remote of this name'],
  ['write /backups/redis/cache/x.rdb: no space left on device', 'it is full'],
  ['api error XMinioStorageFull: Storage backend has reached its minimum free drive threshold', 'it is full'],
  ['StatusCode: 403, api error QuotaExceeded: Quota exceeded', 'it is full'],
  ['StatusCode: 403, api error AccessDenied: Access Denied', 'refuses the credentials'],
  ['ssh: handshake failed: ssh: unable to authenticate', 'refuses the credentials'],
  ['StatusCode: 404, api error NoSuchBucket: The specified bucket does not exist', 'create the bucket'],
  ['dial tcp: lookup minio.storage on 10.96.0.10:53: no such host', 'does not answer'],
])('%s: the remedy is named', (said, remedy) => {
  expect(withRemedy(said)).toContain(remedy);
  expect(withRemedy(said)).toContain(said);
});
