import { event } from '../events.js';
import { type Election, newElection, stepElection } from './election.js';
import { type CompletedPromotion, newCompletedPromotion, repeatAnnouncement } from './failover.js';
import type { MemberAddress, ObservedState } from './observed-state.js';
import type { PollNeeds, Step } from './orders.js';
import { freshInfo, freshView, majority, otherServers, runningInfo } from './views.js';

/** The interval at which the master's agent checks that the Sentinels agree. */
const AGREEMENT_POLL_MS = 5000;
/** The polling interval while the Sentinels disagree. */
const DISAGREEMENT_POLL_MS = 1000;
const MAX_OBSERVATION_AGE_MS = AGREEMENT_POLL_MS + 1000;
/**
 * How long the Sentinels must report different masters before the agent intervenes. They normally converge within two
 * seconds of a failover.
 */
const DISAGREEMENT_TIMEOUT_MS = 10_000;

export interface DisagreementMemory {
  /**
   * The time at which the Sentinels began to report different masters in one epoch. The time is reset when an election
   * fails to end the disagreement.
   */
  readonly since?: number;
  readonly election?: Election;
  /** The result of the election, while it is being announced. */
  readonly announced?: CompletedPromotion;
  /** The disagreement that was last logged, so that it is logged only once. */
  readonly logged?: string;
}

/**
 * Repairs Sentinels that report different masters in the same epoch. The master's agent wins an election in a new
 * epoch, and announces its own server as master.
 *
 * The disagreement arises when a Sentinel forgets a vote or is pointed at a master by hand. Without a repair it would
 * be permanent, even across restarts, because only a higher epoch replaces a Sentinel's configuration. While the
 * Sentinels disagree, no agent can fail over or switch over.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The local server is not master, or a switchover or failover is in progress | None |
 * | The Sentinels in the highest epoch all report this server, or none of them does | None |
 * | The disagreement has lasted less than 10 s | Wait |
 * | Another server replies as master | Wait for an operator, because both may have accepted writes |
 * | No majority reports this server, and another reported server is not known to be its replica | Wait for an operator, because that server may be master |
 * | Otherwise | Run an election and announce this server in the new epoch |
 */
export function decideDisagreement(
  observed: ObservedState,
  memory: DisagreementMemory,
  noSwitchover: boolean,
  nextNumber: () => number,
): Step<DisagreementMemory> {
  const { now, plan } = observed;
  const none = (why: string, needs: PollNeeds = {}): Step<DisagreementMemory> => ({
    memory: EMPTY_MEMORY,
    orders: [],
    needs,
    why,
  });
  if (runningInfo(observed)?.role !== 'master') return none('not master');
  if (!noSwitchover) return none('a failover or switchover is in progress');
  if (memory.announced) {
    const { promoted, orders } = repeatAnnouncement(observed, memory.announced, nextNumber);
    const needs = { sentinels: promoted ? 200 : AGREEMENT_POLL_MS };
    return { memory: promoted ? { announced: promoted } : EMPTY_MEMORY, orders, needs, why: 're-elected', again: 200 };
  }
  const reported = countReportedMasters(observed);
  const rivals = [...reported.keys()].filter((address) => address !== plan.me);
  const votes = reported.get(plan.me) ?? 0;
  if (votes === 0 || rivals.length === 0) return none('the Sentinels agree', { sentinels: AGREEMENT_POLL_MS });
  const since = memory.since ?? now;
  const current: DisagreementMemory = { ...memory, since };
  const conflict = `the Sentinels report different masters in the same epoch: ${rivals.join(' and ')} and ${plan.me}`;
  const wait = (why: string, next = current): Step<DisagreementMemory> => ({
    memory: next,
    orders: [],
    needs: { sentinels: DISAGREEMENT_POLL_MS, servers: DISAGREEMENT_POLL_MS },
    why,
  });
  if (memory.election === undefined) {
    if (now - since < DISAGREEMENT_TIMEOUT_MS) return wait(conflict);
    const rival = findPossibleMaster(observed, votes >= majority(plan.sentinels.length) ? [] : rivals);
    if (rival !== undefined) {
      const reported = `${plan.me},${rivals.join(',')}`;
      const summary = `${reported} ${rival}`;
      return {
        ...wait(`${rival} may also be master`, { ...current, logged: summary }),
        log:
          memory.logged === summary
            ? []
            : [event('sentinels-disagree', { reported, reason: `${rival}-may-be-master` })],
      };
    }
  }
  const step = stepElection(
    observed,
    memory.election ?? { ...newElection(observed, plan.me), isRepair: true },
    nextNumber,
  );
  if (step.outcome === 'pending') {
    const { election, orders, needs, why } = step;
    return { memory: { ...current, election }, orders, needs, why, again: 50 };
  }
  // After a failed election, the full wait starts again.
  if (step.outcome === 'lost') return wait(step.why, { ...current, election: undefined, since: now });
  const { epoch } = step;
  return {
    memory: { announced: newCompletedPromotion(observed, plan.me, epoch) },
    orders: [{ do: 'announce', master: plan.me, epoch, number: nextNumber() }],
    needs: { sentinels: 100 },
    why: 're-elected',
    log: [event('disagreement-resolved', { epoch, reported: `${plan.me},${rivals.join(',')}` })],
  };
}

const EMPTY_MEMORY: DisagreementMemory = {};

/** Counts the Sentinels that report each master in the highest epoch. The result is empty during a failover. */
function countReportedMasters(observed: ObservedState): Map<MemberAddress, number> {
  let epoch = -1;
  const reported = new Map<MemberAddress, number>();
  for (const seen of observed.sentinels.values()) {
    const view = freshView(seen, observed.now - MAX_OBSERVATION_AGE_MS);
    if (!view) continue;
    if (view.failoverInProgress) return new Map();
    if (view.epoch < epoch) continue;
    if (view.epoch > epoch) reported.clear();
    epoch = view.epoch;
    reported.set(view.master, (reported.get(view.master) ?? 0) + 1);
  }
  return reported;
}

/**
 * Returns another server that replies as master. If there is none, returns the first of `suspects` that could be
 * master, because it is not known to replicate from the local server.
 */
function findPossibleMaster(observed: ObservedState, suspects: readonly MemberAddress[]): MemberAddress | undefined {
  const { plan, now, servers } = observed;
  const infoOf = (address: MemberAddress) => freshInfo(servers.get(address), now - 2 * DISAGREEMENT_POLL_MS);
  return (
    otherServers(observed).find((address) => infoOf(address)?.role === 'master') ??
    suspects.find((address) => infoOf(address)?.master !== plan.me)
  );
}
