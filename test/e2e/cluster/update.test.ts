// @module-tag long
import { expect, it } from 'vitest';
import { earlierReleases } from '../../support/earlier-releases.js';
import { check } from '../../support/load/checker.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { within } from './support/environment.js';
import { recordSeries } from './support/faults.js';
import { provideImages } from './support/images.js';
import { Load } from './support/load.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { START_LIMIT } from './support/start.js';

/**
 * The timeout for replacing three pods, in seconds. Each may switch over, and must be ready for 15 s before the next.
 */
const ROLLED_WITHIN = 300;
/** About 2,000 writes per second. */
const LOAD = { writers: 10, pause: 1 };

const present = RenderedTopology.of('production');
const releases = earlierReleases<KubeObject>('production').map((release, age) => ({ ...release, age }));

// Twice a rolling update takes four minutes. It is rehearsed each time, there and back, in test/integration/topology/upgrade.test.ts.
it.for(releases)(
  'an upgrade from $name and its rollback lose no write at 2,000 writes per second',
  async ({ name, objects, age }, { skip, onTestFinished }) => {
    skip(objects.length === 0, 'git does not know that release');
    const before = RenderedTopology.from(objects, `production of ${name}`);
    await provideImages(present.images);
    const cluster = await Deployment.create(before, `update-${age}`);
    onTestFinished(() => cluster.delete());
    await withDiagnostics([cluster], async () => {
      await cluster.apply();
      await cluster.ready(START_LIMIT);
      await cluster.client.start();
      await cluster.healthy(60);
      const load = await Load.start(cluster.client, 'update', LOAD);
      const become = async (what: string, manifest: RenderedTopology) => {
        const from = Date.now();
        await cluster.kubectl.run(['delete', 'job', '--all']);
        await cluster.become(manifest);
        const timeoutMs = ['rollout', 'status', `statefulset/${manifest.name}`, `--timeout=${ROLLED_WITHIN}s`];
        await cluster.kubectl.run(timeoutMs, { timeout: ROLLED_WITHIN * 1000 });
        await cluster.healthy(60);
        return load.clock.there(what, from, Date.now());
      };
      const windows = [await become('update', present), await become('way back', before)];
      const report = check(await load.stop(), windows);
      const { lost, outages } = report;
      const limit = within(300);
      await recordSeries(cluster, { name: `update from ${name}, and back` }, report, [lost.length], limit);
      expect(lost).toEqual([]);
      expect(Math.max(...outages.map(({ ms }) => ms))).toBeLessThanOrEqual(limit);
    });
  },
);
