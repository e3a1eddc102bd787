import { event } from '../events.js';
import type { Address, Known, Position, ServerInfo, ServerSeen } from './known.js';
import type { CandidacyMemory, Durable } from './memory.js';
import { type Step, within } from './orders.js';
import { peers } from './peers.js';
import { comparePositions, positionText, provenPosition } from './position.js';
import { newSwitch } from './switch.js';
import { afterPromotion, proceedTakeover } from './takeover.js';
import { freshInfo, isReserved, majority, masterOfSentinels, runningInfo } from './views.js';

/** How long a candidate waits for servers that start later before it may be promoted. */
export const STAND_FOR_MS = 10_000;
const FRESH_MS = 2500;

export interface Standing {
  readonly candidacy: CandidacyMemory;
  readonly durable: Durable;
}

/**
 * Elects a new master when the last master does not return and no replica is promotable, as after a full outage.
 * Servers run as candidates, which serve no clients and publish their positions. The most up-to-date candidate among a
 * majority promotes itself. A replica that has never synced with its master becomes a candidate after the same delay as
 * a server that has not started.
 *
 * With `promote-if-certain`, as in `strict`, the new master must have every write that WAIT confirmed. Such a write is
 * on the master and on half of the servers, so every majority includes a server that has it. A majority must therefore
 * know its exact position, and the best position must be in the latest epoch that the Sentinels report. A server whose
 * file predates a full sync has no exact position. If these conditions cannot be met, an operator decides.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The server is not a replica, or its replication link is up | None |
 * | Not a candidate, and has been in sync since it started | None: the normal failover applies |
 * | Not a candidate, and a master or a promotable replica exists or may exist | Wait |
 * | Not a candidate, and no master for `whenAbandonedAfter`, or an operator ran `promote` | Become a candidate and publish the position |
 * | Candidate that is still loading, or another server is master or has yet to be polled | Wait |
 * | Candidate, and an operator ran `promote` | Run an election and promote the local server |
 * | Fewer than a majority of the servers are candidates, or fewer than a majority of the Sentinels reply | Wait |
 * | `promote-if-certain`: no majority has an exact position, or the best position is older than the Sentinels' epoch | Wait for the last master or an operator |
 * | Candidate for less than 10 s | Wait for servers that start later |
 * | Another candidate is more up to date, or equal with a lower ordinal | Wait |
 * | Otherwise | Run an election and promote the local server |
 */
export function decideCandidacy(known: Known, memory: Standing, nextNumber: () => number): Step<Standing> {
  const { candidacy, durable } = memory;
  if (candidacy.switching) {
    const step = proceedTakeover(known, candidacy, candidacy.switching, 'most-up-to-date', nextNumber);
    return within(step, { candidacy: step.memory, durable });
  }
  const info = runningInfo(known);
  if (candidacy.promoted && info) {
    const step = afterPromotion(known, candidacy, candidacy.promoted, nextNumber);
    return within(step, { candidacy: step.memory, durable });
  }
  if (info?.role !== 'replica' || info.linkUp) return nothing(memory, 'not a candidate');
  if (durable.candidate) return standForElection(known, memory, info, nextNumber);
  if (durable.linked) return nothing(memory, 'has been connected to its master before');
  return waitForMaster(known, memory, info);
}

function nothing(memory: Standing, why: string): Step<Standing> {
  const isEmpty = Object.keys(memory.candidacy).length === 0;
  return { memory: isEmpty ? memory : { ...memory, candidacy: {} }, orders: [], needs: {}, why };
}

function waitForMaster(known: Known, memory: Standing, info: ServerInfo): Step<Standing> {
  const { plan, now } = known;
  const seen = peers(known, Math.max(known.server.since, now - FRESH_MS));
  const master = known.servers.get(info.master);
  const there = freshInfo(master, now - FRESH_MS);
  const isThere = isReserved(master) || (there !== undefined && there.role === 'master');
  const mayBe = seen.promotable !== undefined || (seen.reserved.length > 0 && !known.promoteOrdered);
  if (info.syncing || isThere || seen.master || mayBe) {
    // A master that is still loading counts as present, however long that takes, because it has the data.
    const candidacy: CandidacyMemory = {};
    return { memory: { ...memory, candidacy }, orders: [], needs: { servers: 500 }, why: 'its master is up' };
  }
  const waitingSince = memory.candidacy.waitingSince ?? now;
  const candidacy: CandidacyMemory = { waitingSince };
  const isOrdered = known.promoteOrdered && seen.unknown.length === 0;
  if (now - waitingSince < plan.whenAbandonedAfter && !isOrdered) {
    const after = plan.whenAbandonedAfter / 1000;
    const why = `its master ${info.master} is down, and this replica has never connected to it. It becomes a candidate for promotion after ${after} s`;
    return { memory: { ...memory, candidacy }, orders: [], needs: { servers: 500 }, why, again: 500 };
  }
  const position = provenPosition(known);
  const reason = isOrdered
    ? { reason: 'ordered-by-a-person' }
    : { reason: 'never-let-in', afterMs: plan.whenAbandonedAfter };
  return {
    memory: { candidacy: {}, durable: { ...memory.durable, candidate: { position } } },
    orders: [{ do: 'show-position', position }],
    needs: {},
    why: 'becoming a candidate for promotion',
    say: [event('candidate', { master: info.master, position: positionText(position), ...reason })],
  };
}

function standForElection(known: Known, memory: Standing, info: ServerInfo, nextNumber: () => number): Step<Standing> {
  const { plan, now } = known;
  const { candidacy, durable } = memory;
  const standingSince = candidacy.standingSince ?? now;
  const naming = masterOfSentinels(known, now - FRESH_MS);
  const named = namedSince(candidacy, naming.master, now);
  const standing: CandidacyMemory = { ...candidacy, waitingSince: undefined, standingSince, named };
  const waits = (why: string): Step<Standing> => ({
    memory: { candidacy: standing, durable },
    orders: [],
    needs: { positions: 1000, sentinels: 1000, servers: 500 },
    why,
    again: 500,
  });
  if (candidacy.notBefore !== undefined && now < candidacy.notBefore) return waits('the last election failed');
  if (info.loading) return waits('loading data from disk');
  const seen = peers(known, Math.max(known.server.since, now - FRESH_MS));
  if (seen.master) return waits(`${seen.master} is master`);
  // Another candidate may have been promoted since its role was last polled.
  if (named && named.master !== plan.me && !saidSince(known.servers.get(named.master), named.since))
    return waits(`querying ${named.master}, which the Sentinels report as master`);
  if (seen.unknown.length > 0) return waits(`querying ${seen.unknown.join(' ')}`);
  if (known.promoteOrdered)
    return promote(known, memory, standing, named?.master ?? info.master, info, nextNumber, 'ordered');
  const found = positions(known);
  const quorate = majority(plan.servers.length);
  if (found.count < quorate)
    return waits(`${found.count} of ${plan.servers.length} servers are up as candidates, and ${quorate} are required`);
  if (naming.answered < majority(plan.sentinels.length)) return waits(`only ${naming.answered} Sentinels reply`);
  const uncertain = found.exact < quorate || (found.position?.epoch ?? 0) < naming.epoch;
  if (plan.whenAbandoned === 'promote-if-certain' && uncertain) {
    return waits(
      `it is unknown which server has every confirmed write (${found.exact} of ${plan.servers.length} servers have an exact ` +
        `position, and ${quorate} are required; the newest is from epoch ${found.position?.epoch ?? 0}, and the Sentinels are in epoch ${naming.epoch}). ` +
        'Bring the last master back, or accept data loss and run promote (see the runbook)',
    );
  }
  if (now - standingSince < STAND_FOR_MS) return waits('waiting for more candidates to start');
  if (found.best !== plan.me) return waits(`${found.best} is the most up-to-date candidate`);
  return promote(known, memory, standing, named?.master ?? info.master, info, nextNumber, 'most-up-to-date');
}

function promote(
  known: Known,
  memory: Standing,
  standing: CandidacyMemory,
  old: Address,
  info: ServerInfo,
  nextNumber: () => number,
  why: string,
): Step<Standing> {
  const switching = newSwitch(known, old, known.plan.me, info.offset);
  const step = proceedTakeover(known, standing, switching, why, nextNumber);
  const position = memory.durable.candidate?.position;
  const said = event('candidate-chosen', {
    reason: why,
    position: position && positionText(position),
    loss: 'what-only-servers-that-are-away-hold',
  });
  return { ...step, memory: { candidacy: step.memory, durable: memory.durable }, say: [said, ...(step.say ?? [])] };
}

function namedSince({ named }: CandidacyMemory, master: Address | undefined, now: number): CandidacyMemory['named'] {
  if (master === undefined) return undefined;
  return named?.master === master ? named : { master, since: now };
}

/**
 * Whether a poll sent at or after `since` has returned the server's INFO, or has failed. A reply with only its position
 * does not count, because that does not show a promotion.
 */
function saidSince(seen: ServerSeen | undefined, since: number): boolean {
  return seen !== undefined && (seen.contact === 'answered' ? seen.infoAt : seen.askedAt) >= since;
}

/** Counts the candidates and finds the best. The lowest ordinal wins a tie, so all agents reach the same result. */
function positions(known: Known): { count: number; exact: number; best?: Address; position?: Position } {
  let count = 0;
  let exact = 0;
  let best: Address | undefined;
  let bestPosition: Position | undefined;
  for (const address of known.plan.servers) {
    const seen = known.servers.get(address);
    if (!seen?.position || seen.positionAt < known.now - FRESH_MS || seen.contact === 'refused') continue;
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
