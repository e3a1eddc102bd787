// The last phases of a switchover (see switchover-steps.ts): announcing the new master, and falling back to a Sentinel
// failover.

import { type AgentEvent, event } from '../events.js';
import { announceMaster, newCompletedPromotion, repeatAnnouncement } from './failover.js';
import type { MemberAddress, ObservedState } from './observed-state.js';
import type { Order, Step } from './orders.js';
import type {
  SwitchoverAgreeing,
  SwitchoverBySentinel,
  SwitchoverCatchingUp,
  SwitchoverPhase,
  SwitchoverPromoting,
} from './switchover-phases.js';
import { freshInfo, majority, otherServers, type ReportedMaster, reportedMaster } from './views.js';

/** How long to wait for the Sentinels to report the new master. A Sentinel failover normally takes two seconds. */
const AGREEMENT_TIMEOUT_MS = 15_000;
const FAILOVER_REQUEST_INTERVAL_MS = 2000;
/**
 * The time that proxies need to find the new master: their 100 ms check interval
 * (src/constructs/access/proxy-config.ts), plus 50 ms for the reply.
 */
const PROXY_DISCOVERY_MS = 150;

/** Announces the promoted replica to the Sentinels and the servers, and disconnects the old master's clients. */
export function announceNewMaster(
  observed: ObservedState,
  memory: SwitchoverPromoting | (SwitchoverBySentinel & { readonly epoch: number }),
  nextNumber: () => number,
): Step<SwitchoverPhase> {
  const { now, plan } = observed;
  const { chosen, epoch, pausedAt } = memory;
  const lastMs = Math.round(observed.realNow - pausedAt);
  const demoteAt = observed.isProxied ? now + PROXY_DISCOVERY_MS : undefined;
  const all = announceMaster(observed, chosen, epoch, nextNumber());
  const announcement =
    demoteAt === undefined ? demoteFirst(all, plan.me) : all.filter((order) => !isLocalDemotion(order, plan.me));
  return {
    memory: {
      ...memory,
      phase: 'agree',
      epoch,
      since: now,
      lastMs,
      demoteAt,
      promoted: newCompletedPromotion(observed, chosen, epoch),
    },
    orders: [...announcement, { do: 'drop-clients' }],
    needs: { sentinels: 0, servers: 0 },
    why: 'announcing the new master',
    again: 20,
  };
}

export function awaitAgreement(
  observed: ObservedState,
  memory: SwitchoverAgreeing,
  nextNumber: () => number,
): Step<SwitchoverPhase> {
  const { since, demoteAt, chosen } = memory;
  if (demoteAt !== undefined) {
    const why = 'waiting for the proxies to detect the new master';
    if (observed.now < demoteAt) return { memory, orders: [], needs: {}, why, again: demoteAt - observed.now };
    const demotion: Order = { do: 'follow', server: observed.plan.me, master: chosen };
    return {
      memory: { ...memory, demoteAt: undefined },
      orders: [demotion, { do: 'drop-clients' }],
      needs: { sentinels: 0, servers: 0 },
      why: 'replicating from the new master',
      again: 20,
    };
  }
  const master = confirmedNewMaster(observed, since);
  if (master) {
    return finishSwitchover(memory, 'switchover complete', [
      event('switchover-completed', { to: master, epoch: memory.epoch, writesPausedMs: memory.lastMs }),
    ]);
  }
  if (observed.now - since < AGREEMENT_TIMEOUT_MS) {
    const announcement = memory.promoted && repeatAnnouncement(observed, memory.promoted, nextNumber);
    return {
      memory: { ...memory, promoted: announcement?.promoted },
      orders: announcement?.orders ?? [],
      needs: { sentinels: 50, servers: 50 },
      why: 'waiting for the Sentinels to report the new master',
      again: 20,
    };
  }
  return finishSwitchover(memory, 'the Sentinels do not agree', [
    event(
      'switchover-unconfirmed',
      { reason: `sentinels-do-not-report-${memory.chosen}` },
      ', although it is the new master. Writes to this server stay paused',
    ),
  ]);
}

/** Falls back to a Sentinel failover. Writes stay paused. */
export function requestSentinelFailover(
  observed: ObservedState,
  memory: SwitchoverCatchingUp | SwitchoverPromoting,
  chosen: MemberAddress,
  reason: string,
): Step<SwitchoverPhase> {
  return {
    memory: { ...memory, phase: 'by-sentinel', chosen, since: observed.now },
    orders: [],
    needs: { sentinels: 0, servers: 0 },
    why: 'querying the Sentinels for the master',
    log: [event('sentinel-failover-requested', { reason })],
    again: 20,
  };
}

export function awaitSentinelFailover(
  observed: ObservedState,
  memory: SwitchoverBySentinel,
  nextNumber: () => number,
): Step<SwitchoverPhase> {
  const { now, plan } = observed;
  const { since } = memory;
  const master = confirmedNewMaster(observed, since);
  if (master) {
    const lastMs = Math.round(observed.realNow - memory.pausedAt);
    const done = finishSwitchover({ lastMs }, 'switchover complete', [
      event('switchover-completed', { to: master, by: 'sentinel', writesPausedMs: lastMs }),
    ]);
    return { ...done, orders: [{ do: 'follow', server: plan.me, master }, { do: 'drop-clients' }, ...done.orders] };
  }
  if (now - since >= AGREEMENT_TIMEOUT_MS) {
    return finishSwitchover(memory, 'the Sentinels did not agree', [
      event(
        'switchover-failed',
        { reason: 'sentinels-disagree' },
        '; writes stay paused, and the shutdown waits for the replicas',
      ),
    ]);
  }
  const reported = reportedMaster(observed, since);
  if (mayStillAnnounce(observed, memory, reported)) return announceNewMaster(observed, memory, nextNumber);
  const { askedFailoverAt } = memory;
  const due = askedFailoverAt === undefined || now - askedFailoverAt >= FAILOVER_REQUEST_INTERVAL_MS;
  const ask = due && reported.master === plan.me;
  return {
    memory: ask ? { ...memory, askedFailoverAt: now } : memory,
    orders: ask ? [{ do: 'ask-failover' }] : [],
    needs: { sentinels: 100, servers: 100 },
    why: 'waiting for a Sentinel to complete the failover',
    again: 100,
  };
}

/**
 * Whether the agent may still announce the replica that it promoted before it stalled. This is allowed if no other
 * failover can have happened:
 * - Writes are still paused.
 * - A majority of the Sentinels replies, all with an older epoch, and none runs a failover.
 * - No third server is master.
 *
 * In that case, falling back to a Sentinel failover would only prolong the pause.
 */
function mayStillAnnounce(
  observed: ObservedState,
  memory: SwitchoverBySentinel,
  reported: ReportedMaster,
): memory is SwitchoverBySentinel & { readonly epoch: number } {
  const { chosen, epoch, since, pausedUntil } = memory;
  const { plan } = observed;
  if (epoch === undefined || observed.realNow >= pausedUntil) return false;
  if (reported.answered < majority(plan.sentinels.length) || reported.epoch >= epoch || reported.failoverInProgress)
    return false;
  const roleOf = (address: MemberAddress) => freshInfo(observed.servers.get(address), since)?.role;
  return (
    roleOf(chosen) === 'master' &&
    otherServers(observed).every((address) => address === chosen || roleOf(address) !== 'master')
  );
}

/** Returns the new master once a majority of the Sentinels reports it and it replies as master. */
function confirmedNewMaster(observed: ObservedState, since: number): MemberAddress | undefined {
  const reported = reportedMaster(observed, since);
  if (
    reported.votes < majority(observed.plan.sentinels.length) ||
    !reported.master ||
    reported.master === observed.plan.me
  )
    return undefined;
  return freshInfo(observed.servers.get(reported.master), since)?.role === 'master' ? reported.master : undefined;
}

export function finishSwitchover(
  { lastMs }: Pick<SwitchoverPhase, 'lastMs'>,
  why: string,
  log: readonly AgentEvent[] = [],
): Step<SwitchoverPhase> {
  return { memory: { phase: 'over', lastMs }, orders: [{ do: 'release-hook' }], needs: {}, why, log };
}

function isLocalDemotion(order: Order, me: MemberAddress): boolean {
  return order.do === 'follow' && order.server === me;
}

/**
 * Reorders `orders` so that the local server is demoted before the other servers are reconfigured. The local server's
 * clients then start to look for the new master sooner.
 */
function demoteFirst(orders: readonly Order[], me: MemberAddress): Order[] {
  const [announcement, ...rest] = orders.filter((order) => !isLocalDemotion(order, me));
  const own = orders.filter((order) => isLocalDemotion(order, me));
  return [...(announcement ? [announcement] : []), ...own, ...rest];
}
