import { afterEach, expect, test } from 'vitest';
import { Connection } from '../../../src/redis/connection.js';
import { queryFullView, replicaPeers, reportedAddress, viewOf } from '../../../src/redis/sentinel.js';
import { FakeServer } from './server.js';

const atEnd: (() => unknown)[] = [];

afterEach(async () => {
  for (const end of atEnd.splice(0).reverse()) await end();
});

const MASTER = (
  'name mymaster ip 10.96.0.1 port 6379 runid fcd583bf flags s_down,master config-epoch 7 num-slaves 2 ' +
  'num-other-sentinels 2 quorum 2 failover-timeout 10000 parallel-syncs 1 down-after-milliseconds 3000 ' +
  'last-ok-ping-reply 312 last-ping-sent 12'
).split(' ');

const REPLICA = (
  'name 10.96.0.2:6379 ip 10.96.0.2 port 6379 runid 0a flags slave,disconnected master-link-status err master-host ? ' +
  'slave-priority 0'
).split(' ');

const OTHER = 'name a ip 10.96.1.2 port 26379 runid 0b flags sentinel'.split(' ');

test('parses the reply to SENTINEL MASTER', () => {
  expect(viewOf(MASTER)).toEqual({
    master: { id: 'fcd583bf', host: '10.96.0.1', port: 6379, flags: ['s_down', 'master'] },
    configEpoch: 7,
    quorum: 2,
    downAfterMs: 3000,
    replicaCount: 2,
    otherSentinelCount: 2,
    failoverState: '',
    heardMs: 312,
  });
  expect(viewOf([...MASTER, 'failover-state', 'wait_start']).failoverState).toBe('wait_start');
});

test('parses a replica that has not reported yet as having no master and no link', () => {
  expect(replicaPeers([REPLICA])).toEqual([
    {
      id: '0a',
      host: '10.96.0.2',
      port: 6379,
      flags: ['slave', 'disconnected'],
      priority: 0,
      linkUp: false,
      master: '',
    },
  ]);
});

test('returns an address only for a valid host and port', () => {
  expect(reportedAddress(null)).toBeUndefined();
  expect(reportedAddress(['message', '+switch-master'])).toBeUndefined();
  expect(reportedAddress(['10.96.0.1', '65536'])).toBeUndefined();
  expect(reportedAddress(['10.96.0.1', '6379'])).toEqual({ host: '10.96.0.1', port: 6379 });
});

test('askFullView returns the master, the replicas and the other Sentinels', async () => {
  const answers: Record<string, unknown> = { MASTER, REPLICAS: [REPLICA], SENTINELS: [OTHER] };
  const sentinel = await connectTo(([, what = '']) => resp(answers[what]));
  expect(await queryFullView(sentinel, 'mymaster', 5000)).toMatchObject({
    configEpoch: 7,
    replicas: [{ host: '10.96.0.2' }],
    otherSentinels: [{ id: '0b', host: '10.96.1.2', port: 26379, flags: ['sentinel'] }],
  });
});

test('askFullView returns the error if one of its commands fails', async () => {
  const sentinel = await connectTo(([, what]) =>
    what === 'REPLICAS' ? '-ERR No such master with that name\r\n' : '*0\r\n',
  );
  expect(await queryFullView(sentinel, 'other', 5000)).toEqual({
    kind: 'error',
    message: 'ERR No such master with that name',
  });
});

async function connectTo(answer: Parameters<typeof FakeServer.start>[0]): Promise<Connection> {
  const server = await FakeServer.start(answer);
  const connection = Connection.open(server.endpoint);
  atEnd.push(
    () => server.stop(),
    () => connection.close(),
  );
  return connection;
}

function resp(value: unknown): string {
  return Array.isArray(value) ? `*${value.length}\r\n${value.map(resp).join('')}` : `+${value}\r\n`;
}
