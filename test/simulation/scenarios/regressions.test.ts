// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Sentinel } from '../../../simulator/model/sentinel.js';
import { drawSetting } from '../../../simulator/model/setting.js';
import type { Fault } from '../../../simulator/random/faults.js';
import { runSeed } from '../../../simulator/random/run.js';
import { share } from '../../support/long.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

/**
 * These are regression tests for bugs that random schedules found. Each runs with several seeds, which vary the timing.
 */
const SEEDS = Array.from({ length: share(40) }, (_, index) => index + 1);

function expectNothingLost(topology: SimulatedTopology): void {
  const story = topology.lines.join('\n');
  expect(topology.violations, story).toEqual([]);
  if (topology.master) expect(topology.lost.confirmed, story).toBe(0);
}

describe('the first start', () => {
  it('causes no failover, regardless of which member connects to the master first', () => {
    for (const seed of SEEDS) {
      const topology = new SimulatedTopology(seed, { profile: 'cache' });
      topology.run(15_000);
      expect(topology.failovers, topology.lines.join('\n')).toBe(0);
    }
  });
});

describe('a replica', () => {
  it('that returns from a partition after the master has crashed is not promoted instead of the in-sync replica', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile: 'durable' });
      topology.isolate(1, 12_000);
      topology.run(6000);
      topology.crash(0);
      topology.run(20_000);
      expectNothingLost(topology);
    }
  });

  it('that was killed during a partition is in sync again within 15 s, whichever stage its sync had reached', () => {
    for (const seed of SEEDS) {
      for (const ms of [3300, 4300, 5300, 6300]) {
        const topology = SimulatedTopology.healthy(seed, { profile: 'durable' }, { copyMs: 500, loadMs: 300 });
        topology.killPod(1, 600);
        topology.until('it starts', () => topology.server(1).alive);
        topology.isolate(1, ms);
        topology.run(2500);
        topology.kill(1);
        topology.run(ms - 2500);
        expect(topology.becomesHealthy(), topology.lines.join('\n')).toBeLessThan(15_000);
      }
    }
  });

  // A replica that reaches no other member cannot know whether it is isolated or the last survivor.
  it.each(['durable', 'async'] as const)(
    'that was isolated is not promoted instead of the replica that stayed connected (%s)',
    (profile) => {
      for (const seed of SEEDS.slice(0, 8)) {
        for (let ms = 1000; ms < 12_000; ms += 1100) {
          const scene = SimulatedTopology.healthy(seed, { profile });
          scene.isolate(1, 12_000);
          scene.run(ms);
          scene.crash(0);
          scene.run(52_000 - ms);
          expect(scene.master, scene.lines.join('\n')).toBeDefined();
          expectNothingLost(scene);
        }
      }
    },
  );
});

describe('a master', () => {
  // The replicas reconnected to the old master before they learned of the new one, and confirmed writes that were then
  // lost.
  it('that is isolated for the duration of an election while its agent hangs loses no confirmed write', () => {
    const chance = 0.5;
    const faults: Fault[] = [
      { at: 22_579, kind: 'isolate-node', victim: 'master', lasts: 2998, chance },
      { at: 23_177, kind: 'hang-agent', victim: 'master', lasts: 3104, chance },
    ];
    for (const seed of SEEDS.slice(0, 8)) {
      const setting = { ...drawSetting(436, { profile: 'durable', severity: 'many' }), seed };
      expect(runSeed(seed, { setting, faults }).violations).toEqual([]);
    }
  });

  // This happens if the storage network fails too.
  it('that is isolated while its disk is slow loses no confirmed write', () => {
    for (const seed of SEEDS.slice(0, 8)) {
      const isolatedAt = 20_000 + ((seed * 7919) % 9000);
      const faults: Fault[] = [
        { kind: 'slow-disk', victim: 'master', at: 14_730, lasts: 16_926, chance: (seed * 0.618034) % 1 },
        { kind: 'isolate-node', victim: 'master', at: isolatedAt, lasts: 40_000, chance: (seed * 0.31415926) % 1 },
      ];
      expect(runSeed(seed, { severity: 'many', profile: 'durable', faults }).violations, `${seed}`).toEqual([]);
    }
  });

  it('whose agent hangs during a partition does not resume writes before the replicas have moved to the new master', () => {
    for (const seed of SEEDS.slice(0, 8)) {
      const chance = (seed * 0.31415926) % 1;
      const faults: Fault[] = [
        { kind: 'isolate-node', victim: 'master', at: 22_000, lasts: 3000, chance },
        { kind: 'hang-agent', victim: 'master', at: 22_800, lasts: 3500, chance },
      ];
      expect(runSeed(seed, { severity: 'many', profile: 'durable', faults }).violations, `${seed}`).toEqual([]);
    }
  });

  it('whose partition has healed does not resume writes while a new master is being elected', () => {
    for (const seed of SEEDS) {
      for (let ms = 2800; ms <= 3700; ms += 100) {
        const topology = SimulatedTopology.healthy(
          seed,
          { profile: 'durable' },
          { writers: 4, writeEveryMs: 60, waitShare: 1 },
        );
        topology.isolate(0, ms);
        topology.run(ms);
        topology.becomesHealthy();
        expectNothingLost(topology);
      }
    }
  });
});

describe('a client that can reach both sides of a partition', () => {
  // Without the fix, the client stays on a master that rejects its writes until the partition heals.
  it.each(['durable', 'async'] as const)('moves to the master on the majority side within 10 s (%s)', (profile) => {
    for (const seed of SEEDS.slice(0, 8)) {
      const topology = SimulatedTopology.healthy(seed, { profile }, { writers: 2, waitShare: 0 });
      const others = [topology.server(1), topology.server(2)];
      topology.cutFromOthers(0, 40_000);
      const { writers } = topology.world;
      const haveMoved = () => writers.every(({ writesTo }) => writesTo && others.includes(writesTo));
      topology.until('all clients have moved', haveMoved, 10_000);
      topology.run(60_000);
      topology.becomesHealthy();
      expectNothingLost(topology);
    }
  });
});

describe('a Sentinel', () => {
  it('that lost its state does not adopt the old master with the new epoch from a Sentinel that is running a failover', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile: 'async' });
      for (const ordinal of [1, 2]) topology.pod(ordinal).killAgent();
      topology.killPod(0, 500);
      topology.pod(0).loseVolume();
      for (let round = 0; round < 10; round++) {
        topology.run(400);
        for (const ordinal of [1, 2]) topology.pod(ordinal).killAgent();
      }
      topology.run(40_000);
      expectNothingLost(topology);
    }
  });

  it('whose start was delayed does not reintroduce an epoch that all other Sentinels have lost', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile: 'cache' });
      topology.kill(0);
      topology.becomesHealthy();
      topology.killPod(0, 600);
      topology.killPod(2, 900);
      topology.run(2200);
      topology.killPod(1, 900);
      topology.run(50_000);
      expect(
        topology.violations.filter((invariant) => invariant !== 'an empty server became master'),
        topology.lines.join('\n'),
      ).toEqual([]);
    }
  });
});

describe.each(['durable', 'async', 'cache'] as const)(
  'Sentinels that report two masters in one epoch (%s)',
  (profile) => {
    it.each<[string, readonly number[], readonly number[]]>([
      ['one of three disagrees', [0, 1, 2], [2]],
      ["the master's local Sentinel disagrees", [0, 1, 2], [0]],
      ['two disagree and the third is down', [0, 1], [1]],
    ])('converge without a failover, and can fail over afterwards: %s', (_, there, astray) => {
      for (const seed of SEEDS) {
        const topology = SimulatedTopology.healthy(seed, { profile });
        const sentinels = there.map((ordinal) => topology.pod(ordinal).sentinel as Sentinel);
        if (!there.includes(2)) topology.crash(2);
        topology.run(5000);
        const epoch = (sentinels[0] as Sentinel).configEpoch + 1;
        for (const [ordinal, sentinel] of sentinels.entries()) {
          const master = topology.server(astray.includes(ordinal) ? 1 : 0);
          sentinel.processHello({ currentEpoch: epoch, master, configEpoch: epoch });
        }
        topology.run(20_000);
        topology.becomesHealthy(undefined, there.includes(2) ? [] : [2]);
        expect(topology.failovers, topology.lines.join('\n')).toBe(0);
        expect(topology.logged('reason=sentinels-report-wrong-master'), topology.lines.join('\n')).toBe(1);
        if (there.includes(2)) {
          topology.kill(0);
          expect(topology.writesResume(), topology.lines.join('\n')).toBeLessThan(1000);
          topology.becomesHealthy();
        }
        // The test itself creates two masters in one epoch.
        expect(topology.violations.filter((invariant) => invariant !== 'the Sentinels disagree in one epoch')).toEqual(
          [],
        );
        expect(topology.lost.confirmed).toBe(0);
      }
    });
  },
);

it.each([
  ['a cache whose stopping master cannot write its promise elects the replica', 14_793],
  ["a failover that the sick master's own Sentinel cannot finish is taken over by the agents", 2490],
  ['a stalled master whose agent has restarted acknowledges nothing after its replacement', 3303],
  ['a cache whose stopping master stalls while it writes its promise elects the replica', 6190],
  ['a Sentinel whose promoted server has failed does not block the next election', 9264],
  ['a replaced master is elected again if no server can reach its successor', 7803],
  ['a replaced master is elected again if the only other candidate has restarted', 4081],
  ['a replaced master that reaches neither its successor nor an agent releases its clients', 8168],
  ['a durable master is replaced if its link delays every reply by almost maxLag', 7000688],
  ['the ordinary latency of a replica does not delay its suspicion of a blocked master', 8000342],
  ['replicas that restart just after a switchover stay comparable', 5238],
])('%s', (_, seed) => {
  expect(runSeed(seed, { isSick: true }).violations).toEqual([]);
});
