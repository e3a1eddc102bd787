import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, parse, posix, relative, sep } from 'node:path';
import { loadTopologies } from '../../topology-file/load.js';
import { compare } from '../../topology-file/problem.js';
import { UsageError } from './command.js';
import { listed } from './phrases.js';
import { printError } from './terminal.js';

/** The default folder for topology files. */
export const CHARTS = 'charts';
/** The default folder for generated manifests. */
export const DIST = 'dist';

/**
 * Matches the names in charts/ that are not topologies: hidden files (prefix `.`), and base files for `extends` (prefix
 * `_`).
 */
const IGNORED = /^[._]/;

export const TYPESCRIPT_CHART = /(?<!\.d|\.test)\.ts$/;

/**
 * Whether charts/NAME.ts exists. Such a file is a cdk8s app that writes dist/NAME itself, so the CLI must not change
 * that folder.
 */
function isTypeScriptChart(name: string): boolean {
  return existsSync(join(CHARTS, `${name}.ts`));
}

/**
 * Returns a topology's ID: its name, prefixed with its subfolder of charts/ if it has one. For example, the topology
 * `shop` in charts/prod has the ID `prod/shop`. The ID is also the path of the output folder in dist/.
 */
export function idOf({ file, name }: { readonly file: string; readonly name: string }): string {
  return posix.join(belowCharts(dirname(file)) ?? '', name);
}

/**
 * Returns the folder of a topology's manifests, such as `dist/prod/shop`, for use in suggested commands.
 * @param operand the command-line argument that selected the topology
 */
export function outputFolderOf(name: string, operand: string): string {
  if (isFolder(operand) && (basename(operand) === name || isAppOutput(operand))) return posix.join(operand, '.');
  if (isAppOutput(DIST) && !isFolder(join(DIST, name))) return DIST;
  const files = isName(operand) ? findTopologies(operand).map(({ file }) => file) : [operand];
  // Do not guess between topologies with the same name, because the user would apply the wrong manifests.
  return posix.join(DIST, files.length === 1 ? idOf({ file: files[0] as string, name }) : name);
}

/** Whether a folder directly holds manifests, as the output folder of a cdk8s app does. */
function isAppOutput(folder: string): boolean {
  return namesIn(folder).some((name) => name.endsWith('.k8s.yaml'));
}

/** Returns a folder's path relative to charts/, or undefined if the folder is outside charts/. */
export function belowCharts(folder: string): string | undefined {
  const path = relative(CHARTS, folder);
  const steps = path.split(sep);
  return steps[0] === '..' || isAbsolute(path) ? undefined : steps.join('/');
}

/**
 * Returns the topology files in a folder, sorted by name (byte order). Subfolders are searched only if the folder is
 * charts/ or is inside it.
 */
export function findSources(folder = CHARTS): string[] {
  if (!isFolder(folder)) {
    if (existsSync('cdk8s.yaml')) {
      throw new Error(
        `This folder is a cdk8s app. Run 'cdk8s synth', then pass its output folder, for example: cdk8s-redis-sentinel validate ${DIST}`,
      );
    }
    const [file = 'topology.yaml'] = readdirSync('.').filter((name) => /\.ya?ml$/.test(name));
    throw new Error(`The folder ${folder}/ does not exist. Pass the topology files, for example: synth ${file}`);
  }
  const files = chartFilesIn(folder);
  if (files.length === 0) {
    throw new Error(
      `${folder}/ contains no topology. Create one with: cdk8s-redis-sentinel init ${join(folder, 'cache.yaml')}`,
    );
  }
  return files;
}

/** Lists the files of a folder whose names match `pattern`, by default the topology files. See `findSources`. */
export function chartFilesIn(folder: string, pattern = /\.ya?ml$/): string[] {
  return namesIn(folder)
    .filter((name) => !IGNORED.test(name))
    .flatMap((name) => {
      const path = join(folder, name);
      if (pattern.test(name)) return [path];
      // Skip Helm charts, which many repositories also keep in charts/.
      const isSearched = belowCharts(folder) !== undefined && !existsSync(join(path, 'Chart.yaml'));
      return isSearched ? chartFilesIn(path, pattern) : [];
    });
}

/** Warns about the TypeScript charts in the folders of charts/ that the command-line arguments select. */
export function warnAboutTypeScript(operands: readonly string[]): void {
  const folders = operands.length === 0 ? [CHARTS] : operands.filter((path) => belowCharts(path) !== undefined);
  const files = folders.flatMap((folder) => chartFilesIn(folder, TYPESCRIPT_CHART));
  if (files.length === 0) return;
  printError(
    `warning: Skipped ${listed(files)}, because this command reads only YAML. To synthesize a TypeScript chart, import it into a cdk8s app and run 'cdk8s synth'. See docs/library.md#typescript-files-in-charts`,
  );
}

/** Lists the base files in a folder or, if it has none, in the nearest folder above it that is still in charts/. */
export function nearestBaseFiles(folder: string): string[] {
  const bases = isFolder(folder) ? namesIn(folder).filter((name) => /^_.*\.ya?ml$/.test(name)) : [];
  if (bases.length === 0 && belowCharts(folder)) return nearestBaseFiles(dirname(folder));
  return bases.map((name) => join(folder, name));
}

/** Whether a command-line argument is a topology's name (`shop`) or ID (`prod/shop`) instead of a path. */
export function isName(operand: string): boolean {
  if (/[.:]/.test(operand) || operand === '-') return false;
  return !operand.includes('/') || (isFolder(join(CHARTS, dirname(operand))) && !existsSync(operand));
}

/** Finds topologies in charts/ by ID (`prod/shop`) or, if no ID matches, by name (`shop`). */
function findTopologies(operand: string) {
  const all = topologiesInCharts();
  const exact = all.filter((topology) => idOf(topology) === operand);
  return exact.length > 0 ? exact : all.filter(({ name }) => name === operand);
}

/**
 * Returns the namespace that a topology's file in charts/ sets, if any. `operand` is the topology's name or ID.
 * @throws UsageError if topologies of that name are in different namespaces
 */
export function namespaceOfTopology(operand: string): string | undefined {
  const found = findTopologies(operand);
  if (new Set(found.map(({ namespace }) => namespace)).size > 1) throw ambiguous(operand, found);
  return found[0]?.namespace;
}

/**
 * Returns the file in charts/ that defines the topology with this name or ID, if any.
 * @throws UsageError if several topologies have that name
 */
export function findFile(operand: string): string | undefined {
  const found = findTopologies(operand);
  if (found.length > 1) throw ambiguous(operand, found);
  return found[0]?.file;
}

function ambiguous(operand: string, found: readonly { file: string; name: string }[]): UsageError {
  return new UsageError(`Several topologies are called '${operand}'. Use one of: ${found.map(idOf).join(', ')}.`);
}

/**
 * Returns the file in charts/ that defines the topology with this name or ID.
 * @throws UsageError unless exactly one topology matches
 */
export function fileOfTopology(name: string): string {
  const found = findFile(name);
  if (found) return found;
  const names = topologiesInCharts().map(idOf);
  if (names.length === 0 && existsSync('cdk8s.yaml')) {
    throw new UsageError(`This folder is a cdk8s app. Run 'cdk8s synth', then pass ${DIST}/ instead of '${name}'.`);
  }
  const hint = names.length > 0 ? ` or one of: ${names.join(', ')}` : `, because there are no topologies in ${CHARTS}/`;
  throw new UsageError(`Unknown topology '${name}'. Pass a file${hint}.`);
}

/**
 * Lists all topologies in charts/. A file that fails to load is listed as a topology named after the file, so that a
 * command can still select the file and report its errors.
 */
function topologiesInCharts(): { file: string; name: string; namespace?: string }[] {
  return chartFilesIn(CHARTS).flatMap((file) => {
    try {
      return loadTopologies([file]).map(({ name, props }) => ({ file, name, namespace: props.namespace }));
    } catch {
      return [{ file, name: parse(file).name }];
    }
  });
}

/** Resolves a topology name to its file in charts/. An existing path or an unknown name is returned unchanged. */
export function pathOf(operand: string): string {
  return isName(operand) && !existsSync(operand) ? (findFile(operand) ?? operand) : operand;
}

/** Resolves command-line arguments (files, folders or topology names) to the paths of topology files. */
export function filesOf(operand: readonly string[]): string[] {
  return operand.flatMap((path) => (isFolder(path) ? findSources(path) : [pathOf(path)]));
}

/** The names in a folder, in byte order. Empty if the folder does not exist. */
export function namesIn(folder: string): string[] {
  return isFolder(folder) ? readdirSync(folder).sort(compare) : [];
}

export function isFolder(path: string): boolean {
  // `statSync` throws if a parent of the path is a file, even with `throwIfNoEntry: false`.
  return existsSync(path) && statSync(path).isDirectory();
}

/**
 * The text that marks a file as generated by `synth`. Used for files that have no Kubernetes labels, such as
 * kustomization.yaml.
 */
export const GENERATED_MARK = 'Made by cdk8s-redis-sentinel';
const MANAGED_BY = 'app.kubernetes.io/managed-by: cdk8s-redis-sentinel';

/** Whether `synth` generated a file: its content has this project's `managed-by` label or `GENERATED_MARK`. */
export function isGenerated(content: Buffer | undefined): boolean {
  return [MANAGED_BY, GENERATED_MARK].some((mark) => content?.includes(mark));
}

/**
 * The IDs of the topologies that have manifests in an output folder, such as `cache` or `prod/shop`. The output of
 * TypeScript charts is left out, and symbolic links are not followed.
 */
export function writtenIds(root: string, below = ''): string[] {
  const folder = join(root, below);
  if (!isFolder(folder) || isTypeScriptChart(below)) return [];
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !name.startsWith('.'));
  const files = entries.filter((entry) => entry.isFile()).map(({ name }) => name);
  if (below !== '' && files.some((name) => isGenerated(readFileSync(join(folder, name))))) return [below];
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => posix.join(below, name));
  return folders.sort().flatMap((path) => writtenIds(root, path));
}
