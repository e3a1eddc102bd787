import { INVENTORY_ANNOTATION, type InventoryEntry, parseInventory, referenceOf } from '../../contract/inventory.js';
import { Names } from '../../contract/names.js';
import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import { findObject, type KubeObject, type Pod } from '../shared/kubernetes.js';
import { referencesOf, templateOf } from './references.js';

/** The Kubernetes objects of a topology. */
export interface ObservedObjects {
  /** The kinds and names of the objects in the topology's manifests. */
  readonly inventory: readonly InventoryEntry[];
  /**
   * The objects that exist in the cluster. Covers the objects in `inventory`, and those that the pod templates refer
   * to.
   *
   * The values in Secrets and ConfigMaps are removed. A Secret key with an empty value counts as missing.
   */
  readonly found: readonly KubeObject[];
  /** The kinds that could not be read, each with kubectl's error. */
  readonly unreadable: Readonly<Record<string, string>>;
  /** All pods, including those of proxies and Jobs. */
  readonly pods: readonly Pod[];
}

/**
 * Fetches a topology's objects from the cluster, and the Secrets and other objects that its pods refer to.
 * @param listed the topology's pods and StatefulSets
 * @param planned objects that are about to be created, and are treated as if they existed
 */
export async function observeObjects(
  topology: string,
  listed: readonly KubeObject[],
  kubectl: Kubectl,
  options: RunOptions,
  planned: readonly KubeObject[] = [],
): Promise<ObservedObjects> {
  const sets = listed.filter(({ kind }) => kind === 'StatefulSet');
  const inventory = inventoryOf(new Names(topology), sets);
  const unreadable: Record<string, string> = {};
  const getByKind = async (entries: readonly InventoryEntry[]) => {
    const getKind = (kind: string) =>
      get(
        entries.filter((entry) => entry.kind === kind),
        kubectl,
        options,
      ).catch(({ message }: Error) => {
        // If a kind's CRD is not installed, its objects count as missing instead of unreadable.
        if (!message.includes("doesn't have a resource type")) unreadable[kind] = message;
        return [];
      });
    return (await Promise.all([...new Set(entries.map(({ kind }) => kind))].map(getKind))).flat();
  };
  // One forbidden or unknown kind fails the whole request, so fall back to one request per kind.
  const getAll = (entries: readonly InventoryEntry[]) => get(entries, kubectl, options).catch(() => getByKind(entries));
  const unseen = (entries: readonly InventoryEntry[], seen: readonly KubeObject[]) =>
    entries.filter((entry) => !findObject(seen, entry));
  const known = [...sets, ...planned];
  const deployed = [...known, ...(await getAll(unseen(inventory, known)))];
  const references = deployed.flatMap((object) => referencesOf(templateOf(object)?.spec));
  const found = [...deployed, ...(await getAll(unseen(references, deployed)))];
  return { inventory, found, unreadable, pods: listed.filter(({ kind }) => kind === 'Pod') as Pod[] };
}

/**
 * Returns the objects that a topology should have, as listed in an annotation on the servers' StatefulSet.
 *
 * If the StatefulSet is missing, the list is just that StatefulSet and its headless Service. If the Service turns out
 * to exist, the topology was deployed and its StatefulSet was deleted.
 */
function inventoryOf(names: Names, sets: readonly KubeObject[]): InventoryEntry[] {
  const servers = { kind: 'StatefulSet', group: 'apps', name: names.servers };
  const set = findObject(sets, servers);
  if (!set) return [servers, { kind: 'Service', name: names.serversHeadless }];
  return parseInventory(set.metadata.annotations?.[INVENTORY_ANNOTATION] ?? '');
}

async function get(entries: readonly InventoryEntry[], kubectl: Kubectl, options: RunOptions): Promise<KubeObject[]> {
  if (entries.length === 0) return [];
  const references = new Set(entries.map(referenceOf));
  const text = await kubectl.run(['get', '--ignore-not-found', '-o', 'json', ...references], options);
  const result = text.trim() === '' ? { items: [] } : JSON.parse(text);
  return ((result.items ?? [result]) as KubeObject[]).map(withoutValues);
}

/** Drops the values of Secrets and ConfigMaps, so that no value can be printed by accident. */
function withoutValues(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata, data, binaryData } = object;
  if (kind !== 'Secret' && kind !== 'ConfigMap') return object;
  const entries = Object.entries({ ...(data as object), ...(binaryData as object) });
  const keys = entries.filter(([, value]) => value !== '' || kind === 'ConfigMap').map(([key]) => [key, true]);
  return { apiVersion, kind, metadata: { name: metadata.name }, data: Object.fromEntries(keys) };
}
