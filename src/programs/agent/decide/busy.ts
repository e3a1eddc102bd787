import { type AgentEvent, event } from '../events.js';
import type { ObservedState, PodConfig } from './observed-state.js';
import type { Order, Step } from './orders.js';

/**
 * The time that the agent needs to raise the Sentinels' `down-after-milliseconds` when the master runs a long script.
 * The server must start to reply BUSY at least this long before a failover could begin. Raising the value is slow
 * because each Sentinel saves its configuration file before it replies.
 */
const RAISE_MARGIN_MS = 1000;
/**
 * After a script has run for this long, the agent lets the local Sentinel kill it. The limit is below `repl-timeout`
 * (20 s), after which the replicas would disconnect, because a master sends them nothing during a script.
 */
const SCRIPT_KILL_AFTER_MS = 10_000;
/**
 * After a script has run for this long, the agent allows a failover. The value is higher than `SCRIPT_KILL_AFTER_MS`,
 * so that the local Sentinel first has time to kill the script.
 */
const SCRIPT_FAILOVER_AFTER_MS = 13_000;
const KILL_RETRY_MS = 5000;

export interface BusyMemory {
  /** The number of the order that raised the Sentinels' `down-after-milliseconds`. */
  readonly order?: number;
  /** Whether all Sentinels have confirmed the raised down-after. */
  readonly isConfirmed?: boolean;
  /** The Sentinels whose normal `down-after-milliseconds` has been restored: this pod's (`own`) or all. */
  readonly leftTo?: 'own' | 'all';
  readonly killedAt?: number;
}

/**
 * Returns `busy-reply-threshold`, in milliseconds: how long a script runs before the server replies BUSY to other
 * clients. Until then, the server appears to hang. The threshold is low enough that the agent sees BUSY in time to
 * prevent a failover.
 */
export function busyReplyMs({ strict, maxLag, downAfter }: Pick<PodConfig, 'strict' | 'maxLag' | 'downAfter'>): number {
  const limit = strict ? maxLag : downAfter;
  return Math.max(limit - RAISE_MARGIN_MS, Math.floor(limit / 2));
}

/**
 * Returns the raised `down-after-milliseconds` that the Sentinels get while the master runs a long script. No other
 * feature sets this exact value, so an agent that sees it can conclude that a script was the cause.
 */
export function busyDownAfter({ downAfter }: Pick<PodConfig, 'downAfter'>): number {
  return downAfter + 20_000;
}

/**
 * Prevents a failover while the master runs a long script, function or module command. Sentinel treats a BUSY reply as
 * no reply, so the agent raises down-after on all Sentinels. Once a master replies again, the agent in each Sentinel's
 * pod restores the normal value (see sentinel.ts), even if this agent has died.
 *
 * | Condition | Action |
 * |---|---|
 * | The server is not a master that replies BUSY | None |
 * | The master starts to reply BUSY | Raise down-after by 20 s on all Sentinels |
 * | `strict`: busy for `maxLag`, and not all Sentinels have confirmed the higher down-after | Kill the server before another master can be elected |
 * | Busy for 10 s | Restore only the local Sentinel's down-after. That Sentinel then sends SCRIPT KILL, which fails if the script has written data |
 * | Busy for 13 s, `strict` | Kill the server. Nothing from the script has been replicated |
 * | Busy for 13 s, other profiles | Restore down-after on all Sentinels, which then consider the master down |
 *
 * @param seenAsMaster whether the running server has replied as master
 */
export function decideBusy(
  observed: ObservedState,
  memory: BusyMemory,
  seenAsMaster: boolean,
  nextNumber: () => number,
): Step<BusyMemory> {
  const { plan, now, busySince } = observed;
  if (busySince === undefined || observed.server.state !== 'running' || !seenAsMaster)
    return {
      memory: memory.order === undefined ? memory : {},
      orders: [],
      needs: {},
      why: 'no long script is running',
    };
  const busy = now - busySince;
  const needs = { own: 100 };
  if (memory.order === undefined) {
    const order = nextNumber();
    const raise: Order = { do: 'set-down-after', ms: busyDownAfter(plan), of: 'all', number: order };
    const log = [event('busy', { downAfterMs: raise.ms, reason: 'long-script' })];
    return {
      memory: { order },
      orders: [raise],
      needs,
      why: "a long script is running; raising the Sentinels' down-after-milliseconds to delay a failover",
      log,
      again: 50,
    };
  }
  const isConfirmed = memory.isConfirmed || observed.results.get(memory.order) === 'done';
  const next: BusyMemory = { ...memory, isConfirmed };
  const step = (orders: Order[], why: string, log?: AgentEvent[]) => ({
    memory: next,
    orders,
    needs,
    why,
    log,
    again: 50,
  });
  if (plan.strict && busy >= (isConfirmed ? SCRIPT_FAILOVER_AFTER_MS : plan.maxLag)) {
    if (memory.killedAt !== undefined && now - memory.killedAt < KILL_RETRY_MS)
      return step([], 'the server was killed');
    const reason = isConfirmed ? 'script-timeout' : 'long-script-and-down-after-not-raised';
    return {
      ...step([{ do: 'end-server' }], 'a script has run for too long', [
        event('server-killed', { busyMs: Math.round(busy), reason }),
      ]),
      memory: { ...next, killedAt: now },
    };
  }
  const of = busy >= SCRIPT_FAILOVER_AFTER_MS ? 'all' : busy >= SCRIPT_KILL_AFTER_MS ? 'own' : undefined;
  if (of === undefined || memory.leftTo === of)
    return step([], "a long script is running; the Sentinels' down-after-milliseconds is raised to delay a failover");
  return {
    ...step([{ do: 'set-down-after', ms: plan.downAfter, of }], 'a script has run for too long', [
      event('busy-timeout', {
        restoredOn: of === 'own' ? 'local-sentinel' : 'all-sentinels',
        busyMs: Math.round(busy),
      }),
    ]),
    memory: { ...next, leftTo: of },
  };
}
