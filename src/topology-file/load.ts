import { basename, extname, resolve } from 'node:path';
import { stringify } from 'yaml';
import { correctPathOf } from '../constructs/schema/key-paths.js';
import { ReadContext } from '../constructs/schema/read-context.js';
import { topologyKeys } from '../constructs/topology/keys.js';
import type { NamedProps } from '../constructs/topology/props.js';
import { Topology, type TopologySettings } from '../constructs/topology/settings.js';
import { FOREIGN_KEYS } from './foreign-keys.js';
import { LayeredTopology } from './layers.js';
import { type FilePosition, formatLocation, type Problem, sortProblems, TopologyFileError } from './problem.js';
import { readTopologyText, STDIN } from './read.js';

const TYPESCRIPT_REFUSAL =
  'this command reads YAML topologies only. For a TypeScript chart, run its cdk8s app instead. Commands such as client and validate accept its output folder.';

/** A topology file that has been read and validated. */
export interface LoadedTopology {
  readonly file: string;
  readonly name: string;
  /** The position of the `name` value, or the start of the file if the file does not set it. */
  readonly namePosition: FilePosition;
  readonly props: NamedProps;
  /** The props with all defaults filled in. */
  readonly settings: TopologySettings;
}

/**
 * Reads and validates topology files. A file that is listed twice is read once.
 * @throws TopologyFileError if any file is invalid. The error lists the problems of all files.
 */
export function loadTopologies(files: readonly string[]): LoadedTopology[] {
  const problems: (Problem & { topology?: string })[] = [];
  const topologies: LoadedTopology[] = [];
  for (const file of withoutRepetitions(files)) {
    try {
      if (/\.[cm]?tsx?$/.test(file)) throw new Error(TYPESCRIPT_REFUSAL);
      topologies.push(file === STDIN ? readStandardInput() : parseTopology(file, readTopologyText(file)));
    } catch (error) {
      if (error instanceof TopologyFileError)
        problems.push(...error.problems.map((each) => ({ ...each, topology: labelOf(file) })));
      else problems.push({ file: labelOf(file), message: (error as Error).message });
    }
  }
  if (problems.length > 0) throw new TopologyFileError(withoutDuplicates(problems));
  return topologies;
}

/** Merges identical errors into one that names all affected topologies. Such errors come from a shared base file. */
function withoutDuplicates(problems: readonly (Problem & { topology?: string })[]): Problem[] {
  const affected = new Map<string, { problem: Problem; topologies: string[] }>();
  for (const { topology, ...problem } of problems) {
    const key = `${formatLocation(problem)} ${problem.message}`;
    const entry = affected.get(key) ?? { problem, topologies: [] };
    if (topology !== undefined && topology !== problem.file) entry.topologies.push(topology);
    affected.set(key, entry);
  }
  return [...affected.values()].map(({ problem, topologies: [first, ...others] }) => {
    if (first === undefined) return problem;
    const more = others.length > 0 ? ` and ${others.length} more` : '';
    return { ...problem, message: `${problem.message} (extended by ${first}${more})` };
  });
}

/** Returns a topology file's text with its `extends` bases merged in. A file without bases is returned unchanged. */
export function standaloneText(file: string): string {
  const text = readTopologyText(file);
  const { hasBase, values } = new LayeredTopology(file, text);
  return hasBase ? stringify(values, { lineWidth: 0, aliasDuplicateObjects: false }) : text;
}

/** Reads and validates one topology file. @throws TopologyFileError */
export function loadTopology(file: string): LoadedTopology {
  return loadTopologies([file])[0] as LoadedTopology;
}

function readStandardInput(): LoadedTopology {
  return parseTopology(labelOf(STDIN), readTopologyText(STDIN), { named: false });
}

function labelOf(file: string): string {
  return file === STDIN ? '<stdin>' : file;
}

/**
 * Parses and validates the text of a topology file.
 * @param named whether the topology's name defaults to the file's name. Pass false for standard input.
 * @throws TopologyFileError if the file is invalid. The error lists all problems, sorted by position.
 */
export function parseTopology(file: string, text: string, { named = true } = {}): LoadedTopology {
  const document = new LayeredTopology(file, text);
  const context = ReadContext.begin({
    typed: (path) => document.typed(path),
    foreign: FOREIGN_KEYS.advice,
    elsewhere: misplacedKeyHint,
    foreignAnywhere: FOREIGN_KEYS.adviceAnywhere,
  });
  // Invalid values are left out, so the remaining props can still be validated, and all errors are reported in one run.
  const parsed = topologyKeys.read(document.values, context) ?? {};
  const problems = context.errors.map(({ path, isInKey, message }): Problem => {
    return { ...document.locationOf(isInKey ? 'key' : 'value', path), message: `'${path.join('.')}' ${message}` };
  });
  if (!named && document.values.name === undefined) {
    const message = "'name' must be set if the topology is read from standard input. Add a line such as 'name: cache'.";
    problems.push({ file, position: { line: 1, column: 1 }, message });
  }
  const props = { ...parsed, name: parsed.name ?? (named ? basename(file, extname(file)) : 'unnamed') };
  const { settings, violations = [] } = Topology.resolve(props);
  for (const { path, message } of violations) {
    problems.push({ ...document.locationOf('value', path), message });
  }
  if (!settings || problems.length > 0) throw new TopologyFileError(sortProblems(problems));
  const place = document.locationOf('value', ['name']);
  const namePosition = place.file === file ? place.position : { line: 1, column: 1 };
  return { file, name: props.name, namePosition, props, settings };
}

/** Returns a hint with the correct path of a key that is in the wrong place. */
function misplacedKeyHint(path: readonly (string | number)[]): string | undefined {
  const steps = path.filter((step) => typeof step === 'string');
  const place = correctPathOf(topologyKeys.entries, steps);
  if (!place) return undefined;
  const above = place.slice(0, -1);
  const isTooDeep = above.length < steps.length - 1 && above.every((step, i) => step === steps[i]);
  return isTooDeep
    ? `It belongs at '${place.join('.')}'. Align it with '${steps[above.length]}'.`
    : `It belongs at '${place.join('.')}'.`;
}

function withoutRepetitions(files: readonly string[]): string[] {
  const seen = new Set<string>();
  return files.filter((file) => {
    const path = resolve(file);
    return seen.has(path) ? false : seen.add(path);
  });
}
