import { ApiObject, Lazy } from 'cdk8s';
import type { Construct } from 'constructs';
import {
  formatInventory,
  HASH_SUFFIX,
  HASHED_INVENTORY_ANNOTATION,
  INVENTORY_ANNOTATION,
  type InventoryEntry,
} from '../../contract/inventory.js';

/**
 * Lists every object below `scope` in the annotations of `holder`. The lists are made at synth time, so they include
 * objects that are added later.
 *
 * Jobs and immutable ConfigMaps have a list of their own, because `cdkrs status` must not require them. A finished Job
 * may be deleted, and a ConfigMap is needed only if a pod template mounts it.
 * @param moved the ConfigMaps that have been moved to another chart
 */
export function addInventory(scope: Construct, holder: ApiObject, moved: readonly ApiObject[]): void {
  const isHashed = ({ kind, name }: ApiObject) => kind === 'Job' || (kind === 'ConfigMap' && HASH_SUFFIX.test(name));
  const entries = (hashed: boolean) =>
    [...scope.node.findAll().filter((child) => ApiObject.isApiObject(child)), ...moved]
      .filter((object) => object.metadata.namespace === holder.metadata.namespace && isHashed(object) === hashed)
      .map(({ kind, apiGroup, name }) => ({ kind, group: apiGroup === 'core' ? undefined : apiGroup, name }));
  // The order must depend neither on the chart that has a ConfigMap, nor on the hashes, which differ in a Helm template.
  const keyOf = ({ kind, name }: InventoryEntry) => `${kind}/${name.replace(HASH_SUFFIX, '')}`;
  const sorted = () =>
    entries(true).sort((one, other) => Number(keyOf(one) > keyOf(other)) - Number(keyOf(one) < keyOf(other)));
  holder.metadata.addAnnotation(INVENTORY_ANNOTATION, Lazy.any({ produce: () => formatInventory(entries(false)) }));
  holder.metadata.addAnnotation(HASHED_INVENTORY_ANNOTATION, Lazy.any({ produce: () => formatInventory(sorted()) }));
}
