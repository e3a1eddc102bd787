import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Front, type FrontOptions } from '../../../src/programs/gateway/front/front.js';
import type { AddressMapper } from '../../../src/programs/gateway/front/reply-rewriter.js';
import { ask } from '../../../src/redis/connection.js';
import type { Reply } from '../../../src/redis/outcome.js';
import { Parser } from '../../../src/redis/parser.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { type EngineServer, hasEngine, PASSWORD, PORT, startServer, temporary } from '../../support/agent/engine.js';
import { startSentinels } from '../../support/agent/sentinel.js';

const PORTS = { master: 1, replica: 2, sentinel: 3 };
const byRole: AddressMapper = (_, role) => ({ host: `${role}.example`, port: PORTS[role] });
const TIMEOUT_MS = { timeout: 20_000 };

/** Starts a master, two Sentinels, and a front for the first Sentinel. */
async function started(options: Partial<FrontOptions> = {}, engine = 'redis') {
  const master = await startServer({ engine });
  const [sentinel] = (await startSentinels(master.host, 2, { engine })) as [EngineServer];
  const address = { host: freshAddress(), port: 26381 };
  const upstream = { host: sentinel.host, port: 26379 };
  const front = new Front({ ...address, sentinel: upstream, addressMap: () => byRole, maxConnections: 10, ...options });
  await front.listen();
  onTestFinished(() => front.close());
  const open = () => {
    const socket = connect(address).on('error', () => {});
    onTestFinished(() => void socket.destroy());
    return socket;
  };
  const ping = () => ask({ ...address, password: PASSWORD }, ['PING']);
  return { master, sentinel, front, open, ping };
}

/** Sends inline commands, and returns a list that fills with the replies. */
function send(socket: Socket, ...commands: string[]): Reply[] {
  const replies: Reply[] = [];
  const parser = new Parser((reply) => replies.push(reply));
  socket.on('data', (chunk: Buffer) => parser.take(chunk));
  socket.write(commands.map((command) => `${command}\r\n`).join(''));
  return replies;
}

const closed = (socket: Socket) => new Promise((resolve) => socket.once('close', resolve));

describe.each(['redis', 'valkey'])('the front of a %s Sentinel', (engine) => {
  it.skipIf(!hasEngine(engine))('rewrites every address in replies and events, in RESP2 and RESP3', async () => {
    const { master, sentinel, open } = await started({}, engine);
    const hellos = [2, 3].map((version) => `HELLO ${version} AUTH default ${PASSWORD}`);
    const events = hellos.map((hello) => send(open(), hello, 'PSUBSCRIBE *', 'SUBSCRIBE +switch-master'));
    await vi.waitFor(() => expect(events.map(({ length }) => length)).toEqual([3, 3]), TIMEOUT_MS);
    await sentinel.redis('SENTINEL', 'DEBUG', 'INFO-PERIOD', '100');
    await master.redis('CONFIG', 'SET', 'repl-diskless-sync-delay', '0');
    const replica = await startServer({ engine });
    await replica.redis('CONFIG', 'SET', 'masterauth', PASSWORD, 'replica-announce-ip', replica.host);
    await replica.redis('REPLICAOF', master.host, String(PORT));
    const replicas = async () => String(await sentinel.redis('SENTINEL', 'REPLICAS', 'mymaster'));
    await vi.waitFor(async () => expect(await replicas()).toContain('master-link-status,ok'), TIMEOUT_MS);

    const queries = ['GET-MASTER-ADDR-BY-NAME mymaster', 'MASTERS', 'REPLICAS mymaster', 'SENTINELS mymaster'];
    for (const hello of hellos) {
      const replies = send(open(), hello, ...queries.map((query) => `SENTINEL ${query}`), 'INFO sentinel');
      await vi.waitFor(() => expect(replies).toHaveLength(6), TIMEOUT_MS);
      expect(replies.slice(1).map(String)).toEqual([
        'master.example,1',
        expect.stringContaining('name,mymaster,ip,master.example,port,1,'),
        expect.stringMatching(
          /^name,replica.example:2,ip,replica.example,port,2,.*master-host,master.example,master-port,1,/,
        ),
        expect.stringContaining(',ip,sentinel.example,port,3,'),
        expect.stringContaining(',address=master.example:1,'),
      ]);
      expect(String(replies)).not.toMatch(/127\.\d+\.\d+\.\d+/);
    }

    // Sentinel does not promote a replica whose last INFO is older than three periods.
    await sentinel.redis('SENTINEL', 'DEBUG', 'INFO-PERIOD', '10000');
    await sentinel.redis('SENTINEL', 'FAILOVER', 'mymaster');
    for (const received of events) {
      const switched = 'message,+switch-master,mymaster master.example 1 master.example 1';
      await vi.waitFor(() => expect(received.join('\n')).toContain(switched), TIMEOUT_MS);
      expect(received.map(String)).toContain(
        'pmessage,*,+slave,slave replica.example:2 replica.example 2 @ mymaster master.example 1',
      );
      expect(String(received)).not.toMatch(/127\.\d+\.\d+\.\d+/);
    }
  });
});

describe('the front', () => {
  it('leaves authentication to Sentinel, and delivers the last replies before it closes', async () => {
    const { open } = await started();
    const [halfClosed, malformed] = [open(), open()];
    const replies = [send(halfClosed, 'SENTINEL MASTERS'), send(malformed, '*x')];
    halfClosed.end();
    await Promise.all([closed(halfClosed), closed(malformed)]);
    expect(replies).toEqual([
      [{ error: expect.stringContaining('NOAUTH') }],
      [{ error: expect.stringContaining('Protocol error') }],
    ]);
  });

  it('closes a client that never reads, and keeps the others', async () => {
    const { front, open, ping } = await started();
    const subscriber = open();
    send(subscriber, `AUTH ${PASSWORD}`, 'SUBSCRIBE +switch-master');
    open().write(`AUTH ${PASSWORD}\r\n${'SENTINEL MASTERS\r\n'.repeat(30_000)}`);
    await vi.waitFor(() => expect(front.dropped['buffer-limit']).toBe(1), TIMEOUT_MS);
    expect([front.connections, subscriber.closed]).toEqual([1, false]);
    expect(await ping()).toMatchObject({ reply: 'PONG' });
  });

  it('limits connections, and frees those that send nothing', async () => {
    const onLimit = vi.fn();
    const { front, open, ping } = await started({ maxConnections: 2, greetingTimeoutMs: 500, onLimit });
    await Promise.all([open(), open(), open()].map(closed));
    expect(front.dropped['connection-limit']).toBe(1);
    expect(onLimit.mock.calls).toEqual([['connection-limit']]);
    expect(await ping()).toMatchObject({ reply: 'PONG' });
  });

  it("waits while the backlog of Sentinel's socket is full", async () => {
    const path = join(temporary(), 'sentinel.sock');
    const busy = await startServer({}, '--unixsocket', path, '--tcp-backlog', '1');
    const { front, open } = await started({ sentinel: { path } });
    busy.process.kill('SIGSTOP');
    const replies = Array.from({ length: 8 }, () => send(open(), `AUTH ${PASSWORD}`));
    await vi.waitFor(() => expect(front.connections).toBe(2), TIMEOUT_MS);
    busy.process.kill('SIGCONT');
    await vi.waitFor(() => expect(replies.flat()).toEqual(Array(8).fill('OK')), TIMEOUT_MS);
  });

  it('closes its connections when Sentinel exits', async () => {
    const { sentinel, open, ping } = await started();
    const subscriber = open();
    send(subscriber, `AUTH ${PASSWORD}`);
    await once(subscriber, 'data');
    await Promise.all([closed(subscriber), sentinel.kill()]);
    expect(await ping()).toMatchObject({ kind: 'refused' });
  });

  it('closes the connection instead of passing on addresses that it cannot rewrite', async () => {
    const addressMap = () => {
      throw new Error('not resolved');
    };
    expect(await (await started({ addressMap })).ping()).toMatchObject({ kind: 'refused' });
  });
});
