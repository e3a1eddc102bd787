// Finds the objects that an apply would create or change, and those that the new manifests no longer contain.

import { amountOf } from '../../constructs/schema/quantities.js';
import { isMapping } from '../../constructs/schema/value-kind.js';
import { HASHED_INVENTORY_ANNOTATION, INVENTORY_ANNOTATION, parseInventory } from '../../contract/inventory.js';
import { isServerSet, type KubeObject, type Workload } from '../shared/kubernetes.js';
import { textOf } from './topology-manifest.js';

/** The added, changed and removed objects, such as `Service cache`. */
export type ObjectChanges = Readonly<Record<'new' | 'changed' | 'gone', readonly string[]>>;

export function byName(objects: readonly KubeObject[]): Map<string, KubeObject> {
  return new Map(objects.map((object) => [`${object.kind} ${object.metadata.name}`, object]));
}

/** Returns the PVCs that the pods of a StatefulSet mount. Kubernetes uses any existing PVC with such a name. */
export function volumesOf(object: KubeObject): KubeObject[] {
  const { replicas = 1, volumeClaimTemplates = [] } = (object as Partial<Workload>).spec ?? {};
  const { name, namespace } = object.metadata;
  return volumeClaimTemplates.flatMap((claim) =>
    Array.from({ length: replicas }, (_, ordinal) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: `${claim.metadata.name}-${name}-${ordinal}`, ...(namespace && { namespace }) },
    })),
  );
}

/** Compares two versions of the manifests. */
export function manifestChanges(before: readonly KubeObject[], after: readonly KubeObject[]): ObjectChanges {
  const [old, now] = [byName(before), byName(after)];
  return {
    new: [...now.keys()].filter((name) => !old.has(name)),
    changed: [...now]
      .filter(([name, object]) => old.has(name) && textOf(object) !== textOf(old.get(name)))
      .map(([name]) => name),
    gone: [...old.keys()].filter((name) => !now.has(name)),
  };
}

/**
 * Compares a topology's manifests with the cluster's objects.
 * @param isComplete whether every kind could be read. If not, an applied object that is absent does not count as new.
 */
export function clusterChanges(
  live: readonly KubeObject[],
  after: readonly KubeObject[],
  isComplete: boolean,
): ObjectChanges {
  const [old, now] = [byName(live), byName(after)];
  const [applied, planned] = [inventoryOf(live), inventoryOf(after)];
  // A finished Job may have been deleted. A Job's name ends in a hash of its content.
  const isJob = (name: string) => name.startsWith('Job ');
  const mayBeAbsent = (name: string) => applied.includes(name) && (isJob(name) || !isComplete);
  return {
    new: [...now.keys()].filter((name) => !old.has(name) && !mayBeAbsent(name)),
    changed: [...now]
      .filter(([name, object]) => old.has(name) && !isJob(name) && !isApplied(object, old.get(name) as KubeObject))
      .map(([name]) => name),
    gone: applied.filter((name) => !planned.includes(name)),
  };
}

export function inventoryOf(objects: readonly KubeObject[]): string[] {
  const annotations = objects.find(isServerSet)?.metadata.annotations ?? {};
  return [INVENTORY_ANNOTATION, HASHED_INVENTORY_ANNOTATION]
    .flatMap((key) => parseInventory(annotations[key] ?? ''))
    .map(({ kind, name }) => `${kind} ${name}`);
}

/** The labels and annotations that deployment tools add or overwrite. */
const TOOL_KEYS =
  /(argocd\.argoproj\.io|fluxcd\.io|helm\.sh|(kubectl|config)\.kubernetes\.io)\/|^app\.kubernetes\.io\/(instance|managed-by)$/;
const QUANTITY_KEYS = /^(cpu|memory|storage|ephemeral-storage|sizeLimit|divisor)$/;

/** Whether an apply of `manifest` would leave `live` as it is. The API server has added defaults to `live`. */
function isApplied(manifest: KubeObject, live: KubeObject): boolean {
  const { apiVersion: _, metadata, stringData = {}, ...fields } = manifest;
  const encoded = Object.entries(stringData as object).map(([key, text]) => [
    key,
    Buffer.from(text).toString('base64'),
  ]);
  const data = { ...(fields.data as object), ...Object.fromEntries(encoded) };
  // kubectl records empty annotations as applied, and then adds its own.
  const wanted = { ...fields, data, metadata: { labels: metadata.labels, annotations: metadata.annotations ?? {} } };
  const { labels, annotations } = live.metadata;
  const present = { ...live, apiVersion: undefined, metadata: { labels, annotations } };
  return contains(present, wanted) && !appliedFieldsOf(live).some((owned) => removes(owned, present, wanted));
}

/** Whether `live` has every value of `wanted`. The API server omits empty values, and reformats quantities. */
function contains(live: unknown, wanted: unknown, key = ''): boolean {
  if (wanted === undefined || wanted === null || TOOL_KEYS.test(key)) return true;
  if (Array.isArray(wanted)) {
    const items = Array.isArray(live) ? live : [];
    return items.length === wanted.length && wanted.every((item, i) => contains(items[i], item));
  }
  if (isMapping(wanted)) {
    return Object.entries(wanted).every(([name, value]) =>
      contains(isMapping(live) ? live[name] : undefined, value, name),
    );
  }
  if (live === undefined) return !wanted;
  return (
    live === wanted || (QUANTITY_KEYS.test(key) && amountOf(live) !== undefined && amountOf(live) === amountOf(wanted))
  );
}

/** Whether `live` has a field that was applied earlier (it is in `owned`), and that `wanted` lacks. */
function removes(owned: unknown, live: unknown, wanted: unknown): boolean {
  if (Array.isArray(live) && Array.isArray(wanted)) {
    return live.some((item, i) => removes(Array.isArray(owned) ? owned[i] : managedItem(owned, item), item, wanted[i]));
  }
  if (!isMapping(owned) || !isMapping(live)) return false;
  return Object.entries(live).some(([key, value]) => {
    const inner = owned[key] ?? owned[`f:${key}`];
    if (inner === undefined || value === undefined || TOOL_KEYS.test(key)) return false;
    // Flux adds this default to each port before it applies an object.
    if (key === 'protocol' && value === 'TCP') return false;
    const next = isMapping(wanted) ? wanted[key] : undefined;
    // A mapping without listed fields, such as a nodeSelector, is owned as a whole.
    if (next === undefined && (!isMapping(value) || JSON.stringify(inner) === '{}')) return textOf(value) !== '{}';
    return removes(inner, value, next ?? {});
  });
}

/** Finds a list item in `managedFields`, where its key is such as `k:{"name":"redis"}`. */
function managedItem(owned: unknown, item: unknown): unknown {
  const entries = isMapping(owned) ? Object.entries(owned) : [];
  return entries.find(([key]) => key.startsWith('k:') && contains(item, JSON.parse(key.slice(2))))?.[1];
}

/** The optional fields of our objects for which the API server has no default. */
const WITHOUT_DEFAULT = {
  timeZone: true,
  loadBalancerSourceRanges: true,
  ingress: true,
  egress: true,
};

/** Returns the fields that an apply removes if the manifest lacks them. Helm 3 records none in the object. */
function appliedFieldsOf({ metadata, data }: KubeObject): unknown[] {
  const lastApplied = metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'];
  const managed = (metadata.managedFields ?? []).filter(
    ({ operation, subresource }) => operation === 'Apply' && !subresource,
  );
  // Other managers, such as a policy engine, own fields that an apply keeps.
  const isOurs = ({ fieldsV1 }: (typeof managed)[number]) =>
    JSON.stringify(fieldsV1 ?? {}).includes('"f:app.kubernetes.io/name"');
  const records = [
    ...(lastApplied ? [JSON.parse(lastApplied)] : []),
    ...managed.filter(isOurs).map(({ fieldsV1 }) => fieldsV1),
  ];
  return records.length > 0 ? records : [{ data, spec: WITHOUT_DEFAULT }];
}
