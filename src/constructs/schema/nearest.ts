/**
 * Suggests a correction for a misspelled name: returns the closest known name, or undefined if none is close. Up to a
 * third of the name's characters may differ. Case, hyphens, underscores and spaces are ignored.
 */
export function nearest(typed: string, known: readonly string[]): string | undefined {
  let best: string | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const name of known) {
    const distance = editDistance(normalize(typed), normalize(name));
    if (distance < bestDistance) {
      best = name;
      bestDistance = distance;
    }
  }
  const isTypo = best !== undefined && bestDistance <= Math.max(1, Math.floor(best.length / 3));
  // At least one character must match, so that `-x` is not corrected to `-o`.
  return isTypo && bestDistance < normalize(typed).length ? best : undefined;
}

/** Whether two keys are equal apart from case, hyphens, underscores and spaces. */
export function sameKey(a: string, b: string): boolean {
  return normalize(a) === normalize(b);
}

/** Normalizes a name, so that `down-after`, `down_after` and `DownAfter` all match `downAfter`. */
function normalize(name: string): string {
  return name.slice(0, 64).toLowerCase().replaceAll(/[-_ ]/g, '');
}

/**
 * Returns the optimal string alignment distance: the number of insertions, deletions, substitutions and adjacent swaps.
 */
function editDistance(a: string, b: string): number {
  const rows: number[][] = [];
  const at = (i: number, j: number) => rows[i]?.[j] ?? 0;
  for (let i = 0; i <= a.length; i++) {
    const row: number[] = [i];
    rows.push(row);
    for (let j = 1; j <= b.length; j++) {
      if (i === 0) {
        row.push(j);
        continue;
      }
      const replaced = at(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const swapped =
        i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? at(i - 2, j - 2) + 1 : replaced;
      row.push(Math.min(replaced, swapped, at(i - 1, j) + 1, at(i, j - 1) + 1));
    }
  }
  return at(a.length, b.length);
}
