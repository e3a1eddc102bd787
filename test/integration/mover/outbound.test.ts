// @module-tag long

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { CHECKPOINT_KEY } from '../../../src/programs/mover/checkpoint-signer.js';
import { type MoverOptions, Roles } from '../../../src/programs/mover/roles.js';
import { startOutbound } from '../../../src/programs/mover/sync/outbound.js';
import { Task } from '../../../src/programs/runtime/task.js';
import { differences } from '../../support/compare-servers.js';
import { freePort } from '../../support/free-port.js';
import { orSkipped } from '../../support/or-skipped.js';
import { Application } from './support/application.js';
import { fillWithAll } from './support/contents.js';
import { Link } from './support/link.js';
import { acceptsWrites, plainSide, type Reachable, server } from './support/migration.js';
import { type PlainServer, PROGRAMS } from './support/plain-server.js';

const NEWEST_REDIS = PROGRAMS.find(({ name }) => /^redis ([89]|\d\d)/.test(name));
const WITH_FIELD_TTLS = PROGRAMS.filter(({ name }) => /^(redis ([89]|\d\d)|valkey (9|\d\d))/.test(name));

interface CopyOptions {
  readonly term?: number;
  readonly external?: string;
  readonly isDiscarded?: boolean;
  readonly id?: string;
  readonly password?: string;
}

/** Copies from one plain server to another, as the mover does for `migrateTo` and for a rollback. */
async function copy(
  from: Reachable,
  to: Reachable,
  { isDiscarded = false, id = 'id', password = 'secret', term = 0, external = 'new' }: CopyOptions = {},
) {
  const migration = { direction: 'to', external, id, startTerm: 0 } as const;
  const record = { version: 0, role: 'active', term, migration } as const;
  const [writer, follower] = [plainSide('source', from), plainSide('target', to)];
  const options: MoverOptions = {
    migration,
    sides: { topology: writer, external: follower },
    topology: { agents: [], servers: [], password },
    host: '',
    feed: { port: 0 },
  };
  const roles = new Roles(options, { kind: 'known', id, record, isReceiving: false, witnesses: [] });
  const task = new Task();
  onTestFinished(() => task.stop());
  const { sync, follower: master } = await startOutbound(roles, {
    task,
    isDiscarded,
    mayProbe: false,
    onCopying() {},
  }).catch((error: Error) => {
    task.stop(error);
    throw error;
  });
  return {
    sync,
    task,
    monitor: () => master.monitor(sync),
    caughtUp: () => writer.onMaster((master) => sync.catchUp(master)),
  };
}

async function expectSame(source: PlainServer, target: PlainServer): Promise<void> {
  expect(
    (await differences(source.endpoint, target.endpoint)).filter((line) => !line.includes(CHECKPOINT_KEY)),
  ).toEqual([]);
}

test.each(PROGRAMS.flatMap((from) => PROGRAMS.map((to) => ({ from, to }))))(
  'copies every type of value and every later write from $from.name to $to.name',
  async ({ from, to }) => {
    const [source, target] = await Promise.all([server(from), server(to)]);
    await fillWithAll(source);
    const { caughtUp } = await copy(source, target);
    await source.lua(
      "r('INCRBY', 'number', 7) r('DEL', 'list') r('HINCRBYFLOAT', 'hash', 'one', 0.5) r('MOVE', 'set', 3)",
    );
    await source.ask('SWAPDB', '0', '1');
    await source.lua("r('SET', 'large', string.rep('x', 6000000))");
    await caughtUp();
    await expectSame(source, target);
    expect(await target.lua(`r('SELECT', 1) return r('EXISTS', '${CHECKPOINT_KEY}')`)).toBe(0);
  },
);

test('writes that arrive after their key has expired on the target still give the right data', async () => {
  const [source, target] = await Promise.all([server(), server()]);
  const link = await Link.to(source);
  const { caughtUp } = await copy(link, target);
  await source.lua(`r('RPUSH', 'queue', 'job') r('HSET', 'session', 'user', 'ann') r('SET', 'limit', 1) r('SET', 'tmp', 'v')
    for _, key in ipairs({'queue', 'session', 'limit', 'tmp'}) do r('PEXPIRE', key, 2000) end`);
  const lag = link.hold(2500);
  await source.lua(`r('LMOVE', 'queue', 'working', 'LEFT', 'LEFT') r('EXPIRE', 'session', 3600) r('INCR', 'limit')
    r('RENAME', 'tmp', 'final') r('PERSIST', 'final') r('COPY', 'working', 'derived')`);
  await lag;
  await caughtUp();
  expect(await target.ask('LRANGE', 'derived', '0', '-1')).toEqual(['job']);
  await expectSame(source, target);
});

test.each(orSkipped(WITH_FIELD_TTLS, 'Redis 8 or Valkey 9'))(
  'a hash field whose TTL is removed late survives on $name',
  async (program) => {
    const [source, target] = await Promise.all([server(program), server(program)]);
    const link = await Link.to(source);
    const { caughtUp } = await copy(link, target);
    await source.lua("r('HSET', 'hash', 'a', 1, 'b', 2, 'c', 3) r('HPEXPIRE', 'hash', 2000, 'FIELDS', 2, 'a', 'b')");
    const lag = link.hold(2500);
    await source.lua(
      "r('HINCRBY', 'hash', 'a', 1) r('HEXPIRE', 'hash', 3600, 'FIELDS', 1, 'a') r('HPERSIST', 'hash', 'FIELDS', 1, 'b')",
    );
    await lag;
    await caughtUp();
    await expectSame(source, target);
  },
);

test('a command that the target does not know costs a copy of its keys', async () => {
  const [source, target] = await Promise.all([server(), server(PROGRAMS[0], ['--rename-command', 'LMOVE', ''])]);
  const { caughtUp } = await copy(source, target);
  await source.lua("r('RPUSH', 'a', 1, 2) r('LMOVE', 'a', 'b', 'LEFT', 'LEFT') r('RPOPLPUSH', 'b', 'c')");
  await caughtUp();
  await expectSame(source, target);
});

test.runIf(NEWEST_REDIS)(
  'a value that the target cannot hold is named until it is deleted (ENGINES with Redis 8)',
  async () => {
    const [source, target] = await Promise.all([server(NEWEST_REDIS), server()]);
    const { sync, caughtUp } = await copy(source, target);
    await source.ask('VADD', 'vectors', 'VALUES', '2', '1', '1', 'element');
    await caughtUp();
    expect(sync.refusals).toEqual([expect.stringContaining('vectors')]);
    await source.ask('DEL', 'vectors');
    await caughtUp();
    expect(sync.refusals).toEqual([]);
  },
);

test('the next mover repairs the keys that a killed mover has left wrong', async () => {
  const [source, target] = await Promise.all([server(), server(PROGRAMS[0], ['--rename-command', 'INCRBY', ''])]);
  await source.ask('MSET', 'wrong', '1', 'counter', '1');
  const link = await Link.to(source);
  const first = await copy(link, target);
  const repairing = link.cutAt(/DUMP/, false);
  await source.lua("r('INCRBY', 'wrong', 5) r('INCR', 'counter')");
  await repairing;
  first.task.stop();
  expect(await target.ask('MGET', 'wrong', 'counter')).toEqual(['1', '2']);
  await (await copy(source, target)).caughtUp();
  expect(await target.ask('MGET', 'wrong', 'counter')).toEqual(['6', '2']);
});

test('applies each write once while the target crashes, and while two movers run', async () => {
  const [source, target] = await Promise.all([
    server(),
    server(PROGRAMS[0], ['--appendonly', 'yes', '--appendfsync', 'no']),
  ]);
  let running = await copy(source, target);
  const application = new Application([source, source]);
  for (let round = 0; round < 2; round++) {
    await sleep(200);
    await target.end();
    await running.task.ended;
    await target.start();
    running = await copy(source, target);
  }
  await application.end();
  await running.caughtUp();
  const second = await copy(source, target);
  await source.ask('RPUSH', application.key, 'last');
  const movers = [running, second];
  const loser = await Promise.race(movers.map((mover) => mover.task.ended.then(() => mover)));
  await movers.find((mover) => mover !== loser)?.caughtUp();
  await expectSame(source, target);
});

test('a checkpoint is worthless unless it was signed for this migration and term', async () => {
  const [source, target] = await Promise.all([server(), server()]);
  const term = 4;
  await source.ask('SET', 'key', 'source');
  const scratch = await server();
  (await copy(source, scratch, { isDiscarded: true, term })).task.stop();
  const genuine = String(await scratch.ask('GET', CHECKPOINT_KEY));
  const cases: [checkpointValue: string, options: CopyOptions][] = [
    ['copying', { term }],
    [genuine.replace(/"offset":\d+/, '"offset":1'), { term }],
    [genuine, { term: 7 }],
    [genuine, { term, id: 'another topology' }],
    [genuine, { term, external: 'another address' }],
    [genuine, { term, password: 'another password' }],
  ];
  for (const [checkpointValue, options] of cases) {
    await target.ask('MSET', 'key', 'target', CHECKPOINT_KEY, checkpointValue);
    await expect(copy(source, target, options)).rejects.toThrow('was left unchanged');
    expect([await target.ask('GET', 'key'), await acceptsWrites(target)]).toEqual(['target', true]);
  }
});

test.each([
  { how: 'FLUSHALL', config: [] },
  { how: 'SCAN', config: ['--rename-command', 'FLUSHALL', ''] },
])('a source that restarts empty does not empty the target until that is ordered ($how)', async ({ config }) => {
  const [source, target] = await Promise.all([server(), server(PROGRAMS[0], config)]);
  await source.lua("r('SET', 'old', 1) r('SELECT', 2) r('SET', 'old', 1)");
  const { task } = await copy(source, target);
  await source.end();
  await task.ended;
  await source.start();
  await source.ask('SET', 'new', '1');
  await expect(copy(source, target)).rejects.toThrow('may hold the only copy');
  expect(await target.ask('MGET', 'old', 'new')).toEqual(['1', null]);
  await (await copy(source, target, { isDiscarded: true })).caughtUp();
  await expectSame(source, target);
});

test('a server that has restarted without its checkpoint is not fenced again', async () => {
  const [source, target] = await Promise.all([server(), server()]);
  const { monitor } = await copy(source, target, { term: 1, isDiscarded: true });
  await target.ask('ACL', 'SETUSER', 'default', '+@write');
  await monitor();
  expect(await acceptsWrites(target)).toBe(false);
  await target.end();
  await target.start();
  await monitor().catch(() => {});
  expect(await acceptsWrites(target)).toBe(true);
});

test('a target that has data, is a Cluster, or is too small is refused', async () => {
  const source = await server();
  await source.lua("r('SELECT', 5) r('SETRANGE', 'large', 5000000, 'x')");
  const refusals = {
    'Redis Cluster': ['--cluster-enabled', 'yes', '--cluster-port', `${await freePort()}`],
    'databases on the target to at least 6': ['--databases', '2'],
    'Raise maxmemory': ['--maxmemory', '3mb'],
  };
  for (const [message, config] of Object.entries(refusals)) {
    await expect(copy(source, await server(PROGRAMS[0], config))).rejects.toThrow(message);
  }
  const used = await server();
  await used.ask('SET', 'own', 'data');
  await expect(copy(source, used)).rejects.toThrow('is not a copy');
  await expect(copy(source, used, { isDiscarded: true })).rejects.toThrow('is not a copy');
  expect(await used.ask('KEYS', '*')).toEqual(['own']);
});
