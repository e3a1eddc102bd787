import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { CertificateAuthority } from '../../../src/cli/rehearse/certificates.js';
import { ask, Connection } from '../../../src/redis/connection.js';
import { encode } from '../../../src/redis/encode.js';
import { freePort } from '../../support/free-port.js';
import { hasOpenssl } from '../../support/openssl.js';
import { RELAYED_PROGRAMS } from '../mover/support/plain-server.js';
import { RawClient } from './raw-client.js';
import { host, PEER_A, relayedMaster, relayTo, replicaOf, server, until } from './relayed-servers.js';

const LOGIN = encode(['AUTH', 'secret']);
const MIB = 2 ** 20;
const errorOf = (code: string) => ({ message: expect.stringMatching(`^${code} `) });

describe.for(RELAYED_PROGRAMS)('the relay with $name', (program) => {
  it('refuses reads and writes without a replica, executes none of the writes, and closes no client', async () => {
    const { master, replica, connection, client, reasons, metric } = await relayedMaster(program, { timeoutMs: 1000 });
    await master.ask('CONFIG', 'SET', 'min-replicas-to-write', '1');
    await replica.end();
    await until(async () => expect(await master.ask('INFO', 'replication')).toContain('connected_slaves:0'));
    for (const one of [connection, client()]) {
      expect(await one.send(['PING'])).toMatchObject({ reply: 'PONG' });
      for (const command of [
        ['INCR', 'key'],
        ['GET', 'linked'],
        ['EVAL', "redis.call('INCR', 'key')", '0'],
      ])
        expect(await one.send(command)).toMatchObject(errorOf('NOREPLICAS'));
      const transaction = await Promise.all([['MULTI'], ['INCR', 'key'], ['EXEC']].map((step) => one.send(step)));
      expect(transaction).toMatchObject([{ reply: 'OK' }, errorOf('NOREPLICAS'), errorOf('EXECABORT')]);
    }
    expect(metric('relay_unconfirmed_seconds')).toBeGreaterThan(1);
    await replica.start();
    await until(async () => expect(await connection.send(['INCR', 'key'])).toMatchObject({ reply: 1 }));
    expect(reasons()).toEqual([]);
  });

  it("passes on the server's errors for too many clients, a protocol error and a request that is too large", async () => {
    const { master, ports } = await relayedMaster(program);
    await master.ask('CONFIG', 'SET', 'proto-max-bulk-len', '1mb');
    const requests = ['*1\r\n+PING\r\n', '*01\r\n', 'GET "open\r\n', encode(['SET', 'key', 'x'.repeat(2 * MIB)])];
    for (const request of requests) {
      const client = new RawClient(ports.master);
      expect(await client.exchange([LOGIN + request], 2)).toMatch(/^\+OK\r\n-ERR Protocol error: /);
      await client.closed();
    }
    await master.ask('CONFIG', 'SET', 'maxclients', '20');
    const replies = await Promise.all(Array.from({ length: 200 }, () => new RawClient(ports.master).exchange([LOGIN])));
    expect(new Set(replies)).toEqual(new Set(['+OK\r\n', '-ERR max number of clients reached\r\n']));
  });

  it.for([
    ['a value that is too large', encode(['SET', 'key', 'x'.repeat(2 * MIB)])],
    ['a protocol error before more requests', `*01\r\n${encode(['PING']).repeat(100_000)}`],
    ['an inline command that is too long', `GET ${'x'.repeat(MIB)}`],
  ])("keeps the server's last error if a write to it fails: %s", async ([, request]) => {
    const { master, ports } = await relayedMaster(program);
    await master.ask('CONFIG', 'SET', 'proto-max-bulk-len', '1mb');
    const send = async () => {
      const client = new RawClient(ports.master);
      return client.exchange([LOGIN + request], 2).finally(() => client.socket.destroy());
    };
    const replies = [];
    for (let round = 0; round < 30; round++) replies.push(...(await Promise.all(Array.from({ length: 10 }, send))));
    expect(replies.filter((reply) => !reply.startsWith('+OK\r\n-ERR Protocol error: '))).toEqual([]);
  });

  it.for(['2', '3'])("gives the relay's ports in INFO and ROLE with RESP%s", async (protocol) => {
    const master = await server(program);
    const ports = { master: await freePort(), read: await freePort(), member: master.port };
    const replica = await replicaOf(master, PEER_A, ['--replica-announce-port', `${ports.master}`]);
    await relayTo(master, {}, { ports });
    await relayTo(replica, {}, { ports, host: PEER_A });
    await master.ask('ACL', 'SETUSER', 'sentinel', 'on', '>secret', '+@all');
    const discover = async (address: string, name: string, user?: string) => {
      const setup = [
        ['HELLO', protocol],
        ['CLIENT', 'SETNAME', name],
      ];
      const connection = Connection.open({ host: address, port: ports.master, user, password: 'secret' }, { setup });
      onTestFinished(() => connection.close());
      const replies = await Promise.all([['ROLE'], ['INFO', 'replication']].map((one) => connection.send(one)));
      return JSON.stringify(replies)
        .match(new RegExp(`(?<=[,"]|port.)(${Object.values(ports).join('|')})\\b`, 'g'))
        ?.map(Number);
    };
    for (const name of ['shop', 'agent-worker']) expect(await discover(host, name)).toEqual([ports.read, ports.read]);
    expect(await discover(host, 'sentinel-0123abcd-cmd', 'sentinel')).toEqual([ports.master, ports.master]);
    expect(await discover(PEER_A, 'shop')).toEqual([ports.master, ports.master]);
  });
});

describe('the relay', () => {
  it("lets an operator rewrite a replica's files on the master port", async () => {
    const { client } = await relayTo(await replicaOf(await server(), PEER_A));
    const connection = client();
    expect(await connection.send(['LASTSAVE'])).toMatchObject({ kind: 'reply' });
    expect(JSON.stringify(await connection.send(['BGREWRITEAOF']))).toMatch(/Background append only file rewriting/);
  });

  it("replies READONLY to each pipelined command on a replica's master port, after the reply to the login", async () => {
    const { ports } = await relayTo(await replicaOf(await server(), PEER_A));
    const client = new RawClient(ports.master);
    const pipeline = [['MULTI'], ['SET', 'key', '1'], ['EXEC']].map(encode).join('');
    expect(await client.exchange([LOGIN + pipeline], 4)).toMatch(/^\+OK\r\n\+OK\r\n(-READONLY [^\r]*\r\n){2}$/);
    await client.closed();
  });

  it('executes the command of a new client that disconnects without reading', async () => {
    const { master, ports } = await relayedMaster();
    const socket = connect({ host, port: ports.master }).on('error', () => {});
    socket.write(LOGIN + encode(['INCR', 'counter']), () => socket.destroy());
    await until(async () => expect(await master.ask('GET', 'counter')).toBe('1'));
  });

  it('refuses the clients for which it has no memory, and logs that', async () => {
    const { ports, reasons, connection } = await relayedMaster(undefined, {}, { maxConnections: 5 });
    const replies = await Promise.all(Array.from({ length: 9 }, () => new RawClient(ports.read).exchange([LOGIN])));
    expect(replies.sort()).toEqual([
      ...Array(4).fill('+OK\r\n'),
      ...Array(5).fill('-ERR max number of clients reached\r\n'),
    ]);
    expect(reasons()).toContain('connection-limit');
    expect(await connection.send(['INCR', 'counter'])).toMatchObject({ reply: 1 });
  });

  it('closes a subscriber that does not read once the server has dropped it', async () => {
    const { master, connection, ports, metric, reasons, heldBytes } = await relayedMaster();
    await master.ask('CONFIG', 'SET', 'client-output-buffer-limit', 'pubsub 1mb 0 0');
    const subscriber = connect({ host, port: ports.master }).on('error', () => {});
    subscriber.write(LOGIN + encode(['SUBSCRIBE', 'news']));
    await until(async () => expect(await master.ask('PUBSUB', 'NUMSUB', 'news')).toEqual(['news', 1]));
    const message = 'x'.repeat(MIB / 8);
    const publish = () => connection.send(['PUBLISH', 'news', message]);
    while (((await publish()) as { reply: number }).reply > 0);
    await until(() => expect([metric('relay_connections'), heldBytes(), reasons()]).toEqual([1, 0, ['not-reading']]));
    subscriber.destroy();
  });

  it('closes clients that never log in, unless the server needs no password', { tags: 'long' }, async () => {
    const [closed, open] = await Promise.all([relayedMaster(), relayedMaster()]);
    await open.master.ask('ACL', 'SETUSER', 'default', 'nopass');
    const lazy = new RawClient(open.ports.master);
    const replies = await Promise.all(
      ['', '*2\r\n$4\r\nAUTH\r\n$9000\r\n', 'AUTH'].map((start) =>
        new RawClient(closed.ports.master).exchange([start]),
      ),
    );
    expect(replies).toEqual(Array(3).fill('-NOAUTH Authentication required.\r\n'));
    await sleep(1000);
    expect(await lazy.ask('PING')).toBe('+PONG\r\n');
    expect(await closed.connection.send(['PING'])).toMatchObject({ reply: 'PONG' });
  });

  it('delivers a late reply, and keeps other clients, while one large write crosses a slow link', async () => {
    const master = await server();
    let isSlow = false;
    const throttle = async (from: Socket, to: Socket) => {
      for await (const chunk of from) {
        to.write(chunk);
        if (isSlow) await sleep(chunk.length / 1000);
      }
    };
    const link = createServer((replica) => {
      const upstream = connect(master.endpoint).on('error', () => {});
      replica.on('error', () => {}).pipe(upstream);
      throttle(upstream, replica).catch(() => {});
    }).listen(await freePort(), host);
    onTestFinished(() => void link.close());
    await once(link, 'listening');
    await replicaOf(master, PEER_A, ['--replicaof', host, `${(link.address() as { port: number }).port}`]);
    const { admitted, reasons } = await relayTo(master, { timeoutMs: 1000 });
    const [writer, reader] = [await admitted(), await admitted()];
    isSlow = true;
    const write = writer.send(['SET', 'large', 'x'.repeat(2.5 * MIB)]);
    await until(async () => expect(await master.ask('EXISTS', 'large')).toBe(1));
    expect([await reader.send(['EXISTS', 'large']), await write, reasons()]).toMatchObject([
      { reply: 1 },
      { reply: 'OK' },
      [],
    ]);
  });
});

describe.skipIf(!hasOpenssl())('the relay with TLS', () => {
  const issue = (authority: CertificateAuthority) => {
    const { certificate: cert, key, ca } = authority.issue({ names: [`IP:${host}`] });
    return { cert, key, ca };
  };

  it('dials a peer at its saved address, and verifies the certificate against its name', async () => {
    const { certificate: cert, key, ca } = new CertificateAuthority().issue({ names: ['DNS:localhost'] });
    const tlsDir = mkdtempSync(join(tmpdir(), 'relay-tls-'));
    onTestFinished(() => rmSync(tlsDir, { recursive: true }));
    for (const [file, text] of Object.entries({ 'tls.crt': cert, 'tls.key': key, 'ca.crt': ca }))
      writeFileSync(join(tlsDir, file), text);
    // This name resolves, but not to the address on which the peer listens.
    const master = await server();
    const replica = await replicaOf(master, 'localhost');
    const [readPort, files] = [await freePort(), { cert, key, ca }];
    const tls = { certificate: () => files, requiresClientCertificate: true, acceptsPlainText: false };
    const peer = await relayTo(replica, {}, { host: PEER_A, readPort, tls });
    const own = await relayTo(master, { peers: ['localhost'], tlsDir }, { readPort, ipOf: () => PEER_A });
    for (const { termFile } of [peer, own]) writeFileSync(termFile, 'first');
    const reader = await own.admitted();
    await until(async () => {
      await reader.send(['GET', 'key']);
      expect(own.metric('relay_clean_reads_total')).toBeGreaterThan(0);
    });
  });

  it.for([false, true])('verifies client certificates, and accepts plain text: %s', async (acceptsPlainText) => {
    const master = await server();
    await replicaOf(master, PEER_A);
    const own = issue(new CertificateAuthority());
    const tls = { certificate: () => own, requiresClientCertificate: true, acceptsPlainText };
    const { ports } = await relayTo(master, {}, { tls });
    const value = 'x'.repeat(MIB);
    const endpoint = { host, port: ports.master, password: 'secret', connectTimeoutMs: 20_000 };
    expect(await ask({ ...endpoint, tls: own }, ['SET', 'key', value], 20_000)).toMatchObject({ reply: 'OK' });
    expect(await ask({ ...endpoint, tls: own }, ['GET', 'key'], 20_000)).toMatchObject({ reply: value });
    const foreign = { ...issue(new CertificateAuthority('foreign')), ca: own.ca };
    for (const refused of [foreign, { ca: own.ca }])
      expect((await ask({ ...endpoint, tls: refused }, ['DEL', 'key'], 20_000)).kind).toMatch(/untrusted|refused/);
    expect(await ask(endpoint, ['STRLEN', 'key'], 20_000)).toMatchObject(
      acceptsPlainText ? { reply: MIB } : { kind: 'refused' },
    );
  });
});
