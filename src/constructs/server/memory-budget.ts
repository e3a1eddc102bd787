import { Size } from 'cdk8s';
import type { Engine } from '../../contract/engine/engine.js';
import { bytes, KIB, MIB } from '../schema/quantities.js';

/**
 * The default `maxmemory` is `memory * MAXMEMORY_SHARE - MAXMEMORY_RESERVE`. The reserve is a fixed size, because even
 * a small server needs memory for the process itself and for copy-on-write during a fork. After changing either
 * constant, run `node bench/run.ts bench/memory`.
 */
const MAXMEMORY_SHARE = 0.76;
const MAXMEMORY_RESERVE = 28 * MIB;
/**
 * The default backlog, as a fraction of the memory limit. The fraction is low, because a small server needs its memory
 * for data, and a full sync of little data is cheap.
 */
const BACKLOG_SHARE = 1 / 32;
/**
 * An ample replication backlog, in bytes. At 1 MiB/s of writes, a replica can be gone for a minute without needing a
 * full sync.
 */
const AMPLE_BACKLOG = 64 * MIB;
/**
 * The default replication backlog of a large server, as a fraction of the memory limit. It applies if it is larger than
 * `AMPLE_BACKLOG`, because a full sync of a large data set is expensive.
 */
const MIN_BACKLOG_SHARE = 0.01;
/**
 * The largest replication backlog, as a fraction of `maxmemory`. This is half of the 90% that remains after the minimum
 * budget for client buffers.
 */
const MAX_BACKLOG_SHARE = 0.45;
/**
 * The smallest `maxmemory` that a user may set, in bytes. At this size, the client buffers have room for about 600
 * clients that reconnect at once.
 */
const MIN_MAXMEMORY = 64 * MIB;
/**
 * The fraction of the memory limit that must stay free for the fork of a full sync or an AOF rewrite.
 *
 * `maxmemoryBounds()` reserves this fraction twice: once for the fork, and once for the replicas' buffers.
 */
const MIN_FORK_SHARE = 0.05;
/** The minimum budget for client buffers, as a fraction of `maxmemory`. */
const MIN_CLIENTS_SHARE = 0.1;
/**
 * The maximum budget for client buffers, as a fraction of `maxmemory`. It caps the budget on a small server, which
 * cannot afford the buffers for `MIN_CLIENTS` clients that reconnect at once.
 */
const MAX_CLIENTS_SHARE = 0.35;
const MIN_CLIENTS = 2000;
/** Redis' default for `maxclients`. */
const DEFAULT_MAX_CLIENTS = 10_000;
/** Redis' default for `proto-max-bulk-len`. */
const DEFAULT_MAX_VALUE = 512 * MIB;
/**
 * The maximum size of a Redis value, as a fraction of the client output buffer limit. The fraction is below 1, because
 * the allocator can round a value's size up by a quarter.
 */
const VALUE_SHARE = 0.8;
/**
 * The memory of a client for 1 to 2 s after it connects, mostly two 16 KiB buffers. All clients need this much if they
 * reconnect at once. Measured with Redis 7.0, 8.0 and 8.6, and Valkey 9.1.
 */
const NEW_CLIENT_BYTES = 38 * KIB;
/**
 * The memory of an established client with short commands and replies. Before Redis 8.0, a client needs more, because
 * it keeps one of its two initial 16 KiB buffers.
 */
const CLIENT_BYTES = 2.5 * KIB;
const CLIENT_BYTES_BEFORE_8 = 23 * KIB;
/**
 * The fraction of the memory limit for buffering writes that arrive during a full sync. If the writes exceed the
 * buffer, the sync is aborted, so that the master does not run out of memory.
 */
const REPLICAS_SHARE = 0.2;
/**
 * The desired buffer for writes during a full sync, in bytes: about 30 s of writes at 2 MiB/s. On a small server, the
 * buffer is limited to `MAX_REPLICAS_SHARE` of the memory limit.
 */
const AMPLE_REPLICA_BUFFER = 64 * MIB;
const MAX_REPLICAS_SHARE = 0.25;
/** The allowance for the server process itself. An empty server uses 14 MiB, measured with Redis 8.0 and Valkey 8.1. */
const EMPTY_PROCESS_BYTES = 16 * MIB;
/**
 * The allowance for allocator fragmentation, as a fraction of `maxmemory`. Data of mixed sizes uses 3 to 10% more than
 * Redis counts.
 */
const FRAGMENTATION = 0.05;
/** `memoryForData` rounds up to a multiple of this size. */
const MEMORY_STEP = 64 * MIB;

/**
 * The minimum memory limit of a server. With a much lower limit, the default `maxmemory` would fall below
 * `MIN_MAXMEMORY`.
 */
export const MIN_MEMORY = 128 * MIB;

/**
 * The division of a server's memory limit, in bytes. Every memory limit in redis.conf is derived from it:
 *
 *     memory    = maxmemory + replicas + fork + process
 *     maxmemory = data + backlog + clients
 *
 * `replicas` is outside `maxmemory`, because Redis counts the replicas' buffers only up to the size of the backlog.
 *
 * The server enforces a limit for every part except `fork` and `process`. Copy-on-write can use more than `fork` if
 * writes change many different 4 KiB pages during an AOF rewrite or a full sync.
 */
export interface MemoryBudget {
  readonly memory: number;
  readonly maxmemory: number;
  /** The bytes of `maxmemory` that are left for data if the backlog and the clients use all of their budgets. */
  readonly data: number;
  /**
   * The size in bytes of the replication backlog (`repl-backlog-size`), for partial resyncs. The default is 1/32 of
   * `memory`, capped at 64 MiB or 1% of `memory`, whichever is larger.
   */
  readonly backlog: number;
  /**
   * The limit in bytes for the buffers of all clients except replicas (`maxmemory-clients`).
   *
   * The limit has room for many clients that reconnect at once. Otherwise, Redis would disconnect the Sentinels: among
   * clients with equally large buffers, it evicts the oldest connections first.
   */
  readonly clients: number;
  /** The bytes by which the replicas' output buffers may exceed the backlog. */
  readonly replicas: number;
  /** The bytes reserved for copy-on-write during a fork. */
  readonly fork: number;
  /** The bytes reserved for the process itself and for allocator fragmentation. */
  readonly process: number;
}

/** The parts of the memory budget that users can set. */
export interface BudgetOptions {
  /** The `maxmemory` limit in bytes. @default - derived from the memory limit */
  readonly maxmemory?: number;
  /** The replication backlog in bytes. @default - derived from the memory limit */
  readonly replicationBacklog?: number;
}

/** Divides a server's memory limit, which is given in bytes, into the parts of `MemoryBudget`. */
export function memoryBudget(memory: number, options: BudgetOptions = {}): MemoryBudget {
  const { maxmemory = defaultMaxmemory(memory), replicationBacklog: backlog = defaultBacklog(memory) } = options;
  const clients = clientsBudget(maxmemory);
  const process = EMPTY_PROCESS_BYTES + Math.floor(maxmemory * FRAGMENTATION);
  const left = memory - maxmemory - process - Math.floor(memory * MIN_FORK_SHARE);
  const replicas = Math.max(0, Math.min(replicaBuffer(memory) - backlog, left));
  return {
    memory,
    maxmemory,
    data: maxmemory - backlog - clients,
    backlog,
    clients,
    replicas,
    fork: memory - maxmemory - replicas - process,
    process,
  };
}

/**
 * Returns the smallest memory limit whose default `maxmemory` has room for `data` bytes and the replication backlog.
 * The result is in bytes, rounded up to a multiple of 64 MiB.
 */
export function memoryForData(data: number, replicationBacklog?: number): number {
  const shortfall = (memory: number) => {
    const budget = memoryBudget(memory, { replicationBacklog });
    return Math.max(data - budget.data, budget.backlog - largestBacklog(budget));
  };
  let memory = MIN_MEMORY;
  // Each byte of data needs more than one byte of memory, so adding the shortfall never overshoots the smallest
  // sufficient limit.
  for (let missing = shortfall(memory); missing > 0; missing = shortfall(memory)) {
    memory += Math.ceil(missing / MEMORY_STEP) * MEMORY_STEP;
  }
  return memory;
}

/** Returns the memory of a server that is full of data, but has no replicas and does not fork. */
export function dataMemory(memory: number, explicitMaxmemory?: number): Size {
  const { maxmemory, process } = memoryBudget(memory, { maxmemory: explicitMaxmemory });
  return Size.mebibytes(Math.ceil((maxmemory + process) / MIB));
}

/**
 * Returns the allowed range of `maxmemory` in bytes. The minimum has room for the default backlog. The maximum leaves
 * room for replicas and forks.
 */
export function maxmemoryBounds(memory: number): { readonly min: number; readonly max: number } {
  const min = Math.max(MIN_MAXMEMORY, defaultBacklog(memory) / MAX_BACKLOG_SHARE);
  const max = (memory * (1 - 2 * MIN_FORK_SHARE) - EMPTY_PROCESS_BYTES) / (1 + FRAGMENTATION);
  return { min: Math.ceil(min), max: Math.floor(max) };
}

/** The largest replication backlog that a budget's `maxmemory` allows, in bytes. */
export function largestBacklog({ maxmemory }: MemoryBudget): number {
  return Math.floor(maxmemory * MAX_BACKLOG_SHARE);
}

function defaultMaxmemory(memory: number): number {
  return Math.max(0, Math.floor(memory * MAXMEMORY_SHARE) - MAXMEMORY_RESERVE);
}

function defaultBacklog(memory: number): number {
  return Math.floor(Math.max(memory * MIN_BACKLOG_SHARE, Math.min(memory * BACKLOG_SHARE, AMPLE_BACKLOG)));
}

/**
 * Returns the preferred size of the master's output buffer for replicas, in bytes and including the backlog. The buffer
 * holds writes during a full sync. `memoryBudget()` assigns less if memory is short.
 */
function replicaBuffer(memory: number): number {
  return Math.floor(Math.max(memory * REPLICAS_SHARE, Math.min(memory * MAX_REPLICAS_SHARE, AMPLE_REPLICA_BUFFER)));
}

function clientsBudget(maxmemory: number): number {
  const enough = Math.min(maxmemory * MAX_CLIENTS_SHARE, MIN_CLIENTS * NEW_CLIENT_BYTES);
  return Math.floor(Math.max(maxmemory * MIN_CLIENTS_SHARE, enough));
}

/** The limits on clients that follow from the memory budget. */
export interface ClientLimits {
  /** The number of clients that can connect within one second, as after a failover. */
  readonly atOnce: number;
  /** The number of clients with short commands and replies that can stay connected (`maxclients`). */
  readonly maxClients: number;
  /** The maximum size of one client's unread replies, in bytes (`client-output-buffer-limit normal`). */
  readonly largestReply: number;
  /** The maximum size of a Redis value, in bytes (`proto-max-bulk-len`). */
  readonly largestValue: number;
}

export function clientLimits({ clients }: MemoryBudget, engine: Engine): ClientLimits {
  const isOld = engine.kind === 'redis' && !engine.isAtLeast('8.0');
  const bytesPerClient = isOld ? CLIENT_BYTES_BEFORE_8 : CLIENT_BYTES;
  const maxClients = Math.min(DEFAULT_MAX_CLIENTS, Math.floor(clients / bytesPerClient));
  const largestReply = Math.floor(clients / 2);
  return {
    atOnce: Math.min(maxClients, Math.floor(clients / NEW_CLIENT_BYTES)),
    maxClients,
    largestReply,
    largestValue: Math.min(DEFAULT_MAX_VALUE, Math.floor(largestReply * VALUE_SHARE)),
  };
}

/** Describes the parts of the budget that are not available for data, for error messages. */
export function describeBudget({ backlog, clients, replicas, fork, process }: MemoryBudget): string {
  const mebibytes = (bytes: number) => `${Math.max(0, Math.round(bytes / MIB))}Mi`;
  return (
    `${mebibytes(backlog)} for the replication backlog, ${mebibytes(clients)} for client buffers, ` +
    `${mebibytes(replicas + fork)} for full syncs and copy-on-write, and ${mebibytes(process)} for the process`
  );
}

/**
 * The Redis `maxmemory` limit. It covers the data, the replication backlog and the client buffers.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { name: 'cache', memory: Size.gibibytes(2), maxmemory: Maxmemory.percent(60) });
 */
export class Maxmemory {
  /** A percentage of the server container's `memory`. It must be an integer. */
  static percent(share: number): Maxmemory {
    return new Maxmemory(share, undefined);
  }

  /** A fixed size. It must be smaller than the server container's `memory`. */
  static of(size: Size): Maxmemory {
    return new Maxmemory(undefined, size);
  }

  private constructor(
    /**
     * The percentage. Undefined if a size is set.
     * @internal
     */
    readonly share: number | undefined,
    /**
     * Undefined if a percentage is set.
     * @internal
     */
    readonly size: Size | undefined,
  ) {}

  /**
   * Returns the limit in bytes, for a container with `memory` bytes.
   * @internal
   */
  bytesOf(memory: number): number {
    return this.size ? bytes(this.size) : Math.floor((memory * (this.share ?? 0)) / 100);
  }

  /**
   * Returns the limit in the format of a topology file.
   * @internal
   */
  toString(): string {
    return this.size?.asString() ?? `${this.share}%`;
  }

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}
