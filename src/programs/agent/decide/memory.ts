import type { AnnouncementMemory } from './announcement.js';
import type { BlockedConnectionsMemory } from './blocked-connections.js';
import type { BusyMemory } from './busy.js';
import type { BusyLoopMemory } from './busy-loop.js';
import type { CandidacyMemory } from './candidacy.js';
import type { ClientRedirectMemory } from './client-redirect.js';
import type { CrashMemory } from './crash.js';
import type { DemotionMemory } from './demotion.js';
import type { DisagreementMemory } from './disagreement.js';
import type { FenceMemory } from './fence.js';
import type { ForeignMasterMemory } from './foreign-master.js';
import type { HangMemory } from './hang.js';
import type { IncarnationIdMemory } from './incarnation-id.js';
import type { IsolationMemory } from './isolation.js';
import type { LeaseMemory } from './lease.js';
import type { MaintenanceMemory } from './maintenance.js';
import type { NodeLossMemory } from './node-loss.js';
import type { DataPosition } from './observed-state.js';
import type { ChainMemory } from './receiving/chain.js';
import type { FeederOrderMemory } from './receiving/order-steps.js';
import type { PromotionMemory } from './receiving/promotion.js';
import type { WaitingMemory } from './round.js';
import type { SentinelMemory } from './sentinel.js';
import type { StaleRoleMemory } from './stale-role.js';
import type { StartMemory } from './start.js';
import type { StuckFailoverMemory } from './stuck-failover.js';
import type { ResumeMemory, SwitchoverMemory } from './switchover/memory.js';
import type { SwitchoverPhase } from './switchover-phases.js';
import type { TakeoverMemory } from './takeover.js';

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
