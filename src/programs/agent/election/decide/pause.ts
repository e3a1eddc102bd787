import type { ObservedState } from '../../state/observed-state.js';
import { idle, type Order, type Step } from '../../state/orders.js';
import { runningInfo } from '../../state/views.js';

/** The part of the pod's termination grace period that is reserved for the server's shutdown. */
const SHUTDOWN_RESERVE_MS = 10_000;
/** How often the pause is renewed, and the Sentinels' blocked connections are closed. It is the lowest `downAfter`. */
const PAUSE_RENEWAL_MS = 500;

/** The reason for a pause: a later ballot exists, or a replica must catch up. */
export type PauseReason = 'deposed' | 'switchover';

export interface PauseMemory {
  /** Whether a pause may be in force. It survives a restart of the agent. */
  readonly mayBePaused: boolean;
  /** The last order, until its result arrives. */
  readonly pending?: { readonly number: number; readonly pauses: boolean };
  readonly orderedAt?: number;
  /** The time at which the server first confirmed the current pause. */
  readonly pausedAt?: number;
}

/**
 * Pauses and resumes the local server's writes. No other decision does.
 *
 * A pause blocks the PUBLISH of a Sentinel's hello message, and with it all later PINGs on that connection. The agent
 * closes those connections, so that the master does not appear down.
 *
 * | Condition | Action |
 * |---|---|
 * | The server is master, and is sealed or in a switchover | Pause writes. Every 500 ms, renew the pause and close the Sentinels' blocked connections |
 * | Otherwise | End the agent's own pause, because it would also block replication |
 */
export function decidePause(
  observed: ObservedState,
  before: PauseMemory,
  reason: PauseReason | undefined,
  nextNumber: () => number,
): Step<PauseMemory> {
  const { now, plan, server } = observed;
  if (server.state !== 'running') return idle(NOT_PAUSED, 'no server');
  const memory = withPauseResult(observed, before);
  const info = runningInfo(observed);
  const pauses = reason !== undefined && info?.role === 'master';
  if (!pauses && !memory.mayBePaused) return idle(memory, 'writes are not paused');
  const why = `writes are paused (${reason ?? 'resuming'})`;
  const isDue = now - (memory.orderedAt ?? -Infinity) >= PAUSE_RENEWAL_MS || (!pauses && memory.pausedAt !== undefined);
  if (!info || memory.pending || !isDue) return { ...idle(memory, why), again: 100 };
  const number = nextNumber();
  const next = { mayBePaused: true, pending: { number, pauses }, orderedAt: now };
  if (!pauses) return { ...idle(next, why), orders: [{ do: 'unpause', number }] };
  const ms = Math.max(SHUTDOWN_RESERVE_MS, plan.grace - SHUTDOWN_RESERVE_MS);
  const drains = reason === 'switchover' && !memory.mayBePaused && !observed.isGatewayDown;
  const orders: Order[] = [{ do: 'pause', ms, drains, number }];
  if (memory.mayBePaused) orders.push({ do: 'free-sentinels' });
  return { ...idle({ ...next, pausedAt: memory.pausedAt }, why), orders, again: 100 };
}

const NOT_PAUSED: PauseMemory = { mayBePaused: false };

/** Applies the result of the pending order, if that result has arrived. */
export function withPauseResult({ results, now }: ObservedState, memory: PauseMemory): PauseMemory {
  const { pending } = memory;
  const result = pending && results.get(pending.number);
  if (!pending || result === undefined) return memory;
  if (result !== 'done') return { ...memory, pending: undefined };
  return pending.pauses ? { ...memory, pending: undefined, pausedAt: memory.pausedAt ?? now } : NOT_PAUSED;
}
