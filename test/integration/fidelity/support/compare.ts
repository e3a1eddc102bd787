import { expect } from 'vitest';
import { playModel } from './model.js';
import type { Played } from './real.js';
import type { Scenario, Seen } from './stage.js';

/** The number of simulated runs that each real run is compared with. */
const SEEDS = 100;
/** How far a real timing may lie outside the simulated range, in milliseconds. */
export const TOLERANCE_MS = 250;

export type Measure = (seen: readonly Seen[]) => number | undefined;

export function playModels(scenario: Scenario): Seen[][] {
  return Array.from({ length: SEEDS }, (_, index) => playModel(index + 1, scenario).seen);
}

/**
 * Expects a real timing to lie within the range of the simulated ones, plus a tolerance that grows with the machine's
 * load.
 */
export function expectWithin(
  name: string,
  measure: Measure,
  { seen, lateMs }: Played,
  models: readonly Seen[][],
): void {
  const times = models.map(measure).filter((time) => time !== undefined);
  expect(times.length, `${name}: in how many models`).toBe(models.length);
  const slack = TOLERANCE_MS + 3 * lateMs;
  const min = Math.min(...times);
  const max = Math.max(...times);
  const real = measure(seen);
  const range = `${name}: ${real} ms, of the models ${Math.round(min)} to ${Math.round(max)} ms, slack ${Math.round(slack)} ms`;
  expect(real, range).toBeGreaterThanOrEqual(min - slack);
  expect(real, range).toBeLessThanOrEqual(max + slack);
}
