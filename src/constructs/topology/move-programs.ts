import { ApiObject, type Chart } from 'cdk8s';
import type { Construct } from 'constructs';
import { holdsPrograms } from '../kube/program.js';

/**
 * Moves the ConfigMaps that hold the bundled programs from the topology to another chart, and returns them.
 * @throws Error if that chart would put them into another namespace
 */
export function movePrograms(topology: Construct, namespace: string | undefined, chart: Chart): ApiObject[] {
  if (namespace === undefined && chart.namespace !== undefined) {
    throw new Error(
      `The chart ${chart.node.path} has the namespace '${chart.namespace}', but the topology at ${topology.node.path} has none. ` +
        'Give both the same namespace, because a pod can only mount ConfigMaps of its own namespace.',
    );
  }
  const moved: ApiObject[] = [];
  for (const object of topology.node.findAll()) {
    if (!ApiObject.isApiObject(object) || object.kind !== 'ConfigMap') continue;
    const manifest = object.toJson();
    if (!holdsPrograms(manifest)) continue;
    moved.push(new ApiObject(chart, object.node.addr, manifest));
    object.node.scope?.node.tryRemoveChild(object.node.id);
  }
  return moved;
}
