import { event } from '../events.js';
import { type CompletedPromotion, type Failover, newFailover } from './failover.js';
import type { DurableMemory } from './memory.js';
import type { DataPosition, MemberAddress, ObservedServer, ObservedState, ServerInfo } from './observed-state.js';
import { type Step, withMemory } from './orders.js';
import { classifyPeers } from './peers.js';
import { comparePositions, positionText, provenPosition } from './position.js';
import { afterPromotion, stepTakeover } from './takeover.js';
import { freshInfo, isOpaque, majority, reportedMaster, runningInfo } from './views.js';

/**
 * After a full outage, how long a candidate for master waits before it may be promoted. The wait lets servers that
 * start later become candidates too.
 */
export const CANDIDACY_WAIT_MS = 10_000;
const MAX_OBSERVATION_AGE_MS = 2500;

export interface CandidacyMemory {
  /** The time at which this replica began to wait for a master that it never synced with. */
  readonly waitingSince?: number;
  /** The time at which the server became a candidate for master. */
  readonly candidateSince?: number;
  /** The master that the Sentinels report, and the time at which they began to report it. */
  readonly reported?: { readonly master: MemberAddress; readonly since: number };
  readonly failover?: Failover;
  readonly promoted?: CompletedPromotion;
  readonly notBefore?: number;
  readonly lost?: string;
}

export interface CandidacyState {
  readonly candidacy: CandidacyMemory;
  readonly durable: DurableMemory;
}

/**
 * Elects a new master when the last master does not return and no replica is promotable, as after a full outage.
 *
 * The servers run as candidates: they serve no clients, and publish their position (how up to date their data is). Once
 * a majority of the servers are candidates, the most up-to-date one promotes itself.
 *
 * With `promote-if-certain`, which the `strict` profile uses, the new master must have every write that WAIT confirmed.
 * An operator must decide unless both of these conditions hold:
 * - A majority of the servers know their exact position. This is enough because each confirmed write is on at least one
 *   server of any majority. A position is not exact if the data file predates a full sync.
 * - The best position is in the latest epoch that the Sentinels report.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The server is not a replica, or its replication link is up | None |
 * | The server is not a candidate, and has synced at least once since it started | None: the normal failover applies |
 * | The server is not a candidate, and a master or a promotable replica exists or may exist | Wait |
 * | There has been no master for `whenAbandonedAfter`, or an operator ran `promote` | Become a candidate, if not one already |
 * | The candidate is still loading, or another server is master or has yet to be polled | Wait |
 * | The server is a candidate, and an operator ran `promote` | Run an election and promote the local server |
 * | Fewer than a majority of the servers are candidates, or fewer than a majority of the Sentinels reply | Wait |
 * | `promote-if-certain`: no majority has an exact position, or the best position is older than the Sentinels' epoch | Wait for the last master or an operator |
 * | The server has been a candidate for less than 10 s | Wait for servers that start later |
 * | Another candidate is more up to date, or equal with a lower ordinal | Wait |
 * | Otherwise | Run an election and promote the local server |
 */
export function decideCandidacy(
  observed: ObservedState,
  memory: CandidacyState,
  nextNumber: () => number,
): Step<CandidacyState> {
  const { candidacy, durable } = memory;
  if (candidacy.failover) {
    const step = stepTakeover(observed, candidacy, candidacy.failover, 'most-up-to-date', nextNumber);
    return withMemory(step, { candidacy: step.memory, durable });
  }
  const info = runningInfo(observed);
  if (candidacy.promoted && info) {
    const step = afterPromotion(observed, candidacy, candidacy.promoted, nextNumber);
    return withMemory(step, { candidacy: step.memory, durable });
  }
  if (info?.role !== 'replica' || info.linkUp) return noAction(memory, 'not a candidate');
  if (durable.candidate) return stepCandidate(observed, memory, info, nextNumber);
  if (durable.linked) return noAction(memory, 'has been connected to its master before');
  return waitForMaster(observed, memory, info);
}

function noAction(memory: CandidacyState, why: string): Step<CandidacyState> {
  const isEmpty = Object.keys(memory.candidacy).length === 0;
  return { memory: isEmpty ? memory : { ...memory, candidacy: {} }, orders: [], needs: {}, why };
}

function waitForMaster(observed: ObservedState, memory: CandidacyState, info: ServerInfo): Step<CandidacyState> {
  const { plan, now } = observed;
  const seen = classifyPeers(observed, Math.max(observed.server.since, now - MAX_OBSERVATION_AGE_MS));
  const master = observed.servers.get(info.master);
  const masterInfo = freshInfo(master, now - MAX_OBSERVATION_AGE_MS);
  const isMasterUp = isOpaque(master) || (masterInfo !== undefined && masterInfo.role === 'master');
  const mayHavePromotable = seen.promotable !== undefined || (seen.opaque.length > 0 && !observed.promoteOrdered);
  if (info.syncing || isMasterUp || seen.master || mayHavePromotable) {
    // A master that is still loading counts as present, however long that takes, because it has the data.
    const candidacy: CandidacyMemory = {};
    return { memory: { ...memory, candidacy }, orders: [], needs: { servers: 500 }, why: 'its master is up' };
  }
  const waitingSince = memory.candidacy.waitingSince ?? now;
  const candidacy: CandidacyMemory = { waitingSince };
  const isOrdered = observed.promoteOrdered && seen.unknown.length === 0;
  if (now - waitingSince < plan.whenAbandonedAfter && !isOrdered) {
    const after = plan.whenAbandonedAfter / 1000;
    const why = `the master ${info.master} is down, and this replica has never connected to it. The replica becomes a candidate for promotion after ${after} s`;
    return { memory: { ...memory, candidacy }, orders: [], needs: { servers: 500 }, why, again: 500 };
  }
  const position = provenPosition(observed);
  const reason = isOrdered
    ? { reason: 'manual-promotion' }
    : { reason: 'never-connected-to-master', afterMs: plan.whenAbandonedAfter };
  return {
    memory: { candidacy: {}, durable: { ...memory.durable, candidate: { position } } },
    orders: [{ do: 'show-position', position }],
    needs: {},
    why: 'becoming a candidate for promotion',
    log: [event('candidate', { master: info.master, position: positionText(position), ...reason })],
  };
}

function stepCandidate(
  observed: ObservedState,
  memory: CandidacyState,
  info: ServerInfo,
  nextNumber: () => number,
): Step<CandidacyState> {
  const { plan, now } = observed;
  const { candidacy, durable } = memory;
  const candidateSince = candidacy.candidateSince ?? now;
  const sentinelsView = reportedMaster(observed, now - MAX_OBSERVATION_AGE_MS);
  const reported = reportedSince(candidacy, sentinelsView.master, now);
  const asCandidate: CandidacyMemory = { ...candidacy, waitingSince: undefined, candidateSince, reported };
  const wait = (why: string): Step<CandidacyState> => ({
    memory: { candidacy: asCandidate, durable },
    orders: [],
    needs: { positions: 1000, sentinels: 1000, servers: 500 },
    why,
    again: 500,
  });
  if (candidacy.notBefore !== undefined && now < candidacy.notBefore) return wait('the last election failed');
  if (info.loading) return wait('loading data from disk');
  const seen = classifyPeers(observed, Math.max(observed.server.since, now - MAX_OBSERVATION_AGE_MS));
  if (seen.master) return wait(`${seen.master} is master`);
  // Another candidate may have been promoted since its role was last polled.
  if (
    reported &&
    reported.master !== plan.me &&
    !hasPollResultSince(observed.servers.get(reported.master), reported.since)
  )
    return wait(`querying ${reported.master}, which the Sentinels report as master`);
  if (seen.unknown.length > 0) return wait(`querying ${seen.unknown.join(' ')}`);
  if (observed.promoteOrdered)
    return promote(
      observed,
      memory,
      asCandidate,
      reported?.master ?? info.master,
      info,
      nextNumber,
      'manual-promotion',
    );
  const found = rankCandidates(observed);
  const required = majority(plan.servers.length);
  if (found.count < required)
    return wait(
      `only ${found.count} of ${plan.servers.length} servers are up and eligible for promotion, and ${required} are required`,
    );
  if (sentinelsView.answered < majority(plan.sentinels.length))
    return wait(`only ${sentinelsView.answered} Sentinels reply`);
  const uncertain = found.exact < required || (found.position?.epoch ?? 0) < sentinelsView.epoch;
  if (plan.whenAbandoned === 'promote-if-certain' && uncertain) {
    return wait(
      `it is unknown which server has every confirmed write (${found.exact} of ${plan.servers.length} servers have an exact ` +
        `position, and ${required} are required; the newest is from epoch ${found.position?.epoch ?? 0}, and the Sentinels are in epoch ${sentinelsView.epoch}). ` +
        'Bring the last master back, or accept data loss and run promote (see the runbook)',
    );
  }
  if (now - candidateSince < CANDIDACY_WAIT_MS) return wait('waiting for more candidates to start');
  if (found.best !== plan.me) return wait(`${found.best} is the most up-to-date candidate`);
  return promote(observed, memory, asCandidate, reported?.master ?? info.master, info, nextNumber, 'most-up-to-date');
}

function promote(
  observed: ObservedState,
  memory: CandidacyState,
  asCandidate: CandidacyMemory,
  old: MemberAddress,
  info: ServerInfo,
  nextNumber: () => number,
  why: string,
): Step<CandidacyState> {
  const failover = newFailover(observed, old, observed.plan.me, info.offset);
  const step = stepTakeover(observed, asCandidate, failover, why, nextNumber);
  const position = memory.durable.candidate?.position;
  const chosenEvent = event('candidate-chosen', {
    reason: why,
    position: position && positionText(position),
    loss: 'writes-only-on-unavailable-servers',
  });
  return {
    ...step,
    memory: { candidacy: step.memory, durable: memory.durable },
    log: [chosenEvent, ...(step.log ?? [])],
  };
}

function reportedSince(
  { reported }: CandidacyMemory,
  master: MemberAddress | undefined,
  now: number,
): CandidacyMemory['reported'] {
  if (master === undefined) return undefined;
  return reported?.master === master ? reported : { master, since: now };
}

/**
 * Whether a poll that was sent at or after `since` has returned the server's INFO, or has failed. Replies to other
 * queries do not count, because only INFO shows whether the server was promoted.
 */
function hasPollResultSince(seen: ObservedServer | undefined, since: number): boolean {
  return seen !== undefined && (seen.contact === 'answered' ? seen.infoAt : seen.askedAt) >= since;
}

/**
 * Counts the servers that are candidates for master, and finds the most up-to-date one. The lowest ordinal wins a tie,
 * so all agents reach the same result.
 */
function rankCandidates(observed: ObservedState): {
  count: number;
  exact: number;
  best?: MemberAddress;
  position?: DataPosition;
} {
  let count = 0;
  let exact = 0;
  let best: MemberAddress | undefined;
  let bestPosition: DataPosition | undefined;
  for (const address of observed.plan.servers) {
    const seen = observed.servers.get(address);
    if (!seen?.position || seen.positionAt < observed.now - MAX_OBSERVATION_AGE_MS || seen.contact === 'refused')
      continue;
    const { position } = seen;
    count++;
    if (position.epoch > 0) exact++;
    if (!bestPosition || comparePositions(position, bestPosition) > 0) {
      best = address;
      bestPosition = position;
    }
  }
  return { count, exact, best, position: bestPosition };
}
