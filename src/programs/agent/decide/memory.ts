import type { ForeignMasterMemory } from './foreign-master.js';
import type { IncarnationIdMemory } from './incarnation-id.js';
import type { DataPosition, MemberAddress } from './observed-state.js';
import type { ChainMemory } from './receiving/chain.js';
import type { FeederOrderMemory } from './receiving/order-steps.js';
import type { PromotionMemory } from './receiving/promotion.js';
import type { StaleRoleMemory } from './stale-role.js';
import type { ResumeMemory, SwitchoverMemory } from './switchover/memory.js';
import type { SwitchoverPhase } from './switchover-phases.js';

/** The state that the agent's decision functions keep between runs. Only `durable` survives a restart of the agent. */
export interface Memory {
  readonly durable: DurableMemory;
  /** The last number that was given to an order. Orders are numbered so that their results can be looked up. */
  readonly numbers: number;
  readonly start: StartMemory;
  readonly maintenance: MaintenanceMemory;
  readonly cutOff: IsolationMemory;
  readonly fence: FenceMemory;
  readonly lease: LeaseMemory;
  readonly nodeLoss: NodeLossMemory;
  readonly clientRedirect: ClientRedirectMemory;
  readonly staleRole: StaleRoleMemory;
  readonly hang: HangMemory;
  readonly busy: BusyMemory;
  readonly demotion: DemotionMemory;
  readonly crash: CrashMemory;
  readonly announcement: AnnouncementMemory;
  readonly disagreement: DisagreementMemory;
  readonly foreignMaster: ForeignMasterMemory;
  readonly takeover: TakeoverMemory;
  readonly stuck: StuckFailoverMemory;
  readonly candidacy: CandidacyMemory;
  readonly switchoverPhase: SwitchoverPhase;
  readonly switchover: SwitchoverMemory;
  readonly resume: ResumeMemory;
  readonly held: BlockedConnectionsMemory;
  readonly sentinel: SentinelMemory;
  readonly busyLoop: BusyLoopMemory;
  readonly waiting: WaitingMemory;
  readonly incarnationId: IncarnationIdMemory;
  readonly chain: ChainMemory;
  readonly feederOrder: FeederOrderMemory;
  readonly promotion: PromotionMemory;
  /** Whether the topology was still receiving imported data, or being made writable, at the agent's last decision. */
  readonly isReceiving?: boolean;
}

/** The state that survives a restart of the agent. It is stored in the pod's in-memory volume. */
export interface DurableMemory {
  /** Whether the server was master when it was last observed. */
  readonly seenAsMaster: boolean;
  /** Whether the replica has synced with a master at least once since it started or was demoted. */
  readonly linked: boolean;
  /**
   * Set while the server is a candidate for master after a full outage. `position` shows the other agents how up to
   * date its data is.
   */
  readonly candidate?: { readonly position: DataPosition };
  /** Whether the replica's priority was set to 0 because it was isolated. */
  readonly cutOff?: boolean;
  /** Whether the agent has paused writes on this master because it is isolated. */
  readonly fenced: boolean;
  /** The epoch of a manually requested switchover. It is set for as long as that switchover keeps writes paused. */
  readonly switchoverEpoch?: number;
  /**
   * Whether the agent has raised the local Sentinel's `down-after-milliseconds` because that Sentinel has not reached
   * the master yet.
   */
  readonly patient: boolean;
}

export interface BusyMemory {
  /** The number of the order that raised the Sentinels' `down-after-milliseconds`. */
  readonly order?: number;
  /** Whether all Sentinels have confirmed the raised down-after. */
  readonly isConfirmed?: boolean;
  /** The Sentinels whose normal `down-after-milliseconds` has been restored: this pod's (`own`) or all. */
  readonly leftTo?: 'own' | 'all';
  readonly killedAt?: number;
}

export interface StartMemory {
  /** The time at which another server, which may be a promotable replica, stopped replying. */
  readonly silentSince?: number;
  /**
   * The time at which the agent began to delay the server's start because its data is missing or outdated. Set only
   * while the Sentinels report this server as master and no replica can be promoted.
   */
  readonly emptySince?: number;
  /** The start of the current period in which the reported master is down and no replica can be promoted. */
  readonly abandonedSince?: number;
  /**
   * The progress of a new topology's first start. Before the master starts, the Sentinels must record that start by
   * storing epoch 1.
   */
  readonly firstStartProgress?: {
    readonly phase: 'announce' | 'flush' | 'check';
    readonly number: number;
    readonly since: number;
  };
  /** The time at which the agent ordered the server to start. */
  readonly startedAt?: number;
}

export interface MaintenanceMemory {
  readonly role?: 'master' | 'replica';
  /** The last master that this server replicated from. */
  readonly followed?: MemberAddress;
  /**
   * The state of the data file. Undefined if the server is stopped, or if it is out of sync and no full sync has made
   * the file outdated.
   * - `complete`: the file holds all data, and the volume records that.
   * - `copying`: the server is loading a full sync, and the file still holds the old data.
   * - `outdated`: the file has not been rewritten since the full sync.
   * - `unknown`: the file is being rewritten, and its earlier state was not observed.
   */
  readonly file?: 'complete' | 'copying' | 'outdated' | 'unknown';
  /**
   * The agent's last write of the master's epoch and offset into the AOF. `changes` is the server's change counter
   * after that write, and `replicas` lists the replicas that were online.
   */
  readonly mark?: {
    readonly epoch: number;
    readonly changes: number;
    readonly replicas: readonly MemberAddress[];
    readonly at: number;
  };
  /** The time at which the agent last raised the replica priority. */
  readonly raisedAt?: number;
}

export interface IsolationMemory {
  /**
   * The time at which the replica became isolated. Either it reaches neither its master nor a majority of the servers
   * or Sentinels, or its replication link is down although the master replies to the agent.
   */
  readonly isolatedSince?: number;
  /**
   * The time at which an isolated replica reached a majority of the Sentinels again. It is cleared if the replica finds
   * a master, or a server with a higher offset.
   */
  readonly reconnectedSince?: number;
  /** The time at which the agent last set the replica priority. */
  readonly orderedAt?: number;
}

export interface FenceMemory {
  /**
   * The start of the current period in which too few replicas confirm writes. A Sentinel's reply proves that the master
   * is not isolated only if the request was sent after this time.
   */
  readonly unconfirmedSince?: number;
  /** The time at which a majority of the Sentinels last replied while too few replicas confirmed. */
  readonly sentinelsRepliedAt?: number;
  /**
   * The time at which the agent noticed that the nearest Sentinel gets no PING reply from the master, although the
   * replicas still confirm writes.
   */
  readonly pingOverdueSince?: number;
  /**
   * The time at which the agent paused the isolated master's writes. `pausedAt` is the time at which it last extended
   * the pause.
   */
  readonly fencedAt?: number;
  readonly pausedAt?: number;
  /** The start of the current period in which enough replicas are connected to the fenced master. */
  readonly replicasConnectedSince?: number;
}

export interface LeaseMemory {
  /**
   * The start time of the last check that showed that the master is not isolated. Each renewal of the master's lease
   * needs a newer check.
   */
  readonly verifiedAt?: number;
  /** The agent's total stall time (`realNow - now`) at the last renewal, in milliseconds. */
  readonly stalledMs?: number;
  /** The time at which the lease expires, on the `realNow` clock. */
  readonly endsAt?: number;
  /** The number of the `hold-lease` order that last renewed the lease. */
  readonly number?: number;
  /** Whether the server may still refuse writes because a lease expired. */
  readonly refuses?: boolean;
}

export interface NodeLossMemory {
  /** The master whose node the agent monitors. `since` is the time at which the monitoring began. */
  readonly master?: MemberAddress;
  readonly since?: number;
  /**
   * Describes how the master's node responded to a test connection. While this field is set, the agent opens no more
   * test connections. The field is cleared when the master next renews its write lease.
   */
  readonly probeResult?: string;
  /** The time at which the agent last restored the local Sentinel's down-after. */
  readonly restoredAt?: number;
  /** The connection probes sent to the master's node. */
  readonly probes?: readonly { readonly number: number; readonly at: number }[];
  /** The time at which the agent declared the node lost. */
  readonly declaredLostAt?: number;
}

export interface ClientRedirectMemory {
  /** Whether this agent has seen enough connected replicas since the server became master. */
  readonly hadReplicas?: boolean;
  /** The time at which the agent last began to redirect clients to the other side of a partition. */
  readonly sentAt?: number;
  /** The time at which the agent last disconnected the clients. */
  readonly droppedAt?: number;
  /** Whether the local Sentinel is being kept down. */
  readonly isSentinelStopped?: boolean;
}

export interface HangMemory {
  readonly killedAt?: number;
  /**
   * The start of the agent's current period without a stall, and its total stall time (`realNow - now`) at that moment.
   */
  readonly runs?: { readonly since: number; readonly stalledMs: number };
}

export interface DemotionMemory {
  /** The time at which a majority of the Sentinels began to report `master`. */
  readonly since?: number;
  readonly master?: MemberAddress;
  /** The time at which the agent last sent REPLICAOF. */
  readonly orderedAt?: number;
  /**
   * The local server's last promotion: its previous master (`from`), the Sentinels' epoch then, and the time (`at`).
   */
  readonly lastPromotion?: { readonly from: MemberAddress; readonly epoch: number; readonly at: number };
}

export interface Election {
  readonly phase: 'views' | 'votes';
  readonly old: MemberAddress;
  readonly epoch: number;
  readonly attempt: number;
  readonly since: number;
  /** The number of the order that requested the votes. */
  readonly number: number;
  /** The agent's total stall time (`realNow - now`) when the election began, in milliseconds. */
  readonly stalledMs: number;
  /**
   * Whether the election repairs Sentinels that report the wrong master. If so, each vote request names the master that
   * the Sentinel currently reports, instead of `old`.
   */
  readonly isRepair?: boolean;
}

/** A failover that this agent leads. */
export interface Failover {
  readonly phase: 'elect' | 'leave' | 'choose' | 'promote';
  readonly chosen: MemberAddress;
  readonly offset: number;
  readonly election: Election;
  readonly number: number;
  readonly since: number;
  /** The replicas to detach before the promotion, because the old master may still be alive. */
  readonly followers: readonly MemberAddress[];
  /** The numbers of the orders that detach the replicas. */
  readonly detachOrders: readonly number[];
}

/** A completed promotion, which the agent keeps announcing until a majority of the Sentinels reports it. */
export interface CompletedPromotion {
  readonly chosen: MemberAddress;
  readonly epoch: number;
  readonly since: number;
  readonly announcedAt: number;
}

export interface CrashMemory {
  /** The time at which the agent first saw the local server refuse connections. */
  readonly goneAt?: number;
  readonly failover?: Failover;
  readonly promoted?: CompletedPromotion;
  /** A promotion that was ordered but not confirmed. It may still take effect. */
  readonly ordered?: { readonly chosen: MemberAddress; readonly epoch: number };
  /** The earliest time for the next election. */
  readonly notBefore?: number;
  /** The reason why the last attempt failed, so that the reason is logged only once. */
  readonly lost?: string;
  /** The replicas that were slow to reply. */
  readonly slow: readonly MemberAddress[];
  /** The duration of the last failover after a crash, in milliseconds: from `goneAt` until a replica was promoted. */
  readonly lastMs?: number;
}

export interface AnnouncementMemory {
  /**
   * The time at which the agent noticed that another process had promoted the local server to replace the master `old`.
   */
  readonly since?: number;
  readonly old?: MemberAddress;
  readonly number?: number;
}

export interface DisagreementMemory {
  /**
   * The time at which the Sentinels began to report different masters in one epoch. The time is reset when an election
   * fails to end the disagreement.
   */
  readonly since?: number;
  readonly election?: Election;
  /** The result of the election, while it is being announced. */
  readonly announced?: CompletedPromotion;
  /** The disagreement that was last logged, so that it is logged only once. */
  readonly logged?: string;
}

export interface TakeoverMemory {
  /**
   * The start of the current period in which a majority of the Sentinels considers the master down, but no Sentinel has
   * been elected to fail over.
   */
  readonly downSince?: number;
  /** The time at which this agent began to wait for the agent of a more up-to-date replica. */
  readonly deferredSince?: number;
  readonly failover?: Failover;
  readonly promoted?: CompletedPromotion;
  readonly notBefore?: number;
  readonly lost?: string;
}

export interface StuckFailoverMemory {
  /** Whether this agent has raised `down-after-milliseconds` to unblock a failover. The initial value is `unknown`. */
  readonly raised: 'yes' | 'no' | 'unknown';
  readonly raisedAt?: number;
}

export interface CandidacyMemory {
  /** The time at which this replica began to wait for a master that it never synced with. */
  readonly waitingSince?: number;
  /** The time at which the server became a candidate for master. */
  readonly candidateSince?: number;
  /** The master that the Sentinels report, and the time at which they began to report it. */
  readonly reported?: { readonly master: MemberAddress; readonly since: number };
  readonly failover?: Failover;
  readonly promoted?: CompletedPromotion;
  readonly notBefore?: number;
  readonly lost?: string;
}

export interface BlockedConnectionsMemory {
  /**
   * The time at which the Sentinels' blocked connections were last closed. Initially, the time at which the pause of
   * writes began.
   */
  readonly closedAt?: number;
  /**
   * Identifies, by its start time, the server process that is shutting down after a switchover. That process may still
   * be waiting for its replicas.
   */
  readonly stopping?: number;
}

export interface SentinelMemory {
  /**
   * The time at which the agent began to ask the other Sentinels which server is master. Without saved state, the local
   * Sentinel cannot start until they reply. If an election may be running, the Sentinel also waits until `heldUntil`.
   */
  readonly adoptingSince?: number;
  readonly adopted?: { readonly master: MemberAddress; readonly epoch: number };
  readonly heldUntil?: number;
  /** Whether another Sentinel reported the master as down, or a failover, while the local Sentinel waited to start. */
  readonly seesDown?: boolean;
  readonly startedAt?: number;
  /**
   * The time at which the agent noticed that the local Sentinel's down-after is still raised because of a long script.
   */
  readonly raisedForScriptSince?: number;
  /** The time at which the agent raised the down-after of the newly started Sentinel. */
  readonly graceSince?: number;
  /** The start of the current period in which the master replies to the agent but not to the local Sentinel. */
  readonly masterRepliesSince?: number;
  /**
   * How long the local Sentinel may fail to reach a responsive master before its connections are reset, in
   * milliseconds. The timeout doubles with each reset.
   */
  readonly reconnectAfter?: number;
  /** The time at which the agent last killed the Sentinel. */
  readonly killedAt?: number;
  readonly hadDataRecorded: boolean;
}

export interface BusyLoopMemory {
  /** Whether the Sentinel's previous CPU sample was high enough to suggest a busy loop. */
  readonly isBusy?: boolean;
  readonly everyMs: number;
  readonly seenAt: number;
}

/** Why the pod is waiting and since when. The other fields limit how often the reason is logged. */
export interface WaitingMemory {
  readonly reason?: string;
  readonly since: number;
  /** The time at which the reason last changed. */
  readonly changedAt?: number;
  /** The recently logged reasons, newest first. */
  readonly logged?: readonly { readonly reason: string; readonly at: number }[];
}

export const CPU_SAMPLE_INTERVAL_MS = 1000;

export function newMemory(durable: Partial<DurableMemory> = {}): Memory {
  return {
    durable: { seenAsMaster: false, linked: false, fenced: false, patient: false, ...durable },
    numbers: 0,
    start: {},
    maintenance: {},
    cutOff: {},
    fence: {},
    lease: {},
    nodeLoss: {},
    clientRedirect: {},
    staleRole: {},
    hang: {},
    busy: {},
    demotion: {},
    crash: { slow: [] },
    announcement: {},
    disagreement: {},
    foreignMaster: {},
    takeover: {},
    stuck: { raised: 'unknown' },
    candidacy: {},
    switchoverPhase: {},
    switchover: {},
    resume: {},
    held: {},
    sentinel: { hadDataRecorded: false },
    busyLoop: { everyMs: CPU_SAMPLE_INTERVAL_MS, seenAt: -Infinity },
    waiting: { since: -Infinity },
    incarnationId: {},
    chain: {},
    feederOrder: {},
    promotion: {},
  };
}
