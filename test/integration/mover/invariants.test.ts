import { expect, test } from 'vitest';
import { CHECKPOINT_KEY } from '../../../src/programs/mover/checkpoint-signer.js';
import { incarnationOf } from '../../support/feeder-client.js';
import { freePort } from '../../support/free-port.js';
import { Link } from './support/link.js';
import {
  acceptsWrites,
  podOf,
  RunningMover,
  receivingTopology,
  SOON,
  server,
  topologySide,
} from './support/migration.js';
import { type PlainServer, PROGRAMS } from './support/plain-server.js';

const TIMEOUT_MS = 150_000;
const WITH_VECTOR_SETS = PROGRAMS.find(({ name }) => /^redis ([89]|\d\d)/.test(name));

/** Everything that a write, a pause or a change of permissions would alter. */
async function fingerprint(source: PlainServer) {
  const changes = /rdb_changes_since_last_save:\d+/.exec(String(await source.ask('INFO', 'persistence')))?.[0];
  const statistics = String(await source.ask('INFO', 'commandstats'));
  // CLIENT INFO only reads. The mover uses it to detect the relay of a durable source.
  const commands = statistics.match(/cmdstat_(client\|(?!info:)|acl\|setuser|flush|del)/g);
  return { changes, commands, users: await source.ask('ACL', 'LIST') };
}

async function restartEmpty(one: PlainServer): Promise<void> {
  await one.end();
  await one.start();
}

test(
  'applying a file does not change the source, and an empty peer does not empty the other side',
  async () => {
    const [source, rehearsal] = await Promise.all([server(), receivingTopology()]);
    const target = podOf(rehearsal);
    await source.ask('MSET', 'first', '1', CHECKPOINT_KEY, 'copying');
    const before = await fingerprint(source);
    (await new RunningMover(rehearsal, source).until('following')).stop();
    const migration = await new RunningMover(rehearsal, source).until('following');
    expect(await fingerprint(source)).toEqual(before);
    expect(await source.ask('INFO', 'stats')).toMatch(/sync_full:1\s+sync_partial_ok:1\s/);

    await restartEmpty(source);
    await source.ask('SET', 'second', '2');
    await migration.until('waiting', 'The source has restarted or was replaced');
    await expect(migration.cutOver()).rejects.toThrow('not in sync');
    await expect(migration.mover.discard('source')).rejects.toThrow('accepts writes');
    expect(await target.ask('MGET', 'first', 'second')).toEqual(['1', null]);
    await migration.mover.discard('target');
    await migration.until('following');
    expect(await target.ask('MGET', 'first', 'second')).toEqual([null, '2']);

    await migration.cutOver();
    await migration.until('moved');
    await restartEmpty(source);
    await source.ask('SET', 'unrelated', '3');
    await migration.until('waiting', 'may hold the only copy');
    expect([await source.ask('KEYS', '*'), await acceptsWrites(source)]).toEqual([['unrelated'], true]);
    expect(await target.ask('KEYS', '*')).toEqual(['second']);
    await migration.mover.discard('source');
    await migration.until('moved');
    expect([await source.ask('MGET', 'second', 'unrelated'), await acceptsWrites(source)]).toEqual([
      ['2', null],
      false,
    ]);

    // A Service with the source's name can come to route to the topology.
    migration.stop();
    const confused = await new RunningMover(rehearsal, target).until('waiting', 'reaches the topology itself');
    await expect(confused.mover.discard('source')).rejects.toThrow('reaches the topology itself');
    expect([await target.ask('KEYS', '*'), await acceptsWrites(target)]).toEqual([['second'], true]);
  },
  TIMEOUT_MS,
);

test(
  'a second migration out of a migrated topology leaves it writable until its own cutover',
  async () => {
    const [a, b, c] = await Promise.all([server(), receivingTopology(), receivingTopology()]);
    await a.ask('SET', 'key', 'a');
    const first = await new RunningMover(b, a).until('following');
    await first.cutOver();
    await first.until('moved');
    const second = await new RunningMover(c, topologySide('source', b)).until('following');
    expect(await podOf(b).ask('APPEND', 'key', 'b')).toBe(2);
    expect(await podOf(b).ask('ACL', 'USERS')).toEqual([
      ...['agent', 'agent:local', 'cli:admin', 'default', 'diagnostics', 'exporter', 'gateway', 'mover'],
      ...Array(4).fill(expect.stringMatching(/^replica:epoch-/)),
      ...['replication', 'sentinel', 'verification'],
    ]);

    await second.cutOver();
    await podOf(c).ask('APPEND', 'key', 'c');
    await expect.poll(() => a.ask('GET', 'key'), SOON).toBe('abc');
    // The first mover must not lift the second one's fence.
    first.stop();
    await new RunningMover(b, a).until('moved');
    expect(await acceptsWrites(podOf(b))).toBe(false);
  },
  TIMEOUT_MS,
);

test(
  'a copy is not promoted while a key is missing, and a lost source needs an explicit order',
  async () => {
    const [source, rehearsal] = await Promise.all([server(), receivingTopology()]);
    const target = podOf(rehearsal);
    const migration = await new RunningMover(rehearsal, source).until('following');
    // A script can write without replicating, so only the key count shows the difference.
    await source.lua("redis.set_repl(redis.REPL_NONE) r('SET', 'unreplicated', 1)");
    await expect(migration.check()).rejects.toThrow('"unreplicated" of database 0 is missing');
    await expect(migration.cutOver()).rejects.toThrow('In db0, the copy has 0 keys without a TTL, but should have 1');
    expect([await acceptsWrites(source), (await incarnationOf(rehearsal)).phase]).toEqual([true, 'receiving']);
    expect(await source.ask('ACL', 'USERS')).toEqual(['default']);

    // The head lacks the key, so this command fails there.
    await source.ask('RENAME', 'unreplicated', 'renamed');
    await expect.poll(() => migration.events.map(({ message }) => message).join(), SOON).toContain('commands failed');
    await migration.until('following');
    expect(await target.ask('GET', 'renamed')).toBe('1');

    await source.end();
    await migration.until('waiting');
    await expect(migration.cutOver()).rejects.toThrow('not in sync');
    await migration.cutOver('target', { force: true });
    expect([await target.ask('KEYS', '*'), await acceptsWrites(target)]).toEqual([['renamed'], true]);
  },
  TIMEOUT_MS,
);

test(
  'a source that returns after a forced cutover is made read-only, and keeps its data',
  async () => {
    const [source, rehearsal] = await Promise.all([server(), receivingTopology()]);
    const link = await Link.to(source);
    await source.ask('SET', 'before', '1');
    const migration = await new RunningMover(rehearsal, link).until('following');
    link.cut();
    await migration.until('waiting');
    await migration.cutOver('target', { force: true });
    await source.ask('SET', 'not copied', '2');
    link.heal();
    await migration.until('waiting', 'may hold the only copy');
    expect([await acceptsWrites(source), await source.ask('DBSIZE')]).toEqual([false, 2]);
  },
  TIMEOUT_MS,
);

test.runIf(WITH_VECTOR_SETS)(
  'a value that the target cannot hold is named, and blocks the cutover (ENGINES with Redis 8)',
  async () => {
    const [source, rehearsal] = await Promise.all([server(WITH_VECTOR_SETS), receivingTopology({}, PROGRAMS[1])]);
    const addVector = (key: string) => source.ask('VADD', key, 'VALUES', '2', '1', '1', 'element');
    await source.lua("for i = 1, 2000 do r('SET', i, i) end");
    await addVector('in-the-dump');
    const migration = await new RunningMover(rehearsal, source).until('waiting', 'in-the-dump');
    await expect(migration.cutOver('target', { force: true })).rejects.toThrow('not complete');
    await source.ask('DEL', 'in-the-dump');
    await migration.until('following');

    await addVector('in-the-stream');
    await expect(migration.cutOver()).rejects.toThrow('in-the-stream');
    await migration.until('waiting', 'in-the-stream');
    await expect(migration.cutOver('target', { force: true })).rejects.toThrow('undone');
    expect((await incarnationOf(rehearsal)).load).toMatchObject({
      state: 'failed',
      problem: expect.stringContaining('in-the-stream'),
    });
    await source.ask('DEL', 'in-the-stream');
    await migration.until('following');
    await migration.cutOver();
    expect(await podOf(rehearsal).ask('DBSIZE')).toBe(2000);
  },
  TIMEOUT_MS,
);

test(
  'a Cluster, a database that the target lacks, and too much data are refused with the fix',
  async () => {
    const [shard, source, rehearsal] = await Promise.all([
      server(PROGRAMS[0], ['--cluster-enabled', 'yes', '--cluster-port', `${await freePort()}`]),
      server(PROGRAMS[0], ['--databases', '32']),
      receivingTopology(),
    ]);
    (await new RunningMover(rehearsal, shard).until('waiting', 'Redis Cluster')).stop();
    await source.lua("r('SELECT', 20) r('SET', 'key', 1)");
    const migration = await new RunningMover(rehearsal, source).until('waiting', 'The data uses database 20, but');
    await podOf(rehearsal).ask('CONFIG', 'SET', 'maxmemory', '8mb');
    await source.lua("r('FLUSHALL') r('SETRANGE', 'large', 10000000, 'x')");
    await migration.until('waiting', 'Set dataSize to at least');
    expect(await podOf(rehearsal).ask('DBSIZE')).toBe(0);
  },
  TIMEOUT_MS,
);
