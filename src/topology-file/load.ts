import { isUtf8 } from 'node:buffer';
import { readFileSync, readSync, statSync } from 'node:fs';
import { basename, dirname, extname, isAbsolute, join, resolve } from 'node:path';
import { stringify } from 'yaml';
import { correctPathOf, entryAt } from '../constructs/schema/mappings.js';
import { type Path, ReadContext } from '../constructs/schema/read-context.js';
import { describeValue, isMapping } from '../constructs/schema/value-kind.js';
import { type NamedProps, topologyKeys } from '../constructs/topology/props.js';
import { Topology, type TopologySettings } from '../constructs/topology/settings.js';
import { TopologyDocument } from './document.js';
import { type FilePosition, formatLocation, type Problem, sortProblems, TopologyFileError } from './problem.js';

/**
 * The maximum size of a topology file. A file that sets every key takes about 3 kB, so a file above this limit is
 * either something else or malicious.
 */
const MAX_BYTES = 64 * 1024;

/** The maximum size of the Helm values file that `convert` reads. A chart's full default values take about 110 kB. */
export const MAX_FOREIGN_BYTES = 512 * 1024;

/** The file name that stands for standard input. */
export const STDIN = '-';

/**
 * Reads a file or standard input as UTF-8 text.
 * @throws Error if the input cannot be read as text or is too large. The message does not include the path.
 */
export function readTopologyText(path: string, max = MAX_BYTES): string {
  if (path === STDIN) return decoded(readStandardInput(max));
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new Error('there is no such file');
  if (stats.isDirectory())
    throw new Error(`this is a folder. Pass the files in it: ${path.replace(/\/+$/, '')}/*.yaml`);
  if (!stats.isFile()) throw new Error('this is not a regular file');
  if (stats.size > max) {
    const limit = `must be at most ${max / 1024} KiB, got ${Math.ceil(stats.size / 1024)} KiB`;
    throw new Error(
      max === MAX_BYTES ? `a topology file ${limit}. This command does not accept manifests` : `the file ${limit}`,
    );
  }
  return decoded(readBytes(path));
}

function decoded(bytes: Buffer): string {
  if (!isUtf8(bytes) || bytes.includes(0)) throw new Error('this is not UTF-8 text; save the file as UTF-8');
  return bytes.toString('utf8');
}

function readBytes(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Error(code === 'EACCES' ? 'permission to read the file is denied' : `the file cannot be read (${code})`);
  }
}

/**
 * A cache of the bytes read from standard input. A command may parse the input twice: first as manifests, and then as a
 * topology file.
 */
const standardInput = { chunks: [] as Buffer[], size: 0, hasEnded: false };

/** Reads standard input to its end, or until it exceeds `max` bytes. */
function readStandardInput(max: number): Buffer {
  const chunk = Buffer.alloc(MAX_BYTES);
  while (standardInput.size <= max) {
    if (standardInput.hasEnded) return Buffer.concat(standardInput.chunks);
    const count = readSome(chunk);
    standardInput.chunks.push(Buffer.from(chunk.subarray(0, count)));
    standardInput.size += count;
    standardInput.hasEnded = count === 0;
  }
  throw new Error(
    `${max === MAX_BYTES ? 'a topology' : 'the input'} must be at most ${max / 1024} KiB, but standard input is larger`,
  );
}

function readSome(chunk: Buffer): number {
  for (;;) {
    try {
      return readSync(0, chunk);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw new Error(`standard input cannot be read (${code})`);
      // Standard input is non-blocking and has no data yet, so wait 10 ms.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}

const USE_CONVERT = "If these are a Helm chart's values or an operator's resources, run 'cdkrs convert' on them.";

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
      topologies.push(parseTopology(labelOf(file), readTopologyText(file), { named: file !== STDIN }));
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
  const context = ReadContext.ofFile({
    typed: (path) => document.typed(path),
    elsewhere: misplacedKeyHint,
  });
  // Invalid values are left out, so the remaining props can still be validated, and all errors are reported in one run.
  const parsed = topologyKeys.read(document.values, context) ?? {};
  const unknown = context.errors.find(({ message }) =>
    /^is unknown here\. (The valid|It belongs at '[^']*'\.$)/.test(message),
  );
  const problems = context.errors.map((error): Problem => {
    const { path, isInKey } = error;
    const message = error === unknown ? `${error.message} ${USE_CONVERT}` : error.message;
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

type Values = Readonly<Record<string, unknown>>;

/**
 * The maximum number of base files that a topology may include through `extends`. The limit also stops malicious cycles
 * through symbolic links, which the cycle check cannot detect.
 */
const MAX_FILES = 20;
/**
 * The key whose value replaces the value in an `extends` base file, instead of being merged with it. Merging `engine`
 * would combine a new version with the old version's `image` or `digest`.
 */
const REPLACED_KEY = 'engine';

interface Layer {
  readonly file: string;
  readonly document: TopologyDocument;
  /** The file's keys, without `extends`. */
  readonly values: Values;
}

/** A topology file merged with the base files that it extends. Each value can be traced to its file and position. */
class LayeredTopology {
  readonly values: Values;
  /** The base files from `extends`, in the order in which they are applied, followed by the topology file itself. */
  private readonly layers: Layer[] = [];
  private filesRead = 0;

  /** @throws TopologyFileError if a file cannot be read or is not YAML, or if `extends` is invalid */
  constructor(file: string, text: string) {
    this.add(file, text, []);
    const [first, ...others] = this.layers;
    this.values = others.reduce<Values>((base, layer) => merge(base, layer.values, layer, []), first?.values ?? {});
  }

  get hasBase(): boolean {
    return this.layers.length > 1;
  }

  /**
   * Returns the file and position of a key or its value. If several files set the key, returns the location whose value
   * takes effect. If no file sets the key, returns the location of its nearest ancestor.
   */
  locationOf(part: 'key' | 'value', path: Path): Required<Omit<Problem, 'message'>> {
    const { file, document } = this.layerOf(path);
    return { file, position: document.positionOf(part, path) };
  }

  /** Returns the scalar at a path as the user typed it. For example, `8.10` stays `8.10`, although it parses as 8.1. */
  typed(path: Path): string | undefined {
    return this.layerOf(path).document.typed(path);
  }

  private layerOf(path: Path): Layer {
    const depth = depthOf(this.values, path);
    const existing = path.slice(0, depth);
    return this.layers.findLast(({ values }) => depthOf(values, existing) === depth) as Layer;
  }

  private add(file: string, text: string, extendedBy: readonly string[]): void {
    const document = readDocument(file, text);
    const { extends: extended, ...values } = document.value;
    const bases = extended === undefined ? [] : [extended].flat();
    const chain = [...extendedBy, file];
    for (const [index, base] of bases.entries()) {
      const position = document.positionOf('value', ['extends', index]);
      const fail = (message: string) => new TopologyFileError([{ file, position, message: `'extends' ${message}` }]);
      if (typeof base !== 'string' || !/\.ya?ml$/.test(base) || isAbsolute(base)) {
        throw fail(`must be the relative path of a YAML file, such as ../_base.yaml, got ${describeValue(base)}`);
      }
      if (++this.filesRead > MAX_FILES) throw fail(`must not include more than ${MAX_FILES} files in total`);
      const baseFile = join(file.startsWith('<stdin>') ? '.' : dirname(file), base);
      if (chain.some((other) => resolve(other) === resolve(baseFile))) {
        throw fail(`forms a cycle: ${[...chain, baseFile].join(' → ')}. Remove one of these references.`);
      }
      // If two bases extend the same file, apply that file only once. Applying it again would undo the first base's
      // overrides.
      if (this.layers.some((layer) => resolve(layer.file) === resolve(baseFile))) continue;
      this.add(baseFile, readBase(baseFile, fail), chain);
    }
    this.layers.push({ file, document, values });
  }
}

function readBase(file: string, fail: (message: string) => Error): string {
  try {
    return readTopologyText(file);
  } catch (error) {
    throw fail(`names ${file}, but ${(error as Error).message}`);
  }
}

function readDocument(file: string, text: string): TopologyDocument {
  try {
    return new TopologyDocument(file, text);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new TopologyFileError([{ file, message: 'the brackets or lists are nested too deeply' }]);
  }
}

/**
 * Merges a file's values into those of its base file, key by key. Lists and scalars replace the base's value, and an
 * explicit `null` removes the key.
 */
function merge(base: Values, override: Values, layer: Layer, path: readonly string[]): Values {
  const merged = new Map(Object.entries(base));
  // Keys such as `auth.secret` and `auth.generated` exclude each other. If this file sets one, drop the base's others.
  const alternatives = alternativesAt(path);
  if (alternatives.some((key) => key in override && override[key] !== null)) {
    for (const key of alternatives) if (!(key in override)) merged.delete(key);
  }
  for (const [key, value] of Object.entries(override)) {
    const inner = [...path, key];
    const inherited = merged.get(key);
    // Only an explicit `null` removes a key. An empty value is probably an indentation mistake, and remains an error.
    if (value === null && merged.has(key) && layer.document.typed(inner)) merged.delete(key);
    else if (!isMapping(value) || !isMapping(inherited) || inner.join() === REPLACED_KEY) merged.set(key, value);
    else merged.set(key, merge(inherited, value, layer, inner));
  }
  return Object.fromEntries(merged);
}

function alternativesAt(path: readonly string[]): readonly string[] {
  const kind = entryAt(topologyKeys.entries, path);
  return kind && 'alternatives' in kind ? (kind.alternatives as readonly string[]) : [];
}

/** Returns how many leading keys of a path exist in a nested value. */
function depthOf(value: unknown, [key, ...rest]: Path): number {
  const exists = key !== undefined && typeof value === 'object' && value !== null && Object.hasOwn(value, key);
  return exists ? 1 + depthOf((value as Values)[key], rest) : 0;
}
