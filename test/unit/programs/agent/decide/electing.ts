import {
  type Election,
  type ElectionStep,
  newElection,
  stepElection,
} from '../../../../../src/programs/agent/decide/election.js';
import { Play } from './play.js';
import { counter, type Scene } from './scene.js';

export interface Electing {
  readonly election: Election;
  readonly outcome?: Exclude<ElectionStep, { outcome: 'pending' }>;
}

export function play(scene: Scene): Play<Electing> {
  const next = counter();
  const memory: Electing = { election: newElection(scene.observed(), 's0') };
  return new Play(scene, memory, (observed, before) => {
    if (before.outcome) return { memory: before, orders: [], needs: {}, why: '' };
    const step = stepElection(observed, before.election, next);
    if (step.outcome !== 'pending') return { memory: { ...before, outcome: step }, orders: [], needs: {}, why: '' };
    return { ...step, memory: { election: step.election }, again: 20 };
  });
}

export function outcomeOf(scenario: Play<Electing>, ms = 30_000): Electing['outcome'] {
  return scenario.until(() => scenario.memory.outcome !== undefined, ms).memory.outcome;
}

export const MINE = (epoch: number) => ({ leader: 'agent-0', epoch });
export const NOBODY = { leader: '*', epoch: 0 };
