import { expect } from 'vitest';
import {
  expectNoAlarm,
  expectOneFailover,
  itOnMachines,
  keepsWriting,
  PERSISTENT_PROFILES,
  untilCondition,
  untilReplaced,
} from './support.js';

itOnMachines(
  'a master whose disk is far slower than the others reports that, and switches over within a minute',
  { profiles: ['durable'], writer: { timeoutMs: 5000 } },
  async (trial) => {
    trial.machines.configure(trial.master, { fsyncDelayMs: 500 });
    await Promise.all([untilCondition(trial, trial.master, 'SlowDisk'), untilReplaced(trial, 60_000)]);
    await keepsWriting(trial, 5000);
    trial.machines.configure(trial.master, {});
    expect(await expectOneFailover(trial)).toBe(0);
  },
);

itOnMachines(
  '5 ms per fsync and 2 ms between the pods move no master and fail no write',
  { profiles: PERSISTENT_PROFILES },
  async (trial) => {
    const { machines, rehearsal } = trial;
    for (const pod of rehearsal.servers) machines.configure(pod, { fsyncDelayMs: 5 });
    const links = rehearsal.servers.flatMap((pod) => machines.network.linksOf(pod));
    await machines.slowLink(links, { delayMs: 2 });
    // A master that counted as slow would have moved within this time.
    await keepsWriting(trial, 60_000);
    await expectNoAlarm(trial);
  },
);
