import type { ClientRedirectMemory } from '../clients/decide/client-redirect.js';
import type { ElectionReason } from '../election/decide/detection.js';
import type { FailoverReadinessMemory } from '../election/decide/failover-readiness.js';
import type { RoleMemory } from '../election/decide/role.js';
import type { SlowMasterMemory } from '../election/decide/slow-master.js';
import type { SuspicionMemory } from '../election/decide/suspicion.js';
import type { SwitchoverMemory } from '../election/decide/switchover.js';
import type { Trickle } from '../election/decide/trickle.js';
import type { StartMemory } from '../engine/decide/start.js';
import type { FenceMemory } from '../fencing/decide/fence.js';
import type { LeaseMemory, NodeLossMemory } from '../fencing/decide/lease.js';
import type { PauseMemory } from '../fencing/decide/pause.js';
import type { ClockStepMemory } from '../health/decide/clock-step.js';
import type { DiskMemory } from '../health/decide/disk-health.js';
import { type BusyLoopMemory, CPU_SAMPLE_INTERVAL_MS, type HangMemory } from '../health/decide/hang.js';
import { type Ballot, type Choice, NO_BALLOT } from '../protocol/state.js';
import type { IncarnationIdMemory } from '../receiving/decide/incarnation-id.js';
import type { FeederOrderMemory } from '../receiving/decide/order-steps.js';
import type { Throttle } from '../replication/decide/flow-control.js';
import { type LagMemory, NO_LAG } from '../replication/decide/lag.js';
import type { MaintenanceMemory } from '../replication/decide/maintenance.js';
import type { SyncBackoffMemory } from '../replication/decide/sync-backoff.js';
import type { AnnouncementMemory, SentinelPromotionMemory } from '../sentinel/decide/announcement.js';
import type { DownAfterMemory } from '../sentinel/decide/down-after.js';
import type { SentinelMemory } from '../sentinel/decide/sentinel.js';
import type { VoteRequest } from '../sentinel/decide/sentinel-votes.js';
import type { AgentReport } from './observed-state.js';
import type { SavedMemory } from './saved-memory.js';

/** The state that the agent's decision functions keep between runs. Only `durable` survives a restart of the agent. */
export interface Memory {
  readonly saved: SavedMemory;
  /** The last number that was given to an order. Orders are numbered so that their results can be looked up. */
  readonly numbers: number;
  readonly member: MemberMemory;
  readonly failover: FailoverMemory;
  readonly switchover: SwitchoverMemory;
  readonly announcement: AnnouncementMemory;
  readonly sentinelPromotion: SentinelPromotionMemory;
  readonly start: StartMemory;
  readonly maintenance: MaintenanceMemory;
  readonly lag: LagMemory;
  readonly throttle: Throttle | undefined;
  readonly failoverReadiness: FailoverReadinessMemory;
  readonly pause: PauseMemory;
  readonly fence: FenceMemory;
  readonly lease: LeaseMemory;
  readonly nodeLoss: NodeLossMemory;
  readonly clientRedirect: ClientRedirectMemory;
  readonly hang: HangMemory;
  readonly disk: DiskMemory;
  readonly slowMaster: SlowMasterMemory;
  readonly suspicion: SuspicionMemory;
  readonly trickle?: Trickle;
  readonly syncBackoff: SyncBackoffMemory;
  readonly clockStep: ClockStepMemory;
  readonly sentinel: SentinelMemory;
  readonly downAfter: DownAfterMemory;
  /** The time since which the local Sentinel has led a failover away from the local master. */
  readonly sentinelElectedAt?: number;
  readonly busyLoop: BusyLoopMemory;
  readonly waiting: WaitingMemory;
  readonly incarnationId: IncarnationIdMemory;
  readonly receiving: ReceivingMemory;
}

export function newMemory(saved: Partial<SavedMemory> = {}): Memory {
  return {
    saved: { seenAsMaster: false, fenced: false, paused: false, patient: false, ...saved },
    numbers: 0,
    member: { ballot: NO_BALLOT, role: {} },
    failover: {},
    switchover: {},
    announcement: {},
    sentinelPromotion: {},
    start: {},
    maintenance: {},
    lag: NO_LAG,
    throttle: undefined,
    failoverReadiness: {},
    pause: { mayBePaused: saved.paused ?? false },
    fence: {},
    lease: {},
    nodeLoss: {},
    clientRedirect: {},
    hang: {},
    disk: { samples: [] },
    slowMaster: {},
    suspicion: {},
    syncBackoff: {},
    clockStep: {},
    sentinel: { hadDataRecorded: false },
    downAfter: {},
    busyLoop: { everyMs: CPU_SAMPLE_INTERVAL_MS, seenAt: -Infinity },
    waiting: { since: -Infinity },
    incarnationId: {},
    receiving: { feederOrder: {} },
  };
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

export interface FailoverMemory {
  /** The time since which the agent has had a ballot without a master. */
  readonly sealedSince?: number;
  /** The election that the agent is about to start, to supersede the ballot of the epoch `after`. */
  readonly attempt?: Attempt;
  /** The election that this agent coordinates. */
  readonly election?: Election;
  /** The time from the detection of the last crash until a replica was promoted, in milliseconds. */
  readonly lastCrashMs?: number;
}

export interface MemberMemory {
  /** The highest ballot that this agent has seen or opened, and the choice for that ballot. */
  readonly ballot: Ballot;
  readonly choice?: Choice;
  readonly role: RoleMemory;
  /** The order that reads the AOF of the sealed server, and the time at which that server was sealed. */
  readonly scan?: { readonly number: number; readonly sealedAt?: number; readonly isDone?: boolean };
  /** The time at which this master's agent learned of the next master, and whether it has disconnected the clients. */
  readonly replaced?: { readonly at: number; readonly hasRedirected?: boolean };
  /** Whether the server is a master that must not accept writes, because a later ballot exists. */
  readonly isDeposed?: boolean;
  /** The report for the other agents. Undefined until the volume has been inspected. */
  readonly report?: AgentReport;
}

export interface ReceivingMemory {
  readonly feederOrder: FeederOrderMemory;
  /** The time since which the head has had no link to the process that imports data. */
  readonly feederLostAt?: number;
}

export interface Attempt {
  readonly reason: ElectionReason;
  readonly after: number;
  readonly since: number;
  readonly votes?: VoteRequest;
  /** The time of the last vote request, on the `realNow` clock. */
  readonly votedAt?: number;
  /** The reason why the last vote request failed. */
  readonly problem?: string;
}

export interface Election extends Pick<Attempt, 'reason' | 'since' | 'votedAt'> {
  readonly epoch: number;
  readonly preferred?: number;
  readonly suspects?: readonly number[];
  readonly openedAt: number;
  readonly oldMaster?: number;
  /** The running servers that promised while the election was still waiting for slower ones. */
  readonly prompt?: readonly number[];
}
