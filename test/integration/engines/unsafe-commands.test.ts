import { describe, expect, it } from 'vitest';
import { REDIS_PORT } from '../../../src/contract/ports.js';
import { Engine, type RedisSentinelProps } from '../../../src/index.js';
import { orSkipped } from '../../support/or-skipped.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { clientOf, searchPathOf } from './support.js';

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
});
