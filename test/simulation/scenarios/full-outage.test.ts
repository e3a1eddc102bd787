import { describe, expect, it } from 'vitest';
import type { Differences } from '../../../simulator/model/agent.js';
import type { ProfileName } from '../../../simulator/model/setting.js';
import { share } from '../../support/long.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

const SEEDS = Array.from({ length: share(20) }, (_, index) => index + 1);
const PERSISTENT: readonly ProfileName[] = ['durable', 'async'];
/** Timings of a dataset that takes a while to load, in milliseconds. */
const SLOW_TO_LOAD = { loadMs: 2500, copyMs: 500, rewriteMs: 100 };

/**
 * Stops all pods at once, and restarts all but those in `except`. The nodes lose power only with `appendfsync always`,
 * because otherwise a power loss may drop a second of writes.
 */
function stopAll(topology: SimulatedTopology, except: readonly number[] = []): void {
  const { fsync } = topology.world.engine;
  for (const ordinal of topology.world.servers.keys()) {
    const away = except.includes(ordinal) ? Number.POSITIVE_INFINITY : 1500 + 300 * ordinal;
    if (fsync === 'always') topology.crash(ordinal, away);
    else topology.killPod(ordinal, away);
  }
}

describe.each(PERSISTENT)('after a full outage (%s)', (profile) => {
  it('the last master resumes with all of its data', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      topology.run(3000);
      stopAll(topology);
      topology.becomesHealthy(120_000);
      expect(topology.failovers, topology.lines.join('\n')).toBe(1);
      expect(topology.lost.confirmed).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });

  it('the replicas recover every confirmed write if the volume of the last master is lost', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      topology.run(5000);
      stopAll(topology);
      topology.pod(0).loseVolume();
      topology.becomesHealthy(120_000);
      expect(topology.lost.confirmed, topology.lines.join('\n')).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });

  it('the replicas recover if the last master never returns', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile });
      topology.run(5000);
      stopAll(topology, [0]);
      topology.becomesHealthy(120_000, [0]);
      expect(topology.lost.confirmed, topology.lines.join('\n')).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });

  it('the replicas recover if the last master fails permanently while loading, before any replica has synced', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile }, SLOW_TO_LOAD);
      topology.run(5000);
      stopAll(topology);
      topology.until('it is loading', () => topology.server(0).alive && topology.server(0).loading);
      topology.run(1000);
      topology.crash(0);
      topology.becomesHealthy(120_000, [0]);
      expect(topology.lost.confirmed, topology.lines.join('\n')).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });
});

describe('after a full outage of five servers (async)', () => {
  it('exactly one of four candidates is promoted', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile: 'async', servers: 5 });
      topology.run(3000);
      const before = topology.failovers;
      stopAll(topology, [0]);
      topology.until('one is promoted', () => topology.failovers > before, 120_000);
      topology.run(20_000);
      expect(topology.failovers, topology.lines.join('\n')).toBe(before + 1);
      expect(topology.violations).toEqual([]);
    }
  });
});

describe('after a full outage in which the master is lost, one replica is stale and the other has a damaged file', () => {
  function story(seed: number, differences: Differences): SimulatedTopology {
    const topology = SimulatedTopology.healthy(seed, { profile: 'durable' }, { waitShare: 1 }, differences);
    // The replicas write their files after their first sync.
    topology.run(5000);
    topology.crash(2, 9000);
    topology.run(5000);
    topology.crash(0);
    topology.crash(1, 2000);
    topology.pod(1).volume.damaged = true;
    topology.run(70_000);
    return topology;
  }

  it('durable waits for an operator, because no server is certain to have every confirmed write', () => {
    for (const seed of SEEDS) {
      const topology = story(seed, {});
      expect(topology.master?.name, topology.lines.join('\n')).toBeUndefined();
      expect(
        topology.logged('provably has every confirmed write. Waiting for server 0'),
        topology.lines.join('\n'),
      ).toBeGreaterThan(0);
    }
  });

  it('promoting a server anyway loses confirmed writes', () => {
    const lost = SEEDS.map((seed) => {
      const topology = story(seed, { plan: (plan) => ({ ...plan, isDurable: false }) });
      return topology.master ? topology.lost.confirmed : 0;
    });
    expect(lost.filter((writes) => writes > 0).length).toBeGreaterThan(SEEDS.length / 2);
  });
});

it('a cache starts again without server 0, although no volume shows that it has ever run', () => {
  const topology = SimulatedTopology.healthy(1, { profile: 'cache', severity: 'beyond' });
  topology.killPod(0);
  for (const ordinal of [1, 2]) topology.killPod(ordinal, 1000);
  topology.run(2000);
  topology.becomesHealthy(60_000, [0]);
  topology.writesResume();
  expect(topology.violations).toEqual([]);
});
