import { describeSetting } from '../model/setting.js';
import { line } from '../random/timeline.js';
import { explainRun } from './explain.js';
import { figuresText } from './figures.js';
import { rerun } from './job.js';
import type { Measurement } from './measure.js';
import { settingOf } from './scenario-run.js';

/** How long before the fault the timeline starts, in milliseconds. */
const LEAD_TIME_MS = 500;

/** Formats the timeline of one seed, followed by its figures and an explanation. */
export function timelineText(measurement: Measurement, seed: number): string {
  const { shape, fault, load } = measurement;
  const { result, notes } = rerun(measurement, seed);
  const from = (notes.find(({ note: [who] }) => who === 'FAULT')?.at ?? 0) - LEAD_TIME_MS;
  return [
    `${shape.name}, ${fault}, seed ${seed}: ${describeSetting(settingOf(shape, seed, load))}`,
    ...notes.filter(({ at }) => at >= from).map(({ at, note }) => line(at, note)),
    figuresText(result),
    explainRun(shape, result, notes),
  ].join('\n');
}
