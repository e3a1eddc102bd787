// `npm run check`: runs the checks that parts.mjs defines. It needs no installed npm package.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { PARTS, partsNamed, slackFor } from './parts.mjs';
import { install } from './programs.mjs';
import { PROMISES } from './promises.mjs';
import {
  countsOf,
  judge,
  linesOf,
  RECORDS,
  readRecords,
  record,
  statusOf,
  testedCode,
  testsIn,
  totalsOf,
} from './results.mjs';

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
};

const CLUSTER_SCRIPTS = { kind: ['test/e2e/kind/with-cluster.sh'], current: [] };
/** The variables that select tests or change their inputs. The slack factors are part of the record instead. */
const CHANGES_TESTS = /^(FAULT_(?!SLACK$)\w+|BUSY_THREADS|MANIFESTS|\w+_SEEDS|SCHEDULES|SEED|UPGRADE_FROM)$/;
/** The exit status of `timeout` if the command has not finished in time. */
const TIMED_OUT = 124;

const isRoot = process.getuid() === 0;
let running;
let isInterrupted = false;

process.chdir(join(import.meta.dirname, '../..'));
try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  console.error(error.message);
  process.exitCode = 2;
}

async function main(args) {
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
  const runs = [];
  for (const part of selected.filter((one) => !leftOut.includes(one))) {
    if (isInterrupted) break;
    runs.push(await runPart(part, { cluster, filters, results, isRecorded }));
  }
  return summarize(runs, leftOut, results);
}

/** Whether no variable changes the tests. Otherwise, it prints that variable. */
function hasStandardInputs() {
  const variable = Object.keys(process.env).find((name) => CHANGES_TESTS.test(name));
  if (variable) console.log(`This run is not recorded, because ${variable} is set.`);
  return variable === undefined;
}

function isForRelease({ group }) {
  return group === 'release';
}

function interrupt() {
  isInterrupted = true;
  running?.kill('SIGTERM');
}

function listOf(parts) {
  const [records, { src }] = [readRecords(), testedCode()];
  const width = Math.max(...PARTS.map(({ name }) => name.length));
  const line = ({ name, minutes, about }) =>
    `${name.padEnd(width)} ${String(minutes).padStart(3)} min  ${about} [${statusOf(name, records, src)}]`;
  return parts.map(line).join('\n');
}

function needsOf({ needs = [], onCluster }, cluster) {
  return onCluster && cluster === 'kind' ? [...needs, 'kind'] : needs;
}

async function runPart(part, options) {
  console.log(`=== ${part.name}: ${part.about}`);
  const [began, code] = [Date.now(), testedCode()];
  const folder = mkdtempSync(join(options.results, `${part.name}-`));
  const errors = [];
  // A filter selects tests, so a part without any must not pass.
  let reported = options.filters.length > 0 ? [] : undefined;
  let slack;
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
    errors.push(error.message);
  }
  if (isInterrupted) errors.push('The run was interrupted.');

  const mustProve = part.provesPromises && options.filters.length === 0;
  const promises = mustProve ? PROMISES : [];
  const tests = judge(part.name, { tests: reported, errors, promises });
  const seconds = Math.round((Date.now() - began) / 1000);
  if (options.isRecorded) {
    const [date, load] = [new Date(began).toISOString().slice(0, 10), Math.round(loadavg()[2])];
    record({ part: part.name, ...code, date, seconds, load, slack }, tests);
  }
  const counts = countsOf(tests);
  const line = `--- ${part.name}: ${counts.failed > 0 ? 'FAILED' : 'passed'} in ${seconds} s (${totalsOf(counts)})`;
  console.log(line);
  return { tests, line };
}

function applies({ root, isVitest }, filters) {
  if (filters.length > 0 && (!isVitest || root === 'only-for-other-users')) return false;
  return root !== 'only-for-other-users' || !isRoot;
}

/** Returns the factors for the limits of the end-to-end tests, in which the caller's variables take precedence. */
function slackOf({ onCluster, needs = [] }) {
  if (!onCluster && !needs.includes('machine-packages')) return undefined;
  const isSlowMachine = spawnSync('node', ['bench/run.mjs', 'bench/idle/speed']).status === 0;
  const defaults = Object.entries(slackFor(isSlowMachine));
  return Object.fromEntries(defaults.map(([name, factor]) => [name, process.env[name] ?? factor]));
}

function commandOf(part, step, report, env, { cluster, filters }) {
  // The cluster tests take minutes each, so their progress is shown.
  const reporter = part.onCluster ? 'default' : './test/support/brief-reporter.ts';
  const reporting = [...filters, `--reporter=${reporter}`, '--reporter=json', `--outputFile.json=${report}`];
  return [
    ...(part.onCluster ? (CLUSTER_SCRIPTS[cluster] ?? [resolve(cluster)]) : []),
    ...(step.root && !isRoot
      ? ['sudo', '--preserve-env', '--set-home', 'env', `PATH=${env.PATH}:/usr/sbin:/sbin`]
      : []),
    ...['timeout', '--kill-after=30', `${3 * part.minutes}m`],
    ...step.command,
    ...(step.isVitest ? reporting : []),
  ];
}

async function execute([program, ...args], env) {
  running = spawn(program, args, { env, stdio: ['ignore', 'inherit', 'inherit'] });
  const [status] = await once(running, 'exit');
  return status;
}

/** Gives the files that a step has created as root to the user, so that later steps can overwrite them. */
function returnFiles(folder) {
  const owner = `${process.getuid()}:${process.getgid()}`;
  spawnSync('sudo', ['chown', '--recursive', '--no-dereference', '--from=0', owner, '.', folder], { stdio: 'inherit' });
}

function testsAt(report) {
  return existsSync(report) ? testsIn(JSON.parse(readFileSync(report, 'utf8'))) : [];
}

/** Prints the failures last, because CI often keeps only the end of a long log. Returns the exit status. */
function summarize(runs, leftOut, results) {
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
