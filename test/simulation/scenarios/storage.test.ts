// `npm test` runs these scenarios, because they check that an election relies only on state that is on disk.
// @module-tag quick
import { describe, expect, it } from 'vitest';
import { REPLICATION } from '../../../simulator/model/network.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

const QUICK_SYNCS = { copyMs: 200, loadMs: 100, rewriteMs: 100, writeEveryMs: 60, waitShare: 1 };

describe.each(['durable'] as const)('%s', (profile) => {
  function running(): SimulatedTopology {
    const topology = SimulatedTopology.healthy(1, { profile, severity: 'beyond' }, QUICK_SYNCS);
    topology.run(4000);
    return topology;
  }

  /** Makes an agent's writes of its record fail, while the rest of its disk works. */
  function failSaves(topology: SimulatedTopology, ordinal: number): void {
    const agent = topology.pod(ordinal).agent ?? expect.fail();
    agent.saveRecord = (_, done) => agent.timeout(100, () => done(false));
  }

  it('does not count a promise that could not be saved', () => {
    const topology = running();
    failSaves(topology, 2);
    topology.crash(0);
    topology.run(20_000);
    expect(topology.logged('election-started')).toBeGreaterThan(1);
    expect(topology.master).toBeUndefined();
  });

  it("chooses no master before the coordinator's own promise is on disk", () => {
    const topology = running();
    const choices = topology.logged('candidate-chosen', 'agent-0');
    failSaves(topology, 0);
    topology.kill(0);
    topology.run(5000);
    expect(topology.logged('reason=server-exited', 'agent-0')).toBeGreaterThan(0);
    expect(topology.logged('candidate-chosen', 'agent-0')).toBe(choices);
  });

  it.each(profile === 'durable' ? (['torn', 'shortened'] as const) : (['torn'] as const))(
    'waits for the master if the only current replica has a %s file',
    (repair) => {
      const topology = running();
      const { network, ledger } = topology.world;
      network.stall(0, 2, REPLICATION, 5500);
      topology.run(1000);
      const { dataset } = topology.server(2);
      expect(ledger.missing(dataset).confirmed.length).toBeGreaterThan(0);
      // `durable` waits two minutes for the last master in any case.
      const awayMs = profile === 'durable' ? 20_000 : 135_000;
      topology.crash(0, awayMs);
      for (const ordinal of [1, 2]) topology.crash(ordinal, 2000);
      topology.pod(1).volume.tear(dataset, repair);
      topology.run(awayMs - 1000);
      expect(topology.master).toBeUndefined();
      topology.becomesHealthy();
      expect([topology.lost.confirmed, topology.violations]).toEqual([0, []]);
    },
  );
});
