import { explainRun, type TimedNote } from './explain.js';
import { type FaultResult, type Measurement, measure } from './measure.js';
import type { Shape } from './shape.js';
import { type Summary, summarize } from './summary.js';

/** The result of one fault on one topology. */
export interface ResultRow {
  readonly fault: string;
  readonly shape: Shape;
  readonly summary: Summary;
  readonly why: string;
}

/** Repeats the run of one seed to collect its log. The same seed always gives the same events. */
export function rerun(measurement: Measurement, seed: number): { result: FaultResult; notes: TimedNote[] } {
  const notes: TimedNote[] = [];
  const result = measure(measurement, seed, (at, note) => notes.push({ at, note }));
  return { result, notes };
}

/**
 * Summarizes the results of all seeds. The explanation (`why`) comes from rerunning the seed with the median outage.
 */
export function rowOf(measurement: Measurement, results: readonly FaultResult[]): ResultRow {
  const { shape, fault } = measurement;
  const summary = summarize(results);
  const { result, notes } = rerun(measurement, summary.typicalSeed);
  return { fault, shape, summary, why: explainRun(shape, result, notes) };
}
