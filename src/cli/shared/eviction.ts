import type { Kubectl } from './kubectl.js';
import type { KubeObject } from './kubernetes.js';

/**
 * Evicts a pod, but not a later pod of the same name. Unlike a deletion, this respects the PodDisruptionBudget if a
 * drain or a second command is running.
 */
export async function evictPod({ name, namespace, uid }: KubeObject['metadata'], kubectl: Kubectl): Promise<void> {
  const eviction = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name },
    deleteOptions: { preconditions: { uid } },
  };
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/eviction`;
  await kubectl.request('create', path, { stdin: JSON.stringify(eviction) });
}
