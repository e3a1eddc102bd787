import { describe, expect, it } from 'vitest';
import { COMMANDS, REPLICATION, REPORTS } from '../../../simulator/model/network.js';
import type { Sentinel } from '../../../simulator/model/sentinel.js';
import { drawSetting, type ProfileName } from '../../../simulator/model/setting.js';
import { share } from '../../support/long.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

/** Each scenario runs with several seeds, which vary the timing. */
const SEEDS = Array.from({ length: share(10) }, (_, index) => index + 1);
const QUICK_SYNCS = { copyMs: 200, loadMs: 100, rewriteMs: 100, writeEveryMs: 60, waitShare: 1 };

/** Plays a scenario on a topology whose master is server 0. The topology must then recover with every confirmed write. */
function survives(profile: ProfileName, scenario: (topology: SimulatedTopology) => void): void {
  for (const seed of SEEDS) {
    const topology = SimulatedTopology.healthy(seed, { profile, severity: 'beyond' }, QUICK_SYNCS);
    topology.run(4000);
    scenario(topology);
    topology.becomesHealthy(120_000);
    topology.writesResume();
    expect({ lost: topology.lost.confirmed, violations: topology.violations }, topology.lines.join('\n')).toEqual({
      lost: 0,
      violations: [],
    });
  }
}

/** Leaves the last confirmed writes only on the servers 0 and 1. */
function letServer2Lag(topology: SimulatedTopology): void {
  const { network, ledger } = topology.world;
  topology.until('server 2 lacks a confirmed write', () => {
    network.stall(0, 2, REPLICATION, 5500);
    return ledger.missing(topology.server(2).dataset).confirmed.length > 0;
  });
}

/** Sends SENTINEL FAILOVER to Sentinel 2, whose INFO poll then shows the promotion before the agent announces it. */
function forceFailoverThatSentinelSees(topology: SimulatedTopology): void {
  const sentinel = topology.pod(2).sentinel as Sentinel;
  const chosen = topology.server(1);
  // With server 2 behind, the Sentinel and the agents select the same server.
  topology.world.network.stall(0, 2, REPLICATION, 4000);
  topology.run(1500);
  topology.starveAgent(0, 400);
  sentinel.failoverAsked();
  for (const end = topology.now + 5000; chosen.role !== 'master' && topology.now < end;) topology.run(0.1);
  for (const replica of sentinel.replicas) if (replica.promoted) sentinel.refresh(replica, chosen);
  expect(topology.logged('+promoted-slave redis-1', 'sentinel-2'), topology.lines.join('\n')).toBe(1);
}

describe.each(['durable'] as const)('%s', (profile) => {
  it('turns SENTINEL FAILOVER into a switchover that loses no write', () =>
    survives(profile, (topology) => {
      expect(topology.pod(2).sentinel?.failoverAsked()).toBe(true);
      topology.run(25_000);
      expect([topology.failovers, topology.logged('switchover-completed'), topology.lost.acknowledged]).toEqual([
        1, 1, 0,
      ]);
    }));

  it('switches over only once if the Sentinel takes the switchover for its own failover', () =>
    survives(profile, (topology) => {
      forceFailoverThatSentinelSees(topology);
      topology.run(25_000);
      expect(topology.logged('switchover-started')).toBe(1);
    }));

  it('gets the vote of a Sentinel that is still finishing a SENTINEL FAILOVER', () => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile, severity: 'beyond' }, QUICK_SYNCS);
      topology.run(4000);
      forceFailoverThatSentinelSees(topology);
      const votes = topology.logged('votes for agent', 'sentinel-2');
      topology.kill(1);
      topology.until('the next election', () => topology.logged('reason=server-exited') > 0);
      topology.run(300);
      expect(topology.logged('votes for agent', 'sentinel-2')).toBeGreaterThan(votes);
      // If server 0 is elected again, this Sentinel reports server 1 until it is corrected; see docs/simulation.md.
      topology.becomesHealthy();
      expect(topology.lost.confirmed).toBe(0);
    }
  });

  it('waits for the only intact copy instead of returning to a deposed master', () =>
    survives(profile, (topology) => {
      const { ledger } = topology.world;
      topology.isolate(0, 15_000);
      topology.until(
        'server 0 lacks a confirmed write',
        () => ledger.missing(topology.server(0).dataset).confirmed.length > 0,
      );
      const [master, replica] = topology.server(1).role === 'master' ? [1, 2] : [2, 1];
      topology.pod(master).volume.damaged = true;
      topology.kill(master);
      topology.crash(replica, 40_000);
      topology.run(39_000);
      expect(topology.logged('promotes'), 'the first start and one failover').toBe(2);
      topology.run(10_000);
      // If the replica's file has no stamp of the new epoch yet, it proves nothing, and an operator must decide.
      topology.pod(replica).run.promoteOrdered = true;
    }));

  it('does not promote a lagging replica when the master crashes during the replacement of the other', () =>
    survives(profile, (topology) => {
      letServer2Lag(topology);
      topology.delete(1, 8000);
      topology.until('server 1 has stopped', () => !topology.server(1).alive);
      topology.kill(0);
      topology.until('a master', () => topology.master !== undefined);
      expect(topology.master).toBe(topology.server(0));
    }));

  it('replaces a master that still replicates, but that has no agent and does not reply to the Sentinels', () =>
    survives(profile, (topology) => {
      topology.starveAgent(0, 12_000);
      topology.world.network.stall(0, 1, COMMANDS, 9000);
      topology.world.network.stall(0, 2, COMMANDS, 9000);
      topology.server(0).passwords = { used: 'a password that no new connection has' };
      for (const sentinel of topology.world.sentinels) sentinel.reconnect();
      topology.run(9000);
      topology.server(0).passwords = topology.server(1).passwords;
      for (const sentinel of topology.world.sentinels) sentinel.reconnect();
      expect(topology.failovers).toBe(1);
    }));

  it('waits for the only remaining copy if the other is on a lost volume, and names that server', () =>
    survives(profile, (topology) => {
      letServer2Lag(topology);
      topology.crash(0, 40_000);
      topology.crash(1, 2000);
      topology.pod(1).loseVolume();
      topology.run(39_000);
      expect(topology.master).toBeUndefined();
      expect(topology.logged('waiting for server 0', 'agent-1')).toBeGreaterThan(0);
    }));

  it('keeps a server with a new volume from confirming the writes of a replaced master', () =>
    survives(profile, (topology) => {
      topology.isolate(0, 8000);
      topology.run(7900);
      const master = topology.world.newestMaster()?.host ?? 0;
      expect(master).not.toBe(0);
      topology.isolate(master, 30_000);
      topology.killPod(3 - master, 500);
      topology.pod(3 - master).loseVolume();
      // The reply to an earlier write may still arrive once server 0 is reachable again.
      const lostAt = topology.now;
      topology.run(29_000);
      const confirmed = topology.world.ledger.entries.filter(({ confirmedAt }) => confirmedAt !== undefined);
      expect(confirmed.filter(({ acceptedAt = 0 }) => acceptedAt > lostAt)).toHaveLength(0);
    }));

  it('compares a running replica with a restarted one if the node of the master is lost', () =>
    survives(profile, (topology) => {
      topology.killPod(1, 3000);
      topology.run(1500);
      topology.crash(0, 60_000);
      topology.becomesHealthy(30_000, [0]);
      expect(topology.master).toBe(topology.server(2));
    }));

  it('loses nothing if the pods of two successive masters freeze and resume', () =>
    survives(profile, (topology) => {
      for (const ms of [9000, 8000]) {
        const host = topology.world.newestMaster()?.host ?? 0;
        topology.hang(host, ms);
        topology.starveAgent(host, ms);
        topology.world.events.after(ms, topology.pod(host).sentinel?.stop() ?? (() => {}));
        topology.run(7000);
      }
      expect(topology.failovers).toBeGreaterThan(0);
      topology.run(2000);
    }));

  it('loses nothing if a certificate expires after a partition, and the master then crashes', () =>
    survives(profile, (topology) => {
      topology.isolate(2, 5000);
      topology.run(4000);
      topology.world.secrets.expireCertificate();
      for (const sentinel of topology.world.sentinels) sentinel.reconnect();
      topology.run(8000);
      topology.kill(0);
      topology.run(5000);
      topology.world.secrets.renewCertificate();
    }));
});

describe.each(['durable', 'async'] as const)('%s', (profile) => {
  const steps = ['switchover-started', 'election-started epoch=2', 'candidate-chosen to=redis-1', 'elected epoch=2'];

  it.each(steps.flatMap((step) => [0, 1].map((ordinal) => [ordinal, step] as const)))(
    'recovers if the agent of server %i dies after "%s" in a switchover',
    (ordinal, step) =>
      survives(profile, (topology) => {
        topology.pod(0).run.switchover = { id: 'request', epoch: 1, to: 1, madeAt: topology.now };
        const deadline = topology.now + 2000;
        while (topology.logged(step) === 0 && topology.now < deadline) topology.run(0.25);
        expect(topology.logged(step)).toBe(1);
        topology.pod(ordinal).killAgent();
        topology.run(20_000);
        expect(topology.lost.acknowledged).toBe(0);
      }),
  );
});

describe.each(['async', 'cache'] as const)('%s', (profile) => {
  it('fails over without any agent, and the agents later adopt the new master', () =>
    survives(profile, (topology) => {
      for (const ordinal of [0, 1, 2]) topology.starveAgent(ordinal, 40_000);
      topology.kill(0);
      topology.run(1000);
      topology.writesResume(30_000);
      topology.run(60_000);
      expect(topology.failovers).toBe(1);
    }));

  it('keeps the new master if the old one returns from a partition with the open ballot of its switchover', () =>
    survives(profile, (topology) => {
      const { network } = topology.world;
      topology.pod(0).run.switchover = { id: 'request', epoch: 1, to: 1, madeAt: topology.now };
      const deadline = topology.now + 2000;
      while (topology.logged('election-started epoch=2') === 0 && topology.now < deadline) topology.run(0.05);
      topology.isolate(0, 20_000);
      topology.run(19_900);
      const master = topology.server(1).role === 'master' ? 1 : 2;
      // Connections recover one by one. Here, the old master first reaches a majority of the Sentinels.
      network.cut(0, master);
      topology.starveAgent(3 - master, 10_000);
      topology.run(10_000);
      network.heal(0, master);
      topology.becomesHealthy();
      expect([topology.master?.ordinal, topology.lost.acknowledged], topology.lines.join('\n')).toEqual([master, 0]);
    }));
});

it('async does not promote a former master that has not synced since its demotion while a newer server restarts', () =>
  survives('async', (topology) => {
    topology.cutFromOthers(0, 8000);
    topology.run(7900);
    const master = topology.world.newestMaster()?.host ?? 0;
    topology.server(master).copyMs = 60_000;
    topology.until('server 0 is demoted', () => topology.server(0).link.state === 'copying');
    for (const ordinal of [1, 2]) topology.kill(ordinal);
  }));

it.each([
  [3, 1],
  [4, 0],
])('with a quorum of %i, three of five Sentinels cause %i failovers', (quorum, failovers) => {
  const choice = { profile: 'durable', servers: 5 } as const;
  const topology = SimulatedTopology.healthy(1, choice, { engine: { ...drawSetting(1, choice).engine, quorum } });
  topology.run(4000);
  for (const ordinal of [0, 4]) topology.crash(ordinal);
  topology.run(20_000);
  expect(topology.failovers).toBe(failovers);
});

it('the head of an import becomes the master although its agent is slow during the promotion', () => {
  const topology = new SimulatedTopology(1, { profile: 'async', receives: true }, QUICK_SYNCS);
  while (topology.pod(1).volume.incarnation?.phase !== 'active' && topology.now < 60_000) topology.run(1);
  topology.starveAgent(0, 1200);
  topology.becomesHealthy();
  expect(topology.master?.ordinal).toBe(0);
});

describe('durable with a gateway that is down', () => {
  it.each(['delete', 'kill', 'crash'] as const)('ends up with a master that can serve (%s the master)', (fault) =>
    survives('durable', (topology) => {
      topology.world.checks.disturbed(1);
      topology.world.relays[1]?.end();
      topology.run(1500);
      topology[fault](0, 10_000);
      topology.run(8000);
      expect([0, 2]).toContain(topology.master?.ordinal);
    }),
  );

  it('keeps its master while no pod can serve', () =>
    survives('durable', (topology) => {
      const resumes = topology.world.relays.slice(1).map((relay) => relay.stop());
      topology.run(5000);
      topology.world.relays[0]?.end();
      topology.run(20_000);
      expect(topology.logged('switchover')).toBe(0);
      for (const resume of resumes) resume();
    }));
});

describe('durable with a restarted master whose file has been shortened', () => {
  function shortenFile(topology: SimulatedTopology, keptShare: number, awayMs: readonly number[]): void {
    topology.run(15_000);
    for (const [ordinal, ms] of awayMs.entries()) if (ms > 0) topology.killPod(ordinal, ms);
    const { branch, count } = topology.server(0).dataset;
    const shortened = { branch, count: Math.floor(keptShare * count) };
    topology.pod(0).volume.aof = { written: shortened, synced: shortened, base: 0 };
    topology.run(Math.max(...awayMs));
  }

  it('waits for the third server if the second has a later stamp', () =>
    survives('durable', (topology) => shortenFile(topology, 0.3, [1000, 1000, 20_000])));

  it('waits for the third server if the second is still running', () =>
    survives('durable', (topology) => shortenFile(topology, 0, [1000, 0, 20_000])));

  it('prefers a replica if the file has no stamp left', () =>
    survives('durable', (topology) => shortenFile(topology, 0, [1000, 1000, 1000])));
});

it('does not take the promise of a new master, whose later reports are delayed, for a crash', () =>
  survives('durable', (topology) => {
    topology.world.checks.plannedSwitchover(0);
    topology.pod(0).run.switchover = { id: 'request', epoch: 1, to: 1, madeAt: topology.now };
    const deadline = topology.now + 2000;
    while (topology.logged('candidate-chosen to=redis-1') === 0 && topology.now < deadline) topology.run(0.05);
    topology.world.network.stall(1, 0, REPORTS, 800);
    topology.run(5000);
    expect([topology.master?.ordinal, topology.logged('server-exited')]).toEqual([1, 0]);
  }));

it.each(['async', 'cache'] as const)(
  '%s: a replaced master steps down instead of pointing the Sentinels back to itself',
  (profile) => {
    for (const seed of SEEDS) {
      const topology = SimulatedTopology.healthy(seed, { profile, severity: 'beyond' }, QUICK_SYNCS);
      // With the other agents stalled, the Sentinels perform the failover.
      for (const ordinal of [1, 2]) topology.starveAgent(ordinal, 15_000);
      topology.isolate(0, 20_000);
      topology.run(19_900);
      // The old master's agent then reaches a majority of the Sentinels, but cannot confirm the new master's role.
      const { network } = topology.world;
      const master = topology.server(1).role === 'master' ? 1 : 2;
      network.cut(0, master);
      topology.run(20_000);
      expect(topology.server(0).role).toBe('replica');
      network.heal(0, master);
      topology.becomesHealthy();
      expect([topology.failovers, topology.logged('wrong-master')], topology.lines.join('\n')).toEqual([1, 0]);
    }
  },
);
