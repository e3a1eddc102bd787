import { type AddressInfo, connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { Mover } from '../../../src/programs/mover/mover.js';
import { sendAway, sendAwayWriters } from '../../../src/programs/mover/send-away.js';
import { Side } from '../../../src/programs/mover/side.js';
import { ask, Connection } from '../../../src/redis/connection.js';
import type { Endpoint } from '../../../src/redis/endpoint.js';
import { isList } from '../../../src/redis/outcome.js';
import { Application } from './support/application.js';
import { until } from './support/moving.js';
import { CHART_PASSWORD, CHARTS, type ChartLayout, OldChart } from './support/old-chart.js';
import { PlainServer, PROGRAMS, type Program } from './support/plain-server.js';

/** Applications that write at the same time. */
const WRITERS = 4;

test.each(Object.entries(CHARTS))(
  'takes the place of what the chart %s runs, and gives it back, while its Sentinels learn of nobody',
  async (_, layout) => {
    const chart = await OldChart.start(PROGRAMS[0] as Program, layout);
    onTestFinished(() => chart.remove());
    const heir = await PlainServer.start(PROGRAMS.at(-1) as Program, { password: 'new' });
    onTestFinished(() => heir.remove());
    const mover = between(chart.sentinels, heir);
    await until(mover, 'following');
    const applications = Array.from({ length: WRITERS }, (_, index) => new Application([chart.master, heir], index));
    await sleep(500);
    const said: string[] = [];
    await mover.cutOver(({ message }) => said.push(message));
    await until(mover, 'moved');
    expect(await chart.replicasThatAreKnown()).toBe(2);
    await sleep(500);
    await mover.cutOver(({ message }) => said.push(message));
    await until(mover, 'following');
    await sleep(200);
    for (const application of applications) {
      await application.end();
      const written = (await chart.master.ask('LRANGE', application.key, '0', '-1')) as string[];
      expect(new Set(written.map(Number)).size).toBeGreaterThanOrEqual(application.acknowledged);
    }
    expect(said.filter((line) => line.includes('nobody could write for'))).toHaveLength(2);
    expect(await chart.replicasThatAreKnown()).toBe(2);
  },
);

test('who keeps asking the side that was left for the master, or writing there, is sent away; readers may stay', async () => {
  const chart = await OldChart.start(PROGRAMS[0] as Program, CHARTS.bitnami as ChartLayout);
  onTestFinished(() => chart.remove());
  const heir = await PlainServer.start(PROGRAMS[0] as Program, { password: 'new' });
  onTestFinished(() => heir.remove());
  // It must find the others by itself, as behind a Service.
  const [known, ...others] = chart.sentinels as [Endpoint, ...Endpoint[]];
  while ((await peersOf(known)) < others.length) await sleep(50);
  const mover = between([known], heir);
  await until(mover, 'following');
  await mover.cutOver(() => {});
  const lasting = (endpoint: Endpoint, ...command: string[]) => {
    const connection = Connection.open(endpoint);
    onTestFinished(() => connection.close());
    void connection.send(command);
    return connection;
  };
  const misled = [
    lasting(chart.master.endpoint, 'SET', 'key', 'value'),
    lasting(chart.master.endpoint, 'EVAL', "return redis.call('SET', 'key', 'value')", '0'),
    ...others.map((sentinel) => lasting(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')),
    ...others.map((sentinel) => lasting(sentinel, 'SUBSCRIBE', '+switch-master')),
  ];
  const reader = lasting(chart.master.endpoint, 'GET', 'key');
  await Promise.all(misled.map(({ closed }) => closed));
  expect(reader.state).toBe('ready');
  await until(mover, 'moved');
  // Nor once it takes writes again.
  await mover.cutOver(() => {});
  const writer = lasting(chart.master.endpoint, 'SET', 'key', 'value');
  await sleep(500);
  expect(writer.state).toBe('ready');
});

test('nobody is sent away from a side that takes writes again, however lately it was left', async () => {
  const chart = await OldChart.start(PROGRAMS[0] as Program, CHARTS.bitnami as ChartLayout);
  onTestFinished(() => chart.remove());
  const writer = Connection.open(chart.master.endpoint);
  onTestFinished(() => writer.close());
  await writer.send(['SET', 'key', 'value']);
  await sendAwayWriters(sideOf(chart.sentinels));
  expect(writer.state).toBe('ready');
});

test('who listens to the Sentinels of the side that was left is sent away, also while that has no master', async () => {
  const chart = await OldChart.start(PROGRAMS[0] as Program, CHARTS.bitnami as ChartLayout);
  onTestFinished(() => chart.remove());
  await chart.master.end();
  for (const send of [sendAway, sendAwayWriters]) {
    const listener = Connection.open(chart.sentinels[0] as Endpoint);
    onTestFinished(() => listener.close());
    await listener.send(['SUBSCRIBE', '+switch-master']);
    void send(sideOf(chart.sentinels)).catch(() => {});
    await expect.poll(() => listener.state, { timeout: 10_000 }).toBe('closed');
  }
});

test('one name that leads to several Sentinels finds the master although one of them is silent', async () => {
  const chart = await OldChart.start(PROGRAMS[0] as Program, CHARTS['redis-ha'] as ChartLayout);
  onTestFinished(() => chart.remove());
  let turn = 0;
  // As a Service does it.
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

/** How many others that Sentinel has met. */
async function peersOf(sentinel: Endpoint): Promise<number> {
  const outcome = await ask(sentinel, ['SENTINEL', 'SENTINELS', 'mymaster']);
  return outcome.kind === 'reply' && isList(outcome.reply) ? outcome.reply.length : 0;
}

/** Runs until the test is over. @param sentinels those of the chart's that it is told */
function between(sentinels: readonly Endpoint[], heir: PlainServer): Mover {
  const { host, port, password } = heir.endpoint;
  const topology = new Side({
    name: 'the topology',
    isSuccessor: true,
    sentinels: [],
    masterName: '',
    server: { host, port },
    login: () => ({ password }),
  });
  const mover = new Mover(sideOf(sentinels), topology, () => {});
  onTestFinished(() => mover.stop());
  void mover.run();
  return mover;
}

function sideOf(sentinels: readonly Endpoint[]): Side {
  return new Side({
    name: 'the chart',
    sentinels,
    masterName: 'mymaster',
    login: () => ({ password: CHART_PASSWORD }),
  });
}
