/**
 * The annotation that lists all objects of a topology, so that `cdkrs status` can report a missing one. It is set on
 * the servers' StatefulSet.
 */
export const INVENTORY_ANNOTATION = 'cdk8s-redis-sentinel/objects';

/**
 * The annotation that lists a topology's current Jobs and immutable ConfigMaps, whose names end in a hash. It
 * distinguishes them from the leftovers of earlier revisions. It is set on the servers' StatefulSet.
 */
export const HASHED_INVENTORY_ANNOTATION = 'cdk8s-redis-sentinel/hashed-objects';

/**
 * The annotation with the version of the library that generated a topology's objects. It is set on the servers'
 * StatefulSet, outside the pod template, so a change restarts no pod.
 */
export const VERSION_ANNOTATION = 'cdk8s-redis-sentinel/library-version';

/** Matches the content hash at the end of an object's name. */
export const HASH_SUFFIX = /-[0-9a-f]{8}$/;

/** An object in the topology's namespace. */
export interface InventoryEntry {
  readonly kind: string;
  /** The API group. Undefined for the core group. */
  readonly group?: string;
  readonly name: string;
}

/** Formats an entry as a reference that `kubectl get` accepts, such as `Deployment.apps/cache-proxy`. */
export function referenceOf({ kind, group, name }: InventoryEntry): string {
  return `${kind}${group === undefined ? '' : `.${group}`}/${name}`;
}

export function formatInventory(entries: readonly InventoryEntry[]): string {
  return entries.map((entry) => `${referenceOf(entry)}\n`).join('');
}

/**
 * Parses the value of `INVENTORY_ANNOTATION`. Malformed lines are ignored, because entries become arguments of kubectl.
 */
export function parseInventory(text: string): InventoryEntry[] {
  const lines = text.matchAll(/^([A-Z][A-Za-z0-9]*)(?:\.([a-z0-9.-]+))?\/([a-z0-9][a-z0-9.-]*)$/gm);
  return [...lines].map(([, kind = '', group, name = '']) => ({ kind, group, name }));
}
