import { expect, test } from 'vitest';
import { type CompareExtent, compare, describeComparison } from '../../../src/programs/mover/compare.js';
import { fillWithAll } from './support/contents.js';
import { server } from './support/migration.js';
import { PROGRAMS } from './support/plain-server.js';

/** Changes to the copy that keep the length and the start of a value, and the expected messages. */
const DAMAGE: readonly (readonly [lua: string, said: string])[] = [
  ["r('DEL', 'set')", '"set" of database 0 is missing in the copy'],
  ["r('SELECT', 5) r('SET', 'stray', 1)", '"stray" of database 5 exists only in the copy'],
  ["r('SET', 'hash', 1)", '"hash" of database 0 has a different type'],
  ["r('PERSIST', 'expires')", '"expires" of database 0 has a different TTL'],
  ["r('SETRANGE', '\\255', 300000, '\\253')", '"\\xff" of database 0 has a different value'],
  ["r('LSET', 'long list', -1, 'x')", '"long list" of database 0 has a different value'],
  ["r('RPOPLPUSH', 'list', 'list')", '"list" of database 0 has a different value'],
  ["r('SPOP', 'large set') r('SADD', 'large set', 'x')", '"large set" of database 0 has a different value'],
  ["r('HSET', 'large hash', 'element 1400 ', 'x')", '"large hash" of database 0 has a different value'],
  ["r('ZINCRBY', 'large sorted', 0.01, 'element 1400 ')", '"large sorted" of database 0 has a different value'],
  ["r('XACK', 'stream', 'group', '1-0')", '"stream" of database 0 has a different value'],
];

test('a comparison finds each kind of difference', async () => {
  const [writer, copy] = await Promise.all([server(), server(PROGRAMS.at(-1))]);
  for (const one of [writer, copy]) {
    await fillWithAll(one);
    await one.lua("r('SETRANGE', '\\255', 300000, '\\254') r('PEXPIREAT', 'expires', 4000000000000)");
  }
  const run = (extent: CompareExtent) =>
    compare({ writer: writer.endpoint, copy: copy.endpoint, extent, caughtUp: async () => {} });
  expect(describeComparison(await run('all'), 'all')).toBe('All 14 keys are the same on both sides.');
  expect(describeComparison(await run(5), 5)).toMatch(/^[1-5] random keys are the same on both sides/);
  for (const [lua] of DAMAGE) await copy.lua(lua);
  expect((await run('all')).different.sort()).toEqual(DAMAGE.map(([, message]) => message).sort());
});

test('a key that is on its way, or written all the time, is no difference', async () => {
  const [writer, copy] = await Promise.all([server(), server()]);
  await writer.ask('MSET', 'late', '1', 'busy', '1');
  const caughtUp = async () => {
    await Promise.all([copy.ask('SET', 'late', '1'), writer.ask('INCR', 'busy')]);
  };
  const comparison = await compare({ writer: writer.endpoint, copy: copy.endpoint, extent: 'all', caughtUp });
  expect(comparison).toEqual({ same: 1, changing: 1, different: [] });
});
