/** Whether this is `npm run test:long`, which runs every tier, with all simulation seeds. */
export const isLong = process.env.LONG === 'yes';

/** Scales a number of test cases: all of them in a long run, and a tenth otherwise. */
export function share(count: number): number {
  return isLong ? count : Math.ceil(count / 10);
}
