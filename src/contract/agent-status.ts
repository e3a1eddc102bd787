import { checkVersion } from './log.js';
import type { Policy } from './policy.js';
import type { IncarnationStatus } from './receiving.js';
import type { ElectedData } from './recovery.js';
import type { SwitchoverResult } from './switchover.js';
import type { WorkloadStatus } from './workload.js';

export const AGENT_STATUS_VERSION = 1;

/**
 * An agent's status, as served at `/status`. Fields may be added without a new version. The response also has
 * undeclared fields with the agent's internal state. They are for debugging, and no code may rely on them.
 */
export interface AgentStatus {
  readonly version: typeof AGENT_STATUS_VERSION;
  /** The pod's `REVISION_ANNOTATION`. */
  readonly revision?: string;
  /** Why and since when each waiting process in this pod has been waiting, keyed by `agent`, `server` or `sentinel`. */
  readonly waiting: Readonly<Record<string, { readonly reason: string; readonly since: number }>>;
  /** The topology as this agent observes it. Undefined while the agent starts. */
  readonly known?: TopologyStatus;
  /** The conditions that are true for this pod. While the agent starts, these are only unmet requirements. */
  readonly conditions?: readonly Condition[];
  /** Whether the agent has yet to find out if the pod's running Sentinel accepts hello messages. */
  readonly isTestingSentinel?: boolean;
  /** The memory, clients and traffic of this pod's server. Undefined without a recent reply from that server. */
  readonly workload?: WorkloadStatus;
  /** The ID of the topology's data, and whether the data is still being loaded. Undefined until the volume is read. */
  readonly incarnation?: IncarnationStatus;
  /** Whether this pod's agent has the command `agent.cjs connect`, which tests connections through Services. */
  readonly canTestConnections?: boolean;
  /** The lag of each other server, if this pod's server is the master. */
  readonly replicaLags?: readonly ReplicaLag[];
  readonly isSwitchingOver?: boolean;
  /** Whether the pod is being deleted. Its server can remain a healthy replica for seconds after that. */
  readonly isStopping?: boolean;
  /** The results of the latest switchover requests, newest first. */
  readonly switchovers?: readonly SwitchoverResult[];
  /** Whether the topology has no master, and this agent waits for an election. */
  readonly isCandidate?: boolean;
  /** The data with which this pod's server was last elected. Undefined if it was not elected since the agent started. */
  readonly electedWith?: ElectedData;
  /** The state of the pod's TLS certificate. Undefined without TLS. */
  readonly certificate?: CertificateStatus;
  /** The managed settings of this pod's server and Sentinel that a client has changed in the last 15 minutes. */
  readonly settingChanges?: readonly SettingChange[];
  /** The value of `tls.transition`, while TLS is being turned on or off. */
  readonly transition?: string;
  /** The rotation state of each password, keyed by the password's owner. */
  readonly passwords?: Readonly<Record<string, PasswordStatus>>;
  /** The state of the applications' ACL users. Undefined while the agent starts. */
  readonly users?: UsersStatus;
}

export interface ReplicaLag {
  readonly ordinal: number;
  /** The age of the oldest write that the replica lacks, in milliseconds. */
  readonly lagMs: number;
}

/** A problem that an agent has found in its pod. `CONDITIONS` defines the types. */
export interface Condition {
  readonly type: string;
  /** A short, stable name for the cause, such as `NOREPLICAS`. */
  readonly reason: string;
  /** One or more sentences with the current figures. */
  readonly message: string;
}

/**
 * The topology as one agent observes it. Times are in milliseconds, on the same clock as the field `now`. That clock
 * stops while the agent's process is stalled.
 */
export interface TopologyStatus {
  readonly now: number;
  /** The current time in milliseconds, on a monotonic clock that keeps running while the agent is stalled. */
  readonly realNow: number;
  /**
   * The topology's layout: the addresses of all servers and Sentinels by ordinal, this pod's address (`me`), and the
   * Sentinel that this agent uses (`nearest`).
   */
  readonly plan: Readonly<Record<'servers' | 'sentinels', readonly string[]>> &
    Readonly<Record<'me' | 'nearest', string> & Record<'hasServer' | 'hasSentinel', boolean>> &
    Pick<Policy, 'minReplicas' | 'maxLag'> & { readonly ordinal?: number };
  readonly servers: Readonly<Record<string, { contact: Contact; info?: ServerInfo; infoAt: number }>>;
  readonly sentinels: Readonly<Record<string, { contact: Contact; view?: MasterView; viewAt: number }>>;
  readonly server: { readonly state: 'absent' | 'waiting' | 'running' };
}

/** The state of the applications' ACL users in one pod. */
export interface UsersStatus {
  /** The `revision` of the last `UserList` that the pod's server and Sentinel have both applied. */
  readonly revision?: string;
  /** The users whose new rules the server has rejected. Each keeps its last accepted rules, if it has any. */
  readonly rejected: readonly { readonly user: string; readonly error: string }[];
  /** Whether changed rules wait for the end of a migration, because they would make the server writable. */
  readonly isFenced?: boolean;
  /** Whether the user `default` is still enabled only because clients have used it recently. */
  readonly isDraining?: boolean;
}

export interface PasswordStatus {
  readonly state: 'missing' | 'stable' | 'rotating';
  /** A human-readable description of the state. */
  readonly text: string;
}

/** A setting whose value differs from the topology's. */
export interface ChangedSetting {
  readonly setting: string;
  readonly found: string;
  readonly expected: string;
}

export interface SettingChange extends ChangedSetting {
  /**
   * Whether the agent has reverted the change. False if a user has disabled reverting with the pod's `keep-settings`
   * file, or if the server or Sentinel refused the command.
   */
  readonly isRestored: boolean;
}

/** The actual memory limit of the server's container (`limit`) and the one in the manifest (`planned`), in bytes. */
export interface MemoryLimitStatus {
  readonly limit: number;
  readonly planned: number;
  readonly isLowered: boolean;
}

/** The `why` of a certificate once the pod's processes use it, and its Sentinel announces the right form of address. */
export const CERTIFICATE_IN_USE = 'in use';

export interface CertificateStatus {
  /** A human-readable description of the state of the certificate's renewal. */
  readonly why: string;
  /** The time at which the certificate in use expires, in UTC. */
  readonly expires: string;
  readonly days: number;
  /** The reason why the mounted certificate was rejected. */
  readonly ignored?: string;
}

/**
 * The result of the last request to a server or Sentinel. A timeout is never treated as a refusal.
 *
 * - `unknown`: no request has completed yet.
 * - `answered`: the request succeeded.
 * - `refused`: a new connection was refused. A closed connection does not count, because a running process can close
 * it.
 * - `denied`: the process is running, and rejects the password.
 * - `untrusted`: the process is running, and a certificate is rejected.
 * - `busy`: the process is running, and replies with LOADING, BUSY or another error.
 * - `silent`: the request timed out, or a new connection to another pod was closed without a reply.
 */
export type Contact = 'unknown' | 'answered' | 'refused' | 'denied' | 'untrusted' | 'busy' | 'silent';

/** A Sentinel's view of the master, from `SENTINEL MASTER`. The address is from `GET-MASTER-ADDR-BY-NAME`. */
export interface MasterView {
  readonly master: string;
  /** The server that the Sentinel monitors during a failover. It stays the old master until that failover ends. */
  readonly monitored?: string;
  /** The `config-epoch` field. */
  readonly epoch: number;
  readonly subjectivelyDown: boolean;
  readonly objectivelyDown: boolean;
  readonly failoverInProgress: boolean;
  /** Whether this Sentinel leads the failover in progress. */
  readonly elected: boolean;
  /** Whether this Sentinel has received INFO from the master, and so has its run ID. */
  readonly met: boolean;
  /** Milliseconds since the master last replied to this Sentinel's PING. */
  readonly heardMs: number;
  /** Whether `master` reported the role of a replica when this Sentinel last asked it. */
  readonly monitorsReplica?: boolean;
  /** Whether a client has asked this Sentinel for the failover in progress, with SENTINEL FAILOVER. */
  readonly isForced?: boolean;
  /** This Sentinel's `down-after-milliseconds`, if reported. */
  readonly downAfter?: number;
  /** Whether any replica's link to `master` is up. Only set for the Sentinel in the agent's own pod. */
  readonly hasLinkedReplica?: boolean;
}

/** The replication and persistence sections of a server's INFO. Times have a resolution of one second. */
export interface ServerInfo {
  readonly role: 'master' | 'replica';
  /** Whether the server is loading data from disk or from its master. */
  readonly loading: boolean;
  /** `master_repl_offset` for a master, `slave_repl_offset` for a replica. */
  readonly offset: number;
  /** `slave_read_repl_offset`, which includes writes that are not applied yet. Only set for the agent's own replica. */
  readonly receivedOffset?: number;
  /** `slave_priority`, or -1 for a master. A replica with priority 0 is never promoted. */
  readonly priority: number;
  /** The host of a replica's master. Empty for a master. */
  readonly master: string;
  readonly linkUp: boolean;
  /** Whether a replica is receiving a full sync. */
  readonly syncing: boolean;
  /** Milliseconds since a replica last received data from its master. Infinity if its link is down. */
  readonly heardMs: number;
  /** How long a replica's link has been down, in milliseconds: 0 if it is up, Infinity if it never was up. */
  readonly linkDownMs: number;
  readonly replicas: readonly ConnectedReplica[];
  /** The `rdb_changes_since_last_save` field. */
  readonly changes: number;
  /** Whether an AOF rewrite is running or scheduled. Data from a full sync is not on disk until the rewrite ends. */
  readonly rewriting: boolean;
  /** The `master_replid` field. It changes at each start and promotion, and a sync replaces it with the master's. */
  readonly replicationId: string;
  /** The `master_repl_offset` field. Undefined until the server has synced with a master or has had a replica. */
  readonly streamOffset?: number;
  /** The `master_replid2` field: the replication ID before the last promotion. */
  readonly previousId?: string;
  /** The offset at which the stream `previousId` ended. Only set for the agent's own server. */
  readonly previousEnd?: number;
  /** The offset of the oldest byte in the replication backlog. Undefined if the server has no backlog. */
  readonly backlogStart?: number;
  /** The number of keys in all databases. Only set for the agent's own server. */
  readonly keys?: number;
  /** Whether the data of the last full sync is in the AOF, if there is one. Only set for the agent's own server. */
  readonly isOnDisk?: boolean;
  /** Whether the server should write an AOF but does not, as during a full sync. Only set for the agent's own server. */
  readonly hasStoppedAof?: boolean;
  /** A counter that changes with each AOF rewrite and each finished snapshot. Only set for the agent's own server. */
  readonly fileWrites?: number;
  /** Whether the last AOF rewrite has failed. Only set for the agent's own server. */
  readonly hasRewriteFailed?: true;
  /** The engine, its version, its modules and its renamed commands. Only set for the agent's own server. */
  readonly engine?: string;
  /** The `unexpected_error_replies` field: the replicated commands that have failed. Only set for the agent's own server. */
  readonly rejections?: number;
  /** The number of full syncs that the server has begun to send. Only set for a master in another pod. */
  readonly fullSyncs?: number;
}

export interface ConnectedReplica {
  readonly address: string;
  readonly offset: number;
  /** Milliseconds since the replica's last acknowledgement. It does not show how far behind the replica is. */
  readonly lagMs: number;
  readonly online: boolean;
}

/** Encodes a status as JSON. Maps become objects, and infinite numbers, which JSON lacks, become strings. */
export function formatAgentStatus(status: AgentStatus): string {
  const encode = (_key: string, value: unknown) => {
    if (value instanceof Map) return Object.fromEntries(value);
    return typeof value === 'number' && !Number.isFinite(value) ? String(value) : value;
  };
  return JSON.stringify(status, encode, 2);
}

/**
 * Parses the JSON that an agent serves at `/status`.
 * @throws Error if the text is not JSON or has another format version
 */
export function parseAgentStatus(text: string): AgentStatus {
  const decode = (_key: string, value: unknown) =>
    value === 'Infinity' || value === '-Infinity' ? Number(value) : value;
  return checkVersion<AgentStatus>(JSON.parse(text, decode), AGENT_STATUS_VERSION);
}
