import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { itOnMachines, recovered } from './support.js';

itOnMachines(
  'a power cut of all machines discards unsynced data, but no acknowledged write',
  { profiles: ['durable'], always: 'durable on redis' },
  async (trial) => {
    const { machines, rehearsal, master } = trial;
    const unsynced = join(machines.disk(master).folder, 'unsynced');
    await writeFile(unsynced, 'content');
    await machines.cutPower(rehearsal.servers);
    expect(await readFile(unsynced, { encoding: 'utf8', flag: 'a+' })).not.toBe('content');
    expect(await recovered(trial)).toMatchObject({ lost: 0 });
  },
);
