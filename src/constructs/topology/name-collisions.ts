import type { IConstruct } from 'constructs';
import { Names } from '../../contract/names.js';
import type { TopologySettings } from './settings.js';

/** A topology in a construct tree. */
export interface PlacedTopology extends IConstruct {
  readonly settings: TopologySettings;
}

/** The topologies of each app, keyed by the root construct. */
const PLACED = new WeakMap<IConstruct, PlacedTopology[]>();

/**
 * Adds a validation that fails if two topologies of an app create the same StatefulSet in the same namespace. The
 * topology that is applied later would silently take over the other topology's servers and volumes.
 */
export function rejectNameCollisions(topology: PlacedTopology): void {
  const { root } = topology.node;
  const all = PLACED.get(root) ?? [];
  PLACED.set(root, [...all, topology]);
  topology.node.addValidation({
    // Only earlier topologies are compared, so that each collision is reported once.
    validate: () => all.flatMap((other) => collision(other, topology)),
  });
}

function collision(one: PlacedTopology, other: PlacedTopology): string[] {
  const { namespace } = one.settings;
  const shared = statefulSets(one).find((name) => statefulSets(other).includes(name));
  if (shared === undefined || namespace !== other.settings.namespace) return [];
  const place = namespace === undefined ? 'the same namespace' : `namespace '${namespace}'`;
  return [
    `The topologies at ${one.node.path} and ${other.node.path} both create the StatefulSet '${shared}' in ${place}. Change the 'name' or the namespace of one of them. Otherwise, the topology that is applied last takes over the servers of the other.`,
  ];
}

function statefulSets({ settings: { name, hasSeparateSentinels } }: PlacedTopology): string[] {
  const { servers, sentinels } = new Names(name);
  return hasSeparateSentinels ? [servers, sentinels] : [servers];
}
