import type { Component } from '../../contract/labels.js';
import type { Pvc } from '../shared/kubernetes.js';
import type { DiffFinding, DiffRule, DiffSides } from './finding.js';
import { textOf } from './normalize.js';
import { roundedSize } from './phrases.js';
import { claimsOf, storageOf, type TopologyManifest } from './topology-manifest.js';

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
            : `Set \`persistence.size\` to ${oldSize}, or replace the volumes one at a time with the commands that \`resize\` prints`,
          commands: [resize(sides)],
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
        advice: 'Keep the storage class, or replace the volumes one at a time with the commands that `resize` prints',
        commands: [resize(sides)],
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
function persistenceChange(
  hasVolume: boolean,
  component: VolumeOwner,
  { after, id }: DiffSides,
): Omit<DiffFinding, 'area' | 'field'> {
  const name = after.workload(component)?.metadata.name ?? after.name;
  const replace = `kubectl delete statefulset ${name} --cascade=orphan`;
  const apply = `kubectl apply -f dist/${id}`;
  if (!hasVolume) {
    return {
      kind: 'refused',
      message: `Each ${OWNER_NAMES[component]} loses its volume, and would then lose its data whenever its pod is deleted. Kubernetes does not allow removing a volume from an existing StatefulSet`,
      advice: 'Delete the StatefulSet but keep its pods, and apply. The PVCs stay until you delete them',
      commands: [replace, apply],
    };
  }
  const pods = Array.from({ length: after.workload(component)?.spec.replicas ?? 0 }, (_, i) => `${name}-${i}`);
  return {
    kind: 'refused',
    message: `Each ${OWNER_NAMES[component]} gets a volume. Kubernetes does not allow adding a persistent volume to an existing StatefulSet`,
    advice:
      'Delete the StatefulSet but keep its pods, and apply. Then delete the pods one at a time, and wait until `status` is healthy before each deletion',
    commands: [replace, apply, ...pods.toReversed().map((pod) => `kubectl delete pod ${pod}`)],
  };
}

function className(name: string | undefined): string {
  return name === undefined ? "the cluster's default class" : `the class ${name}`;
}

function resize({ operand }: DiffSides): string {
  return `cdk8s-redis-sentinel resize ${operand}`;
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
