import { isForbidden, type Kubectl } from '../shared/kubectl.js';
import { newestFirst, type Pvc } from '../shared/kubernetes.js';

const DEFAULT_ANNOTATION = 'storageclass.kubernetes.io/is-default-class';

/**
 * Checks that the classes of the PVC templates exist, and returns the name of the default StorageClass. Returns
 * undefined if there is no default, or if the user may not list the classes.
 */
export async function defaultClassFor(templates: readonly Pvc[], kubectl: Kubectl, signal: AbortSignal) {
  const classes = await kubectl.list('storageclasses', {}, { signal }).catch((error: Error) => {
    if (!isForbidden(error.message)) throw error;
  });
  if (!classes) return undefined;
  const names = classes.map(({ metadata }) => metadata.name);
  for (const { storageClassName: name } of templates.map(({ spec }) => spec)) {
    if (!name || names.includes(name)) continue;
    throw new Error(
      `The StorageClass ${name} does not exist, so nothing was changed. Create it, or set \`storageClass\` to one of: ${names.join(', ')}.`,
    );
  }
  return newestFirst(classes).find(({ metadata }) => metadata.annotations?.[DEFAULT_ANNOTATION] === 'true')?.metadata
    .name;
}
