import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { TopologySettings } from '../../constructs/topology/settings.js';
import type { NamedFault } from '../../simulator/scenarios/catalogue/fault.js';
import { CATALOGUE, FAULT_NAMES, findFault } from '../../simulator/scenarios/catalogue.js';
import type { JobProgress, SimulationJob } from '../../simulator/scenarios/job.js';
import type { ClusterSize } from '../../simulator/scenarios/placement.js';
import type { Shape } from '../../simulator/scenarios/shape.js';
import type { UrlState } from '../../simulator/scenarios/url-state.js';
import { parseSeeds } from '../../simulator/seeds.js';
import { parseTopology } from '../../topology-file/load.js';
import { suggest } from '../shared/arguments.js';
import { isName, pathOf } from '../shared/charts.js';
import { type Call, UsageError } from '../shared/command.js';
import { clusterOf } from '../shared/in-cluster.js';
import type { KubectlProps } from '../shared/kubectl.js';
import { alignColumns, print, printJson } from '../shared/print.js';
import { onTerminal, progressLine } from '../shared/terminal.js';
import { resolveTopology, type TopologyInput } from '../shared/topology-input.js';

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

export async function runSimulation(call: Call): Promise<void> {
  if (call.has('--list')) {
    listFaults(call.json);
    return;
  }
  // The simulator is a separate bundle, which is loaded only for this command.
  const simulator = await import('../../simulator/scenarios/simulate.js');
  const { rowsAsData, shapeOf, simulate, tableText, timelineText } = simulator;
  const [operand] = call.operands;
  if (operand === undefined)
    throw new UsageError(
      'simulate needs a topology. Pass a file, or one of the profiles strict, durable, default and cache.',
    );
  const first = await topologyOf(operand, clusterOf(call));
  const compared = await Promise.all(list(call.value('--compare')).map((name) => topologyOf(name)));
  const job = readJob(call, [first, ...compared], shapeOf);
  if (call.has('--open')) {
    const [fault] = job.faults;
    const seed = atLeastOne(call, '--explain') ?? job.seeds.first;
    await showPage(simulator.urlStateOfRun(pageOf(call, job, first), fault as string, seed), call.json);
    return;
  }
  const seed = atLeastOne(call, '--explain');
  if (seed !== undefined) {
    const [shape, ...others] = job.shapes;
    const [fault, ...more] = job.faults;
    if (!shape || !fault || others.length + more.length > 0) {
      throw new UsageError(
        '--explain prints a single run. Pass one topology and one fault, such as --fault master-killed.',
      );
    }
    const text = timelineText({ shape, fault, load: job.load }, seed);
    if (call.json) printJson({ seed, fault, lines: text.split('\n') });
    else print(text);
    return;
  }
  const bar = progressLine();
  const rows = await simulate(job, ({ done, of }: JobProgress) => bar.show(`${done} of ${of} runs`));
  bar.clear();
  if (call.json) printJson(rowsAsData(job, rows));
  else print(tableText(job, rows));
}

/** Converts the command-line options to the equivalent settings of the simulator's web page. */
function pageOf(call: Call, { shapes: [shape], load }: SimulationJob, { text }: Simulated): Partial<UrlState> {
  return {
    profile: shape?.profile,
    ...(text && { yaml: text() }),
    rate: load.rate,
    confirmed: load.confirmed,
    nodes: atLeastOne(call, '--nodes'),
    zones: atLeastOne(call, '--zones'),
  };
}

/** Prints the URL of the simulator's web page and, on a terminal, opens it in a browser. */
async function showPage(hash: string, json: boolean): Promise<void> {
  const { PACKAGE_DIR } = await import('../shared/package-dir.js');
  const url = `${pathToFileURL(join(PACKAGE_DIR, 'build/web/index.html')).href}#${hash}`;
  if (json) {
    printJson({ url });
    return;
  }
  print(url);
  const opener = { darwin: 'open', linux: 'xdg-open' }[process.platform as string];
  if (!opener || !onTerminal()) return;
  const child = spawn(opener, [url], { detached: true, stdio: 'ignore' });
  // If no browser can be started, the user still has the printed URL.
  child.on('error', () => {});
  child.unref();
}

function readJob(
  call: Call,
  topologies: readonly Simulated[],
  shapeOf: (settings: TopologySettings, clusterSize: ClusterSize) => Shape,
): SimulationJob {
  const clusterSize = { nodes: atLeastOne(call, '--nodes'), zones: atLeastOne(call, '--zones') };
  const shapes = topologies.map(({ settings }) => shapeOf(settings, clusterSize));
  const requested = call.values('--fault').flatMap((value) => list(value));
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
    seeds: readSeeds(call.value('--seeds')),
    load: { rate: readRate(call.value('--load')), confirmed: call.has('--write-confirmed') },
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

function listFaults(json: boolean): void {
  const faults = CATALOGUE.map(({ name, also = [], does }) => ({ name, also, does }));
  if (json) {
    printJson({ faults });
    return;
  }
  const rows = faults.flatMap(({ name, also, does }) => [
    [name, does],
    ...(also.length > 0 ? [['', `also called ${also.join(', ')}`]] : []),
  ]);
  print(alignColumns(rows).join('\n'));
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

function atLeastOne(call: Call, name: '--nodes' | '--zones' | '--explain'): number | undefined {
  const value = call.value(name);
  if (value === undefined) return undefined;
  if (/^\d{1,9}$/.test(value) && Number(value) >= 1) return Number(value);
  throw new UsageError(`${name} must be a whole number of at least 1, got '${value}'`);
}
