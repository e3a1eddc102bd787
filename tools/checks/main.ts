// `npm run check`: runs the checks that parts.ts defines. It needs no installed npm package.
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { PARTS, type Part, partsNamed, type Step, slackFor } from './parts.ts';
import { install, type Need } from './programs.ts';
import { PROMISES } from './promises.ts';
import {
  countsOf,
  judge,
  linesOf,
  RECORDS,
  readRecords,
  record,
  statusOf,
  type TestResult,
  testedCode,
  testsIn,
  totalsOf,
} from './results.ts';

const USAGE = `Usage: npm run check -- [OPTION…] [GROUP or PART…] [-- VITEST_OPTION…]

The groups are change (the default), pull-request and release.

  --list             List the parts, with their last recorded results. With --json, print only their names.
  --install          Only install the programs that the parts need.
  --cluster CLUSTER  The cluster, whose nodes the tests crash: 'kind' creates one for each part, and 'current' uses
                     kubectl's context. Any other value is your script, which starts a cluster, runs its arguments,
                     and exits with their status.
  --record           Append each result to ${RECORDS}. This is the default if a part is only in the release.
  --results FOLDER   The folder for reports and logs. The default is a temporary folder.`;

const OPTIONS = {
  help: { type: 'boolean', short: 'h' },
  list: { type: 'boolean' },
  json: { type: 'boolean' },
  install: { type: 'boolean' },
  cluster: { type: 'string' },
  record: { type: 'boolean' },
  results: { type: 'string' },
} as const;

interface RunOptions {
  /** The value of `--cluster`. */
  readonly cluster?: string;
  /** The options for Vitest. */
  readonly filters: readonly string[];
  /** The folder for reports and logs. */
  readonly results: string;
  readonly isRecorded: boolean;
}

interface PartResult {
  readonly tests: readonly TestResult[];
  /** The part's line in the summary. */
  readonly line: string;
}

const CLUSTER_SCRIPTS: Record<string, string[]> = { kind: ['test/e2e/kind/with-cluster.sh'], current: [] };
/** The variables that select tests or change their inputs. The slack factors are part of the record instead. */
const CHANGES_TESTS = /^(FAULT_(?!SLACK$)\w+|BUSY_THREADS|MANIFESTS|\w+_SEEDS|SCHEDULES|SEED|UPGRADE_FROM)$/;
/** The exit status of `timeout` if the command has not finished in time. */
const TIMED_OUT = 124;

const isRoot = process.getuid?.() === 0;
let running: ChildProcess | undefined;
let isInterrupted = false;

process.chdir(join(import.meta.dirname, '../..'));
try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 2;
}

async function main(args: readonly string[]): Promise<number> {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const { values, positionals } = parseArgs({ args: args.slice(0, end), options: OPTIONS, allowPositionals: true });
  const names = positionals.length > 0 ? positionals : ['change'];
  const selected = partsNamed(names);
  if (values.help || values.list) {
    console.log(
      values.help ? USAGE : values.json ? JSON.stringify(selected.map(({ name }) => name)) : listOf(selected),
    );
    return 0;
  }

  const { cluster } = values;
  if (cluster && !Object.hasOwn(CLUSTER_SCRIPTS, cluster) && !existsSync(cluster)) {
    throw new Error(`There is no script '${cluster}'. Set --cluster to kind, current, or the path of your script.`);
  }
  const results = resolve(values.results ?? mkdtempSync(join(tmpdir(), 'checks-')));
  mkdirSync(results, { recursive: true });
  const leftOut = selected.filter((part) => part.onCluster && !cluster);
  if (values.install) {
    const wanted = selected.filter((part) => !leftOut.includes(part) || names.includes(part.name));
    const needs = wanted.flatMap((part) => needsOf(part, cluster));
    install(needs, results, selected.some(isForRelease));
    return 0;
  }

  // Only a pull request may pass without a cluster, because its workflow runs the remaining parts.
  const required = leftOut.find(({ name, group }) => group === 'release' || names.includes(name));
  if (required) throw new Error(`The part ${required.name} needs a cluster. Add '--cluster kind', or see --help.`);

  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, interrupt);
  const filters = args.slice(end + 1);
  // A filtered run proves nothing about the whole part.
  const isRecorded = filters.length === 0 && (values.record || selected.some(isForRelease)) && hasStandardInputs();
  const runs: PartResult[] = [];
  for (const part of selected.filter((one) => !leftOut.includes(one))) {
    if (isInterrupted) break;
    runs.push(await runPart(part, { cluster, filters, results, isRecorded }));
  }
  return summarize(runs, leftOut, results);
}

/** Whether no variable changes the tests. Otherwise, it prints that variable. */
function hasStandardInputs(): boolean {
  const variable = Object.keys(process.env).find((name) => CHANGES_TESTS.test(name));
  if (variable) console.log(`This run is not recorded, because ${variable} is set.`);
  return variable === undefined;
}

function isForRelease({ group }: Part): boolean {
  return group === 'release';
}

function interrupt(): void {
  isInterrupted = true;
  running?.kill('SIGTERM');
}

function listOf(parts: readonly Part[]): string {
  const [records, { src }] = [readRecords(), testedCode()];
  const width = Math.max(...PARTS.map(({ name }) => name.length));
  const line = ({ name, minutes, about }: Part) =>
    `${name.padEnd(width)} ${String(minutes).padStart(3)} min  ${about} [${statusOf(name, records, src)}]`;
  return parts.map(line).join('\n');
}

function needsOf({ needs = [], onCluster }: Part, cluster: string | undefined): readonly Need[] {
  return onCluster && cluster === 'kind' ? [...needs, 'kind'] : needs;
}

async function runPart(part: Part, options: RunOptions): Promise<PartResult> {
  console.log(`=== ${part.name}: ${part.about}`);
  const [began, code] = [Date.now(), testedCode()];
  const folder = mkdtempSync(join(options.results, `${part.name}-`));
  const errors: string[] = [];
  // A filter selects tests, so a part without any must not pass.
  let reported: TestResult[] | undefined = options.filters.length > 0 ? [] : undefined;
  let slack: Record<string, string> | undefined;
  try {
    const programs = install(needsOf(part, options.cluster), folder, options.isRecorded || isForRelease(part));
    slack = slackOf(part);
    const env = { ...programs, ...slack, ...part.env, RESULTS: folder, FAILED_LOGS: join(folder, 'logs') };
    for (const [index, step] of part.steps.entries()) {
      if (isInterrupted || !applies(step, options.filters)) continue;
      const report = join(folder, `vitest-${index + 1}.json`);
      const status = await execute(commandOf(part, step, report, env, options), env);
      if (step.root && !isRoot) returnFiles(folder);
      if (status !== 0) errors.push(`'${step.command.join(' ')}' ${status === TIMED_OUT ? 'timed out' : 'failed'}.`);
      if (step.isVitest) reported = [...(reported ?? []), ...testsAt(report)];
    }
    rmSync(programs.CHECK_BIN, { recursive: true });
  } catch (error) {
    errors.push((error as Error).message);
  }
  if (isInterrupted) errors.push('The run was interrupted.');

  const mustProve = part.provesPromises && options.filters.length === 0;
  const promises = mustProve ? PROMISES : [];
  const tests = judge(part.name, { tests: reported, errors, promises });
  const seconds = Math.round((Date.now() - began) / 1000);
  if (options.isRecorded) {
    const [date, load] = [new Date(began).toISOString().slice(0, 10), Math.round(loadavg()[2] ?? 0)];
    record({ part: part.name, ...code, date, seconds, load, slack }, tests);
  }
  const counts = countsOf(tests);
  const line = `--- ${part.name}: ${counts.failed > 0 ? 'FAILED' : 'passed'} in ${seconds} s (${totalsOf(counts)})`;
  console.log(line);
  return { tests, line };
}

function applies({ root, isVitest }: Step, filters: readonly string[]): boolean {
  if (filters.length > 0 && (!isVitest || root === 'only-for-other-users')) return false;
  return root !== 'only-for-other-users' || !isRoot;
}

/** Returns the factors for the limits of the end-to-end tests, in which the caller's variables take precedence. */
function slackOf({ onCluster, needs = [] }: Part): Record<string, string> | undefined {
  if (!onCluster && !needs.includes('machine-packages')) return undefined;
  const isSlowMachine = spawnSync('node', ['bench/run.ts', 'bench/idle/speed']).status === 0;
  const defaults = Object.entries(slackFor(isSlowMachine));
  return Object.fromEntries(defaults.map(([name, factor]) => [name, process.env[name] ?? factor]));
}

function commandOf(
  part: Part,
  step: Step,
  report: string,
  env: NodeJS.ProcessEnv,
  { cluster, filters }: RunOptions,
): string[] {
  // The cluster tests take minutes each, so their progress is shown.
  const reporter = part.onCluster ? 'default' : './test/support/brief-reporter.ts';
  const reporting = [...filters, `--reporter=${reporter}`, '--reporter=json', `--outputFile.json=${report}`];
  return [
    ...(part.onCluster && cluster ? (CLUSTER_SCRIPTS[cluster] ?? [resolve(cluster)]) : []),
    ...(step.root && !isRoot
      ? ['sudo', '--preserve-env', '--set-home', 'env', `PATH=${env.PATH}:/usr/sbin:/sbin`]
      : []),
    ...['timeout', '--kill-after=30', `${3 * part.minutes}m`],
    ...step.command,
    ...(step.isVitest ? reporting : []),
  ];
}

async function execute([program = '', ...args]: readonly string[], env: NodeJS.ProcessEnv): Promise<number | null> {
  running = spawn(program, args, { env, stdio: ['ignore', 'inherit', 'inherit'] });
  const [status] = await once(running, 'exit');
  return status;
}

/** Gives the files that a step has created as root to the user, so that later steps can overwrite them. */
function returnFiles(folder: string): void {
  const owner = `${process.getuid?.()}:${process.getgid?.()}`;
  spawnSync('sudo', ['chown', '--recursive', '--no-dereference', '--from=0', owner, '.', folder], { stdio: 'inherit' });
}

function testsAt(report: string): TestResult[] {
  return existsSync(report) ? testsIn(JSON.parse(readFileSync(report, 'utf8'))) : [];
}

/** Prints the failures last, because CI often keeps only the end of a long log. Returns the exit status. */
function summarize(runs: readonly PartResult[], leftOut: readonly Part[], results: string): number {
  const tests = runs.flatMap((run) => run.tests);
  const counts = countsOf(tests);
  const lines = [
    '=== summary',
    ...linesOf(tests, 'skipped'),
    ...linesOf(tests, 'failed'),
    ...runs.map(({ line }) => line),
    ...leftOut.map(({ name }) => `--- ${name}: left out, because it needs --cluster`),
    `Reports and logs: ${results}`,
    totalsOf(counts),
  ];
  console.log(lines.join('\n'));
  return Number(counts.failed > 0);
}
