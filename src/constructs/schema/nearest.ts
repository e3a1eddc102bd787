/**
 * What the person probably meant: the known name nearest to the one that was typed, if any is near enough to be a slip
 * of the fingers (a third of its letters) rather than another name.
 */
export function nearest(typed: string, known: readonly string[]): string | undefined {
  let best: string | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const name of known) {
    const distance = editDistance(plain(typed), plain(name));
    if (distance < bestDistance) {
      best = name;
      bestDistance = distance;
    }
  }
  const isSlip = best !== undefined && bestDistance <= Math.max(1, Math.floor(best.length / 3));
  // Of `-x` nothing is left that could have been `-o`.
  return isSlip && bestDistance < plain(typed).length ? best : undefined;
}

/** The same but for capitals and signs between its parts. */
export function sameKey(a: string, b: string): boolean {
  return plain(a) === plain(b);
}

/** `down-after`, `down_after` and `DownAfter` are all `downAfter` to somebody. */
function plain(name: string): string {
  return name.slice(0, 64).toLowerCase().replaceAll(/[-_ ]/g, '');
}

/** Letters to insert, delete, replace, or swap with their neighbour (optimal string alignment). */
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
