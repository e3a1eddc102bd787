import { isStallShared } from '../../health/decide/disk-health.js';
import { type AgentEvent, event } from '../../state/events.js';
import type { AgentReport, ObservedState, PodConfig } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { recentReport } from '../../state/reports.js';
import { freshView, isBusyWithScript } from '../../state/views.js';
import { staysPassive } from './passive.js';

/** The `down-after-milliseconds` of a Sentinel that must not consider the master down for now. */
const PATIENT_DOWN_AFTER_MS = 60_000;
/** The `down-after-milliseconds` after the master's node is declared lost. It is below the lowest `downAfter`. */
const NODE_LOST_DOWN_AFTER_MS = 400;
/** The time that the agents need to raise down-after. Each Sentinel saves its configuration file before it replies. */
const RAISE_MARGIN_MS = 1000;
const ORDER_RETRY_MS = 500;

export interface DownAfterMemory {
  /** The value that the Sentinel process `run` must have, and whether that process has reported it. */
  readonly ms?: number;
  readonly run?: string;
  readonly isConfirmed?: boolean;
  readonly orderedAt?: number;
  /** The last time at which the master was excused for not replying. Undefined once it has replied to the Sentinel. */
  readonly busyAt?: number;
}

/** The facts that `decideDownAfter` needs from the other decisions. */
interface DownAfterInput {
  readonly own?: AgentReport;
  readonly isPatient: boolean;
  readonly isNodeLost: boolean;
  readonly isMaster: boolean;
}

/**
 * Returns `busy-reply-threshold`, in milliseconds: how long a script runs before the server replies BUSY to other
 * clients. The threshold is low enough that the agent sees BUSY in time to prevent a failover.
 */
export function busyReplyMs({
  isDurable,
  maxLag,
  downAfter,
}: Pick<PodConfig, 'isDurable' | 'maxLag' | 'downAfter'>): number {
  const limit = isDurable ? maxLag : downAfter;
  return Math.max(limit - RAISE_MARGIN_MS, Math.floor(limit / 2));
}

/**
 * Sets the local Sentinel's `down-after-milliseconds`. No other decision, and no other agent, does. The first matching
 * row applies.
 *
 * | Condition | Value |
 * |---|---|
 * | The master's node is declared lost | 400 ms |
 * | The Sentinel was started for a cutover, and still sees the master as a replica that replies | Unchanged: it never expires |
 * | The Sentinel has just started, and has not reached the master yet | 60 s |
 * | The master has been running a script for up to 13 s, because Sentinel treats BUSY as no reply | 60 s |
 * | The master does not reply, and most disks are stalled | 60 s |
 * | Otherwise | `downAfter` |
 */
export function decideDownAfter(
  observed: ObservedState,
  before: DownAfterMemory,
  input: DownAfterInput,
): Step<DownAfterMemory> {
  const { plan, now, sentinel } = observed;
  const seen = observed.sentinels.get(plan.nearest);
  const view = freshView(seen, sentinel.since);
  if (!plan.hasSentinel || sentinel.state !== 'running' || !seen || !view)
    return idle(before, 'no Sentinel is running');
  if (staysPassive(view, plan) && !input.isNodeLost)
    return { ...idle(before, "the local Sentinel has not read the master's new role", { nearest: 200 }), again: 200 };
  const { busyAt, log } = trackBusyMaster(observed, before.busyAt, input, view.master, seen.viewAt - view.heardMs);
  const normal = input.isPatient || busyAt !== undefined ? PATIENT_DOWN_AFTER_MS : plan.downAfter;
  const ms = input.isNodeLost ? NODE_LOST_DOWN_AFTER_MS : normal;
  const isSame = before.ms === ms && before.run === sentinel.run;
  if (isSame && before.isConfirmed && busyAt === before.busyAt) return idle(before, 'down-after is set');

  const { orderedAt = -Infinity } = before;
  const isConfirmed = (isSame && before.isConfirmed) || (view.downAfter === ms && seen.viewAt >= orderedAt);
  // Each order costs the Sentinel an fsync, so repeats must not pile up while it waits for its disk.
  const isDue = !isConfirmed && (!isSame || (seen.viewAt >= orderedAt && now - orderedAt >= ORDER_RETRY_MS));
  return {
    memory: { ms, run: sentinel.run, isConfirmed, busyAt, orderedAt: isDue ? now : orderedAt },
    orders: isDue ? [{ do: 'set-down-after', ms }] : [],
    needs: { nearest: 200 },
    why: `setting down-after to ${ms} ms`,
    log,
  };
}

/** Returns the next `DownAfterMemory.busyAt`. `repliedAt` is the time of the master's last reply to the Sentinel. */
function trackBusyMaster(
  observed: ObservedState,
  busyAt: number | undefined,
  { isMaster, own }: DownAfterInput,
  master: string,
  repliedAt: number,
): { readonly busyAt?: number; readonly log?: AgentEvent[] } {
  const { now, plan, busySince } = observed;
  const local = busySince === undefined ? 'running' : isBusyWithScript(observed) ? 'busy' : 'unresponsive';
  const condition = isMaster ? local : recentReport(observed, plan.servers.indexOf(master))?.server;
  const isSilent = (isMaster ? own?.server : condition) === 'unresponsive';
  const awaitsDisk = (isSilent || busyAt !== undefined) && isStallShared(observed, own);
  if (condition === 'busy' || awaitsDisk) {
    const began = event('busy', {
      downAfterMs: PATIENT_DOWN_AFTER_MS,
      reason: awaitsDisk ? 'stalled-disks' : 'long-script',
    });
    return { busyAt: now, log: busyAt === undefined ? [began] : [] };
  }
  if (busyAt === undefined) return {};
  if (condition !== 'running') return { log: [event('busy-timeout')] };
  // After a script, the Sentinel's PING stays overdue until the master has replied to the next one.
  return repliedAt <= busyAt ? { busyAt } : { log: [event('down-after-restored', { reason: 'master-replied' })] };
}
