import type { Deployment } from './deployment.js';
import { within } from './environment.js';
import { record } from './figures.js';
import type { KubeObject } from './objects.js';

/**
 * The limit from `kubectl apply` to a ready and verified topology, in seconds, if the images are already on the nodes.
 */
export const START_LIMIT = within(25);

export interface StartTimes {
  readonly podsReady: number;
  readonly verified: number;
}

/**
 * Applies a topology and records its startup times.
 * @param order objects to apply one by one, instead of all at once
 */
export async function startTimed(
  deployment: Deployment,
  how: string,
  order?: readonly KubeObject[],
): Promise<StartTimes> {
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
  return { podsReady, verified };
}
