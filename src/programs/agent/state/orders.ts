import type { IncarnationRecord } from '../../../contract/receiving.js';
import type { EpochRecord, Role } from '../protocol/state.js';
import type { AgentEvent } from './events.js';
import type { MemberAddress, RestartReason, SentinelEpochs } from './observed-state.js';

/**
 * An action that a decision requests. The agent executes each order once, with a timeout. If an order has a `number`,
 * its result appears under that number in `ObservedState.results`.
 */
export type Order =
  /**
   * Starts the waiting server, sealed. With `setAside`, a damaged data file is first moved away. With `substitute`, the
   * server neither loads nor writes its AOF, and refuses reads until it has synced.
   */
  | { readonly do: 'start-server'; readonly setAside?: boolean; readonly substitute?: Substitute }
  /** Gives a server that started with a `substitute` its normal configuration. */
  | { readonly do: 'enable-aof' }
  /** Sends SIGKILL to the local server. */
  | { readonly do: 'end-server' }
  /** Kills the script or function that the local server runs, unless it has written. */
  | { readonly do: 'kill-script' }
  /** Sends SIGKILL to the local Sentinel. */
  | { readonly do: 'end-sentinel'; readonly reason: RestartReason }
  /** Shows the other agents that the local Sentinel restarts next, or withdraws that claim if `holds` is false. */
  | { readonly do: 'claim-restart'; readonly holds: boolean }
  /** Starts the local Sentinel. `downAfter`, in milliseconds, replaces the configured value. */
  | ({ readonly do: 'start-sentinel'; readonly master: MemberAddress; readonly downAfter?: number } & SentinelEpochs)
  /** Sets a flag on the data volume, or clears it if `holds` is false. */
  | { readonly do: 'set-fact'; readonly fact: VolumeFact; readonly holds: boolean }
  /** Clears an operator's `promote` request. */
  | { readonly do: 'forget-promote' }
  /** Sets the local server's `replica-priority`. */
  | { readonly do: 'set-priority'; readonly value: number }
  /**
   * Changes the local server's role. `master` is the address that a follower replicates from. If a master becomes a replica,
   * its clients are disconnected. The order first cancels all earlier role changes that the server has not executed yet.
   */
  | {
      readonly do: 'set-role';
      readonly role: Role;
      readonly master?: MemberAddress;
      readonly wasMaster: boolean;
      readonly number: number;
    }
  /** Writes the state of the failover protocol to the volume. */
  | { readonly do: 'save-record'; readonly record: EpochRecord }
  /** Reads the data files again, and updates `ObservedState.data`. */
  | { readonly do: 'read-position'; readonly number: number }
  /** Disconnects the local server's clients, so that they look up the master again. */
  | { readonly do: 'drop-clients' }
  /** Pauses the local server's writes for `ms` milliseconds. With `drains`, the gateway first sends its held replies. */
  | { readonly do: 'pause'; readonly ms: number; readonly drains: boolean; readonly number: number }
  | { readonly do: 'unpause'; readonly number?: number }
  /**
   * Tests whether a node is up, by connecting to the port of a Sentinel on it. The result is `done` if the node accepts
   * or rejects the connection. `refused` means a network error, such as an unreachable host.
   */
  | { readonly do: 'probe'; readonly machine: MemberAddress; readonly number: number }
  /** Writes one sector to the data volume, and flushes it. The result is `refused` if the volume is full. */
  | { readonly do: 'probe-disk'; readonly number: number }
  /** Calls fsync on the running server's AOF. */
  | { readonly do: 'flush-aof' }
  /** Closes the Sentinels' connections that the pause of writes has blocked. */
  | { readonly do: 'free-sentinels' }
  /**
   * Writes the master's epoch and offset into the AOFs, so that the files can be compared after a full outage. The
   * order uses a temporary key, which it deletes at once.
   */
  | { readonly do: 'stamp'; readonly epoch: number; readonly offset: number; readonly id?: string }
  /** Requests every Sentinel's vote in `epoch`. The votes appear in `ObservedSentinel.vote`. */
  | { readonly do: 'ask-votes'; readonly epoch: number; readonly number: number }
  /** Reads each Sentinel's last vote without requesting a new one. */
  | { readonly do: 'ask-given-votes'; readonly number: number }
  /** Announces `master` and `epoch` to all Sentinels in a Sentinel hello message. */
  | { readonly do: 'announce'; readonly master: MemberAddress; readonly epoch: number }
  /** Sets the local Sentinel's `down-after-milliseconds`. */
  | { readonly do: 'set-down-after'; readonly ms: number }
  /** Makes the local Sentinel open new connections. */
  | { readonly do: 'reconnect-sentinel' }
  /** Makes the head replicate from the mover, the restore Job or the bridge. Without `feeder`, disconnects the head. */
  | {
      readonly do: 'set-feeder';
      readonly feeder?: { readonly host: string; readonly port: number };
      readonly number?: number;
    }
  /** Creates a hard link named `file` to the server's `dump.rdb`, so that the dump survives the next full sync. */
  | { readonly do: 'keep-dump'; readonly file: string; readonly number: number }
  /** Writes the data set's ID and the topology's phase, such as `receiving` or `active`, to the volume. */
  | { readonly do: 'save-incarnation'; readonly record: IncarnationRecord }
  /** Replies to the pending request of the process that imports data. Without `refusal`, the request has succeeded. */
  | { readonly do: 'reply-to-feeder'; readonly refusal?: string }
  /** Lets the preStop hook return. Unless `whyNoSnapshot` is set, the server is first configured to save a snapshot. */
  | { readonly do: 'release-hook'; readonly whyNoSnapshot?: string };

/** The interval at which an idle agent polls its server and Sentinel, and runs its decision functions. */
export const IDLE_POLL_MS = 1000;
/** How long an order to start or kill a process may remain without effect before the agent repeats it. */
export const PROCESS_ORDER_RETRY_MS = 5000;
/** The pause after a failed write to the volume, which keeps the agent from retrying in a tight loop. */
export const FAILED_SAVE_DELAY_MS = 1000;

/** The data that a starting server loads instead of its AOF (see start.ts). */
export type Substitute = 'snapshot' | 'nothing';

/** A flag that is stored on the volume, because it must outlive the pod. */
export type VolumeFact =
  /** The volume has never held a complete data set. */
  | 'incomplete'
  /** The data file predates the server's last full sync. */
  | 'outdated'
  /** The server may lack a replicated command, so its next start needs a full sync. */
  | 'skipped'
  /** The Sentinel has seen a replica in sync with a master, so the topology is not new. */
  | 'had-data';

/**
 * The data that a decision function needs the agent to poll. Each field is the maximum age of that data, in
 * milliseconds. The agent polls only the data that at least one decision function needs.
 */
export interface PollNeeds {
  /** The maximum age, in milliseconds, of the local server's INFO. */
  own?: number;
  /** The maximum age, in milliseconds, of the other servers' INFO. */
  servers?: number;
  /** The maximum age, in milliseconds, of the SENTINEL MASTER reply from the nearest Sentinel. */
  nearest?: number;
  /** The maximum age, in milliseconds, of the SENTINEL MASTER reply from every Sentinel. */
  sentinels?: number;
  /** The maximum age, in milliseconds, of the SENTINEL REPLICAS reply from the nearest Sentinel. */
  replicas?: number;
  /** The maximum age, in milliseconds, of the SENTINEL REPLICAS reply from every Sentinel. */
  allReplicas?: number;
  /** The maximum age, in milliseconds, of every Sentinel's claim to the next restart. */
  claims?: number;
  /**
   * On a replica, how long to wait for the next heartbeat of the master's agent, in milliseconds. If none arrives in
   * that time, the decision functions run again.
   */
  heartbeat?: number;
  /** The maximum age, in milliseconds, of the local Sentinel's CPU usage. */
  cpu?: number;
  /**
   * The maximum age, in milliseconds, of the other members' incarnations and import phases. These are long-polled, so
   * changes arrive at once.
   */
  agents?: number;
  /** The interval, in milliseconds, between attempts to connect to a Sentinel that is not listening. */
  reconnect?: number;
}

/** The result of one decision function: the state to pass to its next run, the actions to take, and an explanation. */
export interface BaseStep<Memory, Does> {
  readonly memory: Memory;
  readonly orders: readonly Does[];
  /** A short explanation of the decision, for `/status` and the log. */
  readonly why: string;
  readonly log?: readonly AgentEvent[];
}

/**
 * The result of a decision function that deals with roles and failovers. In addition to the fields of `BaseStep`, it
 * states what to poll and when to run the function again.
 */
export interface Step<Memory> extends BaseStep<Memory, Order> {
  readonly needs: PollNeeds;
  /** The longest time until the decision function must run again, in milliseconds. */
  readonly again?: number;
}

/** Returns the result of a decision that takes no action. */
export function idle<Memory>(memory: Memory, why: string, needs: PollNeeds = NO_NEEDS): Step<Memory> {
  return { memory, orders: [], needs, why };
}

const NO_NEEDS: PollNeeds = {};
