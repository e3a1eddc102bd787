/** What is known of a backup. It is written last: a dump without one is none. */
export interface Manifest {
  readonly version: 1;
  readonly topology: string;
  /** When the dump was begun, in UTC. */
  readonly time: string;
  /** What wrote it: `Redis 8.2.10`. */
  readonly engine: string;
  readonly keys: number;
  readonly bytes: number;
  /** Of the dump, in hexadecimal digits. */
  readonly sha256: string;
  /** Its place in the history of the master's writes. */
  readonly history: string;
  readonly offset: number;
}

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
