import { posix } from 'node:path';
import type { KubectlProps } from '../shared/kubectl.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { withTargetFlags } from '../shared/suggested.js';
import { CLIENTS } from './clients.js';
import { COST } from './cost.js';
import { DATA_SOURCES } from './data-sources.js';
import { AREAS, type DiffFinding, type DiffRule, type DiffSides, type Fact } from './finding.js';
import { GUARANTEES } from './guarantees.js';
import { immutableFieldFindings } from './immutable.js';
import { NEW_TOPOLOGY_ONLY } from './new-topology.js';
import { textOf } from './normalize.js';
import { PODS } from './pods.js';
import { TOPOLOGY } from './topology.js';
import { TopologyManifest } from './topology-manifest.js';
import { judge, type Verdict } from './verdict.js';
import { VOLUMES } from './volumes.js';

/** The differences between two versions of one topology. */
export interface Comparison {
  readonly topology: string;
  /** Whether the topology was added, removed, changed or left unchanged. */
  readonly change: 'new' | 'gone' | 'changed' | 'none';
  /** The forecast for the change as a whole. Undefined unless `change` is `changed`. */
  readonly verdict?: Verdict;
  /** The effects of the change, most severe first. */
  readonly findings: readonly DiffFinding[];
  /** The added, changed and removed objects, such as `Service cache`. Empty when comparing with a live cluster. */
  readonly objects: {
    readonly new: readonly string[];
    readonly changed: readonly string[];
    readonly gone: readonly string[];
  };
}

export interface TopologyPair {
  /** The topology's ID, such as `prod/shop`. */
  readonly topology: string;
  /** The objects before the change. @default - the topology is new */
  readonly before?: readonly KubeObject[];
  /** The objects after the change. @default - the topology was removed */
  readonly after?: readonly KubeObject[];
  /** The command-line argument, such as a file name, that identifies the topology in suggested commands. */
  readonly operand: string;
  /**
   * Whether `before` was read from the cluster. If so, `diff` compares only the fields that its rules read. Comparing
   * whole objects would always find differences, because the API server returns more objects and fields than were
   * applied.
   * @default false
   */
  readonly isLive?: boolean;
  /** The namespace and context to add to suggested commands. @default - the namespace in the manifests */
  readonly place?: KubectlProps;
}

/** All rules that `diff` uses to describe a change. Immutable Kubernetes fields are checked in immutable.ts. */
export const RULES: readonly DiffRule[] = [
  ...TOPOLOGY,
  ...DATA_SOURCES,
  ...NEW_TOPOLOGY_ONLY,
  ...PODS,
  ...VOLUMES,
  ...GUARANTEES,
  ...CLIENTS,
  ...COST,
];
const ORDER = ['refused', 'danger', 'change'] as const;

/** Compares two versions of a topology's manifests and describes the effects of applying the new one. */
export function compare({
  topology,
  before = [],
  after = [],
  operand,
  isLive = false,
  place,
}: TopologyPair): Comparison {
  const name = posix.basename(topology);
  const sides = {
    before: new TopologyManifest(name, before),
    after: new TopologyManifest(name, after),
    operand,
    id: topology,
  };
  const objects = isLive ? NO_OBJECTS : differences(before, after);
  if (before.length === 0 || after.length === 0) {
    const findings = after.length === 0 ? [removed(sides.before)] : [];
    return { topology, change: after.length === 0 ? 'gone' : 'new', findings, objects };
  }
  const old = byName(before);
  const facts = [
    ...[...byName(after)].flatMap(([name, object]) => immutableFieldFindings(old.get(name), object)),
    ...RULES.flatMap((rule) => applyRule(rule, sides)),
  ];
  if (facts.length === 0 && Object.values(objects).every((names) => names.length === 0)) {
    return { topology, change: 'none', findings: [], objects };
  }
  const { verdict, findings } = judge(facts, sides);
  findings.sort(
    (one, other) =>
      ORDER.indexOf(one.kind) - ORDER.indexOf(other.kind) || AREAS.indexOf(one.area) - AREAS.indexOf(other.area),
  );
  const targetFlags = place ?? { namespace: sides.after.workload('server')?.metadata.namespace };
  const withFlags = findings.map((finding) =>
    finding.commands
      ? { ...finding, commands: finding.commands.map((command) => withTargetFlags(targetFlags, command)) }
      : finding,
  );
  return { topology, change: 'changed', verdict, findings: withFlags, objects };
}

function applyRule({ area, field, read, describe }: DiffRule, sides: DiffSides): Fact[] {
  const [from, to] = [read(sides.before), read(sides.after)];
  if (from === to) return [];
  const result = describe(to, from, sides);
  if (result === undefined) return [];
  return [{ area, kind: 'change', field, ...(typeof result === 'string' ? { message: result } : result) }];
}

function removed(topology: TopologyManifest): DiffFinding {
  const keepsVolumes = topology.keepsVolumes('whenDeleted');
  return {
    area: 'topology',
    kind: 'danger',
    field: 'metadata.name',
    message: `The topology '${topology.name}' is removed. Pruning (Argo CD, Flux) deletes its servers${keepsVolumes ? ', and leaves their volumes' : ' with their data'}`,
    advice: `If you only renamed or moved it, set \`name: ${topology.name}\` in its file or its props`,
  };
}

const NO_OBJECTS = { new: [], changed: [], gone: [] };

function differences(before: readonly KubeObject[], after: readonly KubeObject[]): Comparison['objects'] {
  const [old, now] = [byName(before), byName(after)];
  return {
    new: [...now.keys()].filter((name) => !old.has(name)),
    changed: [...now]
      .filter(([name, object]) => old.has(name) && textOf(object) !== textOf(old.get(name)))
      .map(([name]) => name),
    gone: [...old.keys()].filter((name) => !now.has(name)),
  };
}

function byName(objects: readonly KubeObject[]): Map<string, KubeObject> {
  return new Map(objects.map((object) => [`${object.kind} ${object.metadata.name}`, object]));
}
