/** A failed check, with the observed state, the expected state and the fix. Results in exit code 1. */
export class Unhealthy extends Error {
  constructor(
    readonly found: string,
    readonly expected: string,
    readonly fix: string,
  ) {
    super(`${found}, expected ${expected}; ${fix}`);
  }
}

/** A check whose result cannot be determined, for example because a server did not reply. Results in exit code 2. */
export class Unknown extends Error {}

export function listed(items: readonly string[]): string {
  return items.length === 0 ? 'none' : items.join(', ');
}

/**
 * Checks all items concurrently. `check` returns a problem, or undefined if the item is fine. Throws `Unhealthy` if
 * there is any problem, and otherwise `Unknown` if any item could not be checked.
 */
export async function checkEach<T>(
  items: readonly T[],
  check: (item: T) => Promise<string | undefined>,
  remedy: Remedy,
): Promise<void> {
  const settled = await Promise.allSettled(items.map(check));
  const wrong = settled.flatMap((one) => (one.status === 'fulfilled' && one.value !== undefined ? [one.value] : []));
  if (wrong.length > 0) throw new Unhealthy(listed(wrong), remedy.expected, remedy.fix);
  const errors = settled.flatMap((one) => (one.status === 'rejected' ? [messageOf(one.reason)] : []));
  if (errors.length > 0) throw new Unknown(listed(errors));
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** The expected result of a check, and how to fix a deviation. */
export type Remedy = Pick<Unhealthy, 'expected' | 'fix'>;
