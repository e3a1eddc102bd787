import { onTestFinished } from 'vitest';
import { Deployment } from './deployment.js';
import { withDiagnostics } from './diagnostics.js';
import type { KubeObject } from './objects.js';
import { startTimed } from './start.js';
import { synthesized } from './synth.js';

/**
 * Deploys and verifies a fixture, and deletes it when the test finishes.
 * @param others objects to create first
 * @param change modifies each object of the manifest
 */
export async function startedFixture(
  name: string,
  others: readonly object[] = [],
  change = (object: KubeObject) => object,
): Promise<Deployment> {
  const manifest = (await synthesized(`${name}.yaml`)).with(change);
  const topology = await Deployment.create(manifest, name);
  onTestFinished(() => topology.delete());
  await withDiagnostics([topology], async () => {
    if (others.length > 0) await topology.kubectl.create(others as KubeObject[]);
    await startTimed(topology, 'in the order of the file');
  });
  return topology;
}
