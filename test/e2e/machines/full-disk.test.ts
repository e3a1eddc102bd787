import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import {
  itOnMachines,
  keepsWriting,
  PERSISTENT_PROFILES,
  recovered,
  type Trial,
  untilInfo,
  untilWritesResume,
} from './support.js';

/** The free space, which is enough for appends but not for a copy of the data. */
const FREE_BYTES = 2 ** 20;

async function addData({ rehearsal, master, replicas }: Trial): Promise<void> {
  const { view } = rehearsal;
  await view.redis(master, 'SET', 'large', randomBytes(2 * FREE_BYTES).toString('base64'));
  for (const pod of replicas)
    await rehearsal.until(async () => Number(await view.redis(pod, 'EXISTS', 'large')) === 1, `${pod} lags`);
}

itOnMachines('a replica without room for a full sync backs off', { profiles: PERSISTENT_PROFILES }, async (trial) => {
  const { machines, rehearsal, master, replicas } = trial;
  const fullSyncs = async () => Number((await rehearsal.view.info(master, 'stats')).sync_full);
  await addData(trial);
  const free = await machines.disk(replicas[0]).fill(FREE_BYTES);
  rehearsal.killServer(replicas[0]);
  await keepsWriting(trial, 10_000);
  const before = await fullSyncs();
  // Without a back-off, the replica makes one attempt in each of these seconds.
  await keepsWriting(trial, 20_000);
  const attempts = (await fullSyncs()) - before;
  expect(attempts).toBeGreaterThan(0);
  expect(attempts).toBeLessThan(10);
  await free();
  expect(await recovered(trial)).toMatchObject({ masters: [master], lost: 0 });
});

itOnMachines(
  'the most up-to-date replica does not block an election if it has no room to rewrite its file',
  { profiles: ['durable'] },
  async (trial) => {
    const { machines, rehearsal, master, profile } = trial;
    const [full, behind] = trial.replicas;
    await addData(trial);
    await rehearsal.deletePod(full);
    // The agent deletes the snapshot after the start, which must not make room for the rewrite.
    const connect = machines.network.drop({ from: [full], container: 'redis', to: master });
    rehearsal.start([full]);
    await untilInfo(trial, full, { loading: '0', master_host: rehearsal.endpoints.addressOf(master) });
    const free = await machines.disk(full).fill(FREE_BYTES);
    connect();
    await untilInfo(trial, full, { master_link_status: 'up', aof_last_bgrewrite_status: 'err' });

    const heal = machines.network.drop({ from: [behind], container: 'redis', to: master });
    await sleep(200);
    rehearsal.killServer(master);
    await sleep(500);
    heal();
    await untilWritesResume(trial);

    await free();
    // Redis would wait a minute or more before it repeats the rewrite.
    rehearsal.killServer(full);
    const { masters, lost, lostConfirmed } = await recovered(trial);
    expect(masters).toBeOneOf([[master], [master, behind]]);
    expect(profile === 'durable' ? lost : lostConfirmed).toBe(0);
  },
);
