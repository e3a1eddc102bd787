// @module-tag long
// In a scale-down, a replaced pod can discover a pod that is still shutting down.
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/index.js';
import { sentinelPeers } from '../../../src/redis/sentinel.js';
import { bareServer, SOON } from '../engines/support.js';
import { PROGRAMS, type Program } from '../mover/support/plain-server.js';
import { timesLogged } from './support/agent.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** The pod that a scale-down to three servers replaces first. */
const POD = 'cache-2';
/** The agent of that pod needs up to 60 s, and that of the first pod needs at least 100 s. */
const UNTIL_FORGOTTEN = { timeout: 90_000, interval: 1000 };

/** Sends the last hello message of a Sentinel that no longer accepts connections. */
async function announceDepartedSentinel({ view }: Rehearsal): Promise<void> {
  const hello = `127.0.0.1,1,${'f'.repeat(40)},0,mymaster,127.0.0.1,1,0`;
  await view.sentinel(POD, 'PUBLISH', '__sentinel__:hello', hello);
  expect(sentinelPeers(await view.sentinel(POD, 'SENTINEL', 'SENTINELS', 'mymaster'))).toHaveLength(3);
}

it('a Sentinel forgets a Sentinel that has left', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  await announceDepartedSentinel(rehearsal);
  await expect.poll(() => timesLogged(rehearsal, POD, 'stale-peer'), UNTIL_FORGOTTEN).toBe(1);
  expect(await rehearsal.healthy()).toBe(master);
  expect(rehearsal.sentinels.map((pod) => rehearsal.container(pod, 'sentinel').restarts)).toEqual([0, 0, 1]);
});

it('a Sentinel that has left does not block the removal of its replica', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const { endpoints, view } = rehearsal;
  const replica = await bareServer(PROGRAMS[0] as Program, '--replica-priority', '0');
  await replica.ask('CONFIG', 'SET', 'masterauth', endpoints.password ?? '');
  await replica.ask('REPLICAOF', endpoints.addressOf(master), String(endpoints.redisPort));
  await expect.poll(() => view.replicasSeenBy(POD), SOON).toHaveLength(3);
  await announceDepartedSentinel(rehearsal);
  await replica.end();
  await expect.poll(() => view.replicasSeenBy(POD), UNTIL_FORGOTTEN).toHaveLength(2);
});
