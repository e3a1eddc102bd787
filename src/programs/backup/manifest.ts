/** `2026-12-22T03-00-00Z`: as a store sorts it, and without what some of them refuse. */
export function nameAt(time: Date): string {
  return time
    .toISOString()
    .replace(/\.\d+Z$/, 'Z')
    .replaceAll(':', '-');
}

const NAME = /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ$/;

export const dumpOf = (name: string) => `${name}.rdb`;
export const manifestOf = (name: string) => `${name}.json`;
/** What came of the test of a restore. */
export const testOf = (name: string) => `${name}.test.json`;

/** Of all files those that belong to backups, by name, the newest first. */
export function backupsIn(files: readonly { readonly name: string }[]): { name: string; isComplete: boolean }[] {
  const names = new Set(files.map(({ name }) => name));
  const found = new Set([...names].map((name) => name.replace(/\.(rdb|json)$/, '')).filter((name) => NAME.test(name)));
  return [...found]
    .sort()
    .reverse()
    .map((name) => ({ name, isComplete: names.has(dumpOf(name)) && names.has(manifestOf(name)) }));
}
