import { afterEach, expect, test, vi } from 'vitest';
import type { Backup, IncarnationBackups } from '../../../src/contract/backups/catalog.js';
import type * as store from '../../../src/programs/backup/store.js';

const SOURCE = '../../../src';

/** Runs the histories with seeds from 1, and stops at the first one with a violation. */
async function simulate(histories: number) {
  const { History } = await import('./history.js');
  const totals = { backups: 0, deletions: 0, collapses: 0, crashes: 0, restores: 0, queries: 0 };
  for (let seed = 1; seed <= histories; seed++) {
    const history = new History(seed);
    await history.run();
    const { violations, backups, deletions, collapses } = history.ledger;
    if (violations.length > 0) return { totals, violation: `seed ${seed}: ${violations[0]}` };
    const counts = { ...history.counts, backups: backups.length, deletions, collapses };
    for (const name of Object.keys(totals) as (keyof typeof totals)[]) totals[name] += counts[name];
  }
  return { totals, violation: undefined };
}

async function expectSafety(histories: number): Promise<void> {
  const { totals, violation } = await simulate(histories);
  console.log(`${histories} histories: ${JSON.stringify(totals)}`);
  expect(violation).toBeUndefined();
  // A model in which nothing is deleted or restored would prove nothing.
  for (const total of Object.values(totals)) expect(total).toBeGreaterThan(histories / 10);
}

test('no good backup is deleted, and no foreign data is restored, in 300 histories', () => expectSafety(300));

test('seed 3553: a tested backup survives a test that runs at the same time as two pruning Jobs', async () => {
  const { History } = await import('./history.js');
  const history = new History(3553);
  await history.run();
  expect(history.ledger.violations).toEqual([]);
});

test(
  'no good backup is deleted, and no foreign data is restored, in 10,000 histories',
  { tags: 'long', timeout: 1_800_000 },
  () => expectSafety(10_000),
);

const SABOTAGES: readonly [what: string, module: string, replace: (real: never) => object, violation: string][] = [
  ['ignores collapses', 'contract/backups/catalog', () => ({ protectedCollapses: () => [] }), 'before a collapse'],
  [
    'orders backups by the clock',
    'contract/backups/catalog',
    () => ({ newestFirst: (a: Backup, b: Backup) => b.name.localeCompare(a.name) }),
    'was deleted|outdated backup',
  ],
  [
    'ignores restore tests',
    'programs/backup/store',
    (real: typeof store): Partial<typeof store> => ({
      readIncarnation: async (root, owner) => {
        const found = await real.readIncarnation(root, owner);
        return { ...found, backups: found.backups.map((backup) => ({ ...backup, tested: undefined })) };
      },
    }),
    'the last tested backup was deleted',
  ],
  [
    'chooses the incarnation with the newest backup',
    'contract/backups/selection',
    () => ({
      chooseIncarnation: (all: IncarnationBackups[]) => {
        const newest = ({ backups }: IncarnationBackups) => backups[0]?.time ?? '';
        if (all.length === 0) throw new Error('no valid backup');
        return all.toSorted((a, b) => newest(b).localeCompare(newest(a)))[0];
      },
    }),
    'restored the data of site|chosen silently',
  ],
];

afterEach(() => {
  for (const [, module] of SABOTAGES) vi.doUnmock(`${SOURCE}/${module}.js`);
  vi.resetModules();
});

test.each(SABOTAGES)('the model fails if the code %s', { timeout: 120_000 }, async (_, module, replace, violation) => {
  vi.resetModules();
  vi.doMock(`${SOURCE}/${module}.js`, async (importOriginal) => {
    const real = await importOriginal<object>();
    return { ...real, ...replace(real as never) };
  });
  expect((await simulate(500)).violation).toMatch(new RegExp(violation));
});
