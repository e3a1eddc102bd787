import { type AnyEntries, entriesOf } from './mappings.js';
import { sameKey } from './nearest.js';

/** Returns the path of every key, including nested keys. */
export function pathsOf(entries: AnyEntries, above: readonly string[] = []): string[][] {
  return Object.entries(entries).flatMap(([name, kind]) => {
    const path = [...above, name];
    return [path, ...pathsOf(entriesOf(kind), path)];
  });
}

/**
 * Returns the correct path for a key that the user put in the wrong place, or undefined if no valid key has that name.
 * If several paths qualify, the one that shares the longest prefix with `path` wins. Ties go to the shorter path.
 */
export function correctPathOf(entries: AnyEntries, path: readonly string[]): readonly string[] | undefined {
  const key = path.at(-1) ?? '';
  const shared = (other: readonly string[]) => {
    const end = other.findIndex((step, i) => step !== path[i]);
    return end < 0 ? other.length : end;
  };
  const [best] = pathsOf(entries)
    .filter((other) => sameKey(other.at(-1) ?? '', key))
    .sort((a, b) => shared(b) - shared(a) || a.length - b.length);
  return best;
}
