import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, parse } from 'node:path';
import { loadTopologies } from '../../topology-file/load.js';
import { compare } from '../../topology-file/problem.js';
import { UsageError } from './command.js';

/** The default folders for topology files and for manifests. */
export const CHARTS = 'charts';
export const DIST = 'dist';

const TOPOLOGY_FILE = /^[^.].*\.ya?ml$/;

/** Whether charts/NAME.ts exists. That chart's own cdk8s app writes dist/NAME, so the CLI leaves the folder alone. */
export function isTypeScriptChart(name: string): boolean {
  return existsSync(join(CHARTS, `${name}.ts`));
}

/** The topology files in a folder, in byte order. @param folder the working folder's charts/, unless it is given */
export function findSources(folder = CHARTS): string[] {
  if (!isFolder(folder)) {
    const [file = 'topology.yaml'] = readdirSync('.').filter((name) => /\.ya?ml$/.test(name));
    throw new Error(`there is no folder ${folder}/ here; name the topology files, as in: synth ${file}`);
  }
  const files = namesIn(folder).filter((name) => TOPOLOGY_FILE.test(name));
  if (files.length === 0) {
    throw new Error(
      `${folder}/ holds no topology; put one there: cdk8s-redis-sentinel init ${join(folder, 'cache.yaml')}`,
    );
  }
  return files.map((name) => join(folder, name));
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
  const names = namesIn(CHARTS).filter((name) => TOPOLOGY_FILE.test(name));
  return names.flatMap((base) => {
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

/** The names in a folder, in byte order. Empty if the folder does not exist. */
export function namesIn(folder: string): string[] {
  return isFolder(folder) ? readdirSync(folder).sort(compare) : [];
}

export function isFolder(path: string): boolean {
  // `statSync` throws if a parent of the path is a file, even with `throwIfNoEntry: false`.
  return existsSync(path) && statSync(path).isDirectory();
}
