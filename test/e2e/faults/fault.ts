import type { ClusterTarget } from './cluster-target.js';
import type { Facts } from './facts.js';
import type { Shape } from './topologies.js';

/**
 * The acknowledged writes that a fault may lose:
 * - `none`: no write.
 * - `in-flight`: all but one of the writes in progress during a crash. A server replies to several clients before it
 *   replicates their writes.
 * - `cut-off`: the writes that an isolated master acknowledges within max-lag + 2 s. This applies only if the profile
 *   requires a replica for writes.
 * - `any`: no limit.
 */
export type Loss = 'none' | 'in-flight' | 'cut-off' | 'any';

/** The guarantees that must hold for a fault. */
export interface Guarantees {
  readonly lost: Loss;
  /** Whether writes that a replica has confirmed with WAIT may be lost. */
  readonly lostConfirmed: 'none' | 'any';
  /** The longest acceptable time without a successful write or read for Sentinel clients, in milliseconds. */
  readonly outage: number;
  /**
   * The target for the median outage, in milliseconds. Missing it is reported, but fails no test.
   * @default - `outage`
   */
  readonly goal?: number;
  /**
   * When split brain is tolerated:
   * - `never`: not at all.
   * - `at-resumption`: a hung master executes its pending requests before it detects that it has no replicas. This
   *   lasts milliseconds, and affects at most one write per client.
   * - `while-cut-off`: for as long as the old master is isolated.
   */
  readonly twoMasters: 'never' | 'at-resumption' | 'while-cut-off';
  /** Set if the fault must not cause a failover. */
  readonly master?: 'stays';
  /** Set if clients that stay connected to the old master must be disconnected. */
  readonly clingingClients?: 'disconnected';
  /** Set if not even a client that stays connected to the old master may read stale data. */
  readonly staleReads?: 'never';
  /** The limit for becoming healthy after the fault has been healed, in seconds. */
  readonly healthy: number;
}

/** What a fault requires besides kubectl: nothing, the node agents, or the FAULTS command. */
export type Needs = 'nothing' | 'agents' | 'nodes';

export interface CatalogueFault {
  /** The name under which the results are recorded. */
  readonly name: string;
  /** A description of the fault. */
  readonly does: string;
  readonly needs: Needs;
  /**
   * Whether a client on the master's node keeps writing to that server during the fault.
   * @default - true
   */
  readonly pinned?: boolean;
  /** Returns the guarantees for a topology, or undefined if the fault does not apply to it. */
  promises(facts: Facts): Guarantees | undefined;
  /**
   * The settings of a separate topology for this fault.
   * @default - the topology that the other faults share
   */
  readonly shape?: Shape;
  /** Runs before the load starts. */
  prepare?(target: ClusterTarget): Promise<void>;
  inject(target: ClusterTarget): Promise<void>;
  /** Removes the cause of the fault, without repairing the topology itself. It runs even if `inject` fails. */
  heal?(target: ClusterTarget): Promise<void>;
  /**
   * Runs additional checks once the topology is healthy again.
   * @throws if a check fails
   */
  inspect?(target: ClusterTarget): Promise<void>;
  /** Undoes `prepare` after the trial. */
  tidy?(target: ClusterTarget): Promise<void>;
}
