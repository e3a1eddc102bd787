import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { REDIS_PORT } from '../../../src/contract/ports.js';
import { clientOf } from '../../integration/engines/support.js';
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

const MASTER_FSYNC_MS = 200;
const REPLICA_FSYNC_MS = 60;

itOnMachines(
  "a write that starts a rewrite gets its reply only after the master's slow fsync, and survives a power cut",
  {
    profiles: ['durable'],
    always: 'durable on redis',
    props: { redisConfig: { 'auto-aof-rewrite-min-size': '30kb', 'auto-aof-rewrite-percentage': 1, hz: 100 } },
  },
  async ({ machines, rehearsal, writer }) => {
    const { servers, view, endpoints } = rehearsal;
    await writer.stop();
    for (let cut = 0; cut < 4; cut++) {
      const master = await rehearsal.healthy();
      const relay = { host: endpoints.addressOf(master), port: REDIS_PORT, password: endpoints.password };
      const client = clientOf(relay);
      await client.ask('SET', 'admitted', '');
      for (const pod of servers)
        machines.configure(pod, {
          fsyncDelayMs: pod === master ? MASTER_FSYNC_MS : REPLICA_FSYNC_MS,
          delaysOnlyIncrements: true,
        });
      const isLeftToRelay = async () => String(await view.redis(master, 'CONFIG', 'GET', 'appendfsync')).endsWith('no');
      await rehearsal.until(isLeftToRelay, 'the server still fsyncs');
      const sentAt = performance.now();
      await client.ask('SET', `large-${cut}`, 'x'.repeat(40_000));
      const replyMs = performance.now() - sentAt;
      const outage = machines.cutPower(servers);
      for (const pod of servers) machines.configure(pod, {});
      await outage;
      expect.soft(replyMs).toBeGreaterThanOrEqual(MASTER_FSYNC_MS);
      expect.soft(await view.redis(await rehearsal.healthy(), 'STRLEN', `large-${cut}`)).toBe(40_000);
    }
  },
);
