import { amountOf } from '../../constructs/schema/quantities.js';
import type { Workload } from '../shared/kubernetes.js';
import type { DiffRule } from './finding.js';
import { roundedSize } from './phrases.js';
import { claimsOf, storageOf, type TopologyManifest } from './topology-manifest.js';

/** The rules for changes to the total CPU, memory and storage requests. */
export const COST: readonly DiffRule[] = [
  {
    area: 'cost',
    field: 'resources.requests.cpu',
    read: (topology) => String(sum(topology, (workload) => requested(workload, 'cpu'))),
    describe: (to, from) => `All pods together request ${to} CPUs instead of ${from}`,
  },
  {
    area: 'cost',
    field: 'resources.requests.memory',
    read: (topology) => String(sum(topology, (workload) => requested(workload, 'memory'))),
    describe: (to, from) =>
      `All pods together request ${roundedSize(Number(to))} of memory instead of ${roundedSize(Number(from))}`,
  },
  {
    area: 'cost',
    field: 'StatefulSet spec.volumeClaimTemplates',
    read: (topology) => String(volumeBytes(topology, 'server') + volumeBytes(topology, 'sentinel')),
    describe: (to, from) =>
      `The total volume size is ${roundedSize(Number(to))} instead of ${roundedSize(Number(from))}`,
  },
];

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
