// The last phases of a switchover (see hand-over.ts): announcing the new master, and falling back to a Sentinel
// failover.

import { type AgentEvent, event } from '../events.js';
import type {
  HandOverAgreeing,
  HandOverBySentinel,
  HandOverCatchingUp,
  HandOverMemory,
  HandOverPromoting,
} from './hand-over-memory.js';
import type { Address, Known } from './known.js';
import type { Order, Step } from './orders.js';
import { newPromoted, tellAgain, tellAll } from './switch.js';
import { freshInfo, majority, masterOfSentinels, type Named, others } from './views.js';

/** How long to wait for the Sentinels to report the new master. A Sentinel failover normally takes two seconds. */
const AGREE_MS = 15_000;
const ASK_FAILOVER_EVERY_MS = 2000;
/**
 * The time that proxies need to find the new master: their 100 ms check interval
 * (src/constructs/access/proxy-config.ts), plus 50 ms for the reply.
 */
const PROXIES_LEARN_MS = 150;

/** Announces the promoted replica to the Sentinels and the servers, and disconnects the old master's clients. */
export function tellOfHeir(
  known: Known,
  memory: HandOverPromoting | (HandOverBySentinel & { readonly epoch: number }),
  nextNumber: () => number,
): Step<HandOverMemory> {
  const { now, plan } = known;
  const { heir, epoch, pausedAt } = memory;
  const lastMs = Math.round(known.realNow - pausedAt);
  const retiresAt = known.isProxied ? now + PROXIES_LEARN_MS : undefined;
  const all = tellAll(known, heir, epoch, nextNumber());
  const told =
    retiresAt === undefined ? retireFirst(all, plan.me) : all.filter((order) => !isRetirement(order, plan.me));
  return {
    memory: {
      ...memory,
      phase: 'agree',
      epoch,
      since: now,
      lastMs,
      retiresAt,
      promoted: newPromoted(known, heir, epoch),
    },
    orders: [...told, { do: 'drop-clients' }],
    needs: { sentinels: 0, servers: 0 },
    why: 'announcing the new master',
    again: 20,
  };
}

export function agree(known: Known, memory: HandOverAgreeing, nextNumber: () => number): Step<HandOverMemory> {
  const { since, retiresAt, heir } = memory;
  if (retiresAt !== undefined) {
    const why = 'waiting for the proxies to detect the new master';
    if (known.now < retiresAt) return { memory, orders: [], needs: {}, why, again: retiresAt - known.now };
    const retirement: Order = { do: 'follow', server: known.plan.me, master: heir };
    return {
      memory: { ...memory, retiresAt: undefined },
      orders: [retirement, { do: 'drop-clients' }],
      needs: { sentinels: 0, servers: 0 },
      why: 'replicating from the new master',
      again: 20,
    };
  }
  const master = switched(known, since);
  if (master) {
    return over(memory, 'switchover complete', [
      event('handed-over', { to: master, epoch: memory.epoch, writesPausedMs: memory.lastMs }),
    ]);
  }
  if (known.now - since < AGREE_MS) {
    const told = memory.promoted && tellAgain(known, memory.promoted, nextNumber);
    return {
      memory: { ...memory, promoted: told?.promoted },
      orders: told?.orders ?? [],
      needs: { sentinels: 50, servers: 50 },
      why: 'waiting for the Sentinels to report the new master',
      again: 20,
    };
  }
  return over(memory, 'the Sentinels do not agree', [
    event(
      'hand-over-unconfirmed',
      { reason: `the-Sentinels-do-not-name-${memory.heir}` },
      ', although it is the new master. Writes to this server stay paused',
    ),
  ]);
}

/** Falls back to a Sentinel failover. Writes stay paused. */
export function askSentinel(
  known: Known,
  memory: HandOverCatchingUp | HandOverPromoting,
  heir: Address,
  reason: string,
): Step<HandOverMemory> {
  return {
    memory: { ...memory, phase: 'by-sentinel', heir, since: known.now },
    orders: [],
    needs: { sentinels: 0, servers: 0 },
    why: 'querying the Sentinels for the master',
    say: [event('failover-wanted', { reason })],
    again: 20,
  };
}

export function bySentinel(known: Known, memory: HandOverBySentinel, nextNumber: () => number): Step<HandOverMemory> {
  const { now, plan } = known;
  const { since } = memory;
  const master = switched(known, since);
  if (master) {
    const lastMs = Math.round(known.realNow - memory.pausedAt);
    const done = over({ lastMs }, 'switchover complete', [
      event('handed-over', { to: master, by: 'sentinel', writesPausedMs: lastMs }),
    ]);
    return { ...done, orders: [{ do: 'follow', server: plan.me, master }, { do: 'drop-clients' }, ...done.orders] };
  }
  if (now - since >= AGREE_MS) {
    return over(memory, 'the Sentinels did not agree', [
      event(
        'hand-over-failed',
        { reason: 'the-Sentinels-did-not-agree' },
        '; writes stay paused, and the shutdown waits for the replicas',
      ),
    ]);
  }
  const named = masterOfSentinels(known, since);
  if (hasHeir(known, memory, named)) return tellOfHeir(known, memory, nextNumber);
  const { askedFailoverAt } = memory;
  const due = askedFailoverAt === undefined || now - askedFailoverAt >= ASK_FAILOVER_EVERY_MS;
  const ask = due && named.master === plan.me;
  return {
    memory: ask ? { ...memory, askedFailoverAt: now } : memory,
    orders: ask ? [{ do: 'ask-failover' }] : [],
    needs: { sentinels: 100, servers: 100 },
    why: 'waiting for a Sentinel to complete the failover',
    again: 100,
  };
}

/**
 * Whether the agent may still announce its promotion after a stall, during which another failover could have overtaken
 * it. None has if the pause has held, the replying majority of the Sentinels still has an older epoch and runs no
 * failover, and no third server is master. A Sentinel failover would then only prolong the pause.
 */
function hasHeir(
  known: Known,
  memory: HandOverBySentinel,
  named: Named,
): memory is HandOverBySentinel & { readonly epoch: number } {
  const { heir, epoch, since, pausedUntil } = memory;
  const { plan } = known;
  if (epoch === undefined || known.realNow >= pausedUntil) return false;
  if (named.answered < majority(plan.sentinels.length) || named.epoch >= epoch || named.failoverInProgress)
    return false;
  const roleOf = (address: Address) => freshInfo(known.servers.get(address), since)?.role;
  return (
    roleOf(heir) === 'master' && others(known).every((address) => address === heir || roleOf(address) !== 'master')
  );
}

/** Returns the new master once a majority of the Sentinels reports it and it replies as master. */
function switched(known: Known, since: number): Address | undefined {
  const named = masterOfSentinels(known, since);
  if (named.votes < majority(known.plan.sentinels.length) || !named.master || named.master === known.plan.me)
    return undefined;
  return freshInfo(known.servers.get(named.master), since)?.role === 'master' ? named.master : undefined;
}

export function over(
  { lastMs }: Pick<HandOverMemory, 'lastMs'>,
  why: string,
  say: readonly AgentEvent[] = [],
): Step<HandOverMemory> {
  return { memory: { phase: 'over', lastMs }, orders: [{ do: 'release-hook' }], needs: {}, why, say };
}

function isRetirement(order: Order, me: Address): boolean {
  return order.do === 'follow' && order.server === me;
}

/**
 * Demotes the local server before the other servers are reconfigured, so that its clients start to look for the new
 * master.
 */
function retireFirst(orders: readonly Order[], me: Address): Order[] {
  const [announcement, ...rest] = orders.filter((order) => !isRetirement(order, me));
  const own = orders.filter((order) => isRetirement(order, me));
  return [...(announcement ? [announcement] : []), ...own, ...rest];
}
