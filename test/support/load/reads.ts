import type { ReadEntry, WriteEntry } from './history.js';

/** A read that returned an older value than a write that was acknowledged before the read was sent. */
export interface StaleRead {
  readonly reader: number;
  readonly invoked: number;
  readonly master?: string;
  readonly writer: number;
  readonly value: string | null;
  /** The lowest sequence number that the read should have returned. */
  readonly expected: number;
  /** The time from the acknowledgement of the first missed write to the read, in milliseconds. */
  readonly ms: number;
}

interface History {
  readonly seqs: readonly number[];
  readonly completed: readonly number[];
  /** The writes with an unknown outcome. These can be applied late and overwrite a newer register value. */
  readonly unknown: ReadonlySet<number>;
}

/**
 * Finds stale reads. Only writes for which `survives` is true count, so that a lost write is not also reported as a
 * stale read.
 */
export function staleReads(
  reads: readonly ReadEntry[],
  writes: readonly WriteEntry[],
  survives: (write: WriteEntry) => boolean,
): StaleRead[] {
  const histories = new Map<number, History>();
  const historyOf = (writer: number): History => {
    let history = histories.get(writer);
    if (!history) {
      history = historyFrom(
        writes.filter((write) => write.writer === writer),
        survives,
      );
      histories.set(writer, history);
    }
    return history;
  };
  return reads
    .filter((read) => read.outcome === 'ok')
    .flatMap((read) => (read.values ?? []).flatMap((value, writer) => missed(read, writer, value, historyOf(writer))));
}

function historyFrom(writes: readonly WriteEntry[], survives: (write: WriteEntry) => boolean): History {
  const sure = writes.filter((write) => write.outcome === 'ok' && survives(write)).sort((a, b) => a.seq - b.seq);
  return {
    seqs: sure.map(({ seq }) => seq),
    completed: sure.map(({ completed }) => completed),
    unknown: new Set(writes.filter(({ outcome }) => outcome === 'unknown').map(({ seq }) => seq)),
  };
}

function missed(read: ReadEntry, writer: number, value: string | null, history: History): StaleRead[] {
  const seen = value === null ? -1 : Number(value);
  const { seqs, completed, unknown } = history;
  // A writer has one write in flight at a time, so its completion times are sorted and can be searched.
  const before = firstIndex(completed, (at) => at >= read.invoked);
  const expected = seqs[before - 1];
  if (expected === undefined || seen >= expected || unknown.has(seen)) return [];
  const first = firstIndex(seqs, (seq) => seq > seen);
  const ms = read.invoked - (completed[first] as number);
  return [{ reader: read.reader, invoked: read.invoked, master: read.master, writer, value, expected, ms }];
}

/** Returns the first index at which `holds` is true, or the length if there is none. Uses binary search. */
function firstIndex(values: readonly number[], holds: (value: number) => boolean): number {
  let low = 0;
  let high = values.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(values[middle] as number)) high = middle;
    else low = middle + 1;
  }
  return low;
}
