import { describe, expect, it } from 'vitest';
import type { Differences } from '../../../simulator/model/agent.js';
import type { Fault } from '../../../simulator/random/faults.js';
import { runSeed, type SeedOptions } from '../../../simulator/random/run.js';
import { LEASE_MS } from '../../../src/programs/agent/fencing/decide/lease.js';
import { decide } from '../../../src/programs/agent/loop/decide/agent.js';
import type { Decide } from '../../../src/programs/agent/loop/drive/driver.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

const SEEDS = [1, 2, 3, 4, 5];
const STRICT: SeedOptions = { profile: 'strict', severity: 'many', detectNodeLoss: true };
/** Returns a fault that hits the current master. */
const ofMaster = (kind: Fault['kind'], at: number, lasts: number): Fault => ({
  kind,
  victim: 'master',
  at,
  lasts,
  chance: 0.4,
});

const endlessLease: Decide = (observed, memory) => {
  const decision = decide(observed, memory);
  const orders = decision.orders.map((order) => (order.do === 'hold-lease' ? { ...order, ms: 60_000 } : order));
  return { ...decision, orders };
};

describe('with detectNodeLoss', () => {
  it.each(['durable', 'strict', 'default'] as const)(
    'a master whose node crashes is replaced within 1.5 s, in %s',
    (profile) => {
      for (const seed of SEEDS) {
        const topology = SimulatedTopology.healthy(seed, { profile, detectNodeLoss: true }, { queryMs: 0 });
        topology.run(5000);
        topology.crash(0);
        topology.run(1500);
        expect(topology.failovers, topology.lines.join('\n')).toBe(1);
      }
    },
  );

  it('only the lease stops writes on a master that is isolated while its agent hangs', () => {
    const longestWriteMs = (differences: Differences) =>
      Math.max(
        ...SEEDS.map((seed) => {
          const topology = SimulatedTopology.healthy(seed, STRICT, { waitShare: 0, writeEveryMs: 60 }, differences);
          topology.run(5000);
          const cutAt = topology.now;
          topology.cutFromOthers(0, 8000);
          topology.starveAgent(0, 4000);
          topology.run(4000);
          const last = topology.world.ledger.entries.findLast(({ by }) => by === topology.server(0));
          return (last?.acceptedAt ?? 0) - cutAt;
        }),
      );
    expect(longestWriteMs({})).toBeLessThanOrEqual(LEASE_MS);
    expect(longestWriteMs({ decide: endlessLease })).toBeGreaterThan(2 * LEASE_MS);
  });

  it.each(['pause-agents', 'delay-packets'] as const)('%s causes no failover', (kind) => {
    for (const seed of SEEDS) {
      const outcome = runSeed(seed, { ...STRICT, faults: [ofMaster(kind, 15_000, 15_000)] });
      expect(outcome).toMatchObject({ failovers: 0, violations: [] });
    }
  });
});
