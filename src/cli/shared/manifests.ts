import { App, Chart } from 'cdk8s';
import type { NamedProps } from '../../constructs/topology/props.js';
import { RedisSentinel } from '../../constructs/topology/redis-sentinel.js';
import { topologyWarnings } from '../../constructs/topology/warnings.js';
import { LAST_CHECKED } from '../../contract/versions/advisories.js';
import { outdatedImages } from '../../contract/versions/outdated.js';
import type { LoadedTopology } from '../../topology-file/load.js';
import { idOf } from './charts.js';
import { groupBy } from './collections.js';
import { containersOf, type KubeObject, type Workload } from './kubernetes.js';
import { today } from './phrases.js';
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
  const chart = new Chart(new App(), props.name, { namespace: props.namespace });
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
  for (const [{ source, image, message, remedy }, ...others] of groupBy(outdated, (one) => one.image + one.message)) {
    const more = others.length > 0 ? ` and ${others.length} more` : '';
    printError(`warning: ${source}${more}: ${image}: ${message} (as known on ${LAST_CHECKED}): ${remedy}`);
  }
}
