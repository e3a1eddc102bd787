import type { IConstruct } from 'constructs';
import { Names } from '../../contract/names.js';
import type { TopologySettings } from './settings.js';

/** A topology in a tree of constructs. */
export interface PlacedTopology extends IConstruct {
  readonly settings: TopologySettings;
}

/** All topologies of each tree, in the order in which they were made. */
const PLACED = new WeakMap<IConstruct, PlacedTopology[]>();

/**
 * Has synthesis refuse two topologies whose StatefulSets have the same name in the same namespace. Applied one after the
 * other, the second would silently turn the first's servers into its own, with their volumes.
 */
export function refuseNamesakes(topology: PlacedTopology): void {
  const { root } = topology.node;
  const all = PLACED.get(root) ?? [];
  PLACED.set(root, [...all, topology]);
  topology.node.addValidation({
    // Each pair is told once, at the later one.
    validate: () => all.flatMap((other) => collision(other, topology)),
  });
}

function collision(one: PlacedTopology, other: PlacedTopology): string[] {
  const { namespace } = one.settings;
  const shared = statefulSets(one).find((name) => statefulSets(other).includes(name));
  if (shared === undefined || namespace !== other.settings.namespace) return [];
  const place = namespace === undefined ? 'the same namespace' : `namespace '${namespace}'`;
  return [
    `the topologies at ${one.node.path} and ${other.node.path} both make the StatefulSet '${shared}' in ${place}, so that the one applied later would take over the other's servers: give one of them another 'name', or its chart another namespace`,
  ];
}

function statefulSets({ settings: { name, hasSeparateSentinels } }: PlacedTopology): string[] {
  const { servers, sentinels } = new Names(name);
  return hasSeparateSentinels ? [servers, sentinels] : [servers];
}
