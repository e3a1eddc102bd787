import { describe, expect, test } from 'vitest';
import { MIN_SENTINEL_MEMORY, sentinelClientCapacity } from '../../../../src/constructs/sentinel/sentinel-memory.js';
import {
  clientLimits,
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

  test.each([
    { memory: 256 * MIB, data: 44, backlog: 64, clients: 58, replicas: 0, fork: 65, process: 24 },
    { memory: GIB, data: 527, backlog: 64, clients: 74, replicas: 140, fork: 168, process: 49 },
    { memory: 16 * GIB, data: 9420, backlog: 163, clients: 1064, replicas: 3112, fork: 2072, process: 548 },
  ])('of $memory bytes leaves $data MiB for data', ({ memory, ...expected }) => {
    const budget = memoryBudget(memory);
    expect(budget.maxmemory).toBe(Math.floor(memory * 0.65));
    const parts = Object.keys(expected) as (keyof typeof expected)[];
    expect(Object.fromEntries(parts.map((part) => [part, Math.floor(budget[part] / MIB)]))).toEqual(expected);
  });

  test('leaves a sixth each for data and forks at the minimum memory, and less for forks below it', () => {
    expect(memoryBudget(MIN_MEMORY).data).toBeGreaterThan(MIN_MEMORY / 6);
    expect(memoryBudget(MIN_MEMORY).fork).toBeGreaterThan(MIN_MEMORY / 6);
    expect(memoryBudget(MIN_MEMORY - 32 * MIB).fork).toBeLessThan((MIN_MEMORY - 32 * MIB) / 6);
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
      expect(min).toBeLessThan(memory * 0.65);
      expect(max).toBeGreaterThan(memory * 0.65);
      for (const maxmemory of [min, max]) {
        const { data, backlog, clients, replicas, fork, process } = memoryBudget(memory, maxmemory);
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
