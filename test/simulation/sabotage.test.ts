// @module-tag long
import { describe, expect, it } from 'vitest';
import { drawSetting } from '../../simulator/model/setting.js';
import { runSeed } from '../../simulator/random/run.js';
import { share } from '../support/long.js';
import { RECEIVING_SABOTAGES } from './receiving-sabotage.js';
import { SABOTAGES, type Sabotage } from './sabotage.js';

/** The number of seeds within which each removed safeguard must cause a violation. */
const SEEDS = 300;
/** The number of seeds that are also run with the safeguard in place, as a control. */
const CONTROL_SEEDS = share(20);

/** Runs one seed with or without the sabotage, and returns the expected invariants that were violated. */
function broken(seed: number, { choice, kinds, setting, breaks, ...sabotage }: Sabotage, sabotaged: boolean): string[] {
  const drawn = { ...drawSetting(seed, choice), ...setting };
  const differences = { ...sabotage.inBoth, ...(sabotaged && sabotage.differences) };
  const outcome = runSeed(seed, { ...choice, kinds, setting: drawn, differences });
  return outcome.violations.map(({ invariant }) => invariant).filter((invariant) => breaks.includes(invariant));
}

describe.each([...SABOTAGES, ...RECEIVING_SABOTAGES].map((sabotage): [string, Sabotage] => [sabotage.name, sabotage]))(
  'without %s',
  (_, sabotage) => {
    const { firstSeed = 1 } = sabotage;
    const seeds = Array.from({ length: SEEDS }, (_, count) => 1 + ((firstSeed - 1 + count) % SEEDS));

    it(`the simulation finds a violation within ${SEEDS} seeds`, () => {
      expect(seeds.find((seed) => broken(seed, sabotage, true).length > 0)).toBeDefined();
    });

    it('the same schedules have no violation with the safeguard in place', () => {
      for (const seed of seeds.slice(0, CONTROL_SEEDS)) expect(broken(seed, sabotage, false)).toEqual([]);
    });
  },
);
