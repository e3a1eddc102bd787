import { loadTopologies } from '../../topology-file/load.js';
import { type Problem, TopologyFileError } from '../../topology-file/problem.js';
import { filesOf, findSources } from '../shared/charts.js';
import { type ManifestFile, topologyManifest } from '../shared/manifests.js';

/**
 * Validates topologies and builds their manifests, without writing anything. Both `synth` and `validate` use this.
 * @param operands Files, folders or names of topologies. If empty, all topologies in charts/.
 * @throws TopologyFileError with all problems in all files
 */
export function manifests(operands: readonly string[]): ManifestFile[] {
  const built = loadTopologies(operands.length === 0 ? findSources() : filesOf(operands)).map(topologyManifest);
  const problems = findCollisions(built);
  if (problems.length > 0) throw new TopologyFileError(problems);
  return built;
}

/**
 * Reports each pair of topologies that generate the same object, because applying one would silently overwrite the other's.
 * For example, topology `x` with separate Sentinels has a StatefulSet `x-sentinel`, and so does topology `x-sentinel`.
 */
function findCollisions(built: readonly ManifestFile[]): Problem[] {
  const owners = new Map<string, ManifestFile>();
  return built.flatMap((manifest) => {
    const problems = new Map<ManifestFile, Problem>();
    for (const { kind, metadata } of manifest.objects) {
      const place = metadata.namespace ? `in namespace ${metadata.namespace}` : 'in the same namespace';
      const object = `${kind} ${metadata.name} ${place}`;
      const owner = owners.get(object) ?? manifest;
      owners.set(object, owner);
      if (owner === manifest || problems.has(owner)) continue;
      const message = `'${manifest.name}' and '${owner.name}' of ${owner.source} both make the ${object}; give one of them another name or namespace`;
      problems.set(owner, { file: manifest.source, message });
    }
    return [...problems.values()];
  });
}
