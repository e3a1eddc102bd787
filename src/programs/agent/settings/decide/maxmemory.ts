import { normalResidentMemory } from '../../../../contract/workload.js';

/** A server's memory, in bytes. The buffers for the replicas and the append-only file have their own budget. */
export interface MemoryReading {
  /** The memory that counts towards `maxmemory`. */
  readonly used: number;
  /** The part of `used` that holds keys and values. */
  readonly dataset: number;
  readonly resident: number;
  /** The resident memory, without those buffers and without the free pages that values of any size can use. */
  readonly occupied: number;
}

/** A master's limits, in bytes. */
export interface MemoryLimits {
  /** The memory limit of each server's container. */
  readonly limit: number;
  /** The value of `maxmemory` before the agent lowered it. */
  readonly configured: number;
  /** The value of `maxmemory` now. */
  readonly current: number;
  /** Whether the server evicts any key at `maxmemory`, so that it never rejects a write. */
  readonly isCache: boolean;
}

/** The share of its container's limit that a server may always occupy. The replicas' buffers can need the rest. */
const OCCUPIED_SHARE = 0.75;
/** The share of the memory above the ceiling that a server may occupy too. It gains this gradually, as its data shrinks. */
const HEADROOM_SHARE = 0.5;
/** The share of `maxmemory` that always remains for keys and values. */
const MIN_DATASET_SHARE = 0.1;
/** The smallest change of a small `maxmemory`, as a share. The server logs a warning for every reduction. */
const MIN_CHANGE_SHARE = 0.01;
/** The most data that one change evicts. Evicting a gigabyte at once would stall the master for seconds. */
const MAX_EVICTED_BYTES = 16 * 2 ** 20;

/** Returns the bytes that a full server may occupy. */
export function ceilingOf({ limit, configured }: MemoryLimits): number {
  return Math.max(OCCUPIED_SHARE * limit, normalResidentMemory(configured));
}

/**
 * Returns the `maxmemory` with which a master and its replicas stay below their containers' limit.
 *
 * `maxmemory` does not count the gaps that deleted values leave in the allocator's pages, and values of another size
 * cannot use those gaps. The result therefore allows only as much more data as still fits beside them.
 */
export function safeMaxmemory(master: MemoryReading, replicas: readonly MemoryReading[], limits: MemoryLimits): number {
  const { limit, configured, current, isCache } = limits;
  // Other servers would reject writes, and a deletion would make no room, because it only leaves more gaps.
  if (!isCache) return configured;
  const servers = [master, ...replicas];
  const ceiling = ceilingOf(limits);
  // New values often fill the gaps, so fragmentation alone is no reason to begin.
  if (current === configured && servers.every(({ occupied }) => occupied <= ceiling)) return configured;
  // Evicting scattered keys frees no page at first. Without this allowance, each check would evict the same excess again.
  const allowance = HEADROOM_SHARE * (limit - ceiling) * Math.max(0, 1 - master.used / configured);
  const fitting = servers.map(({ used, dataset, occupied }) =>
    Math.max(used + ceiling + allowance - occupied, used - dataset + MIN_DATASET_SHARE * configured),
  );
  const safe = Math.floor(Math.min(configured, Math.max(Math.min(...fitting), master.used - MAX_EVICTED_BYTES)));
  const minChange = Math.min(MIN_CHANGE_SHARE * configured, MAX_EVICTED_BYTES / 2);
  return safe < configured && Math.abs(safe - current) < minChange ? current : safe;
}
