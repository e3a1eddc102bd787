import { nearest, sameKey } from './nearest.js';
import type { ReadContext } from './read-context.js';
import { anyOf, booleanOf, describeValue, isMapping, type JsonSchema, type ValueKind, wordOf } from './value-kind.js';

/**
 * Maps each prop of the interface `P` to the schema (`ValueKind`) of its key in a topology file. Omitting a prop is a
 * compile error. The key's description and default come from the prop's docstring (see topology-file/key-docs.ts).
 */
export type EntriesOf<P> = { readonly [K in keyof P]-?: ValueKind<NonNullable<P[K]>> };

export type AnyEntries = Readonly<Record<string, ValueKind<unknown>>>;

/** Returns the schemas of a mapping's keys, or an empty record if `kind` is not a mapping. */
export function entriesOf(kind: ValueKind<unknown>): AnyEntries {
  return 'entries' in kind ? (kind.entries as AnyEntries) : {};
}

/** Returns the schema of the value at a path. List indexes are ignored. */
export function entryAt(entries: AnyEntries, path: readonly PropertyKey[]): ValueKind<unknown> | undefined {
  const [first = '', ...rest] = path.filter((step) => typeof step === 'string');
  const found = Object.hasOwn(entries, first) ? entries[first] : undefined;
  return found && rest.length > 0 ? entryAt(entriesOf(found), rest) : found;
}

/** The schema of a value that has nested keys. */
export interface Mapping<P> extends ValueKind<P> {
  readonly entries: AnyEntries;
}

/**
 * Returns the schema of a YAML mapping with a fixed set of keys. The error for an unknown key suggests the key that was
 * probably meant.
 * @param example a valid value to show in error messages. It may include the key, as in `store: { name: vault }`.
 */
export function mapping<P extends object>(entries: EntriesOf<P>, example: string): Mapping<P> {
  const known = entries as AnyEntries;
  return {
    example,
    entries: known,
    schema: () => schemaOf(known),
    read(input, at) {
      if (mayBePassword(input, at)) return at.error(`must be a mapping such as ${example}, got ${typeof input}`);
      if (!isMapping(input)) {
        return at.error(`must be a mapping such as ${example}, got ${describeValue(input)}${hintOf(known, input)}`);
      }
      return readEntries(known, input, at, example) as P;
    },
  };
}

/** Whether the user may have written a password instead of a reference to its Secret. No error may show such a value. */
function mayBePassword(input: unknown, at: ReadContext): boolean {
  return (typeof input === 'string' || typeof input === 'number') && /^auth$|password$/i.test(String(at.path.at(-1)));
}

/** Returns a hint for a value that should have been a mapping, or an empty string. */
function hintOf(known: AnyEntries, input: unknown): string {
  const missingSpaceHint = typeof input === 'string' ? withSpace(input) : undefined;
  if (missingSpaceHint !== undefined) return `. ${missingSpaceHint}`;
  const canBeEmpty = Object.values(known).every(({ required }) => !required);
  return input === null && canBeEmpty ? '. Write {} after the colon to use the defaults.' : '';
}

/** Returns a hint if the space after a colon is missing, as in `key:value`. */
function withSpace(typed: string): string | undefined {
  const [, key, value] = /^([A-Za-z][\w-]*):(\S.*)$/.exec(typed) ?? [];
  return key === undefined ? undefined : `Add a space after the colon: '${key}: ${value}'.`;
}

function readEntries(entries: AnyEntries, input: Readonly<Record<string, unknown>>, at: ReadContext, example: string) {
  const values: Record<string, unknown> = {};
  const tooShallow = keysOfEmptyMappings(entries, input);
  for (const [key, kind] of Object.entries(entries)) {
    const child = at.at(key);
    if ([...tooShallow.values()].includes(key)) continue;
    if (Object.hasOwn(input, key) && input[key] !== undefined) {
      const value = child.valid(() => kind.read(input[key], child));
      if (value !== undefined) values[key] = value;
    } else if (kind.required) {
      child.error(`is required. Add it, as in ${example}`);
    }
  }
  const known = Object.keys(entries);
  for (const key of Object.keys(input)) {
    const parent = tooShallow.get(key);
    if (parent !== undefined) at.at(key).unknown(`belongs under '${parent}'. Indent it by 2 more spaces.`);
    else if (!Object.hasOwn(entries, key) && input[key] !== undefined) reportUnknown(at.at(key), key, known);
  }
  return values;
}

/**
 * Finds keys that the user forgot to indent, and maps each one to its intended parent. It looks for an unknown key that
 * follows a key without a value, and would be valid as a child of that key.
 */
function keysOfEmptyMappings(
  entries: AnyEntries,
  input: Readonly<Record<string, unknown>>,
): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  let empty: string | undefined;
  for (const [key, value] of Object.entries(input)) {
    const entry = Object.hasOwn(entries, key) ? entries[key] : undefined;
    if (entry) empty = value === null ? key : undefined;
    else if (empty !== undefined && Object.hasOwn(entriesOf(entries[empty] as ValueKind<unknown>), key)) {
      found.set(key, empty);
    }
  }
  return found;
}

/** Records the error for an unknown key, with the best available hint. */
export function reportUnknown(at: ReadContext, key: string, known: readonly string[]): void {
  const suggestion = nearest(key, known);
  const hint = withSpace(key) ?? (suggestion === undefined ? at.hint('elsewhere') : undefined);
  if (hint !== undefined) at.unknown(`is unknown here. ${hint}`);
  else if (suggestion) at.unknown(`is unknown here; did you mean '${suggestion}'?`);
  else at.unknown(`is unknown here. The valid keys are ${known.join(', ')}.`);
}

function schemaOf(entries: AnyEntries): JsonSchema {
  const properties = Object.entries(entries).map(([key, kind]) => [key, kind.schema()]);
  const needed = Object.entries(entries).flatMap(([key, { required }]) => (required ? [key] : []));
  return {
    type: 'object',
    additionalProperties: false,
    properties: Object.fromEntries(properties),
    ...(needed.length > 0 && { required: needed }),
  };
}

/** Returns a schema that accepts a keyword (a key of `keywords`) or a YAML mapping that matches `nested`. */
export function either<T>(
  keywords: Readonly<Record<string, T>>,
  nested: Mapping<T> | Alternatives<T>,
): Mapping<T> | Alternatives<T> {
  const choices = Object.keys(keywords);
  const allowed = anyOf([...choices, ...shapesOf(nested)]);
  const isFlag = choices.includes('true');
  return {
    ...nested,
    example: choices[0] ?? nested.example,
    schema: () => ({ anyOf: [{ enum: isFlag ? [true, false] : choices }, nested.schema()] }),
    read(input, at) {
      if (isMapping(input))
        return 'alternatives' in nested ? nested.choose(input, at, choices) : nested.read(input, at);
      const typed = typeof input === 'string' || typeof input === 'boolean' ? String(input) : undefined;
      const keyword = isFlag ? booleanOf(input, at)?.toString() : wordOf(input, choices, at);
      if (keyword !== undefined && Object.hasOwn(keywords, keyword)) return keywords[keyword];
      const suggestion = typed === undefined ? undefined : nearest(typed, choices);
      const hint = suggestion && suggestion !== typed ? `; did you mean ${suggestion}?` : '';
      const got = hint === '' && mayBePassword(input, at) ? typeof input : describeValue(input);
      return at.error(`must be ${allowed}, got ${got}${hint}`);
    },
  };
}

function shapesOf(nested: Mapping<unknown> | Alternatives<unknown>): string[] {
  if ('alternatives' in nested) return nested.alternatives.map((alternative) => `{ ${alternative}: … }`);
  const [first = ''] = Object.keys(nested.entries);
  return [`{ ${first}: … }`];
}

/** Returns a schema that accepts `true` (enabled with all defaults), `false` (disabled), or a mapping of options. */
export function flagOr<P extends object>(entries: EntriesOf<P>, example: string): ValueKind<boolean | P> {
  return either<boolean | P>({ true: true, false: false }, mapping(entries, example));
}

/** Resolves a prop that is read by `flagOr`: `true` becomes empty options, and `false` becomes undefined. */
export function optionsOf<P extends object>(prop: boolean | P = false): Partial<P> | undefined {
  return prop === true ? {} : prop || undefined;
}

/** A mapping that must have exactly one of several alternative keys. */
export interface Alternatives<T> extends ValueKind<T> {
  readonly alternatives: readonly string[];
  readonly entries: AnyEntries;
  /**
   * Parses the input like `read`. `keywords` lists the plain words that are allowed instead of a mapping, so that the
   * error message can name them.
   */
  choose(input: unknown, at: ReadContext, keywords: readonly string[]): T | undefined;
}

/**
 * Returns the schema of a mapping with exactly one of several alternative keys. Unlike a union, it reports only the
 * errors of the chosen alternative.
 * @param alternativeEntries the alternative keys
 * @param commonEntries the keys that may accompany any alternative
 */
export function alternatives<W extends object, B extends object, T>(
  alternativeEntries: EntriesOf<W>,
  commonEntries: EntriesOf<B>,
  make: (alternative: Partial<W>, commonEntries: B) => T,
): Alternatives<T> {
  const each = alternativeEntries as AnyEntries;
  const nested = commonEntries as AnyEntries;
  const names = Object.keys(each);
  const choose = (input: unknown, at: ReadContext, keywords: readonly string[]): T | undefined => {
    const keys = isMapping(input) ? Object.keys(input) : [];
    const chosen = keys.filter((key) => Object.hasOwn(each, key));
    const name = chosen[0];
    const unknown = name === undefined ? keys.filter((key) => !Object.hasOwn(nested, key) && !nearest(key, names)) : [];
    for (const key of unknown)
      at.at(key).unknown(`is unknown here. The valid keys are ${[...names, ...Object.keys(nested)].join(', ')}.`);
    if (unknown.length > 0) return undefined;
    if (!isMapping(input) || name === undefined || chosen.length > 1) {
      const typed = typeof input === 'string' ? input : keys.join();
      const suggestion = chosen.length > 0 ? undefined : nearest(typed, names);
      const hint = suggestion && suggestion !== typed ? `; did you mean ${suggestion}?` : '';
      const allowed = anyOf([...keywords, ...names.map((alternative) => `{ ${alternative}: … }`)]);
      return at.error(`must be ${allowed}, got ${describeValue(input)}${hint}`);
    }
    return at.valid(() => {
      const entries = { [name]: each[name] as ValueKind<unknown>, ...nested };
      const { [name]: value, ...common } = readEntries(entries, input, at, name);
      return make({ [name]: value } as Partial<W>, common as B);
    });
  };
  return {
    alternatives: names,
    entries: { ...each, ...nested },
    example: `{ ${names[0]}: ${each[names[0] ?? '']?.example} }`,
    schema: () => ({
      ...schemaOf({ ...each, ...nested }),
      oneOf: names.map((name) => ({ required: [name] })),
    }),
    choose,
    read: (input, at) => choose(input, at, []),
  };
}

/** Returns the path of every key, including nested keys. */
export function pathsOf(entries: AnyEntries, above: readonly string[] = []): string[][] {
  return Object.entries(entries).flatMap(([name, kind]) => {
    const path = [...above, name];
    return [path, ...pathsOf(entriesOf(kind), path)];
  });
}

/**
 * Returns the correct path for a key that the user put in the wrong place, or undefined if no valid key has that name.
 * If several paths qualify, the one that shares the longest prefix with `path` wins. Then the shorter path wins. A
 * top-level key such as `replicas` that fits several paths equally gets none.
 */
export function correctPathOf(entries: AnyEntries, path: readonly string[]): readonly string[] | undefined {
  const key = path.at(-1) ?? '';
  const shared = (other: readonly string[]) => {
    const end = other.findIndex((step, i) => step !== path[i]);
    return end < 0 ? other.length : end;
  };
  const [best, second] = pathsOf(entries)
    .filter((other) => sameKey(other.at(-1) ?? '', key))
    .sort((a, b) => shared(b) - shared(a) || a.length - b.length);
  return path.length === 1 && best?.length === second?.length ? undefined : best;
}
