import type { MemberAddress, ObservedSentinel, ObservedState } from './observed-state.js';
import type { Order, PollNeeds } from './orders.js';
import { freshView, isOpaque, isSentinelElected, isSilent, majority, reportedMaster } from './views.js';

/**
 * How long an election waits for the remaining Sentinels once a majority has replied. A live Sentinel replies within
 * this time.
 */
const VIEW_TIMEOUT_MS = 150;
/** The timeout for each phase of an election. A Sentinel writes its vote to disk before it replies. */
const VOTE_TIMEOUT_MS = 1000;
const MAX_ELECTION_ATTEMPTS = 5;
/**
 * How long an agent waits before it retries an election in which another agent received votes. The other agent may have
 * won, and needs time to announce its result. Each ordinal adds `RIVAL_WAIT_PER_ORDINAL_MS`, so that two agents do not
 * retry at the same time.
 */
const RIVAL_WAIT_MS = 1000;
const RIVAL_WAIT_PER_ORDINAL_MS = 200;
/**
 * If the agent stalls for longer than this during an election, it discards the result. The limit is lowered to half of
 * `down-after-milliseconds` if that is shorter.
 */
const MAX_STALL_MS = 1000;
/**
 * How long an agent waits before it retries an election that it lost to a Sentinel. A retry is useful because a
 * Sentinel without a majority abandons its failover after a second or two.
 */
export const FAILOVER_RETRY_MS = 200;
/** The lowest epoch of an election. Epoch 1 is reserved for the first start of a new topology. */
const FIRST_EPOCH = 2;

export interface Election {
  readonly phase: 'views' | 'votes';
  readonly old: MemberAddress;
  readonly epoch: number;
  readonly attempt: number;
  readonly since: number;
  /** The number of the order that requested the votes. */
  readonly number: number;
  /** The agent's total stall time (`realNow - now`) when the election began, in milliseconds. */
  readonly stalledMs: number;
  /**
   * Whether the election repairs Sentinels that report the wrong master. If so, each vote request names the master that
   * the Sentinel currently reports, instead of `old`.
   */
  readonly isRepair?: boolean;
}

export type ElectionStep =
  | {
      readonly outcome: 'pending';
      readonly election: Election;
      readonly orders: readonly Order[];
      readonly needs: PollNeeds;
      readonly why: string;
    }
  | { readonly outcome: 'elected'; readonly epoch: number }
  /** The election failed. `again` is the suggested delay before a retry, in milliseconds. */
  | { readonly outcome: 'lost'; readonly why: string; readonly again?: number };

/**
 * Creates an election to replace the master `old`.
 *
 * @param after an epoch that the new election must exceed, because this agent may already have promoted a replica in it
 */
export function newElection(observed: ObservedState, old: MemberAddress, after = 0): Election {
  const { now, realNow } = observed;
  return {
    phase: 'views',
    old,
    epoch: Math.max(FIRST_EPOCH, after + 1),
    attempt: 1,
    since: now,
    number: 0,
    stalledMs: realNow - now,
  };
}

/**
 * Whether the agent has stalled for too long since the election began. During a long stall, another master may have
 * been elected in a later epoch and accepted writes.
 */
export function hasStalledTooLong({ now, realNow, plan }: ObservedState, { stalledMs }: Election): boolean {
  return realNow - now - stalledMs > Math.min(MAX_STALL_MS, plan.downAfter / 2);
}

/**
 * Advances an election by one step. The agent requests the Sentinels' votes in a new epoch, as a Sentinel does before a
 * failover. Each Sentinel votes once per epoch, so at most one replica is promoted per epoch.
 *
 * The agent requests the votes under its own ID, not that of its local Sentinel. A Sentinel that has voted for another
 * ID starts no failover for twice the failover timeout. One crash therefore causes only one promotion.
 *
 * An election has two phases. In `views`, the agent asks each Sentinel which master it reports. In `votes`, it counts
 * the votes.
 *
 * The first matching row of a phase applies.
 *
 * | Phase | Condition | Result |
 * |---|---|---|
 * | Views | No majority of the Sentinels replies within 1 s | Lost |
 * | Views | The Sentinels no longer report the old master, and the election is not resolving a disagreement | Lost |
 * | Views | A Sentinel has been elected for a failover | Lost: that failover continues |
 * | Views | Otherwise | Request votes in a higher epoch, even if a Sentinel is requesting votes. A tie in its epoch would block failover for seconds |
 * | Votes | A Sentinel has been elected, or has started a failover and has a majority of the votes | Lost |
 * | Votes | A majority voted for this agent, and the agent has not stalled | Elected |
 * | Votes | Outstanding replies may still change the result | Wait up to 1 s |
 * | Votes | No majority replied, or this was the fifth attempt | Lost |
 * | Votes | Another agent received a vote | Restart the `views` phase after 1 s, plus 200 ms per ordinal |
 * | Votes | Otherwise | Restart the `views` phase at once |
 */
export function stepElection(observed: ObservedState, election: Election, nextNumber: () => number): ElectionStep {
  return election.phase === 'views' ? awaitViews(observed, election, nextNumber) : countVotes(observed, election);
}

/**
 * Returns the master address for a vote request: `old` if given, or else the master that the Sentinel reports. A
 * Sentinel votes only if the request names the master that it monitors.
 */
export function masterToReplace(
  old: MemberAddress | undefined,
  seen: ObservedSentinel | undefined,
  me: MemberAddress,
): MemberAddress {
  return old ?? seen?.view?.master ?? me;
}

function awaitViews(observed: ObservedState, election: Election, nextNumber: () => number): ElectionStep {
  const { plan, now } = observed;
  if (now < election.since) {
    return { outcome: 'pending', election, orders: [], needs: {}, why: 'another agent may have been elected' };
  }
  const required = majority(plan.sentinels.length);
  const reported = reportedMaster(observed, election.since);
  const waited = now - election.since;
  const settled = plan.sentinels.every((address) => {
    const seen = observed.sentinels.get(address);
    if (freshView(seen, election.since)) return true;
    if (isSilent(seen, now, VIEW_TIMEOUT_MS)) return true;
    return seen !== undefined && seen.askedAt >= election.since && (seen.contact === 'refused' || isOpaque(seen));
  });
  if (reported.answered < required || (!settled && waited < VIEW_TIMEOUT_MS)) {
    if (waited >= VOTE_TIMEOUT_MS) return { outcome: 'lost', why: `only ${reported.answered} Sentinels reply` };
    return {
      outcome: 'pending',
      election,
      orders: [],
      needs: { sentinels: 0 },
      why: 'querying the Sentinels for the master',
    };
  }
  if (reported.master !== election.old && !election.isRepair)
    return { outcome: 'lost', why: `the Sentinels report ${reported.master ?? 'two masters'}` };
  if (isSentinelElected(observed, election.since))
    return { outcome: 'lost', why: 'a Sentinel was elected for a failover', again: FAILOVER_RETRY_MS };
  const epoch = Math.max(election.epoch, reported.epoch + 1);
  const number = nextNumber();
  return {
    outcome: 'pending',
    election: { ...election, phase: 'votes', epoch, since: now, number },
    orders: [{ do: 'ask-votes', old: election.isRepair ? undefined : election.old, epoch, number }],
    needs: VOTE_NEEDS,
    why: `requesting votes in epoch ${epoch}`,
  };
}

/**
 * Polls SENTINEL MASTER on all Sentinels during a vote. The poll uses the same connections as the vote requests, so
 * both replies arrive together.
 */
const VOTE_NEEDS: PollNeeds = { sentinels: 0 };

function countVotes(observed: ObservedState, election: Election): ElectionStep {
  const { plan, now } = observed;
  // A Sentinel votes even while it leads a failover. Its vote therefore counts only if its SENTINEL MASTER reply shows
  // that it was not elected itself.
  if (isSentinelElected(observed, election.since))
    return { outcome: 'lost', why: 'a Sentinel was already elected', again: FAILOVER_RETRY_MS };
  const { votes, answered, awaited, newest, isRivalAgent, isComplete } = tallyVotes(observed, election);
  const required = majority(plan.sentinels.length);
  const preferred = sentinelVotedFor(observed, election);
  const preferredView =
    preferred === undefined ? undefined : freshView(observed.sentinels.get(preferred), election.since);
  if (preferredView?.failoverInProgress)
    return { outcome: 'lost', why: `a majority voted for ${preferred}`, again: FAILOVER_RETRY_MS };
  const awaitsPreferred = preferred !== undefined && !preferredView && isReachable(observed, preferred);
  const hasStalled = hasStalledTooLong(observed, election);
  if (votes >= required && !hasStalled) return { outcome: 'elected', epoch: election.epoch };
  const isFinished =
    answered === plan.sentinels.length ||
    (answered >= required && votes + awaited < required && !awaitsPreferred) ||
    now - election.since >= VOTE_TIMEOUT_MS ||
    (observed.results.has(election.number) && isComplete);
  if (!isFinished && !hasStalled)
    return {
      outcome: 'pending',
      election,
      orders: [],
      needs: VOTE_NEEDS,
      why: `${votes} votes in epoch ${election.epoch}`,
    };
  if (answered < required) return { outcome: 'lost', why: `${answered} of ${plan.sentinels.length} Sentinels voted` };
  if (election.attempt >= MAX_ELECTION_ATTEMPTS)
    return { outcome: 'lost', why: `outvoted ${MAX_ELECTION_ATTEMPTS} times` };
  // The views are polled again before each vote, because the higher epoch may belong to a failover that is in progress.
  const wait = isRivalAgent ? RIVAL_WAIT_MS + plan.ordinal * RIVAL_WAIT_PER_ORDINAL_MS : 0;
  const next: Election = {
    ...election,
    ...newElection(observed, election.old),
    epoch: newest + 1,
    attempt: election.attempt + 1,
    since: now + wait,
  };
  const why = hasStalled ? 'this agent was stalled' : `outvoted in epoch ${election.epoch}`;
  return { outcome: 'pending', election: next, orders: [], needs: isRivalAgent ? {} : { sentinels: 0 }, why };
}

interface VoteTally {
  /** The number of votes for this agent. */
  readonly votes: number;
  /** The number of Sentinels that replied to the vote request. */
  readonly answered: number;
  /** The number of Sentinels that may still vote. A Sentinel that has been silent for a second is not counted. */
  readonly awaited: number;
  /** The highest epoch in any vote. */
  readonly newest: number;
  /** Whether another agent received a vote. */
  readonly isRivalAgent: boolean;
  /** Whether every Sentinel that voted has also replied to a new SENTINEL MASTER request. */
  readonly isComplete: boolean;
}

function tallyVotes(observed: ObservedState, election: Election): VoteTally {
  const { plan, now } = observed;
  const counted = { votes: 0, answered: 0, awaited: 0, newest: election.epoch, isRivalAgent: false, isComplete: true };
  for (const seen of observed.sentinels.values()) {
    const { vote } = seen;
    if (vote?.order !== election.number) {
      if (!isSilent(seen, now)) counted.awaited++;
      continue;
    }
    if (!freshView(seen, election.since) && !isOpaque(seen)) {
      counted.isComplete = false;
      counted.awaited++;
      continue;
    }
    counted.answered++;
    if (vote.leader === plan.electorId && vote.epoch === election.epoch) counted.votes++;
    else if (vote.epoch >= election.epoch) {
      counted.newest = Math.max(counted.newest, vote.epoch);
      counted.isRivalAgent ||= isAgent(observed, vote.leader);
    }
  }
  return counted;
}

/** Whether `leader` is the ID of another agent. */
function isAgent({ plan }: ObservedState, leader: string): boolean {
  return leader !== '*' && leader !== plan.electorId && !plan.sentinelIds.includes(leader);
}

/**
 * Returns the Sentinel that has a majority of the votes in this election's epoch or a later one, if any. The votes may
 * have been cast long ago.
 */
function sentinelVotedFor({ plan, sentinels }: ObservedState, election: Election): MemberAddress | undefined {
  return plan.sentinels.find((_, ordinal) => {
    let votes = 0;
    for (const { vote } of sentinels.values()) {
      const isCurrent = vote?.order === election.number && vote.epoch >= election.epoch;
      if (isCurrent && vote.leader === plan.sentinelIds[ordinal]) votes++;
    }
    return votes >= majority(plan.sentinels.length);
  });
}

function isReachable({ sentinels, now }: ObservedState, address: MemberAddress): boolean {
  const seen = sentinels.get(address);
  return !isSilent(seen, now) && seen?.contact !== 'refused';
}
