import { type CutoverState, type CutoverStep, type FinishedCutover, next, type StepResult } from './decide/cutover.js';

export async function runCutover(
  start: CutoverState,
  perform: (step: CutoverStep) => Promise<StepResult>,
): Promise<FinishedCutover> {
  let state = start;
  while (state.step !== 'finished') state = next(state, await perform(state.step));
  return state;
}
