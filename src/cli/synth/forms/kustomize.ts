import { GENERATED_MARK } from '../../shared/dist.js';
import type { ManifestFile } from '../../shared/manifests.js';
import { type OutputFile, objectFiles } from './form.js';

const FIXED = 'fixed.yaml';

/**
 * Generates a Kustomize base for a topology. An overlay can set the namespace, labels, annotations and images, and
 * apply patches.
 *
 * An overlay must not use `namePrefix`, `nameSuffix` or `replicas`, because the names and the number of servers also
 * appear in configuration text that Kustomize does not update.
 *
 * Kustomize has no way to forbid these three transformers. Instead, the generated fixed.yaml makes them write an
 * invalid `restartPolicy` into init containers, so that the API server rejects the result. fixed.yaml affects all
 * StatefulSets in the overlay. That field was chosen because few other StatefulSets set it.
 */
export function kustomizeFiles(manifest: ManifestFile, split: boolean): OutputFile[] {
  const { name } = manifest;
  const { namespace, objects: namespaceless } = withoutNamespace(manifest);
  const objects = objectFiles({ name, objects: namespaceless }, name, split);
  const resources = objects.map(({ path }) => path.slice(name.length + 1));
  const fixed = isFixed(manifest) ? `${FIXED_TEXT}${FIXED_NAMESPACE}` : FIXED_TEXT;
  return [
    { path: `${name}/kustomization.yaml`, bytes: Buffer.from(kustomization(resources, namespace)) },
    { path: `${name}/${FIXED}`, bytes: Buffer.from(fixed) },
    ...objects,
  ];
}

/**
 * Synthesizes the objects without a namespace, and returns the namespace separately for kustomization.yaml. An overlay
 * can then change the namespace, because no text such as a Sentinel's address contains it.
 *
 * If the topology has a Certificate, the objects are returned unchanged, because the Certificate's DNS names must
 * contain the namespace.
 */
export function withoutNamespace(manifest: ManifestFile): Pick<ManifestFile, 'namespace' | 'objects'> {
  const { name, namespace, renamed, objects } = manifest;
  if (namespace === undefined || isFixed(manifest)) return { objects };
  return { namespace, objects: renamed(name) };
}

/** Whether the topology's namespace cannot be changed, because it is part of the DNS names of a Certificate. */
function isFixed({ objects }: ManifestFile): boolean {
  return objects.some(({ kind }) => kind === 'Certificate');
}

function kustomization(resources: readonly string[], namespace: string | undefined): string {
  return `# ${GENERATED_MARK}. This is a base. List this folder in the resources of an overlay, and make changes there.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
${namespace === undefined ? '' : `namespace: ${namespace}\n`}resources:
${resources.map((file) => `  - ${file}`).join('\n')}
configurations:
  - ${FIXED}
`;
}

const REJECTED_FIELD = `  - kind: StatefulSet
    path: spec/template/spec/initContainers/restartPolicy`;

const FIXED_TEXT = `# ${GENERATED_MARK}.
# The configuration in the pods contains the names of Services and pods, and the number of servers. namePrefix, nameSuffix
# and replicas would change only the objects, and the servers would not find each other. So if an overlay uses one of
# them, this file deliberately makes the StatefulSets invalid, and applying them fails with:
#   spec.template.spec.initContainers[0].restartPolicy: Unsupported value
# Set 'name' and 'servers' in the topology instead, and run synth again.
namePrefix:
${REJECTED_FIELD}
nameSuffix:
${REJECTED_FIELD}
replicas:
${REJECTED_FIELD}
`;

const FIXED_NAMESPACE = `# The namespace cannot be changed either, because it is part of the DNS names in the certificate.
namespace:
${REJECTED_FIELD}
`;
