// ENGINES=/path/to/redis-server:/path/to/valkey-server node bench/run.ts bench/engines
// Runs the engine contract, every write command, and a failover and a full sync for each profile, on each server in ENGINES.
// Updates the record and the tables in docs/redis-or-valkey.md and docs/guarantees.md, also after a failure. A result replaces
// that of the same release line, and the others are kept.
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

export function main(): number {
  const names = PROGRAMS.filter(({ path }) => path.includes('/')).map(({ name }) => name);
  if (names.length === 0) throw new Error('ENGINES is empty. Set it to the paths of the servers, separated by colons.');
  const { tests, status } = runTests(names);
  const earlier = Object.entries(JSON.parse(read(RECORD)) as EngineResults);
  const results = Object.fromEntries(earlier.filter(([name]) => !names.map(lineOf).includes(lineOf(name))));
  for (const name of names) results[name] = resultOf(tests.filter((test) => test.ancestorTitles.join().includes(name)));
  writeFileSync(join(root, RECORD), `${JSON.stringify(results, undefined, 2)}\n`);
  writeFileSync(join(root, PAGE), withEngineTable(read(PAGE), results));
  writeFileSync(join(root, BUGS_PAGE), withBugTable(read(BUGS_PAGE), results));
  return status ?? 1;
}

function lineOf(name: string): string {
  return name.replace(/\.\d+$/, '');
}

function runTests(names: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'engines-'));
  const report = join(folder, 'report.json');
  const files = ['contract', 'every-write', 'failover', 'full-sync'].map((file) => `engines/${file}`);
  const selection = ['--mode=long', ...files, '-t', names.map((name) => `${RegExp.escape(name)}\\b`).join('|')];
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
  const result: EngineResult = { date: new Date().toISOString().slice(0, 10), bugs };
  // The report lists the tests of other tiers as skipped.
  for (const { title, status } of tests.filter((test) => test.status !== 'skipped')) {
    const column = COLUMNS.find((profile) => title.startsWith(`${profile} `)) ?? 'contract';
    if (result[column] !== 'failed') result[column] = status === 'passed' ? 'passed' : 'failed';
  }
  return result;
}
