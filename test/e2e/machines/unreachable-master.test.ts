import { ALL_PROFILES, expectOneFailover, itOnMachines, keepsWriting, untilReplaced } from './support.js';

itOnMachines(
  'a master whose large packets to the other pods are dropped is replaced',
  // The writer also uses the key as the value, so each write needs a full-sized packet.
  { profiles: ALL_PROFILES, writer: { keys: 'k'.repeat(1000) } },
  async (trial) => {
    const { network } = trial.machines;
    const heal = network.drop(...network.linksOf(trial.master, { packets: 'large' }));
    await untilReplaced(trial);
    await keepsWriting(trial, 6000);
    heal();
    await expectOneFailover(trial);
  },
);

itOnMachines(
  'a master whose port is blocked is replaced, although its agent reports it as up',
  { profiles: ALL_PROFILES, always: 'durable on valkey' },
  async (trial) => {
    const { machines, rehearsal, master } = trial;
    const heal = machines.network.drop({ to: master, port: rehearsal.endpoints.serverPort });
    await untilReplaced(trial);
    await keepsWriting(trial, 6000);
    heal();
    await expectOneFailover(trial);
  },
);
