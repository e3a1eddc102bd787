// A replica without an append-only file acknowledges markers, but never an fsync. It therefore shows whether the relay
// has waited for one.

import { describe, expect, it } from 'vitest';
import { orSkipped } from '../../support/or-skipped.js';
import { type PlainServer, RELAYED_PROGRAMS } from '../mover/support/plain-server.js';
import { PEER_A, relayTo, replicaOf, server, until } from './relayed-servers.js';

async function rewriteAndResetStatistics(master: PlainServer): Promise<void> {
  await master.ask('BGREWRITEAOF');
  await until(async () =>
    expect(await master.ask('INFO')).toMatch(/aof_rewrite_in_progress:0\s+aof_rewrite_scheduled:0/),
  );
  await master.ask('CONFIG', 'RESETSTAT');
  // A snapshot resets the count of changes. Its time has a resolution of only one second.
  await master.ask('SAVE');
}

const CHANGES: Record<string, (master: PlainServer) => Promise<unknown>> = {
  'a write that bypasses the relay': (master) => master.ask('SET', 'key', 'new'),
  'a script that writes only to the replicas': (master) =>
    master.lua("redis.set_repl(redis.REPL_REPLICA) r('DEL', 'key')"),
  'an expiry': (master) => until(async () => expect(await master.ask('GET', 'expiring')).toBeNull()),
  'a write and a rewrite that restores the size of the file': async (master) => {
    await master.ask('SET', 'key', 'new');
    await rewriteAndResetStatistics(master);
  },
};

describe.for(
  orSkipped(
    RELAYED_PROGRAMS.filter(({ name }) => !name.startsWith('redis 7.0')),
    'an engine with WAITAOF',
  ),
)('a read on $name', (program) => {
  it.for(Object.entries(CHANGES))('waits for an fsync only after %s', async ([, change]) => {
    const master = await server(program, { config: ['--enable-debug-command', 'yes', '--hz', '100'] });
    const replica = await replicaOf(master, PEER_A);
    await master.ask('DEBUG', 'SET-ACTIVE-EXPIRE', '0');
    await master.ask('SET', 'expiring', 'old', 'PX', '100');
    await master.ask('SET', 'key', 'old');
    await rewriteAndResetStatistics(master);
    const { admitted, isHeld } = await relayTo(master);
    const reader = await admitted();
    await replica.ask('CONFIG', 'SET', 'appendonly', 'no');
    await master.ask('PUBLISH', 'news', 'This changes the offset, but no data.');
    expect(await reader.send(['GET', 'key'])).toMatchObject({ reply: 'old' });

    await change(master);
    const read = reader.send(['GET', 'key']);
    expect(await isHeld(read)).toBe(true);
    await replica.ask('CONFIG', 'SET', 'appendonly', 'yes');
    expect(await read).toMatchObject({ kind: 'reply' });
  });
});
