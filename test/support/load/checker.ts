import type { HistoryEntry, ReadBackEntry, WriteEntry } from './history.js';
import { type FaultWindow, type Outage, outageOf } from './outages.js';

/** An acknowledged write whose key was missing or had another value at the end. */
export interface LostWrite {
  readonly writer: number;
  readonly seq: number;
  readonly acknowledgedAt: number;
  readonly master?: string;
  readonly waited?: number;
  /** The value that was read back, or null if the key was missing. */
  readonly found: string | null;
}

export interface Report {
  readonly operations: number;
  readonly acknowledged: number;
  /** The number of acknowledged writes that WAIT confirmed on at least one replica. */
  readonly confirmed: number;
  readonly refused: number;
  readonly unknown: number;
  /** The number of writes with an unknown outcome that were present at the end. */
  readonly unknownApplied: number;
  readonly lost: readonly LostWrite[];
  readonly lostConfirmed: readonly LostWrite[];
  readonly outages: readonly Outage[];
}

/**
 * Checks a finished history for lost writes, and measures the outage during each fault. It finds every acknowledged
 * write that is missing or different in the read-back. It cannot detect a write that was lost temporarily.
 *
 * @throws Error if a write has no read-back, because such a history proves nothing.
 */
export function check(history: readonly HistoryEntry[], faults: readonly FaultWindow[] = []): Report {
  const writes = history.filter((entry): entry is WriteEntry => entry.kind === 'write');
  const readBack = new Map(
    history
      .filter((entry): entry is ReadBackEntry => entry.kind === 'read-back')
      .map((entry) => [`${entry.writer}:${entry.seq}`, entry.value]),
  );
  const found = (write: WriteEntry): string | null => {
    const value = readBack.get(`${write.writer}:${write.seq}`);
    if (value === undefined) {
      throw new Error(
        `write ${write.seq} of writer ${write.writer} was never read back: the history is incomplete (stop the load before copying it)`,
      );
    }
    return value;
  };
  const of = (outcome: WriteEntry['outcome']) => writes.filter((write) => write.outcome === outcome);
  const acknowledged = of('ok');
  const lost = acknowledged
    .filter((write) => found(write) !== String(write.seq))
    .map((write) => ({
      writer: write.writer,
      seq: write.seq,
      acknowledgedAt: write.completed,
      master: write.master,
      waited: write.waited,
      found: found(write),
    }));
  return {
    operations: writes.length,
    acknowledged: acknowledged.length,
    confirmed: acknowledged.filter(isConfirmed).length,
    refused: of('error').length,
    unknown: of('unknown').length,
    unknownApplied: of('unknown').filter((write) => found(write) !== null).length,
    lost,
    lostConfirmed: lost.filter(isConfirmed),
    outages: faults.map((fault) => outageOf(writes, fault)),
  };
}

/**
 * Returns the lost writes that were acknowledged after the previous fault's window and up to the end of this one. This
 * is only a debugging aid, because a later fault may have lost them.
 */
export function lostBy(lost: readonly LostWrite[], faults: readonly FaultWindow[], index: number): LostWrite[] {
  const from = index === 0 ? Number.NEGATIVE_INFINITY : (faults[index - 1] as FaultWindow).to;
  const to = index === faults.length - 1 ? Number.POSITIVE_INFINITY : (faults[index] as FaultWindow).to;
  return lost.filter((write) => write.acknowledgedAt > from && write.acknowledgedAt <= to);
}

const isConfirmed = (write: { readonly waited?: number }): boolean => (write.waited ?? 0) >= 1;
