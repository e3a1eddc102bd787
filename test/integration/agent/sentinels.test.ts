import { describe, expect, it, onTestFinished } from 'vitest';
import { sentinelEvents } from '../../../src/programs/agent/connections/subscription.js';
import { SentinelOrders } from '../../../src/programs/agent/sentinel/sentinel-orders.js';
import type { PollNeeds } from '../../../src/programs/agent/state/orders.js';
import { fieldsOf } from '../../../src/redis/sentinel.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { type EngineServer, hasEngine, PASSWORD, startServer } from '../../support/agent/engine.js';
import { observedPeer, startPolling } from '../../support/agent/polling.js';
import { startSentinels } from '../../support/agent/sentinel.js';
import { testContext } from '../../support/agent/test-context.js';
import { sleep, until } from '../../support/agent/wait.js';

const AGENT_ID = 'a'.repeat(40);

/** Starts a master and its Sentinels, and polls them as the agent of the first Sentinel does. */
async function topology({ count = 3, engine = 'redis', needs = {} as PollNeeds } = {}) {
  const master = await startServer({ engine });
  const processes = await startSentinels(master.host, count, { engine });
  const context = testContext(processes.map(({ host }) => host));
  const { transport, peers } = startPolling(context, needs);
  const { sentinels } = transport;
  const orders = new SentinelOrders(context, sentinels, peers.sentinels, AGENT_ID);
  const seen = (place: number) => observedPeer(peers.sentinels, processes[place]?.host ?? '');
  return { master, processes, context, sentinels, orders, seen };
}

const fields = async (sentinel: EngineServer) => fieldsOf(await sentinel.redis('SENTINEL', 'MASTER', 'mymaster'));

describe('a Sentinel', () => {
  it('reports its master and that it has contacted it', async () => {
    const { seen, master } = await topology({ needs: { sentinels: 50 } });
    await until(() => seen(2).view?.met === true, 'it has met the master');
    expect(seen(2).view).toMatchObject({
      master: master.host,
      epoch: 1,
      subjectivelyDown: false,
      failoverInProgress: false,
    });
  });

  it('reports its replicas, and the local Sentinel also reports whether one is connected', async () => {
    const { seen, master } = await topology({ needs: { nearest: 50, allReplicas: 50 } });
    const replica = freshAddress();
    const link = [
      '--replicaof',
      `${master.host} 6379`,
      '--masterauth',
      'test-password',
      '--replica-announce-ip',
      replica,
    ];
    await startServer({ host: replica }, ...link);
    await until(() => seen(0).view?.hasLinkedReplica === true, 'a linked replica', 25_000);
    expect(seen(0).replicas?.get(replica)).toBe('slave');
    expect(seen(1).view?.hasLinkedReplica).toBeUndefined();
  }, 40_000);

  it('reports a failover in progress, before and after it is elected leader', async () => {
    const { seen, master, processes } = await topology({ needs: { sentinels: 3 } });
    const [own, ...others] = processes as [EngineServer, ...EngineServer[]];
    const follow = ['--replicaof', `${master.host} 6379`, '--masterauth', PASSWORD];
    // This replica cannot be promoted, so the failover stays in progress.
    await startServer({ host: freshAddress() }, ...follow, '--rename-command', 'SLAVEOF', '');
    const counted = async () =>
      (await fields(own)).get('num-slaves') === '1' && (await fields(own)).get('num-other-sentinels') === '2';
    await until(counted, 'all are known', 25_000);
    // The local Sentinel can declare the master down by itself, but needs the others' votes.
    for (const [name, value] of Object.entries({ quorum: '1', 'down-after-milliseconds': '500' })) {
      await own.redis('SENTINEL', 'SET', 'mymaster', name, value);
    }
    for (const other of others) other.process.kill('SIGSTOP');
    await master.kill();
    const failover = () => seen(0).view?.failoverInProgress && seen(0).view;
    await until(() => Boolean(failover()), 'it is at a failover', 10_000);
    expect(failover()).toMatchObject({ elected: false });
    for (const other of others) other.process.kill('SIGCONT');
    await until(() => seen(0).view?.elected === true, 'it is elected', 10_000);
    expect(failover()).toMatchObject({ elected: true });
  }, 60_000);

  it('reports its CPU usage', async () => {
    const { sentinels } = await topology({ count: 1, needs: { cpu: 100 } });
    // Over a short interval, a single clock tick is a high percentage, so retry.
    await until(() => (sentinels.cpu?.percent ?? 100) < 25, 'the share of one that idles');
  });

  it('is reconfigured on every connection, because its DEBUG settings are not persisted', async () => {
    const { processes, seen, context } = await topology({ needs: { nearest: 50 } });
    const [own] = processes as [EngineServer];
    const tilt = async () => fieldsOf(await own.redis('SENTINEL', 'DEBUG')).get('TILT-PERIOD');
    await until(async () => (await tilt()) === '5000', 'the setting');
    await own.redis('SENTINEL', 'DEBUG', 'TILT-PERIOD', '30000');
    await own.redis('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    await until(async () => (await tilt()) === '5000', 'the setting again');
    expect(seen(0).contact).toBe('answered');
    expect(context.said).toEqual([]);
  });

  it('publishes events to a subscription that reconnects after a restart', async () => {
    const { processes, context, master } = await topology();
    let told = 0;
    const events = sentinelEvents(context, () => told++);
    const timer = setInterval(() => events.tick(context.clock.now()), 20);
    onTestFinished(() => clearInterval(timer));
    const [own] = processes as [EngineServer];
    const subscribed = async (one: EngineServer) => / sub=[1-9]/.test(String(await one.redis('CLIENT', 'LIST')));
    await until(() => subscribed(own), 'subscribed');
    await own.kill();
    const [again] = (await startSentinels(master.host, 1, { addresses: [own.host] })) as [EngineServer];
    await until(() => subscribed(again), 'subscribed again');
    await again.redis('SENTINEL', 'SET', 'mymaster', 'down-after-milliseconds', '100');
    await master.kill();
    await until(() => told > 0, 'told of +sdown');
  });
});

describe.each(['redis', 'valkey'])('with %s', (engine) => {
  const skip = !hasEngine(engine);

  it.skipIf(skip)('Sentinels vote once per epoch, and return that vote to later queries', async () => {
    const { orders, seen, processes, master } = await topology({ engine, needs: { sentinels: 50 } });
    const haveVoted = (order: number) => [0, 1, 2].every((place) => seen(place).vote?.order === order);
    await until(() => [0, 1, 2].every((place) => seen(place).view), 'connected');
    orders.readVotes(1);
    await until(() => haveVoted(1), 'all have answered');
    expect([0, 1, 2].map((place) => seen(place).vote?.leader)).toEqual(['*', '*', '*']);
    orders.requestVotes(2, 2);
    await until(() => haveVoted(2), 'all have voted');
    for (const place of [0, 1, 2]) {
      expect(seen(place).vote).toEqual({ order: 2, leader: AGENT_ID, epoch: 2 });
    }
    orders.readVotes(3);
    await until(() => haveVoted(3), 'all have answered');
    expect(seen(1).vote).toEqual({ order: 3, leader: AGENT_ID, epoch: 2 });
    // Another candidate in the same epoch receives the earlier vote as its reply.
    const another = processes[2] as EngineServer;
    const request = ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', master.host, '6379', '2', 'f'.repeat(40)];
    expect(await another.redis(...request)).toContain(AGENT_ID);
  });

  it.skipIf(skip)('all Sentinels adopt a master that is announced on behalf of a peer', async () => {
    const { orders, processes } = await topology({ engine });
    const heir = await startServer({ engine });
    orders.announce(heir.host, 2);
    for (const sentinel of processes) {
      await until(async () => (await fields(sentinel)).get('config-epoch') !== '1', 'a new epoch');
      const observed = await fields(sentinel);
      expect({ ip: observed.get('ip'), epoch: observed.get('config-epoch') }).toEqual({ ip: heir.host, epoch: '2' });
      expect(observed.get('num-other-sentinels')).toBe('2');
    }
  });
});

describe('orders to Sentinels', () => {
  it('are not blocked by a hung Sentinel', async () => {
    const { orders, processes, seen } = await topology({ needs: { sentinels: 50 } });
    await until(() => [0, 1, 2].every((place) => seen(place).view), 'connected');
    processes[2]?.process.kill('SIGSTOP');
    orders.requestVotes(5, 7);
    await until(() => seen(0).vote !== undefined && seen(1).vote !== undefined, 'two votes');
    expect(seen(2).vote).toBeUndefined();
  });

  it('set down-after only on the local Sentinel', async () => {
    const { orders, processes, seen } = await topology({ needs: { sentinels: 50 } });
    await until(() => [0, 1, 2].every((place) => seen(place).contact === 'answered'), 'connected');
    const limits = async () =>
      Promise.all(processes.map(async (one) => (await fields(one)).get('down-after-milliseconds')));
    orders.setDownAfter(4000);
    await until(async () => (await limits())[0] === '4000', 'the own one');
    await sleep(100);
    expect(await limits()).toEqual(['4000', '60000', '60000']);
  });

  it('make the local Sentinel reconnect to the master', async () => {
    const { orders, processes, master } = await topology();
    const links = async () => {
      const list = String(await master.redis('CLIENT', 'LIST')).split('\n');
      return list.filter((line) => line.includes('name=sentinel-')).map((line) => line.split(' ', 1)[0]);
    };
    await until(async () => (await links()).length === 6, 'two links of each');
    const before = await links();
    orders.reconnect();
    await until(async () => {
      const now = await links();
      return now.length === 6 && now.filter((id) => !before.includes(id)).length === 2;
    }, 'two links are new');
    expect((await fields(processes[0] as EngineServer)).get('flags')).toBe('master');
  });
});
