// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Differences } from '../../../simulator/model/agent.js';
import type { Setting } from '../../../simulator/model/setting.js';
import { isLong } from '../../support/long.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

const PROFILES = ['async', 'durable'] as const;
type Profile = (typeof PROFILES)[number];

const SEEDS = isLong ? [1, 2, 3, 4, 5] : [1];
const SMALL_DATA = { copyMs: 300, loadMs: 100, rewriteMs: 200, fsyncMs: 2, writeEveryMs: 100, writeBytes: 2000 };
const MAX_OUTAGE_MS = 10_000;

/** Runs `scenario` on a healthy topology for each seed. A failure includes the simulation's log. */
function simulate(
  profile: Profile,
  scenario: (topology: SimulatedTopology) => void,
  setting: Partial<Setting> = {},
  differences: Differences = {},
): void {
  for (const seed of SEEDS) {
    const topology = SimulatedTopology.healthy(seed, { profile }, { ...SMALL_DATA, ...setting }, differences);
    topology.run(5000 + 2 * (setting.rewriteMs ?? 0));
    const start = topology.lines.length;
    try {
      scenario(topology);
      expect(topology.world.violations).toEqual([]);
    } catch (cause) {
      throw new Error(`seed ${seed}\n${topology.lines.slice(start).join('\n')}`, { cause });
    }
  }
}

function expectOneFailover(topology: SimulatedTopology, withinMs = MAX_OUTAGE_MS): void {
  const electedMs = topology.until('a new master', () => topology.failovers > 0, withinMs);
  topology.writesResume(withinMs - electedMs);
  topology.run(25_000);
  expect(topology.failovers).toBe(1);
}

describe.each(PROFILES)('in %s', (profile) => {
  it('a master whose volume has failed is replaced once, and never takes its role back', () =>
    simulate(profile, (topology) => {
      const repair = topology.failDisk(0);
      expectOneFailover(topology);
      repair();
      topology.becomesHealthy();
      expect(topology.failovers).toBe(1);
      expect(topology.lost.acknowledged).toBeLessThanOrEqual(profile === 'durable' ? 0 : 1);
    }));

  it.each<[string, (topology: SimulatedTopology) => unknown]>([
    ['whose port is blocked', (topology) => topology.blockPort(0, 'server')],
    ['whose large packets are dropped', (topology) => topology.dropLargePackets(0)],
    ['whose disk stalls', (topology) => topology.stallDisk(0, 50_000)],
  ])('a master %s is replaced once', (_, inject) =>
    simulate(profile, (topology) => {
      inject(topology);
      expectOneFailover(topology);
    }),
  );

  it.each([1000, 3000])('writes continue if the link of the master carries %i bytes per second', (bytesPerSecond) =>
    simulate(
      profile,
      (topology) => {
        topology.limitBandwidth(0, bytesPerSecond);
        const end = topology.now + 25_000;
        while (topology.now < end) topology.writesResume(MAX_OUTAGE_MS);
        expect(topology.failovers).toBeLessThanOrEqual(1);
      },
      { writers: 4, waitShare: 0 },
    ),
  );

  it.each([
    ["the master's link is slow, but usable", 0, 25_000],
    ["only one replica's link is unusable", 1, 1000],
  ])('nothing is moved if %s', (_, ordinal, bytesPerSecond) =>
    simulate(profile, (topology) => {
      topology.limitBandwidth(ordinal, bytesPerSecond);
      topology.run(40_000);
      expect(topology.failovers).toBe(0);
    }),
  );

  it('a master is replaced if its large packets are dropped and its agent hangs', () =>
    simulate(profile, (topology) => {
      topology.dropLargePackets(0);
      topology.starveAgent(0, 60_000);
      topology.until('a new master', () => topology.failovers > 0, MAX_OUTAGE_MS);
    }));

  it.each([3000, 15_000])('nothing is killed or moved if all disks stall for %i ms', (ms) =>
    simulate(profile, (topology) => {
      for (const ordinal of [0, 1, 2]) topology.stallDisk(ordinal, ms);
      topology.run(ms);
      topology.writesResume(3000);
      topology.run(15_000);
      expect([topology.failovers, topology.logged('server-killed')]).toEqual([0, 0]);
    }),
  );

  it.each([150, 500, 1200])('a master whose fsync takes %i ms moves once', (ms) =>
    simulate(profile, (topology) => {
      topology.slowDisk(0, ms);
      expectOneFailover(topology, 60_000);
      expect(topology.lost.acknowledged).toBe(0);
    }),
  );

  it('a switchover avoids a replica whose disk is slow', () =>
    simulate(profile, (topology) => {
      topology.slowDisk(1, 110);
      topology.run(20_000);
      topology.delete(0);
      topology.until('a new master', () => topology.failovers > 0, 3000);
      expect(topology.server(2).role).toBe('master');
    }));

  it('an election among five servers avoids two in a row whose ports are blocked', () => {
    const topology = SimulatedTopology.healthy(3, { profile, servers: 5 }, SMALL_DATA);
    topology.run(6000);
    for (const ordinal of [0, 1]) topology.blockPort(ordinal, 'server');
    topology.until('a reachable master', () => (topology.master?.ordinal ?? 0) > 1, 2 * MAX_OUTAGE_MS);
    topology.writesResume(MAX_OUTAGE_MS);
    expect(topology.violations).toEqual([]);
  });

  it('a replica without room backs off, and syncs once it has room', () =>
    simulate(profile, (topology) => {
      const free = topology.fillDisk(2, 'nearlyFull');
      topology.kill(2);
      topology.run(60_000);
      expect(topology.logged('cannot store the full sync', 'redis-2')).toBeLessThan(12);
      free();
      topology.becomesHealthy(70_000);
    }));

  it("a step back of a replica's clock does not lengthen the next outage", () =>
    simulate(profile, (topology) => {
      topology.stepClock(1, -30_000);
      topology.run(8000);
      expect(topology.logged('clock-stepped aheadMs=-30000')).toBe(1);
      topology.crash(0);
      topology.until('a new master', () => topology.failovers > 0, topology.world.engine.downAfter + 2000);
    }));

  it("elects a master if the winner's volume is restored to before its election", () =>
    simulate(profile, (topology) => {
      const before = topology.world.pods.map(({ volume }) => volume.record);
      topology.kill(0);
      topology.until('a new master', () => topology.failovers > 0);
      topology.becomesHealthy();
      const winner = topology.master?.ordinal as number;
      topology.run(3000);
      for (const ordinal of [0, 1, 2]) topology.killPod(ordinal, 1000);
      topology.pod(winner).volume.record = before[winner];
      topology.becomesHealthy(30_000);
    }));
});

it.each(PROFILES)('a switchover in %s avoids a replica whose disk is very slow', (profile) =>
  simulate(profile, (topology) => {
    topology.slowDisk(1, 900);
    topology.run(15_000);
    topology.delete(0, 10_000);
    topology.until('a new master', () => topology.failovers > 0);
    expect(topology.server(2).role).toBe('master');
  }),
);

describe('a master with both a slow disk and a very slow link is replaced by the majority', () => {
  const FAULTS = [150, 500, 1200].flatMap((fsyncMs) =>
    [500, 1000].flatMap((rate) => [1, 2].map((seed) => ({ fsyncMs, rate, seed }))),
  );
  it.each(FAULTS)('in durable, with %o', ({ fsyncMs, rate, seed }) => {
    const setting = { ...SMALL_DATA, writers: 4, waitShare: 0 };
    // Otherwise, the master could move by itself, which hides a majority that fails to judge it.
    const differences: Differences = { plan: (plan) => ({ ...plan, switchOverOnSlowDisk: false }) };
    const topology = SimulatedTopology.healthy(seed, { profile: 'durable' }, setting, differences);
    topology.run(5000);
    topology.slowDisk(0, fsyncMs);
    topology.run(10_000);
    topology.limitBandwidth(0, rate);
    // The slow disk also slows the writers, so the backlog can take 20 s to build up.
    topology.until('a new master', () => topology.failovers > 0, 30_000);
    topology.writesResume(MAX_OUTAGE_MS);
    expect(topology.violations).toEqual([]);
  });
});

it.each([...PROFILES, 'cache'] as const)(
  "in %s, a replica does not blame the master for its own server's busy time",
  (profile) => {
    const topology = SimulatedTopology.healthy(1, { profile }, SMALL_DATA);
    topology.run(5000);
    for (const busyMs of [2500, 2500, 4000, 2500, 6000, 2500]) {
      for (const ordinal of [1, 2]) topology.hang(ordinal, busyMs);
      topology.run(busyMs + 2);
    }
    topology.run(5000);
    expect([topology.logged('master-suspected'), topology.failovers]).toEqual([0, 0]);
  },
);

describe('a slow master stays', () => {
  const expectNoMove = (topology: SimulatedTopology) => {
    const { failovers } = topology;
    topology.run(70_000);
    expect(topology.failovers).toBe(failovers);
  };

  it('if all disks are slow', () =>
    simulate('durable', (topology) => {
      topology.slowDisks(500);
      expectNoMove(topology);
    }));

  it('if its predecessor has just moved for the same reason', () =>
    simulate('durable', (topology) => {
      topology.slowDisk(0, 300);
      expectOneFailover(topology, 60_000);
      topology.slowDisk(topology.master?.ordinal as number, 300);
      expectNoMove(topology);
    }));

  it('if switchOverOnSlowDisk is off', () => {
    const scenario = (topology: SimulatedTopology) => {
      topology.slowDisk(0, 500);
      expectNoMove(topology);
    };
    simulate('durable', scenario, {}, { plan: (plan) => ({ ...plan, switchOverOnSlowDisk: false }) });
  });
});

describe('while a restarted replica rewrites its AOF', () => {
  const restartReplica = (topology: SimulatedTopology) => {
    topology.kill(1);
    topology.until('the rewrite', () => topology.server(1).alive && topology.server(1).file.rewriting);
  };

  it.each(['durable'] as const)('%s passes over that replica if it wins and has no room', (profile) =>
    simulate(profile, (topology) => {
      restartReplica(topology);
      topology.fillDisk(1, 'nearlyFull');
      topology.run(2000);
      topology.cutFromOthers(2, 600);
      topology.run(500);
      topology.kill(0);
      topology.run(200);
      topology.writesResume(MAX_OUTAGE_MS);
      expect(topology.master?.ordinal).not.toBe(1);
    }),
  );

  it("durable elects the other replica if the first crashes and the master's node is lost", () => {
    const scenario = (topology: SimulatedTopology) => {
      restartReplica(topology);
      topology.run(1000);
      topology.crash(0);
      topology.killPod(1, 500);
      topology.until('a new master', () => topology.master?.ordinal === 2, MAX_OUTAGE_MS);
      expect(topology.lost.acknowledged).toBe(0);
    };
    simulate('durable', scenario, { rewriteMs: 8000 });
  });
});

it.each(PROFILES)('in %s, a master is replaced if the ballot of its switchover reaches no other agent', (profile) =>
  simulate(profile, (topology) => {
    topology.blockPort(0, 'agent');
    topology.delete(0);
    expectOneFailover(topology);
  }),
);

it.each([93, 95, 97])('a master stays if its fsync of %i ms is fast again soon after it counts as slow', (ms) =>
  simulate('durable', (topology) => {
    topology.slowDisk(0, ms);
    topology.until(
      'a slow disk',
      () => Object.values(topology.pod(0).agent?.why ?? {}).includes('the disk is slow'),
      300_000,
    );
    topology.slowDisk(0, 0);
    topology.run(30_000);
    expect(topology.failovers).toBe(0);
  }),
);

it.each(['durable'] as const)('in %s, a pod that has missed an election helps to replace its winner', (profile) =>
  simulate(profile, (topology) => {
    const repair = topology.failDisk(0);
    expectOneFailover(topology);
    topology.isolate(topology.world.newestMaster()?.ordinal as number, 60_000);
    repair();
    topology.until('another master', () => topology.failovers > 1, MAX_OUTAGE_MS);
  }),
);

it.each(['durable'] as const)('%s replaces an unreachable master although all disks are slow', (profile) =>
  simulate(profile, (topology) => {
    topology.slowDisks(600);
    topology.run(15_000);
    topology.blockPort(0, 'server');
    topology.until('a new master', () => topology.failovers > 0, 40_000);
  }),
);

it('a replica that cannot sync stops at once, although the master has no other', () =>
  simulate('durable', (topology) => {
    for (const ordinal of [1, 2]) {
      topology.fillDisk(ordinal, 'nearlyFull');
      topology.kill(ordinal);
    }
    topology.run(15_000);
    topology.delete(2, 10_000);
    topology.until('the pod has stopped', () => topology.pod(2).state === 'gone', 5000);
  }));

it('a crashed cache master leaves the failover to the Sentinels if it cannot see its replicas or their agents', () => {
  const topology = SimulatedTopology.healthy(1, { profile: 'cache' }, SMALL_DATA);
  topology.run(5000);
  topology.dropLargePackets(0);
  for (const ordinal of [1, 2]) topology.starveAgent(ordinal, 60_000);
  topology.run(500);
  topology.kill(0);
  topology.run(50_000);
  expect([topology.failovers, topology.violations]).toEqual([1, []]);
});
