import type { Store } from '../store.js';
import { dayOf, parseSegmentName, type Segment } from './segments.js';

/**
 * Returns the `archive` subfolder of a topology's backup folder. It holds the archived writes, in one subfolder for
 * each day.
 */
export const archiveIn = (store: Store): Store => store.within('archive');

const DAY = /^\d{4}-\d\d-\d\d$/;

/** Returns the days that have a folder, oldest first. */
export async function daysIn(archive: Store): Promise<string[]> {
  return (await archive.folders()).filter((name) => DAY.test(name)).sort();
}

/** Lists the segments of all days. A segment is a file that holds a part of the replication stream. */
export async function segmentsIn(archive: Store): Promise<Segment[]> {
  const segments: Segment[] = [];
  for (const day of await daysIn(archive)) {
    for (const { name, bytes } of await archive.within(day).list()) {
      const segment = parseSegmentName(name);
      if (segment && bytes !== 0 && dayOf(segment) === day) segments.push(segment);
    }
  }
  return segments;
}
