import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { serverUsers } from '../../../src/constructs/topology/rights.js';
import { MARKER } from '../../../src/programs/mover/marker.js';
import { once, Side } from '../../../src/programs/mover/side.js';
import { derivedPassword } from '../../../src/redis/own-users.js';
import { Application } from './support/application.js';
import { fillWithAll } from './support/contents.js';
import { Link } from './support/link.js';
import { begin, server, until } from './support/moving.js';
import { type PlainServer, PROGRAMS } from './support/plain-server.js';

/** As a topology has them: a master that was never followed cannot tell what it wrote before. */
async function withReplica(master: PlainServer): Promise<void> {
  const replica = await server(master.program, String(master.endpoint.password));
  await replica.ask('REPLICAOF', '127.0.0.1', `${master.port}`);
  while (!String(await master.ask('INFO', 'replication')).includes('state=online')) await sleep(20);
}

const NEWEST = PROGRAMS.at(-1);

test('a cut and the way back lose nothing, and one side takes writes at a time', async () => {
  const [old, heir] = [await server(PROGRAMS[0], 'old'), await server(NEWEST, 'new')];
  await Promise.all([withReplica(old), withReplica(heir)]);
  await old.ask('SET', 'before', 'here');
  const mover = begin(old, heir);
  await until(mover, 'following');
  await fillWithAll(old);
  const application = new Application([old, heir]);
  await sleep(300);
  const said: string[] = [];
  expect(await mover.obstacles('in')).toEqual([]);
  expect((await mover.compare('all')).different).toEqual([]);
  await mover.cutOver(({ message }) => said.push(message));
  await expect(old.ask('SET', 'late', 'x')).rejects.toThrow('NOPERM');
  await until(mover, 'moved');
  await sleep(300);
  await mover.cutOver(({ message }) => said.push(message));
  await expect(heir.ask('SET', 'late', 'x')).rejects.toThrow('NOPERM');
  await until(mover, 'following');
  await sleep(300);
  await application.end();
  expect(said.filter((line) => line.includes('nobody could write for'))).toHaveLength(2);
  expect(said.filter((line) => line.includes('keys without a time to live'))).toHaveLength(2);
  const written = (await old.ask('LRANGE', 'written', '0', '-1')) as string[];
  expect(written.length).toBeGreaterThanOrEqual(application.acknowledged);
  expect(written.map(Number)).toEqual(written.map((_, index) => index));
});

test('a key whose life is extended while the link is cut outlives its end in the copy', async () => {
  const [old, heir] = [await server(PROGRAMS[0], 'old'), await server(NEWEST, 'new')];
  await old.lua("r('SELECT', 2) r('HSET', 'session', 'user', 'ann') r('EXPIRE', 'session', 100)");
  const link = await Link.to(old);
  const mover = begin(link, heir);
  await until(mover, 'following');
  link.cut();
  // As if the 100 s had passed there.
  await heir.lua("r('SELECT', 2) r('PEXPIREAT', 'session', 1)");
  await old.lua("r('SELECT', 2) r('HSET', 'session', 'seen', 'now') r('EXPIRE', 'session', 1000)");
  // One that is written while it is copied again has each write once.
  await old.lua("r('RPUSH', 'written', 'first') r('EXPIRE', 'written', 1000)");
  const application = new Application([old, old]);
  onTestFinished(() => application.end());
  await until(mover, 'waiting');
  link.heal();
  await until(mover, 'following');
  expect((await mover.compare('all')).different).toEqual([]);
  await application.end();
  expect(await mover.compare('all')).toEqual({ same: 2, changing: 0, different: [] });
});

test('with its origin gone for good the successor goes on alone, when a person says so', async () => {
  const [old, heir] = [await server(PROGRAMS[0], 'old'), await server(PROGRAMS[0], 'new')];
  await old.ask('SET', 'key', 'value');
  const mover = begin(old, heir);
  await until(mover, 'following');
  await expect(mover.letGo(() => {})).rejects.toThrow('the origin answers');
  await old.end();
  const said: string[] = [];
  await mover.letGo(({ message }) => said.push(message));
  expect(said).toEqual([expect.stringContaining('the topology takes writes, with what it had')]);
  expect(await keysOf(heir)).toEqual(['key']);
  // Should it come back, nothing of it is written any more.
  await old.start();
  await old.ask('SET', 'late', 'value');
  await until(mover, 'independent');
  expect(await keysOf(heir)).toEqual(['key']);
});

test('what was written since the cut outlives an origin that comes back without its memory', async () => {
  // Else it depends on how busy the machine is whether the cut leaves a snapshot there.
  const old = await server(PROGRAMS[0], 'old', ['--rename-command', 'BGSAVE', '']);
  const heir = await server(PROGRAMS[0], 'new');
  await old.ask('SET', 'key', 'value');
  const mover = begin(old, heir);
  await until(mover, 'following');
  await mover.cutOver(() => {});
  await until(mover, 'moved');
  mover.stop();
  // A cache may be empty for a moment, and a Redis without a disk forgets all.
  await heir.ask('DEL', 'key');
  await old.end();
  await old.start();
  await old.ask('SET', 'stale', 'value');
  const next = begin(old, heir);
  await until(next, 'independent');
  expect(await next.writer()).toBe('undecided');
  expect(await keysOf(heir)).toEqual([]);
});

test('a topology to which its own origin has come to lead stays open', async () => {
  const [old, heir] = [await server(PROGRAMS[0], 'old'), await server(PROGRAMS[0], 'new')];
  const mover = begin(old, heir);
  await until(mover, 'following');
  await mover.cutOver(() => {});
  await until(mover, 'moved');
  mover.stop();
  // As when a Service of the old name leads to the topology.
  const next = begin(heir, heir);
  await until(next, 'waiting');
  expect(next.state.text).toContain('are the same servers');
  expect(await heir.ask('SET', 'key', 'value')).toBe('OK');
});

test('where applications have users of their own, they are let in, and shut out, as they were', async () => {
  const [old, heir] = [await server(PROGRAMS[0], 'old'), await server(PROGRAMS[0], 'new')];
  const password = derivedPassword('new', 'mover');
  const users = serverUsers({ users: [{ name: 'shop' }], defaultUser: 'closed', engine: 'redis', isMoved: true });
  for (const [, name = '', rights = ''] of users.matchAll(/^user (\S+) (.*)$/gm)) {
    if (name !== 'default') await heir.ask('ACL', 'SETUSER', name, 'on', `>${password}`, ...rights.split(' '));
  }
  const write = (user: string) => once({ ...heir.endpoint, user, password }, 'SET', 'key', 'value');
  // Whoever looks on can do no more than that.
  await heir.ask('ACL', 'SETUSER', 'default', '-@all', '+ping');
  const { host, port } = heir.endpoint;
  const topology = new Side({
    name: 'the topology',
    isSuccessor: true,
    sentinels: [],
    masterName: '',
    server: { host, port },
    login: () => ({ user: 'mover', password }),
  });
  const mover = begin(old, topology);
  await until(mover, 'following');
  await mover.cutOver(() => {});
  await until(mover, 'moved');
  expect(await write('shop')).toBe('OK');
  await mover.cutOver(() => {});
  await until(mover, 'following');
  await expect(write('shop')).rejects.toThrow('NOPERM');
  expect(await old.ask('GET', 'key')).toBe('value');
});

async function keysOf(one: PlainServer): Promise<string[]> {
  return ((await one.ask('KEYS', '*')) as string[]).filter((key) => key !== MARKER);
}
