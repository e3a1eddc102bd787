import { checkVersion } from './log.js';
import type { Policy } from './policy.js';
import type { IncarnationStatus } from './receiving.js';

export const AGENT_STATUS_VERSION = 1;

/**
 * An agent's status, as served at `/status`. Fields may be added without a new version. The agent also includes its internal
 * state for debugging, and no code may rely on a field that is not declared here.
 */
export interface AgentStatus {
  readonly version: typeof AGENT_STATUS_VERSION;
  /** The parts of the pod that are waiting (`agent`, `server` or `sentinel`), each with the reason. */
  readonly waiting: Readonly<Record<string, { readonly reason: string; readonly since: number }>>;
  /** Undefined while the agent starts. */
  readonly known?: TopologyStatus;
  /** Undefined until the agent has inspected its volume. */
  readonly incarnation?: IncarnationStatus;
  /** Whether writes are paused because this master is cut off. */
  readonly fenced?: boolean;
  readonly isSwitchingOver?: boolean;
  /** Whether the server has no master and is a candidate for promotion. */
  readonly isCandidate?: boolean;
  /** Undefined without TLS. */
  readonly certificate?: CertificateStatus;
  /** How far this server's clock is ahead of the median of all servers. Negative if it is behind. */
  readonly clockAheadMs?: number;
  readonly memoryLimit?: MemoryLimitStatus;
  /** The value of `tls.transition`, while TLS is being turned on or off. */
  readonly transition?: string;
  /** The rotation state of each password, by its owner. */
  readonly passwords?: Readonly<Record<string, PasswordStatus>>;
}

/** The topology as one agent observes it. Times are in ms on the `now` clock, which stops while the agent is stalled. */
export interface TopologyStatus {
  readonly now: number;
  /** A monotonic clock that keeps running while the agent is stalled. */
  readonly realNow: number;
  /** The members' addresses by ordinal, and this pod's own server (`me`) and Sentinel (`nearest`). */
  readonly plan: Readonly<Record<'servers' | 'sentinels', readonly string[]>> &
    Readonly<Record<'me' | 'nearest', string> & Record<'hasServer' | 'hasSentinel', boolean>> &
    Pick<Policy, 'minReplicas' | 'maxLag'>;
  readonly servers: Readonly<Record<string, { contact: Contact; info?: ServerInfo; infoAt: number }>>;
  readonly sentinels: Readonly<Record<string, { contact: Contact; view?: MasterView; viewAt: number }>>;
  readonly clientsDisconnected?: ClientsDisconnected;
  readonly server: { readonly state: 'absent' | 'waiting' | 'running' };
}

export interface PasswordStatus {
  readonly state: 'missing' | 'stable' | 'rotating';
  /** A description for people. */
  readonly text: string;
}

/** The memory limit of the server's container and the limit in the manifest, in bytes. */
export interface MemoryLimitStatus {
  readonly limit: number;
  readonly planned: number;
  readonly isLowered: boolean;
}

export interface CertificateStatus {
  /** The state of the renewal, for people. */
  readonly why: string;
  /** When the certificate in use expires, in UTC. */
  readonly expires: string;
  readonly days: number;
  /** Why the mounted certificate was rejected. */
  readonly ignored?: string;
}

/**
 * How the last question to someone ended. No decision takes one for another; "no answer" is never "no".
 *
 *  - `unknown`    not asked yet, or not to the end
 *  - `answered`   it said what it was asked for
 *  - `refused`    nobody listens there: a new connection is refused. One that was closed only tells to try: clients are ended
 *                 for many reasons
 *  - `denied`     it lives, and refuses the password
 *  - `untrusted`  it lives, and the certificate is not accepted
 *  - `busy`       it lives, and does not say: LOADING, BUSY, or an error
 *  - `silent`     no answer in the time that a question may take
 */
export type Contact = 'unknown' | 'answered' | 'refused' | 'denied' | 'untrusted' | 'busy' | 'silent';

/** What a Sentinel says: `SENTINEL MASTER`, the address as clients are given it (`GET-MASTER-ADDR-BY-NAME`). */
export interface MasterView {
  readonly master: string;
  /** `config-epoch` */
  readonly epoch: number;
  readonly subjectivelyDown: boolean;
  readonly objectivelyDown: boolean;
  readonly failoverInProgress: boolean;
  /** It was elected for that failover, and has a replica promoted, or is about to. */
  readonly elected: boolean;
  /** It has had an INFO of the master (it knows the master's run id). */
  readonly met: boolean;
  /** ms since the master last answered its PING (`last-ok-ping-reply`). */
  readonly heardMs: number;
  /** After how long it considers the master down, ms; undefined where it does not tell. */
  readonly downAfter?: number;
  /** A replica whose link to that master is up (`SENTINEL REPLICAS`); asked of the own Sentinel only. */
  readonly hasLinkedReplica?: boolean;
}

/** Why a server disconnects clients, or does not let them in: the directive of its limit. */
export type ClientLimit = 'maxmemory-clients' | 'client-output-buffer-limit' | 'maxclients';

/** How many clients a server has disconnected, or not let in, since its start; and when that was last seen to grow. */
export type ClientsDisconnected = Readonly<Record<ClientLimit, { readonly count: number; readonly at?: number }>>;

/** What a server says of itself: INFO replication and persistence. */
export interface ServerInfo {
  readonly role: 'master' | 'replica';
  /** It reads its file, or a copy from its master, and serves nobody. */
  readonly loading: boolean;
  /** `master_repl_offset` of a master, `slave_repl_offset` of a replica. */
  readonly offset: number;
  /** `slave_priority`; 0: it must not be promoted. -1 of a master, which does not say. */
  readonly priority: number;
  /** Of a replica: whom it follows; of a master empty. */
  readonly master: string;
  /** Of a replica: `master_link_status:up`. */
  readonly linkUp: boolean;
  /** Of a replica: a full copy is on its way. */
  readonly syncing: boolean;
  /** Of a replica: ms since it last heard of its master; Infinity without a link. To the second. */
  readonly heardMs: number;
  /** Of a replica: ms for which its link has been down; 0 where it is up, Infinity where it never was. To the second. */
  readonly linkDownMs: number;
  /** Of a master: those that follow it. */
  readonly replicas: readonly ReplicaOfMaster[];
  /** Counts every change of the data (`rdb_changes_since_last_save`). */
  readonly changes: number;
  /** Its append-only file is being rewritten, or is about to be; until then a server that has copied everything has none of it. */
  readonly rewriting: boolean;
}

export interface ReplicaOfMaster {
  readonly address: string;
  readonly offset: number;
  /** Since it last confirmed, ms, to the second. */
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

/** @throws Error if the text is not JSON or has another format version */
export function parseAgentStatus(text: string): AgentStatus {
  const decode = (_key: string, value: unknown) =>
    value === 'Infinity' || value === '-Infinity' ? Number(value) : value;
  return checkVersion<AgentStatus>(JSON.parse(text, decode), AGENT_STATUS_VERSION);
}
