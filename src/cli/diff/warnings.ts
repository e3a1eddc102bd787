import type { ManifestFile } from '../shared/manifests.js';
import { asInvoked } from '../shared/suggested.js';
import { compare } from './compare.js';
import { objectsTogether, topologiesIn } from './objects.js';

/**
 * Returns the warnings that `synth` prints for changes that are dangerous or that Kubernetes would reject.
 * @param before the texts of the previously generated manifest files
 */
export function warnings(before: readonly string[], { id, source, objects }: ManifestFile): string[] {
  const old = topologiesIn(objectsTogether(before));
  return [...topologiesIn(objects)].flatMap(([topology, after]) => {
    if (!old.has(topology)) return [];
    const { findings } = compare({ topology: id, before: old.get(topology), after, operand: source });
    return findings
      .filter(({ kind }) => kind !== 'change')
      .map(({ message, advice, commands = [] }) => {
        const remedy = [advice, commands.map(asInvoked).join('; ')].filter((part) => part).join(': ');
        return `warning: ${source}: ${message}. ${remedy}`.replaceAll('`', '');
      });
  });
}
