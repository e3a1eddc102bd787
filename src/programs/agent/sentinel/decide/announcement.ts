import { event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { addressOf, isWritable, peerReports } from '../../state/reports.js';
import { freshView, majority, runningInfo } from '../../state/views.js';

/** How long a new master waits for its replicas before clients are sent to it. Until they connect, it rejects writes. */
const REPLICAS_WAIT_MS = 50;
/** The interval at which an announcement is repeated while a Sentinel reports an older epoch. */
const ANNOUNCE_INTERVAL_MS = 500;
/** How long the agent tries to announce a Sentinel's promotion. By then, that Sentinel has announced it itself. */
const SENTINEL_PROMOTION_MS = 3000;

export interface AnnouncementMemory {
  /** The epoch of the last term, and the time at which this agent joined it. */
  readonly epoch?: number;
  readonly since?: number;
  readonly announcedAt?: number;
}

/**
 * Announces the master of the current term to the Sentinels, with the hello message that they send to each other. A
 * Sentinel ignores an older epoch, so a late or repeated announcement is harmless.
 *
 * | Condition | Action |
 * |---|---|
 * | This server has just been promoted | Announce it once enough replicas have joined its term, or after 50 ms. In `durable`, announce it at once |
 * | A Sentinel reports an older epoch | Announce the master every 500 ms |
 */
export function decideAnnouncement(
  observed: ObservedState,
  before: AnnouncementMemory,
  { term, ballot, isLeading, isPreparing }: AgentReport,
): Step<AnnouncementMemory> {
  const { now, plan } = observed;
  const { epoch } = term;
  const master = addressOf(observed, term.master);
  if (master === undefined || epoch < ballot.epoch || isPreparing || !term.isWritable || !isWritable(observed)) {
    return idle(before, 'there is no master to announce');
  }
  const memory = before.epoch === epoch ? before : { epoch, since: now };
  const { since = now, announcedAt } = memory;
  if (isLeading && announcedAt === undefined) {
    // A replica that has joined the term connects while the Sentinels inform the clients.
    const joined = peerReports(observed).filter((peer) => peer.term.epoch === epoch).length;
    // A relay lets new clients wait for the replicas, so they get no errors.
    if (!plan.isDurable && joined < plan.minReplicas && now - since < REPLICAS_WAIT_MS) {
      return { ...idle(memory, 'waiting for the replicas to join'), again: since + REPLICAS_WAIT_MS - now };
    }
  } else {
    const askedSince = (announcedAt ?? since) + ANNOUNCE_INTERVAL_MS;
    let isBehind = false;
    for (const seen of observed.sentinels.values()) isBehind ||= (freshView(seen, askedSince)?.epoch ?? epoch) < epoch;
    if (!isBehind) return idle(memory, 'the Sentinels report the current epoch');
  }
  const step = idle({ ...memory, announcedAt: now }, 'announcing the master', { sentinels: 0 });
  return { ...step, orders: [{ do: 'announce', master, epoch }] };
}

export interface SentinelPromotionMemory {
  /** The time at which the agent noticed the promotion, and the number of the order that reads the Sentinels' votes. */
  readonly since?: number;
  readonly number?: number;
}

/**
 * Announces the local server after a Sentinel has promoted it, as a Sentinel may in `async` and `cache`. That Sentinel
 * would make the same announcement up to a second later, at its next INFO poll.
 */
export function announceSentinelPromotion(
  observed: ObservedState,
  memory: SentinelPromotionMemory,
  { term }: AgentReport,
  nextNumber: () => number,
): Step<SentinelPromotionMemory> {
  const { plan, now, sentinels } = observed;
  if (plan.isDurable || term.master === plan.ordinal) return NOT_PROMOTED;
  if (runningInfo(observed)?.role !== 'master') {
    for (const seen of sentinels.values()) {
      if (freshView(seen, now - ANNOUNCE_INTERVAL_MS)?.failoverInProgress)
        return { ...NOT_PROMOTED, needs: { own: 50 } };
    }
    return NOT_PROMOTED;
  }
  const { since, number } = memory;
  const needs = { allReplicas: 100 };
  if (since === undefined) {
    const next = { since: now, number: nextNumber() };
    return {
      ...idle(next, "reading the Sentinels' votes", needs),
      orders: [{ do: 'ask-given-votes', number: next.number }],
    };
  }
  if (number === undefined || now - since > SENTINEL_PROMOTION_MS) return idle(memory, 'left to the Sentinels');
  const votes = [...sentinels.values()].flatMap(({ vote }) => (vote?.order === number ? [vote] : []));
  const winner = votes.find(
    ({ leader, epoch }) =>
      votes.filter((vote) => vote.leader === leader && vote.epoch === epoch).length >= majority(plan.sentinels.length),
  );
  const ordinal = plan.sentinelIds.indexOf(winner?.leader ?? '');
  const leader = sentinels.get(plan.sentinels[ordinal] ?? '');
  if (!winner || !leader || leader.replicasAt < since || !leader.replicas?.get(plan.me)?.includes('promoted')) {
    return idle(memory, 'no elected Sentinel lists this server as promoted', needs);
  }
  const { epoch } = winner;
  return {
    ...idle({ since }, 'announced the promotion', { sentinels: 0 }),
    orders: [{ do: 'announce', master: plan.me, epoch }],
    log: [event('promotion-announced', { epoch, elected: `${ordinal}`, oldMaster: addressOf(observed, term.master) })],
  };
}

const NOT_PROMOTED: Step<SentinelPromotionMemory> = idle({}, 'no promotion by a Sentinel');
