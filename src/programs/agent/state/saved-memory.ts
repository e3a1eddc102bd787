import type { Substitute } from './orders.js';

/** The state that survives a restart of the agent. It is stored in the pod's in-memory volume. */
export interface SavedMemory {
  /** Whether the server was master when it was last observed. */
  readonly seenAsMaster: boolean;
  /** Whether the agent may have paused the server's writes. */
  readonly paused: boolean;
  /** The epoch in whose term the server skips rejected commands, because its master runs the same engine. */
  readonly skipsRejectedIn?: number;
  /** Whether the server's data may differ from its master's. `CONFIG RESETSTAT` can erase the server's own count. */
  readonly hasSkipped?: boolean;
  /** Whether the local Sentinel has not reached the master since it started. */
  readonly patient: boolean;
  /** Set while a server that started without its AOF has not enabled it yet. */
  readonly restart?: RestartMemory;
}

/** The state of a server that started without its AOF, until the AOF is enabled. */
export interface RestartMemory {
  /** The data that the server has loaded instead. It becomes `nothing` if a full sync replaces the snapshot. */
  readonly substitute: Substitute;
  /** The time at which the agent last ordered the server to enable its AOF. */
  readonly enabledAt?: number;
}
