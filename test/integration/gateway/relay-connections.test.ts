// What clients see across connections, and in each state of a connection.

import { describe, expect, it } from 'vitest';
import { encode } from '../../../src/redis/encode.js';
import { freePort } from '../../support/free-port.js';
import { liveMemory } from '../../support/live-memory.js';
import { RELAYED_PROGRAMS } from '../mover/support/plain-server.js';
import { RawClient } from './raw-client.js';
import { PEER_A, relayedMaster, relayTo, replicaOf, server, stall, until } from './relayed-servers.js';

const requests = (...lines: string[]) => lines.map((line) => encode(line.split(' '))).join('');

async function loggedIn(port: number, protocol = '2'): Promise<RawClient> {
  const client = new RawClient(port);
  expect(await client.ask('HELLO', protocol, 'AUTH', 'default', 'secret')).toContain('proto');
  return client;
}

describe.for(RELAYED_PROGRAMS)('the relay with $name', (program) => {
  it.for([
    ['SUBSCRIBE news-#', 'PUBLISH news-# hi'],
    ['PSUBSCRIBE news-#?', 'PUBLISH news-#! hi'],
    ['SET key-# value', 'APPEND key-# more'],
  ] as const)(
    "runs a new connection's %s before another's later %s, as a bare server does",
    async ([first, second]) => {
      const [{ ports }, bare] = await Promise.all([relayedMaster(program), server(program)]);
      const run = async (port: number) => {
        const pooled = await loggedIn(port);
        await pooled.ask('DBSIZE');
        const replies = [];
        for (let round = 0; round < 30; round++) {
          const fresh = await loggedIn(port);
          fresh.socket.write(requests(first.replace('#', `${round}`)));
          // Even a bare server reads two connections of one turn in any order. This round trip waits for no confirmation.
          await pooled.ask('PING');
          replies.push(await pooled.exchange([requests(second.replace('#', `${round}`))]));
        }
        return replies;
      };
      expect(await run(ports.master)).toEqual(await run(bare.port));
    },
  );

  it('delivers a redirected invalidation, and then the job, to a blocked client', async () => {
    const { master, ports, connection } = await relayedMaster(program);
    const worker = await loggedIn(ports.master, '3');
    const id = (await worker.ask('CLIENT', 'ID')).slice(1, -2);
    await connection.send(['CLIENT', 'TRACKING', 'ON', 'REDIRECT', id]);
    await connection.send(['GET', 'key']);
    const push = worker.ask('BLPOP', 'jobs', '0');
    await until(async () => expect(await master.ask('CLIENT', 'LIST', 'ID', id)).toContain('cmd=blpop'));
    await master.ask('SET', 'key', 'new');
    expect(await push).toBe('>2\r\n$10\r\ninvalidate\r\n*1\r\n$3\r\nkey\r\n');
    const job = worker.exchange([]);
    await master.ask('RPUSH', 'jobs', 'job');
    expect(await job).toBe('*2\r\n$4\r\njobs\r\n$3\r\njob\r\n');
  });

  it.for([
    [['CLIENT TRACKING ON', 'INFO replication']],
    [['SUBSCRIBE news', 'INFO replication']],
    [['MULTI', 'INFO replication', 'EXEC']],
    [['CLIENT REPLY ON', 'MULTI', 'ROLE', 'EXEC']],
  ])("does not name the server's own port in %j", async ([lines = []]) => {
    const master = await server(program);
    const ports = { master: await freePort(), read: await freePort(), member: master.port };
    await relayTo(await replicaOf(master, PEER_A), {}, { ports });
    const replies = await (await loggedIn(ports.read, '3')).exchange([requests(...lines)], lines.length);
    expect(replies).toContain(`:${ports.master}\r`);
    expect(replies).not.toContain(`:${ports.member}\r`);
  });

  it.for(['FUNCTION STATS', 'WATCH key', 'AUTH secret'])(
    'replies to %s during an endless function, on a connection that has read data',
    async (line) => {
      const { master, ports, connection } = await relayedMaster(program);
      const operator = await loggedIn(ports.master);
      await operator.ask('GET', 'key');
      await master.ask('CONFIG', 'SET', 'busy-reply-threshold', '10');
      await master.ask(
        'FUNCTION',
        'LOAD',
        "#!lua name=slow\nredis.register_function('spin', function() while true do end end)",
      );
      void connection.send(['FCALL', 'spin', '0']);
      await until(() => expect(master.ask('PING')).rejects.toThrow('BUSY'));
      let reply = '';
      void operator.exchange([requests(line)]).then((text) => (reply += text));
      await until(() => expect(reply).toMatch(/spin|OK/)).finally(() => master.ask('FUNCTION', 'KILL'));
    },
  );
});

it.for([
  ['has read', requests('GET key')],
  ['has sent half a request', requests('GET key').slice(0, -3)],
  ['awaits a held reply', requests('INCR counter')],
] as const)('an idle client that %s keeps no block of buffers, if clients arrive one by one', async ([state, last]) => {
  const { master, replica, ports } = await relayedMaster();
  const clients = 100;
  const arrivals = [];
  for (let count = 0; count < clients; count++) arrivals.push(await loggedIn(ports.master));
  await Promise.all(arrivals.map((client) => client.ask('DBSIZE')));
  if (state.includes('held')) await stall(replica);
  const before = liveMemory().arrayBuffers;
  for (const client of arrivals) {
    if (state === 'has read') await client.exchange([last]);
    client.socket.write(last);
    await master.ask('PING');
    await master.ask('PING');
    // The traffic of other clients uses up a block of Node's pool.
    for (let used = 0; used < Buffer.poolSize; used += 1024) Buffer.allocUnsafe(1024);
  }
  expect((liveMemory().arrayBuffers - before) / clients).toBeLessThan(Buffer.poolSize / 8);
});
