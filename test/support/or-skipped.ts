import { it } from 'vitest';

/** Returns the cases of a test. Without any, it counts a skip, because Vitest would drop the test silently. */
export function orSkipped<Case>(cases: readonly Case[], needs: string): readonly Case[] {
  if (cases.length === 0) it.skip(`needs ${needs}`, () => undefined);
  return cases;
}
