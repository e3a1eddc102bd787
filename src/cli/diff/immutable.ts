import type { KubeObject } from '../shared/kubernetes.js';
import type { DiffFinding, RuleFinding } from './finding.js';
import { textOf } from './normalize.js';

/** An immutable field of a Kubernetes object, and how to change it anyway. */
export interface ImmutableField {
  readonly kind: string;
  readonly field: string;
  /** The condition under which the field is immutable. @default - always */
  readonly when?: (before: KubeObject, after: KubeObject) => boolean;
  readonly remedy: (name: string) => Pick<RuleFinding, 'advice' | 'commands'>;
}

const KEEP_PODS =
  'Delete the StatefulSet but keep its pods, then apply the change. The new StatefulSet adopts the pods';
const deleteKeepingPods = (name: string) => ({
  advice: KEEP_PODS,
  commands: [`kubectl delete statefulset ${name} --cascade=orphan`],
});
const recreate = (kind: string, meanwhile: string) => (name: string) => ({
  advice: `Delete it, and apply: ${meanwhile}`,
  commands: [`kubectl delete ${kind} ${name}`],
});

/**
 * The fields that the API server refuses to change, as tested in test/e2e/cluster/refused.test.ts. No edit to a
 * topology file affects these fields, but a TypeScript chart, a patch or another version of this project can.
 *
 * `volumeClaimTemplates` is also immutable. volumes.ts handles it, because the remedy depends on which part changed.
 */
export const IMMUTABLE_FIELDS: readonly ImmutableField[] = [
  { kind: 'StatefulSet', field: 'spec.serviceName', remedy: deleteKeepingPods },
  { kind: 'StatefulSet', field: 'spec.podManagementPolicy', remedy: deleteKeepingPods },
  {
    kind: 'StatefulSet',
    field: 'spec.selector',
    remedy: () => ({
      advice: 'Keep the old selector. A StatefulSet does not adopt pods that do not match its selector',
    }),
  },
  { kind: 'Deployment', field: 'spec.selector', remedy: recreate('deployment', 'its pods are down in between') },
  { kind: 'Job', field: 'spec.template', remedy: recreate('job', 'it runs again') },
  { kind: 'Job', field: 'spec.selector', remedy: recreate('job', 'it runs again') },
  {
    kind: 'Service',
    field: 'spec.clusterIP',
    // If the new manifest omits the address, the Service keeps its current one.
    when: (_, after) => fieldOf(after, 'spec.clusterIP') !== undefined,
    remedy: recreate('service', 'it gets a new IP address, which clients and peers must resolve again'),
  },
  {
    kind: 'Service',
    field: 'spec.loadBalancerClass',
    when: (before, after) => [before, after].every((service) => fieldOf(service, 'spec.type') === 'LoadBalancer'),
    remedy: recreate('service', 'it gets a new IP address'),
  },
  {
    kind: 'ConfigMap',
    field: 'data',
    when: (before) => before.immutable === true,
    remedy: recreate('configmap', 'new pods that use it cannot start until it is recreated'),
  },
  {
    kind: 'Secret',
    field: 'type',
    remedy: recreate('secret', 'new pods that use it cannot start until it is recreated'),
  },
  {
    kind: 'RoleBinding',
    field: 'roleRef',
    remedy: recreate('rolebinding', 'the permissions that it grants are missing until it is recreated'),
  },
];

/** Returns a finding for each immutable field that differs between two versions of an object. */
export function immutableFieldFindings(before: KubeObject | undefined, after: KubeObject): DiffFinding[] {
  if (!before) return [];
  return IMMUTABLE_FIELDS.filter(({ kind }) => kind === after.kind).flatMap(({ kind, field, when, remedy }) => {
    if (textOf(fieldOf(before, field)) === textOf(fieldOf(after, field))) return [];
    if (when && !when(before, after)) return [];
    const { name } = after.metadata;
    const message = `Kubernetes refuses to change \`${field}\` in the ${kind} ${name}`;
    return [{ area: 'topology', kind: 'refused', field: `${kind} ${field}`, message, ...remedy(name) }];
  });
}

function fieldOf(object: KubeObject, path: string): unknown {
  return path.split('.').reduce<unknown>((value, key) => (value as Record<string, unknown> | undefined)?.[key], object);
}
