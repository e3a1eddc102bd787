// @module-tag long

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { Deployment, PASSWORD } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { root } from './support/environment.js';
import { crash } from './support/faults.js';
import { NodeAgents } from './support/node-agents.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { START_LIMIT } from './support/start.js';
import { statusOf } from './support/status.js';

const [RETURNING, LOST, STALE] = ['cache-0', 'cache-1', 'cache-2'];
/** Long enough for the master's agent to write a position stamp. */
const STAMP_WAIT_MS = 2500;
const SOON = { timeout: 120_000, interval: 2000 };
const SET_ALL = "for i = 1, 1000 do redis.call('SET', 'key:' .. i, ARGV[1]) end";
const COUNT_CURRENT = `local count = 0
  for i = 1, 1000 do if redis.call('GET', 'key:' .. i) == 'current' then count = count + 1 end end
  return count`;

it('the only current copy is kept, reported and restorable if its pod returns after a recovery', async () => {
  const objects = objectsOf('{ name: cache, profile: async, memory: 256Mi }') as unknown as KubeObject[];
  const deployment = await Deployment.create(RenderedTopology.from(objects, 'cache'), 'returning-pod');
  onTestFinished(() => deployment.delete());
  const { kubectl, client } = deployment;
  const redis = (pod: string, ...command: string[]) =>
    kubectl.exec(pod, 'redis', ['redis-cli', '-e', '--no-auth-warning', '-a', PASSWORD, ...command]);
  const recover = (...options: string[]) => {
    const words = [join(root, 'build/main.js'), 'recover', 'cache', '-n', kubectl.namespace, '--yes', ...options];
    const { stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8', timeout: 180_000 });
    return stdout + stderr;
  };

  await withDiagnostics([deployment], async () => {
    await deployment.apply();
    await deployment.ready(START_LIMIT);
    await client.start();
    await deployment.healthy(60, RETURNING);
    const pods = await Promise.all([RETURNING, LOST, STALE].map((pod) => deployment.pod(pod)));
    const agents = new NodeAgents();

    await redis(RETURNING, 'EVAL', SET_ALL, '0', 'stale');
    await sleep(STAMP_WAIT_MS);
    await kubectl.run(['delete', 'statefulset', 'cache', '--cascade=orphan']);
    await crash(deployment, agents, pods.slice(2));
    await redis(RETURNING, 'EVAL', SET_ALL, '0', 'current');
    await sleep(STAMP_WAIT_MS);
    await crash(deployment, agents, pods.slice(0, 2));
    await kubectl.run(['delete', 'pvc', `data-${LOST}`], { timeout: 60_000 });
    const [servers] = deployment.manifest.ofKind('StatefulSet') as (KubeObject & { spec: object })[];
    const withoutFirst = { ...servers, spec: { ...servers?.spec, replicas: 2, ordinals: { start: 1 } } };
    await deployment.apply([withoutFirst as KubeObject]);

    const advice = /--use cache-2 --state \w+/;
    const follow = () => recover(...(advice.exec(recover())?.[0].split(' ') ?? ['--check']));
    await expect.poll(follow, SOON).toContain(`${STALE} was elected with 1000 keys`);
    await expect.poll(() => redis(STALE, 'SET', 'since', 'recovery').catch(String), SOON).toBe('OK\n');

    await deployment.apply();
    await deployment.healthy(180, STALE);
    expect(await redis(RETURNING, 'MGET', 'since', 'key:1')).toBe('recovery\nstale\n');
    const copy = /replaced-in-epoch-\d+/;
    await expect.poll(() => statusOf('cache', kubectl).text, SOON).toMatch(copy);
    const [name] = copy.exec(statusOf('cache', kubectl).text) ?? [];
    expect(recover('--restore', `${RETURNING}/${name}`)).toContain(`${RETURNING} was elected with 1000 keys`);
    await deployment.healthy(180, RETURNING);
    expect(await redis(STALE, 'EVAL_RO', COUNT_CURRENT, '0')).toBe('1000\n');
  });
});
