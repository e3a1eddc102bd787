import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { PEER_PORT } from '../../../src/contract/ports.js';
import { canDropPackets, RehearsalNetwork } from '../../support/rehearsal-network.js';
import { keysInKeptFiles } from '../restore/job-options.js';
import { promote, untilLogged } from './support/agent.js';
import { crashAll, moved } from './support/all-stopped.js';
import { ALL, fill, kept } from './support/data.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';
import { untilServed, valuesOf, writeTo } from './support/values.js';

it('restores all data after a full outage, even if a replica has lost its volume', { tags: 'quick' }, async () => {
  const { rehearsal } = await moved(Profile.DURABLE);
  await crashAll(rehearsal);
  rehearsal.start();
  // Any server can become master, because two copies prove that they have every write.
  const master = await rehearsal.healthy();
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
  await crashAll(rehearsal);
  const emptied = rehearsal.servers.find((pod) => pod !== master) as string;
  rehearsal.loseVolume(emptied);
  rehearsal.start();
  expect(await rehearsal.healthy()).not.toBe(emptied);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});

it.for([
  ['DURABLE', 'elects a replica'],
  ['ASYNC', 'waits for it'],
] as const)('if the last master returns late from a full outage, %s %s', { tags: 'long' }, async ([profile]) => {
  const { rehearsal, master } = await moved(Profile[profile]);
  const replicas = rehearsal.servers.filter((pod) => pod !== master);
  await crashAll(rehearsal);
  rehearsal.start(replicas);
  const heir = profile === 'DURABLE' ? await rehearsal.masterOtherThan(master) : undefined;
  if (!heir) await untilLogged(rehearsal, 'is not back', replicas);
  rehearsal.start([master]);
  expect(await rehearsal.healthy()).toBe(heir ?? master);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});

it('does not start the first server empty if it lost its volume in a full outage', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  expect(master).toBe('cache-0');
  await fill(rehearsal, master);
  // A manual promotion is refused while there is a master.
  expect((await promote(rehearsal, 'cache-1')).code).not.toBe(0);
  await crashAll(rehearsal);
  rehearsal.loseVolume(master);
  rehearsal.start();
  expect(await rehearsal.healthy()).not.toBe(master);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});

it('promotes an empty server only if no reachable server has data, and keeps the files of one that returns', {
  tags: 'long',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  await fill(rehearsal, master);
  const keys = await rehearsal.view.redis(master, 'DBSIZE');
  await crashAll(rehearsal);
  for (const pod of ['cache-0', 'cache-1']) rehearsal.loseVolume(pod);
  rehearsal.start();
  await untilLogged(rehearsal, 'Data has been lost', ['cache-0']);
  expect(await promote(rehearsal, 'cache-0')).toMatchObject({ code: 1 });
  expect(rehearsal.log('cache-0', 'agent')).toContain(
    'The data of server 2 cannot be replaced, because server 0 is empty',
  );

  await rehearsal.crashPod('cache-2');
  expect(await promote(rehearsal, 'cache-0')).toMatchObject({ code: 0 });
  await untilLogged(rehearsal, 'elected', ['cache-0']);
  rehearsal.start(['cache-2']);
  expect(await rehearsal.healthy()).toBe('cache-0');
  expect(await keysInKeptFiles(rehearsal, 'cache-2')).toBe(keys);
});

it('starts a cache at once if all of its servers have returned empty', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.CACHE });
  await fill(rehearsal, master);
  const processes = rehearsal.servers.map((pod) => rehearsal.container(pod, 'redis'));
  await Promise.all(processes.map((container) => container.kill()));
  for (const container of processes) container.start();
  // The wait for a missing server is 30 s.
  await rehearsal.masterOtherThan('', 10_000);
});

it.runIf(canDropPackets())(
  'waits for a missing pod if a stale master returns beside a new volume, and their agents connect late',
  { tags: 'long' },
  async () => {
    const rehearsal = await rehearsed({ profile: Profile.ASYNC });
    const network = new RehearsalNetwork(rehearsal);
    onTestFinished(() => network.close());
    rehearsal.start();
    const stale = await rehearsal.healthy();
    await fill(rehearsal, stale);
    await rehearsal.crashPod(stale);
    const current = await rehearsal.masterOtherThan(stale);
    const lost = rehearsal.servers.find((pod) => pod !== stale && pod !== current) as string;
    const writes = valuesOf('late', 1, 1000, 'first');
    await rehearsal.until(() => writeTo(rehearsal, current, writes).then(() => true), 'the new master refuses writes');
    await sleep(2500); // Wait for a stamp.
    await crashAll(rehearsal);
    rehearsal.loseVolume(lost);

    const connect = network.drop(...network.linksOf(stale, { port: PEER_PORT }));
    rehearsal.start([stale, lost]);
    await sleep(6000);
    connect();
    await expect(rehearsal.masterOtherThan(current, 12_000)).rejects.toThrow('no other server');
    await untilLogged(rehearsal, 'a volume is new', [stale, lost]);
    rehearsal.start([current]);
    await untilServed(rehearsal, await rehearsal.healthy(), writes);
  },
);
