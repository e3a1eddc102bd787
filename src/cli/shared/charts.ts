import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, parse, relative, resolve } from 'node:path';
import { loadTopologies } from '../../topology-file/load.js';
import { compare, type Problem } from '../../topology-file/problem.js';
import { UsageError } from './command.js';
import type { ChartFactory } from './manifests.js';

/** A file of charts/ in TypeScript. It is compiled into the command when the project is built. */
export interface BundledChart {
  /** File name in charts/, `application.ts`. */
  readonly file: string;
  /** The file's text at that time, by which a later change is noticed. */
  readonly text: string;
  load(): { readonly default: ChartFactory };
}

/** What is to be made, by kind. */
export interface Sources {
  readonly topologies: readonly string[];
  readonly charts: readonly { readonly file: string; readonly chart: BundledChart }[];
  readonly problems: readonly Problem[];
}

export const CHARTS = 'charts';

/** Everything in a folder, in the order of its bytes. @param folder the working folder's charts/, unless it is given */
export function findSources(folder = CHARTS): string[] {
  let names: string[];
  try {
    names = readdirSync(folder);
  } catch {
    const [file = 'topology.yaml'] = readdirSync('.').filter((name) => /\.ya?ml$/.test(name));
    throw new Error(`there is no folder ${folder}/ here; name the topology files, as in: synth ${file}`);
  }
  const files = names.filter((name) => /\.(ya?ml|ts)$/.test(name) && !name.startsWith('.') && !name.endsWith('.d.ts'));
  if (files.length === 0) {
    throw new Error(
      `${folder}/ holds no topology; put one there: cdk8s-redis-sentinel init ${join(folder, 'cache.yaml')}`,
    );
  }
  return files.sort(compare).map((name) => join(folder, name));
}

/** Whether a topology is named, and not a file. */
export function isName(given: string): boolean {
  return !/[./]/.test(given) && given !== '-';
}

/** The topology of that name in charts/, if there is one. */
export function findTopology(name: string) {
  return topologiesInCharts().find((topology) => topology.name === name);
}

/** The file of charts/ that holds the topology of that name. */
export function fileOfTopology(name: string): string {
  const found = findTopology(name);
  if (found) return found.file;
  const names = topologiesInCharts().map(({ name }) => name);
  const there = names.length > 0 ? `there are ${names.join(', ')}` : `there is no ${CHARTS}/ with topologies here`;
  throw new UsageError(`there is no topology '${name}'; ${there}; name one of them, or a file`);
}

/** An invalid file goes by its own name, so that the command that loads it reports its mistakes. */
function topologiesInCharts(): { file: string; name: string; namespace?: string }[] {
  const names = isFolder(CHARTS) ? readdirSync(CHARTS).filter((name) => /^[^.].*\.ya?ml$/.test(name)) : [];
  return names.sort(compare).flatMap((base) => {
    const file = join(CHARTS, base);
    try {
      return loadTopologies([file]).map(({ name, props }) => ({ file, name, namespace: props.namespace }));
    } catch {
      return [{ file, name: parse(base).name }];
    }
  });
}

/** The path of an operand, which may be the name of a topology in charts/. A file or folder of that name comes first. */
export function pathOf(given: string): string {
  return isName(given) && !existsSync(given) ? (findTopology(given)?.file ?? given) : given;
}

/** The files that operands stand for: files, folders, and names of topologies. */
export function filesOf(given: readonly string[]): string[] {
  return given.flatMap((path) => (isFolder(path) ? findSources(path) : [pathOf(path)]));
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
}

/**
 * Tells topology files from TypeScript charts, and finds the latter's compiled form.
 * @param home the project's folder, which the bundled charts come from
 */
export function sortSources(files: readonly string[], bundled: readonly BundledChart[], home: string): Sources {
  const charts: { file: string; chart: BundledChart }[] = [];
  const problems: Problem[] = [];
  for (const file of files.filter(isTypeScript)) {
    const chart = bundled.find((candidate) => resolve(home, CHARTS, candidate.file) === resolve(file));
    if (!chart) {
      const elsewhere = relative(join(home, CHARTS), resolve(file)) !== basename(file);
      const message = elsewhere
        ? `a chart in TypeScript is compiled into the command, so it must be in the project's ${CHARTS}/`
        : 'this chart is newer than the build; run: npm run build';
      problems.push({ file, message });
    } else if (readText(file) !== chart.text) {
      problems.push({ file, message: 'this chart was changed after the build; run: npm run build' });
    } else {
      charts.push({ file, chart });
    }
  }
  return { topologies: files.filter((file) => !isTypeScript(file)), charts, problems };
}

function isTypeScript(file: string): boolean {
  return /\.[cm]?tsx?$/.test(file);
}

function readText(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}
