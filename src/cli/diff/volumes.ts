import { amountOf } from '../../constructs/schema/quantities.js';
import type { Component } from '../../contract/names.js';
import { outputFolderOf } from '../shared/charts.js';
import type { KubeObject, Pvc, Workload } from '../shared/kubernetes.js';
import { counted, roundedSize } from '../shared/phrases.js';
import type { DiffFinding, DiffRule, DiffSides, RuleFinding } from './finding.js';
import { claimsOf, storageOf, type TopologyManifest, textOf } from './topology-manifest.js';

const FIELD = 'StatefulSet spec.volumeClaimTemplates';

const OWNER_NAMES = { server: 'server', sentinel: 'Sentinel' } as const;
type VolumeOwner = keyof typeof OWNER_NAMES;

/** Returns the PVC template of the servers or the Sentinels, if any. Each has at most one template. */
function claimOf(topology: TopologyManifest, component: Component): Pvc | undefined {
  const [claim] = claimsOf(topology.workload(component)).values();
  return claim;
}

/** Creates a rule for one field of a PVC template that exists both before and after the change. */
function claimRule(
  component: VolumeOwner,
  field: string,
  read: (claim: Pvc) => string | undefined,
  describe: DiffRule['describe'],
): DiffRule {
  return {
    area: 'volumes',
    field: `${FIELD}.${field}`,
    read(topology) {
      const claim = claimOf(topology, component);
      return claim && read(claim);
    },
    describe: (to, from, sides) =>
      claimOf(sides.before, component) && claimOf(sides.after, component) ? describe(to, from, sides) : undefined,
  };
}

function rulesOf(component: VolumeOwner): DiffRule[] {
  const owner = `of each ${OWNER_NAMES[component]}`;
  return [
    claimRule(
      component,
      'spec.resources.requests.storage',
      (claim) => String(storageOf(claim)),
      (to, from, sides) => {
        const [size, oldSize] = [roundedSize(Number(to)), roundedSize(Number(from))];
        const grows = Number(to) > Number(from);
        const why = grows ? 'An existing StatefulSet does not allow this change' : 'Volumes cannot shrink';
        return {
          kind: 'refused',
          message: `The volume ${owner} becomes ${size} instead of ${oldSize}. ${why}`,
          advice: grows
            ? 'Expand the volumes first, which needs no downtime. Then apply the manifests'
            : `Set \`persistence.size\` to ${oldSize}, or replace the volumes one at a time`,
          commands: [resize(sides, !grows)],
        };
      },
    ),
    claimRule(
      component,
      'spec.storageClassName',
      ({ spec }) => spec.storageClassName,
      (to, from, sides) => ({
        kind: 'refused',
        message: `The volume ${owner} uses ${className(to)} instead of ${className(from)}. The storage class of a volume cannot change`,
        advice: 'Keep the storage class, or replace the volumes one at a time',
        commands: [resize(sides, true)],
      }),
    ),
    claimRule(
      component,
      'metadata',
      ({ metadata: { labels, annotations } }) => textOf({ labels, annotations }),
      (_, __, sides) => ({
        kind: 'refused',
        message: `The PVCs ${owner} get different labels or annotations. An existing StatefulSet does not allow this change`,
        advice: 'Update the PVCs first, which needs no downtime. Then apply the manifests',
        commands: [resize(sides)],
      }),
    ),
    {
      area: 'volumes',
      field: FIELD,
      read: (topology) =>
        topology.workload(component) ? String(claimsOf(topology.workload(component)).size) : undefined,
      describe: (to, from, sides) => (to && from ? persistenceChange(to !== '0', component, sides) : undefined),
    },
  ];
}

/** Describes adding or removing persistence, which requires recreating the StatefulSet. */
function persistenceChange(hasVolume: boolean, component: VolumeOwner, sides: DiffSides): RuleFinding {
  const { after, operand } = sides;
  const name = after.workload(component)?.metadata.name ?? after.name;
  const replace = `kubectl delete statefulset ${name} --cascade=orphan`;
  const apply = `kubectl apply -f ${outputFolderOf(after.name, operand)}`;
  if (!hasVolume) {
    return {
      kind: 'refused',
      message: `Each ${OWNER_NAMES[component]} loses its volume, and would then lose its data whenever its pod is deleted. Kubernetes does not allow removing a volume from an existing StatefulSet`,
      advice: 'Delete the StatefulSet but keep its pods, and apply. The PVCs stay until you delete them',
      commands: [replace, apply],
    };
  }
  return {
    kind: 'refused',
    message: `Each ${OWNER_NAMES[component]} gets a volume. Kubernetes does not allow adding a persistent volume to an existing StatefulSet`,
    advice: 'Delete the StatefulSet but keep its pods, apply, and let `resize` restart one pod at a time',
    commands: [replace, apply, resize(sides, true)],
  };
}

function className(name: string | undefined): string {
  return name === undefined ? "the cluster's default class" : `the class ${name}`;
}

function resize({ operand }: DiffSides, needsNewVolumes = false): string {
  return `cdk8s-redis-sentinel resize ${operand}${needsNewVolumes ? ' --new-volumes' : ''}`;
}

export const VOLUMES: readonly DiffRule[] = [
  ...rulesOf('server'),
  ...rulesOf('sentinel'),
  {
    area: 'volumes',
    field: 'StatefulSet spec.persistentVolumeClaimRetentionPolicy.whenDeleted',
    read: (topology) => topology.workload('server')?.spec.persistentVolumeClaimRetentionPolicy?.whenDeleted ?? 'Retain',
    describe: (to) =>
      to === 'Delete'
        ? {
            kind: 'danger',
            message: 'The volumes are deleted with the StatefulSet: deleting the topology deletes its data',
          }
        : 'The volumes stay when the StatefulSet is deleted',
  },
  {
    area: 'volumes',
    field: 'StatefulSet spec.persistentVolumeClaimRetentionPolicy.whenScaled',
    read: (topology) => topology.workload('server')?.spec.persistentVolumeClaimRetentionPolicy?.whenScaled ?? 'Retain',
    describe: (to) =>
      to === 'Delete'
        ? 'Scaling down deletes the volumes of the removed servers'
        : 'Scaling down keeps the volumes of the removed servers',
  },
];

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

/** The rules for changes to the total CPU, memory and storage requests. */
export const COST: readonly DiffRule[] = [
  requestRule('cpu', (cpus) => (cpus === 0 ? 'no CPU' : counted(cpus, 'CPU')), String),
  requestRule('memory', (bytes) => (bytes === 0 ? 'no memory' : `${roundedSize(bytes)} of memory`), roundedSize),
  {
    area: 'cost',
    field: 'StatefulSet spec.volumeClaimTemplates',
    read: (topology) => String(volumeBytes(topology, 'server') + volumeBytes(topology, 'sentinel')),
    describe: (to, from) =>
      `The total volume size is ${roundedSize(Number(to))} instead of ${roundedSize(Number(from))}`,
  },
];

type Formatter = (amount: number) => string;

function requestRule(resource: 'cpu' | 'memory', newText: Formatter, oldText: Formatter): DiffRule {
  return {
    area: 'cost',
    field: `resources.requests.${resource}`,
    read: (topology) => String(sum(topology, (workload) => requested(workload, resource))),
    describe: (to, from) =>
      `All pods together request ${newText(Number(to))} instead of ${from === '0' ? 'none' : oldText(Number(from))}`,
  };
}

const add = (one: number, other: number) => one + other;

/** Returns the size of a StatefulSet's volumes. They also exist while the topology is stopped. */
function volumeBytes(topology: TopologyManifest, component: 'server' | 'sentinel'): number {
  const sizes = [...claimsOf(topology.workload(component)).values()].map(storageOf);
  return sizes.reduce(add, 0) * topology.podsOf(component);
}

/** Sums a per-pod amount over all pods. The result is rounded to hide floating-point errors. */
function sum({ workloads }: TopologyManifest, each: (workload: Workload) => number): number {
  const total = workloads.map((workload) => each(workload) * (workload.spec.replicas ?? 1)).reduce(add, 0);
  return Math.round(total * 1000) / 1000;
}

/** Returns one pod's total request, in CPUs or bytes. Sidecars count, but other init containers do not. */
function requested({ spec }: Workload, what: 'cpu' | 'memory'): number {
  const { initContainers = [], containers } = spec.template.spec;
  const all = [...initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always'), ...containers];
  return all
    .map(({ resources }) => amountOf(resources?.requests?.[what] ?? resources?.limits?.[what]) ?? 0)
    .reduce(add, 0);
}
