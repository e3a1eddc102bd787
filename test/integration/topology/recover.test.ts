// @module-tag long

import { appendFileSync, copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { promote, untilLogged } from './support/agent.js';
import { crashAll } from './support/all-stopped.js';
import { commandFor } from './support/command.js';
import { addKeys, keysOnServers, rewrite } from './support/data.js';
import { inAgent } from './support/in-agent.js';
import { untilStored } from './support/receiving.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { repeatDuringTest } from './support/repeat.js';
import { untilServed, valuesOf, writeTo } from './support/values.js';
import { appendOnlyFile, cut, damageLastWrites, keptFolders, onVolume, untilOnDisk } from './support/volume.js';
import { type VolumeState, VolumeStates } from './support/volume-states.js';

const TIMEOUT = { timeout: 240_000 };

async function stopped(profile: Profile, states: readonly VolumeState[]) {
  const volumes = await VolumeStates.create({ profile });
  const { rehearsal } = volumes;
  const { run } = commandFor(rehearsal);
  await volumes.set(states);
  return { rehearsal, recover: (...options: string[]) => run(['recover', 'cache', ...options]) };
}

it('prefers a damaged copy to an intact one that lacks more, and deletes a kept copy', TIMEOUT, async () => {
  const { rehearsal, recover } = await stopped(Profile.ASYNC, ['damaged', 'damaged', 'stale']);
  rehearsal.start();
  await untilLogged(rehearsal, 'servers 0 and 1 cannot be read');
  const { stdout, stderr } = await recover('--yes');
  expect(stdout, stderr).toMatch(/^cache-2 +stopped +1000 .* later writes of cache-[01] \(/m);
  const keys = Number(/elected with (\d+) keys, as announced/.exec(stdout)?.[1]);
  expect(keys, stdout + stderr).toBeGreaterThanOrEqual(1968);
  await rehearsal.healthy();
  expect(await keysOnServers(rehearsal)).toEqual([keys, keys, keys]);

  await untilLogged(rehearsal, 'files-kept', ['cache-2']);
  const refused = await recover('--delete', 'cache-2/appendonlydir', '--yes');
  expect(refused.status).toBe(64);
  const [copy = ''] = /cache-2\/replaced-\S+/.exec(refused.stdout) ?? [];
  expect(await recover('--delete', copy, '--yes')).toMatchObject({ status: 0 });
  expect(keptFolders(rehearsal)).toEqual([]);
});

it('refuses a lone stale pod, advises waiting, and ranks a torn file above a stale one', TIMEOUT, async () => {
  const { rehearsal, recover } = await stopped(Profile.DURABLE, ['current', 'stale', 'torn']);
  rehearsal.start(['cache-1']);
  await untilLogged(rehearsal, '1 of 3 Sentinels reply', ['cache-1']);
  expect(await promote(rehearsal, 'cache-1')).toMatchObject({ code: 1 });
  expect(rehearsal.log('cache-1', 'agent')).toContain('a promotion needs a majority');
  const overrideIn = (text: string) => /--use \S+ --state \w+/.exec(text)?.[0].split(' ') ?? [];
  const early = overrideIn((await recover('--check')).stdout);

  rehearsal.start(['cache-2']);
  await untilLogged(rehearsal, 'no reachable server provably', ['cache-2']);
  const { status, stderr } = await recover(...early, '--yes');
  expect([status, stderr]).toEqual([1, expect.stringMatching(/the state is no longer.*Wait for cache-0/s)]);
  expect(await recover(...overrideIn(stderr), '--yes')).toMatchObject({
    stdout: expect.stringContaining('cache-2 was elected with 2000 keys, as announced'),
  });
});

it.each([
  ['async', { profile: Profile.ASYNC }, 'cache-0'],
  ['durable', { profile: Profile.DURABLE }, 'cache-2'],
  [
    'snapshots',
    { profile: Profile.ASYNC, persistence: Persistence.of({ snapshots: { save: ['3600 1'] } }) },
    'cache-1',
  ],
])(
  'restores a kept copy under a running master, and then the data that it replaced: %s',
  TIMEOUT,
  async (_, props, pod) => {
    const { rehearsal, master } = await healthyRehearsal(props);
    const recover = (...options: string[]) => commandFor(rehearsal).run(['recover', 'cache', ...options]);
    const keepDump = async (name: string) => {
      await rehearsal.view.redis(pod, 'SAVE');
      copyFileSync(onVolume(rehearsal, pod, 'redis/dump.rdb'), onVolume(rehearsal, pod, 'redis', name));
      return `${pod}/${name}`;
    };
    const restore = async (copy: string, keys: number) => {
      const { stdout, stderr } = await recover('--restore', copy, '--yes');
      expect(stdout, stderr + rehearsal.tails()).toContain(`${pod} was elected with ${keys} keys, as announced`);
      await rehearsal.healthy();
      expect(await keysOnServers(rehearsal)).toEqual([keys, keys, keys]);
    };
    const empty = await keepDump('replaced-empty.rdb');
    await addKeys(rehearsal, master, 'old', 100, rehearsal.servers);
    const old = await keepDump('replaced-old.rdb');
    await addKeys(rehearsal, master, 'new', 50, rehearsal.servers);
    expect(await recover('--restore', empty, '--yes')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('is empty'),
    });
    await restore(old, 100);
    await restore(new RegExp(`${pod}/replaced-in-epoch-\\d+`).exec((await recover('--check')).stdout)?.[0] ?? '', 150);
    await crashAll(rehearsal);
    rehearsal.start();
    await rehearsal.healthy();
    expect(await keysOnServers(rehearsal)).toEqual([150, 150, 150]);
  },
);

it('restores a kept copy on a replica whose agent started while the other Sentinels were down', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const pod = rehearsal.servers.find((one) => one !== master) ?? '';
  const others = rehearsal.servers.filter((one) => one !== pod).map((one) => rehearsal.container(one, 'sentinel'));
  await addKeys(rehearsal, master, 'old', 100, rehearsal.servers);
  await rehearsal.view.redis(pod, 'SAVE');
  copyFileSync(onVolume(rehearsal, pod, 'redis/dump.rdb'), onVolume(rehearsal, pod, 'redis/replaced-old.rdb'));
  await Promise.all([...others, rehearsal.container(pod, 'agent')].map((container) => container.terminate(0)));
  rehearsal.container(pod, 'agent').start();
  await rehearsal.until(() => rehearsal.ready(pod), 'the agent does not start');
  // The agent stops polling the other Sentinels once its server has been a healthy replica for a moment.
  await sleep(3000);
  for (const sentinel of others) sentinel.start();
  await rehearsal.healthy();

  const restore = ['recover', 'cache', '--restore', `${pod}/replaced-old.rdb`, '--yes'];
  const { stdout, stderr } = await commandFor(rehearsal).run(restore);
  expect(stdout, stderr).toContain(`${pod} was elected with 100 keys`);
});

it('refuses a restore at once if the master runs without a majority of the Sentinels', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const pod = rehearsal.servers.find((one) => one !== master) ?? '';
  await addKeys(rehearsal, master, 'old', 100, rehearsal.servers);
  await rehearsal.view.redis(pod, 'SAVE');
  copyFileSync(onVolume(rehearsal, pod, 'redis/dump.rdb'), onVolume(rehearsal, pod, 'redis/replaced-old.rdb'));
  await addKeys(rehearsal, master, 'new', 50, rehearsal.servers);
  const others = rehearsal.servers.filter((one) => one !== pod).map((one) => rehearsal.container(one, 'sentinel'));
  await Promise.all(others.map((sentinel) => sentinel.terminate(0)));

  const restore = ['recover', 'cache', '--restore', `${pod}/replaced-old.rdb`, '--yes'];
  expect(await commandFor(rehearsal).run(restore)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('only 1 of 3 Sentinels reply'),
  });
  expect(await keysOnServers(rehearsal)).toEqual([150, 150, 150]);
});

it('admits a new volume while another pod is missing', TIMEOUT, async () => {
  const { rehearsal } = await healthyRehearsal({ profile: Profile.DURABLE });
  const { run } = commandFor(rehearsal);
  for (const pod of ['cache-1', 'cache-2']) await rehearsal.crashPod(pod);
  rehearsal.loseVolume('cache-1');
  rehearsal.start(['cache-1']);
  const isWaiting = async () =>
    JSON.stringify(await inAgent(rehearsal, 'cache-1', 'status')).includes('It is waiting for server 2');
  await rehearsal.until(isWaiting, 'cache-1 does not wait');
  expect(await run(['recover', 'cache', '--admit', 'cache-1', '--yes'])).toMatchObject({ status: 0 });
  await rehearsal.until(() => rehearsal.ready('cache-1'), 'cache-1 does not sync');
});

it('recommends the only copy with keys if all files have lost their stamps', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.ASYNC });
  await addKeys(rehearsal, master, 'old', 100, rehearsal.servers);
  await sleep(1000); // Wait until the replicas have written their first files.
  await addKeys(rehearsal, master, 'recent', 50, rehearsal.servers);
  await rewrite(rehearsal, 'cache-2');
  await addKeys(rehearsal, master, 'last', 10, rehearsal.servers);
  await sleep(2500); // Wait until the checksums cover the last write.
  await crashAll(rehearsal);
  for (const pod of rehearsal.servers) cut(appendOnlyFile(rehearsal, pod, 'incr'), () => 10);
  rehearsal.start();
  await untilLogged(rehearsal, 'have lost their ends');
  const { stdout, stderr } = await commandFor(rehearsal).run(['recover', 'cache', '--yes']);
  expect(stdout, stderr).toContain('cache-2 was elected with 150 keys, as announced');
  // The files were last changed by their repair, which is no write.
  expect(stdout).toMatch(/^cache-2 +\w+ +150 +- +lost its end/m);
});

it('prefers a damaged copy with the last updates to an intact one with more keys', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const { servers } = rehearsal;
  const counters = (round: number) => valuesOf('counter', 1, 1000, `round ${round}`);
  await untilStored(rehearsal, 0);
  await writeTo(rehearsal, master, { ...valuesOf('constant', 1, 1000, 'first'), ...counters(0) }, servers);
  await sleep(2500); // Wait for a stamp.
  await rehearsal.crashPod('cache-2');
  for (let round = 1; round <= 20; round++) await writeTo(rehearsal, master, counters(round));
  await sleep(2500); // Wait for a stamp.
  await crashAll(rehearsal);
  rehearsal.loseVolume('cache-0');
  damageLastWrites(appendOnlyFile(rehearsal, 'cache-1', 'incr'), 'round 0');
  rehearsal.start();
  await untilLogged(rehearsal, 'server 1 cannot be read');
  const { stdout, stderr } = await commandFor(rehearsal).run(['recover', 'cache', '--yes']);
  expect(await rehearsal.healthy(), stdout + stderr).toBe('cache-1');
  expect(stdout).toMatch(/^cache-1 .* the parts below \(about [34](\.\d)? KiB\)$/m);
  expect(stdout).toMatch(/^cache-2 .* later writes of cache-1 \(about 2\.\d MiB\)$/m);
  await untilServed(rehearsal, 'cache-2', counters(20));
});

it('shows that the replicas of an idle master lack nothing', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  // Like the Sentinels' messages, these raise the offset without changing the data.
  repeatDuringTest(() => rehearsal.view.redis(master, 'PUBLISH', 'channel', 'text').then(() => sleep(50)));
  for (const _ of [1, 2, 3, 4, 5]) {
    const { stdout } = await commandFor(rehearsal).run(['recover', 'cache', '--check']);
    expect(stdout.match(/^cache-\d .* -$/gm), stdout).toHaveLength(3);
  }
});

it('refuses a restore if its server becomes the master while the copy is being prepared', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const { view, folder } = rehearsal;
  const [pod = '', other = ''] = rehearsal.servers.filter((one) => one !== master);
  const { run } = commandFor(rehearsal);
  const flag = join(folder, 'staging');
  const preload = join(import.meta.dirname, 'support/slow-staging.cjs');
  appendFileSync(join(folder, `${pod}.agent.env`), `NODE_OPTIONS=--require ${preload}\0STAGING_FLAG=${flag}\0`);
  await addKeys(rehearsal, master, 'old', 100, rehearsal.servers);
  await view.redis(pod, 'SAVE');
  copyFileSync(onVolume(rehearsal, pod, 'redis/dump.rdb'), onVolume(rehearsal, pod, 'redis/replaced-old.rdb'));
  await view.redis(master, 'SET', 'old:1', 'changed');

  const restore = run(['recover', 'cache', '--restore', `${pod}/replaced-old.rdb`, '--yes']);
  await rehearsal.until(async () => existsSync(flag), 'the restore does not start');
  await rehearsal.container(other, 'redis').terminate(0);
  await rehearsal.deletePod(master);
  expect(await rehearsal.masterOtherThan(master)).toBe(pod);
  rmSync(flag);
  const { stdout, stderr } = await restore;
  expect(await view.redis(pod, 'GET', 'old:1')).toBe('changed');
  expect(stderr, stdout).toContain('Nothing was done, because a master was elected');
});

it.each([
  ['async', Profile.ASYNC],
  ['durable', Profile.DURABLE],
])('restores the snapshot of a planned stop if every AOF is damaged afterwards: %s', TIMEOUT, async (_, profile) => {
  const { rehearsal, master } = await healthyRehearsal({ profile });
  const recover = (...options: string[]) => commandFor(rehearsal).run(['recover', 'cache', ...options]);
  // A replica saves no snapshot if it stops right after its first sync.
  await untilOnDisk(rehearsal);
  await rehearsal.view.redis(master, 'EVAL', "for i = 1, 1000 do redis.call('SET', i, i) end", '0');
  await expect.poll(() => keysOnServers(rehearsal), { timeout: 30_000 }).toEqual([1000, 1000, 1000]);
  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  await rehearsal.deletePod(replica);
  await crashAll(rehearsal);
  for (const pod of rehearsal.servers) {
    const file = appendOnlyFile(rehearsal, pod, 'incr');
    writeFileSync(file, readFileSync(file).fill(0xee, 2000, 3000));
  }
  rehearsal.start();
  await untilLogged(rehearsal, 'cannot be read');
  const copy = `${replica}/replaced-last-snapshot`;
  await expect.poll(async () => (await recover('--check')).stdout, { timeout: 30_000 }).toContain(copy);
  const { status, stdout, stderr } = await recover('--restore', copy, '--yes');
  expect(status, stdout + stderr).toBe(0);
  await rehearsal.healthy();
  expect(await keysOnServers(rehearsal)).toEqual([1000, 1000, 1000]);
});
