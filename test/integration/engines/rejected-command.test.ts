// @module-tag long

import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Persistence, Profile, type RedisSentinelProps } from '../../../src/index.js';
import { asAdmin } from '../../support/logins.js';
import { startSites } from '../bridge/sites.js';
import { healthyRehearsal, objectsOf } from '../topology/support/rehearsed.js';
import { clientOf, SOON } from './support.js';

/** A server with this setting lacks a command, like an older version or a server without a module. */
const WITHOUT_APPEND = { redisConfig: { 'rename-command': 'APPEND ""' } };
const APPEND = ['APPEND', 'log', 'written'];
const IN_SCRIPT = ['EVAL', "redis.call('INCR', 'count') return redis.call('APPEND', 'log', 'written')", '0'];

async function expectWrite({ view }: Rehearsal, pod: string): Promise<void> {
  await expect.poll(() => view.redis(pod, 'GET', 'log'), SOON).toBe('written');
}

it.for<[string, RedisSentinelProps, string[]]>([
  ['durable', { profile: Profile.DURABLE }, APPEND],
  ['cache', { profile: Profile.CACHE }, IN_SCRIPT],
  ['snapshots', { profile: Profile.ASYNC, persistence: Persistence.of({ snapshots: { save: ['900 1'] } }) }, APPEND],
])(
  'a replica that rejects a command restarts once, and gets the write in a full sync: %s',
  { timeout: 120_000 },
  async ([, props, command]) => {
    const { rehearsal, master } = await healthyRehearsal(props);
    const replica = rehearsal.servers.find((pod) => pod !== master) as string;
    rehearsal.apply(objectsOf({ ...props, ...WITHOUT_APPEND }));
    await rehearsal.replacePod(replica);
    await rehearsal.healthy();
    await rehearsal.view.redis(master, ...command);
    await expectWrite(rehearsal, replica);
    expect(await rehearsal.healthy()).toBe(master);
    expect(rehearsal.container(replica, 'redis').restarts).toBe(1);
  },
);

it('the head of a standby exits at a command that fails, and then gets the write', { timeout: 180_000 }, async () => {
  const [east, { rehearsal }] = await startSites();
  for (const pod of rehearsal.servers) {
    await expect.poll(() => rehearsal.view.redis(pod, 'GET', 'first'), SOON).toBe('value');
  }
  // A value of another type makes the command fail on the head, as a missing module would.
  const head = rehearsal.servers[0] as string;
  const client = clientOf(asAdmin(rehearsal, head));
  const setReadOnly = (value: string) => client.ask('CONFIG', 'SET', 'replica-read-only', value);
  await Promise.all([setReadOnly('no'), client.ask('RPUSH', 'log', 'wrong'), setReadOnly('yes')]);
  await east.onMaster(...APPEND);
  for (const pod of rehearsal.servers) await expectWrite(rehearsal, pod);
  expect(rehearsal.container(head, 'redis').restarts).toBe(1);
});
