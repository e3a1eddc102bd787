// @module-tag long
import { type AddressInfo, connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { clientAddresses, disconnectClients, disconnectWriters } from '../../../src/programs/mover/clients.js';
import { SideConnection } from '../../../src/programs/mover/side.js';
import { ask, Connection } from '../../../src/redis/connection.js';
import type { Endpoint } from '../../../src/redis/endpoint.js';
import { isList } from '../../../src/redis/outcome.js';
import { Application } from './support/application.js';
import { plainSide, podOf, RunningMover, receivingTopology, server } from './support/migration.js';
import { PROGRAMS, type Program } from './support/plain-server.js';
import { CHART_PASSWORD, CHARTS, type ChartLayout, SourceChart } from './support/source-chart.js';

const TIMEOUT_MS = 120_000;

async function startChart(name: string): Promise<SourceChart> {
  const chart = await SourceChart.start(PROGRAMS[0] as Program, CHARTS[name] as ChartLayout);
  onTestFinished(() => chart.remove());
  return chart;
}

function lasting(endpoint: Endpoint, ...command: string[]): Connection {
  const connection = Connection.open(endpoint);
  onTestFinished(() => connection.close());
  void connection.send(command);
  return connection;
}

async function migrateAndRollBack(name: string): Promise<void> {
  const [chart, rehearsal] = await Promise.all([startChart(name), receivingTopology()]);
  // The mover has to find the other Sentinels by itself, as it does behind a Service.
  const [known, ...others] = chart.sentinels as [Endpoint, ...Endpoint[]];
  while ((await peersOf(known)) < others.length) await sleep(50);
  const migration = await new RunningMover(rehearsal, sideOf([known])).until('following');
  const applications = [0, 1].map((index) => new Application([chart.master, podOf(rehearsal)], index));
  await migration.cutOver();

  const misrouted = [
    lasting(chart.master.endpoint, 'SET', 'key', 'value'),
    lasting(chart.master.endpoint, 'EVAL', "return redis.call('SET', 'key', 'value')", '0'),
    ...others.map((sentinel) => lasting(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')),
    ...others.map((sentinel) => lasting(sentinel, 'SUBSCRIBE', '+switch-master')),
  ];
  const reader = lasting(chart.master.endpoint, 'GET', 'key');
  await Promise.all(misrouted.map(({ closed }) => closed));
  expect(reader.state).toBe('ready');

  await migration.until('moved');
  await migration.cutOver('source');
  const writer = lasting(chart.master.endpoint, 'SET', 'key', 'value');
  await sleep(500);
  expect(writer.state).toBe('ready');
  for (const application of applications) expect(await application.lostOn(chart.master)).toEqual([]);
  expect(await chart.discoveredReplicas()).toBe(2);
}

test("migrates from Bitnami's layout and back, disconnecting only misrouted clients", { timeout: TIMEOUT_MS }, () =>
  migrateAndRollBack('bitnami'),
);

test("migrates from redis-ha's layout and back", { timeout: TIMEOUT_MS }, () => migrateAndRollBack('redis-ha'));

test("clients of the source's Sentinels are disconnected even while the source has no master", async () => {
  const chart = await startChart('bitnami');
  await chart.master.end();
  for (const disconnect of [disconnectClients, disconnectWriters]) {
    const listener = lasting(chart.sentinels[0] as Endpoint, 'PING');
    await listener.send(['SUBSCRIBE', '+switch-master']);
    void disconnect(sideOf(chart.sentinels), new AbortController().signal).catch(() => {});
    await expect.poll(() => listener.state, { timeout: 10_000 }).toBe('closed');
  }
});

test("lists the addresses of clients, but not the servers' own address", async () => {
  const source = await server();
  const client = connect({ ...source.endpoint, localAddress: '127.0.0.9' });
  onTestFinished(() => void client.destroy());
  await new Promise((resolve) => client.once('data', resolve).write('PING\r\n'));
  expect(await clientAddresses(plainSide('source', source))).toEqual(['127.0.0.9']);
});

test('finds the master through a Service for several Sentinels, even if one of them hangs', async () => {
  const chart = await startChart('redis-ha');
  let turn = 0;
  // Acts as a Service whose first connection goes to a hung Sentinel.
  const service = createServer((client) => {
    client.on('error', () => {});
    if (turn++ === 0) return;
    const sentinel = connect(chart.sentinels[0]?.port ?? 0, '127.0.0.1').on('error', () => {});
    client.pipe(sentinel).pipe(client);
  });
  await new Promise<void>((resolve) => service.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    service.close();
  });
  const { port } = service.address() as AddressInfo;
  const master = await sideOf([{ host: '127.0.0.1', port }]).master();
  expect(master.address).toBe(`127.0.0.1:${chart.master.port}`);
  master.close();
  expect(turn).toBeGreaterThan(1);
});

/** Returns how many other Sentinels a Sentinel has discovered. */
async function peersOf(sentinel: Endpoint): Promise<number> {
  const outcome = await ask(sentinel, ['SENTINEL', 'SENTINELS', 'mymaster']);
  return outcome.kind === 'reply' && isList(outcome.reply) ? outcome.reply.length : 0;
}

function sideOf(sentinels: readonly Endpoint[]): SideConnection {
  return new SideConnection({
    name: 'the chart',
    sentinels,
    masterName: 'mymaster',
    login: () => ({ password: CHART_PASSWORD }),
  });
}
