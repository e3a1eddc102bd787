import { buffer } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { FeedServer, newReplicationId } from '../../../src/programs/replication/feed-server.js';
import { convertDump } from '../../../src/programs/replication/rdb/convert.js';
import { emptyDump } from '../../../src/programs/replication/rdb/format.js';
import { dumpToCommands } from '../../../src/programs/replication/rdb/to-commands.js';
import { verifyCopy } from '../../../src/programs/replication/receiving-topology.js';
import { commandTable } from '../../../src/programs/replication/translate-command.js';
import { encodeCommands } from '../../../src/redis/encode.js';
import { differences } from '../../support/compare-servers.js';
import { fillWithAll } from '../mover/support/contents.js';
import { type PlainServer, PROGRAMS, type Program } from '../mover/support/plain-server.js';
import {
  backupOf,
  backupWithWrites,
  DEFAULT_PROGRAM,
  dumpOf,
  engineAt,
  foreignBackup,
  inChunks,
  installed,
  restored,
  startServer,
} from './support.js';

const REDIS_8 = installed('redis', '8.8');
const VALKEY_9 = installed('valkey', '9.0');
const VALKEY = installed('valkey', '8.0');
const WITHOUT_FIELD_TTLS = PROGRAMS.find(({ name }) => /^(redis 7\.[02]|valkey 8)\./.test(name));
const REDIS_7_4 = PROGRAMS.find(({ name }) => name.startsWith('redis 7.4.'));
const PAIRS = PROGRAMS.flatMap((from) => PROGRAMS.map((to) => [from.name, to.name, from, to] as const));

async function filledServer(program: Program, withFieldTtls: boolean): Promise<PlainServer> {
  const server = await startServer(program);
  await fillWithAll(server);
  await server.lua("r('SELECT', 5) r('SET', '\\255\\0key', '\\254\\r\\n')");
  await server.ask('FUNCTION', 'LOAD', "#!lua name=library\nredis.register_function('one', function() return 1 end)");
  if (!withFieldTtls || !(await engineAt(server)).hasFieldTtls) return server;
  await server.ask('HEXPIRE', 'hash', '3600', 'FIELDS', '1', 'one');
  await server.ask('HEXPIRE', 'large hash', '3600', 'FIELDS', '1', 'element 1 x');
  await server.ask('HEXPIRE', 'large hash', '7200', 'FIELDS', '1', 'element 2 xx');
  return server;
}

/** Writes a dump to a server as commands, over a replication link. Returns the size of the largest command. */
async function writeAsCommands(dump: Buffer, target: PlainServer): Promise<number> {
  const feed = await FeedServer.listen({ port: 0, host: '127.0.0.1' });
  onTestFinished(() => feed.close());
  const engine = await engineAt(target);
  await target.ask('REPLICAOF', '127.0.0.1', `${feed.port}`);
  const link = await feed.accept();
  const replicationId = newReplicationId();
  await link.fullSync({ replicationId, offset: 0 }, emptyDump());
  let largest = 0;
  for await (const batch of dumpToCommands(inChunks(dump, 1000), engine)) {
    for (const command of batch) largest = Math.max(largest, encodeCommands([command]).length);
    await link.write(encodeCommands(batch));
  }
  await verifyCopy([target.endpoint], { position: { replicationId, offset: link.offset }, errors: 0 });
  return largest;
}

async function expectSameValues(from: Program, to: Program): Promise<void> {
  const written = await startServer(to);
  const source = await filledServer(from, (await engineAt(written)).hasFieldTtls);
  const dump = await dumpOf(source);
  expect(await differences(source.endpoint, (await restored(foreignBackup(dump, 61), to)).endpoint)).toEqual([]);
  await writeAsCommands(dump, written);
  expect(await differences(source.endpoint, written.endpoint)).toEqual([]);
}

describe('values of every type', () => {
  it.skipIf(!VALKEY)('arrive unchanged on an older engine, as a dump and as commands', () =>
    expectSameValues(REDIS_8 ?? (VALKEY as Program), DEFAULT_PROGRAM),
  );

  it.for(PAIRS)('arrive unchanged from %s on %s', { tags: 'long' }, ([, , from, to]) => expectSameValues(from, to));

  it('are split into small commands if they are large', async () => {
    const [source, target] = await Promise.all([startServer(REDIS_8, '--rdbcompression', 'no'), startServer()]);
    await source.lua(`for i = 1, 5000 do
      local text = i .. string.rep('x', 1000)
      r('XADD', 'stream', '18446744073709551000-' .. i, 'field' .. i % 3, text) r('HSET', 'hash', i, text) r('RPUSH', 'list', text)
      r('SADD', 'set', text) r('ZADD', 'zset', i / 7, text) r('APPEND', 'string', text)
    end`);
    await source.ask('XDEL', 'stream', '18446744073709551000-9');
    await source.ask('XGROUP', 'CREATE', 'stream', 'group', '0');
    await source.ask('XREADGROUP', 'GROUP', 'group', 'consumer', 'COUNT', '3', 'STREAMS', 'stream', '>');
    await source.ask('EXPIRE', 'hash', '3600');
    expect(await writeAsCommands(await dumpOf(source), target)).toBeLessThan(300_000);
    expect(await differences(source.endpoint, target.endpoint)).toEqual([]);
  });
});

describe.skipIf(!REDIS_8 || !VALKEY_9 || !WITHOUT_FIELD_TTLS)('from Redis 8 to another engine', () => {
  const run = async (server: PlainServer, lines: string) => {
    for (const line of lines.split('; ')) await server.ask(...line.split(' '));
  };
  const PENDING = 'XADD odd 1 a 1; XGROUP CREATE odd group 0; XREADGROUP GROUP group consumer STREAMS odd >';

  it.each([
    ['VADD odd VALUES 2 1 2 element', 'has the module type vectorset', VALKEY_9],
    ['ARSET odd 0 x', 'has the value type 28', VALKEY_9],
    [`${PENDING}; XNACK odd group FAIL IDS 1 1`, 'is a stream with entries that were released', VALKEY_9],
    ['HSETEX odd EX 3600 FIELDS 1 a 1', 'is a hash with field TTLs', WITHOUT_FIELD_TTLS],
  ])('%s is refused by the name of its key, in a dump and in the archive', async (lines, reason, to) => {
    const source = await startServer(REDIS_8);
    await source.ask('SET', 'plain', '1');
    const withArchive = await backupWithWrites(source, () => run(source, lines));
    await expect(restored(await backupOf(source), to)).rejects.toThrow(`the key "odd": it ${reason}`);
    await expect(restored(withArchive, to)).rejects.toThrow(/no equivalent of the command \w+ on the key "odd"/);
  });

  it.skipIf(!REDIS_7_4)(
    "HINCRBYFLOAT in the archive is refused by Redis 7.4, whose HSET removes a field's TTL",
    async () => {
      const source = await startServer(REDIS_8);
      const withArchive = await backupWithWrites(source, () => run(source, 'HINCRBYFLOAT odd a 1.5'));
      await expect(restored(withArchive, REDIS_7_4)).rejects.toThrow(
        'no equivalent of the command HSETEX on the key "odd"',
      );
      expect(await differences(source.endpoint, (await restored(await backupOf(source), REDIS_7_4)).endpoint)).toEqual(
        [],
      );
    },
  );

  it('rewrites commands that the target lacks, even if they span several frames', async () => {
    const source = await startServer(REDIS_8);
    const large = 'x'.repeat(5_000_000);
    const backup = await backupWithWrites(source, async () => {
      await run(source, `HINCRBYFLOAT hash a 1.5; HSETEX hash FIELDS 2 b ${large} c 1; MSETEX 2 m 1 n 2 EX 3600`);
      await run(source, `XADD stream KEEPREF 1 a ${large}; XADD stream IDMP producer id * a 2; XDELEX stream IDS 1 1`);
      await run(source, "SET m 3 IFEQ 1; SADD set a b; EVAL redis.call('RESTORE','copy',0,redis.call('DUMP','set')) 0");
    });
    expect((await commandTable((await startServer(WITHOUT_FIELD_TTLS)).endpoint)).known).not.toContain('HSETEX');
    expect(await differences(source.endpoint, (await restored(backup, WITHOUT_FIELD_TTLS)).endpoint)).toEqual([]);
  });
});

describe("a module's data outside keys", () => {
  // The opcode, the ID of the module type ft_index0, the fields that say when to load it, and an integer.
  const MODULE_DATA = Buffer.from('f7817edfe29dd7b1d0010202020700', 'hex');
  const dump = Buffer.concat([Buffer.from('REDIS0010'), MODULE_DATA, Buffer.of(0xff), Buffer.alloc(8)]);

  it('passes through to a target that has modules', async () => {
    const target = { ...(await engineAt(await startServer())), modules: ['search'] };
    expect(await buffer((await convertDump([dump], target, { check: true })).bytes)).toEqual(dump);
  });

  it('is refused by name by a target without the module', async () => {
    await expect(restored(foreignBackup(dump))).rejects.toThrow(/search indexes\) of type ft_index0.*'modules'/);
  });
});
