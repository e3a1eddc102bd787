import { type Gap, longestGap, type Window } from '../../../src/redis/outages.js';
import type { ReadEntry, WriteEntry } from './history.js';

/** The name and time window of a fault. */
export interface FaultWindow extends Window {
  readonly name: string;
}

export interface Outage extends Gap {
  readonly fault: string;
  /** The longest gap of each individual writer. */
  readonly perWriter: ReadonlyMap<number, Gap>;
}

/** Returns the longest gap between acknowledged writes during a fault, overall and for each writer. */
export function outageOf(writes: readonly WriteEntry[], fault: FaultWindow): Outage {
  const acknowledged = writes.filter((write) => write.outcome === 'ok');
  const perWriter = new Map<number, Gap>();
  for (const writer of new Set(writes.map((write) => write.writer))) {
    perWriter.set(writer, longestGap(acknowledged.filter((write) => write.writer === writer).map(completion), fault));
  }
  return { fault: fault.name, ...longestGap(acknowledged.map(completion), fault), perWriter };
}

/** Returns the longest time within `gap` in which a reader had no read in flight, in milliseconds. */
export function longestIdle(reads: readonly ReadEntry[], gap: Gap): number {
  const latest = new Map<number, number>();
  let longest = 0;
  for (const { reader, invoked, completed } of [...reads].sort((a, b) => a.invoked - b.invoked)) {
    const since = Math.max(latest.get(reader) ?? invoked, gap.from);
    longest = Math.max(longest, Math.min(invoked, gap.to) - since);
    latest.set(reader, completed);
  }
  return longest;
}

const completion = (write: WriteEntry): number => write.completed;
