// @module-tag long
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { ask } from '../../../src/redis/connection.js';
import type { Outcome } from '../../../src/redis/outcome.js';
import { restarts, timesLogged } from './support/agent.js';
import { epochOf } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** A Lua script that runs for ARGV[1] seconds. */
const SPIN =
  "local began = redis.call('TIME') repeat local now = redis.call('TIME') until now[1] - began[1] >= tonumber(ARGV[1])";
const WRITES = `redis.call('SET', 'written', 'yes') ${SPIN} return 'done'`;

function run(rehearsal: Rehearsal, pod: string, script: string, seconds: number): Promise<Outcome> {
  const { endpoints } = rehearsal;
  const server = { host: endpoints.addressOf(pod), port: endpoints.redisPort };
  const login = { user: endpoints.user, password: endpoints.password };
  return ask({ ...server, ...login }, ['EVAL', script, '0', String(seconds)], 60_000);
}

it('neither kills nor fails over a durable master that runs a long script', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const epoch = await epochOf(rehearsal, master);
  const watchful = async () => {
    const views = await Promise.all(rehearsal.pods.map((pod) => rehearsal.view.sentinelView(pod)));
    return views.every(({ view }) => view?.downAfterMs === 3000);
  };
  // A Sentinel starts with a longer down-after.
  await rehearsal.until(watchful, 'a Sentinel stays patient after its start');
  // The script runs for longer than down-after, and Sentinel does not accept BUSY as a valid reply.
  expect(await run(rehearsal, master, WRITES, 6)).toEqual({ kind: 'reply', reply: 'done' });
  expect(timesLogged(rehearsal, master, 'busy downAfterMs=')).toBe(1);
  expect(await rehearsal.view.redis(master, 'GET', 'written')).toBe('yes');
  await rehearsal.until(watchful, 'a Sentinel goes on waiting after the script');

  // A script that has not written is stopped with SCRIPT KILL.
  const endless = await run(rehearsal, master, SPIN, 1000);
  expect(endless).toMatchObject({ kind: 'error', message: expect.stringContaining('SCRIPT KILL') });
  await sleep(2000);
  expect(await rehearsal.healthy()).toBe(master);
  expect(await epochOf(rehearsal, master)).toBe(epoch);
  for (const pod of rehearsal.servers) {
    expect(timesLogged(rehearsal, pod, 'server-killed')).toBe(0);
    expect(restarts(rehearsal, pod)).toBe(0);
  }
});

it.for([
  ['async', Profile.ASYNC],
  ['cache', Profile.CACHE],
] as const)("lets a replica's script run beyond down-after, and kills it after 10 s: %s", async ([, profile]) => {
  const { rehearsal, master } = await healthyRehearsal({ profile });
  const [one, other] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  await sleep(3000);
  expect(await run(rehearsal, one, `${SPIN} return 'done'`, 7)).toEqual({ kind: 'reply', reply: 'done' });
  const began = performance.now();
  expect(await run(rehearsal, other, SPIN, 1000)).toMatchObject({ message: expect.stringContaining('SCRIPT KILL') });
  expect(performance.now() - began).toBeGreaterThan(9500);
  expect(await rehearsal.healthy()).toBe(master);
  expect(rehearsal.servers.map((pod) => restarts(rehearsal, pod))).toEqual([0, 0, 0]);
});
