import assert from 'node:assert/strict';
import type { Deployment } from './deployment.js';
import { within } from './environment.js';
import { record } from './figures.js';
import type { KubeObject } from './objects.js';

/**
 * The limit from `kubectl apply` to a ready and verified topology, in seconds, if the images are already on the nodes.
 */
export const START_LIMIT = within(25);

/**
 * Applies a topology, records its startup times, and checks them against the limit.
 * @param order objects to apply one by one, instead of all at once
 */
export async function startTimed(deployment: Deployment, how: string, order?: readonly KubeObject[]): Promise<void> {
  const began = Date.now();
  const seconds = () => (Date.now() - began) / 1000;
  if (order) for (const object of order) await deployment.apply([object]);
  else await deployment.apply();
  // Wait beyond the limit, so that a slow start is still measured.
  const [podsReady, verified] = await Promise.all([
    deployment.ready(120).then(seconds),
    deployment.verified(120).then(seconds),
  ]);
  record({ kind: 'start', topology: deployment.manifest.name, how, podsReady, verified, limit: START_LIMIT });
  const took = Math.max(podsReady, verified);
  assert.ok(took <= START_LIMIT, `the start took ${took} s, but the limit is ${START_LIMIT} s`);
}
