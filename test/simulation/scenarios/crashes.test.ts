import { describe, expect, it } from 'vitest';
import type { SimulatedServer } from '../../../simulator/model/server.js';
import type { ProfileName } from '../../../simulator/model/setting.js';
import { share } from '../../support/long.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

/** Each scenario runs with several seeds, which vary the timing. */
const SEEDS = Array.from({ length: share(20) }, (_, index) => index + 1);
const PROFILES: readonly ProfileName[] = ['durable', 'async', 'cache'];

describe.each(PROFILES)('profile %s', (profile) => {
  it('a killed master is replaced within 1 s by a single failover, and no confirmed write is lost', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      // With `durable`, a replica is promoted only once the data of its full sync is on its disk.
      topology.until('the AOFs are rewritten', () => topology.world.servers.every(({ file }) => !file.rewriting));
      topology.kill(0);
      expect(topology.writesResume(1000), topology.lines.join('\n')).toBeLessThan(1000);
      topology.becomesHealthy();
      topology.run(25_000);
      expect(topology.failovers, topology.lines.join('\n')).toBe(1);
      expect(topology.lost.confirmed).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });

  it('a replica that stalls during an election loses to a responsive one with the same data', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile }, { rewriteMs: 100 });
      topology.run(3000);
      // The master stops writing first, so that both replicas have the same offset.
      topology.hang(0, 200);
      topology.run(100);
      topology.hang(1, 600);
      topology.kill(0);
      topology.until('a master', () => topology.master !== undefined);
      expect(topology.world.servers.indexOf(topology.master as SimulatedServer), topology.lines.join('\n')).toBe(2);
    }
  });

  it('deleting the pod of the master while the other agents hang loses no acknowledged write', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      for (const ordinal of [1, 2]) topology.starveAgent(ordinal, 60_000);
      topology.run(3000);
      topology.delete(0, 50_000);
      // After a split vote, the Sentinels retry only after twice the failover timeout.
      topology.run(45_000);
      // Only the Sentinels are left to promote a replica, which `durable` does not allow.
      expect(topology.failovers, topology.lines.join('\n')).toBe(profile === 'durable' ? 0 : 1);
      topology.becomesHealthy();
      expect(topology.lost, topology.lines.join('\n')).toEqual({ acknowledged: 0, confirmed: 0 });
    }
  });

  it('a master whose node crashes is replaced soon after down-after', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      const { downAfter } = topology.world.engine;
      topology.crash(0);
      topology.until(
        'a write',
        () => topology.master !== undefined && topology.master !== topology.server(0),
        downAfter + 2500,
      );
      topology.becomesHealthy(60_000, [0]);
      expect(topology.lost.confirmed).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });

  it('a node crash soon after a rolling restart causes no longer outage than usual', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      for (const ordinal of [2, 1, 0]) {
        topology.delete(ordinal);
        topology.becomesHealthy();
      }
      topology.run((seed * 700) % 12_000);
      topology.crash(topology.world.servers.indexOf(topology.master as SimulatedServer));
      const { downAfter } = topology.world.engine;
      expect(topology.writesResume(), topology.lines.join('\n')).toBeLessThan(downAfter + 2500);
    }
  });

  it('deleting the pod of the master causes a switchover, and no acknowledged write is lost', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      topology.delete(0);
      expect(topology.writesResume(2000), topology.lines.join('\n')).toBeLessThan(2000);
      topology.becomesHealthy();
      expect(topology.logged('switchover-completed'), topology.lines.join('\n')).toBe(1);
      expect(topology.lost).toEqual({ acknowledged: 0, confirmed: 0 });
    }
  });

  it.each([
    ['a replica', 2],
    ['the master', 0],
  ])('deleting the pod of %s while another server is away does not stop the writes', (_, deleted) => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      // The model's random stalls of a gateway would stop the writes too.
      topology.world.stallsGateways = false;
      topology.delete(1, 12_000);
      topology.run(4000);
      topology.delete(deleted, 8000);
      const end = topology.now + 30_000;
      while (topology.now < end) {
        topology.writesResume(3000);
        topology.run(200);
      }
      topology.becomesHealthy();
      expect(topology.lost).toEqual({ acknowledged: 0, confirmed: 0 });
    }
  });

  it('pods that are all deleted at once do not wait for each other', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      for (const ordinal of [2, 1, 0]) topology.delete(ordinal, 60_000);
      const { servers } = topology.world;
      topology.until('all servers have stopped', () => servers.every(({ alive }) => !alive), 20_000);
    }
  });

  it('agents that get no CPU for 10 s kill no server and cause no failover', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      for (let round = 0; round < 20; round++) {
        for (const ordinal of [0, 1, 2]) topology.starveAgent(ordinal, 450);
        topology.run(500);
      }
      for (const ordinal of [0, 1, 2]) topology.starveAgent(ordinal, 10_000);
      topology.run(15_000);
      expect(topology.failovers, topology.lines.join('\n')).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });
});

describe('profile durable', () => {
  const profile = 'durable';

  it('a hung master is replaced after down-after, and no confirmed write is lost', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      topology.world.stallsGateways = false;
      topology.hang(0, 20_000);
      topology.run(100);
      const limit = topology.world.engine.downAfter + 2000;
      expect(topology.writesResume(limit), topology.lines.join('\n')).toBeLessThan(limit);
      topology.run(25_000);
      expect(topology.failovers).toBe(1);
      expect(topology.violations).toEqual([]);
      expect(topology.lost.confirmed).toBe(0);
    }
  });

  it('an fsync latency of 0.7 s slows writes down, but no server is killed', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      topology.slowDisks(700);
      const before = topology.world.ledger.acknowledged;
      topology.run(30_000);
      expect(topology.logged('server-killed'), topology.lines.join('\n')).toBe(0);
      expect(topology.failovers).toBe(0);
      expect(topology.world.ledger.acknowledged).toBeGreaterThan(before + 10);
    }
  });

  it('a temporarily isolated master is replaced once, and no confirmed write is lost', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      topology.isolate(0, 6000);
      topology.run(6000);
      topology.becomesHealthy();
      expect(topology.failovers, topology.lines.join('\n')).toBe(1);
      expect(topology.lost.confirmed).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });
});

// In the cache profile, down-after expires before such a slow election ends, so a Sentinel is elected first.
describe.each(['durable', 'async', 'cache'] as const)('profile %s', (profile) => {
  it('one crash causes only one failover when each request takes 0.2 s', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile }, { queryMs: 200 });
      topology.kill(0);
      topology.becomesHealthy();
      topology.run(25_000);
      expect(topology.failovers, topology.lines.join('\n')).toBe(1);
      expect(topology.violations).toEqual([]);
    }
  });
});
