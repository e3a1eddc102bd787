import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { CATALOGUE, FAULT_NAMES, findFault, type NamedFault } from '../../../simulator/scenarios/catalogue.js';
import type { JobProgress, SimulationJob } from '../../../simulator/scenarios/job.js';
import type { ClusterSize } from '../../../simulator/scenarios/placement.js';
import type { Shape } from '../../../simulator/scenarios/shape.js';
import type { UrlState } from '../../../simulator/scenarios/url-state.js';
import { parseSeeds } from '../../../simulator/seeds.js';
import { nearest } from '../../constructs/schema/nearest.js';
import type { TopologySettings } from '../../constructs/topology/settings.js';
import { alignColumns } from '../../contract/table.js';
import { parseTopology } from '../../topology-file/load.js';
import type { simulateCommand } from '../commands/local.js';
import { isName, pathOf } from '../shared/charts.js';
import { type OptionsOf, packageDir, UsageError } from '../shared/command.js';
import type { KubectlProps } from '../shared/kubectl.js';
import { clusterOf, resolveTopology, type TopologyInput } from '../shared/target.js';
import { onTerminal, printResult, progressLine } from '../shared/terminal.js';

/** The faults that are simulated if `--fault` is not given. */
const DEFAULT_FAULTS = [
  'master killed',
  'master hangs',
  'pod of the master deleted',
  'node of the master crashes',
  'node of the master isolated',
  'zone of the master lost',
  'all pods deleted at once',
];
const DEFAULT_SEEDS = { first: 1, last: 100 };
const DEFAULT_RATE = 200;
const MAX_RATE = 2000;
const PROFILES = ['strict', 'durable', 'default', 'cache'];

/** A topology to simulate. `text` is undefined if the user named a profile instead of a file. */
type Simulated = Pick<TopologyInput, 'settings'> & Partial<Pick<TopologyInput, 'text'>>;

type SimulateOptions = OptionsOf<typeof simulateCommand>;

export async function run(operand: string | undefined, options: SimulateOptions): Promise<void> {
  if (options.list) {
    listFaults(options.json);
    return;
  }
  // The simulator is a separate bundle, which is loaded only for this command.
  const simulator = await import('../../../simulator/scenarios/simulate.js');
  const { rowsAsData, shapeOf, simulate, tableText, timelineText } = simulator;
  if (operand === undefined)
    throw new UsageError(
      'simulate needs a topology. Pass a file, or one of the profiles strict, durable, default and cache.',
    );
  const first = await topologyOf(operand, clusterOf(options));
  const compared = await Promise.all(list(options.compare).map((name) => topologyOf(name)));
  const job = readJob(options, [first, ...compared], shapeOf);
  if (options.open) {
    const [fault] = job.faults;
    const seed = options.explain ?? job.seeds.first;
    showPage(simulator.urlStateOfRun(pageOf(options, job, first), fault as string, seed), options.json);
    return;
  }
  const seed = options.explain;
  if (seed !== undefined) {
    const [shape, ...others] = job.shapes;
    const [fault, ...more] = job.faults;
    if (!shape || !fault || others.length + more.length > 0) {
      throw new UsageError(
        '--explain prints a single run. Pass one topology and one fault, such as --fault master-killed.',
      );
    }
    const text = timelineText({ shape, fault, load: job.load }, seed);
    printResult(options.json, { seed, fault, lines: text.split('\n') }, text);
    return;
  }
  const bar = progressLine();
  const rows = await simulate(job, ({ done, of }: JobProgress) => bar.show(`${done} of ${of} runs`));
  bar.clear();
  printResult(options.json, rowsAsData(job, rows), tableText(job, rows));
}

/** Converts the command-line options to the equivalent settings of the simulator's web page. */
function pageOf(
  options: SimulateOptions,
  { shapes: [shape], load }: SimulationJob,
  { text }: Simulated,
): Partial<UrlState> {
  return {
    profile: shape?.profile,
    ...(text && { yaml: text() }),
    rate: load.rate,
    confirmed: load.confirmed,
    nodes: options.nodes,
    zones: options.zones,
  };
}

/** Prints the URL of the simulator's web page and, on a terminal, opens it in a browser. */
function showPage(hash: string, json?: boolean): void {
  const url = `${pathToFileURL(join(packageDir(), 'build/web/index.html')).href}#${hash}`;
  printResult(json, { url }, url);
  const opener = { darwin: 'open', linux: 'xdg-open' }[process.platform as string];
  if (json || !opener || !onTerminal()) return;
  const child = spawn(opener, [url], { detached: true, stdio: 'ignore' });
  // If no browser can be started, the user still has the printed URL.
  child.on('error', () => {});
  child.unref();
}

function readJob(
  options: SimulateOptions,
  topologies: readonly Simulated[],
  shapeOf: (settings: TopologySettings, clusterSize: ClusterSize) => Shape,
): SimulationJob {
  const clusterSize = { nodes: options.nodes, zones: options.zones };
  const shapes = topologies.map(({ settings }) => shapeOf(settings, clusterSize));
  const requested = options.fault?.flatMap(list) ?? [];
  const faults = (requested.length > 0 ? requested : DEFAULT_FAULTS).flatMap(faultsNamed);
  const withoutAof = shapes.find(({ fsync }) => fsync === 'none');
  const inapplicable = withoutAof ? faults.filter(({ persistent }) => persistent) : [];
  if (inapplicable[0] && !requested.includes('all')) {
    throw new UsageError(
      `--fault '${inapplicable[0].name}' needs an append-only file, and ${withoutAof?.name} has none. Choose another fault or topology.`,
    );
  }
  return {
    shapes,
    faults: [...new Set(faults.filter((fault) => !inapplicable.includes(fault)).map(({ name }) => name))],
    seeds: readSeeds(options.seeds),
    load: { rate: readRate(options.load), confirmed: options.writeConfirmed === true },
  };
}

async function topologyOf(name: string, cluster?: KubectlProps): Promise<Simulated> {
  if (cluster) return resolveTopology(name, cluster);
  if (PROFILES.includes(name)) return { settings: parseTopology(`${name}.yaml`, `profile: ${name}\n`).settings };
  if (existsSync(name) || !isName(pathOf(name))) return resolveTopology(name);
  throw new UsageError(
    `there is no profile '${name}'${suggest(name, PROFILES) || '.'} Pass a file, or one of: ${PROFILES.join(', ')}.`,
  );
}

function faultsNamed(name: string): readonly NamedFault[] {
  if (name === 'all') return CATALOGUE;
  const fault = findFault(name);
  if (fault) return [fault];
  const names = CATALOGUE.map((one) => one.name).join(', ');
  throw new UsageError(`there is no fault '${name}'${suggest(name, FAULT_NAMES) || '.'} Use one of: ${names}.`);
}

function listFaults(json?: boolean): void {
  const faults = CATALOGUE.map(({ name, also = [], does }) => ({ name, also, does }));
  const rows = faults.flatMap(({ name, also, does }) => [
    [name, does],
    ...(also.length > 0 ? [['', `also called ${also.join(', ')}`]] : []),
  ]);
  printResult(json, { faults }, alignColumns(rows).join('\n'));
}

function list(value: string | undefined): string[] {
  return (value ?? '')
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
}

function readSeeds(value: string | undefined): SimulationJob['seeds'] {
  if (value === undefined) return DEFAULT_SEEDS;
  const range = parseSeeds(value);
  if (range) return range;
  throw new UsageError(`--seeds must be a number of seeds, or a range such as 1..100, got '${value}'`);
}

function readRate(value: string | undefined): number {
  if (value === undefined) return DEFAULT_RATE;
  const rate = Number(/^(\d+)(?:\/s)?$/.exec(value)?.[1]);
  if (rate >= 1 && rate <= MAX_RATE) return rate;
  throw new UsageError(`--load must be a write rate from 1/s to ${MAX_RATE}/s, got '${value}'`);
}

/** Returns `, did you mean '…'?` if a known word is close to the typed one, and otherwise an empty string. */
function suggest(typed: string, known: readonly string[]): string {
  const suggestion = nearest(typed, known);
  return suggestion ? `, did you mean '${suggestion}'?` : '';
}
