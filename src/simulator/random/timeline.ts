import { alignRow, type TableOptions } from '../../contract/table.js';
import type { Note } from '../model/environment.js';
import { describeSetting } from '../model/setting.js';
import { describeFault, type Fault } from './faults.js';
import type { SeedOutcome } from './run.js';

const COLUMNS: TableOptions = { widths: [8, 15], isRightAligned: (column) => column === 0 };

/** Formats one timeline entry: time in seconds, source and message. */
export function line(at: number, [who, what]: Note): string {
  return alignRow([(at / 1000).toFixed(3), who, what], COLUMNS);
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
