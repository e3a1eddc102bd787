import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { masterTerms } from '../../integration/topology/support/master-terms.js';
import {
  expectOneFailover,
  itOnMachines,
  keepsWriting,
  PERSISTENT_PROFILES,
  recovered,
  untilCondition,
  untilReplaced,
} from './support.js';

itOnMachines(
  'a master whose volume fails is replaced once, and does not take its role back',
  { profiles: PERSISTENT_PROFILES, always: 'async on redis' },
  async (trial) => {
    const { machines, rehearsal, master } = trial;
    await machines.disk(master).fail();
    await untilReplaced(trial);
    // This outlasts the 5 s after which a master corrects the Sentinels, and the 8 s after which they demote a server.
    await keepsWriting(trial, 14_000);
    expect(masterTerms(trial.writer.acks)).toHaveLength(2);
    await untilCondition(trial, master, 'DiskFailed');
    await machines.restartAfter(master, () =>
      rehearsal.crashPod(master).then(() => machines.disk(master).powerCycle()),
    );
    await expectOneFailover(trial);
  },
);

itOnMachines('a master whose disk stalls is replaced', { profiles: ['durable'] }, async (trial) => {
  const replaced = untilReplaced(trial);
  await trial.machines.disk(trial.master).stall(replaced);
  await expectOneFailover(trial);
});

itOnMachines(
  'no server is killed or replaced if all disks stall',
  { profiles: PERSISTENT_PROFILES, always: 'durable on valkey' },
  async (trial) => {
    const { machines, rehearsal, master } = trial;
    await Promise.all(rehearsal.servers.map((pod) => machines.disk(pod).stall(sleep(3000))));
    await keepsWriting(trial, 4000);
    expect(await recovered(trial)).toMatchObject({ masters: [master], lost: 0 });
    expect(rehearsal.servers.map((pod) => rehearsal.container(pod, 'redis').restarts)).toEqual([0, 0, 0]);
  },
);
