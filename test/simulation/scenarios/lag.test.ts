// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { SettingOptions } from '../../../simulator/model/setting.js';
import { whyNoFailover } from '../../../src/programs/agent/election/decide/failover-readiness.js';
import { whyNotReady } from '../../../src/programs/agent/http/readiness.js';
import { share } from '../../support/long.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

const SEEDS = Array.from({ length: share(10) }, (_, index) => index + 1);
const LOAD = { writers: 3, writeEveryMs: 100, writeBytes: 10_000, waitShare: 0 };
const WRITES_PER_SECOND = (LOAD.writers * 1000) / LOAD.writeEveryMs;
const BYTES_PER_SECOND = WRITES_PER_SECOND * LOAD.writeBytes;

function forEachSeed(options: SettingOptions, body: (topology: SimulatedTopology) => void): void {
  for (const seed of SEEDS) {
    const topology = SimulatedTopology.healthy(seed, options, LOAD);
    topology.run(4000);
    try {
      body(topology);
    } catch (cause) {
      throw new Error(`seed ${seed}: ${cause}\n${topology.lines.slice(-40).join('\n')}`, { cause });
    }
  }
}

function driverOf(topology: SimulatedTopology, ordinal: number) {
  const { agent } = topology.pod(ordinal);
  if (!agent) throw new Error(`pod ${ordinal} has no agent`);
  return agent.driver;
}

/** Runs for `seconds`, and returns the share of the offered load that the first master has accepted. */
function acceptedShare(topology: SimulatedTopology, seconds: number): number {
  const { offset } = topology.server(0);
  topology.run(1000 * seconds);
  return (topology.server(0).offset - offset) / seconds / BYTES_PER_SECOND;
}

describe.each<SettingOptions>([{ profile: 'durable' }, { profile: 'durable', servers: 5 }])('with %o', (options) => {
  it('a crash behind a slow link loses no write', () =>
    forEachSeed(options, (topology) => {
      topology.limitBandwidth(0, BYTES_PER_SECOND / 3);
      topology.run(15_000);
      topology.crash(0);
      topology.becomesHealthy(20_000, [0]);
      expect(topology.lost.acknowledged).toBe(0);
    }));

  it.each([3, 30])('a deletion of the master loses nothing on a link that is %i times too slow', (factor) =>
    forEachSeed(options, (topology) => {
      const heal = topology.limitBandwidth(0, BYTES_PER_SECOND / factor);
      topology.run(factor === 3 ? 30_000 : 3000);
      topology.delete(0, 7000);
      topology.until('the pod is gone', () => topology.pod(0).state === 'gone');
      topology.run(6000);
      heal();
      topology.becomesHealthy();
      expect(topology.lost.acknowledged).toBe(0);
    }),
  );

  it('one slow replica slows no writer, and serves no reads until it has caught up', () =>
    forEachSeed(options, (topology) => {
      const servesReads = (ordinal: number) => {
        const { observed, memory } = driverOf(topology, ordinal);
        return whyNotReady('replica', observed, memory, observed.now) === undefined;
      };
      const heal = topology.limitBandwidth(1, BYTES_PER_SECOND / 3);
      topology.run(10_000);
      expect([servesReads(1), servesReads(2)]).toEqual([false, true]);
      heal();
      topology.run(3000);
      expect([servesReads(1), topology.server(1).priority]).toEqual([true, 100]);
    }));
});

it('the wait for a master that has stopped without a switchover has a timeout', () =>
  forEachSeed({ profile: 'async' }, (topology) => {
    topology.limitBandwidth(0, BYTES_PER_SECOND / 30);
    topology.run(3000);
    topology.delete(0, Infinity);
    topology.until('the pod is gone', () => topology.pod(0).state === 'gone');
    expect(topology.writesResume()).toBeGreaterThan(topology.world.setting.policy.whenAbandonedAfter - 1000);
  }));

it('the Sentinels cannot promote a lagging replica, even after the master is gone', () =>
  forEachSeed({ profile: 'async' }, (topology) => {
    topology.limitBandwidth(1, BYTES_PER_SECOND / 3);
    topology.run(10_000);
    topology.crash(0);
    topology.run(2900);
    expect([topology.server(1).priority, topology.server(2).priority]).toEqual([0, 100]);
  }));

describe.each<SettingOptions>([{ profile: 'async' }, { profile: 'cache' }])('with %o', (options) => {
  it('lag is reported, and slows no writer', () =>
    forEachSeed(options, (topology) => {
      topology.limitBandwidth(0, BYTES_PER_SECOND / 3);
      topology.run(10_000);
      // The writers send at random intervals, so the share varies.
      expect(acceptedShare(topology, 15)).toBeGreaterThan(0.85);
      expect(topology.failovers).toBe(0);
      expect(driverOf(topology, 0).memory.lag.replicas).toMatchObject([{ isLagging: true }, { isLagging: true }]);
    }));
});

it.each([3, 30, 300])('in async, a deletion loses nothing on a link that is %i times too slow', (factor) =>
  forEachSeed({ profile: 'async' }, (topology) => {
    const heal = topology.limitBandwidth(0, BYTES_PER_SECOND / factor);
    topology.run(factor === 300 ? 2000 : 15_000);
    topology.delete(0, 7000);
    topology.until('the pod is gone', () => topology.pod(0).state === 'gone');
    topology.run(6000);
    heal();
    topology.becomesHealthy();
    expect(topology.lost.acknowledged).toBe(0);
  }),
);

// Regression test: the wait ended between the master's return and its promise, and a lagging replica was elected.
it.each<SettingOptions>([{ profile: 'async' }, { profile: 'async', servers: 5 }, { profile: 'durable' }])(
  'a deleted master that returns at the end of the wait for it keeps its last writes (%o)',
  (options) =>
    forEachSeed(options, (topology) => {
      const heal = topology.limitBandwidth(0, BYTES_PER_SECOND / 300);
      topology.run(2000);
      // The new pod needs up to 3 s to report, and an election starts about 2 s later.
      topology.delete(0, topology.world.setting.policy.whenAbandonedAfter - 3500);
      topology.until('the pod is gone', () => topology.pod(0).state === 'gone');
      topology.run(6000);
      heal();
      topology.becomesHealthy();
      expect(topology.lost.acknowledged).toBe(0);
    }),
);

it.each<[string, SettingOptions, string | undefined, (topology: SimulatedTopology) => unknown]>([
  ["the master's agent port is blocked", { profile: 'durable' }, 'TooFewAgents', (one) => one.blockPort(0, 'agent')],
  [
    "only the replicas' agents are separated",
    { profile: 'durable' },
    'TooFewAgents',
    (one) => one.blockPort(1, 'agent'),
  ],
  ["a replica's disk has failed", { profile: 'durable' }, 'TooFewAgents', (one) => one.failDisk(1)],
  ['the Sentinels need no agents', { profile: 'async' }, undefined, (one) => one.blockPort(0, 'agent')],
  ['one of three pods is down', { profile: 'async' }, 'TooFewSentinels', (one) => one.crash(1)],
  ['one of five pods is down', { profile: 'durable', servers: 5 }, undefined, (one) => one.crash(1)],
])('if %s (%o), the obstacle to a failover is %s', (_, options, reason, inject) =>
  forEachSeed(options, (topology) => {
    const driver = driverOf(topology, 0);
    expect(whyNoFailover(driver.observed, driver.memory.lag)).toBeUndefined();
    inject(topology);
    topology.run(50_000);
    expect(whyNoFailover(driver.observed, driver.memory.lag)?.reason).toBe(reason);
    expect(topology.logged('failover-impossible')).toBe(reason ? 1 : 0);
  }),
);
