import { describe, expect, it } from 'vitest';
import { share } from '../../support/long.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

const SEEDS = Array.from({ length: share(20) }, (_, index) => index + 1);
/** Timings with an AOF rewrite that takes much longer than the full sync, in milliseconds. */
const SLOW_TO_WRITE = { copyMs: 200, loadMs: 100, rewriteMs: 10_000, waitShare: 1 };

const copies = (text: string) => / redis-\d +has completed a full sync from /.test(text);

function healthy(seed: number, profile: 'durable' | 'async'): SimulatedTopology {
  const topology = SimulatedTopology.healthy(seed, { profile }, SLOW_TO_WRITE);
  // Wait for the initial AOF rewrites to finish.
  topology.run(18_000);
  return topology;
}

/** Restarts all pods, and waits until both replicas have completed a full sync. */
function restartAll(topology: SimulatedTopology): void {
  const before = topology.lines.filter(copies).length;
  for (const ordinal of [0, 1, 2]) topology.killPod(ordinal, 1000);
  topology.until('both have a copy', () => topology.lines.filter(copies).length === before + 2);
  topology.becomesHealthy();
}

/**
 * Kills the master permanently and restarts the replicas while their AOF rewrites after a full sync are still running.
 */
function endedTooSoon(seed: number, profile: 'durable' | 'async') {
  const topology = healthy(seed, profile);
  restartAll(topology);
  topology.run(2000);
  const master = topology.master?.ordinal ?? 0;
  for (const ordinal of [0, 1, 2]) topology.killPod(ordinal, ordinal === master ? undefined : 1000);
  return { topology, master };
}

describe('between a full sync and the end of the AOF rewrite', () => {
  it('durable does not automatically promote a replica of a permanently lost master', () => {
    for (const seed of SEEDS) {
      const { topology, master } = endedTooSoon(seed, 'durable');
      topology.run(60_000);
      expect(topology.master, topology.lines.join('\n')).toBeUndefined();
      // When the master returns, no confirmed write is missing.
      topology.pod(master).create();
      topology.becomesHealthy(120_000);
      expect(topology.lost.confirmed, topology.lines.join('\n')).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });

  it('async promotes a replica of a permanently lost master', () => {
    for (const seed of SEEDS) {
      const { topology, master } = endedTooSoon(seed, 'async');
      topology.becomesHealthy(120_000, [master]);
    }
  });

  it('a server is not promoted until its data is on disk, so a full outage after a failover loses nothing', () => {
    for (const seed of SEEDS) {
      const topology = healthy(seed, 'durable');
      const before = topology.lines.filter(copies).length;
      topology.killPod(1, 500);
      topology.until('it has a copy', () => topology.lines.filter(copies).length > before);
      topology.becomesHealthy();
      topology.crash(0, 8000);
      topology.becomesHealthy(30_000, [0]);
      expect(topology.master?.file.rewriting).toBe(false);
      // Wait until the new master has written a stamp in its epoch.
      topology.run(2000);
      for (const ordinal of [1, 2]) topology.killPod(ordinal, 1000);
      topology.becomesHealthy(120_000);
      expect(topology.lost.confirmed, topology.lines.join('\n')).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });
});
