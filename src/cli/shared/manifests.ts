import { App, Chart } from 'cdk8s';
import { QUIET_CONTEXT } from '../../constructs/topology/final/validation.js';
import type { NamedProps } from '../../constructs/topology/props.js';
import { RedisSentinel } from '../../constructs/topology/redis-sentinel.js';
import { today, topologyWarnings } from '../../constructs/topology/warnings.js';
import { outdatedImages, outdatedImageText } from '../../contract/versions/outdated.js';
import { type LoadedTopology, loadTopologies } from '../../topology-file/load.js';
import { formatLocation, type Problem, TopologyFileError } from '../../topology-file/problem.js';
import { filesOf, findSources, idOf } from './charts.js';
import { groupBy } from './collections.js';
import { containersOf, type KubeObject, type Workload } from './kubernetes.js';
import { printError } from './terminal.js';

/** The Kubernetes objects of one topology, before they are written in an output format. */
export interface ManifestFile {
  readonly name: string;
  /** The topology's name, prefixed with its subfolder of charts/ if it has one, such as `prod/shop`. */
  readonly id: string;
  /** The path of the topology file. */
  readonly source: string;
  readonly objects: readonly KubeObject[];
  /**
   * Synthesizes the topology again under another name and namespace, for the Helm and Kustomize output formats. If the
   * topology file sets no namespace, the result has none either, even if `namespace` is given.
   */
  readonly renamed: (name: string, namespace?: string) => readonly KubeObject[];
  /** Warnings about settings that are valid, but are unlikely to work as intended. */
  readonly warnings: readonly string[];
  /** The namespace that the topology file sets. @default - none */
  readonly namespace?: string;
}

type Named = Pick<LoadedTopology, 'name' | 'file' | 'props'>;

export function topologyManifest({ name, file, props }: Named): ManifestFile {
  const { namespace } = props;
  return {
    name,
    id: idOf({ file, name }),
    source: file,
    namespace,
    objects: topologyObjects(props),
    warnings: topologyWarnings(props),
    renamed: (name, other) => topologyObjects({ ...props, name, namespace: namespace && other }),
  };
}

/**
 * Synthesizes a topology's objects. Each topology gets its own cdk8s `App`, because synthesis time grows quadratically
 * with the number of charts in an `App`.
 */
function topologyObjects(props: NamedProps): readonly KubeObject[] {
  const chart = new Chart(new App(), `${props.name}.yaml`, { namespace: props.namespace });
  chart.node.setContext(QUIET_CONTEXT, true);
  new RedisSentinel(chart, 'topology', props);
  return chart.toJson();
}

function imagesOf(object: KubeObject): string[] {
  return containersOf((object as Partial<Workload>).spec?.template?.spec).flatMap(({ image }) => image ?? []);
}

/** Prints the warnings about the topologies' settings and images on standard error. */
export function printWarnings(manifests: readonly Pick<ManifestFile, 'source' | 'objects' | 'warnings'>[]): void {
  for (const { source, warnings } of manifests) {
    for (const warning of warnings) printError(`warning: ${source}: ${warning}`);
  }
  const outdated = manifests.flatMap(({ source, objects }) =>
    outdatedImages(objects.flatMap(imagesOf), today()).map((image) => ({ ...image, source })),
  );
  for (const [first, ...others] of groupBy(outdated, (one) => one.image + one.message)) {
    const more = others.length > 0 ? ` and ${others.length} more` : '';
    printError(`warning: ${first.source}${more}: ${outdatedImageText(first)}`);
  }
}

/**
 * Validates topologies and builds their manifests, without writing anything. Both `synth` and `validate` use this.
 * @param operands Files, folders or names of topologies. If empty, all topologies in charts/.
 * @throws TopologyFileError if any file is invalid. The error lists all problems in all files.
 */
export function manifests(operands: readonly string[]): ManifestFile[] {
  return manifestsOf(operands.length === 0 ? findSources() : filesOf(operands));
}

/**
 * Builds the manifests of topology files, and checks them for conflicts with each other and with `charts`.
 * @param charts the manifests of TypeScript charts, which are appended to the result
 */
export function manifestsOf(files: readonly string[], charts: readonly ManifestFile[] = []): ManifestFile[] {
  const topologies = loadTopologies(files);
  const conflicts = findFolderConflicts(topologies);
  if (conflicts.length > 0) throw new TopologyFileError(conflicts);
  const built = [...topologies.map(topologyManifest), ...charts];
  const problems = findCollisions(built);
  for (const { id, source } of charts) {
    const overlaps = (other: string) => `${other}/`.startsWith(`${id}/`) || id.startsWith(`${other}/`);
    const other = built.find((one) => one.source !== source && overlaps(one.id));
    if (other)
      problems.push({ file: source, message: `${other.source} has the same output folder. Rename one of the files.` });
  }
  if (problems.length > 0) throw new TopologyFileError(problems);
  return built;
}

/** Reports topologies whose manifests would go into the same folder, or into a folder that holds other topologies. */
function findFolderConflicts(topologies: readonly LoadedTopology[]): Problem[] {
  const ids = topologies.map(idOf);
  return topologies.flatMap((topology, index) => {
    const id = ids[index] as string;
    const first = topologies[ids.indexOf(id)] as LoadedTopology;
    const nested = ids.find((other) => other.startsWith(`${id}/`));
    if (first === topology && nested === undefined) return [];
    const fix = first.props.namespace === topology.props.namespace ? '' : ', or move it into a subfolder of charts/';
    const message =
      first === topology
        ? `'name' is '${topology.name}', but a folder with that name already contains the topology ${nested}. Rename the topology or the folder.`
        : `'name' is '${topology.name}' both here and in ${formatLocation({ file: first.file, position: first.namePosition })}, so both would be written to the folder ${id}. Rename one of them${fix}.`;
    return [{ file: topology.file, position: topology.namePosition, message }];
  });
}

/**
 * Reports each pair of topologies that generate the same object, because applying one would silently overwrite the
 * other. For example, topologies named `x` and `x-sentinel` can both generate a StatefulSet `x-sentinel`.
 *
 * Topologies in different top-level subfolders of charts/ are not compared, because they may be for different clusters.
 */
function findCollisions(built: readonly ManifestFile[]): Problem[] {
  const owners = new Map<string, ManifestFile>();
  return built.flatMap((manifest) => {
    const problems = new Map<ManifestFile, Problem>();
    const environment = manifest.id.slice(0, manifest.id.indexOf('/') + 1);
    for (const { kind, metadata } of manifest.objects) {
      const place = metadata.namespace ? `in namespace ${metadata.namespace}` : 'in the same namespace';
      const object = `${kind} ${metadata.name} ${place}`;
      const owner = owners.get(environment + object) ?? manifest;
      owners.set(environment + object, owner);
      if (owner === manifest || problems.has(owner)) continue;
      const message = `'${manifest.name}' and '${owner.name}' (in ${owner.source}) both create the ${object}. Change the name or namespace of one of them.`;
      problems.set(owner, { file: manifest.source, message });
    }
    return [...problems.values()];
  });
}
