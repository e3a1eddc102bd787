import { describe, expect, it } from 'vitest';
import { serverUsers } from '../../../src/constructs/topology/acl.js';
import { REDIS_PORT } from '../../../src/contract/ports.js';
import { Engine, type RedisSentinelProps } from '../../../src/index.js';
import { LOAD_SELECTOR } from '../../../src/programs/agent/secrets/accounts.js';
import { orSkipped } from '../../support/or-skipped.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { bareServer, clientOf, searchPathOf } from './support.js';

const VADD = ['VADD', 'vectors', 'VALUES', '1', '1', 'element'];

describe.each(
  orSkipped(
    PROGRAMS.filter(({ name }) => name.startsWith('redis 8.')),
    'Redis 8',
  ),
)('$name', (program) => {
  it.for<[RedisSentinelProps, string, string]>([
    [{ engine: Engine.redis('8.8') }, 'denied', 'denied'],
    [{ allowUnsafeCommands: ['vadd'] }, 'reply', 'reply'],
  ])('with %j, VADD is %s and XDEL is %s, also on a server that has restarted', async ([props, ...expected]) => {
    const { rehearsal, master } = await healthyRehearsal(props, { searchPath: searchPathOf(program) });
    const { addressOf, password } = rehearsal.endpoints;
    const outcomesOn = async (pod: string) => {
      const client = clientOf({ host: addressOf(pod), port: REDIS_PORT, password });
      return [(await client.send(VADD)).kind, (await client.send(['XDEL', 'stream', '1-0'])).kind];
    };
    expect(await outcomesOn(master)).toEqual(expected);
    await Promise.all(rehearsal.servers.map((pod) => rehearsal.replacePod(pod)));
    expect(await outcomesOn(await rehearsal.healthy())).toEqual(expected);
  });

  // The agent denies VADD as soon as the server replies, which is while it loads. Newer versions ignore the ACL then.
  it('a server that already denies VADD still loads the vectors of transactions and scripts', async () => {
    const server = await bareServer(program, '--appendonly', 'yes', '--appendfsync', 'always');
    const client = clientOf(server.endpoint);
    for (const command of [['MULTI'], VADD, ['SET', 'key', '1'], ['EXEC']]) await client.ask(...command);
    await server.lua(`r('SET', 'key', '2') return r('VADD', 'vectors', 'VALUES', '1', '1', 'other')`);
    await server.end();

    const defaultUser = { servers: false, sentinels: 'same' } as const;
    const [line] = serverUsers({ defaultUser, engine: 'redis', unsafeCommands: ['vadd'] }).split('\n');
    await server.start(`--${line} ${LOAD_SELECTOR} --user admin on nopass +@all`.split(' '));
    expect(await server.ask('VCARD', 'vectors')).toBe(2);
    const admin = clientOf({ ...server.endpoint, user: 'admin', password: 'any' });
    const isAllowed = async (command: string[]) => (await admin.ask('ACL', 'DRYRUN', 'default', ...command)) === 'OK';
    const commands = [VADD, ['CONFIG', 'GET', '*'], ['REPLICAOF', 'NO', 'ONE'], ['SCRIPT', 'DEBUG', 'SYNC']];
    expect(await Promise.all(commands.map(isAllowed))).toEqual([true, false, false, false]);
  });
});
