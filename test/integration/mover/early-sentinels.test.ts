import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { Profile, Sentinels } from '../../../src/index.js';
import { Link } from './support/link.js';
import { acceptsWrites, podOf, RunningMover, receivingTopology, SOON, server } from './support/migration.js';

const DOWN_AFTER_MS = 3000;
/** Sentinel considers a master down that has been a replica for down-after plus two INFO periods. This is longer. */
const LONG_PREPARATION_MS = 10_000;

async function scene(props: RedisSentinelProps = {}) {
  const [source, rehearsal] = await Promise.all([server(), receivingTopology(props)]);
  await source.ask('SET', 'key', 'copied');
  const link = await Link.to(source);
  const migration = await new RunningMover(rehearsal, link).until('following');
  return { source, rehearsal, link, migration };
}

async function runningSentinels({ endpoints, view }: Rehearsal) {
  const replies = await Promise.all(endpoints.sentinels.map((pod) => view.sentinelView(pod)));
  return replies.flatMap((reply) => reply.view ?? []);
}

const sentinelLogs = (rehearsal: Rehearsal) =>
  rehearsal.endpoints.sentinels.map((pod) => rehearsal.log(pod, 'sentinel'));

async function expectCutoverAfterSentinels(props: RedisSentinelProps): Promise<void> {
  const { rehearsal, link, migration } = await scene(props);
  let started: string[] = [];
  link.onCommand(/PAUSE\r\n\$4/, () => {
    started = sentinelLogs(rehearsal).filter((log) => log.includes('+monitor'));
  });
  await migration.cutOver();
  expect(started.length).toBeGreaterThanOrEqual(2);
  expect(await rehearsal.view.redis(await rehearsal.healthy(), 'GET', 'key')).toBe('copied');
  const downAfters = async () => (await runningSentinels(rehearsal)).map(({ downAfterMs }) => downAfterMs);
  await expect.poll(downAfters, SOON).toEqual([DOWN_AFTER_MS, DOWN_AFTER_MS, DOWN_AFTER_MS]);
}

test('a majority of the Sentinels runs before a cutover pauses writes', () => expectCutoverAfterSentinels({}));

test.for([
  ['the durable profile', { profile: Profile.DURABLE }],
  ['separate Sentinels', { profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) }],
] as const)('the Sentinels also start early with %s', { tags: 'long' }, ([, props]) =>
  expectCutoverAfterSentinels(props),
);

test('a long preparation causes no failover, before or after the promotion', { tags: 'long' }, async () => {
  const { rehearsal, migration } = await scene();
  // The cutover waits for the stopped Sentinels, while the first one monitors the read-only head.
  const stalled = ['cache-1', 'cache-2'].flatMap((pod) => rehearsal.container(pod, 'sentinel').processes);
  for (const { pid } of stalled) process.kill(pid, 'SIGSTOP');
  const cutover = migration.cutOver();
  await expect.poll(() => runningSentinels(rehearsal), SOON).toHaveLength(1);
  await sleep(LONG_PREPARATION_MS);
  expect(migration.events.map(({ event }) => event)).not.toContain('writes-paused');
  for (const { pid } of stalled) process.kill(pid, 'SIGCONT');
  await cutover;

  await expect.poll(async () => (await runningSentinels(rehearsal))[0]?.downAfterMs, SOON).toBe(DOWN_AFTER_MS);
  expect(await rehearsal.healthy()).toBe('cache-0');
  expect(sentinelLogs(rehearsal).join()).not.toMatch(/\+sdown master/);
});

test('an aborted cutover stops the Sentinels, and restarts no container', async () => {
  const { source, rehearsal, link, migration } = await scene();
  const cut = link.cutAt(/PAUSE\r\n\$4/, false).then(() => link.heal());
  await expect(migration.cutOver()).rejects.toThrow();
  await cut;
  expect(sentinelLogs(rehearsal).join()).toContain('+monitor');
  await expect.poll(() => runningSentinels(rehearsal), SOON).toEqual([]);
  expect([await acceptsWrites(source), await acceptsWrites(podOf(rehearsal))]).toEqual([true, false]);

  await migration.until('following');
  await migration.cutOver();
  await rehearsal.healthy();
  expect(rehearsal.servers.map((pod) => rehearsal.container(pod, 'sentinel').restarts)).toEqual([0, 0, 0]);
});
