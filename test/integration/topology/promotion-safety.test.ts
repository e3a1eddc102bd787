import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { untilLogged } from './support/agent.js';
import { ALL, fill, kept } from './support/data.js';
import { acknowledged, masterTerms } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { onVolume } from './support/volume.js';

it.for([['durable', Profile.DURABLE]] as const)(
  '%s turns SENTINEL FAILOVER into a switchover that loses no write, and denies REPLICAOF',
  { tags: 'quick' },
  async ([, profile]) => {
    const { rehearsal, master } = await healthyRehearsal({ profile });
    const writer = rehearsal.writer({ timeoutMs: 10_000 });
    await acknowledged(rehearsal, writer, 200);
    await expect(rehearsal.view.redis('cache-1', 'REPLICAOF', 'NO', 'ONE')).rejects.toThrow('NOPERM');
    // A Sentinel refuses until its next INFO poll has shown it a promotable replica.
    const isAccepted = async () =>
      (await rehearsal.view.sentinel('cache-2', 'SENTINEL', 'FAILOVER', 'mymaster')) === 'OK';
    await rehearsal.until(isAccepted, 'the Sentinel refuses the failover');
    const next = await rehearsal.masterOtherThan(master);
    expect(await rehearsal.healthy()).toBe(next);
    await acknowledged(rehearsal, writer, 200);
    expect(await writer.report()).toMatchObject({ lost: 0 });
    expect(masterTerms(writer.acks)).toEqual([master, next]);
  },
);

it('does not promote a lagging replica when the master crashes during the replacement of the other', {
  tags: 'long',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const writer = rehearsal.writer({ perSecond: 0, timeoutMs: 10_000 });
  await rehearsal.view.redis('cache-2', 'CONFIG', 'SET', 'masterauth', 'wrong');
  await rehearsal.view.redis('cache-2', 'CLIENT', 'KILL', 'TYPE', 'master');
  await acknowledged(rehearsal, writer, 200);
  await rehearsal.deletePod('cache-1');
  rehearsal.killServer(master);
  await acknowledged(rehearsal, writer, 100);
  rehearsal.start(['cache-1']);
  expect(await rehearsal.healthy()).toBe(master);
  expect(await writer.report()).toMatchObject({ lost: 0 });
});

it('restarts a running replica whose record is damaged, and keeps the master', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  await fill(rehearsal, master);
  await rehearsal.container('cache-1', 'agent').terminate(0);
  writeFileSync(onVolume(rehearsal, 'cache-1', 'epoch'), Buffer.alloc(512));
  rehearsal.container('cache-1', 'agent').start();
  await untilLogged(rehearsal, 'reason=record-lost', ['cache-1']);
  expect(await rehearsal.healthy()).toBe(master);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});

it('replaces the data of a replica that a client has made writable', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  await fill(rehearsal, master);
  await rehearsal.view.redis('cache-1', 'CONFIG', 'SET', 'replica-read-only', 'no');
  await untilLogged(rehearsal, 'reason=replica-was-writable', ['cache-1'], 20_000);
  await expect
    .poll(async () => Number((await rehearsal.view.info(master, 'stats')).sync_full), { timeout: 30_000 })
    .toBeGreaterThan(2);
  expect(await rehearsal.healthy()).toBe(master);
});
