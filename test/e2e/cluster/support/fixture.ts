import { onTestFinished } from 'vitest';
import { Deployment } from './deployment.js';
import { investigated } from './diagnostics.js';
import type { KubeObject } from './objects.js';
import { startTimed } from './start.js';
import { synthesised } from './synth.js';

/**
 * The topology of test/e2e/cluster/fixtures, changed by `change`, in a namespace of its own where the objects `others` come
 * first: verified, and healthy. It goes with the test.
 */
export async function startedFixture(
  name: string,
  others: readonly object[] = [],
  change = (object: KubeObject) => object,
): Promise<Deployment> {
  const manifest = (await synthesised(`${name}.yaml`)).with(change);
  const topology = await Deployment.create(manifest, name);
  onTestFinished(() => topology.delete());
  await investigated([topology], async () => {
    if (others.length > 0) await topology.kubectl.create(others as KubeObject[]);
    await startTimed(topology, 'in the order of the file');
  });
  return topology;
}
