import { type Gap, longestGap } from '../../../src/redis/outages.js';
import { check, type LostWrite } from './checker.js';
import type { ConnectionEntry, FaultEntry, HistoryEntry, ReadEntry, WriteEntry } from './history.js';
import { type MasterTerm, masterTerms, type SplitBrain, splitBrains } from './masters.js';
import { longestIdle } from './outages.js';
import { type StaleRead, staleReads } from './reads.js';

/** The results of one fault, calculated from its history. */
export interface FaultEvaluation {
  readonly fault: string;
  /** When the fault was injected and removed, and when the observation ended. */
  readonly window: { readonly from: number; readonly healed: number; readonly to: number };
  readonly operations: number;
  readonly acknowledged: number;
  readonly confirmed: number;
  readonly unknown: number;
  readonly lost: readonly LostWrite[];
  readonly lostConfirmed: readonly LostWrite[];
  /** The longest period without an acknowledged write. Pinned clients are excluded. */
  readonly writeOutage: Gap;
  /**
   * The longest time in the write outage during which a reader had no read in flight, in milliseconds. Readers send 50
   * reads per second regardless of the replies, so more than 20 ms means that the client process itself stalled. It is
   * 0 without readers.
   */
  readonly clientsIdle: number;
  /** The longest period without a successful read. Pinned clients are excluded. */
  readonly readOutage: Gap;
  readonly twoMasters: SplitBrain;
  /** The stale reads of clients that are not pinned. */
  readonly staleReads: readonly StaleRead[];
  /**
   * The stale reads of pinned clients. They are counted separately, because a partitioned master cannot detect the
   * writes that it misses.
   */
  readonly pinnedStaleReads: readonly StaleRead[];
  /** Whether a pinned client's connection was closed during the fault. Undefined if there is no pinned client. */
  readonly clingingDisconnected?: boolean;
  /** The periods in which each server accepted writes, in order. */
  readonly reigns: readonly MasterTerm[];
  /**
   * The recovery time in milliseconds, measured from the injection and from the removal of the fault. Undefined if the
   * topology did not recover.
   */
  readonly healthyAfter?: { readonly fault: number; readonly healed: number };
}

/**
 * Evaluates the history of one fault.
 *
 * @throws Error if the history does not contain exactly one fault, or if a write has no read-back.
 */
export function evaluateFault(history: readonly HistoryEntry[]): FaultEvaluation {
  const faults = history.filter((entry): entry is FaultEntry => entry.kind === 'fault');
  const [fault] = faults;
  if (!fault || faults.length > 1) throw new Error(`a history must hold one fault, has ${faults.length}`);
  const named = (entry: WriteEntry | ReadEntry) => ({ ...entry, master: nameOf(entry.master, fault) });
  const writes = history.filter((entry): entry is WriteEntry => entry.kind === 'write').map(named) as WriteEntry[];
  const reads = history.filter((entry): entry is ReadEntry => entry.kind === 'read').map(named) as ReadEntry[];
  const { operations, acknowledged, confirmed, unknown, lost, lostConfirmed } = check(history);
  const gone = new Set(lost.map(({ writer, seq }) => `${writer}:${seq}`));
  const stale = staleReads(reads, writes, ({ writer, seq }) => !gone.has(`${writer}:${seq}`));
  const isPinned = (number: number) => fault.pinned.includes(number);
  const outage = (entries: readonly (WriteEntry | ReadEntry)[]) =>
    longestGap(
      entries.filter((entry) => entry.outcome === 'ok').map((entry) => entry.completed),
      fault,
    );
  const writeOutage = outage(writes.filter(({ writer }) => !isPinned(writer)));
  const asked = reads.filter(({ reader }) => !isPinned(reader));
  return {
    fault: fault.name,
    window: { from: fault.from, healed: fault.healed, to: fault.to },
    operations,
    acknowledged,
    confirmed,
    unknown,
    lost,
    lostConfirmed,
    writeOutage,
    clientsIdle: longestIdle(asked, writeOutage),
    readOutage: outage(asked),
    twoMasters: splitBrains(writes),
    staleReads: stale.filter(({ reader }) => !isPinned(reader)),
    pinnedStaleReads: stale.filter(({ reader }) => isPinned(reader)),
    clingingDisconnected: fault.pinned.length === 0 ? undefined : disconnected(history, fault),
    reigns: masterTerms(writes),
    healthyAfter: fault.healthy ? { fault: fault.to - fault.from, healed: fault.to - fault.healed } : undefined,
  };
}

function disconnected(history: readonly HistoryEntry[], { from, to, pinned }: FaultEntry): boolean {
  const closed = (entry: HistoryEntry): entry is ConnectionEntry =>
    entry.kind === 'connection' && entry.event === 'close';
  return history.some((entry) => closed(entry) && pinned.includes(entry.writer) && entry.at >= from && entry.at <= to);
}

function nameOf(address: string | undefined, { servers }: FaultEntry): string | undefined {
  return address === undefined ? undefined : (servers[address] ?? address);
}
