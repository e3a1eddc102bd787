import type { ClientsDisconnected, Contact, MasterView, ServerInfo } from '../../../contract/agent-status.js';
import type { Policy } from '../../../contract/policy.js';
import type { IncarnationRecord, ReceiveOrder } from '../../../contract/receiving.js';
import type { SwitchoverRequest } from '../../../contract/switchover.js';

export type {
  ClientLimit,
  ClientsDisconnected,
  ConnectedReplica,
  Contact,
  MasterView,
  ServerInfo,
} from '../../../contract/agent-status.js';

/**
 * The observed state, which the decisions only read. The agent in a pod, or the simulation in virtual time, keeps it up
 * to date.
 *
 * Times are monotonic and in milliseconds. `now` does not advance while the agent is stalled, so a stall never counts
 * as a peer's silence. `realNow` keeps running.
 */

/** The address of a server or a Sentinel: the ClusterIP of its Service. */
export type MemberAddress = string;

export interface PollState {
  readonly contact: Contact;
  /** When the agent sent the request whose outcome is in `contact`. -Infinity until there is one. */
  readonly askedAt: number;
  /** When the last reply of any kind arrived. */
  readonly answeredAt?: number;
  /**
   * When the oldest unanswered request on the open connection was sent. It stays set after that request has timed out
   * and `contact` has become `silent`.
   */
  readonly pendingSince?: number;
}

export interface ObservedServer extends PollState {
  readonly info?: ServerInfo;
  /** When the request that returned `info` was sent, or -Infinity if there is none. */
  readonly infoAt: number;
  /** The position that the server publishes while it is a candidate. */
  readonly position?: DataPosition;
  readonly positionAt: number;
}

/**
 * How up to date a data file is: the configuration epoch and replication offset of its last mark, and the bytes written
 * after that mark.
 */
export interface DataPosition {
  readonly epoch: number;
  readonly offset: number;
  readonly bytes: number;
}

/** A Sentinel's reply to a vote request. */
export interface Vote {
  /** The number of the order that requested the vote. */
  readonly order: number;
  /** The ID that the Sentinel voted for, or `*` for none. */
  readonly leader: string;
  readonly epoch: number;
}

export interface ObservedSentinel extends PollState {
  readonly view?: MasterView;
  readonly viewAt: number;
  readonly vote?: Vote;
  /** The flags that the Sentinel reports for each replica, such as `s_down` and `promoted`. */
  readonly replicas?: ReadonlyMap<MemberAddress, string>;
  readonly replicasAt: number;
}

/** A flag that the agent adds to a replica's flags if the Sentinel last saw it in the master role (`role-reported`). */
export const REPORTED_MASTER = 'reported_master';

/** The outcome of a numbered order. */
export type OrderResult = 'done' | 'refused' | 'failed';

/** The state of the pod's server or Sentinel process. */
export interface EngineProcess {
  /**
   * `absent`: the container is not running. `waiting`: the container waits for the agent's order to start. `running`:
   * the process has been started.
   */
  readonly state: 'absent' | 'waiting' | 'running';
  /** When the process entered this state. */
  readonly since: number;
}

/** The data on the server's volume, as found before the server starts. */
export interface VolumeData {
  /**
   * Whether the volume holds an append-only file with a complete data set, unlike that of a replica that never synced.
   */
  readonly there: boolean;
  /** Whether this server began the topology's first start, and exited before it had replied as master. */
  readonly firstStart: boolean;
  /** The position of the data file. Its epoch is 0 if the file does not record it. */
  readonly position: DataPosition;
  /** Whether the file predates the server's last full sync, and so may lack writes that the server had confirmed. */
  readonly outdated?: boolean;
  /** Why the data file cannot be loaded. Undefined if it is usable. */
  readonly fault?: string;
  /** Whether the file is intact, but was written by a newer or different engine that this one cannot read. */
  readonly foreign?: boolean;
}

/** The state that the Sentinel saved on its volume. */
export interface SavedSentinelState {
  /** The last known master. Undefined if the Sentinel has no saved state. */
  readonly master?: MemberAddress;
  readonly configEpoch: number;
  readonly leaderEpoch: number;
  readonly currentEpoch: number;
  /** Whether this Sentinel has ever seen a replica in sync with a master, which means that the topology is not new. */
  readonly hadData: boolean;
}

/** The pod's static configuration. */
export interface PodConfig extends Policy {
  readonly ordinal: number;
  readonly hasServer: boolean;
  readonly hasSentinel: boolean;
  /** The address of this pod's server, or of its Sentinel if the pod has no server. */
  readonly me: MemberAddress;
  /** The addresses of all servers, by ordinal. */
  readonly servers: readonly MemberAddress[];
  readonly sentinels: readonly MemberAddress[];
  /** The Sentinel to poll first: this pod's, if it has one. */
  readonly nearest: MemberAddress;
  /** The ID under which this agent requests votes. It differs from every Sentinel's ID. */
  readonly electorId: string;
  /** The IDs of the Sentinels, by ordinal. */
  readonly sentinelIds: readonly string[];
  /** Whether the server stores its data on disk. */
  readonly persistent: boolean;
}

/** The last reply of another member's agent. A failed request removes it. */
export interface PeerReport {
  readonly record: IncarnationRecord;
  readonly askedAt: number;
}

/** A feeder's order whose signature was valid, and that has no reply yet. */
export interface PendingOrder {
  readonly order: ReceiveOrder;
  readonly receivedAt: number;
  /** The order carried the current nonce when it arrived. */
  readonly hasCurrentNonce: boolean;
}

/** The inputs of the decisions about the incarnation. */
export interface ObservedIncarnation {
  /** The pod's environment allows an empty volume to enter the receiving phase. */
  readonly mayReceive: boolean;
  /** The topology file has `standbyOf`, so a bridge may demote the topology. */
  readonly isSite?: boolean;
  /** The topology file has `standbyOf: none`, so a server may start although no bridge can fence it. */
  readonly isFormerSite?: boolean;
  /** When the bridge last allowed the server to start. */
  readonly startAllowedAt?: number;
  /** The record on this pod's volume. Undefined if the volume has none. */
  readonly record?: IncarnationRecord;
  /** A new record is being written. */
  readonly isSaving: boolean;
  /** A random ID that was never saved. The decisions have no other source of randomness. */
  readonly unusedId: string;
  readonly peers: ReadonlyMap<MemberAddress, PeerReport>;
  readonly pending?: PendingOrder;
}

export interface ReceivedSwitchover extends SwitchoverRequest {
  /** When the request was made, on the `realNow` clock. */
  readonly madeAt: number;
}

export interface ObservedState {
  readonly now: number;
  readonly realNow: number;
  readonly plan: PodConfig;
  /** The latest observation of each server, including the local one. */
  readonly servers: ReadonlyMap<MemberAddress, ObservedServer>;
  readonly sentinels: ReadonlyMap<MemberAddress, ObservedSentinel>;
  readonly server: EngineProcess;
  readonly sentinel: EngineProcess;
  readonly data: VolumeData;
  readonly sentinelState: SavedSentinelState;
  /** Undefined only in simulations of topologies that never receive data, which count as active. */
  readonly incarnation?: ObservedIncarnation;
  /**
   * How many replicas confirmed the latest check, and when it was sent. A check is `PUBLISH` followed by `WAIT
   * minReplicas 100` on a dedicated connection.
   */
  readonly confirmed?: { readonly askedAt: number; readonly replicas: number };
  /** When the pending confirmation request was sent. */
  readonly confirmPendingSince?: number;
  /** On a replica: when the master's last lease renewal arrived, and since when renewals have arrived without a gap. */
  readonly lease?: { readonly heardAt: number; readonly steadySince: number };
  /** Since when the local server has replied BUSY, because it runs a script, a function or a module command. */
  readonly busySince?: number;
  /**
   * The clients that the local server has disconnected for exceeding a limit. This is only reported, not used in
   * decisions.
   */
  readonly clientsDisconnected?: ClientsDisconnected;
  /** When the preStop hook requested a switchover. */
  readonly handOverAsked?: number;
  /** The latest request from `cdkrs switchover`. */
  readonly switchover?: ReceivedSwitchover;
  /** Whether a proxy polls this agent to find the master. */
  readonly isProxied?: boolean;
  /** Whether an operator has run `promote` for this server, and so accepts a possible loss of data. */
  readonly promoteOrdered: boolean;
  /** The local Sentinel's CPU usage since the previous sample, in percent of one core, and when it was measured. */
  readonly sentinelCpu?: { readonly at: number; readonly percent: number };
  /** The results of recently finished orders, by order number. */
  readonly results: ReadonlyMap<number, OrderResult>;
}
