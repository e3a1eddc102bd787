import { describe, expect, test } from 'vitest';
import { MIN_SENTINEL_MEMORY, sentinelClientCapacity } from '../../../../src/constructs/agent/sentinel-memory.js';
import {
  clientLimits,
  largestBacklog,
  MIN_MEMORY,
  maxmemoryBounds,
  memoryBudget,
  memoryForData,
} from '../../../../src/constructs/server/memory-budget.js';
import { Engine } from '../../../../src/index.js';

const MIB = 2 ** 20;
const GIB = 2 ** 30;

describe('the memory budget of a server', () => {
  test.each([MIN_MEMORY, 300 * MIB, 512 * MIB, GIB, 5 * GIB, 64 * GIB])('of %i bytes adds up exactly', (memory) => {
    const { maxmemory, data, backlog, clients, replicas, fork, process } = memoryBudget(memory);
    expect(maxmemory + replicas + fork + process).toBe(memory);
    expect(data + backlog + clients).toBe(maxmemory);
    for (const part of [data, backlog, clients, replicas, fork, process]) expect(part).toBeGreaterThanOrEqual(0);
  });

  // A full sync at 2,000 writes/s of 1,000 bytes may take 30 s with 256Mi, and 100 s with 1Gi.
  test.each([
    { memory: 256, data: 100, replicaBuffer: 60 },
    { memory: 1024, data: 640, replicaBuffer: 200 },
  ])('of $memory MiB holds $data MiB of data, and buffers $replicaBuffer MiB for a full sync', (goal) => {
    const { data, backlog, replicas } = memoryBudget(goal.memory * MIB);
    expect(data / MIB).toBeGreaterThanOrEqual(goal.data);
    expect((backlog + replicas) / MIB).toBeGreaterThanOrEqual(goal.replicaBuffer);
  });

  test.each([
    { memory: 256, backlog: 8 },
    { memory: 4096, backlog: 64 },
    { memory: 25_600, backlog: 256 },
  ])('of $memory MiB has a default backlog of $backlog MiB', ({ memory, backlog }) => {
    expect(memoryBudget(memory * MIB).backlog).toBe(backlog * MIB);
  });

  test('takes a larger backlog from the data, and never shrinks the buffer for a full sync', () => {
    const usual = memoryBudget(GIB);
    for (const extra of [32 * MIB, 256 * MIB]) {
      const larger = memoryBudget(GIB, { replicationBacklog: usual.backlog + extra });
      expect(larger).toMatchObject({ maxmemory: usual.maxmemory, data: usual.data - extra });
      expect(larger.backlog + larger.replicas).toBeGreaterThanOrEqual(usual.backlog + usual.replicas);
    }
  });

  test.each([
    { data: 600 * MIB, replicationBacklog: 200 * MIB },
    { data: MIB, replicationBacklog: GIB },
  ])('for $data bytes of data and a backlog of $replicationBacklog is the smallest step that holds both', (needs) => {
    const holdsBoth = (memory: number) => {
      const budget = memoryBudget(memory, needs);
      return budget.data >= needs.data && budget.backlog <= largestBacklog(budget);
    };
    const memory = memoryForData(needs.data, needs.replicationBacklog);
    expect([holdsBoth(memory - 64 * MIB), holdsBoth(memory)]).toEqual([false, true]);
  });

  test('for a data size is the smallest step that holds the data', () => {
    for (let data = 50 * MIB; data < 100 * GIB; data = Math.ceil(1.07 * data)) {
      const memory = memoryForData(data);
      expect(memoryBudget(memory).data).toBeGreaterThanOrEqual(data);
      expect(memoryBudget(memory - 64 * MIB).data).toBeLessThan(data);
    }
    expect(memoryForData(1)).toBe(MIN_MEMORY);
  });

  test.each([MIN_MEMORY, 256 * MIB, GIB, 64 * GIB])(
    'of %i bytes adds up exactly at both maxmemory bounds',
    (memory) => {
      const { min, max } = maxmemoryBounds(memory);
      expect(min).toBeLessThan(memoryBudget(memory).maxmemory);
      expect(max).toBeGreaterThan(memoryBudget(memory).maxmemory);
      for (const maxmemory of [min, max]) {
        const { data, backlog, clients, replicas, fork, process } = memoryBudget(memory, { maxmemory });
        expect(maxmemory + replicas + fork + process).toBe(memory);
        expect(data + backlog + clients).toBe(maxmemory);
        for (const part of [data, backlog, clients, replicas, process]) expect(part).toBeGreaterThanOrEqual(0);
        expect(fork).toBeGreaterThanOrEqual(memory / 20 - 1);
      }
    },
  );

  test('has room for the buffers of a full sync in addition to the data, backlog and process', () => {
    for (const memory of [MIN_MEMORY, GIB, 64 * GIB]) {
      const { maxmemory, replicas, fork, process, backlog } = memoryBudget(memory);
      // Redis buffers up to replica-full-sync-buffer-limit.
      expect(maxmemory + (replicas + fork) + process).toBeLessThanOrEqual(memory);
      // Valkey buffers as much as the master's replica output buffer limit. Its own backlog has been freed by then.
      expect(maxmemory - backlog + (backlog + replicas) + process).toBeLessThanOrEqual(memory);
    }
  });
});

describe('clients', () => {
  test.each([
    [256 * MIB, Engine.redis(), 1500],
    [256 * MIB, Engine.valkey(), 1500],
    [256 * MIB, Engine.redis('7.4'), 1500],
    [2 * GIB, Engine.redis(), 1999],
  ])('can all reconnect at once with %i bytes of memory: more than %3$i', (memory, engine, min) => {
    const { atOnce, maxClients } = clientLimits(memoryBudget(memory), engine);
    expect(atOnce).toBeGreaterThan(min);
    expect(maxClients).toBeGreaterThanOrEqual(atOnce);
  });
});

describe('the memory of a Sentinel', () => {
  test.each([
    { memory: 32 * MIB, survives: 800, ends: 900 },
    { memory: 64 * MIB, survives: 2000, ends: 2700 },
    { memory: 128 * MIB, survives: 4000, ends: 5400 },
  ])('of $memory bytes is enough for $survives clients, not for $ends', ({ memory, survives, ends }) => {
    expect(sentinelClientCapacity(memory)).toBeGreaterThan(survives);
    expect(sentinelClientCapacity(memory)).toBeLessThan(ends);
  });

  test('allows at least 2,000 clients at its minimum', () => {
    expect(sentinelClientCapacity(MIN_SENTINEL_MEMORY)).toBeGreaterThanOrEqual(2000);
    expect(sentinelClientCapacity(0)).toBe(0);
  });
});
