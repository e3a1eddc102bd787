import { NO_BALLOT } from '../protocol/state.js';
import type { AnnouncementMemory, SentinelPromotionMemory } from './announcement.js';
import type { BusyLoopMemory } from './busy-loop.js';
import type { ClientRedirectMemory } from './client-redirect.js';
import type { DownAfterMemory } from './down-after.js';
import type { FailoverMemory } from './failover.js';
import type { FenceMemory } from './fence.js';
import type { HangMemory } from './hang.js';
import type { IncarnationIdMemory } from './incarnation-id.js';
import type { LeaseMemory } from './lease.js';
import type { MaintenanceMemory } from './maintenance.js';
import type { MemberMemory } from './member.js';
import type { NodeLossMemory } from './node-loss.js';
import type { PauseMemory } from './pause.js';
import type { ReceivingMemory } from './receiving/receiving.js';
import type { RestartMemory } from './restart.js';
import type { WaitingMemory } from './round.js';
import type { SentinelMemory } from './sentinel.js';
import type { StartMemory } from './start.js';
import type { SwitchoverMemory } from './switchover.js';

/** The state that the agent's decision functions keep between runs. Only `durable` survives a restart of the agent. */
export interface Memory {
  readonly durable: DurableMemory;
  /** The last number that was given to an order. Orders are numbered so that their results can be looked up. */
  readonly numbers: number;
  readonly member: MemberMemory;
  readonly failover: FailoverMemory;
  readonly switchover: SwitchoverMemory;
  readonly announcement: AnnouncementMemory;
  readonly sentinelPromotion: SentinelPromotionMemory;
  readonly start: StartMemory;
  readonly maintenance: MaintenanceMemory;
  readonly pause: PauseMemory;
  readonly fence: FenceMemory;
  readonly lease: LeaseMemory;
  readonly nodeLoss: NodeLossMemory;
  readonly clientRedirect: ClientRedirectMemory;
  readonly hang: HangMemory;
  readonly sentinel: SentinelMemory;
  readonly downAfter: DownAfterMemory;
  readonly busyLoop: BusyLoopMemory;
  readonly waiting: WaitingMemory;
  readonly incarnationId: IncarnationIdMemory;
  readonly receiving: ReceivingMemory;
}

/** The state that survives a restart of the agent. It is stored in the pod's in-memory volume. */
export interface DurableMemory {
  /** Whether the server was master when it was last observed. */
  readonly seenAsMaster: boolean;
  /** Whether the master is isolated, so that its writes must stay paused. */
  readonly fenced: boolean;
  /** Whether the agent may have paused the server's writes. */
  readonly paused: boolean;
  /** Whether the local Sentinel has not reached the master since it started. */
  readonly patient: boolean;
  /** Set while a server that started without its AOF has not enabled it yet. */
  readonly restart?: RestartMemory;
}

export const CPU_SAMPLE_INTERVAL_MS = 1000;

export function newMemory(durable: Partial<DurableMemory> = {}): Memory {
  return {
    durable: { seenAsMaster: false, fenced: false, paused: false, patient: false, ...durable },
    numbers: 0,
    member: { ballot: NO_BALLOT, role: {} },
    failover: {},
    switchover: {},
    announcement: {},
    sentinelPromotion: {},
    start: {},
    maintenance: {},
    pause: { mayBePaused: durable.paused ?? false },
    fence: {},
    lease: {},
    nodeLoss: {},
    clientRedirect: {},
    hang: {},
    sentinel: { hadDataRecorded: false },
    downAfter: {},
    busyLoop: { everyMs: CPU_SAMPLE_INTERVAL_MS, seenAt: -Infinity },
    waiting: { since: -Infinity },
    incarnationId: {},
    receiving: { feederOrder: {} },
  };
}
