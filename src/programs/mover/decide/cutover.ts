/**
 * The steps of a cutover. The old writer is the side that accepts writes before the cutover, and the new writer is the
 * side that accepts them afterwards.
 *
 * | Step | Action | If it fails |
 * |---|---|---|
 * | `prepare` | Has the agents record the pending cutover and start their Sentinels. Connects, and saves the ACL permissions | Run `undo` |
 * | `pause` | Pauses writes on the old writer. The pause expires by itself | Run `undo` |
 * | `drain` | Waits until the copy has the last writes, and verifies the copy | Run `undo` |
 * | `fence` | Removes the write permissions on the old writer | Run `undo` |
 * | `confirm` | Verifies the copy again, because the pause may have expired. Then stops copying | Run `undo` |
 * | `checkpoint` | Stores a checkpoint on an external old writer, so that copying can continue in reverse | Run `undo` |
 * | `commit` | Promotes or demotes the topology | Run `resolve` |
 * | `resolve` | Checks whether the commit took effect. If not, ensures that it never will | End as `undecided` |
 * | `open` | Restores the write permissions on the new writer | End as `undecided` |
 * | `undo` | Restores the write permissions on the old writer | End as `undecided` |
 *
 * If a cutover ends as `undecided`, the mover retries it from `resolve`. If the mover is killed during a cutover, it
 * also continues from `resolve` after its restart.
 */
export type CutoverStep = (typeof FORWARD)[number] | 'resolve' | 'undo';

const FORWARD = ['prepare', 'pause', 'drain', 'fence', 'confirm', 'checkpoint', 'commit', 'open'] as const;

/** The steps that may fail in a forced cutover, because they need the old writer, which may be down. */
const OPTIONAL_IF_FORCED: readonly CutoverStep[] = ['pause', 'drain', 'fence', 'confirm', 'checkpoint'];

export interface RunningCutover {
  readonly step: CutoverStep;
  readonly isForced: boolean;
  readonly failure?: string;
}

export interface FinishedCutover {
  readonly step: 'finished';
  readonly outcome: 'moved' | 'aborted' | 'undecided';
  readonly failure?: string;
}

export type CutoverState = RunningCutover | FinishedCutover;

export type StepResult =
  | { readonly result: 'succeeded' }
  | { readonly result: 'failed'; readonly reason: string }
  /** The result of the step `resolve`. */
  | { readonly result: 'resolved'; readonly isCommitted: boolean };

export function startCutover(isForced: boolean): RunningCutover {
  return { step: 'prepare', isForced };
}

/** The state from which an interrupted cutover is completed or undone. */
export const RECOVERY: RunningCutover = { step: 'resolve', isForced: false };

export function next(state: RunningCutover, event: StepResult): CutoverState {
  switch (event.result) {
    case 'resolved':
      return { ...state, step: event.isCommitted ? 'open' : 'undo' };
    case 'succeeded':
      return advance(state);
    case 'failed':
      // In a forced cutover, a failed commit matters more than the failures that were tolerated before it.
      return fail({ ...state, failure: state.step === 'commit' ? event.reason : (state.failure ?? event.reason) });
  }
}

function advance(state: RunningCutover): CutoverState {
  const { step, failure } = state;
  if (step === 'open') return { step: 'finished', outcome: 'moved', failure };
  if (step === 'undo') return { step: 'finished', outcome: 'aborted', failure };
  if (step === 'resolve') return state;
  // Skip `checkpoint` after a failure. That step records that both sides hold the same data, which is no longer certain.
  if (step === 'confirm' && failure !== undefined) return { ...state, step: 'commit' };
  return { ...state, step: FORWARD[FORWARD.indexOf(step) + 1] as CutoverStep };
}

function fail(state: RunningCutover): CutoverState {
  const { step, isForced, failure } = state;
  if (isForced && OPTIONAL_IF_FORCED.includes(step)) return advance(state);
  // The commit may have taken effect even though its reply was lost.
  if (step === 'commit') return { ...state, step: 'resolve' };
  if (step === 'resolve' || step === 'open' || step === 'undo')
    return { step: 'finished', outcome: 'undecided', failure };
  return { ...state, step: 'undo' };
}
