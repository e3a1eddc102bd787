import { expect, test } from 'vitest';
import { compare } from '../../../src/programs/mover/compare.js';
import { Orders, parseOrder } from '../../../src/programs/mover/orders.js';
import { fillWithAll } from './support/contents.js';
import { begin, server, until } from './support/moving.js';
import { PROGRAMS } from './support/plain-server.js';

/** Done to the copy alone, and what is said of it. Lengths and beginnings stay as they are. */
const DAMAGE: readonly (readonly [lua: string, said: string])[] = [
  ["r('DEL', 'set')", '"set" of database 0 is missing in the copy'],
  ["r('SELECT', 5) r('SET', 'stray', 1)", '"stray" of database 5 is in the copy only'],
  ["r('SET', 'hash', 1)", '"hash" of database 0 has another type'],
  ["r('PERSIST', 'expires')", '"expires" of database 0 has another time to live'],
  ["r('SETRANGE', '\\255', 300000, '\\253')", '"\\xff" of database 0 has another value'],
  ["r('LSET', 'long list', -1, 'x')", '"long list" of database 0 has another value'],
  ["r('RPOPLPUSH', 'list', 'list')", '"list" of database 0 has another value'],
  ["r('SPOP', 'large set') r('SADD', 'large set', 'x')", '"large set" of database 0 has another value'],
  ["r('HSET', 'large hash', 'element 1400 ', 'x')", '"large hash" of database 0 has another value'],
  ["r('ZINCRBY', 'large sorted', 0.01, 'element 1400 ')", '"large sorted" of database 0 has another value'],
  ["r('XACK', 'stream', 'group', '1-0')", '"stream" of database 0 has another value'],
];

test('a comparison finds each kind of difference, and a check fails by it', async () => {
  const [old, heir] = await Promise.all([server(PROGRAMS[0], 'old'), server(PROGRAMS.at(-1), 'new')]);
  await fillWithAll(old);
  await old.lua("r('SETRANGE', '\\255', 300000, '\\254')");
  const mover = begin(old, heir);
  await until(mover, 'following');
  const check = async (extent: string) => {
    const said: string[] = [];
    await new Orders(mover).carryOut(parseOrder(['check', '--compare', extent]), ({ message }) => said.push(message));
    return said.at(-1);
  };
  expect(await check('all')).toBe('all 14 keys are the same on both sides');
  expect(await check('5')).toMatch(/^[1-5] keys, drawn at random, are the same on both sides$/);
  await heir.ask('SET', 'text', 'another');
  await expect(check('all')).rejects.toThrow('nothing was changed');
  expect(await check('0')).toContain('the origin takes writes');
  await old.ask('SET', 'text', 'the same again');
  for (const [lua] of DAMAGE) await heir.lua(lua);
  expect((await mover.compare('all')).different.sort()).toEqual(DAMAGE.map(([, said]) => said).sort());
});

test('a key that is on its way, or written all the time, is no difference', async () => {
  const [leader, copy] = await Promise.all([server(PROGRAMS[0], 'old'), server(PROGRAMS[0], 'new')]);
  await leader.ask('MSET', 'late', '1', 'busy', '1');
  const caughtUp = async () => {
    await Promise.all([copy.ask('SET', 'late', '1'), leader.ask('INCR', 'busy')]);
  };
  const comparison = await compare({ leader: leader.endpoint, copy: copy.endpoint, extent: 'all', caughtUp });
  expect(comparison).toEqual({ same: 1, changing: 1, different: [] });
});
