import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { memoryBudget } from '../../../../../../src/constructs/server/memory-budget.js';
import { ceilingOf, safeMaxmemory } from '../../../../../../src/programs/agent/settings/decide/maxmemory.js';
import { anyLimits, anyShare } from '../../../../../support/memory-sizes.js';

const MIB = 2 ** 20;
const RUNS = { numRuns: 1000 };

const anyCache = anyLimits.map(({ memory, maxmemory }) => ({
  limit: memory,
  configured: maxmemory,
  current: maxmemory,
  isCache: true,
}));
const reading = (used: number, occupied: number) => ({ used, dataset: used - MIB, resident: occupied, occupied });

describe('with any memory, maxmemory', () => {
  test('stays while a full server occupies what its budget allows', () => {
    const property = fc.property(anyCache, (cache) => {
      const { maxmemory, process } = memoryBudget(cache.limit, { maxmemory: cache.configured });
      expect(safeMaxmemory(reading(maxmemory, maxmemory + process), [], cache)).toBe(maxmemory);
    });
    fc.assert(property, RUNS);
  });

  test('falls by at most 16 MiB at a time while a server of a cache is halfway from its ceiling to its limit', () => {
    const property = fc.property(anyCache, anyShare, fc.boolean(), (cache, share, isReplica) => {
      const current = Math.floor(cache.configured * (1 - share / 10));
      const fragmented = reading(current, (ceilingOf(cache) + cache.limit) / 2);
      const [master, replica] = isReplica ? [reading(current, current), fragmented] : [fragmented, fragmented];
      const step = current - safeMaxmemory(master, [replica], { ...cache, current });
      expect(step).toBeGreaterThan(0);
      expect(step).toBeLessThanOrEqual(16 * MIB);
    });
    fc.assert(property, RUNS);
  });

  test('falls by at most a quarter and one step for a small excess, even if the evictions free no page', () => {
    const property = fc.property(anyCache, (cache) => {
      const occupied = ceilingOf(cache) + (cache.limit - ceilingOf(cache)) / 8;
      let current = cache.configured;
      for (let previous = Infinity; current < previous;) {
        previous = current;
        current = safeMaxmemory(reading(current, occupied), [], { ...cache, current });
      }
      expect(current).toBeGreaterThanOrEqual(0.75 * cache.configured - 16 * MIB - 1);
    });
    fc.assert(property, RUNS);
  });

  test('leaves room for data, and never exceeds its configured value', () => {
    const property = fc.property(anyCache, anyShare, anyShare, (cache, used, occupied) => {
      const current = Math.floor(cache.configured * (0.1 + 0.9 * used));
      const safe = safeMaxmemory(reading(current, occupied * cache.limit), [], { ...cache, current });
      expect(safe).toBeGreaterThanOrEqual(Math.floor(cache.configured * 0.1));
      expect(safe).toBeLessThanOrEqual(cache.configured);
    });
    fc.assert(property, RUNS);
  });

  test('is restored exactly when the gaps are gone', () => {
    const property = fc.property(anyCache, anyShare, (cache, share) => {
      const current = Math.floor(cache.configured * share);
      expect(safeMaxmemory(reading(current, current), [], { ...cache, current })).toBe(cache.configured);
    });
    fc.assert(property, RUNS);
  });

  test('is never lower on a server that would reject writes', () => {
    const property = fc.property(anyCache, anyShare, anyShare, (cache, used, occupied) => {
      const current = Math.floor(cache.configured * used);
      const server = reading(current, occupied * cache.limit);
      expect(safeMaxmemory(server, [server], { ...cache, current, isCache: false })).toBe(cache.configured);
    });
    fc.assert(property, RUNS);
  });
});
