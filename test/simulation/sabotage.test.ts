import { describe, expect, it } from 'vitest';
import { drawSetting } from '../../src/simulator/model/setting.js';
import { runSeed } from '../../src/simulator/random/run.js';
import { share } from '../support/long.js';
import { RECEIVING_SABOTAGES } from './receiving-sabotage.js';
import { SABOTAGES, type Sabotage } from './sabotage.js';

/** A rule that is missing must show within so many seeds. */
const SEEDS = 300;
/** With the rule in place, the same must hold in so many. */
const CONTROL_SEEDS = share(20);

/** Of the invariants that the sabotage should break, those that this schedule does. */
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

    it('and none with it, in the same schedules', () => {
      for (const seed of seeds.slice(0, CONTROL_SEEDS)) expect(broken(seed, sabotage, false)).toEqual([]);
    });
  },
);
