import { describe, expect, it } from 'vitest';
import { drawSetting, type ProfileName, type Setting, withServers } from '../../../simulator/model/setting.js';
import { share } from '../../support/long.js';
import { SimulatedTopology } from '../support/simulated-topology.js';
import { type ScalingOptions, scale } from '../support/stateful-set.js';

const SEEDS = Array.from({ length: share(10) }, (_, index) => index + 1);
const ROLLOUT_MS = 600_000;
/** The limit of the fault suite for a rolling update. */
const MAX_PAUSE_MS = 1000;
const GRACE_MS = 300_000;

function healthy(seed: number, profile: ProfileName, servers: number, other: Partial<Setting> = {}) {
  const drawn = withServers({ ...drawSetting(seed, { profile, servers }), ...other }, servers);
  const timings = { queryMs: 0, writeEveryMs: 200, waitShare: 0, latency: { typical: 0.5, late: 0, lateShare: 0 } };
  const topology = new SimulatedTopology(
    seed,
    {},
    { ...drawn, ...timings, policy: { ...drawn.policy, grace: GRACE_MS } },
  );
  topology.world.stallsGateways = false;
  topology.becomesHealthy(60_000, absent(topology, other.initialServers ?? servers));
  topology.run(5000);
  return topology;
}

function absent({ world }: SimulatedTopology, servers: number): number[] {
  return world.servers.slice(servers).map(({ host }) => host);
}

function moveMasterTo(topology: SimulatedTopology, to: number): void {
  const pod = topology.pod(0);
  const epoch = pod.volume.record?.term.epoch ?? 0;
  topology.world.checks.plannedSwitchover(0);
  pod.run.switchover = { id: 'move', epoch, to, madeAt: topology.now };
  pod.agent?.changed();
  topology.until(`server ${to} is master`, () => topology.master?.ordinal === to);
  topology.run(5000);
}

/** Scales the topology, expects that no write is lost, and that no pause is longer than in a rolling update. */
function expectQuiet(topology: SimulatedTopology, servers: number, options?: ScalingOptions): void {
  const began = topology.now;
  topology.until('the rollout is complete', scale(topology, servers, options), ROLLOUT_MS);
  topology.becomesHealthy(60_000, absent(topology, servers));
  expect(topology.lost).toEqual({ acknowledged: 0, confirmed: 0 });
  expect(topology.violations).toEqual([]);
  const times = [began, ...topology.world.ledger.acknowledgedTimes.filter((at) => at > began), topology.now];
  const pauses = times.slice(1).map((to, index) => ({ from: Math.round(times[index] as number), to: Math.round(to) }));
  expect(
    pauses.filter(({ from, to }) => to - from >= MAX_PAUSE_MS),
    topology.lines.join('\n'),
  ).toEqual([]);
}

describe.each(['durable', 'async'] as const)('profile %s', (profile) => {
  it.each([0, 1, 2, 3, 4])(
    'scaling from five servers to three barely pauses writes if server %i is master',
    (master) => {
      for (const seed of SEEDS) {
        const topology = healthy(seed, profile, 5);
        if (master > 0) moveMasterTo(topology, master);
        const options = { minReadyMs: (seed + master) % 2 === 0 ? 15_000 : 0 };
        expectQuiet(topology, 3, options);
      }
    },
  );

  it('scaling down barely pauses writes if each pod needs a minute to return', () => {
    expectQuiet(healthy(1, profile, 5), 3, { awayMs: 60_000 });
  });

  it('the removed pods stop, and the others are replaced, without waiting for the grace period', () => {
    const topology = healthy(1, profile, 5);
    expect(topology.until('the rollout', scale(topology, 3, { minReadyMs: 0 }), ROLLOUT_MS)).toBeLessThan(60_000);
  });

  it.each([5, 3])('scaling from seven servers to %i barely pauses writes', (servers) => {
    expectQuiet(healthy(1, profile, 7), servers, { minReadyMs: 0 });
  });

  it('scaling up and back moves the master at most twice in each direction', () => {
    const topology = healthy(2, profile, 5, { initialServers: 3 });
    for (const servers of [5, 3]) {
      const before = topology.failovers;
      expectQuiet(topology, servers);
      expect(topology.failovers - before).toBeLessThanOrEqual(2);
    }
  });
});

it('scaling from three servers to two barely pauses writes if the Sentinels have their own pods', () => {
  for (const seed of SEEDS) expectQuiet(healthy(seed, 'async', 3, { separateSentinels: 3 }), 2);
});

it.each(['kill', 'crash', 'isolate'] as const)('durable loses no write if a %s interrupts scaling down', (fault) => {
  for (let seed = 1; seed <= share(40); seed++) {
    const topology = healthy(seed, 'durable', 5);
    topology.world.stallsGateways = true;
    const { random, events } = topology.world;
    const strike = () => {
      const victim = random.chance(0.6) ? (topology.master?.ordinal ?? 0) : random.below(5);
      if (topology.pod(victim).state === 'gone') return;
      if (fault === 'kill') topology.kill(victim);
      else topology.isolate(victim, random.between(2000, 15_000));
      if (fault === 'crash') topology.pod(victim).vanish(true);
    };
    // Every other run is hit during the election that moves the master to the first replaced pod.
    const isDone = scale(topology, 3, { minReadyMs: 0 });
    if (seed % 2 === 0) topology.until('a switchover', () => topology.logged('switchover-started') > 0);
    events.after(random.between(0, seed % 2 === 0 ? 30 : 25_000), strike);
    topology.until('the rollout is complete', isDone, ROLLOUT_MS);
    topology.run(25_000);
    for (const ordinal of [0, 1, 2]) if (topology.pod(ordinal).state === 'gone') topology.pod(ordinal).create();
    topology.becomesHealthy(60_000, [3, 4]);
    topology.writesResume();
    expect({ seed, ...topology.lost, violations: topology.violations }).toEqual({
      seed,
      acknowledged: 0,
      confirmed: 0,
      violations: [],
    });
  }
});

describe.each(['async', 'cache'] as const)('a single server in the profile %s', (profile) => {
  it('accepts writes again after a crash, and after its pod is replaced', () => {
    const topology = healthy(1, profile, 1);
    for (const stop of [() => topology.kill(0), () => topology.delete(0)]) {
      stop();
      topology.until('the server has exited', () => !topology.server(0).alive);
      expect(topology.writesResume()).toBeLessThan(15_000);
      topology.run(3000);
    }
    if (profile === 'async') expect(topology.lost.acknowledged).toBe(0);
    expect(topology.violations).toEqual([]);
  });

  it('keeps every write while it grows to three', () => {
    for (const seed of SEEDS) {
      const topology = healthy(seed, profile, 3, { initialServers: 1 });
      topology.until(
        'the rollout is complete',
        scale(topology, 3, { minReadyMs: seed % 2 === 0 ? 15_000 : 0 }),
        ROLLOUT_MS,
      );
      topology.becomesHealthy();
      const times = topology.world.ledger.acknowledgedTimes;
      const longestPause = Math.max(...times.slice(1).map((at, index) => at - (times[index] as number)));
      expect(longestPause, topology.lines.join('\n')).toBeLessThan(5000);
      expect(topology.lost, topology.lines.join('\n')).toEqual({ acknowledged: 0, confirmed: 0 });
      expect(topology.violations).toEqual([]);
    }
  });
});
