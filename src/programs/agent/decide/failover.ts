import { type Election, FAILOVER_RETRY_MS, hasStalledTooLong, newElection, stepElection } from './election.js';
import type { MemberAddress, ObservedState } from './observed-state.js';
import type { Order, PollNeeds } from './orders.js';
import { selectBestReplica } from './replica-selection.js';
import { freshInfo, isSentinelElected, majority, reportedMaster } from './views.js';

const PROMOTION_TIMEOUT_MS = 2000;
/** The timeout for each of two failover steps: detaching the replicas, and comparing their offsets. */
const DETACH_TIMEOUT_MS = 1000;
/**
 * How long a replica's agent waits before it reconnects a replica that a failover has detached from the old master. By
 * then the failover has timed out.
 */
export const REATTACH_AFTER_MS = 5000;
/**
 * How often the agent repeats its announcement of a new master to the Sentinels. They apply an announcement at once, so
 * this interval is long enough for all of them to reply.
 */
const ANNOUNCE_INTERVAL_MS = 500;
/** How long the agent keeps announcing a new master. After that, it relies on the Sentinels to inform each other. */
const ANNOUNCE_TIMEOUT_MS = 10_000;

/** A failover that this agent leads. */
export interface Failover {
  readonly phase: 'elect' | 'leave' | 'choose' | 'promote';
  readonly chosen: MemberAddress;
  readonly offset: number;
  readonly election: Election;
  readonly number: number;
  readonly since: number;
  /** The replicas to detach before the promotion, because the old master may still be alive. */
  readonly followers: readonly MemberAddress[];
  /** The numbers of the orders that detach the replicas. */
  readonly detachOrders: readonly number[];
}

/** A completed promotion, which the agent keeps announcing until a majority of the Sentinels reports it. */
export interface CompletedPromotion {
  readonly chosen: MemberAddress;
  readonly epoch: number;
  readonly since: number;
  readonly announcedAt: number;
}

export type FailoverStep =
  | {
      readonly outcome: 'pending';
      readonly failover: Failover;
      readonly orders: readonly Order[];
      readonly needs: PollNeeds;
      readonly why: string;
    }
  /** The replica is master. The orders announce it to the Sentinels and the servers. */
  | { readonly outcome: 'promoted'; readonly epoch: number; readonly orders: readonly Order[] }
  /** The failover failed. `again` is the suggested delay before a retry, in milliseconds. */
  | { readonly outcome: 'lost'; readonly why: string; readonly again?: number };

/**
 * Creates the state of a failover that replaces the master `old` with the replica `chosen`.
 *
 * @param followers the replicas that may still confirm the old master's writes. Empty if the old master's process is
 * known to be dead.
 * @param after an epoch that the new election must exceed, because this agent may already have promoted a replica in it
 */
export function newFailover(
  observed: ObservedState,
  old: MemberAddress,
  chosen: MemberAddress,
  offset: number,
  { followers = [], after }: { readonly followers?: readonly MemberAddress[]; readonly after?: number } = {},
): Failover {
  const election = newElection(observed, old, after);
  return { phase: 'elect', chosen, offset, election, number: 0, since: observed.now, followers, detachOrders: [] };
}

/**
 * Advances a failover that this agent leads. Agents do this after a crash, or to act faster than a Sentinel would:
 * 1. `elect`: win the Sentinels' votes in a new epoch.
 * 2. `leave`: detach the replicas from the old master.
 * 3. `choose`: compare their offsets, which are now final.
 * 4. `promote`: promote the replica with the highest offset, and announce it to the servers and the Sentinels.
 *
 * An unresponsive old master may return at any moment. A replica could then still confirm its writes, which the new
 * master would lack. The replicas are therefore detached before their offsets are compared. Raft has the same rule: a
 * node that has voted accepts nothing more from the previous leader. Steps 2 and 3 are skipped if `failover.followers`
 * is empty, as when the old master is known to be dead.
 */
export function stepFailover(observed: ObservedState, failover: Failover, nextNumber: () => number): FailoverStep {
  if (failover.phase === 'elect') {
    const step = stepElection(observed, failover.election, nextNumber);
    if (step.outcome === 'lost') return step;
    if (step.outcome === 'pending') {
      const needs = failover.followers.length > 0 ? { servers: 100, ...step.needs } : step.needs;
      return { ...step, needs, failover: { ...failover, election: step.election } };
    }
    const election = { ...failover.election, epoch: step.epoch };
    return detachReplicas(observed, { ...failover, election }, nextNumber);
  }
  if (hasStalledTooLong(observed, failover.election)) {
    // After a stall the election may be outdated, so repeat it. If nothing has changed, the same replica is chosen.
    const { old, epoch } = failover.election;
    const again: Failover = { ...failover, phase: 'elect', election: newElection(observed, old, epoch) };
    return inProgress(again, 'this agent was stalled', { sentinels: 0 });
  }
  if (failover.phase === 'leave') return awaitDetached(observed, failover);
  if (failover.phase === 'choose') return choose(observed, failover, nextNumber);
  return awaitPromotion(observed, failover, nextNumber);
}

function inProgress(
  failover: Failover,
  why: string,
  needs: PollNeeds = {},
  orders: readonly Order[] = [],
): FailoverStep {
  return { outcome: 'pending', failover, orders, needs, why };
}

/**
 * Disconnects each replica from the old master by making it a replica of itself. The replica keeps its data, and can do
 * a partial resync later.
 */
function detachReplicas(observed: ObservedState, failover: Failover, nextNumber: () => number): FailoverStep {
  const { followers } = failover;
  if (followers.length === 0) return promote(observed, failover, nextNumber);
  // An agent that was elected earlier may have promoted a replica. That server may have accepted writes, so it must not
  // be demoted.
  const chosen = followers.find(
    (address) => freshInfo(observed.servers.get(address), failover.since)?.role === 'master',
  );
  if (chosen !== undefined) return promote(observed, { ...failover, chosen }, nextNumber);
  const orders = followers.map((server) => ({ do: 'follow', server, master: server, number: nextNumber() }) as const);
  const detachOrders = orders.map(({ number }) => number);
  return inProgress(
    { ...failover, phase: 'leave', since: observed.now, detachOrders },
    'detaching the replicas from the old master',
    {},
    orders,
  );
}

function awaitDetached(observed: ObservedState, failover: Failover): FailoverStep {
  const { now, results } = observed;
  const outcomes = failover.detachOrders.map((number) => results.get(number));
  // A refusal is acceptable: that replica is loading, so it confirms no writes.
  if (outcomes.includes('failed') || now - failover.since >= DETACH_TIMEOUT_MS)
    return { outcome: 'lost', why: 'a replica did not confirm detaching from the old master' };
  if (outcomes.includes(undefined)) return inProgress(failover, 'detaching the replicas from the old master');
  return inProgress({ ...failover, phase: 'choose', since: now }, 'comparing replication offsets', OFFSET_NEEDS);
}

const OFFSET_NEEDS: PollNeeds = { own: 0, servers: 0, sentinels: 0 };

function choose(observed: ObservedState, failover: Failover, nextNumber: () => number): FailoverStep {
  const { since, followers } = failover;
  const isPromoted = followers.some((address) => freshInfo(observed.servers.get(address), since)?.role === 'master');
  // SENTINEL FAILOVER, from an operator or a stopping pod, needs no votes and can start at any time.
  if (isPromoted || isSentinelElected(observed, since))
    return { outcome: 'lost', why: 'a Sentinel was elected in the meantime', again: FAILOVER_RETRY_MS };
  const found = selectBestReplica(observed, { among: followers, since, linked: true, slow: [] });
  const hasMajorityReplied = reportedMaster(observed, since).answered >= majority(observed.plan.sentinels.length);
  if (found.kind === 'found' && hasMajorityReplied)
    return promote(observed, { ...failover, chosen: found.address, offset: found.offset }, nextNumber);
  if (found.kind === 'none') return { outcome: 'lost', why: 'no replica is eligible for promotion' };
  const why = found.kind === 'wait' ? found.why : 'querying the Sentinels again';
  return observed.now - since >= DETACH_TIMEOUT_MS ? { outcome: 'lost', why } : inProgress(failover, why, OFFSET_NEEDS);
}

function promote(observed: ObservedState, failover: Failover, nextNumber: () => number): FailoverStep {
  const { chosen } = failover;
  const number = nextNumber();
  const next: Failover = { ...failover, phase: 'promote', number, since: observed.now };
  return inProgress(next, `promoting ${chosen}`, {}, [{ do: 'follow', server: chosen, number }]);
}

function awaitPromotion(observed: ObservedState, failover: Failover, nextNumber: () => number): FailoverStep {
  const result = observed.results.get(failover.number);
  // The reply to the promotion may be lost, so the replica's role counts too.
  const chosen = freshInfo(observed.servers.get(failover.chosen), failover.since);
  if (result === 'done' || chosen?.role === 'master') {
    const { epoch } = failover.election;
    return { outcome: 'promoted', epoch, orders: announceMaster(observed, failover.chosen, epoch, nextNumber()) };
  }
  if (result === 'refused') return { outcome: 'lost', why: `${failover.chosen} rejected the promotion` };
  if (observed.now - failover.since >= PROMOTION_TIMEOUT_MS) {
    return { outcome: 'lost', why: `${failover.chosen} does not reply` };
  }
  const needs: PollNeeds = failover.chosen === observed.plan.me ? { own: 100 } : { servers: 100 };
  return inProgress(failover, `promoting ${failover.chosen}`, needs);
}

/**
 * Returns the orders that announce the new master `chosen` to the Sentinels, and make the other servers its replicas.
 * Both happen at once, because a `strict` master accepts no write until it has a replica.
 *
 * The orders go only to the configured servers, not to the replicas that INFO lists. Any client that may run PSYNC can
 * add an address to INFO, and logging in at that address would reveal the agent's password. A server that a scale-up
 * has added is reconfigured by its own agent.
 */
export function announceMaster({ plan }: ObservedState, chosen: MemberAddress, epoch: number, number: number): Order[] {
  const followers = plan.servers.filter((server) => server !== chosen);
  return [
    { do: 'announce', master: chosen, epoch, number },
    ...followers.map((server): Order => ({ do: 'follow', server, master: chosen })),
  ];
}

export function newCompletedPromotion(
  observed: ObservedState,
  chosen: MemberAddress,
  epoch: number,
): CompletedPromotion {
  return { chosen, epoch, since: observed.now, announcedAt: observed.now };
}

/**
 * Repeats the announcement of a new master until a majority of the Sentinels reports the new epoch, or the timeout
 * expires. Call it again as long as its result contains `promoted`.
 *
 * Only the Sentinels get the repeats, because they ignore an outdated announcement. A server would obey an outdated
 * REPLICAOF.
 */
export function repeatAnnouncement(
  observed: ObservedState,
  promoted: CompletedPromotion,
  nextNumber: () => number,
): { readonly promoted?: CompletedPromotion; readonly orders: readonly Order[] } {
  const { now, plan } = observed;
  const { chosen, epoch, since, announcedAt } = promoted;
  const reported = reportedMaster(observed, since);
  const agreed = reported.epoch >= epoch && reported.votes >= majority(plan.sentinels.length);
  if (agreed || now - since >= ANNOUNCE_TIMEOUT_MS) return { orders: [] };
  if (now - announcedAt < ANNOUNCE_INTERVAL_MS) return { promoted, orders: [] };
  return {
    promoted: { ...promoted, announcedAt: now },
    orders: [{ do: 'announce', master: chosen, epoch, number: nextNumber() }],
  };
}
