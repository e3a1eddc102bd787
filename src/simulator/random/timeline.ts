import type { Note } from '../model/environment.js';
import { describeSetting } from '../model/setting.js';
import { describeFault, type Fault } from './faults.js';
import type { SeedOutcome } from './run.js';

const NAME_WIDTH = 17;

/** Formats one timeline entry: time in seconds, source and message. */
export function line(at: number, [who, what]: Note): string {
  return `${(at / 1000).toFixed(3).padStart(8)}  ${who.padEnd(NAME_WIDTH)}${what}`;
}

/** Returns the report for one run: its setting, faults, timeline and violations. */
export function explanation(outcome: SeedOutcome, faults: readonly Fault[], lines: readonly string[]): string[] {
  const { setting, violations } = outcome;
  return [
    `seed ${setting.seed}: ${describeSetting(setting)}`,
    ...faults.map((fault) => `  ${describeFault(fault)}`),
    ...lines,
    ...(violations.length === 0
      ? ['no violation']
      : violations.map(({ invariant, what }) => `VIOLATED: ${invariant}: ${what}`)),
  ];
}
