import { describe, expect, it } from 'vitest';
import { serverUsers } from '../../../src/constructs/topology/acl.js';
import { findDifference } from '../../../src/programs/verify/check-data.js';
import { barePair } from '../engines/support.js';
import { PROGRAMS } from '../mover/support/plain-server.js';

const DATA = `r('FLUSHALL') r('SET', 'text\\255', 'a') r('RPUSH', 'list', 'a', 'b') r('ZADD', 'zset', 0.1, 'a')
  r('XADD', 'stream', '1-1', 'a', 'b') for i = 1, 200 do r('SADD', 'set', 'm' .. i) r('HSET', 'hash', 'f' .. i, i) end`;

const DAMAGE = {
  text: "r('SET', 'text\\255', 'b')",
  list: "r('LMOVE', 'list', 'list', 'LEFT', 'RIGHT')",
  zset: "r('EXPIRE', 'zset', 1000)",
  stream: "r('DEL', 'stream')",
  set: "r('SREM', 'set', 'm1') r('SADD', 'set', 'other')",
  hash: "r('HSET', 'hash', 'f1', 2, 'f2', 1)",
  extra: "r('SELECT', 5) r('SET', 'extra', 1)",
};

const acl = serverUsers({ defaultUser: { servers: true, sentinels: 'same' }, engine: 'redis' });
const [user = '', ...permissions] = /^user (verif.*)$/m.exec(acl)?.[1]?.split(' ') ?? [];

describe.each(PROGRAMS)('the comparison of data on $name', (program) => {
  async function start() {
    const pair = await barePair(program, '--replica-read-only', 'no');
    const { master, replica } = pair;
    for (const server of [master, replica]) await server.ask('ACL', 'SETUSER', user, 'on', '>secret', ...permissions);
    const compare = (keys: number) =>
      findDifference(master.endpoint, replica.endpoint, { user, password: 'secret' }, keys);
    return { ...pair, compare };
  }

  it('names a key that is changed, missing or extra', async () => {
    const { client, replica, compare } = await start();
    for (const [key, damage] of Object.entries(DAMAGE)) {
      await client.ask('EVAL', `local r = redis.call ${DATA}`, '0');
      await client.ask('WAIT', '1', '0');
      expect(await compare(100)).toBeUndefined();
      await replica.lua(damage);
      expect(await compare(100)).toContain(`the key "${key}`);
    }
  });

  it('ignores keys that clients are changing, and samples a larger database', async () => {
    const { master, client, replica, compare } = await start();
    let isDone = false;
    const writes = (async () => {
      for (let n = 0; !isDone; n++) await client.ask('SET', 'key', String(n % 2));
    })();
    for (let round = 0; round < 20; round++) expect(await compare(10)).toBeUndefined();
    isDone = true;
    await writes;
    await master.lua("redis.set_repl(redis.REPL_NONE) for i = 1, 1000 do r('SET', i, i) end");
    expect(await compare(20)).toContain(`and 127.0.0.1:${replica.port}`);
  });
});
