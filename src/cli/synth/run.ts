import { loadTopologies } from '../../topology-file/load.js';
import { TopologyFileError } from '../../topology-file/problem.js';
import { filesOf, findSources } from '../shared/charts.js';
import { type ManifestFile, topologyManifest } from '../shared/manifests.js';
import { Collisions } from './collisions.js';

/**
 * Validates topologies and builds their manifests, without writing anything. Both `synth` and `validate` use this.
 * @param operands Files, folders or names of topologies. If empty, all topologies in charts/.
 * @throws TopologyFileError with all problems in all files
 */
export function manifests(operands: readonly string[]): ManifestFile[] {
  const built = loadTopologies(operands.length === 0 ? findSources() : filesOf(operands)).map(topologyManifest);
  const collisions = new Collisions();
  const problems = built.flatMap((manifest) =>
    collisions.add(manifest).map((message) => ({ file: manifest.source, message })),
  );
  if (problems.length > 0) throw new TopologyFileError(problems);
  return built;
}
