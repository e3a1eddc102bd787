import type { SwitchoverResult } from '../../../../contract/switchover.js';
import { event } from '../../events.js';
import type { Memory } from '../memory.js';
import type { ObservedState, ReceivedSwitchover } from '../observed-state.js';
import { idle, type Step, withMemory } from '../orders.js';
import type { SwitchoverPhase } from '../switchover-phases.js';
import { startElection, stepSwitchover } from '../switchover-steps.js';
import { reportedMaster } from '../views.js';
import type { Preflight } from './memory.js';
import { stepPreflight } from './preflight.js';

/**
 * How long a requested switchover waits for the replica to catch up while writes are paused. The replica was in sync
 * during the preflight checks, so if it takes longer, the replica is assumed to have failed.
 */
const CATCH_UP_TIMEOUT_MS = 1000;
const MAX_RESULTS = 4;

export type SwitchoverState = Pick<Memory, 'switchover' | 'switchoverPhase' | 'durable'>;

/**
 * Runs a switchover that was requested with `cdkrs switchover`. It takes the same steps as the switchover before a pod
 * stops. Unlike that one, it does not fall back to a Sentinel failover. Any problem aborts it, because the old master
 * can keep running. `decideResume` then resumes writes.
 *
 * | Condition | Action |
 * |---|---|
 * | The request was already handled | None |
 * | The request is older than 5 s, or is from another epoch | Refuse |
 * | The master is fenced, is stopping, or is already in a switchover | Refuse |
 * | For 3 s, the replica is down, is disconnected from the master, or lags by more than 0.1 s | Refuse |
 * | The Sentinels do not elect this agent | Refuse |
 * | All checks pass | Pause writes, and promote the replica when it has received all writes |
 * | The replica then does not catch up in 1 s, or its promotion is not confirmed | Abort the switchover |
 */
export function decideSwitchover(
  observed: ObservedState,
  state: SwitchoverState,
  nextNumber: () => number,
): Step<SwitchoverState> {
  const { switchover } = state;
  const { request, preflight, results } = switchover;
  const received = observed.switchover;
  if (received && received.id !== request?.id && !results?.some(({ id }) => id === received.id)) {
    const reason = request ? 'another switchover is in progress' : whyUnavailable(observed, state);
    if (reason !== undefined) return report(state, { id: received.id, outcome: 'refused', reason });
    const accepted = { ...state, switchover: { results, request: received, preflight: { since: observed.now } } };
    return check(observed, accepted, received, accepted.switchover.preflight);
  }
  if (!request) return idle(state, 'no request');
  return preflight ? check(observed, state, request, preflight) : proceed(observed, state, request, nextNumber);
}

function whyUnavailable(observed: ObservedState, { durable }: SwitchoverState): string | undefined {
  if (observed.stopRequestedAt !== undefined) return 'the pod is stopping, which already triggers a switchover';
  return durable.fenced || durable.switchoverEpoch !== undefined ? 'writes are paused on this server' : undefined;
}

function check(
  observed: ObservedState,
  state: SwitchoverState,
  request: ReceivedSwitchover,
  preflight: Preflight,
): Step<SwitchoverState> {
  const { id } = request;
  const unavailable = whyUnavailable(observed, state);
  if (unavailable !== undefined) return finish(state, { id, outcome: 'refused', reason: unavailable });
  const step = stepPreflight(observed, request, preflight);
  if (step.outcome === 'refused') return finish(state, { id, outcome: 'refused', reason: step.reason });
  if (step.outcome === 'waiting') {
    const next = { ...state, switchover: { ...state.switchover, preflight: step.preflight } };
    return { ...idle(next, step.reason, { own: 20, servers: 20, sentinels: 20 }), again: 20 };
  }
  const started = startElection(observed, state.switchoverPhase, step.candidates);
  const switchover = { ...state.switchover, preflight: undefined };
  return withMemory(started, { ...state, switchover, switchoverPhase: started.memory });
}

function proceed(
  observed: ObservedState,
  state: SwitchoverState,
  { id }: ReceivedSwitchover,
  nextNumber: () => number,
): Step<SwitchoverState> {
  const before = state.switchoverPhase;
  const fail = (reason: string) =>
    finish(state, { id, outcome: before.phase === 'elect' ? 'refused' : 'aborted', reason });
  if (before.phase === 'catch-up' && observed.now - before.since >= CATCH_UP_TIMEOUT_MS) {
    return fail(`the replica did not catch up within ${CATCH_UP_TIMEOUT_MS / 1000} s`);
  }
  const step = stepSwitchover(observed, before, nextNumber);
  const after = step.memory;
  if (after.phase === 'by-sentinel') return fail('the promotion was not confirmed in time');
  if (after.phase === 'over') {
    const result = resultOf(observed, id, before);
    return result ? { ...finish(state, result), log: step.log } : fail(step.why);
  }
  if (after.phase !== 'pause' || before.phase === 'pause')
    return withMemory(step, { ...state, switchoverPhase: after });
  if (after.epoch === undefined) return fail('the Sentinels did not elect this agent');
  return withMemory(step, {
    ...state,
    switchoverPhase: after,
    durable: { ...state.durable, switchoverEpoch: after.epoch },
  });
}

/**
 * Returns the result of a successful switchover. Returns undefined if no majority of the Sentinels reports the promoted
 * replica as master.
 */
function resultOf(observed: ObservedState, id: string, last: SwitchoverPhase): SwitchoverResult | undefined {
  if (last.phase !== 'agree') return undefined;
  const { servers, sentinels } = observed.plan;
  const reported = reportedMaster(observed, last.since);
  if (reported.master !== last.chosen || reported.votes <= sentinels.length / 2) return undefined;
  return { id, outcome: 'switched', master: servers.indexOf(last.chosen), writesPausedMs: last.lastMs ?? 0 };
}

function finish(
  { switchover, switchoverPhase, durable }: SwitchoverState,
  result: SwitchoverResult,
): Step<SwitchoverState> {
  return report(
    { switchover: { results: switchover.results }, switchoverPhase: { lastMs: switchoverPhase.lastMs }, durable },
    result,
  );
}

function report(state: SwitchoverState, result: SwitchoverResult): Step<SwitchoverState> {
  const results = [result, ...(state.switchover.results ?? [])].slice(0, MAX_RESULTS);
  const log = result.outcome === 'switched' ? [] : [event(`switchover-${result.outcome}`, {}, result.reason)];
  return { ...idle({ ...state, switchover: { ...state.switchover, results } }, result.outcome), log, again: 1 };
}
