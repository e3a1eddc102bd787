import { pruneArchive } from './archive/contents.js';
import type { Store } from './store.js';
import { prune } from './take.js';

/**
 * Removes those beyond the newest `keep`, and what was written before them, where the store lets it. A key that may not delete and an object lock are there on
 * purpose, and the backup just taken is good all the same.
 * @returns what to say of it. Undefined: there was nothing to remove
 */
export async function retain(store: Store, keep: number, now?: Date): Promise<string | undefined> {
  try {
    const removed = [...(await prune(store, keep, now)), ...(await pruneArchive(store))];
    return removed.length > 0 ? `removed ${removed.join(' ')}` : undefined;
  } catch (error) {
    return `kept more than ${keep}, as the store does not let them be removed: leave that to its own rules, or allow it (${(error as Error).message})`;
  }
}
