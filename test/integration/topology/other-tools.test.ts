// @module-tag long

import { expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { replicaLogin } from '../../support/logins.js';
import { bareServer, SOON } from '../engines/support.js';
import { PROGRAMS, type Program } from '../mover/support/plain-server.js';
import { timesLogged } from './support/agent.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { evaluated } from './support/status.js';
import { startWithUsers } from './support/users.js';

it("status reports a client's users and settings, but not those of the agents", { timeout: 120_000 }, async () => {
  const { rehearsal, master: first } = await startWithUsers({
    profile: Profile.DURABLE,
    verification: { compareKeys: 100 },
  });
  const drift = async () =>
    JSON.stringify((await evaluated(rehearsal)).findings).match(/runtime changes: .*?\)\./g) ?? [];
  await rehearsal.replacePod(first);
  const master = await rehearsal.healthy();
  expect(await drift()).toEqual([]);

  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'notify-keyspace-events', 'Egx');
  await rehearsal.view.redis(master, 'ACL', 'SETUSER', 'v-token', 'on', '>private');
  rehearsal.signalAgent(master, 'SIGKILL');
  const both = /gxE.*set redisConfig\.notify-keyspace-events.*v-token.*set auth\.users/;
  await expect.poll(drift, { ...SOON, interval: 500 }).toEqual([expect.stringMatching(both)]);
  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'notify-keyspace-events', '');
  await rehearsal.view.redis(master, 'ACL', 'DELUSER', 'v-token');
  await expect.poll(drift, { ...SOON, interval: 500 }).toEqual([]);
  expect(await rehearsal.verify()).toMatchObject({ code: 0, output: expect.stringContaining('up to 100 keys') });
});

it('the Sentinels forget a foreign replica that has left', { timeout: 420_000 }, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const { endpoints, sentinels, view } = rehearsal;
  const foreign = await bareServer(PROGRAMS[0] as Program, '--replica-priority', '0');
  await foreign.ask('CONFIG', 'SET', ...Object.entries(replicaLogin(rehearsal)).flat());
  await foreign.ask('REPLICAOF', endpoints.addressOf(master), String(endpoints.serverPort));
  for (const pod of sentinels) await expect.poll(() => view.replicasSeenBy(pod), SOON).toHaveLength(3);
  await foreign.end();
  for (const pod of [...sentinels].reverse()) {
    await expect.poll(() => timesLogged(rehearsal, pod, 'stale-peer'), { timeout: 150_000, interval: 1000 }).toBe(1);
  }
  expect(await rehearsal.healthy()).toBe(master);
  expect(await rehearsal.verify()).toMatchObject({ code: 0 });
});
