import { statSync } from 'node:fs';
import { basename, extname, join, posix } from 'node:path';
import { parseTopology } from '../../topology-file/load.js';
import { readTopologyText, STDIN } from '../../topology-file/read.js';
import { DIST, fileOfTopology, isName } from '../shared/charts.js';
import { UsageError } from '../shared/command.js';
import { writtenIds } from '../shared/dist.js';
import type { Kubectl } from '../shared/kubectl.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { MAX_MANIFEST_BYTES, objectsBelow } from '../shared/manifest-input.js';
import { topologyManifest } from '../shared/manifests.js';
import { type DiffSide, objectsIn, topologiesIn } from './objects.js';

/**
 * Loads the old or new version of the topologies to compare.
 * @param operand a topology's name or file, a file or folder of manifests, or `-` for standard input
 * @param as the name to give the topology if its file does not set `name`. Without this, the topology is named after
 *   its file, and two files with different names would count as different topologies.
 * @throws TopologyFileError if the file is invalid, or UsageError if the operand contains no topology
 */
export function sideOf(operand: string, as?: string): DiffSide {
  const stats = statSync(operand, { throwIfNoEntry: false });
  const path = isName(operand) && !stats ? fileOfTopology(operand) : operand;
  const side = stats?.isDirectory() ? topologiesBelow(path) : topologiesIn(objectsOf(path, as));
  if (side.size > 0) return side;
  throw new UsageError(`${operand} contains no topology. Pass a topology file, or the folder of its manifests.`);
}

function objectsOf(path: string, as: string | undefined): readonly KubeObject[] {
  if (extname(path) === '.ts')
    throw new UsageError(`${path} is a TypeScript chart. Synthesize it, and pass the folder of its manifests.`);
  const text = readTopologyText(path, MAX_MANIFEST_BYTES);
  const objects = objectsIn(text);
  if (objects.length > 0) return objects;
  // Standard input has no file name to derive the topology's name from, so use the other side's name.
  const file = path !== STDIN ? path : as === undefined ? '<stdin>' : `<stdin>/${as}.yaml`;
  const topology = parseTopology(file, text, { named: file !== '<stdin>' });
  const isUnnamed = topology.name === basename(file, extname(file));
  const props = isUnnamed && as !== undefined ? { ...topology.props, name: as } : topology.props;
  return topologyManifest({ ...topology, name: props.name, props }).objects;
}

/**
 * Reads the manifests that `synth` wrote to dist/, keyed by topology ID, such as `prod/shop`.
 * @param ids the topologies to read. The default is all topologies that do not come from a TypeScript chart.
 */
export function readWritten(ids: readonly string[] = writtenIds(DIST), root = DIST): DiffSide {
  const inFolder = (id: string) => [...topologiesIn(objectsBelow(join(root, id)))];
  return new Map(
    ids.flatMap((id) => inFolder(id).map(([name, objects]) => [posix.join(id, '..', name), objects] as const)),
  );
}

/**
 * Reads the topologies in a folder of manifests. If several topologies have the same name, their keys in the result
 * start with their subfolder, as in `prod/shop`.
 */
function topologiesBelow(folder: string): DiffSide {
  const ids = writtenIds(folder);
  const hasDuplicateNames = new Set(ids.map((id) => basename(id))).size < ids.length;
  return hasDuplicateNames ? readWritten(ids, folder) : topologiesIn(objectsBelow(folder));
}

/**
 * The kinds of object that are compared with the cluster. Secrets are never read. Jobs are left out because a change
 * creates a new Job instead of updating the old one. Pods are read only for their readiness.
 */
const KINDS = ['statefulsets', 'deployments', 'services', 'configmaps', 'networkpolicies', 'pods'];

/** Fetches a topology's objects from the cluster. Returns an empty array if the topology is not deployed. */
export async function fetchRunning(
  name: string,
  kubectl: Kubectl,
  signal?: AbortSignal,
): Promise<readonly KubeObject[]> {
  const items = await kubectl.listTopology(KINDS.join(','), name, { signal });
  // Leftover objects do not count as a topology if the servers' StatefulSet is gone.
  return topologiesIn(items).get(name) ?? [];
}
