import { event } from '../events.js';
import {
  type CompletedPromotion,
  type Failover,
  newCompletedPromotion,
  newFailover,
  repeatAnnouncement,
  stepFailover,
} from './failover.js';
import type { MemberAddress, ObservedState } from './observed-state.js';
import type { Step } from './orders.js';
import { selectBestReplica } from './replica-selection.js';
import { freshInfo, freshView, isServerDown, otherServers } from './views.js';

/** The delay before a failed election is retried. */
const ELECTION_RETRY_MS = 500;
const MAX_OBSERVATION_AGE_MS = 1000;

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

/**
 * Fails over at once, without waiting for down-after, when the local master's process has exited. This is safe for
 * three reasons:
 * - The refused connection proves that the server is dead.
 * - The server is not started again while a replica is promotable (see start.ts).
 * - A majority of the Sentinels must elect the agent.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The local server does not refuse connections | None |
 * | A switchover is already promoting a replica | Let the switchover finish |
 * | This agent has promoted a replica | Repeat the announcement until the Sentinels report it |
 * | The nearest Sentinel reports another master | None |
 * | The server has been gone for down-after plus 2 s | Leave the failover to the Sentinels and the other agents |
 * | A promotion that this agent ordered has taken effect late | Run a new election and announce that replica |
 * | Another server is master | None, because it may have accepted writes |
 * | A replica is silent but not considered down, or is still reading from the old master | Wait, because its offset may be the highest |
 * | No replica is promotable | Wait |
 * | Otherwise | Run an election, promote the replica with the highest offset, and announce it |
 */
export function decideCrash(
  observed: ObservedState,
  memory: CrashMemory,
  nextNumber: () => number,
  isSwitchoverPromoting: boolean,
): Step<CrashMemory> {
  const { now, plan } = observed;
  if (!isServerDown(observed)) {
    const cleared: CrashMemory = memory.goneAt === undefined ? memory : { slow: [], lastMs: memory.lastMs };
    return { memory: cleared, orders: [], needs: {}, why: 'the server is running' };
  }
  const goneAt = memory.goneAt ?? now;
  const current: CrashMemory = memory.goneAt === undefined ? { ...memory, goneAt } : memory;
  if (isSwitchoverPromoting) return { memory: current, orders: [], needs: {}, why: 'a switchover is in progress' };
  if (current.failover) return advanceFailover(observed, current, nextNumber);
  if (current.promoted) {
    const { promoted, orders } = repeatAnnouncement(observed, current.promoted, nextNumber);
    const needs = promoted ? { sentinels: 200 } : {};
    return {
      memory: { ...current, promoted },
      orders,
      needs,
      why: `${current.promoted.chosen} was promoted`,
      again: 200,
    };
  }
  const reported = freshView(observed.sentinels.get(plan.nearest), Math.max(goneAt, now - 500));
  const needs = { nearest: 100 };
  if (!reported) return { memory: current, orders: [], needs, why: 'querying the nearest Sentinel', again: 100 };
  if (reported.master !== plan.me)
    return {
      memory: { slow: [], goneAt, lastMs: memory.lastMs },
      orders: [],
      needs: {},
      why: `the nearest Sentinel reports ${reported.master} as master`,
    };
  if (now - goneAt > plan.downAfter + 2000)
    return {
      memory: current,
      orders: [],
      needs: {},
      why: 'leaving the failover to the Sentinels and the other agents',
    };
  if (current.notBefore !== undefined && now < current.notBefore) {
    return { memory: current, orders: [], needs, why: 'the last election failed', again: 100 };
  }
  const among = otherServers(observed);
  const recentSince = Math.max(goneAt, now - MAX_OBSERVATION_AGE_MS);
  const infoOf = (address: MemberAddress) => freshInfo(observed.servers.get(address), recentSince);
  const master = among.find((address) => infoOf(address)?.role === 'master');
  const { ordered } = current;
  if (master !== undefined && master === ordered?.chosen) {
    const failover = newFailover(observed, plan.me, master, infoOf(master)?.offset ?? 0, { after: ordered.epoch });
    return advanceFailover(observed, { ...current, failover }, nextNumber);
  }
  if (master !== undefined) {
    return {
      memory: current,
      orders: [],
      needs: { ...needs, servers: 200 },
      why: `${master} is already master`,
      again: 200,
    };
  }
  const chosen = selectBestReplica(observed, { among, since: goneAt, linked: false, slow: current.slow });
  if (chosen.kind === 'wait') {
    return {
      memory: { ...current, slow: chosen.slow },
      orders: [],
      needs: { ...needs, servers: 20, replicas: 500 },
      why: chosen.why,
      again: 20,
    };
  }
  if (chosen.kind === 'none')
    return {
      memory: current,
      orders: [],
      needs: { ...needs, servers: 200 },
      why: 'no replica is eligible for promotion',
      again: 200,
    };
  const failover = newFailover(observed, plan.me, chosen.address, chosen.offset, { after: ordered?.epoch });
  return advanceFailover(observed, { ...current, failover }, nextNumber);
}

function advanceFailover(observed: ObservedState, memory: CrashMemory, nextNumber: () => number): Step<CrashMemory> {
  const { now } = observed;
  const failover = memory.failover as NonNullable<CrashMemory['failover']>;
  const step = stepFailover(observed, failover, nextNumber);
  if (step.outcome === 'pending') {
    return {
      memory: { ...memory, failover: step.failover },
      orders: step.orders,
      needs: { own: 100, ...step.needs },
      why: step.why,
      again: 50,
    };
  }
  const rest: CrashMemory = { ...memory, failover: undefined };
  if (step.outcome === 'lost') {
    const { phase, chosen, election } = failover;
    const ordered = phase === 'promote' ? { chosen, epoch: election.epoch } : memory.ordered;
    return {
      memory: { ...rest, notBefore: now + ELECTION_RETRY_MS, lost: step.why, ordered },
      orders: [],
      needs: { nearest: 100 },
      why: step.why,
      log:
        memory.lost === step.why
          ? []
          : [event('failover-failed', { to: failover.chosen, reason: step.why.replaceAll(' ', '-') })],
      again: 100,
    };
  }
  const lastMs = Math.round(now - (memory.goneAt ?? now));
  return {
    memory: { ...rest, promoted: newCompletedPromotion(observed, failover.chosen, step.epoch), lastMs },
    orders: step.orders,
    needs: { sentinels: 200 },
    why: `${failover.chosen} was promoted`,
    log: [
      event('failover-completed', {
        to: failover.chosen,
        epoch: step.epoch,
        offset: failover.offset,
        reason: 'server-exited',
        afterMs: lastMs,
      }),
    ],
  };
}
