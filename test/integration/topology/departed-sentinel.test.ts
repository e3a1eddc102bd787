// @module-tag long
// In a scale-down, a replaced pod can discover a pod that is still shutting down.

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile, Sentinels } from '../../../src/index.js';
import { sentinelPeers } from '../../../src/redis/sentinel.js';
import { replicaLogin } from '../../support/logins.js';
import { bareServer, SOON } from '../engines/support.js';
import { PROGRAMS, type Program } from '../mover/support/plain-server.js';
import { timesLogged } from './support/agent.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** The pod that a scale-down to three servers replaces first. */
const POD = 'cache-2';
/** An agent needs up to 60 s once it is its turn. */
const UNTIL_FORGOTTEN = { timeout: 90_000, interval: 1000 };

/** Sends the last hello message of a Sentinel that no longer accepts connections. */
async function announceDepartedSentinel({ view }: Rehearsal, pod = POD): Promise<void> {
  const hello = `127.0.0.1,1,${'f'.repeat(40)},0,mymaster,127.0.0.1,1,0`;
  await view.sentinel(pod, 'PUBLISH', '__sentinel__:hello', hello);
  expect(sentinelPeers(await view.sentinel(pod, 'SENTINEL', 'SENTINELS', 'mymaster'))).toHaveLength(3);
}

it('a Sentinel forgets a Sentinel that has left', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  await announceDepartedSentinel(rehearsal);
  await expect.poll(() => timesLogged(rehearsal, POD, 'stale-peer'), UNTIL_FORGOTTEN).toBe(1);
  expect(await rehearsal.healthy()).toBe(master);
  expect(rehearsal.sentinels.map((pod) => rehearsal.container(pod, 'sentinel').restarts)).toEqual([0, 0, 1]);
  expect(timesLogged(rehearsal, POD, 'new-password-accepted')).toBe(0);
});

it('separate Sentinels restart one at a time', async () => {
  const { rehearsal, master } = await healthyRehearsal(
    { profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) },
    { named: true },
  );
  const pods = rehearsal.sentinels.slice(0, 2);
  const kills = () => pods.reduce((sum, pod) => sum + timesLogged(rehearsal, pod, 'stale-peer'), 0);
  // A restart can take only 0.2 s, so both could fit between two polls.
  const containers = pods.map((pod) => rehearsal.container(pod, 'sentinel'));
  for (const container of containers) container.hold();
  for (const pod of pods) await announceDepartedSentinel(rehearsal, pod);
  await expect.poll(kills, UNTIL_FORGOTTEN).toBe(1);
  const first = pods.find((pod) => timesLogged(rehearsal, pod, 'stale-peer') > 0) ?? '';
  await sleep(10_000); // The kubelet's first back-off.
  for (const container of containers) container.release();
  const peersOfFirst = async () =>
    sentinelPeers(await rehearsal.view.sentinel(first, 'SENTINEL', 'SENTINELS', 'mymaster'));
  await expect.poll(peersOfFirst, SOON).toHaveLength(2);
  expect(kills()).toBe(1);
  await expect.poll(kills, UNTIL_FORGOTTEN).toBe(2);
  expect(await rehearsal.healthy()).toBe(master);
});

it('a Sentinel that has left does not block the removal of its replica', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const { endpoints, view } = rehearsal;
  const replica = await bareServer(PROGRAMS[0] as Program, '--replica-priority', '0');
  await replica.ask('CONFIG', 'SET', ...Object.entries(replicaLogin(rehearsal)).flat());
  await replica.ask('REPLICAOF', endpoints.addressOf(master), String(endpoints.serverPort));
  await expect.poll(() => view.replicasSeenBy(POD), SOON).toHaveLength(3);
  await announceDepartedSentinel(rehearsal);
  await replica.end();
  await expect.poll(() => view.replicasSeenBy(POD), UNTIL_FORGOTTEN).toHaveLength(2);
});
