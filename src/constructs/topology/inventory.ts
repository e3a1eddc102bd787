import { ApiObject, Lazy } from 'cdk8s';
import type { Construct } from 'constructs';
import { formatInventory, INVENTORY_ANNOTATION } from '../../contract/inventory.js';

/**
 * Lists every object below `scope` in an annotation of `holder`. The list is made at synth time, so it includes objects
 * that are added later.
 *
 * Jobs are left out, because they may be deleted when they finish. Immutable ConfigMaps are left out too, because their
 * names change with every release. `cdkrs status` finds those ConfigMaps through the pod templates that mount them.
 */
export function addInventory(scope: Construct, holder: ApiObject): void {
  const isListed = (object: ApiObject) =>
    object.kind !== 'Job' &&
    object.metadata.namespace === holder.metadata.namespace &&
    !(object.kind === 'ConfigMap' && object.toJson().immutable);
  const produce = () =>
    formatInventory(
      scope.node
        .findAll()
        .filter((child) => ApiObject.isApiObject(child))
        .filter(isListed)
        .map(({ kind, apiGroup, name }) => ({ kind, group: apiGroup === 'core' ? undefined : apiGroup, name })),
    );
  holder.metadata.addAnnotation(INVENTORY_ANNOTATION, Lazy.any({ produce }));
}
