import { epochLimit } from '../../protocol/state.js';
import type { ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import {
  describeSentinelShortage,
  freshView,
  isSentinelElected,
  isSilent,
  majority,
  reportedMaster,
} from '../../state/views.js';

/** The timeout for each of the two phases. A Sentinel writes its vote to disk before it replies. */
const VOTE_TIMEOUT_MS = 2000;
/** How long to wait for the remaining Sentinels once a majority has replied. A live Sentinel replies within this time. */
const VIEW_TIMEOUT_MS = 150;

/** Returns the lowest epoch that the agent does not take over from a Sentinel now. */
export function epochLimitOf({ realNow, wallClockOffset = 0 }: ObservedState): number {
  return epochLimit(realNow + wallClockOffset);
}

export interface VoteRequest {
  /** The lowest epoch that may still be free. */
  readonly epoch: number;
  readonly since: number;
  /** The number of the order that requested the votes. Undefined while the agent reads the Sentinels' epochs. */
  readonly number?: number;
  /** `outvoted` means that the epoch was taken, and that a higher one can be tried at once. */
  readonly outcome?: 'won' | 'outvoted' | 'failed';
}

/**
 * Requests the Sentinels' votes for a new epoch, as a Sentinel does before a failover. A Sentinel votes once in each
 * epoch, and then starts no failover of its own for twice the failover timeout. An isolated agent gets no votes, so it
 * cannot disturb a working master.
 *
 * | Condition | Result |
 * |---|---|
 * | `async` or `cache`: a Sentinel has been elected for a failover | Failed: that failover continues |
 * | No majority of the Sentinels replies within 2 s | Failed |
 * | A majority voted for this agent | Won |
 * | A majority can no longer vote for this agent | Outvoted |
 */
export function requestVotes(
  observed: ObservedState,
  request: VoteRequest,
  nextNumber: () => number,
): Step<VoteRequest> {
  const { plan, now, agentId } = observed;
  const { since, number } = request;
  const required = majority(plan.sentinels.length);
  const reported = reportedMaster(observed, since);
  const pending = (next: VoteRequest) => ({
    ...idle(next, "requesting the Sentinels' votes", { sentinels: 0 }),
    again: 20,
  });
  if (!plan.isDurable && isSentinelElected(observed, since)) {
    return idle({ ...request, outcome: 'failed' }, 'a Sentinel is performing the failover');
  }
  if (now - since >= VOTE_TIMEOUT_MS) {
    return idle({ ...request, outcome: 'failed' }, describeSentinelShortage(observed, reported.answered));
  }
  if (Math.max(request.epoch, reported.epoch) >= epochLimitOf(observed)) {
    return idle(
      { ...request, outcome: 'failed' },
      'a Sentinel reports an epoch that only a forged message can produce',
    );
  }
  const all = [...observed.sentinels.values()];
  if (number === undefined) {
    const isComplete = all.every((seen) => seen.askedAt >= since || isSilent(seen, now, VIEW_TIMEOUT_MS));
    if (reported.answered < required || !(plan.isDurable || isComplete)) return pending(request);
    const next = { epoch: Math.max(request.epoch, reported.epoch + 1), since: now, number: nextNumber() };
    return { ...pending(next), orders: [{ do: 'ask-votes', epoch: next.epoch, number: next.number }] };
  }
  // A Sentinel votes even while it leads a failover. Only its next reply to SENTINEL MASTER shows whether it does.
  const hasVoted = (seen: (typeof all)[number]) =>
    seen.vote?.order === number && (plan.isDurable || freshView(seen, since));
  const votes = all.filter(hasVoted).flatMap(({ vote }) => vote ?? []);
  const won = votes.filter(({ leader, epoch }) => leader === agentId && epoch === request.epoch).length;
  if (won >= required) return idle({ ...request, outcome: 'won' }, `elected in epoch ${request.epoch}`);
  const open = all.filter(
    (seen) => !hasVoted(seen) && seen.contact === 'answered' && !isSilent(seen, now, VIEW_TIMEOUT_MS),
  );
  if (votes.length < required || won + open.length >= required) return pending(request);
  const epoch = Math.max(request.epoch, ...votes.map((vote) => vote.epoch)) + 1;
  const rivals = votes.filter((vote) => vote.epoch >= request.epoch && vote.leader !== agentId);
  // A rival that has a majority gets time to act, unless it is a Sentinel that may not promote.
  const hasWinner = rivals.some(
    ({ leader }) =>
      rivals.filter((vote) => vote.leader === leader).length >= required &&
      leader !== '*' &&
      !(plan.isDurable && plan.sentinelIds.includes(leader)),
  );
  return idle({ epoch, since: now, outcome: hasWinner ? 'failed' : 'outvoted' }, `outvoted in epoch ${request.epoch}`);
}
