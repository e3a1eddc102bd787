import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { BadBackup } from '../../../src/programs/backup/restore/bad-backup.js';
import { loadIntoScratchServer } from '../../../src/programs/backup/restore/load.js';
import { readHeartbeats, writeHeartbeat } from '../../../src/programs/bridge/local-site.js';
import { encodeCommands } from '../../../src/redis/encode.js';
import { PolledConnection } from '../../../src/redis/polled-connection.js';
import { differences } from '../../support/compare-servers.js';
import {
  backupOf,
  backupWithWrites,
  dumpOf,
  folderWith,
  foreignBackup,
  installed,
  restored,
  startServer,
  withSegment,
} from './support.js';

const REDIS_8 = installed('redis', '8.8');

const segmentOf = (...lines: string[]) => encodeCommands(lines.map((line) => line.split(' ')));

describe('a restore after the original TTLs have passed', () => {
  it('keeps keys whose TTL was extended or removed, and values that came from expiring keys', async () => {
    const source = await startServer();
    const send = async (...lines: string[]) => {
      await source.lua(lines.map((line) => `r('${line.split(' ').join("', '")}')`).join(' '));
    };
    await send(
      'HSET session user 1',
      'PEXPIRE session 2000',
      'SET pinned v PX 2000',
      'RPUSH queue job',
      'PEXPIRE queue 2000',
    );
    const backup = await backupWithWrites(source, () =>
      send(
        ...['EXPIRE session 3600', 'PERSIST pinned', 'LMOVE queue working LEFT RIGHT'],
        ...['INCR rate', 'PEXPIRE rate 1000', 'INCR rate'],
        ...['SET tmp v PX 1000', 'RENAME tmp final', 'PERSIST final'],
      ),
    );
    await sleep(2000);
    const target = await restored(backup);
    expect(((await target.ask('KEYS', '*')) as string[]).toSorted()).toEqual(['final', 'pinned', 'session', 'working']);
    expect(await differences(source.endpoint, target.endpoint)).toEqual([]);
  });

  it.skipIf(!REDIS_8)('keeps a hash field whose TTL was removed', async () => {
    const source = await startServer(REDIS_8);
    await source.ask('HSETEX', 'hash', 'PX', '2000', 'FIELDS', '2', 'kept', '1', 'expired', '2');
    const backup = await backupWithWrites(source, () => source.ask('HPERSIST', 'hash', 'FIELDS', '1', 'kept'));
    await sleep(2000);
    expect(await (await restored(backup, REDIS_8)).ask('HGETALL', 'hash')).toEqual(['kept', '1']);
  });
});

describe('a dump', () => {
  it('is refused before loading if it exceeds maxmemory, with the memory that is needed', async () => {
    const source = await startServer();
    await source.lua("for i = 1, 20000 do r('SET', i, string.rep('x', 500)) end");
    const target = await startServer(undefined, '--maxmemory', '4mb', '--maxmemory-policy', 'allkeys-lru');
    const loading = loadIntoScratchServer(await backupOf(source), target.endpoint);
    await expect(loading).rejects.toThrow(
      /needs 1\dMi, but the topology's maxmemory is 4Mi. Set dataSize to at least \d+Mi/,
    );
    expect(await target.ask('ROLE')).toContain('master');
  });

  it('is refused if it uses a database that the target lacks', async () => {
    const source = await startServer();
    await source.lua("r('SELECT', 9) r('SET', 'key', 1)");
    const restoring = restored(foreignBackup(await dumpOf(source)), undefined, '--databases', '4');
    await expect(restoring).rejects.toThrow('The data uses database 9, but');
  });

  it('is refused if one bit differs, and the server keeps running with its old data', async () => {
    const [source, target] = await Promise.all([startServer(), startServer()]);
    await Promise.all([source.ask('SET', 'price', 'EUR 100'), target.ask('SET', 'old', 'data')]);
    const [own, dump] = [await backupOf(source), await dumpOf(source)];
    dump.write('9', dump.indexOf('EUR 100') + 4);
    await expect(loadIntoScratchServer(foreignBackup(dump), target.endpoint)).rejects.toThrow(
      'checksum does not match',
    );
    const altered = { ...own, store: folderWith(dump) };
    await expect(loadIntoScratchServer(altered, target.endpoint)).rejects.toThrow('does not match the manifest');
    expect(await target.ask('KEYS', '*')).toEqual(['old']);
  });

  it('is refused if the server loads another number of keys than the manifest states', async () => {
    const { manifest, ...backup } = await backupOf(await startServer());
    const restoring = restored({ ...backup, manifest: manifest && { ...manifest, keys: 1 } });
    await expect(restoring).rejects.toThrow('The server loaded 0 keys, but the backup has 1.');
  });

  it("restores values and commands that exceed the target's limits for clients", async () => {
    const source = await startServer(undefined, '--rdbcompression', 'no');
    await source.lua("for i = 1, 6000 do r('XADD', 'stream', i .. '-0', 'field', string.rep('x', 1000)) end");
    const backup = await backupWithWrites(source, () => source.lua("r('SET', 'large', string.rep('y', 6000000))"));
    const target = await restored(
      backup,
      undefined,
      '--proto-max-bulk-len',
      '1mb',
      '--client-query-buffer-limit',
      '1mb',
    );
    expect(await differences(source.endpoint, target.endpoint)).toEqual([]);
  });

  it.skipIf(!REDIS_8)('restores value types and module values that this program does not parse', async () => {
    const source = await startServer(REDIS_8);
    await source.ask('ARSET', 'array', '0', 'x');
    await source.ask('VADD', 'vectors', 'VALUES', '2', '1', '2', 'element');
    for (const backup of [await backupOf(source), foreignBackup(await dumpOf(source), 7)]) {
      const target = await restored(backup, REDIS_8);
      expect([await target.ask('ARGET', 'array', '0'), await target.ask('VCARD', 'vectors')]).toEqual(['x', 1]);
    }
  });
});

describe('an archive segment', () => {
  it.each([
    'ACL SETUSER intruder on nopass +@all',
    'CONFIG SET requirepass x',
    'EVAL return 0',
    'MIGRATE 127.0.0.1 1 key 0 10',
    'REPLICAOF NO ONE',
  ])('is refused if it contains %s', async (line) => {
    const server = await startServer();
    const forged = withSegment(await backupOf(server), segmentOf('SET key 1', line));
    const name = line.split(' ')[0] as string;
    await expect(loadIntoScratchServer(forged, server.endpoint)).rejects.toThrow(
      `contains ${name}, a command that Redis never replicates`,
    );
    expect(await server.ask('INFO', 'commandstats')).not.toMatch(/cmdstat_(acl|eval|migrate)/);
  });

  it("may contain a site's heartbeats without allowFunctions", async () => {
    const source = await startServer();
    const connection = new PolledConnection(() => source.endpoint, 10_000);
    onTestFinished(() => connection.close());
    const backup = await backupWithWrites(source, async () => {
      await writeHeartbeat(connection);
      await source.ask('SET', 'key', '1');
    });
    expect(await readHeartbeats(connection)).toHaveLength(1);
    const target = await startServer();
    await loadIntoScratchServer(backup, target.endpoint, false);
    expect([await target.ask('GET', 'key'), await target.ask('FUNCTION', 'LIST')]).toEqual(['1', []]);
  });

  it('is refused if it is damaged, or ends inside a transaction', async () => {
    const backup = await backupOf(await startServer());
    const commands = segmentOf('SET key 1');
    const damaged = [
      withSegment(backup, commands, gzipSync(commands).subarray(0, -4)),
      withSegment(backup, commands, gzipSync(segmentOf('SET key 12'))),
      withSegment(backup, segmentOf('MULTI', 'SET key 1')),
      withSegment(backup, Buffer.from('CONFIG SET requirepass x\r\n')),
    ];
    const errors = await Promise.all(damaged.map((one) => restored(one).catch((error: Error) => error)));
    for (const error of errors) expect(error).toEqual(expect.any(BadBackup));
  });

  it('fails the restore if one of its commands fails on the server', async () => {
    const backup = withSegment(await backupOf(await startServer()), segmentOf('SET key 1', 'LPUSH key 1'));
    await expect(restored(backup)).rejects.toThrow('1 replicated commands failed');
  });

  it('fails the restore if its writes exceed maxmemory', async () => {
    const backup = withSegment(await backupOf(await startServer()), segmentOf('SETRANGE key 9000000 x'));
    await expect(restored(backup, undefined, '--maxmemory', '4mb')).rejects.toThrow('Set dataSize to at least');
  });
});
