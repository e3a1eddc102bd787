import { describe, expect, it, onTestFinished } from 'vitest';
import { Random } from '../../../simulator/model/random.js';
import { encode } from '../../../src/redis/encode.js';
import { isLong } from '../../support/long.js';
import { RELAYED_PROGRAMS } from '../mover/support/plain-server.js';
import { RawClient } from './raw-client.js';
import { PEER_B, relayedMaster, replicaOf, resume, server, stall, until } from './relayed-servers.js';

const SHARED = 'relay_shared_commands_total';
/** A busy machine cannot send enough commands for the default. */
const EAGER = { sharingDemand: 2 };
const USERS = [
  ['writer', 'on', '>first', '~*', '&*', '+@all'],
  ['reader', 'on', '>second', '%R~*', '+@all'],
  ['limited', 'on', '>third', '~*:text', '+@all', '-incr', '-select'],
];
const LOGINS = [
  ['AUTH', 'secret'],
  ['auth', 'writer', 'first'],
  ['AUTH', 'reader', 'second'],
  ['AUTH', 'limited', 'third'],
  ['AUTH', 'writer', 'wrong'],
  ['HELLO', '3', 'AUTH', 'writer', 'first'],
  ['HELLO', '2', 'SETNAME', 'name', 'AUTH', 'reader', 'second'],
  ['HELLO', '3', 'AUTH', 'writer', 'wrong'],
  ['HELLO', '2', 'AUTH', 'limited', 'third', 'SETNAME', 'no spaces'],
  ['HELLO', '4'],
  ['SELECT', '0'],
  ['SELECT', '1'],
  ['SELECT', '99'],
];

/** Returns a random command. Each client has its own keys, so the order of the clients changes no reply. */
function randomCommand(random: Random, client: number, isLoggedIn: boolean): string[] {
  const key = (type: string) => `${client}:${type}`;
  // Before a login, a server answers a large value with a reset, which can overtake its earlier replies.
  const size = isLoggedIn && random.chance(0.03) ? random.pick([3000, 9000, 70_000]) : 3;
  const value = `${client}\r\n$1\r\n${'x'.repeat(size)}`;
  if (random.chance(0.01)) return random.pick(LOGINS);
  if (random.chance(0.02)) return random.pick([['MULTI'], ['EXEC'], ['EXEC'], ['DISCARD'], ['DISCARD', 'extra']]);
  return random.pick([
    ['GET', key('text')],
    ['get', key('number')],
    ['MGET', key('text'), key('missing')],
    ['HGETALL', key('hash')],
    ['ZSCORE', key('sorted'), 'member'],
    ['LRANGE', key('list'), '0', '2'],
    ['GET', key('hash')],
    ['GET'],
    ['SET', key('text'), value],
    ['SET', key('text'), value, 'GET'],
    ['INCR', key('number')],
    ['HSET', key('hash'), 'field', value],
    ['ZINCRBY', key('sorted'), '0.5', 'member'],
    ['LPUSH', key('list'), value],
    ['LPOP', key('list')],
    ['DEL', key('text'), key('list')],
    ['EVAL', "return redis.call('INCR', KEYS[1])", '1', key('number')],
    ['ACL', 'WHOAMI'],
    ['PING'],
  ]);
}

function bytesOf(random: Random, commands: readonly string[][]): string {
  const inline = commands.flat().every((word) => /^[\w:.]+$/.test(word)) && random.chance(0.05);
  return commands.map((command) => (inline ? `${command.join(' ')}\r\n` : encode(command))).join('');
}

function fragmentsOf(random: Random, bytes: string): string[] {
  if (bytes.length < 2 || random.chance(0.8)) return [bytes];
  const cut = 1 + Math.floor(random.between(0, bytes.length - 1));
  return [bytes.slice(0, cut), ...fragmentsOf(random, bytes.slice(cut))];
}

const withoutClientId = (replies: string) => replies.replace(/\r\nid\r\n:\d+/g, '');

describe.for(RELAYED_PROGRAMS)('the relay with $name', (program) => {
  it.for(isLong ? [1, 2, 3, 4] : [1])('returns the same bytes as a bare server, seed %i', async (seed) => {
    const [{ master, ports, metric }, bare] = await Promise.all([relayedMaster(program, {}, EAGER), server(program)]);
    for (const user of USERS) for (const one of [master, bare]) await one.ask('ACL', 'SETUSER', ...user);
    const runClient = async (client: number) => {
      const random = new Random(seed, `client-${client}`);
      const pair = [new RawClient(ports.master), new RawClient(bare.port)];
      let isLoggedIn = false;
      for (let step = 0; step < 100; step++) {
        const count = random.chance(0.02) ? 5 : 1;
        const commands = Array.from({ length: count }, () => randomCommand(random, client, isLoggedIn));
        if (step === 1) commands[0] = LOGINS[client % 6] as string[];
        // The relay closes a client that never logs in.
        if (step >= 4 && !isLoggedIn) commands[0] = LOGINS[0] as string[];
        if (commands.flat().includes('wrong')) {
          // Redis can omit its reply to a wrong password in a pipeline or a transaction.
          if (count > 1) continue;
          await Promise.all(pair.map((one) => one.ask('DISCARD')));
        }
        const bytes = bytesOf(random, commands);
        const fragments = fragmentsOf(random, bytes);
        const replies = await Promise.all(pair.map((one) => one.exchange(fragments, count)));
        const [relayed, direct] = replies.map(withoutClientId);
        expect(relayed, `client ${client}, step ${step}: ${bytes.slice(0, 200)}`).toBe(direct);
        isLoggedIn ||= !direct?.startsWith('-');
      }
    };
    await Promise.all(Array.from({ length: 80 }, (_, client) => runClient(client)));
    expect(metric(SHARED)).toBeGreaterThanOrEqual(200);
  });

  it.for([
    ['AUTH', 'wrong'],
    ['auth', 'default', 'wrong'],
    ['HELLO', '2', 'auth', 'default', 'wrong'],
  ])('holds a write even if the server omits its reply to %s %s', async (login) => {
    const { ports, replica, isHeld } = await relayedMaster(program);
    const client = new RawClient(ports.master);
    await client.exchange([encode(['AUTH', 'secret']) + encode(['DBSIZE'])], 2);
    // With three replies missing, the reply to SET is in the place of the reply to MULTI.
    const pipeline = [['ECHO', 'first'], login, login, login, ['MULTI'], ['ECHO', 'last'], ['EXEC']];
    let received = await client.exchange([pipeline.map(encode).join('')], 4);
    while (!received.includes('last')) received += await client.exchange([]);
    await stall(replica);
    expect(await isHeld(client.ask('SET', 'key', '1'))).toBe(true);
  });
});

it.for([
  [['SET', 'key'], ['EXEC']],
  [['PING'], ['EXEC', 'extra']],
  [['NOSUCHCOMMAND'], ['EXEC']],
])('holds a write that replies QUEUED after the aborted transaction %j', async (transaction) => {
  const { connection, replica, isHeld } = await relayedMaster();
  const replies = await Promise.all([['MULTI'], ...transaction].map((command) => connection.send(command)));
  expect(replies[2]).toMatchObject({ message: expect.stringMatching(/^EXECABORT/) });
  await stall(replica);
  const script = "redis.call('INCR', 'key') return redis.status_reply('QUEUED')";
  expect(await isHeld(connection.send(['EVAL', script, '0']))).toBe(true);
});

/** Starts a relay with clients that keep its shared connections open, for the given login. */
async function busyRelay(login = ['AUTH', 'secret']) {
  const relayed = await relayedMaster(undefined, {}, EAGER);
  for (const user of USERS) await relayed.master.ask('ACL', 'SETUSER', ...user);
  const loggedIn = async () => {
    const client = new RawClient(relayed.ports.master);
    expect(await client.ask(...login)).toBe('+OK\r\n');
    return client;
  };
  const unexpected: string[] = [];
  let isRunning = true;
  onTestFinished(() => {
    isRunning = false;
  });
  const keepBusy = async (client: RawClient, index: number) => {
    for (let count = 1; isRunning; count++) {
      const replies = (await client.ask('INCR', `counter-${index}`)) + (await client.ask('GET', `counter-${index}`));
      if (isRunning && replies !== `:${count}\r\n$${`${count}`.length}\r\n${count}\r\n`)
        return unexpected.push(replies);
    }
    return 0;
  };
  const clients = await Promise.all(Array.from({ length: 30 }, loggedIn));
  const done = Promise.all(clients.map(keepBusy));
  const sharedIds = async () =>
    String(await relayed.master.ask('CLIENT', 'LIST')).match(/^id=\d+(?=.* name=relay-shared )/gm) ?? [];
  await until(async () => expect((await sharedIds()).length).toBeGreaterThanOrEqual(2));
  /** Repeats a command until it has run on a shared connection. */
  const untilShared = async (client: RawClient, ...command: string[]) => {
    const id = (await client.ask('CLIENT', 'ID')).slice(1, -2);
    await until(async () => {
      await client.ask('DBSIZE');
      await client.ask(...command);
      expect(await relayed.master.ask('CLIENT', 'LIST', 'ID', id)).toContain('cmd=dbsize');
    });
  };
  return { ...relayed, loggedIn, unexpected, done, sharedIds, untilShared };
}

describe('a shared connection', () => {
  it("holds a reply like a client's own connection", async () => {
    const { replica, loggedIn, untilShared, isHeld } = await busyRelay();
    const [writer, reader] = [await loggedIn(), await loggedIn()];
    await untilShared(writer, 'SET', 'key', 'old');
    await untilShared(reader, 'GET', 'key');
    await stall(replica);
    const replies = [writer.ask('SET', 'key', 'new'), reader.ask('GET', 'counter-0')];
    expect(await isHeld(Promise.race(replies))).toBe(true);
    await resume(replica);
    expect(await replies[0]).toBe('+OK\r\n');
  });

  it.for([
    ['is too large to be buffered', '0'],
    ["exceeds the server's output limit together with others", '3mb'],
  ])('serves a reply that %s, and closes no client', async ([, limit]) => {
    const { master, loggedIn, untilShared, unexpected } = await busyRelay();
    await master.ask('SETRANGE', 'large', `${2 ** 21 - 1}`, 'x');
    await master.ask('CONFIG', 'SET', 'client-output-buffer-limit', `normal ${limit} 0 0`);
    const readers = await Promise.all(Array.from({ length: 8 }, loggedIn));
    for (const reader of readers) await untilShared(reader, 'GET', 'missing');
    await Promise.all(readers.map((reader) => reader.ask('GET', 'missing')));
    const replies = await Promise.all(readers.map((reader) => reader.ask('GET', 'large')));
    expect(replies.map(({ length }) => length)).toEqual(Array(8).fill(2 ** 21 + '$2097152\r\n\r\n'.length));
    expect(unexpected).toEqual([]);
  });

  it('is not used by a client that has not logged in, or whose login has failed', async () => {
    const { ports } = await busyRelay();
    const stranger = new RawClient(ports.master);
    for (const attempt of [['PING'], ['AUTH', 'wrong'], ['HELLO', '2', 'AUTH', 'default', 'wrong']]) {
      await stranger.ask(...attempt);
      for (let count = 0; count < 20; count++) expect(await stranger.ask('GET', 'counter-0')).toMatch(/^-NOAUTH /);
    }
  });

  it.for([
    ['is deleted', ['ACL', 'DELUSER', 'writer'], /^(:\d+\r\n)?(\$\d+\r\n\d+\r\n)?$/],
    ['loses a command', ['ACL', 'SETUSER', 'writer', '-incr'], /^-NOPERM /],
    ['is disconnected', ['CLIENT', 'KILL', 'USER', 'writer'], /^(:\d+\r\n)?(\$\d+\r\n\d+\r\n)?$/],
  ] as const)('stops serving a user that %s', async ([, command, reply]) => {
    const { master, done, unexpected } = await busyRelay(['AUTH', 'writer', 'first']);
    await master.ask(...command);
    await done;
    expect(unexpected).toEqual(Array(30).fill(expect.stringMatching(reply)));
  });

  it('keeps clients whose password has been replaced, and tries that password only a few times', async () => {
    const { master, loggedIn, unexpected, sharedIds } = await busyRelay(['AUTH', 'writer', 'first']);
    // A client whose lookup is in flight at the kill stops sharing for a while. That can hit all busy clients, but not these.
    const idleClients = [await loggedIn(), await loggedIn()];
    let lookups = '';
    await until(async () => {
      [, lookups = ''] =
        /^id=(\d+).* name=relay-shared .*cmd=get /m.exec(`${await master.ask('CLIENT', 'LIST')}`) ?? [];
      expect(lookups).not.toBe('');
    });
    await master.ask('ACL', 'SETUSER', 'writer', 'resetpass', '>new');
    await master.ask('CLIENT', 'KILL', 'ID', lookups);
    // The relay opens another shared connection only after its next tick, and only if clients take turns.
    await until(async () => {
      for (const client of [...idleClients, ...idleClients]) expect(await client.ask('GET', 'missing')).toBe('$-1\r\n');
      expect(await master.ask('ACL', 'LOG')).not.toEqual([]);
    });
    await until(async () => expect(await sharedIds()).toEqual([]));
    const log = ((await master.ask('ACL', 'LOG')) as unknown[][]).flat();
    expect([log[7], unexpected]).toEqual(['aUTH', []]);
    // Lookups and updates log in separately, and each can try again if a tick comes before its clients' next commands.
    expect(log[1]).toBeLessThanOrEqual(4);
  });

  it("does not let the server's idle timeout close a busy client", { tags: 'long' }, async () => {
    const { master, connection, unexpected } = await busyRelay();
    await master.ask('CONFIG', 'SET', 'timeout', '2');
    await connection.closed;
    const idle = new RawClient(master.port);
    await idle.closed();
    expect(unexpected).toEqual([]);
  });

  it('does not make WAIT block in a transaction', async () => {
    const { loggedIn, untilShared } = await busyRelay();
    const client = await loggedIn();
    await untilShared(client, 'SET', 'key', '1');
    const transaction = [['MULTI'], ['WAIT', '2', '0'], ['EXEC']].map(encode).join('');
    expect(await client.exchange([transaction], 3)).toMatch(/^\+OK\r\n\+QUEUED\r\n\*1\r\n:\d\r\n$/);
  });

  it('does not make WAIT use its timeout twice', async () => {
    const { master, loggedIn, untilShared } = await busyRelay();
    const client = await loggedIn();
    await untilShared(client, 'SET', 'key', '1');
    await master.ask('CONFIG', 'SET', 'slowlog-log-slower-than', '0', 'slowlog-max-len', '100000');
    expect(await client.ask('WAIT', '2', '321')).toBe(':1\r\n');
    const log = (await master.ask('SLOWLOG', 'GET', '-1')) as [number, number, number, string[]][];
    const timeouts = log.flatMap(([, , , [name, replicas, ms]]) => (name === 'WAIT' && replicas === '2' ? ms : []));
    expect(timeouts.filter((ms) => ms === '321')).toHaveLength(1);
  });

  it('leaves no connection behind if a client disconnects during WAIT', async () => {
    const { master, loggedIn, untilShared, metric } = await busyRelay();
    const client = await loggedIn();
    await untilShared(client, 'SET', 'key', '1');
    const waiting = async () => `${await master.ask('CLIENT', 'LIST')}`.match(/ name= .* flags=\w*b/g) ?? [];
    const connections = metric('relay_connections');
    client.socket.write(encode(['WAIT', '2', '0']));
    await until(async () => expect(await waiting()).toHaveLength(1));
    client.socket.destroy();
    await until(async () => expect([await waiting(), metric('relay_connections')]).toEqual([[], connections - 1]));
  });

  it.for([
    [['WAIT', '2', '200'], ':1\r\n', ':2\r\n'],
    [['WAITAOF', '1', '2', '200'], '*2\r\n:1\r\n:1\r\n', '*2\r\n:1\r\n:2\r\n'],
  ] as const)('does not make %s count a replica that lacks the write', async ([command, one, both]) => {
    const { master, loggedIn, untilShared } = await busyRelay();
    const second = await replicaOf(master, PEER_B);
    const client = await loggedIn();
    await until(async () => expect(await master.ask('INFO', 'replication')).toMatch(/(,state=online,.*){2}/s));
    await stall(second);
    // Deleting a missing key is no write, so only the shared command advances the stream.
    await untilShared(client, 'DEL', 'missing');
    await client.ask('GET', 'missing');
    await client.ask('SET', 'key', '1');
    expect(await client.ask(...command)).toBe(one);
    await resume(second);
    await until(async () => expect(await client.ask(...command)).toBe(both));
  });
});
