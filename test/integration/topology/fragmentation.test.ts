import { basename, delimiter, dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Size } from 'cdk8s';
import { describe, expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { DEFRAGMENTATION_SINCE } from '../../../src/contract/engine/directives.js';
import { Engine, type EngineKind } from '../../../src/contract/engine/engine.js';
import { isAtLeast } from '../../../src/contract/versions/version.js';
import { canEnforceLimits } from '../../support/cgroups.js';
import { GROWTHS, growValues, localClient } from '../../support/growing-values.js';
import { limitOf, versionOf } from '../../support/old-engines.js';
import { forceSentinelFailover } from '../../support/sentinel-failover.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { untilEvaluated } from './support/status.js';

const CACHE = { profile: Profile.CACHE, memory: Size.mebibytes(256) };

/** The servers on the PATH and those in `ENGINES`, except for versions that are too old. */
const SERVERS = ['redis-server', 'valkey-server', ...(process.env.ENGINES ?? '').split(delimiter)]
  .filter(Boolean)
  .flatMap((name) => {
    const kind = basename(name).replace('-server', '') as EngineKind;
    const version = versionOf(name);
    if (version === undefined || limitOf(kind, version)) return [];
    return { name, engine: Engine[kind](), searchPath: name.includes('/') ? dirname(name) : undefined };
  });

const restartsOf = (rehearsal: Rehearsal) => rehearsal.servers.map((pod) => rehearsal.container(pod, 'redis').restarts);
const settingOf = async ({ view }: Rehearsal, pod: string, name: string) =>
  ((await view.redis(pod, 'CONFIG', 'GET', name)) as string[])[1];
const maxmemoryOf = async (rehearsal: Rehearsal, pod: string) => Number(await settingOf(rehearsal, pod, 'maxmemory'));

/** Runs a Lua statement for each `key` of a set of values with this size, at up to 30 MB a second. */
async function forEachKey({ view }: Rehearsal, pod: string, bytes: number, megabytes: number, statement: string) {
  for (let batch = 0; batch < megabytes; batch++) {
    const locals = `local key, value = '${bytes}:${batch}:' .. i, string.rep('x', ${bytes})`;
    const script = `for i = 1, ${1e6 / bytes} do ${locals} ${statement} end`;
    await Promise.all([view.redis(pod, 'EVAL', script, '0'), sleep(30)]);
  }
}

describe.each(SERVERS)('$name', ({ engine, searchPath }) => {
  it('defragments after each start, unless its version or its build cannot', async () => {
    const { rehearsal, master } = await healthyRehearsal({ ...CACHE, engine }, { searchPath });
    const replica = rehearsal.servers.find((pod) => pod !== master) ?? '';
    const isSafe = isAtLeast(rehearsal.version, DEFRAGMENTATION_SINCE[engine.kind]);
    const refusal = isSafe ? /defragmentation-off.*Jemalloc/ : /defragmentation-off.*can crash/;
    const isSettled = async () =>
      refusal.test(rehearsal.log(replica, 'agent')) ||
      (isSafe && (await settingOf(rehearsal, replica, 'activedefrag')) === 'yes');
    await rehearsal.until(isSettled, 'the agent has not decided');
    rehearsal.killServer(replica);
    await rehearsal.until(() => restartsOf(rehearsal).includes(1), 'the server has not exited');
    await rehearsal.until(isSettled, 'the agent has not decided again');
    await untilEvaluated(rehearsal, ({ findings }) => findings.length === 0);
  });

  it.skipIf(!canEnforceLimits()).each(GROWTHS)(
    'survives in a full cache whose values grow $factor times (hot keys: $hasHotKeys)',
    { tags: 'long' },
    async (growth) => {
      const { rehearsal, master } = await healthyRehearsal({ ...CACHE, engine }, { searchPath, enforceLimits: true });
      await growValues(localClient(rehearsal, master), growth);
      await rehearsal.healthy();
      expect(restartsOf(rehearsal)).toEqual([0, 0, 0]);
      expect(Number((await rehearsal.view.info(master, 'memory')).used_memory)).toBeGreaterThan(25e6);
    },
  );
});

it.each<[string, RedisSentinelProps]>([
  ['cannot defragment', { redisConfig: { activedefrag: false } }],
  ['may defragment', { engine: SERVERS.at(-1)?.engine }],
  ['evicts only keys with a TTL', { maxmemoryPolicy: 'volatile-lru', redisConfig: { activedefrag: false } }],
  ['is durable', { profile: Profile.DURABLE, redisConfig: { activedefrag: false } }],
])('a store that %s accepts larger values after half of its keys were deleted', { tags: 'long' }, async (_, props) => {
  const searchPath = props.engine && SERVERS.at(-1)?.searchPath;
  const { rehearsal, master } = await healthyRehearsal({ memory: Size.mebibytes(256), ...props }, { searchPath });
  const normal = await maxmemoryOf(rehearsal, master);
  await forEachKey(rehearsal, master, 1000, 135, "redis.call('SET', key, value)");
  await forEachKey(rehearsal, master, 1000, 135, "if i % 2 == 0 then redis.call('DEL', key) end");
  await forEachKey(rehearsal, master, 3000, 80, "redis.call('SET', key, value)");
  expect(await maxmemoryOf(rehearsal, master)).toBe(normal);
  expect(rehearsal.log(master, 'agent')).not.toContain('maxmemory-lowered');
});

/** Starts a cache that cannot defragment, and fragments its memory until the agent has lowered `maxmemory`. */
async function fragmentedCache() {
  const props: RedisSentinelProps = {
    ...CACHE,
    memory: Size.mebibytes(128),
    // LRU would evict the oldest values together. That frees their pages, and the agent then restores maxmemory.
    maxmemoryPolicy: 'allkeys-random',
    redisConfig: { activedefrag: false },
  };
  const { rehearsal, master } = await healthyRehearsal(props, { enforceLimits: canEnforceLimits() });
  const normal = await maxmemoryOf(rehearsal, master);
  // Each round leaves a tenth of its values, which keep their pages in use.
  for (const bytes of [200, 300, 400, 500, 700, 1200]) {
    await forEachKey(rehearsal, master, bytes, 30, "redis.pcall('SET', key, value)");
    if ((await maxmemoryOf(rehearsal, master)) < normal) break;
    await forEachKey(rehearsal, master, bytes, 30, "if i % 10 > 0 then redis.call('DEL', key) end");
  }
  expect(await maxmemoryOf(rehearsal, master)).toBeLessThan(normal);
  const untilRestored = () =>
    rehearsal.until(async () => (await maxmemoryOf(rehearsal, master)) === normal, 'maxmemory is still lower');
  return { rehearsal, master, untilRestored };
}

it('a cache that cannot defragment has a lower maxmemory until the memory is free again', async () => {
  const { rehearsal, master, untilRestored } = await fragmentedCache();
  const { findings } = await untilEvaluated(rehearsal, ({ findings }) =>
    findings.some(({ message }) => message.includes('has lowered maxmemory')),
  );
  expect(findings.map(({ condition }) => condition)).not.toContain('ConfigurationDrift');

  rehearsal.signalAgent(master, 'SIGKILL');
  await rehearsal.view.redis(master, 'FLUSHALL');
  await untilRestored();
  expect(await settingOf(rehearsal, master, 'activedefrag')).toBe('no');
  expect(restartsOf(rehearsal)).toEqual([0, 0, 0]);
});

it('a cache gets its normal maxmemory back if a client turns eviction off', { tags: 'long' }, async () => {
  const { rehearsal, master } = await fragmentedCache();
  const restorations = () => rehearsal.log(master, 'agent').split('maxmemory-restored').length;
  const before = restorations();
  // The agent also restores the policy, and then lowers maxmemory again.
  await rehearsal.until(async () => {
    await rehearsal.view.redis(master, 'CONFIG', 'SET', 'maxmemory-policy', 'noeviction');
    return restorations() > before;
  }, 'maxmemory is still lower');
});

it('a master gets its normal maxmemory back when it becomes a replica', { tags: 'long' }, async () => {
  const { rehearsal, master, untilRestored } = await fragmentedCache();
  await forceSentinelFailover(rehearsal, master);
  await rehearsal.until(async () => (await rehearsal.healthy()) !== master, 'the master has not changed');
  await untilRestored();
  expect(await rehearsal.view.redis(await rehearsal.healthy(), 'SET', 'key', 'value')).toBe('OK');
});
