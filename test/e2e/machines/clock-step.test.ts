import { expect } from 'vitest';
import {
  ALL_PROFILES,
  expectOneFailover,
  itOnMachines,
  keepsWriting,
  recovered,
  untilCondition,
  untilReplaced,
} from './support.js';

itOnMachines(
  'a replica whose clock has stepped back reports that, and does not delay a failover',
  { profiles: ALL_PROFILES, always: 'durable on redis' },
  async (trial) => {
    const { machines, master, replicas } = trial;
    machines.configure(replicas[0], { clockOffsetSeconds: -60 });
    await Promise.all([untilCondition(trial, replicas[0], 'ClockStepped'), keepsWriting(trial, 8000)]);
    await machines.cutPower([master], untilReplaced(trial));
    await expectOneFailover(trial);
  },
);

itOnMachines(
  'writes still reach the disks after all clocks have stepped back',
  { profiles: ['async'] },
  async (trial) => {
    const { machines, rehearsal } = trial;
    for (const pod of rehearsal.servers) machines.configure(pod, { clockOffsetSeconds: -60 });
    await keepsWriting(trial, 8000);
    // With `appendfsync everysec`, Redis guarantees only the writes that are two seconds old.
    const syncedUntil = performance.now() - 2000;
    await machines.cutPower(rehearsal.servers);
    const { lostWrites } = await recovered(trial);
    expect(lostWrites.filter(({ at }) => at < syncedUntil)).toHaveLength(0);
  },
);
