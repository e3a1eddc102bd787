import type { ClientRedirectMemory } from '../../clients/decide/client-redirect.js';
import type { FailoverMemory } from '../../election/decide/failover.js';
import type { FailoverReadinessMemory } from '../../election/decide/failover-readiness.js';
import type { MemberMemory } from '../../election/decide/member.js';
import type { NodeLossMemory } from '../../election/decide/node-loss.js';
import type { PauseMemory } from '../../election/decide/pause.js';
import type { SlowMasterMemory } from '../../election/decide/slow-master.js';
import type { Wait } from '../../election/decide/suspicion.js';
import type { SwitchoverMemory } from '../../election/decide/switchover.js';
import type { StartMemory } from '../../engine/decide/start.js';
import type { ClockStepMemory } from '../../health/decide/clock-step.js';
import type { DiskMemory } from '../../health/decide/disk-health.js';
import { type BusyLoopMemory, CPU_SAMPLE_INTERVAL_MS, type HangMemory } from '../../health/decide/hang.js';
import { NO_BALLOT } from '../../protocol/state.js';
import type { IncarnationIdMemory } from '../../receiving/decide/incarnation-id.js';
import type { ReceivingMemory } from '../../receiving/decide/receiving.js';
import { type LagMemory, NO_LAG } from '../../replication/decide/lag.js';
import type { MaintenanceMemory } from '../../replication/decide/maintenance.js';
import type { RejectionMemory } from '../../replication/decide/rejected-commands.js';
import type { SyncBackoffMemory } from '../../replication/decide/sync-backoff.js';
import type { AnnouncementMemory, SentinelPromotionMemory } from '../../sentinel/decide/announcement.js';
import type { DownAfterMemory } from '../../sentinel/decide/down-after.js';
import type { SentinelRestartMemory } from '../../sentinel/decide/restart.js';
import type { SentinelMemory } from '../../sentinel/decide/sentinel.js';
import type { WaitingMemory } from '../../state/round.js';
import type { SavedMemory } from '../../state/saved-memory.js';

/** The state that the agent's decision functions keep between runs. Only `saved` survives a restart of the agent. */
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
  readonly failoverReadiness: FailoverReadinessMemory;
  readonly pause: PauseMemory;
  readonly nodeLoss: NodeLossMemory;
  readonly clientRedirect: ClientRedirectMemory;
  readonly hang: HangMemory;
  readonly disk: DiskMemory;
  readonly slowMaster: SlowMasterMemory;
  readonly suspicion: Wait | undefined;
  readonly rejections: RejectionMemory;
  readonly syncBackoff: SyncBackoffMemory;
  readonly clockStep: ClockStepMemory;
  readonly sentinel: SentinelMemory;
  readonly sentinelRestart: SentinelRestartMemory;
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
    saved: { seenAsMaster: false, paused: false, patient: false, ...saved },
    numbers: 0,
    member: { ballot: NO_BALLOT, role: {} },
    failover: {},
    switchover: {},
    announcement: {},
    sentinelPromotion: {},
    start: {},
    maintenance: {},
    lag: NO_LAG,
    failoverReadiness: {},
    pause: { mayBePaused: saved.paused ?? false },
    nodeLoss: {},
    clientRedirect: {},
    hang: {},
    disk: { samples: [] },
    slowMaster: {},
    suspicion: undefined,
    rejections: { rejectedAt: saved.hasSkipped ? 0 : undefined },
    syncBackoff: {},
    clockStep: {},
    sentinel: { hadDataRecorded: false },
    sentinelRestart: { restarts: 0 },
    downAfter: {},
    busyLoop: { everyMs: CPU_SAMPLE_INTERVAL_MS, seenAt: -Infinity },
    waiting: { since: -Infinity },
    incarnationId: {},
    receiving: { feederOrder: {} },
  };
}
