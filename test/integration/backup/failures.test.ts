import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { RcloneStore, readIncarnations, type Store, withRemedy } from '../../../src/programs/backup/store.js';
import { replicaDumps, runBackup } from '../../../src/programs/backup/take.js';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';
import type { PlainServer } from '../mover/support/plain-server.js';
import { hasRclone, RCLONE, type RealStore } from './real-store.js';
import { backUp, server } from './servers.js';
import { OWNER, sourceOf } from './source.js';
import { realStore } from './store.js';

const [FIRST, SECOND] = [1, 2].map((day) => new Date(`2026-12-0${day}T03:00:00Z`)) as [Date, Date];
const NEWEST = SECOND.toISOString();

/** Serves the same folder through a second S3 server, with a file size limit or extra flags. */
async function served(real: RealStore, { limit = 'unlimited', more = '' }): Promise<Store> {
  const port = await freePort();
  const serve = `ulimit -f ${limit}; exec "$1" serve s3 --auth-key key,secret --addr 127.0.0.1:${port} ${more} "$2"`;
  own(spawn('/bin/sh', ['-c', serve, 'sh', RCLONE, dirname(real.folder)], { stdio: 'ignore' }));
  const store = new RcloneStore(real.socket, `s3,endpoint="http://127.0.0.1:${port}":bucket/cache`);
  await vi.waitFor(() => store.list(), { timeout: 20_000 });
  return store;
}

/** Starts a server whose dump takes two seconds. */
async function slowServer() {
  const one = await server(undefined, { config: ['--rdb-key-save-delay', '10000'] });
  await one.ask('EVAL', "for i = 1, 200 do redis.call('SET', i, i) end", '0');
  return one;
}

const dumping = (source: PlainServer) =>
  vi.waitFor(async () => expect(await source.ask('INFO', 'persistence')).toContain('rdb_bgsave_in_progress:1'), 20_000);

const completeIn = async (store: Store) =>
  (await readIncarnations(store)).flatMap(({ backups }) => backups.map(({ time }) => time));

describe.skipIf(!hasRclone)('a failed run lists no backup, and the next run succeeds (rclone)', () => {
  test('the remote becomes unreachable during the upload', async () => {
    const [{ real, store }, source] = await Promise.all([realStore(), slowServer()]);
    const taking = backUp(source, store, { now: FIRST });
    const refused = expect(taking).rejects.toThrow('The remote is unreachable');
    await dumping(source);
    real.goAway();
    await refused;
    real.comeBack();
    await vi.waitFor(() => backUp(source, store, { now: SECOND }), { timeout: 30_000, interval: 500 });
    expect(await completeIn(store)).toEqual([NEWEST]);
  });

  test('the replica dies during the dump', async () => {
    const [{ store }, source] = await Promise.all([realStore(), slowServer()]);
    const taking = backUp(source, store, { now: FIRST });
    const refused = expect(taking).rejects.toThrow('closed the replication link');
    await dumping(source);
    await source.end();
    await refused;
    expect(await completeIn(store)).toEqual([]);
    await source.start();
    await backUp(source, store, { now: SECOND });
    expect(await completeIn(store)).toEqual([NEWEST]);
  });

  test('the replica hangs during the dump, as when its node fails', {
    tags: 'long',
    timeout: 120_000,
  }, async () => {
    const [{ store }, source] = await Promise.all([realStore(), slowServer()]);
    const pid = Number(/process_id:(\d+)/.exec(String(await source.ask('INFO', 'server')))?.[1]);
    const refused = expect(backUp(source, store, { now: FIRST })).rejects.toThrow('no data for 60 s');
    await dumping(source);
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ').filter(Boolean);
    const processes = [pid, ...children.map(Number)];
    for (const one of processes) process.kill(one, 'SIGSTOP');
    try {
      await refused;
    } finally {
      for (const one of processes.reverse()) if (existsSync(`/proc/${one}`)) process.kill(one, 'SIGCONT');
    }
    await backUp(source, store, { now: SECOND });
    expect(await completeIn(store)).toEqual([NEWEST]);
  });

  test('the remote is full', async () => {
    const [{ real, store }, source] = await Promise.all([realStore(), server()]);
    await source.ask('SET', 'key', randomBytes(200_000).toString('base64'));
    const full = await served(real, { limit: '100' });
    await expect(backUp(source, full, { now: FIRST })).rejects.toThrow('Cannot upload');
    expect(await completeIn(full)).toEqual([]);
    await backUp(source, store, { now: SECOND });
    expect(await completeIn(store)).toEqual([NEWEST]);
  });

  test('the credentials are wrong, and no server forks', async () => {
    const [{ real }, source] = await Promise.all([realStore(), server()]);
    const locked = new RcloneStore(real.socket, 's3,secret_access_key=wrong:bucket/cache');
    await expect(backUp(source, locked)).rejects.toThrow('Access was denied');
    expect(await source.ask('INFO', 'stats')).toMatch(/total_forks:0/);
  });
});

test.skipIf(!hasRclone)('a backup succeeds with a warning if old ones cannot be deleted (rclone)', async () => {
  const [{ real, store }, source] = await Promise.all([realStore(), server()]);
  await backUp(source, store, { now: FIRST });
  const readOnly = await served(real, { more: '--read-only' });
  const withoutDelete = (writable: Store, locked: Store): Store =>
    Object.assign(Object.create(writable), {
      within: (name: string) => withoutDelete(writable.within(name), locked.within(name)),
      remove: (name: string) => locked.remove(name),
    });
  const options = { ...OWNER, now: SECOND, retention: { last: 1 }, log() {} };
  const event = await runBackup(replicaDumps(sourceOf(source)), withoutDelete(store, readOnly), options);
  expect(event).toMatchObject({ event: 'taken', warnings: [expect.stringMatching(/^Old backups were not deleted/)] });
  expect(await completeIn(store)).toHaveLength(2);
});

test.skipIf(!hasRclone)(
  'a backup succeeds although the writes exceed the replica output buffer limit (rclone)',
  async () => {
    const [{ store }, source] = await Promise.all([realStore(), slowServer()]);
    await source.ask('CONFIG', 'SET', 'client-output-buffer-limit', 'replica 1mb 0 0');
    const writing = dumping(source).then(() =>
      source.ask('EVAL', "for i = 1, 200 do redis.call('SET', i, string.rep('x', 100000)) end", '0'),
    );
    const [manifest] = await Promise.all([backUp(source, store), writing]);
    expect(manifest.keys).toBe(200);
  },
);

// The messages are quoted from rclone and the storage services.
test.each([
  ['didn\'t find section in config file ("s4")', 'no remote of this name'],
  ['write /backups/redis/cache/x.rdb: no space left on device', 'The storage is full'],
  ['api error XMinioStorageFull: Storage backend has reached its minimum free drive threshold', 'The storage is full'],
  ['StatusCode: 403, api error QuotaExceeded: Quota exceeded', 'The storage is full'],
  ['StatusCode: 403, api error AccessDenied: Access Denied', 'Access was denied'],
  ['ssh: handshake failed: ssh: unable to authenticate', 'Access was denied'],
  ['StatusCode: 404, api error NoSuchBucket: The specified bucket does not exist', 'The bucket does not exist'],
  ['dial tcp: lookup minio.storage on 10.96.0.10:53: no such host', 'The remote is unreachable'],
])('explains the rclone error: %s', (said, remedy) => {
  expect(withRemedy(said)).toContain(remedy);
  expect(withRemedy(said)).toContain(said);
});
