import type { RestartMemory } from '../engine/decide/start.js';

/** The state that survives a restart of the agent. It is stored in the pod's in-memory volume. */
export interface SavedMemory {
  /** Whether the server was master when it was last observed. */
  readonly seenAsMaster: boolean;
  /** Whether the master is isolated, so that its writes must stay paused. */
  readonly fenced: boolean;
  /** Whether the agent may have paused the server's writes. */
  readonly paused: boolean;
  /** Whether flow control is slowing the master's writers. */
  readonly throttled?: boolean;
  /** Whether the local Sentinel has not reached the master since it started. */
  readonly patient: boolean;
  /** Set while a server that started without its AOF has not enabled it yet. */
  readonly restart?: RestartMemory;
}
