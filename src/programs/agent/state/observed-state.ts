import type { Contact, MasterView, ServerInfo } from '../../../contract/agent-status.js';
import type { Policy } from '../../../contract/policy.js';
import type { IncarnationRecord, ReceiveOrder } from '../../../contract/receiving.js';
import type { SwitchoverRequest } from '../../../contract/switchover.js';
import type { ReplicationPosition } from '../../../redis/info.js';
import type { FilePosition, ReceivedPosition, Repair } from '../protocol/position.js';
import type { EpochRecord, Report } from '../protocol/state.js';

export type {
  ConnectedReplica,
  Contact,
  MasterView,
  ServerInfo,
} from '../../../contract/agent-status.js';

/**
 * The types that describe what the agent has observed. The decision functions only read this state. The agent in a pod,
 * or the simulator in virtual time, keeps it up to date.
 *
 * Times are monotonic and in milliseconds. `now` does not advance while the agent is stalled, so the agent's own stall
 * never makes a peer appear unresponsive. `realNow` keeps running.
 */

/** The address of a server or a Sentinel: the ClusterIP of its Service. */
export type MemberAddress = string;

export interface PollState {
  readonly contact: Contact;
  /** The time at which the agent sent the request whose outcome is in `contact`. -Infinity before the first outcome. */
  readonly askedAt: number;
  /** The time at which the last reply of any kind arrived. */
  readonly answeredAt?: number;
  /**
   * The time at which the oldest unanswered request on the open connection was sent. The field stays set after that
   * request has timed out and `contact` has become `silent`.
   */
  readonly pendingSince?: number;
}

export interface ObservedServer extends PollState {
  readonly info?: ServerInfo;
  /** The time at which the request that returned `info` was sent, or -Infinity if there is none. */
  readonly infoAt: number;
}

/**
 * The state of a pod's server, as its agent reports it to the other agents.
 * - `recovering`: the agent has no record on its volume yet, and takes no part in elections.
 * - `down`: the process has exited, and its container has not restarted yet.
 * - `stopped`: the container waits for the agent's order to start the server.
 * - `incompatible`: the server cannot start, because its data file is from a newer or different engine.
 * - `busy`: the server runs a long script that is still allowed to finish.
 */
export type ServerCondition =
  'recovering' | 'down' | 'stopped' | 'incompatible' | 'loading' | 'running' | 'busy' | 'unresponsive';

/** The result of an agent's test writes to its data volume. */
export interface DiskHealth {
  /** The median duration of a write with fsync, in milliseconds, to one significant digit. */
  readonly latencyMs: number;
  readonly isStalled?: true;
  readonly hasFailed?: true;
  readonly isFull?: true;
}

/** The protocol's report, with hints for failure detection. No safety rule depends on the hints. */
export interface AgentReport extends Report {
  readonly address: MemberAddress;
  readonly server: ServerCondition;
  /** Whether the pod could serve clients at once if its server became master. */
  readonly canServe: boolean;
  /** Whether the pod is being deleted. */
  readonly isStopping?: boolean;
  /** The ordinals of the agents to which this agent has a connection. */
  readonly peers?: readonly number[];
  readonly replication?: ReplicationHints;
  readonly disk?: DiskHealth;
  /** A value that changes when a replica that is in sync has begun a new AOF file, which has no stamp yet. */
  readonly aofId?: string;
  /** The epoch whose master makes no progress, as this pod's replica observes it. */
  readonly suspectedEpoch?: number;
  /** Whether the agent has recently asked for a switchover because of its slow disk. */
  readonly hasLeftSlowDisk?: true;
  /** See `ServerInfo.engine`. */
  readonly engine?: string;
  /** Set if the server's data may differ from that of other servers, because one of them has skipped a replicated command. */
  readonly skipped?: 'recently' | 'earlier';
  /** The server's count of rejected commands on which `skipped` is based. */
  readonly rejections?: number;
  /** The ordinal of the replica that this master's agent has chosen to restart, because that replica has skipped commands. */
  readonly repairs?: number;
  /** Whether an operator has chosen this server as the next master. */
  readonly hasOverride?: true;
  /** Whether the pod runs the durable profile. Pods differ while the profile changes. */
  readonly isDurable?: boolean;
}

/** The state of the replicas, as the master of `epoch` has last reported it. Servers are given by ordinal. */
export interface ReplicationHints {
  readonly epoch: number;
  /** The replicas that must not serve reads, because their lag exceeds `maxLag`. */
  readonly lagging: readonly number[];
  /** The replicas that a Sentinel must not promote, because another server has much newer data. */
  readonly unpromotable: readonly number[];
  /** Set in `durable` if replies wait half of `maxLag` for the replicas. Many clients time out by then. */
  readonly delaysReplies?: true;
  /** The end of the master's replication stream, if the master is stopping without a switchover. */
  readonly stoppedAt?: { readonly id: string; readonly offset: number };
}

export interface ObservedAgent {
  readonly report: AgentReport;
  /** The time at which the agent's last report or heartbeat arrived. */
  readonly receivedAt: number;
}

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
  /** Whether the Sentinel's own agent is about to restart it, and the time at which this agent asked. */
  readonly claim?: { readonly isHeld: boolean; readonly at: number };
}

/** A reason to restart the local Sentinel. `decideSentinelRestart` determines whether and when to do so. */
export type RestartReason =
  | 'read-only'
  | 'master-isolated'
  | 'unresponsive'
  | 'failover-stuck'
  | 'monitor-removed'
  | 'clock-stepped'
  | 'new-addresses'
  | 'untrusted-certificate'
  | 'new-certificate'
  | 'announces-ip-addresses'
  | 'stale-peer';

/**
 * Replaces a background task's request to restart the local Sentinel.
 * @param reason the task's current reason, or undefined to withdraw its request
 * @param seenAt the time at which the task began the poll that has shown this reason
 */
export type RequestRestart = (reason: RestartReason | undefined, seenAt: number) => void;

/** The outcome of a numbered order. */
export type OrderResult = 'done' | 'refused' | 'failed';

export interface EngineProcess {
  /**
   * `absent`: the container is not running. `waiting`: the container waits for the agent's order to start. `running`:
   * the process has been started.
   */
  readonly state: 'absent' | 'waiting' | 'running';
  /** The ID of the running process, which changes at each start. */
  readonly run?: string;
  /** The time at which the process entered this state. */
  readonly since: number;
}

/** The data on the server's volume, as found before the server starts. */
export interface VolumeData {
  /**
   * Whether the volume holds a data file with a complete data set. The file of a replica that never finished a sync
   * does not count.
   */
  readonly there: boolean;
  /** The position of the data file, which shows how up to date it is. The epoch is 0 if the file does not record it. */
  readonly position: FilePosition;
  /** Whether the data file is a snapshot instead of an AOF. */
  readonly isSnapshot?: boolean;
  /** Set if the data came from another site, a migration or a restore, and no master has written to it since. */
  readonly received?: ReceivedPosition;
  /** Whether the file predates the server's last full sync, and so may lack writes that the server had confirmed. */
  readonly outdated?: boolean;
  /** Set if the end of the file was lost, until the server is a master or in sync again. */
  readonly repair?: Repair;
  /** Whether damaged files were moved aside, and no complete data set has replaced them yet. */
  readonly isSetAside?: boolean;
  /** The reason why the data file cannot be loaded. Undefined if it is usable. */
  readonly fault?: string;
  /**
   * Whether the file is intact, but was written by another Redis or Valkey version in a format that this pod's server
   * cannot read.
   */
  readonly foreign?: boolean;
  /** Whether the AOF is so large that loading it would delay a full sync noticeably. */
  readonly isLarge?: boolean;
  /** Set if the last stop saved a snapshot with exactly the data of the AOF. The position may be slightly too early. */
  readonly snapshot?: ReplicationPosition;
  /** The reason why the last stop left no usable snapshot. Undefined if that stop was not planned. */
  readonly whyNoSnapshot?: string;
}

/** The epochs in a Sentinel's configuration file. */
export interface SentinelEpochs {
  readonly configEpoch: number;
  readonly leaderEpoch: number;
  readonly currentEpoch: number;
}

/** The state that the Sentinel saved on its volume. */
export interface SavedSentinelState extends SentinelEpochs {
  /** The last known master. Undefined if the Sentinel has no saved state. */
  readonly master?: MemberAddress;
  /** Whether this Sentinel has ever seen a replica in sync with a master, which means that the topology is not new. */
  readonly hadData: boolean;
}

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
  /** The IDs of the Sentinels, by ordinal. */
  readonly sentinelIds: readonly string[];
  /** The number of Sentinels that must consider a silent master down. It is at least a majority. */
  readonly quorum: number;
  /** Whether the server stores its data on disk. */
  readonly persistent: boolean;
}

/** The last status that another member's agent returned. It is discarded when a request to that agent fails. */
export interface PeerReport {
  readonly record: IncarnationRecord;
  readonly askedAt: number;
}

/**
 * A signed request (order) that the agent has not replied to yet. Orders come from the process that loads data into the
 * topology: the migration pod, the restore Job, or the bridge to another site.
 */
export interface PendingOrder {
  readonly order: ReceiveOrder;
  readonly receivedAt: number;
  /**
   * Whether the order carried the agent's current nonce (a single-use token) when it arrived. If not, the order is late
   * or replayed.
   */
  readonly hasCurrentNonce: boolean;
}

/** The ways in which the topology's configuration lets its data be replaced. */
export interface ImportSettings {
  /**
   * Whether the topology is configured to import data. If so, a pod with an empty volume may wait for that data instead
   * of starting empty.
   */
  readonly mayReceive: boolean;
  /** Whether the topology has backups, so that `cdkrs restore` may replace its data. */
  readonly mayRestore?: boolean;
  /**
   * Whether the topology is one of two disaster recovery sites (`standbyOf`). The bridge between the sites may then
   * make the topology read-only.
   */
  readonly isSite?: boolean;
  /**
   * Whether the topology is no longer a disaster recovery site (`standbyOf: none`). If so, its servers start without
   * first checking whether the other site has been promoted.
   */
  readonly isFormerSite?: boolean;
}

/**
 * The state that the agent needs to identify the topology's data set, and to import data from a
 * migration, a restore or another site.
 */
export interface ObservedIncarnation extends ImportSettings {
  /** The time at which the bridge between the two sites last allowed the server to start after a full outage. */
  readonly startAllowedAt?: number;
  /**
   * The record on this pod's volume that holds the data set's ID and the phase, such as `receiving` or `active`.
   * Undefined if the volume has no record.
   */
  readonly record?: IncarnationRecord;
  /** Whether a new `record` is being written to the volume. */
  readonly isSaving: boolean;
  /**
   * A fresh random ID for a new data set. It is passed in because the decision functions must not generate random
   * values.
   */
  readonly unusedId: string;
  readonly peers: ReadonlyMap<MemberAddress, PeerReport>;
  readonly pending?: PendingOrder;
}

export interface ReceivedSwitchover extends SwitchoverRequest {
  /** The time at which the request was made, on the `realNow` clock. */
  readonly madeAt: number;
}

export interface ObservedState {
  readonly now: number;
  readonly realNow: number;
  /** The wall clock minus `realNow`. It changes if the node's clock is set. */
  readonly wallClockOffset?: number;
  readonly plan: PodConfig;
  /** The latest observation of each server, including the local one. */
  readonly servers: ReadonlyMap<MemberAddress, ObservedServer>;
  readonly sentinels: ReadonlyMap<MemberAddress, ObservedSentinel>;
  /** The other servers' agents to which this agent has a connection, by ordinal. */
  readonly agents: ReadonlyMap<number, ObservedAgent>;
  /** The random ID of this agent process. */
  readonly agentId: string;
  /** The state of the failover protocol on the volume. Undefined if the volume has none, or if it is damaged. */
  readonly epochRecord?: EpochRecord;
  readonly isSavingRecord: boolean;
  /** Whether the last attempt to write the record has failed. */
  readonly hasSaveFailed?: boolean;
  readonly server: EngineProcess;
  readonly sentinel: EngineProcess;
  readonly data: VolumeData;
  readonly sentinelState: SavedSentinelState;
  /**
   * The topology's incarnation and the state of any data import. Undefined only in simulations without imports, in
   * which the topology counts as active.
   */
  readonly incarnation?: ObservedIncarnation;
  /**
   * When this replica's agent last received a heartbeat of the master's agent (`lastAt`), and since when those heartbeats
   * have arrived without a gap (`steadySince`). Undefined without `detectNodeLoss`.
   */
  readonly masterHeartbeats?: { readonly lastAt: number; readonly steadySince: number };
  /**
   * The time at which the local server began to reply BUSY, because it runs a script, a function or a module command.
   */
  readonly busySince?: number;
  /** The time at which the preStop hook requested a switchover. */
  readonly stopRequestedAt?: number;
  /** The latest request from `cdkrs switchover`. */
  readonly switchover?: ReceivedSwitchover;
  /** Whether the pod's relay has exited or hangs, so that the pod serves no clients. Only `durable` has a relay. */
  readonly isGatewayDown?: boolean;
  /** The server process that a client has made a writable replica. Its offset does not reflect that client's writes. */
  readonly divergedRun?: string;
  /** Whether an operator has ended this server's wait for an import or for other agents, and so accepts a loss of data. */
  readonly promoteOrdered: boolean;
  readonly override?: Override;
  /** The local Sentinel's CPU usage since the previous sample, in percent of one core, and when it was measured. */
  readonly sentinelCpu?: { readonly at: number; readonly percent: number };
  /** The background tasks' requests to restart the local Sentinel, by the name of the task. */
  readonly restartRequests: ReadonlyMap<string, { readonly reason: RestartReason; readonly seenAt: number }>;
  /** The results of recently finished orders, by order number. */
  readonly results: ReadonlyMap<number, OrderResult>;
}

/** An operator's choice of the local server as the next master. It applies once the topology is writable. */
export interface Override {
  readonly acceptsEmpty: boolean;
  /** Whether the server must load salvaged files or a kept copy instead of its data. */
  readonly loadsCopy: boolean;
  /** Whether those files are still waiting for the server's next start. */
  readonly isStaged: boolean;
}

/** A process in the pod that has a password. */
export type PasswordProcess = 'server' | 'sentinel';
