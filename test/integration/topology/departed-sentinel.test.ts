// @module-tag long
// In a scale-down, a replaced pod can discover a pod that is still shutting down.
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile, Sentinels } from '../../../src/index.js';
import { sentinelPeers } from '../../../src/redis/sentinel.js';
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

it('separate Sentinels restart one at a time, from the highest ordinal down', async () => {
  const { rehearsal, master } = await healthyRehearsal(
    { sentinels: Sentinels.separate({ count: 3 }) },
    { named: true },
  );
  const [first = '', second = ''] = rehearsal.sentinels;
  const restarts = () => rehearsal.sentinels.map((pod) => rehearsal.container(pod, 'sentinel').restarts);
  const agentStatus = async () => {
    const { addressOf, agentPort } = rehearsal.endpoints;
    return (await fetch(`http://${addressOf(first)}:${agentPort}/status`)).text();
  };

  // With the second agent stopped, the first agent's timer expires first.
  rehearsal.signalAgent(second, 'SIGSTOP');
  for (const pod of [first, second]) await announceDepartedSentinel(rehearsal, pod);
  await expect.poll(agentStatus, UNTIL_FORGOTTEN).toContain('waiting for the Sentinels with a higher ordinal');
  expect(restarts()).toEqual([0, 0, 0]);
  rehearsal.signalAgent(second, 'SIGCONT');
  await expect.poll(restarts, UNTIL_FORGOTTEN).toEqual([1, 1, 0]);
  expect(await rehearsal.healthy()).toBe(master);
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
