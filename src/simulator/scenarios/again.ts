import { type Measurement, measure, type Result } from './measure.js';
import type { Shape } from './shape.js';
import { type Summary, summarise } from './summary.js';
import { type TimedNote, why } from './why.js';

/** The result of one fault on one topology. */
export interface Row {
  readonly fault: string;
  readonly shape: Shape;
  readonly summary: Summary;
  readonly why: string;
}

/** The same seed always comes to the same events: so they can be told afterwards. */
export function runAgain(measurement: Measurement, seed: number): { result: Result; notes: TimedNote[] } {
  const notes: TimedNote[] = [];
  const result = measure(measurement, seed, (at, note) => notes.push({ at, note }));
  return { result, notes };
}

/** What all seeds came to, and why, of a seed that is typical. */
export function rowOf(measurement: Measurement, results: readonly Result[]): Row {
  const { shape, fault } = measurement;
  const summary = summarise(results);
  const { result, notes } = runAgain(measurement, summary.typicalSeed);
  return { fault, shape, summary, why: why(shape, result, notes) };
}
