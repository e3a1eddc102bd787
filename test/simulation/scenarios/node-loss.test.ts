import { describe, expect, it } from 'vitest';
import { decide } from '../../../src/programs/agent/decide/agent.js';
import type { Decide } from '../../../src/programs/agent/drive/driver.js';
import type { Fault } from '../../../src/simulator/random/faults.js';
import { runSeed, type SeedOptions } from '../../../src/simulator/random/run.js';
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
  it.each(['strict', 'default'] as const)('a master whose node crashes is replaced within 1.5 s, in %s', (profile) => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile, detectNodeLoss: true }, { queryMs: 0 });
      topology.run(5000);
      topology.crash(0);
      topology.run(1500);
      expect(topology.failovers, topology.lines.join('\n')).toBe(1);
    }
  });

  it('only the lease stops writes on a master that is isolated while its agent hangs', () => {
    const faults = [ofMaster('isolate-node', 15_000, 8000), ofMaster('hang-agent', 15_001, 4000)];
    const broken = (options: SeedOptions) =>
      SEEDS.flatMap((seed) => runSeed(seed, { ...STRICT, faults, ...options }).violations.map((one) => one.invariant));
    expect(broken({})).toEqual([]);
    expect(broken({ differences: { decide: endlessLease } })).toContain('two servers accept writes');
  });

  it('a Sentinel with a stale role for the new master does not demote it when a short partition heals', () => {
    const keepingSentinel: Decide = (observed, memory) =>
      decide(observed, { ...memory, staleRole: { hasRestarted: true } });
    const broken = (differences = {}) =>
      runSeed(2_005_297, { severity: 'few', detectNodeLoss: true, differences }).violations.map((one) => one.invariant);
    expect(broken()).toEqual([]);
    expect(broken({ decide: keepingSentinel })).toEqual(['a confirmed write is lost']);
  });

  it.each([
    ['an agent hangs just after fencing a master that the Sentinels can reach', 2_024_873],
    ['the only replica lags and the certificate of the master has expired', 2_021_887],
  ])('no confirmed write is lost when %s', (_, seed) => {
    expect(runSeed(seed, { severity: 'many', detectNodeLoss: true }).violations).toEqual([]);
  });

  it.each(['pause-agents', 'delay-packets'] as const)('%s causes no failover', (kind) => {
    for (const seed of SEEDS) {
      const outcome = runSeed(seed, { ...STRICT, faults: [ofMaster(kind, 15_000, 15_000)] });
      expect(outcome).toMatchObject({ failovers: 0, violations: [] });
    }
  });
});
