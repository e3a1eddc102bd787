import { MAX_CLOCK_OFFSET_MS } from '../../../../contract/conditions.js';
import { type AgentEvent, event } from '../../state/events.js';
import type { ObservedState } from '../../state/observed-state.js';
import { idle, type Order, type Step } from '../../state/orders.js';

/** If all nodes' clocks step at once, the Sentinels restart this far apart, so that clients can always reach one. */
const RESTART_TURN_MS = 1500;
/** The kubelet delays the restart of a container that exits twice in ten minutes. */
const MIN_RESTART_INTERVAL_MS = 600_000;
/** The main loop runs every second, but not exactly. */
const MIN_FLUSH_INTERVAL_MS = 700;

export interface ClockStepMemory {
  /** The last value of `ObservedState.wallClockOffset`. */
  readonly offset?: number;
  /** The last step in milliseconds, which is negative for a step back, and its time. */
  readonly step?: { readonly ms: number; readonly at: number };
  /** The time at which the wall clock passes the highest value that it has had. */
  readonly behindUntil?: number;
  /** The Sentinel process that was running when the clock stepped back. */
  readonly sentinelRun?: string;
  readonly restartedAt?: number;
  readonly flushedAt?: number;
}

/**
 * Reports a step of the wall clock, and limits its effects. Redis and Sentinel measure intervals on that clock, so after a
 * step back, their periodic work stops until the clock has caught up.
 *
 * | Condition | Action |
 * |---|---|
 * | The wall clock has stepped by at least 1 s | Report the step |
 * | The clock is more than `downAfter` behind its earlier value, so the Sentinel sends no PING | Restart the Sentinel, at most once in 10 min |
 * | The clock is behind its earlier value, and the server does not call fsync for each write | Call fsync on the AOF every second |
 */
export function decideClockStep(observed: ObservedState, before: ClockStepMemory): Step<ClockStepMemory> {
  const { now, wallClockOffset: offset = 0, sentinel } = observed;
  const ms = Math.round(offset - (before.offset ?? offset));
  if (Math.abs(ms) < MAX_CLOCK_OFFSET_MS)
    return repair(observed, offset === before.offset ? before : { ...before, offset });
  const behindUntil = Math.max(before.behindUntil ?? now, now) - ms;
  const sentinelRun = ms < 0 ? sentinel.run : before.sentinelRun;
  const memory = { ...before, offset, step: { ms, at: now }, behindUntil, sentinelRun };
  return { ...idle(memory, 'the clock has stepped'), log: [event('clock-stepped', { aheadMs: ms })], again: 1 };
}

function repair({ now, plan, sentinel }: ObservedState, before: ClockStepMemory): Step<ClockStepMemory> {
  const { step, behindUntil = now, restartedAt = -Infinity, flushedAt = -Infinity } = before;
  if (!step || now >= behindUntil) return idle(before, 'the clock is steady');
  let memory = before;
  const orders: Order[] = [];
  const log: AgentEvent[] = [];
  const isBlind =
    sentinel.state === 'running' && sentinel.run === memory.sentinelRun && behindUntil - now > plan.downAfter;
  if (isBlind && now - step.at >= plan.ordinal * RESTART_TURN_MS && now - restartedAt >= MIN_RESTART_INTERVAL_MS) {
    memory = { ...memory, restartedAt: now };
    orders.push({ do: 'end-sentinel' });
    log.push(event('sentinel-killed', { reason: 'clock-stepped' }));
  }
  if (plan.hasServer && plan.persistent && !plan.syncsWrites && now - flushedAt >= MIN_FLUSH_INTERVAL_MS) {
    memory = { ...memory, flushedAt: now };
    orders.push({ do: 'flush-aof' });
  }
  return { ...idle(memory, 'the clock is behind its earlier value'), orders, log };
}
