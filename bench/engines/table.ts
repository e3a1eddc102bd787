import { type EngineKind, OLDEST_DURABLE_VERSION } from '../../src/contract/engine/engine.js';
import { isAtLeast } from '../../src/contract/versions/version.js';

export const RECORD = 'bench/records/engines.json';
export const PAGE = 'docs/redis-or-valkey.md';
export const COLUMNS = ['contract', 'cache', 'async', 'durable'] as const;

/** The results of one engine version. A column without a value was not run. */
export type EngineResult = { readonly date: string } & Partial<Record<(typeof COLUMNS)[number], 'passed' | 'failed'>>;
/** The results by engine and version, such as `redis 7.2.11`. */
export type EngineResults = Record<string, EngineResult>;

const RELEASE_LINES: readonly (readonly [EngineKind, string, string[]])[] = [
  ['redis', 'Redis', ['7.2', '7.4', '8.0', '8.2', '8.4', '8.6', '8.8', '8.10']],
  ['valkey', 'Valkey', ['8.0', '8.1', '9.0', '9.1']],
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
  const header = [
    'Version',
    ...COLUMNS.map((column) => (column === 'contract' ? 'Contract' : `\`${column}\``)),
    'Date',
  ];
  const table = [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');
  return page.replace(/(?<=<!-- engines -->\n).*?(?=<!-- end -->)/s, table);
}
