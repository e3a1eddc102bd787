import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, describe, expect, test } from 'vitest';
import { Connection } from '../../../src/redis/connection.js';
import { MasterWatch } from '../../../src/redis/master-watch.js';
import { ReconnectingConnection } from '../../../src/redis/reconnecting-connection.js';
import { type Discovery, findMaster } from '../../../src/redis/sentinel.js';
import { FakeServer } from './server.js';

const atEnd: (() => unknown)[] = [];

afterEach(async () => {
  for (const end of atEnd.splice(0).reverse()) await end();
});

/**
 * Two fake servers and two fake Sentinels. `roles` holds each server's role, and `named` the server that each Sentinel
 * reports as master.
 */
class FakeTopology implements Discovery {
  readonly masterName = 'mymaster';
  readonly roles: string[] = [];
  readonly named: number[] = [];
  private readonly subscribed = new Set<Socket>();

  private constructor(
    readonly servers: FakeServer[],
    readonly watchers: FakeServer[],
  ) {}

  static async start(): Promise<FakeTopology> {
    const servers: FakeServer[] = [];
    const sentinels: FakeServer[] = [];
    const topology = new FakeTopology(servers, sentinels);
    for (const [index, host] of ['127.0.0.1', '127.0.0.2'].entries()) {
      topology.roles.push(index === 0 ? 'master' : 'slave');
      const answer = ([name]: readonly string[]) => {
        if (name === 'ROLE') return `*1\r\n+${topology.roles[index]}\r\n`;
        return topology.roles[index] === 'master' ? '+OK\r\n' : '-READONLY no\r\n';
      };
      servers.push(await FakeServer.start(answer, undefined, host));
    }
    for (const index of [0, 1]) {
      topology.named.push(0);
      const answer = ([name]: readonly string[], socket: Socket) => {
        if (name === 'SUBSCRIBE') topology.subscribed.add(socket);
        if (name === 'SUBSCRIBE') return '*3\r\n+subscribe\r\n+switch-master\r\n:1\r\n';
        if (name === 'PING') return '*2\r\n+pong\r\n+\r\n';
        const { host, port } = topology.server(topology.named[index] as number);
        return `*2\r\n+${host}\r\n+${port}\r\n`;
      };
      sentinels.push(await FakeServer.start(answer));
    }
    atEnd.push(() => Promise.all([...servers, ...sentinels].map((one) => one.stop())));
    return topology;
  }

  sentinels() {
    return this.watchers.map(({ endpoint }) => endpoint);
  }

  server(host: string | number, port?: number) {
    if (typeof host === 'string') return { host, port: port as number };
    return (this.servers[host] as FakeServer).endpoint;
  }

  /** Makes server `to` the master, and makes the given Sentinels publish +switch-master. */
  move(to: number, ...sentinels: number[]): void {
    for (const [index] of this.roles.entries()) this.roles[index] = index === to ? 'master' : 'slave';
    for (const index of sentinels) {
      this.named[index] = to;
      const { host, port } = this.server(to);
      const text = `${this.masterName} 127.0.0.9 6379 ${host} ${port}`;
      for (const socket of (this.watchers[index] as FakeServer).sockets) {
        if (this.subscribed.has(socket)) socket.write(`*3\r\n+message\r\n++switch-master\r\n+${text}\r\n`);
      }
    }
  }
}

function connectTo(topology: FakeTopology, first = 0) {
  const watch = new MasterWatch(topology);
  const events: string[] = [];
  const reconnecting = ReconnectingConnection.toMaster(topology, watch, {
    first,
    onEvent: (event) => events.push(event),
  });
  atEnd.push(
    () => watch.close(),
    () => reconnecting.close(),
  );
  return { reconnecting, watch, events };
}

describe('one attempt to find the master', () => {
  test('connects to the server that a Sentinel reports', async () => {
    const topology = await FakeTopology.start();
    const found = (await findMaster(topology, 1)) as Connection;
    atEnd.push(() => found.close());
    expect([found.state, found.endpoint]).toEqual(['ready', topology.server(0)]);
  });

  test('fails if the reported server is a replica', async () => {
    const topology = await FakeTopology.start();
    topology.named[0] = 1;
    expect(await findMaster(topology, 0)).toMatchObject({ message: expect.stringMatching(/is not master$/) });
  });

  test('reports which Sentinel failed, and succeeds with the next one', async () => {
    const topology = await FakeTopology.start();
    const { port } = topology.sentinels()[0] as { port: number };
    await topology.watchers[0]?.stop();
    expect(await findMaster(topology, 0)).toMatchObject({
      kind: 'refused',
      message: expect.stringContaining(`:${port}`),
    });
    const found = await findMaster(topology, 1);
    expect(found).toBeInstanceOf(Connection);
    (found as Connection).close();
  });
});

describe('a reconnecting connection to the master', () => {
  test('finds the new master after a disconnect', async () => {
    const topology = await FakeTopology.start();
    const { reconnecting, events } = connectTo(topology);
    const before = await reconnecting.connected();
    topology.named.fill(1);
    topology.roles.splice(0, 2, 'slave', 'master');
    for (const socket of topology.servers[0]?.sockets ?? []) socket.destroy();
    await until(() => reconnecting.current !== undefined && reconnecting.current !== before);
    expect(reconnecting.current?.endpoint).toEqual(topology.server(1));
    expect(events.filter((event) => event !== 'error')).toEqual(['ready', 'close', 'ready']);
  });

  test('switches without a disconnect when a Sentinel reports a new master', async () => {
    const topology = await FakeTopology.start();
    const { reconnecting } = connectTo(topology, 1);
    await reconnecting.connected();
    await until(() => topology.watchers.every(({ commands }) => commands.some(([name]) => name === 'SUBSCRIBE')));
    topology.move(1, 1);
    await until(() => reconnecting.current?.endpoint.host === '127.0.0.2');
  });

  test('does not reconnect when a second Sentinel reports the same change', async () => {
    const topology = await FakeTopology.start();
    const { reconnecting, watch, events } = connectTo(topology, 1);
    await reconnecting.connected();
    await until(() => topology.watchers.every(({ commands }) => commands.some(([name]) => name === 'SUBSCRIBE')));
    topology.move(1, 1);
    await until(() => reconnecting.current?.endpoint.host === '127.0.0.2');
    const count = events.length;
    const heard = new Promise((resolve) => watch.once('change', resolve));
    topology.move(1, 0);
    await heard;
    expect(events).toHaveLength(count);
  });

  test('reconnects after READONLY, and does not resend the write', async () => {
    const topology = await FakeTopology.start();
    const { reconnecting } = connectTo(topology);
    await reconnecting.connected();
    topology.roles.splice(0, 2, 'slave', 'master');
    topology.named.fill(1);
    expect(await reconnecting.send(['SET', 'a', '1'], 5000)).toMatchObject({ kind: 'error' });
    await until(() => reconnecting.current?.endpoint.host === '127.0.0.2');
    const writes = topology.servers.flatMap(({ commands }) => commands.filter(([name]) => name === 'SET'));
    expect(writes).toHaveLength(1);
  });

  test('fails a command immediately with the reason while it is not connected', async () => {
    const topology = await FakeTopology.start();
    topology.roles.fill('slave');
    const { reconnecting } = connectTo(topology);
    await until(() => reconnecting.lastFailure !== 'none');
    expect(await reconnecting.send(['SET', 'a', '1'], 5000)).toMatchObject({
      kind: 'refused',
      message: expect.stringMatching(/^not connected: .* is not master$/),
    });
  });

  test('releases waiting callers when it is closed', async () => {
    const topology = await FakeTopology.start();
    topology.roles.fill('slave');
    const { reconnecting } = connectTo(topology);
    const waiting = reconnecting.connected();
    reconnecting.close();
    expect(await waiting).toBeUndefined();
  });
});

test('a watch that reconnects to a Sentinel reports the change that it missed', async () => {
  const topology = await FakeTopology.start();
  const watch = new MasterWatch(topology);
  atEnd.push(() => watch.close());
  const changes: string[] = [];
  watch.on('change', (host) => changes.push(host));
  const asked = () => topology.watchers[0]?.commands.filter(([name]) => name === 'SUBSCRIBE').length;
  await until(() => asked() === 1);
  topology.named[0] = 1;
  for (const socket of topology.watchers[0]?.sockets ?? []) socket.end();
  await until(() => asked() === 2 && changes.length > 0);
  expect(changes).toEqual(['127.0.0.2']);
});

test('clients that search for the master share one connection per Sentinel, which is reopened if it closes', async () => {
  const topology = await FakeTopology.start();
  topology.roles.fill('slave');
  const watch = new MasterWatch(topology);
  const clients = [0, 1, 0].map((first) => ReconnectingConnection.toMaster(topology, watch, { first, retryMs: 1 }));
  atEnd.push(() => watch.close(), ...clients.map((client) => () => client.close()));
  const questions = (index: number) => topology.watchers[index]?.commands.length ?? 0;
  await until(() => questions(0) > 30 && questions(1) > 30);
  // Each Sentinel has one connection for the subscription and one for queries.
  expect(topology.watchers.map(({ sockets }) => sockets.size)).toEqual([2, 2]);
  for (const socket of topology.watchers[0]?.sockets ?? []) socket.destroy();
  const before = questions(0);
  await until(() => questions(0) > before + 30);
});

/** Polls until the condition holds. The test's timeout limits the wait. */
async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await sleep(5);
}
