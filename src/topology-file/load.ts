import { basename, extname, resolve } from 'node:path';
import { entryAt } from '../constructs/schema/mappings.js';
import { placeOf } from '../constructs/schema/places.js';
import { Reading } from '../constructs/schema/reading.js';
import { topologyKeys } from '../constructs/topology/keys.js';
import type { NamedProps } from '../constructs/topology/props.js';
import type { TopologySettings } from '../constructs/topology/settings.js';
import { Topology } from '../constructs/topology/topology.js';
import { TopologyDocument } from './document.js';
import { FOREIGN_KEYS } from './foreign-keys.js';
import { type Position, type Problem, sortProblems, TopologyFileError } from './problem.js';
import { readTopologyText, STDIN } from './read.js';

const TYPESCRIPT_REFUSAL =
  'this command reads YAML topologies only. Synthesize a TypeScript chart with its cdk8s app, and use bind() to connect clients.';

/** A topology as its file says it, found to be valid. */
export interface LoadedTopology {
  readonly file: string;
  readonly name: string;
  /** Where the file names it; the beginning of a file that leaves the name to its own. */
  readonly namePosition: Position;
  readonly props: NamedProps;
  /** The props with all defaults filled in. */
  readonly settings: TopologySettings;
}

/**
 * Reads topology files and checks each of them, and that no two are the same topology.
 * @throws TopologyFileError with everything that is wrong with all of them
 */
export function loadTopologies(files: readonly string[]): LoadedTopology[] {
  const problems: Problem[] = [];
  const topologies: LoadedTopology[] = [];
  for (const file of withoutRepetitions(files)) {
    try {
      if (/\.[cm]?tsx?$/.test(file)) throw new Error(TYPESCRIPT_REFUSAL);
      topologies.push(file === STDIN ? readStandardInput() : parseTopology(file, readTopologyText(file)));
    } catch (error) {
      if (error instanceof TopologyFileError) problems.push(...error.problems);
      else problems.push({ file: labelOf(file), message: (error as Error).message });
    }
  }
  problems.push(...findNamesakes(topologies));
  if (problems.length > 0) throw new TopologyFileError(problems);
  return topologies;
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
 * Reads one topology from the text of its file.
 * @param named whether the file's name can be the topology's
 * @throws TopologyFileError with everything that is wrong with it
 */
export function parseTopology(file: string, text: string, { named = true } = {}): LoadedTopology {
  const document = readDocument(file, text);
  if (!document.value) throw new TopologyFileError(sortProblems(document.faults.map((fault) => ({ file, ...fault }))));

  const reading = Reading.begin({
    typed: (path) => document.typed(path),
    foreign: FOREIGN_KEYS.answer,
    elsewhere: tellPlace,
    foreignAnywhere: FOREIGN_KEYS.answerAnywhere,
  });
  // What has a fault in it is left out: the rest is held against the rules, so that a person sees all in the same run.
  const given = topologyKeys.read(document.value, reading) ?? {};
  const problems = reading.faults.map(({ path, ofKey, message }): Problem => {
    const position = document.positionOf(ofKey ? 'key' : 'value', path);
    return { file, position, message: `'${path.join('.')}' ${message}` };
  });
  if (!named && document.value.name === undefined) {
    const message =
      "'name' must be given, since standard input has no name that it could be: add a line such as name: cache";
    problems.push({ file, position: { line: 1, column: 1 }, message });
  }
  const props = { ...given, name: given.name ?? (named ? basename(file, extname(file)) : 'unnamed') };
  const { settings, violations = [] } = Topology.resolve(props);
  for (const { path, message } of violations) {
    problems.push({ file, position: document.positionOf('value', path), message });
  }
  if (!settings || problems.length > 0) throw new TopologyFileError(sortProblems(problems));
  return { file, name: props.name, namePosition: document.positionOf('value', ['name']), props, settings };
}

/** Of a key that is known, but not where it stands. */
function tellPlace(path: readonly (string | number)[]): string | undefined {
  const steps = path.filter((step) => typeof step === 'string');
  const place = placeOf(topologyKeys.entries, steps);
  if (!place) return undefined;
  const above = place.slice(0, -1);
  const isTooDeep = above.length < steps.length - 1 && above.every((step, i) => step === steps[i]);
  return isTooDeep
    ? `it is '${place.join('.')}': begin it in the column of '${steps[above.length]}'`
    : `it is '${place.join('.')}'`;
}

function readDocument(file: string, text: string): TopologyDocument {
  try {
    return new TopologyDocument(text, (path) => entryAt(topologyKeys.entries, path) !== undefined);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new TopologyFileError([{ file, message: 'the brackets or lists are nested too deeply' }]);
  }
}

function withoutRepetitions(files: readonly string[]): string[] {
  const seen = new Set<string>();
  return files.filter((file) => {
    const path = resolve(file);
    return seen.has(path) ? false : seen.add(path);
  });
}

function findNamesakes(topologies: readonly LoadedTopology[]): Problem[] {
  const first = new Map<string, LoadedTopology>();
  return topologies.flatMap((topology) => {
    const namesake = first.get(topology.name);
    if (!namesake) {
      first.set(topology.name, topology);
      return [];
    }
    const { line, column } = namesake.namePosition;
    const elsewhere = topology.props.namespace !== namesake.props.namespace;
    const message =
      `'name' must be another than that of ${namesake.file}:${line}:${column}, both are '${topology.name}'` +
      `${elsewhere ? ', also in another namespace' : ''}, as the manifests of both would be in the folder ${topology.name}: give one of them another name`;
    return [{ file: topology.file, position: topology.namePosition, message }];
  });
}
