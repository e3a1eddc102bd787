import type { FaultTarget } from '../fault-target.js';

export interface NamedFault {
  readonly name: string;
  /** Alternative names for the fault. */
  readonly also?: readonly string[];
  readonly does: string;
  /** Whether the fault applies only to topologies with persistence. */
  readonly persistent?: boolean;
  /** Runs shortly before the fault, for example to start an extra client. */
  readonly prepare?: (target: FaultTarget) => void;
  inject(target: FaultTarget): void;
}

/**
 * How long a process hangs, in milliseconds. This is long enough for the topology to react. The cluster tests use 30 s,
 * which gives the same behavior but would take longer to simulate.
 */
export const HANG_MS = 12_000;
