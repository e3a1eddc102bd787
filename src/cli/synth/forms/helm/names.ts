import { isMapping } from '../../../../constructs/schema/value-kind.js';
import type { KubeObject } from '../../../shared/kubernetes.js';
import type { ManifestFile } from '../../../shared/manifests.js';

/** The template expression for the topology's name. */
export const NAME = '{{ .Values.name }}';
const NAMESPACE = '{{ .Release.Namespace }}';

/** Placeholders for the topology's name and namespace. These strings occur nowhere else in a manifest. */
const NAME_PLACEHOLDER = 'in-place-of-the-name';
const NAMESPACE_PLACEHOLDER = 'in-place-of-the-namespace';
const PLACEHOLDERS = new RegExp(`${NAMESPACE_PLACEHOLDER}|${NAME_PLACEHOLDER}`, 'g');

/** Matches the content hash in an object's name. */
const HASH = /-[0-9a-f]{8}(?![0-9a-z])/g;

/**
 * Turns a topology's objects into Helm templates in which the name and namespace are variables.
 *
 * The topology is synthesized a second time with placeholders, and the two results are compared. A plain search and
 * replace would also change unrelated text that happens to contain the name.
 */
export function templateObjects({ name, namespace = '', objects, renamed }: ManifestFile): KubeObject[] {
  const others = renamed(NAME_PLACEHOLDER, NAMESPACE_PLACEHOLDER);
  return objects.map((object, i) => merge(object, others[i]) as KubeObject);

  function merge(plain: unknown, other: unknown): unknown {
    if (typeof plain === 'string' && typeof other === 'string') return mergeText(plain, other);
    if (Array.isArray(plain) && Array.isArray(other)) return plain.map((each, i) => merge(each, other[i]));
    if (isMapping(plain) && isMapping(other)) {
      return Object.fromEntries(
        Object.entries(other).map(([key, value]) => [mergeText(named(key), key), merge(plain[named(key)], value)]),
      );
    }
    return plain;
  }

  function named(text: string): string {
    return text.replaceAll(PLACEHOLDERS, (found) => (found === NAME_PLACEHOLDER ? name : namespace));
  }

  function mergeText(plain: string, other: string): string {
    if (plain === other) return escaped(plain);
    // The placeholders change the content hashes, so restore the original hashes. Object names stay unique, because
    // they also contain the topology's name.
    const withHashes = other.replaceAll(HASH, (hash, before: number) => {
      const at = named(other.slice(0, before)).length;
      return plain.slice(at, at + hash.length);
    });
    if (named(withHashes) !== plain) {
      throw new Error(`Cannot generate the chart's template: '${plain}' does not match '${other}'. This is a bug.`);
    }
    return escaped(withHashes).replaceAll(PLACEHOLDERS, (found) => (found === NAME_PLACEHOLDER ? NAME : NAMESPACE));
  }
}

/** Escapes `{{`, so that Helm does not treat it as a template action. */
function escaped(text: string): string {
  return text.replaceAll('{{', '{{ `{{` }}');
}
