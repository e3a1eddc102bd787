import { type EngineKind, OLDEST_DURABLE_VERSION } from '../../src/contract/engine/engine.js';
import { isAtLeast } from '../../src/contract/versions/version.js';
import { type BugName, KNOWN_BUGS, type KnownBug } from '../../test/integration/engines/writes/known-bugs.js';

export const RECORD = 'bench/records/engines.json';
export const PAGE = 'docs/redis-or-valkey.md';
export const BUGS_PAGE = 'docs/guarantees.md';
export const COLUMNS = ['contract', 'writes', 'cache', 'async', 'durable'] as const;

/** The results of one engine version. A column without a value was not run. */
export type EngineResult = { readonly date: string; readonly bugs?: readonly BugName[] } & Partial<
  Record<(typeof COLUMNS)[number], 'passed' | 'failed'>
>;
/** The results by engine and version, such as `redis 7.2.11`. */
export type EngineResults = Record<string, EngineResult>;

const TITLES: Readonly<Record<string, string>> = { contract: 'Contract', writes: 'Writes' };
const RELEASE_LINES: readonly (readonly [EngineKind, string, string[]])[] = [
  ['redis', 'Redis', ['7.2', '7.4', '8.0', '8.2', '8.4', '8.6', '8.8', '8.10', '8.12']],
  ['valkey', 'Valkey', ['8.0', '8.1', '9.0', '9.1', '9.2']],
];

/** Returns the page with a table that has a row for each tested version, and for each release line without one. */
export function withEngineTable(page: string, results: EngineResults): string {
  const rows = RELEASE_LINES.flatMap(([kind, title, lines]) =>
    lines.flatMap((line) => {
      const tested = Object.keys(results).filter((name) => name.startsWith(`${kind} ${line}.`));
      const isRefused = (column: string) => column === 'durable' && !isAtLeast(line, OLDEST_DURABLE_VERSION[kind]);
      return (tested.length > 0 ? tested : [`${kind} ${line}`]).map((name) => [
        name.replace(kind, title),
        ...COLUMNS.map((column) => (isRefused(column) ? '**refused**' : (results[name]?.[column] ?? 'not run'))),
        results[name]?.date ?? '',
      ]);
    }),
  );
  const header = ['Version', ...COLUMNS.map((column) => TITLES[column] ?? `\`${column}\``), 'Date'];
  return withTable(page, header, rows);
}

/** Returns the page with a table of the known bugs, and of the release lines in which the test has found each. */
export function withBugTable(page: string, results: EngineResults): string {
  const rows = Object.entries<KnownBug>(KNOWN_BUGS).map(([bug, { change, effect, denied, isPartlyDenied }]) => {
    const hasBug = (prefix: string) =>
      Object.entries(results).some(([name, { bugs }]) => name.startsWith(prefix) && bugs?.includes(bug as BugName));
    const found = RELEASE_LINES.flatMap(([kind, title, lines]) => {
      const affected = lines.filter((line) => hasBug(`${kind} ${line}.`));
      return affected.length > 0 ? `${title} ${affected.join(', ')}` : [];
    });
    const prevented = denied ? `[${isPartlyDenied ? 'partly' : 'yes'}](#denied-commands)` : 'no';
    return [change, effect, found.join('; ') || 'no recorded run', prevented];
  });
  return withTable(page, ['Change', 'Effect after a failover or a restart', 'Found in', 'Prevented'], rows);
}

function withTable(page: string, header: readonly string[], rows: readonly (readonly string[])[]): string {
  const table = [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');
  return page.replace(/(?<=<!-- engines -->\n).*?(?=<!-- end -->)/s, () => table);
}
