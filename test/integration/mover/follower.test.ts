import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, describe, expect, test } from 'vitest';
import { Follower, serverAt } from '../../../src/programs/mover/follower.js';
import { MARKER } from '../../../src/programs/mover/marker.js';
import { contents, fillWithAll } from './support/contents.js';
import { PlainServer, PROGRAMS, type ServerChoices } from './support/plain-server.js';

const started: PlainServer[] = [];
const followers: Follower[] = [];

afterEach(async () => {
  for (const follower of followers.splice(0)) follower.stop();
  for (const server of started.splice(0)) await server.remove();
});

async function server(program = PROGRAMS[0], choices: ServerChoices = { password: 'secret' }): Promise<PlainServer> {
  if (!program) throw new Error('there is no redis-server');
  const one = await PlainServer.start(program, choices);
  started.push(one);
  return one;
}

function follow(source: PlainServer, target: PlainServer): Follower {
  const follower = new Follower(serverAt(source.endpoint), target.endpoint);
  followers.push(follower);
  return follower;
}

/** Waits until all is written that the source has; or says why it has ended. */
async function inStep(source: PlainServer, follower: Follower): Promise<void> {
  const info = String(await source.ask('INFO', 'replication'));
  const offset = Number(/master_repl_offset:(\d+)/.exec(info)?.[1]);
  if (!(await follower.reached(offset))) throw await follower.over;
}

const PAIRS = PROGRAMS.flatMap((from) => PROGRAMS.map((to) => [from, to] as const));

describe('a copy that is kept in step', () => {
  test.each(PAIRS.map(([from, to]) => ({ from, to, name: `${from.name} to ${to.name}` })))(
    'has all that there is, and all that is written: $name',
    async ({ from, to }) => {
      const [source, target] = [await server(from), await server(to)];
      await fillWithAll(source);
      const follower = follow(source, target);
      await inStep(source, follower);
      await source.ask('SET', 'later', 'written');
      await source.ask('INCRBY', 'number', '7');
      await source.ask('DEL', 'list');
      await inStep(source, follower);
      expect(await target.ask('GET', MARKER)).toMatch(/^following /);
      await target.ask('DEL', MARKER);
      expect(await contents(target)).toEqual(await contents(source));
    },
  );
});

/** Since Redis 7.4 and Valkey 9. */
const EXPIRING = PROGRAMS.filter(({ name }) => /^(redis (7\.[4-9]|[89])|valkey (9|\d\d))/.test(name));

describe.skipIf(EXPIRING.length === 0)('fields that expire by themselves (ENGINES with Redis 7.4 or Valkey 9)', () => {
  const fill = async (source: PlainServer) => {
    await source.ask('HSET', 'small', 'kept', '1', 'expires', '2');
    const many = Array.from({ length: 1500 }, (_, index) => [`field ${index}`, `${index}`]).flat();
    await source.ask('HSET', 'large', ...many, 'expires', '2');
    for (const key of ['small', 'large']) await source.ask('HPEXPIRE', key, '3600000', 'FIELDS', '1', 'expires');
  };
  const times = (one: PlainServer) =>
    Promise.all(['small', 'large'].map((key) => one.ask('HPEXPIRETIME', key, 'FIELDS', '2', 'expires', 'kept')));

  test.each(EXPIRING.flatMap((from) => EXPIRING.map((to) => ({ from, to, name: `${from.name} to ${to.name}` }))))(
    'do so on the other side too: $name',
    async ({ from, to }) => {
      const [source, target] = [await server(from), await server(to)];
      await fill(source);
      await inStep(source, follow(source, target));
      expect(await times(target)).toEqual(await times(source));
    },
  );

  test('are refused where the other side would keep them for ever', async () => {
    const older = PROGRAMS.find((program) => !EXPIRING.includes(program));
    const [source, target] = [await server(EXPIRING[0]), await server(older)];
    await fill(source);
    expect((await follow(source, target).over).message).toMatch(
      /knows no fields that expire by themselves, as '\w+' has/,
    );
  });
});

test('is in step only once all of the copy is written', async () => {
  const [source, target] = [await server(), await server()];
  const fill = "for i = 1, 20000 do redis.call('SET', i, string.rep('x', 200)) end";
  await source.ask('EVAL', fill, '0');
  const follower = follow(source, target);
  await inStep(source, follower);
  follower.stop();
  expect(await target.ask('DBSIZE')).toBe(20_001);
});

test('goes on where the one before it ended, without a new copy', async () => {
  const [source, target] = [await server(), await server()];
  await source.ask('SET', 'counter', '5');
  const first = follow(source, target);
  await inStep(source, first);
  first.stop();
  await source.ask('INCR', 'counter');
  // A new copy would remove it.
  await target.ask('SET', 'trace', 'here');
  const second = follow(source, target);
  await inStep(source, second);
  expect([await target.ask('GET', 'counter'), await target.ask('GET', 'trace')]).toEqual(['6', 'here']);
});

test.each([
  { with: 'FLUSHALL', config: [] },
  { with: 'its keys one by one', config: ['--rename-command', 'FLUSHALL', ''] },
])('a new copy takes the place of an older one, removed by $with', async ({ config }) => {
  const source = await server();
  const target = await server(PROGRAMS[0], { password: 'secret', config });
  await source.ask('SET', 'old', 'value');
  const first = follow(source, target);
  await inStep(source, first);
  first.stop();
  // A master that was started again has another history.
  await source.end();
  await source.start();
  await source.ask('SET', 'new', 'value');
  await inStep(source, follow(source, target));
  await target.ask('DEL', MARKER);
  expect(await contents(target)).toEqual(await contents(source));
});

test('touches no data that are not a copy', async () => {
  const [source, target] = [await server(), await server()];
  await target.ask('SET', 'mine', 'precious');
  const follower = follow(source, target);
  expect((await follower.over).message).toContain('there are data already');
  expect(await target.ask('DBSIZE')).toBe(1);
});

test('counts every increment once while the target is ended and started again', async () => {
  const source = await server();
  const target = await server(PROGRAMS[0], {
    password: 'secret',
    config: ['--appendonly', 'yes', '--appendfsync', 'always'],
  });
  let follower = follow(source, target);
  await inStep(source, follower);
  let written = 0;
  let isWriting = true;
  const writer = (async () => {
    while (isWriting) {
      await source.ask('INCR', 'counter');
      written++;
    }
  })();
  for (let time = 0; time < 3; time++) {
    await sleep(200);
    await target.end();
    await follower.over;
    await target.start();
    follower = follow(source, target);
  }
  await sleep(200);
  isWriting = false;
  await writer;
  await inStep(source, follower);
  expect(Number(await target.ask('GET', 'counter'))).toBe(written);
});
