import { dirname, isAbsolute, join, resolve } from 'node:path';
import { entryAt } from '../constructs/schema/mappings.js';
import type { Path } from '../constructs/schema/read-context.js';
import { describeValue, isMapping } from '../constructs/schema/value-kind.js';
import { topologyKeys } from '../constructs/topology/keys.js';
import { TopologyDocument } from './document.js';
import { type Problem, sortProblems, TopologyFileError } from './problem.js';
import { readTopologyText } from './read.js';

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
export class LayeredTopology {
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
    const { extends: extended, ...values } = document.value ?? {};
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
    const document = new TopologyDocument(text);
    if (document.value) return document;
    const problems = document.errors.map(({ offset, message }) => ({
      file,
      position: document.position(offset),
      message,
    }));
    throw new TopologyFileError(sortProblems(problems));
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
