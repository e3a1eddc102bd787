// @module-tag long

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { check } from '../../support/load/checker.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { resultsFolder, root, within } from './support/environment.js';
import { nodeOf } from './support/faults.js';
import { Load } from './support/load.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { START_LIMIT } from './support/start.js';
import { statusOf } from './support/status.js';

/** How long the node stays cordoned after the update has begun. With the default grace period, a pod waits only 22 s. */
const CORDONED_MS = 35_000;
const ROLLOUT_SECONDS = 300;
const WARNING = /A\s+rolling\s+update\s+would\s+stop\s+cache-2\s+although\s+cache-1\s+is\s+not\s+ready/;

const topology = (memory: string) =>
  `profile: durable\nmemory: ${memory}\nspread: required\npod: { terminationGracePeriod: 10m }\nverification: true\n`;
const rendered = (text: string) => RenderedTopology.from(objectsOf(text) as unknown as KubeObject[], 'cache');

function diffWithCluster(text: string, namespace: string): string {
  const file = join(resultsFolder(), 'degraded-update.yaml');
  writeFileSync(file, `name: cache\n${text}`);
  const args = [join(root, 'build/main.js'), 'diff', file, '--cluster', '-n', namespace];
  return spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 60_000 }).stdout;
}

it('an update while a server cannot be scheduled is warned of, and waits for that server without an outage', async () => {
  const deployment = await Deployment.create(rendered(topology('256Mi')), 'degraded-update');
  onTestFinished(() => deployment.delete());
  await withDiagnostics([deployment], async () => {
    const { kubectl, client } = deployment;
    await deployment.apply();
    await deployment.ready(START_LIMIT);
    await client.start();
    await deployment.healthy(60);
    const load = await Load.start(client, 'degraded-update');
    const from = Date.now();

    const node = nodeOf(await deployment.pod('cache-1'));
    await kubectl.run(['cordon', node]);
    try {
      await kubectl.run(['delete', 'pod', 'cache-1'], { timeout: 60_000 });
      await expect.poll(() => statusOf('cache', kubectl).text, { timeout: 60_000 }).toMatch(WARNING);
      expect(diffWithCluster(topology('512Mi'), kubectl.namespace)).toMatch(WARNING);
      await deployment.become(rendered(topology('512Mi')));
      await sleep(CORDONED_MS);
      expect((await deployment.pod('cache-2')).metadata).toHaveProperty('deletionTimestamp');
    } finally {
      await kubectl.run(['uncordon', node]);
    }
    await kubectl.run(['rollout', 'status', 'statefulset/cache', `--timeout=${ROLLOUT_SECONDS}s`], {
      timeout: ROLLOUT_SECONDS * 1000,
    });
    await deployment.healthy(60);

    const update = load.clock.there('update', from, Date.now());
    const { lost, outages, acknowledged } = check(await load.stop(), [update]);
    console.log(JSON.stringify({ acknowledged, outages }));
    expect(lost).toEqual([]);
    // A master without a replica would refuse writes for several seconds.
    expect(outages[0]?.ms).toBeLessThanOrEqual(within(1000));
    for (const pod of ['cache-0', 'cache-1', 'cache-2'])
      expect(await kubectl.run(['logs', pod, '-c', 'redis']), pod).toContain('Successful partial resynchronization');
    // OldDataKept names each copy that may hold lost writes.
    await expect
      .poll(() => statusOf('cache', kubectl), { timeout: 60_000 })
      .toMatchObject({ code: 0, text: expect.not.stringMatching(/(replaced|uncompared)-/) });
  });
});
