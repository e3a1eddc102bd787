import { loadTopologies } from '../../topology-file/load.js';
import { filesOf } from '../shared/charts.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { topologyManifest } from '../shared/manifests.js';

/**
 * Synthesizes a topology file for a local run. Leaves out the init containers that copy files from images, because a
 * local run has no images.
 */
export function localObjects(file: string): readonly KubeObject[] {
  const [topology] = loadTopologies(filesOf([file]));
  if (!topology) return [];
  const { shell: _shell, programs: _programs, ...images } = topology.props.images ?? {};
  return topologyManifest({ ...topology, props: { ...topology.props, images } }).objects;
}
