import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { PEER_PORT } from '../../../src/contract/ports.js';
import {
  ALL_PROFILES,
  expectOneFailover,
  itOnMachines,
  PERSISTENT_PROFILES,
  recovered,
  type Trial,
  untilCondition,
  untilReplaced,
} from './support.js';

/** Writes 400 kB a second, because each value repeats its key. WAIT would already slow the writers. */
const LARGE_WRITES = { keys: 'k'.repeat(5000), confirm: false, timeoutMs: 15_000 };

/** Limits the link to the two replicas to a third of the traffic of `LARGE_WRITES`. */
function narrowLink({ machines, master }: Trial, packets: 'all' | 'large') {
  return machines.slowLink(machines.network.linksOf(master, { packets }), { bytesPerSecond: (2 * 400_000) / 3 });
}

itOnMachines(
  "the deletion of the master's pod loses nothing behind a slow link",
  { profiles: PERSISTENT_PROFILES, always: 'durable on redis', writer: LARGE_WRITES },
  async (trial) => {
    const { machines, master, writer, profile } = trial;
    const restore = await narrowLink(trial, 'large');
    await sleep(30_000);
    if (profile === 'async') await untilCondition(trial, master, 'ReplicaLagging');
    expect(writer.lastError).toBe('none');
    await machines.replacePod(master);
    await restore();
    // In `async`, no replica catches up in time, so the topology waits for the same master.
    expect(profile === 'async' ? (await recovered(trial)).lost : await expectOneFailover(trial)).toBe(0);
  },
);

itOnMachines('lag is reported', { profiles: ['async', 'cache'], writer: LARGE_WRITES }, async (trial) => {
  const { machines, master, replicas } = trial;
  await machines.slowLink([{ from: replicas, container: 'redis', to: master }], { bytesPerSecond: 200_000 });
  await untilCondition(trial, master, 'ReplicaLagging');
});

itOnMachines(
  'a blocked port between the agents is reported, and fails the verification',
  { profiles: ALL_PROFILES, always: 'durable on redis' },
  async (trial) => {
    const { machines, master, rehearsal, profile } = trial;
    const needsAgents = profile === 'durable';
    expect(await rehearsal.verify()).toMatchObject({ code: 0 });
    machines.network.drop(...rehearsal.servers.map((to) => ({ to, port: PEER_PORT })));
    await untilCondition(trial, master, needsAgents ? 'FailoverImpossible' : 'AgentsUnreachable');
    const output = expect.stringContaining(needsAgents ? 'No failover is possible' : 'No switchover');
    expect(await rehearsal.verify()).toMatchObject({ code: 1, output });
    if (needsAgents) return;
    await rehearsal.crashPod(master);
    await untilReplaced(trial);
  },
);

itOnMachines(
  '10 % packet loss on one replica moves no master, and fails no write',
  { profiles: PERSISTENT_PROFILES },
  async (trial) => {
    const {
      machines: { network },
      master,
      replicas,
      writer,
    } = trial;
    const restore = network.drop(...network.linksOf(replicas[0], { percent: 10 }));
    await sleep(30_000);
    restore();
    expect(await recovered(trial)).toMatchObject({ masters: [master], lost: 0 });
    expect(writer.lastError).toBe('none');
  },
);
