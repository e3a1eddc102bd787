import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ENTRY_BYTES } from '../../../src/programs/gateway/session/outbox.js';
import { SourceLink } from '../../../src/programs/replication/source-link.js';
import { ask, Connection } from '../../../src/redis/connection.js';
import { encode } from '../../../src/redis/encode.js';
import type { Reply } from '../../../src/redis/outcome.js';
import { orSkipped } from '../../support/or-skipped.js';
import { RELAYED_PROGRAMS } from '../mover/support/plain-server.js';
import {
  BUFFER_BYTES,
  host,
  PEER_A,
  PEER_B,
  relayedMaster,
  relayTo,
  replicaOf,
  resume,
  server,
  stall,
  until,
  untilWaitsFail,
} from './relayed-servers.js';

const WITH_WAITAOF = RELAYED_PROGRAMS.filter(({ name }) => !name.startsWith('redis 7.0'));
const MIB = 2 ** 20;
const HELD_OK_BYTES = ENTRY_BYTES + '+OK\r\n'.length;
const busyFor = (ms: number) => `
  local function now() local time = redis.call('TIME') return time[1] * 1e6 + time[2] end
  local stop = now() + ${ms * 1000}
  while now() < stop do end`;

async function logIn(socket: Socket): Promise<void> {
  for (const command of [['AUTH', 'secret'], ['DBSIZE']]) {
    socket.write(encode(command));
    await once(socket, 'data');
  }
}

describe.for(RELAYED_PROGRAMS)('the relay with $name', (program) => {
  it('holds writes and reads until a peer has confirmed, and ignores other replicas', async () => {
    const { master, replica, connection, admitted, isHeld } = await relayedMaster(program);
    const archive = await replicaOf(master, 'archive');
    const reader = await admitted();
    await stall(replica);
    const write = connection.send(['SET', 'key', 'new']);
    await until(async () => expect(await archive.ask('GET', 'key')).toBe('new'));
    const read = reader.send(['GET', 'key']);
    expect(await isHeld(Promise.race([write, read]), { bytes: 2 * ENTRY_BYTES })).toBe(true);
    await resume(replica);
    expect([await write, await read]).toMatchObject([{ reply: 'OK' }, { reply: 'new' }]);
  });

  it('passes RESP3, transactions, scripts, blocking commands and pub/sub unchanged', async () => {
    const { connection, client } = await relayedMaster(program);
    const pushes: (readonly Reply[])[] = [];
    const subscriber = client('master', { onPush: (push) => pushes.push(push) });
    expect(await subscriber.send(['HELLO', '3'])).toMatchObject({ reply: expect.arrayContaining(['proto', 3]) });
    await subscriber.send(['SUBSCRIBE', 'news']);
    const popped = client().send(['BLPOP', 'jobs', '0']);
    const commands = [
      ['MULTI'],
      ['RPUSH', 'jobs', 'one'],
      ['EVAL', 'return 7', '0'],
      ['PUBLISH', 'news', 'hi'],
      ['EXEC'],
    ];
    const replies = await Promise.all(commands.map((command) => connection.send(command)));
    expect(replies.at(-1)).toMatchObject({ reply: [1, 7, 1] });
    expect(await popped).toMatchObject({ reply: ['jobs', 'one'] });
    await until(() => expect(pushes).toEqual([['message', 'news', 'hi']]));
  });

  it('sends no confirmation to a subscriber of all channels, whose message would need another one', async () => {
    const { connection, client } = await relayedMaster(program);
    const channels: unknown[] = [];
    await client('master', { onPush: (push) => channels.push(push[2]) }).send(['PSUBSCRIBE', '*']);
    await connection.send(['PUBLISH', 'news', 'hi']);
    await until(() => expect(channels).toContain('news'));
    expect(channels).toEqual(['news']);
  });
});

describe.for(orSkipped(WITH_WAITAOF, 'an engine with WAITAOF'))('the relay with $name', (program) => {
  it.for(['master', 'replica'] as const)('holds replies while the %s rewrites its only file', async (role) => {
    const relayed = await relayedMaster(program);
    const foreign = await replicaOf(relayed.master, 'foreign');
    await until(async () => expect(await foreign.ask('INFO')).toContain('aof_rewrite_in_progress:0'));
    // A server is in the same state after a full sync.
    await relayed[role].ask('CONFIG', 'SET', 'appendonly', 'no', 'rdb-key-save-delay', '900000');
    await relayed[role].ask('CONFIG', 'SET', 'appendonly', 'yes');
    expect(await relayed.connection.send(['SET', 'key', '1'])).toMatchObject({ reply: 'OK' });
    expect(await relayed[role].ask('INFO', 'persistence')).toContain('aof_rewrite_in_progress:0');
  });

  it('acknowledges no write if the server lacks WAITAOF', async () => {
    const master = await server(program, { config: ['--rename-command', 'WAITAOF', ''] });
    await replicaOf(master, PEER_A);
    const { client } = await relayTo(master);
    expect(await client().send(['SET', 'key', '1'])).toMatchObject({ kind: 'busy' });
  });

  it('does not wait for an fsync of the archiver or the mover', async () => {
    const { master, connection } = await relayedMaster(program);
    const link = await SourceLink.open(master.endpoint);
    onTestFinished(() => link.close());
    for await (const _ of link.dump());
    link.acknowledge(MIB, true);
    await until(async () => expect(await master.ask('INFO')).toContain(`state=online,offset=${MIB}`));
    expect(await connection.send(['SET', 'key', '1'])).toMatchObject({ reply: 'OK' });
  });
});

describe('the relay', () => {
  it.for([
    ['a script', ['EVAL', `${busyFor(1300)} return redis.call('SET', 'key', 1)`, '0']],
    ['a write pause', ['CLIENT', 'PAUSE', '1300', 'WRITE']],
  ] as const)('keeps all connections during %s that outlasts the timeout', async ([, command]) => {
    const { master, connection, admitted, reasons } = await relayedMaster(undefined, { timeoutMs: 1000 });
    await master.ask('CONFIG', 'SET', 'busy-reply-threshold', '100');
    const reader = await admitted();
    const done = connection.send(command);
    // Both a script and a pause keep this write from succeeding promptly.
    await until(async () => expect((await ask(master.endpoint, ['SET', 'probe', '1'], 100)).kind).not.toBe('reply'));
    // The reply to RESET needs a confirmation, unlike a BUSY error.
    expect(await reader.send(['RESET'])).toMatchObject({ reply: 'RESET' });
    expect([await done, reasons()]).toMatchObject([{ reply: 'OK' }, []]);
  });

  it('lets a new client log in and kill a script', async () => {
    const { master, connection, client } = await relayedMaster();
    await master.ask('CONFIG', 'SET', 'busy-reply-threshold', '10');
    const script = connection.send(['EVAL', busyFor(20_000), '0']);
    await until(() => expect(master.ask('PING')).rejects.toThrow('BUSY'));
    const operator = client();
    expect(await operator.send(['PING'])).toMatchObject({ kind: 'busy' });
    expect(await operator.send(['SCRIPT', 'KILL'])).toMatchObject({ reply: 'OK' });
    expect(await script).toMatchObject({ message: expect.stringContaining('killed') });
  });

  it('lets an operator look up a running function and kill it', async () => {
    const { master, connection, client } = await relayedMaster();
    await master.ask('CONFIG', 'SET', 'busy-reply-threshold', '10');
    await master.ask(
      'FUNCTION',
      'LOAD',
      `#!lua name=slow\nredis.register_function('spin', function() ${busyFor(20_000)} end)`,
    );
    const call = connection.send(['FCALL', 'spin', '0']);
    await until(() => expect(master.ask('PING')).rejects.toThrow('BUSY'));
    const operator = client();
    expect(JSON.stringify(await operator.send(['FUNCTION', 'STATS']))).toContain('spin');
    expect(await operator.send(['FUNCTION', 'KILL'])).toMatchObject({ reply: 'OK' });
    expect(await call).toMatchObject({ message: expect.stringContaining('killed') });
  });

  it('holds the reply to a write that is sent together with a login', async () => {
    const { replica, ports, isHeld } = await relayedMaster();
    const socket = connect({ host, port: ports.master });
    onTestFinished(() => void socket.destroy());
    await logIn(socket);
    await stall(replica);
    socket.write(encode(['AUTH', 'secret']) + encode(['INCR', 'counter']));
    expect(await isHeld(once(socket, 'data'))).toBe(true);
  });

  it('holds a read even if the peer has acknowledged the whole stream, because the peer may have left', async () => {
    const { master, replica, connection, isHeld } = await relayedMaster();
    await until(async () =>
      expect(await master.ask('INFO', 'replication')).toMatch(/,offset=(\d+),.*master_repl_offset:\1\r/s),
    );
    await stall(replica);
    expect(await isHeld(connection.send(['GET', 'key']))).toBe(true);
  });

  it('delivers a large message to 1,000 subscribers within its buffer limit', async () => {
    const { replica, connection, client, reasons, heldBytes, isHeld } = await relayedMaster();
    const message = 'x'.repeat(50 * 1024);
    let served = 0;
    const onPush = (push: readonly Reply[]) => push[2] === message && served++;
    for (let group = 0; group < 4; group++)
      await Promise.all(Array.from({ length: 250 }, () => client('master', { onPush }).send(['SUBSCRIBE', 'news'])));
    await stall(replica);
    const published = connection.send(['PUBLISH', 'news', message]);
    await until(() => expect(heldBytes()).toBeGreaterThan(BUFFER_BYTES / 2));
    expect(await isHeld(published)).toBe(true);
    expect(heldBytes()).toBeLessThan(BUFFER_BYTES + 1000 * 2048);
    await resume(replica);
    await until(() => expect([served, reasons(), heldBytes()]).toEqual([1000, [], 0]));
  });

  it('delivers the held replies of a crashed master only if the new master has confirmed their data', async () => {
    const master = await server();
    const [heir, other] = await Promise.all([replicaOf(master, PEER_A), replicaOf(master, PEER_B)]);
    const { admitted, ports, heldBytes, isHeld } = await relayTo(master, { required: 2 });
    await relayTo(heir, {}, { host: PEER_A, readPort: ports.read });
    const connection = await admitted();
    await stall(other);
    const inherited = connection.send(['SET', 'key', 'inherited']);
    await until(async () => expect([await heir.ask('GET', 'key'), heldBytes()]).toEqual(['inherited', HELD_OK_BYTES]));
    expect(await isHeld(inherited)).toBe(true);
    await heir.ask('REPLICAOF', 'NO', 'ONE');
    const lost = connection.send(['SET', 'key', 'lost']);
    await until(() => expect(heldBytes()).toBe(2 * HELD_OK_BYTES));
    await master.end();
    expect(await isHeld(inherited, { master: heir })).toBe(true);
    await resume(other);
    await other.ask('REPLICAOF', host, String(heir.port));
    expect([await inherited, await lost]).toMatchObject([{ reply: 'OK' }, { kind: 'refused' }]);
  });

  it.each([
    ['delivers a popped job', 'jobs', { kind: 'reply', reply: ['jobs', 'job'] }],
    ['drops an empty reply, which may be stale,', 'empty', { kind: 'refused' }],
  ])('%s if the master fails before the relay has read its offset', async (_, list, expected) => {
    const master = await server();
    const [heir, other] = await Promise.all([replicaOf(master, PEER_A), replicaOf(master, PEER_B)]);
    for (const one of [master, heir]) await one.ask('ACL', 'SETUSER', 'gateway', 'on', '>secret', '&*', '+@all');
    const { admitted, ports } = await relayTo(master, { user: 'gateway' });
    await relayTo(heir, {}, { host: PEER_A, readPort: ports.read });
    const connection = await admitted();
    await master.ask('RPUSH', 'jobs', 'job');
    await master.ask('ACL', 'SETUSER', 'gateway', '-info');
    const popped = connection.send(['BRPOP', list, '0.01']);
    await until(async () => expect(await master.ask('ACL', 'LOG')).not.toEqual([]));
    await until(async () => expect(await heir.ask('LLEN', list)).toBe(0));
    await master.end();
    await heir.ask('REPLICAOF', 'NO', 'ONE');
    await other.ask('REPLICAOF', host, String(heir.port));
    expect(await popped).toMatchObject(expected);
  });

  it("closes a connection whose request waits on a hung master, once the master's peer has replaced it", async () => {
    const master = await server();
    const [heir, other] = await Promise.all([replicaOf(master, PEER_A), replicaOf(master, PEER_B)]);
    const { admitted, ports, reasons } = await relayTo(master);
    await relayTo(heir, {}, { host: PEER_A, readPort: ports.read });
    const connection = await admitted();
    master.freeze();
    const read = connection.send(['GET', 'key'], 20_000);
    await heir.ask('REPLICAOF', 'NO', 'ONE');
    await other.ask('REPLICAOF', host, String(heir.port));
    expect([await read, reasons()]).toMatchObject([{ kind: 'refused' }, ['role-changed']]);
  });

  it('needs two peers if two are required', async () => {
    const master = await server();
    const [, second] = await Promise.all([replicaOf(master, PEER_A), replicaOf(master, PEER_B)]);
    const { admitted, isHeld } = await relayTo(master, { required: 2 });
    const connection = await admitted();
    await stall(second);
    const write = connection.send(['SET', 'key', '1']);
    expect(await isHeld(write)).toBe(true);
    await resume(second);
    expect(await write).toMatchObject({ reply: 'OK' });
  });

  it('closes the connections of a master that is cut off, and recovers afterwards', async () => {
    const { replica, connection, client, ports, reasons, heldBytes } = await relayedMaster(undefined, {
      timeoutMs: 1000,
    });
    for (const peer of [PEER_A, PEER_B]) {
      const silent = createServer((socket) => socket.on('error', () => {}).resume()).listen(ports.read, peer);
      onTestFinished(() => void silent.close());
    }
    await stall(replica);
    expect(await connection.send(['SET', 'key', '1'])).toMatchObject({ kind: 'refused' });
    expect([reasons(), heldBytes()]).toEqual([['unconfirmed'], 0]);
    expect(await client().send(['SET', 'key', '2'])).toMatchObject({ message: expect.stringMatching(/^NOREPLICAS /) });
    await resume(replica);
    expect(await client().send(['GET', 'key'])).toMatchObject({ reply: '1' });
  });

  it('discards held replies when the master is demoted, and then serves no reads of its unconfirmed data', async () => {
    const { master, replica, connection, client, heldBytes } = await relayedMaster(undefined, { timeoutMs: 1500 });
    await stall(replica);
    const write = connection.send(['SET', 'key', 'lost']);
    await until(() => expect(heldBytes()).toBeGreaterThan(0));
    await master.ask('REPLICAOF', host, '1');
    expect(await write).toMatchObject({ kind: 'refused' });
    expect(await master.ask('GET', 'key')).toBe('lost');
    for (const port of ['master', 'read'] as const)
      expect(await client(port).send(['GET', 'key'])).toMatchObject({ message: expect.stringMatching(/^MASTERDOWN /) });
  });

  it('closes a connection from before a demotion, even if the server has become master again', async () => {
    const { master, connection, reasons } = await relayedMaster();
    await master.ask('REPLICAOF', host, '1');
    await master.ask('REPLICAOF', 'NO', 'ONE');
    expect(await connection.send(['GET', 'key'])).toMatchObject({ kind: 'refused' });
    expect(reasons()).toEqual(['role-changed']);
  });

  it('serves a replica only on the read port, and acknowledges no unconfirmed write after its promotion', async () => {
    const replica = await replicaOf(await server(), PEER_A);
    const { client } = await relayTo(replica, { timeoutMs: 1500 });
    expect(await client('master').send(['GET', 'linked'])).toMatchObject({
      message: expect.stringMatching(/^READONLY /),
    });
    const reader = client('read');
    expect(await reader.send(['GET', 'linked'])).toMatchObject({ reply: PEER_A });
    await replica.ask('REPLICAOF', 'NO', 'ONE');
    expect(await reader.send(['SET', 'key', '1'])).toMatchObject({ kind: 'refused' });
  });

  it('sends the last replies to a client that has finished sending', async () => {
    const { ports } = await relayedMaster();
    const socket = connect({ host, port: ports.master, allowHalfOpen: true });
    socket.end(encode(['AUTH', 'secret']) + encode(['INCR', 'counter']));
    expect((await socket.toArray()).join('')).toBe('+OK\r\n:1\r\n');
  });

  it.for(['end', 'resetAndDestroy'] as const)('executes a delayed request after the client calls %s', async (leave) => {
    const { master, replica, connection, ports, heldBytes, isHeld } = await relayedMaster();
    const socket = connect({ host, port: ports.master });
    onTestFinished(() => void socket.destroy());
    await logIn(socket);
    await stall(replica);
    // The pause delays the marker, as a slow disk would.
    void connection.send(['SET', 'key', '1']);
    expect(await isHeld(connection.send(['CLIENT', 'PAUSE', '300', 'ALL']))).toBe(true);
    const before = heldBytes();
    socket.write(encode(['INCR', 'counter']));
    await until(() => expect(heldBytes()).toBeGreaterThan(before));
    socket[leave]();
    await until(async () => expect(await master.ask('GET', 'counter')).toBe('1'));
  });

  it('stops reading from the server while replies are held, and loses no byte', async () => {
    const { master, replica, connection, heldBytes, isHeld } = await relayedMaster();
    await master.ask('SETRANGE', 'large', String(MIB / 2 - 1), 'x');
    await connection.send(['PING']);
    await stall(replica);
    const replies = Promise.all(Array.from({ length: 40 }, () => connection.send(['GET', 'large'])));
    await until(() => expect(heldBytes()).toBeGreaterThan(MIB - 2048));
    expect(await isHeld(replies)).toBe(true);
    expect(heldBytes()).toBeLessThan(1.1 * MIB);
    await resume(replica);
    expect((await replies).map((one) => one.kind === 'reply' && String(one.reply).length)).toEqual(
      Array(40).fill(MIB / 2),
    );
    await until(() => expect(heldBytes()).toBe(0));
  });

  it('leaves the backlog of a subscriber that does not read on the server', async () => {
    const { master, connection, ports, heldBytes } = await relayedMaster();
    const subscriber = connect({ host, port: ports.master }).on('error', () => {});
    onTestFinished(() => void subscriber.destroy());
    subscriber.write(encode(['AUTH', 'secret']) + encode(['SUBSCRIBE', 'news']));
    const subscribers = async () => String(await master.ask('CLIENT', 'LIST', 'TYPE', 'pubsub'));
    await until(async () => expect(await master.ask('PUBSUB', 'NUMSUB', 'news')).toEqual(['news', 1]));
    while (/ omem=0 /.test(await subscribers())) await connection.send(['PUBLISH', 'news', 'x'.repeat(MIB / 16)]);
    expect(heldBytes()).toBeGreaterThan(0);
    expect(heldBytes()).toBeLessThan(MIB / 2);
  });

  it('keeps a blocked client while the server closes idle connections', { tags: 'long' }, async () => {
    const { master, connection, client, admitted } = await relayedMaster();
    const worker = await admitted();
    const popped = worker.send(['BLPOP', 'jobs', '0']);
    await master.ask('CONFIG', 'SET', 'timeout', '2');
    await connection.closed;
    await sleep(1500);
    await client().send(['RPUSH', 'jobs', 'one']);
    expect(await popped).toMatchObject({ reply: ['jobs', 'one'] });
  });

  it('bounds its memory and serves other clients while many clients do not read', { tags: 'long' }, async () => {
    const { master, connection, ports, heldBytes, reasons } = await relayedMaster();
    await master.ask('SETRANGE', 'large', String(MIB / 8), 'x');
    const requests = encode(['AUTH', 'secret']) + encode(['GET', 'large']).repeat(48);
    const sockets = Array.from({ length: 60 }, () => connect({ host, port: ports.master }).on('error', () => {}));
    onTestFinished(() => {
      for (const socket of sockets) socket.destroy();
    });
    await Promise.all(sockets.map((socket) => once(socket, 'connect')));
    for (const socket of sockets) socket.write(requests);
    await until(() => expect(heldBytes()).toBeGreaterThan(MIB));
    for (let count = 0; count < 200; count++) {
      expect(await connection.send(['PING'])).toMatchObject({ reply: 'PONG' });
      expect(heldBytes()).toBeLessThan(BUFFER_BYTES + sockets.length * 4096);
    }
    expect(reasons()).toEqual([]);
  });

  it('has replied to every executed write once it has drained, so a pause strands none', async () => {
    const { master, relay, client } = await relayedMaster();
    let acknowledged = 0;
    const writers = Array.from({ length: 8 }, async () => {
      const connection = client();
      while ((await connection.send(['INCR', 'counter'])).kind === 'reply') acknowledged++;
    });
    await until(() => expect(acknowledged).toBeGreaterThan(100));
    const admin = Connection.open(master.endpoint);
    await admin.ready;
    await relay.drain();
    await admin.send(['CLIENT', 'PAUSE', '60000', 'WRITE']);
    await admin.send(['CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes']);
    admin.close();
    await Promise.all(writers);
    expect(Number(await master.ask('GET', 'counter'))).toBe(acknowledged);
  });

  it('has replied to a write whose reply it reads after the confirmation of the drain', async () => {
    const { master, relay, connection } = await relayedMaster();
    const admin = Connection.open(master.endpoint);
    onTestFinished(() => admin.close());
    await admin.ready;
    // The busy server reads the write and the confirmation together, and replies in reverse order.
    // The loop takes over 100 ms. In Redis 8, TIME does not advance in a script until the server starts to reply BUSY.
    void admin.send(['EVAL', 'for i = 1, 3e7 do end', '0']);
    await sleep(20);
    const write = connection.send(['SET', 'key', '1']);
    await sleep(20);
    const drained = relay.drain();
    await sleep(20);
    // The relay gets no CPU until all replies have arrived, as on a busy node.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
    await drained;
    await admin.send(['CLIENT', 'PAUSE', '60000', 'WRITE']);
    await admin.send(['CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes']);
    expect(await write).toMatchObject({ reply: 'OK' });
  });

  it('forwards no request during a slow drain, or right after it', async () => {
    const { master, replica, relay, connection } = await relayedMaster();
    await stall(replica);
    const drained = relay.drain();
    const write = connection.send(['SET', 'key', 'late']);
    await untilWaitsFail(master);
    await resume(replica);
    await drained;
    expect(await master.ask('EXISTS', 'key')).toBe(0);
    // No switchover follows, so the relay resumes by itself.
    expect(await write).toMatchObject({ reply: 'OK' });
  });

  it('serves reads as soon as the drained master has become a replica', async () => {
    const [{ master, relay, client }, newMaster] = await Promise.all([relayedMaster(), server()]);
    await newMaster.ask('SET', 'key', 'new');
    // The timer that would end the suspension never fires.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    await relay.drain().finally(() => vi.useRealTimers());
    await master.ask('REPLICAOF', host, String(newMaster.port));
    await until(async () => expect(await client('read').send(['GET', 'key'])).toMatchObject({ reply: 'new' }));
  });
});
