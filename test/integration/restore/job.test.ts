import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { Tls } from '../../../src/constructs/tls/tls.js';
import { SELECTOR_VARIABLE } from '../../../src/contract/backup.js';
import { runRestoreJob } from '../../../src/programs/backup/restore/job.js';
import type { Loadable } from '../../../src/programs/backup/restore/load.js';
import { ask, type Endpoint } from '../../../src/redis/connection.js';
import { encodeCommands } from '../../../src/redis/encode.js';
import { incarnationOf, RECEIVING, untilPhase } from '../../support/feeder-client.js';
import { hasOpenssl } from '../../support/openssl.js';
import { hasRclone } from '../backup/real-store.js';
import { realStore } from '../backup/store.js';
import { keyCounts, receivingRehearsal } from '../topology/support/receiving.js';
import { rehearsed } from '../topology/support/rehearsed.js';
import { SECRET, USERS } from '../topology/support/users.js';
import { jobOptions } from './job-options.js';
import { runBackupProgram } from './program.js';
import { backupOf, dumpOf, startServer, withSegment } from './support.js';

const LIBRARY = "#!lua name=library\nredis.register_function('one', function() return 1 end)";

async function queueBackup(): Promise<Loadable> {
  const source = await startServer();
  await source.ask('RPUSH', 'queue', 'job');
  await source.ask('SET', 'key', 'value');
  return backupOf(source);
}

describe('the restore Job', () => {
  it('keeps the topology read-only until a restore has succeeded, and never loads again afterwards', async () => {
    const [rehearsal, backup] = await Promise.all([receivingRehearsal(), queueBackup()]);
    const withLibrary = withSegment(backup, encodeCommands([['FUNCTION', 'LOAD', LIBRARY]]));
    const options = jobOptions(rehearsal, 'latest', withLibrary);
    const writeTo = (ordinal: number) =>
      ask(options.topology.servers[ordinal] as Endpoint, ['SET', 'early', '1'], 10_000);
    expect(await writeTo(0)).toMatchObject({ message: expect.stringContaining('READONLY') });

    await expect(runRestoreJob(options)).rejects.toThrow('contains FUNCTION LOAD');
    const failed = { state: 'failed', problem: expect.stringContaining('restore.allowFunctions') };
    expect(await incarnationOf(rehearsal)).toMatchObject({ phase: 'receiving', load: failed });
    expect(await rehearsal.view.redis('cache-0', 'FUNCTION', 'LIST')).toEqual([]);
    for (const ordinal of [0, 1, 2]) expect(await writeTo(ordinal)).toMatchObject({ kind: 'error' });

    const result = await runRestoreJob({ ...options, allowFunctions: true });
    expect(result).toEqual({ outcome: 'restored', backup: 'backup', keys: 2 });
    expect(await keyCounts(rehearsal)).toEqual([2, 2, 2]);
    const master = await rehearsal.healthy();
    expect(await rehearsal.view.redis(master, 'FCALL', 'one', '0')).toBe(1);
    expect(await rehearsal.view.redis(master, 'LPOP', 'queue')).toBe('job');
    await rehearsal.view.redis(master, 'SET', 'key', 'live');

    const find = vi.fn(async () => backup);
    expect(await runRestoreJob({ ...options, find })).toEqual({ outcome: 'skipped' });
    await expect(runRestoreJob({ ...options, find, request: 'another' })).rejects.toThrow('already accepts writes');
    expect(find).not.toHaveBeenCalled();
    expect(await rehearsal.view.redis(master, 'KEYS', '*')).toEqual(['key']);
    expect(await rehearsal.view.redis(master, 'GET', 'key')).toBe('live');
  });

  it('starts again if the download breaks or the head is killed', { tags: 'long' }, async () => {
    const [rehearsal, backup] = await Promise.all([receivingRehearsal(), queueBackup()]);
    const faults = [
      () => Promise.reject(new Error('the connection was reset')),
      async () => {
        await ask(options.topology.servers[0] as Endpoint, ['SHUTDOWN', 'NOSAVE', 'NOW']);
      },
    ];
    async function* download() {
      yield* await backup.store.read(backup.file);
      await faults.shift()?.();
    }
    const options = jobOptions(rehearsal, 'latest', { ...backup, store: { read: async () => download() } });
    expect(await runRestoreJob(options)).toMatchObject({ outcome: 'restored', keys: 2 });
    expect(faults).toEqual([]);
    expect(await keyCounts(rehearsal)).toEqual([2, 2, 2]);
  });

  it.skipIf(!hasRclone || !hasOpenssl())(
    'restores a foreign dump into a topology with TLS and ACL users',
    { tags: 'long' },
    async () => {
      const props = {
        ...RECEIVING,
        verification: {},
        tls: Tls.fromSecret(),
        auth: Auth.fromSecret(undefined, { users: USERS }),
      };
      const [rehearsal, { real }, source] = await Promise.all([
        rehearsed(props, { secret: SECRET }),
        realStore(),
        startServer(),
      ]);
      await source.ask('SET', 'key', 'value');
      writeFileSync(join(real.folder, 'export.rdb'), await dumpOf(source));
      rehearsal.start();
      await untilPhase(rehearsal, 'receiving');
      const { log } = await runBackupProgram(
        rehearsal,
        'restore',
        {
          RCLONE_SOCKET: real.socket,
          FOLDER: 's3:bucket',
          [SELECTOR_VARIABLE]: JSON.stringify({ backup: 'export.rdb' }),
        },
        30_000,
      );
      expect(log).toContain('"event":"restored"');
      expect(await rehearsal.view.redis(await rehearsal.healthy(), 'GET', 'key')).toBe('value');
    },
  );
});
