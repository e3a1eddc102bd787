// @module-tag long
import { expect, it } from 'vitest';
import { check } from '../../support/load/checker.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { workspace } from './examples/support.js';
import { within } from './support/environment.js';
import { Load } from './support/load.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';

/** The limit of the fault suite for a rolling update, in milliseconds. */
const MAX_PAUSE_MS = 1000;

it.for(['durable', 'async'])(
  'scaling to five servers and back is quiet, and each Job passes at once: %s',
  async (profile) => {
    const fileOf = (servers: number) =>
      `profile: ${profile}\nmemory: 256Mi\nservers: ${servers}\nspread: preferred\nverification: true\nauth: { secret: { name: cache-auth } }`;
    const { topology, shell } = await workspace(`scaling-${profile}`, fileOf(3));
    await topology.apply();
    await Promise.all([topology.verified(within(120)), topology.client.start()]);
    const pauses: number[] = [];
    for (const servers of [5, 3]) {
      const load = await Load.start(topology.client, `to-${servers}`, { writers: 2 });
      // Three servers have had their Job already. Argo CD and Flux would have pruned it.
      await shell.must('kubectl delete job -l app.kubernetes.io/component=verification');
      const began = Date.now();
      await topology.become(RenderedTopology.from(objectsOf(fileOf(servers)) as unknown as KubeObject[], 'scaling'));
      await topology.verified(within(300));
      const revisions = (await topology.pods()).map(({ metadata }) => metadata.labels?.['controller-revision-hash']);
      const updated = await shell.must("kubectl get statefulset cache -o jsonpath='{.status.updateRevision}'");
      expect(revisions, 'the pods when the Job passed').toEqual(Array(servers).fill(updated));
      const window = load.clock.there(`to ${servers}`, began, Date.now());
      const { acknowledged, lost, outages } = check(await load.stop(), [window]);
      pauses.push(Math.round(Math.max(...outages.map(({ ms }) => ms))));
      console.log(`${profile}, to ${servers}: ${lost.length} of ${acknowledged} lost, paused for ${pauses.at(-1)} ms`);
      expect(lost).toEqual([]);
    }
    expect(Math.max(...pauses)).toBeLessThan(within(MAX_PAUSE_MS));
  },
);
