import { event } from '../../events.js';
import { newElection, stepElection } from '../election.js';
import { newCompletedPromotion, repeatAnnouncement } from '../failover.js';
import type { Memory } from '../memory.js';
import type { ObservedState } from '../observed-state.js';
import { idle, type Step } from '../orders.js';
import { majority, reportedMaster, runningInfo } from '../views.js';

const ELECTION_RETRY_MS = 500;
const RESUME_POLL_MS = 50;

export type ResumeState = Pick<Memory, 'resume' | 'durable'>;

/**
 * Resumes the writes that `cdkrs switchover` paused, once the switchover has finished or was aborted. This also works
 * if the agent has restarted in between.
 *
 * An aborted switchover may already have promoted a replica, whose agent could still announce that promotion. The old
 * master therefore stays fenced until the Sentinels have confirmed it as master in a newer epoch. From then on, the
 * Sentinels ignore any announcement of the aborted promotion.
 *
 * | Condition | Action |
 * |---|---|
 * | The local server has become a replica | End the pause, because it would block replication |
 * | The switchover is still in progress | None |
 * | The switchover was aborted | Fence the server, run an election, and announce the server as master |
 * | The Sentinels report the server as master in the new epoch | Allow the fence to be lifted |
 */
export function decideResume(
  observed: ObservedState,
  state: ResumeState,
  isSwitchingOver: boolean,
  nextNumber: () => number,
): Step<ResumeState> {
  const { switchoverEpoch } = state.durable;
  if (switchoverEpoch === undefined) return idle(state, 'no switchover has paused writes');
  const role = runningInfo(observed)?.role;
  if (role === 'replica') return unpause(observed, state, nextNumber);
  if (role === undefined || isSwitchingOver) return idle({ ...state, resume: {} }, 'writes stay paused');
  const fenced = state.durable.fenced ? state : { ...state, durable: { ...state.durable, fenced: true } };
  return confirmMaster(observed, fenced, switchoverEpoch, nextNumber);
}

function unpause(observed: ObservedState, state: ResumeState, nextNumber: () => number): Step<ResumeState> {
  const { unpause: pending } = state.resume;
  const result = pending === undefined ? undefined : observed.results.get(pending);
  if (result === 'done') return idle(resumed(state), 'the pause has ended');
  if (pending !== undefined) {
    const next = result === undefined ? state : { ...state, resume: {} };
    return { ...idle(next, 'ending the pause'), again: RESUME_POLL_MS };
  }
  const number = nextNumber();
  return {
    ...idle({ ...state, resume: { unpause: number } }, 'ending the pause'),
    orders: [{ do: 'unpause', number }],
  };
}

function confirmMaster(
  observed: ObservedState,
  state: ResumeState,
  after: number,
  nextNumber: () => number,
): Step<ResumeState> {
  const { now, plan } = observed;
  const { election, notBefore = now, announced } = state.resume;
  const waiting = (resume: ResumeState['resume'], why: string): Step<ResumeState> => ({
    ...idle({ ...state, resume }, why, { sentinels: RESUME_POLL_MS }),
    again: RESUME_POLL_MS,
  });
  if (announced) {
    const { master, epoch, votes } = reportedMaster(observed, announced.since);
    if (master === plan.me && epoch >= announced.epoch && votes >= majority(plan.sentinels.length)) {
      return { ...idle(resumed(state), 'still the master'), log: [event('switchover-rolled-back', { epoch })] };
    }
    const { promoted, orders } = repeatAnnouncement(observed, announced, nextNumber);
    return { ...waiting({ announced: promoted }, 'announcing this server'), orders };
  }
  if (now < notBefore) return waiting(state.resume, 'waiting for another election');
  const step = stepElection(observed, election ?? newElection(observed, plan.me, after), nextNumber);
  if (step.outcome === 'lost') return waiting({ notBefore: now + ELECTION_RETRY_MS }, step.why);
  if (step.outcome === 'pending') {
    return { ...waiting({ election: step.election }, step.why), orders: step.orders, needs: step.needs };
  }
  return {
    ...waiting({ announced: newCompletedPromotion(observed, plan.me, step.epoch) }, 'announcing this server'),
    orders: [{ do: 'announce', master: plan.me, epoch: step.epoch, number: nextNumber() }],
  };
}

function resumed({ durable }: ResumeState): ResumeState {
  return { resume: {}, durable: { ...durable, switchoverEpoch: undefined } };
}
