import { type AnyEntries, entriesOf } from './mappings.js';
import { sameKey } from './nearest.js';

/** Of all keys, with those below them: `failover`, `failover.downAfter`. */
export function pathsOf(entries: AnyEntries, above: readonly string[] = []): string[][] {
  return Object.entries(entries).flatMap(([name, kind]) => {
    const path = [...above, name];
    return [path, ...pathsOf(entriesOf(kind), path)];
  });
}

/**
 * Where a key belongs that is unknown where it stands: the place that shares most of its path, and there the one that is
 * the least deep.
 */
export function placeOf(entries: AnyEntries, path: readonly string[]): readonly string[] | undefined {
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
