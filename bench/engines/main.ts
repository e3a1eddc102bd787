// ENGINES=/path/to/redis-server:/path/to/valkey-server node bench/run.ts bench/engines [writes] [faults]
// Runs the engine contract, every write command, and a failover and a full sync for each profile, on each server in ENGINES.
// Updates the record and the tables in docs/redis-or-valkey.md and docs/guarantees.md, also after a failure. A result replaces
// that of the same release line, and the others are kept. `writes` or `faults` repeats only those columns. Only `faults` needs an idle CPU.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PROGRAMS } from '../../test/integration/mover/support/plain-server.js';
import { read, root } from '../../test/repository/docs/support/pages.js';
import {
  BUGS_PAGE,
  COLUMNS,
  type EngineResult,
  type EngineResults,
  PAGE,
  RECORD,
  withBugTable,
  withEngineTable,
} from './table.js';

/** One test in Vitest's JSON report. */
interface ReportedTest {
  readonly ancestorTitles: readonly string[];
  readonly title: string;
  readonly status: string;
  readonly meta: Pick<EngineResult, 'bugs'>;
}

const FILES: Readonly<Record<string, readonly string[]>> = {
  writes: ['every-write'],
  faults: ['contract', 'failover', 'full-sync'],
};

export function main(args: readonly string[]): number {
  const unknown = args.find((arg) => !Object.hasOwn(FILES, arg));
  if (unknown !== undefined) throw new Error(`Unknown argument '${unknown}'. Use writes or faults.`);
  const files = (args.length > 0 ? args : Object.keys(FILES)).flatMap((part) => FILES[part] ?? []);
  const names = PROGRAMS.filter(({ path }) => path.includes('/')).map(({ name }) => name);
  if (names.length === 0) throw new Error('ENGINES is empty. Set it to the paths of the servers, separated by colons.');
  const { tests, status } = runTests(names, files);
  const earlier: EngineResults = JSON.parse(read(RECORD));
  const others = Object.entries(earlier).filter(([name]) => !names.map(lineOf).includes(lineOf(name)));
  const results = Object.fromEntries(others);
  for (const name of names) {
    const own = tests.filter((test) => test.ancestorTitles.join().includes(name));
    results[name] = { ...earlier[name], ...resultOf(own) };
  }
  writeFileSync(join(root, RECORD), `${JSON.stringify(results, undefined, 2)}\n`);
  writeFileSync(join(root, PAGE), withEngineTable(read(PAGE), results));
  writeFileSync(join(root, BUGS_PAGE), withBugTable(read(BUGS_PAGE), results));
  return status ?? 1;
}

function lineOf(name: string): string {
  return name.replace(/\.\d+$/, '');
}

function runTests(names: readonly string[], files: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'engines-'));
  const report = join(folder, 'report.json');
  const paths = files.map((file) => `engines/${file}`);
  const selection = ['--mode=long', ...paths, '-t', names.map((name) => `${RegExp.escape(name)}\\b`).join('|')];
  const output = ['--reporter=verbose', '--reporter=json', `--outputFile.json=${report}`];
  try {
    const { status } = spawnSync('npx', ['vitest', 'run', ...selection, ...output], { cwd: root, stdio: 'inherit' });
    const reported: { assertionResults: ReportedTest[] }[] = JSON.parse(readFileSync(report, 'utf8')).testResults;
    return { status, tests: reported.flatMap(({ assertionResults }) => assertionResults) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function resultOf(tests: readonly ReportedTest[]): EngineResult {
  const bugs = tests.flatMap(({ meta }) => meta.bugs ?? []);
  const result: EngineResult = { date: new Date().toISOString().slice(0, 10) };
  // The report lists the tests of other tiers as skipped.
  for (const { title, status } of tests.filter((test) => test.status !== 'skipped')) {
    const column = COLUMNS.find((profile) => title.startsWith(`${profile} `)) ?? 'contract';
    if (result[column] !== 'failed') result[column] = status === 'passed' ? 'passed' : 'failed';
  }
  return result.writes ? { ...result, bugs } : result;
}
