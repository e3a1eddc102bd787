import { describe, expect, it } from 'vitest';
import { faultNamed } from './catalogue.js';
import type { ProfileName } from './facts.js';
import { NO_POSITIONS, NO_SWITCHOVER, type Sabotage, sabotaged } from './sabotage.js';
import { isChosen, testOfSuite } from './selection.js';
import { Stage } from './stage.js';
import { tryFault } from './trial.js';

interface Case {
  readonly sabotage: Sabotage;
  readonly profile: ProfileName;
  readonly fault: string;
}

/** Each safeguard, with a fault that loses writes without it. */
const cases: readonly Case[] = [
  { sabotage: NO_POSITIONS, profile: 'async', fault: 'all pods deleted and the volume of the master lost' },
  { sabotage: NO_POSITIONS, profile: 'async', fault: 'master killed while its only replica synchronises' },
  { sabotage: NO_SWITCHOVER, profile: 'async', fault: 'pod of the master deleted' },
];

const chosen = cases.filter(({ fault }) => isChosen(fault));

describe.skipIf(!testOfSuite || chosen.length === 0)('the fault suite detects lost writes', () => {
  it.each(chosen)('with $sabotage.name disabled: $fault', async ({ sabotage, profile, fault }) => {
    const stage = await Stage.build(profile, 'redis', {}, (manifest) => sabotaged(manifest, sabotage));
    try {
      const outcome = await tryFault(stage, faultNamed(fault));
      expect(outcome.lost).toBeGreaterThan(0);
      expect(outcome.broken.join('\n')).toMatch(/writes lost/);
    } finally {
      await stage.delete();
    }
  });
});
