import { event } from '../events.js';
import { CONFIRM_EVERY_MS } from './fence.js';
import type { Known } from './known.js';
import type { FenceMemory, LeaseMemory } from './memory.js';
import { idle, type Step } from './orders.js';
import { runningInfo } from './views.js';

/** A master refuses writes by itself so long after the replicas were last asked, and confirmed, ms. */
export const LEASE_MS = 700;
/** And for so long at least, should its agent not come back: by then it has been replaced, or `max-lag` refuses them, ms. */
const REFUSE_MS = 5000;
/** Less is the time between the readings of the two clocks, ms. */
const STALL_MS = 10;

export interface Leased {
  readonly lease: LeaseMemory;
  /** It ran out: writes are refused, and the fence is up. */
  readonly hasRunOut: boolean;
}

/**
 * With `detectNodeLoss` a master may write only for as long as its agent renews its lease, which it does only while enough replicas
 * confirm, or a majority of the Sentinels answers. The server keeps the time itself: so it stops also where its agent hangs. Its
 * replicas hear of each renewal, and know when it can write no more.
 *
 * | the master                                   | then                                                        |
 * |----------------------------------------------|-------------------------------------------------------------|
 * | replicas confirm, or a majority answers      | renews the lease every 0.25 s                               |
 * | neither                                      | nothing: it runs out after 0.7 s, and writes are refused    |
 * | they did, but this agent has not run since   | asks again first                                            |
 * | its lease ran out, as this agent did not run | the fence is up: it is lifted like any other                |
 * | hands over, or its writes are paused already | ends the lease                                              |
 */
export function decideLease(
  known: Known,
  lease: LeaseMemory,
  fence: FenceMemory,
  mayWrite: boolean,
  nextNumber: () => number,
): Step<Leased> {
  const kept = (why: string): Step<Leased> => idle({ lease, hasRunOut: false }, why);
  if (!known.plan.detectNodeLoss) return kept('no lease in this topology');
  const isMaster = runningInfo(known)?.role === 'master';
  if (isOver(known, lease)) {
    const hasRunOut = isMaster && mayWrite;
    const say = hasRunOut ? [event('fenced', { reason: 'lease-ran-out' })] : [];
    return { ...idle({ lease: { refuses: true }, hasRunOut }, 'the lease ran out'), say, again: 1 };
  }
  if (!isMaster || !mayWrite) {
    const why = 'no master that may write';
    const { number, refuses } = lease;
    if (number === undefined && (isMaster || !refuses)) return kept(why);
    const left = isMaster ? { refuses } : {};
    return {
      memory: { lease: left, hasRunOut: false },
      orders: [{ do: 'end-lease', mayWrite: !isMaster }],
      needs: {},
      why,
    };
  }
  // On a slow network the next confirmation may never come in time.
  if (lease.refuses) {
    return {
      ...idle({ lease: {}, hasRunOut: false }, 'the fence is lifted'),
      orders: [{ do: 'end-lease', mayWrite: true }],
      again: 1,
    };
  }
  return renew(known, lease, fence, nextNumber);
}

/** By the server's clock or by this one: a server that stood still begins a lease late, when it gets to read the order. */
function isOver({ results, realNow }: Known, { number, endsAt = Infinity }: LeaseMemory): boolean {
  return number !== undefined && (results.get(number) === 'done' || realNow > endsAt);
}

/** A lease counts from the question, not from its answer: the master may have been cut off in between. */
function renew(known: Known, lease: LeaseMemory, fence: FenceMemory, nextNumber: () => number): Step<Leased> {
  const { confirmed, plan, now, realNow } = known;
  const needs = { confirmed: CONFIRM_EVERY_MS };
  // The agent's clock stands still with the agent. What was asked before that is older than it seems.
  const stalledMs = realNow - now;
  if (lease.stalledMs === undefined || stalledMs - lease.stalledMs > STALL_MS) {
    const memory = { lease: { ...lease, assuredAt: now - 1, stalledMs }, hasRunOut: false };
    return idle(memory, 'earlier confirmations do not count', { confirmed: 0 });
  }
  const confirmedAt = confirmed && confirmed.replicas >= plan.minReplicas ? confirmed.askedAt : -Infinity;
  const assuredAt = Math.max(confirmedAt, fence.reassuredAt ?? -Infinity);
  const ms = Math.floor(LEASE_MS - (now - assuredAt));
  if (assuredAt <= (lease.assuredAt ?? -Infinity) || ms < CONFIRM_EVERY_MS)
    return idle({ lease, hasRunOut: false }, 'asking whether the replicas confirm', needs);
  const number = nextNumber();
  return {
    memory: { lease: { assuredAt, number, stalledMs, endsAt: realNow + ms }, hasRunOut: false },
    orders: [{ do: 'hold-lease', ms, refuseMs: REFUSE_MS, number }],
    needs,
    why: 'the lease is renewed',
  };
}
