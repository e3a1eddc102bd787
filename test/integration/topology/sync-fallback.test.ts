// @module-tag long
import { expect, it } from 'vitest';
import { Engine, Profile } from '../../../src/index.js';
import { SOON } from '../engines/support.js';
import { addKeys } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';

// Regression test: after an unexpected reply to PSYNC, a replica synced with SYNC. It then counted its offset from zero.
it.for([
  ['ASYNC', 'redis'],
  ['DURABLE', 'redis'],
  ['DURABLE', 'valkey'],
] as const)("a replica has its master's offset after a failed PSYNC: %s on %s", async ([profile, engine]) => {
  const { rehearsal, master } = await healthyRehearsal({ engine: Engine[engine](), profile: Profile[profile] });
  const { view, servers } = rehearsal;
  const replica = servers.find((pod) => pod !== master) ?? '';
  // The offset must be too high for a replica to reach it with the agent's own writes.
  await addKeys(rehearsal, master, 'key', 2000, servers);
  const users = ((await view.redis(master, 'ACL', 'USERS')) as string[]).filter((name) => name.startsWith('replica:'));
  const setRule = (rule: string) => Promise.all(users.map((user) => view.redis(master, 'ACL', 'SETUSER', user, rule)));
  const offsetOf = async (pod: string) => Number((await view.info(pod)).master_repl_offset);

  await setRule('-psync');
  await view.redis(replica, 'CLIENT', 'KILL', 'TYPE', 'master');
  await expect.poll(() => rehearsal.log(replica, 'redis'), SOON).toMatch(/NOPERM.*\n.*Retrying with SYNC/);
  await setRule('+psync');

  await expect.poll(async () => (await view.info(replica)).master_link_status, SOON).toBe('up');
  const offset = await offsetOf(master);
  await expect.poll(() => offsetOf(replica), SOON).toBeGreaterThanOrEqual(offset);
});
