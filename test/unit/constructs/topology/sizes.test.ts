import { Duration, Size } from 'cdk8s';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { amountOf } from '../../../../src/constructs/schema/quantities.js';
import {
  clientLimits,
  largestBacklog,
  maxmemoryBounds,
  memoryBudget,
  memoryForData,
} from '../../../../src/constructs/server/memory-budget.js';
import { RedisConfig } from '../../../../src/constructs/server/redis-config.js';
import { Engine } from '../../../../src/index.js';
import { ceilingOf } from '../../../../src/programs/agent/settings/decide/maxmemory.js';
import { anyLimits, anyMemory } from '../../../support/memory-sizes.js';
import { synth } from '../synth.js';

const MIB = 2 ** 20;
const RUNS = { numRuns: 1000 };
/** With 64 KiB pages, each of jemalloc's 55 size classes can have one nearly empty slab. They have this size together. */
const UNAVOIDABLE_GAPS = 14 * MIB;

/** Returns the bytes of gaps from which a server defragments. */
function defragmentationStart(memory: number, maxmemory: number): number {
  const text = new RedisConfig({
    engine: Engine.valkey(),
    memory: Size.mebibytes(memory / MIB),
    maxmemory,
    maxmemoryPolicy: 'allkeys-lru',
    fsync: 'none',
    minReplicasToWrite: 0,
    maxLag: Duration.seconds(10),
  }).render();
  return Number(/^active-defrag-ignore-bytes (\d+)$/m.exec(text)?.[1]);
}

describe('with any memory,', () => {
  test('the budget adds up, and has room for data, the backlog and a fork', () => {
    const property = fc.property(anyLimits, ({ memory, maxmemory }) => {
      const budget = memoryBudget(memory, { maxmemory });
      const { data, backlog, clients, replicas, fork, process } = budget;
      expect(data + backlog + clients + replicas + fork + process).toBe(memory);
      expect(data).toBeGreaterThanOrEqual(maxmemory / 5 - 1);
      expect(backlog).toBeLessThanOrEqual(largestBacklog(budget));
      expect(fork).toBeGreaterThanOrEqual(memory / 20 - 1);
    });
    fc.assert(property, RUNS);
  });

  test('the default maxmemory is allowed, and leaves a fifth of the memory for a full sync', () => {
    const property = fc.property(anyMemory, (memory) => {
      const { maxmemory, backlog, replicas, fork } = memoryBudget(memory);
      expect(maxmemory).toBeGreaterThanOrEqual(maxmemoryBounds(memory).min);
      expect(maxmemory).toBeLessThanOrEqual(maxmemoryBounds(memory).max);
      expect(backlog + replicas + fork).toBeGreaterThanOrEqual(memory / 5);
    });
    fc.assert(property, RUNS);
  });

  test('more memory holds more data, and dataSize never needs more memory than that', () => {
    const property = fc.property(anyMemory, (memory) => {
      const { data } = memoryBudget(memory);
      expect(memoryBudget(memory + MIB).data).toBeGreaterThan(data);
      expect(memoryForData(data)).toBeLessThan(memory + 64 * MIB);
    });
    fc.assert(property, RUNS);
  });

  test('500 clients can reconnect at once, and the largest value can be read back', () => {
    const property = fc.property(anyLimits, ({ memory, maxmemory }) => {
      const { atOnce, largestValue, largestReply } = clientLimits(memoryBudget(memory, { maxmemory }), Engine.redis());
      expect(atOnce).toBeGreaterThanOrEqual(500);
      expect(1.25 * largestValue).toBeLessThanOrEqual(largestReply);
    });
    fc.assert(property, RUNS);
  });

  test('defragmentation ignores the gaps that it cannot close, and begins before the agent evicts keys', () => {
    const property = fc.property(anyLimits, ({ memory, maxmemory }) => {
      const start = defragmentationStart(memory, maxmemory);
      const ceiling = ceilingOf({ limit: memory, configured: maxmemory, current: maxmemory, isCache: true });
      expect(start).toBeGreaterThan(UNAVOIDABLE_GAPS);
      expect(maxmemory + start).toBeLessThan(ceiling);
      expect(ceiling).toBeLessThan(0.95 * memory);
    });
    fc.assert(property, RUNS);
  });

  test('the default volume has room for an AOF rewrite (three files) beside a kept copy (two files)', () => {
    const property = fc.property(anyMemory, (memory) => {
      const [claim] = synth({ memory: Size.mebibytes(memory / MIB) }).one('StatefulSet').spec.volumeClaimTemplates;
      expect(amountOf(claim.spec.resources.requests.storage)).toBeGreaterThan(5 * memoryBudget(memory).maxmemory);
    });
    fc.assert(property, { numRuns: 20 });
  });
});
