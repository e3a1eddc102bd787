import { describe, expect, it } from 'vitest';
import { share } from '../../support/long.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

const SEEDS = Array.from({ length: share(5) }, (_, index) => index + 1);
/** Timings of a data set that is large enough for a restarted server to skip its AOF, in milliseconds. */
const LARGE = { copyMs: 1500, loadMs: 1000, rewriteMs: 1000, waitShare: 1 };

const fullSyncs = ({ lines }: SimulatedTopology) =>
  lines.filter((line) => line.includes('completed a full sync')).length;

function healthy(seed: number, profile: 'async' | 'durable'): SimulatedTopology {
  const topology = SimulatedTopology.healthy(seed, { profile }, LARGE);
  // A rewrite hides the stamps, so wait for the first rewrites and the next stamp.
  topology.run(4000);
  return topology;
}

describe.each(['async', 'durable'] as const)('profile %s', (profile) => {
  it('a rolling restart needs no full sync', () => {
    for (const seed of SEEDS) {
      const topology = healthy(seed, profile);
      const before = fullSyncs(topology);
      for (const ordinal of [2, 1, 0]) {
        topology.delete(ordinal);
        topology.until('the pod is gone', () => topology.pod(ordinal).state === 'gone');
        topology.becomesHealthy();
        topology.run(2000);
      }
      expect(fullSyncs(topology), topology.lines.join('\n')).toBe(before);
      expect(topology.lost).toEqual({ acknowledged: 0, confirmed: 0 });
      expect(topology.violations).toEqual([]);
    }
  });

  it('a server that has skipped its AOF loads it before it becomes master', () => {
    for (const seed of SEEDS) {
      const topology = healthy(seed, profile);
      const replicas = [1, 2].map((ordinal) => topology.server(ordinal));
      topology.server(0).copyMs = 60_000;
      for (const ordinal of [1, 2]) topology.killPod(ordinal, 1000);
      topology.until('both follow the master', () =>
        replicas.every(({ alive, link }) => alive && link.master?.ordinal === 0),
      );
      expect(replicas.map(({ file }) => file.isSkipped)).toEqual([true, true]);
      topology.killPod(0);
      topology.becomesHealthy(300_000, [0]);
      expect(topology.logged('elected-without-its-file')).toBeGreaterThan(0);
      expect(topology.lost.confirmed, topology.lines.join('\n')).toBe(0);
      expect(topology.violations).toEqual([]);
    }
  });
});

const STEPS: Record<string, (topology: SimulatedTopology) => boolean> = {
  'saves its snapshot': (topology) =>
    topology.server(2).file.onSnapshot !== undefined && !topology.server(2).responsive,
  'has exited': (topology) => !topology.server(2).alive,
  'has a recorded snapshot': (topology) => topology.pod(2).volume.snapshot !== undefined,
  'loads its snapshot': (topology) => topology.server(2).file.isSkipped && topology.server(2).loading,
  'has resumed without an AOF': (topology) => topology.server(2).file.isSkipped && topology.server(2).hasBacklog,
  'rewrites its AOF': (topology) => topology.server(2).file.rewriting,
};

it.each(Object.entries(STEPS))(
  'durable loses nothing if all nodes lose power while a replica %s',
  (name, isReached) => {
    for (const seed of SEEDS) {
      const topology = healthy(seed, 'durable');
      topology.delete(2);
      const deadline = topology.now + 30_000;
      while (!isReached(topology) && topology.now < deadline) topology.run(1);
      expect(isReached(topology), name).toBe(true);
      for (const ordinal of [0, 1, 2]) topology.crash(ordinal, 3000);
      topology.run(3000);
      topology.becomesHealthy(120_000);
      expect(topology.lost).toEqual({ acknowledged: 0, confirmed: 0 });
      expect(topology.violations).toEqual([]);
    }
  },
);
