// @module-tag long
import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { Size } from 'cdk8s';
import { expect, it, onTestFinished } from 'vitest';
import { GATEWAY_PORT, REDIS_PORT } from '../../../src/contract/ports.js';
import { Maxmemory, Profile } from '../../../src/index.js';
import { ask } from '../../../src/redis/connection.js';
import { buildChecker } from '../../e2e/durability/history.js';
import { Workload } from '../../e2e/durability/workload.js';
import { relayClients } from '../../e2e/power-loss/clients.js';
import { canDropPackets, RehearsalNetwork } from '../../support/rehearsal-network.js';
import { rehearsed } from './support/rehearsed.js';

const hasGo = spawnSync('go', ['version']).status === 0;
const MAXMEMORY_MIB = 72;
/** The registers have a shorter TTL than these keys, and so are evicted first. */
const FILL_MEMORY = `for i = 1, ${MAXMEMORY_MIB} do redis.call('SETRANGE', i, 2 ^ 20 - 100, 'x') redis.call('EXPIRE', i, 7200) end`;
const FILLER = 'x'.repeat(256 * 1024);

it.runIf(hasGo && canDropPackets())(
  'stays linearizable with transactions and evictions while the master is cut off',
  { timeout: 240_000 },
  async () => {
    await buildChecker();
    const memory = { maxmemory: Maxmemory.of(Size.mebibytes(MAXMEMORY_MIB)), maxmemoryPolicy: 'volatile-ttl' } as const;
    const rehearsal = await rehearsed({ profile: Profile.DURABLE, ...memory });
    const network = new RehearsalNetwork(rehearsal);
    onTestFinished(() => network.close());
    rehearsal.start();
    const master = await rehearsal.healthy();
    const { endpoints, servers } = rehearsal;
    await rehearsal.view.redis(master, 'EVAL', FILL_MEMORY, '0');
    const workload = new Workload(relayClients(endpoints, true));
    onTestFinished(() => workload.close());
    await workload.start();
    let fillers = 0;
    const fill = async (pod: string, count: number) => {
      const endpoint = { host: endpoints.addressOf(pod), port: REDIS_PORT, password: endpoints.password };
      const set = () => ask(endpoint, ['SET', `filler:${fillers++}`, FILLER, 'EX', '7200'], 3000);
      await Promise.all(Array.from({ length: count }, (_, index) => sleep(25 * index).then(set)));
    };
    await fill(master, 150);
    const metrics = await fetch(`http://${endpoints.addressOf(master)}:${GATEWAY_PORT}/metrics`);
    expect(await metrics.text()).toMatch(/^\w+_relay_clean_reads_total [1-9]/m);

    const replicas = servers.filter((pod) => pod !== master);
    const heal = network.drop({ from: replicas, to: master }, ...replicas.map((to) => ({ from: [master], to })));
    await fill(master, 20);
    await fill(await rehearsal.masterOtherThan(master), 100);
    heal();
    await rehearsal.healthy();
    const { clients, linearizable } = await workload.finish();
    expect([linearizable, clients.filter(({ lost }) => lost > 0)]).toEqual(['yes', []]);

    // The history must include a register that was evicted after it had been written.
    const evictable = workload.history.filter((operation) => operation.evictable);
    const written = evictable.filter(({ result }) => result === 'OK');
    const evicted = evictable.filter(
      ({ key, start, result }) =>
        result === '' && written.some((write) => write.key === key && (write.end ?? start) < start),
    );
    expect(evicted.length).toBeGreaterThan(0);
  },
);
