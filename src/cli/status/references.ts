import type { PodSpec } from 'kubernetes-types/core/v1.js';
import type { InventoryEntry } from '../../contract/inventory.js';
import { containersOf, type KubeObject, type Workload } from '../shared/kubernetes.js';

/** An object that a pod needs, with the keys that the pod reads from it. */
export interface Reference extends InventoryEntry {
  readonly keys: readonly string[];
}

/** Returns the pod template of a StatefulSet, Deployment or CronJob, and undefined for other objects. */
export function templateOf({ spec }: KubeObject): Workload['spec']['template'] | undefined {
  type Holder = Partial<Pick<Workload['spec'], 'template'>>;
  const { template, jobTemplate } = (spec ?? {}) as Holder & { jobTemplate?: { spec: Holder } };
  const found = template ?? jobTemplate?.spec.template;
  return found?.spec?.containers ? found : undefined;
}

/** Returns the Secrets, ConfigMaps, PVCs and the ServiceAccount that a pod needs. */
export function referencesOf(pod: PodSpec | undefined): Reference[] {
  const volumes = pod?.volumes ?? [];
  const containers = containersOf(pod);
  const variables = containers.flatMap(({ env = [] }) => env.flatMap(({ valueFrom }) => valueFrom ?? []));
  const imports = containers.flatMap(({ envFrom = [] }) => envFrom);
  const projected = volumes.flatMap(({ projected }) => projected?.sources ?? []);
  return [
    ...required('Secret', [
      ...volumes.map(({ secret }) => secret && { ...secret, name: secret.secretName }),
      ...projected.map(({ secret }) => secret),
      ...variables.map(({ secretKeyRef }) => secretKeyRef),
      ...imports.map(({ secretRef }) => secretRef),
    ]),
    ...required('ConfigMap', [
      ...[...volumes, ...projected].map(({ configMap }) => configMap),
      ...variables.map(({ configMapKeyRef }) => configMapKeyRef),
      ...imports.map(({ configMapRef }) => configMapRef),
    ]),
    ...required(
      'PersistentVolumeClaim',
      volumes.map(({ persistentVolumeClaim }) => ({ name: persistentVolumeClaim?.claimName })),
    ),
    ...required('ServiceAccount', [{ name: pod?.serviceAccountName }]),
  ];
}

interface Source {
  readonly name?: string;
  readonly optional?: boolean;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
}

/**
 * Returns the objects in `sources` that the pod needs.
 *
 * A source with `items` counts as needed even if it is marked optional. Such a source holds passwords or certificates,
 * and is optional only so that the agent can start and report that they are missing.
 */
function required(kind: string, sources: readonly (Source | undefined)[]): Reference[] {
  return sources.flatMap(({ name, optional, key, items } = {}) => {
    if (name === undefined || (optional && !items)) return [];
    return [{ kind, name, keys: key === undefined ? (items ?? []).map((item) => item.key) : [key] }];
  });
}
