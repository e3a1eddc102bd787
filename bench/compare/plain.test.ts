import { expect, it } from 'vitest';
import { RehearsedManifest } from '../../src/cli/rehearse/manifest.js';
import { synthesizeWith } from '../../test/support/checkout.js';
import { type ComparedFault, FAULTS } from './faults.js';
import { withoutAgent } from './plain.js';
import type { TrialFigures } from './record.js';
import { plainSettingsOf } from './systems.js';
import { runTrials } from './trials.js';

const plainDurable = () => withoutAgent(synthesizeWith('.', plainSettingsOf('durable')));

async function trialOf(fault: string): Promise<TrialFigures> {
  const trials: TrialFigures[] = [];
  const system = { name: 'plain durable', commit: '', objects: plainDurable() };
  await runTrials(system, FAULTS[fault] as ComparedFault, 1, (_system, _rehearsal, figures) => trials.push(figures));
  expect(trials.map(({ error }) => error)).toEqual([undefined]);
  return trials[0] as TrialFigures;
}

it("plain Sentinel has the profile's persistence, write safety and timeouts", { tags: 'slow' }, () => {
  const manifest = new RehearsedManifest(plainDurable());
  expect(manifest.declared('REDIS_SETTINGS', '')).toMatch(/appendfsync always.*min-replicas-to-write 1/s);
  expect(manifest.declared('SENTINEL_SETTINGS', '')).toContain('down-after-milliseconds mymaster 3000');
});

it('plain Sentinel loses no write in a planned restart', { tags: 'slow' }, async () => {
  expect((await trialOf('restart')).lost).toBe(0);
});

it('a trial counts the writes that an empty master has wiped', { tags: 'long' }, async () => {
  expect((await trialOf('empty')).lost).toBeGreaterThan(0);
});
