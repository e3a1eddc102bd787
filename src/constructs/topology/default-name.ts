import { ApiObject, Names } from 'cdk8s';
import type { Construct } from 'constructs';
import { MAX_TOPOLOGY_NAME_LENGTH } from '../../contract/names.js';

/** Derives a topology's name from its construct path, as cdk8s does for any object without a name. */
export function defaultName(topology: Construct): string {
  // A temporary object lets the chart choose the name, so `disableResourceNameHashes` and `generateObjectName()` apply.
  const probe = new ApiObject(topology, 'Resource', { apiVersion: 'apps/v1', kind: 'StatefulSet' });
  const fits = probe.name.length <= MAX_TOPOLOGY_NAME_LENGTH;
  const name = fits ? probe.name : Names.toDnsLabel(probe, { maxLen: MAX_TOPOLOGY_NAME_LENGTH });
  topology.node.tryRemoveChild(probe.node.id);
  // cdk8s allows dots, underscores and a leading digit, but the name of a Service does not.
  return name.replaceAll(/[._]/g, '-').replace(/^[^a-z]+|-+$/g, '');
}
