import { backupsIn, nameAt } from '../manifest.js';
import type { Store } from '../store.js';
import { archiveIn, basesIn, partsIn, type StoredBackup } from './contents.js';
import { missingIn, planFor, spansOf, timeText } from './coverage.js';
import type { Part } from './parts.js';
import { type Written, writtenIn } from './replay.js';

/** What is played after a dump. */
export interface Log {
  /** The last second of it, in UTC. */
  readonly until: string;
  /** Where it was not heard at that moment: since when. What was written from then on has a later time. */
  readonly unheardSince?: string;
  read(): AsyncIterable<readonly Written[]>;
}

/** As `restore.time` has it. */
export const MOMENT = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/;

/** @throws Error - where that moment cannot be restored, with those that can */
export async function findMoment(store: Store, moment: string): Promise<{ base: StoredBackup; log: Log }> {
  const archive = archiveIn(store);
  const [parts, bases] = [await partsIn(archive), await basesIn(store)];
  const second = Date.parse(moment) / 1000;
  const plan = planFor(second, parts, bases);
  if (!plan) {
    const spans = spansOf(parts, bases).map(({ from, to }) => `from ${from} to ${to}`);
    const known =
      spans.length === 0 ? 'no moment can be restored' : `any second can be restored ${spans.join(', and ')}`;
    throw new Error([`${moment} is not covered: ${known}`, ...missingIn(parts)].join('; '));
  }
  const { base } = plan;
  const [before, last] = plan.parts.slice(-2) as [Part, Part];
  return {
    base,
    log: {
      until: moment,
      unheardSince: last.begin > second ? timeText(before.end) : undefined,
      read: () => writtenIn(archive, plan.parts, { after: base.offset, until: second }),
    },
  };
}

/** The last second that can be restored. Undefined: there is none, or a scheduled backup is newer. */
export async function lastMoment(store: Store): Promise<string | undefined> {
  const spans = spansOf(await partsIn(archiveIn(store)), await basesIn(store));
  const last = spans
    .map(({ to }) => to)
    .sort()
    .at(-1);
  const newest = backupsIn(await store.list()).find(({ isComplete }) => isComplete);
  return last !== undefined && newest && newest.name > nameAt(new Date(last)) ? undefined : last;
}
