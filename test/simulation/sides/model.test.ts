import { afterEach, expect, test, vi } from 'vitest';
import type * as request from '../../../src/programs/bridge/decide/request.js';
import type * as routine from '../../../src/programs/bridge/decide/routine.js';
import type * as syncPlan from '../../../src/programs/mover/decide/sync-plan.js';

const SOURCE = '../../../src';
const SEQUENCES = 300;

/** The outcomes that the sequences must reach. Without them, the properties would hold trivially. */
const OUTCOMES = [
  'promote makes a site active',
  'force-promote makes a site active',
  'follow makes a site standby',
  'the bridge makes a site fenced',
  'the bridge makes a site fenced without a login',
  'a cutover moves the writes to the target',
  'a cutover moves the writes to the source',
  'a forced cutover reopens the external Redis',
  'the mover resolves an interrupted cutover',
  'a restore replaces the data of an active topology',
  'a restore replaces the data of a read-only topology',
  'advice: restore',
  'advice: promote --force',
  'advice: follow',
  'advice: cutover --discard',
];

/** Runs the sequences with seeds from 1, and stops at the first one with a violation. */
async function simulate(sequences: number) {
  const { runSequence } = await import('./sequence.js');
  const totals: Record<string, number> = {};
  for (let seed = 1; seed <= sequences; seed++) {
    const { violations, counts, story } = await runSequence(seed);
    if (violations[0]) return { totals, violation: violations[0], story: [`Seed ${seed}:`, ...story].join('\n') };
    for (const [outcome, count] of counts) totals[outcome] = (totals[outcome] ?? 0) + count;
  }
  return { totals };
}

async function expectSafety(sequences: number): Promise<void> {
  const { totals, violation, story } = await simulate(sequences);
  console.log(story ?? `${sequences} sequences: ${JSON.stringify(totals)}`);
  expect(violation).toBeUndefined();
  expect(Object.keys(totals)).toEqual(expect.arrayContaining(OUTCOMES));
}

test(`one side accepts writes, no only copy is destroyed, and the advice works, in ${SEQUENCES} sequences`, () =>
  expectSafety(SEQUENCES));

test(
  'one side accepts writes, no only copy is destroyed, and the advice works, in 20,000 sequences',
  { tags: 'long', timeout: 1_800_000 },
  () => expectSafety(20_000),
);

const SABOTAGES: readonly [what: string, module: string, replace: (real: never) => object, violation: string][] = [
  [
    "promotes a site whose term equals the other site's",
    'programs/bridge/decide/request',
    (real: typeof request): Partial<typeof request> => ({
      decideRequest(order, site, ...rest) {
        const term = site.record.term - (order.command === 'promote' ? 0.5 : 0);
        return real.decideRequest(order, { ...site, record: { ...site.record, term } }, ...rest);
      },
    }),
    'both sites accept writes, although neither was forced',
  ],
  [
    'ignores a site that refuses its password',
    'programs/bridge/decide/routine',
    (real: typeof routine): Partial<typeof routine> => ({
      decideRoutine: (site, peer, input) => real.decideRoutine(site, peer, { ...input, claim: undefined }),
    }),
    'both sites reach each other, and accept writes',
  ],
  [
    'leaves a source writable after a forced cutover',
    'programs/mover/decide/sync-plan',
    (real: typeof syncPlan): Partial<typeof syncPlan> => ({
      planSync: (observed) => real.planSync({ ...observed, isOrigin: false }),
    }),
    'the mover reaches the source, and both sides accept writes',
  ],
  [
    'always advises --discard',
    'programs/mover/decide/advice',
    () => ({ describeForeignData: ({ side }: { side: string }) => `Run 'cdkrs cutover --discard ${side}'.` }),
    'destroyed without a dump',
  ],
  [
    'reports no problem of a migration',
    'cli/status/transfer',
    () => ({ transferFindings: () => [] }),
    'healthy|advice',
  ],
];

afterEach(() => {
  for (const [, module] of SABOTAGES) vi.doUnmock(`${SOURCE}/${module}.js`);
  vi.resetModules();
});

test.each(SABOTAGES)('the model fails if the code %s', { tags: 'slow' }, async (_, module, replace, violation) => {
  vi.resetModules();
  vi.doMock(`${SOURCE}/${module}.js`, async (importOriginal) => {
    const real = await importOriginal<object>();
    return { ...real, ...replace(real as never) };
  });
  expect((await simulate(SEQUENCES)).violation).toMatch(new RegExp(violation));
});
