/** Whether this is `npm run test:long`, which includes the tests tagged `long` and all simulation seeds. */
export const isLong = process.env.LONG === 'yes';

/** Returns the Vitest tag `long`. Tests with this tag are skipped unless `isWanted` is true. */
export function longTag(isWanted: boolean) {
  return { name: 'long', description: 'Runs at night and before a release.', ...(!isWanted && { skip: true }) };
}

/** The Vitest tag `slow`. Tests with this tag run in CI and in long runs, but not in a developer's `npm test`. */
export const slowTag = {
  name: 'slow',
  description: 'Runs in CI.',
  ...(!isLong && process.env.CI !== 'true' && { skip: true }),
};

/** Scales a number of test cases: all of them in a long run, and a fifth otherwise. */
export function share(count: number): number {
  return isLong ? count : Math.ceil(count / 5);
}
