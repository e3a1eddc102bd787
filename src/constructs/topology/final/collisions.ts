// Two objects of the same kind, namespace and name are one object in the cluster, so the later apply takes it over.

import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { objectNames, TOPOLOGY } from '../../../contract/names.js';
import type { TopologySettings } from '../settings.js';

type PlacedTopology = IConstruct & { readonly settings: TopologySettings };

/** The topologies of each app, keyed by the root construct. */
const PLACED = new WeakMap<IConstruct, PlacedTopology[]>();

/** Makes synthesis fail if another topology, or any other object of the app, has the name of one of the topology's objects. */
export function rejectNameCollisions(topology: PlacedTopology): void {
  const { root } = topology.node;
  const earlier = PLACED.get(root) ?? [];
  PLACED.set(root, [...earlier, topology]);
  // Only earlier topologies are compared, so that each collision is reported once.
  topology.node.addValidation({ validate: () => earlier.flatMap((other) => collision(other, topology)) });
  // One pass covers all topologies, because cdk8s validates the whole app again for each chart.
  if (earlier.length === 0) root.node.addValidation({ validate: () => [...duplicatesIn(root)] });
}

function collision(one: PlacedTopology, other: PlacedTopology): string[] {
  const { namespace } = one.settings;
  const shared = statefulSets(one).find((name) => statefulSets(other).includes(name));
  if (shared === undefined || namespace !== other.settings.namespace) return [];
  const place = namespace === undefined ? 'the same namespace' : `namespace '${namespace}'`;
  return [
    `The topologies at ${one.node.path} and ${other.node.path} both create the StatefulSet '${shared}' in ${place}. If they are for different clusters, use one App for each cluster. Otherwise, change the 'name' or the namespace of a topology that is not deployed yet, because a renamed topology starts with empty volumes.`,
  ];
}

function statefulSets({ settings: { name, hasSeparateSentinels } }: PlacedTopology): string[] {
  const { servers, sentinels } = objectNames(name);
  return hasSeparateSentinels ? [servers, sentinels] : [servers];
}

function objectsBelow({ node }: IConstruct): ApiObject[] {
  return node.findAll().filter((child) => ApiObject.isApiObject(child));
}

/** Returns the objects that a topology has created below itself. The user may have added others. */
export function ownObjectsOf(topology: PlacedTopology): ApiObject[] {
  return objectsBelow(topology).filter(({ metadata }) => metadata.getLabel(TOPOLOGY) === topology.settings.name);
}

function* duplicatesIn(root: IConstruct): Generator<string> {
  const kindOf = ({ apiGroup, kind }: ApiObject) => `${apiGroup}/${kind}`;
  const kinds = new Set<string>();
  const owners = new Map<string, { topology: PlacedTopology; namespace?: string }[]>();
  const present = new Set(root.node.findAll());
  for (const topology of (PLACED.get(root) ?? []).filter((each) => present.has(each))) {
    for (const object of ownObjectsOf(topology)) {
      const key = `${kindOf(object)}/${object.name}`;
      kinds.add(kindOf(object));
      owners.set(key, [...(owners.get(key) ?? []), { topology, namespace: object.metadata.namespace }]);
    }
  }
  for (const other of objectsBelow(root).filter((object) => kinds.has(kindOf(object)))) {
    const label = other.metadata.getLabel(TOPOLOGY);
    // Patches and resolvers can rename an object, unless it belongs to a topology.
    const { name, namespace } = label ? other.metadata : other.toJson().metadata;
    for (const { topology, namespace: own } of owners.get(`${kindOf(other)}/${name}`) ?? []) {
      // `collision` reports a second topology of the same name.
      if (label === topology.settings.name || (own ?? 'default') !== (namespace ?? 'default')) continue;
      yield `${other.node.path} and the topology at ${topology.node.path} both create the ${other.kind} '${name}'. Rename that object, or the topology if it is not deployed yet. Otherwise, one object overwrites the other.`;
    }
  }
}
