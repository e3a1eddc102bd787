import type { WriteEntry } from './history.js';

/**
 * A longer gap between a server's acknowledged writes starts a new period, in milliseconds. A failover and a failback
 * together always take longer.
 */
const TERM_GAP_MS = 1000;

/** A period in which one server continuously accepted writes. */
export interface MasterTerm {
  readonly server: string;
  /** When the first write was acknowledged. */
  readonly from: number;
  /** When the last acknowledged write was sent. */
  readonly to: number;
  readonly acknowledged: number;
}

/** The evidence of split brain in a history. */
export interface SplitBrain {
  /** How long two servers both accepted writes, in milliseconds. */
  readonly ms: number;
  /** The number of writes that one server accepted during another server's period as master. */
  readonly writes: number;
}

/**
 * Returns the periods in which each server accepted writes, ordered by start. A period runs from the first reply to the
 * last request, so network delays cannot make it appear longer than it was.
 */
export function masterTerms(writes: readonly WriteEntry[]): MasterTerm[] {
  const open = new Map<string, WriteEntry[]>();
  const found: MasterTerm[] = [];
  const close = (server: string, own: readonly WriteEntry[]) => {
    const first = own[0] as WriteEntry;
    const to = own.reduce((latest, { invoked }) => Math.max(latest, invoked), first.invoked);
    found.push({ server, from: first.completed, to, acknowledged: own.length });
  };
  for (const write of acknowledged(writes)) {
    const server = write.master as string;
    const own = open.get(server) ?? [];
    const last = own.at(-1);
    if (last && write.completed - last.completed > TERM_GAP_MS) {
      close(server, own);
      open.set(server, [write]);
    } else {
      own.push(write);
      open.set(server, own);
    }
  }
  for (const [server, own] of open) close(server, own);
  return found.sort((a, b) => a.from - b.from);
}

/**
 * Detects split brain without false positives. It measures how long the periods of different servers overlap, and
 * counts the writes that lie entirely within another server's period. This needs a client pinned to the old master,
 * because Sentinel clients leave it.
 */
export function splitBrains(writes: readonly WriteEntry[]): SplitBrain {
  const all = masterTerms(writes);
  let ms = 0;
  const enclosed = new Set<WriteEntry>();
  for (const [i, one] of all.entries()) {
    for (const other of all.slice(i + 1)) {
      if (one.server === other.server) continue;
      ms += Math.max(0, Math.min(one.to, other.to) - Math.max(one.from, other.from));
    }
  }
  for (const write of acknowledged(writes)) {
    const inside = (reign: MasterTerm) =>
      reign.server !== write.master && reign.from < write.invoked && write.completed < reign.to;
    if (all.some(inside)) enclosed.add(write);
  }
  return { ms, writes: enclosed.size };
}

const acknowledged = (writes: readonly WriteEntry[]): WriteEntry[] =>
  writes
    .filter((write) => write.outcome === 'ok' && write.master !== undefined)
    .sort((a, b) => a.completed - b.completed);
