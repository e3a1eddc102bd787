import { GENERATED_MARK } from '../../shared/charts.js';
import type { ManifestFile } from '../../shared/manifests.js';
import { type OutputFile, objectFiles } from './form.js';

const FIXED = 'fixed.yaml';

/**
 * Generates a Kustomize base for a topology. An overlay can set the namespace, labels, annotations and images, and
 * apply patches.
 *
 * An overlay must not use `namePrefix`, `nameSuffix` or `replicas`, because Kustomize would not update the names and
 * the server count inside configuration files.
 *
 * The generated fixed.yaml enforces this rule. If an overlay uses one of these settings, Kustomize also writes the
 * value into the `restartPolicy` of init containers, so the API server rejects the StatefulSet. Unrelated StatefulSets
 * in the overlay are rejected too if they set that field, which is rare.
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
 * Moves the namespace out of the objects, so that kustomization.yaml can set it and an overlay can change it. The
 * objects are synthesized again, which also removes the namespace from text such as the Sentinels' addresses.
 *
 * A topology with a Certificate is returned unchanged, because the Certificate's DNS names need the namespace.
 */
export function withoutNamespace(manifest: ManifestFile): Pick<ManifestFile, 'namespace' | 'objects'> {
  const { name, namespace, renamed, objects } = manifest;
  if (namespace === undefined || isFixed(manifest)) return { objects };
  return { namespace, objects: renamed(name) };
}

/** Whether the namespace is fixed. It is if the topology has a Certificate, whose DNS names contain the namespace. */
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
# Overlays must not use namePrefix, nameSuffix or replicas. These fields do not update the names and the number of
# servers in the pods' configuration, so the servers would not find each other.
# If an overlay uses one of them, this file deliberately makes the StatefulSets invalid, and applying them fails with:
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
