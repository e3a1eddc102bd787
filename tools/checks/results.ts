// Judges and records the results of the checks.
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { ReadmePromise } from './promises.ts';

type Outcome = 'passed' | 'failed' | 'skipped';
type Counts = Readonly<Record<Outcome, number>>;

export interface TestResult {
  readonly file: string;
  readonly name: string;
  readonly outcome: Outcome;
  readonly messages: readonly string[];
}

/** The fields that the checks read from a JSON report of Vitest. */
interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly message: string;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly failureMessages: readonly string[] | null;
    }[];
  }[];
}

interface PartRun {
  /** The tests of all steps, or undefined if no step runs Vitest. */
  readonly tests?: readonly TestResult[];
  /** A sentence for each step that failed. */
  readonly errors: readonly string[];
  /** The promises whose tests must have passed. */
  readonly promises?: readonly ReadmePromise[];
}

interface TestedCode {
  readonly commit: string;
  /** The hash of the folder `src`, which commits of records and docs do not change. */
  readonly src: string;
}

interface RunDetails extends TestedCode {
  readonly part: string;
  readonly date: string;
  readonly seconds: number;
  /** The load average of the last 15 minutes. */
  readonly load: number;
  /** The factors by which the tests relaxed their limits, by the name of their variable. */
  readonly slack?: Readonly<Record<string, string>>;
}

/** The fields of a line in `RECORDS` that the status of a part depends on. */
type RecordedRun = TestedCode & Pick<RunDetails, 'part'> & Pick<Counts, 'failed' | 'skipped'>;

/** The results of the release's checks, one line for each run of a part. Failed runs stay in it. */
export const RECORDS = 'bench/records/checks.jsonl';

/** Returns the tests in a JSON report of Vitest, each with its file, name, outcome and failure messages. */
export function testsIn(report: VitestReport, root = process.cwd()): TestResult[] {
  return report.testResults.flatMap(({ name: path, status, message, assertionResults }) => {
    const file = relative(root, path);
    const tests = assertionResults.map(
      ({ fullName, status, failureMessages }): TestResult => ({
        file,
        name: fullName,
        // Every other status (skipped, pending, todo or disabled) means that the test did not run.
        outcome: status === 'passed' || status === 'failed' ? status : 'skipped',
        messages: failureMessages ?? [],
      }),
    );
    // If a file fails to load or its setup fails, none of its tests is marked as failed.
    const isUnexplained = status === 'failed' && !tests.some(({ outcome }) => outcome === 'failed');
    return isUnexplained ? [...tests, failure(file, 'the whole file', message)] : tests;
  });
}

/** Returns a part's tests, with one more failure for each problem that no test has reported. */
export function judge(part: string, { tests: reported, errors, promises = [] }: PartRun): TestResult[] {
  const passed = (reported ?? []).filter(({ outcome }) => outcome === 'passed');
  const passedLater = ({ file, name }: TestResult) => passed.some((test) => test.file === file && test.name === name);
  const tests = (reported ?? []).filter((test) => test.outcome !== 'skipped' || !passedLater(test));
  if (tests.some(({ outcome }) => outcome === 'failed')) return tests;
  const unproven = promises.filter(
    ({ file, name }) => !passed.some((one) => one.file === file && one.name.includes(name)),
  );
  const problems =
    errors.length > 0
      ? errors
      : [
          ...(reported && passed.length === 0 ? ['No test ran.'] : []),
          ...unproven.map(
            ({ promise, file }) => `The test of a promise in the README did not run: ${promise}, in ${file}.`,
          ),
        ];
  return [...tests, ...problems.map((problem) => failure(part, problem))];
}

export function countsOf(tests: readonly TestResult[]): Counts {
  const count = (outcome: Outcome) => tests.filter((test) => test.outcome === outcome).length;
  return { passed: count('passed'), failed: count('failed'), skipped: count('skipped') };
}

/** Returns the line that CI systems read: `N passed, N failed, N skipped`. */
export function totalsOf({ passed, failed, skipped }: Counts): string {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`;
}

/** Returns one line for each test with this outcome, followed by the start of its failure messages. */
export function linesOf(tests: readonly TestResult[], outcome: Outcome): string[] {
  return tests
    .filter((test) => test.outcome === outcome)
    .flatMap(({ file, name, messages }) => [
      `${outcome}: ${name} (${file})`,
      ...messages.map((text) => text.slice(0, 500)),
    ]);
}

/** Identifies the code under test. */
export function testedCode(): TestedCode {
  const git = (...args: string[]) => execFileSync('git', args, { encoding: 'utf8' }).trim();
  const suffix = (...paths: string[]) => (git('status', '--porcelain', '--', ...paths) === '' ? '' : '-dirty');
  return {
    commit: git('rev-parse', '--short=8', 'HEAD') + suffix('.', ':!bench/records'),
    src: git('rev-parse', '--short=8', 'HEAD:src') + suffix('src'),
  };
}

export function record(fields: RunDetails, tests: readonly TestResult[]): void {
  const failures = tests.filter(({ outcome }) => outcome === 'failed').map(({ file, name }) => `${file}: ${name}`);
  appendFileSync(RECORDS, `${JSON.stringify({ ...fields, ...countsOf(tests), failures })}\n`);
}

export function readRecords(): RecordedRun[] {
  const lines = existsSync(RECORDS) ? (readFileSync(RECORDS, 'utf8').match(/.+/g) ?? []) : [];
  return lines.map((line) => JSON.parse(line));
}

/** Describes the last recorded run of a part, and whether it tested the current `src`. */
export function statusOf(part: string, records: readonly RecordedRun[], src: string): string {
  const runs = records.filter((run) => run.part === part);
  const last = runs.at(-1);
  if (!last) return 'no record';
  const isCurrent = last.src === src && !src.endsWith('-dirty');
  const earlier = runs.slice(0, -1).filter((run) => run.src === last.src && run.failed > 0).length;
  return [
    `${last.failed > 0 ? 'FAILED' : 'passed'} at ${last.commit}`,
    ...(last.skipped > 0 ? [`${last.skipped} skipped`] : []),
    ...(isCurrent ? [] : ['with other code in src']),
    ...(earlier > 0 ? [`earlier failed runs: ${earlier}`] : []),
  ].join(', ');
}

function failure(file: string, name: string, ...messages: string[]): TestResult {
  return { file, name, outcome: 'failed', messages };
}
