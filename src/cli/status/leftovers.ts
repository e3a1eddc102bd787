import {
  HASH_SUFFIX,
  HASHED_INVENTORY_ANNOTATION,
  INVENTORY_ANNOTATION,
  parseInventory,
} from '../../contract/inventory.js';
import { RUN_LABEL } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { isForbidden, type Kubectl, type KubectlProps, type RunOptions } from '../shared/kubectl.js';
import { findObject, type KubeObject, kubectlName } from '../shared/kubernetes.js';
import { withTargetFlags } from '../shared/suggested.js';
import type { Finding } from './evaluation.js';

/** The kinds that are searched for leftovers. Kubernetes' `view` role may list all of them. */
const KINDS =
  'statefulsets,configmaps,jobs,services,deployments,cronjobs,networkpolicies,poddisruptionbudgets,serviceaccounts,persistentvolumeclaims';

/**
 * Returns the objects that earlier manifests of a topology created, and that the applied manifests no longer contain.
 * The servers' StatefulSet lists the current objects. If `objects` has no such list, no object counts as a leftover.
 */
export function leftoversIn(topology: string, objects: readonly KubeObject[]): KubeObject[] {
  const names = new Names(topology);
  const { annotations = {} } = findObject(objects, { kind: 'StatefulSet', name: names.servers })?.metadata ?? {};
  const lists = [annotations[INVENTORY_ANNOTATION], annotations[HASHED_INVENTORY_ANNOTATION]];
  if (!lists.every(Boolean)) return [];
  const current = parseInventory(lists.join('\n'));
  const isCurrent = (kind: string, name: string) => current.some((one) => one.kind === kind && one.name === name);
  return objects.filter(({ kind, metadata: { name, labels = {}, ownerReferences, deletionTimestamp } }) => {
    if (ownerReferences?.length || deletionTimestamp) return false;
    // Each pod has a Service of the same name, even while the topology is stopped.
    if (kind === 'PersistentVolumeClaim')
      return /^data-.*-\d+$/.test(name) && !isCurrent('Service', name.slice('data-'.length));
    const isFromCommand = RUN_LABEL in labels;
    // An overlay that patches a Job also renames it, so such a Job is not in the list.
    const isRenamed = kind === 'Job' && !HASH_SUFFIX.test(name);
    return name.startsWith(topology) && !isFromCommand && !isRenamed && !isCurrent(kind, name);
  });
}

/** Whether `prune` may delete this leftover. It deletes no object that serves traffic or holds data. */
export function isPrunable({ kind, metadata, immutable }: KubeObject): boolean {
  return (kind === 'Job' || (kind === 'ConfigMap' && immutable === true)) && HASH_SUFFIX.test(metadata.name);
}

/** The leftovers of a topology, or the reason why they could not be listed. */
export type ObservedLeftovers = readonly KubeObject[] | { readonly error: string };

/** Lists a topology's leftovers in the cluster. Finds none if the user may not list their kinds. */
export function observeLeftovers(topology: string, kubectl: Kubectl, options: RunOptions): Promise<ObservedLeftovers> {
  return kubectl.listTopology(KINDS, topology, options).then(
    (objects) => leftoversIn(topology, objects),
    ({ message }: Error) => (isForbidden(message) ? [] : { error: message }),
  );
}

export function leftoverFindings(topology: string, target: KubectlProps, seen: ObservedLeftovers = []): Finding[] {
  if ('error' in seen) {
    const message = `Leftover objects could not be listed: ${seen.error}`;
    return [{ kind: 'warning', message, fix: 'Run this command again with a longer --timeout.' }];
  }
  const isVolume = ({ kind }: KubeObject) => kind === 'PersistentVolumeClaim';
  const finding = (objects: readonly KubeObject[], what: string, fix: (names: string) => string): Finding[] => {
    const names = objects.map(kubectlName);
    return names.length > 0
      ? [{ kind: 'warning', message: `${what}: ${names.join(', ')}.`, fix: fix(names.join(' ')) }]
      : [];
  };
  const others = seen.filter((object) => !isPrunable(object) && !isVolume(object));
  return [
    ...finding(others, 'Left over from removed features', (names) => `kubectl delete ${names}`),
    ...finding(
      seen.filter(isVolume),
      'Left over from removed pods',
      (names) => `If you no longer need their data, run kubectl delete ${names}`,
    ),
    ...finding(seen.filter(isPrunable), 'Left over from earlier revisions', () =>
      withTargetFlags(target, `cdk8s-redis-sentinel prune ${topology}`),
    ),
  ];
}
