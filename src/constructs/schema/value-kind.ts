import { nearest, sameKey } from './nearest.js';
import type { ReadContext } from './read-context.js';

/** A JSON Schema in draft 7, which editors support best. */
export type JsonSchema = { readonly [key: string]: unknown };

/**
 * The schema of a value in a topology file: its parser, JSON Schema and example. Each error message gives the allowed
 * values, an example and the value that was found.
 */
export interface ValueKind<T> {
  /** A valid value in YAML, for error messages and documentation. */
  readonly example: string;
  readonly required?: true;
  /** Set if the prop is an instance of a class, and so differs from the value in a topology file. */
  readonly propClass?: PropClass;
  /** The schema of the items, if the value is a list. */
  readonly item?: ValueKind<unknown>;
  /** Converts an object that a prop accepts instead of a string, such as a cdk8s `Cron`. `beside` has the other options. */
  fromObject?(value: Readonly<Record<string, unknown>>, at: ReadContext, beside?: unknown): unknown;
  schema(): JsonSchema;
  /** Parses the input. If the input is invalid, records the errors in `at`. */
  read(input: unknown, at: ReadContext): T | undefined;
}

/** The class of a prop's value. */
export interface PropClass {
  /** An expression that creates a value, for error messages. */
  readonly example: string;
  /** Whether a wrong value could be a password, which no error may show. */
  readonly isSensitive?: boolean;
  isInstance(value: unknown): boolean;
}

export function required<T>(kind: ValueKind<T>): ValueKind<T> {
  return { ...kind, required: true };
}

/**
 * Returns a schema that converts each valid value with `map`. Other properties of `kind`, such as its entries, are
 * kept.
 */
export function mapped<W extends ValueKind<unknown>, U>(
  kind: W,
  map: (value: W extends ValueKind<infer T> ? T : never) => U,
): Omit<W, 'read'> & ValueKind<U> {
  return {
    ...kind,
    read(input, at) {
      const value = at.valid(() => kind.read(input, at));
      return value === undefined ? undefined : map(value as Parameters<typeof map>[0]);
    },
  };
}

export function describeValue(input: unknown): string {
  if (input === null || input === undefined) return 'nothing';
  if (Array.isArray(input)) return 'a list';
  if (typeof input === 'function') return 'a function';
  if (isOpaque(input)) return `a ${input.constructor.name}`;
  if (typeof input === 'object')
    return Object.keys(input).length > 0 ? `keys (${Object.keys(input).join(', ')})` : '{}';
  const text = String(input);
  const short = text.length > 60 ? `${text.slice(0, 60)}…` : text;
  return typeof input === 'string' ? `'${short}'` : short;
}

export function anyOf(allowed: readonly string[]): string {
  return allowed.length < 2 ? allowed.join('') : `${allowed.slice(0, -1).join(', ')} or ${allowed.at(-1)}`;
}

export function isMapping(input: unknown): input is Readonly<Record<string, unknown>> {
  return typeof input === 'object' && input !== null && !Array.isArray(input) && !isOpaque(input);
}

/** Whether an object has content, but no keys. It would otherwise pass for empty options, as after a forgotten `await`. */
function isOpaque(input: unknown): input is object {
  return input instanceof Promise || input instanceof Map || input instanceof Set;
}

/** Returns the word that the input stands for. A file may also spell it as in TypeScript, such as `Spread.PREFERRED`. */
export function wordOf<T extends string>(input: unknown, words: readonly T[], at: ReadContext): T | undefined {
  if (words.includes(input as T)) return input as T;
  if (!at.isLenient || typeof input !== 'string') return undefined;
  return words.find((word) => sameKey(word, input.replace(/^[A-Z][A-Za-z]+\.(?=[A-Z])/, '')));
}

/** Returns the boolean that the input stands for. A file may also quote it, or use the words of YAML 1.1. */
export function booleanOf(input: unknown, at: ReadContext): boolean | undefined {
  if (typeof input === 'boolean') return input;
  if (!at.isLenient) return undefined;
  if (wordOf(input, ['true', 'yes', 'on'], at)) return true;
  return wordOf(input, ['false', 'no', 'off'], at) ? false : undefined;
}

/** Converts a quoted whole number in a file to a number. Returns any other input unchanged. */
export function unquoted(input: unknown, at: ReadContext): unknown {
  return at.isLenient && typeof input === 'string' && /^(0|-?[1-9]\d*)$/.test(input) ? Number(input) : input;
}

/** Returns a schema that accepts one of a fixed set of words. */
export function choice<const T extends string>(...choices: T[]): ValueKind<T> {
  return {
    example: choices[0] ?? '',
    schema: () => ({ enum: choices }),
    read(input, at) {
      const word = wordOf(input, choices, at);
      if (word !== undefined) return word;
      const suggestion = typeof input === 'string' ? nearest(input, choices) : undefined;
      return at.error(
        `must be ${anyOf(choices)}, got ${describeValue(input)}${suggestion ? `; did you mean ${suggestion}?` : ''}`,
      );
    },
  };
}

/** Returns a schema that accepts one of the keys of `values`, and converts it to the corresponding value. */
export function named<T>(values: Readonly<Record<string, T>>): ValueKind<T> {
  return mapped(choice(...Object.keys(values)), (name) => values[name] as T);
}

export function text(example: string): ValueKind<string> {
  return {
    example,
    schema: () => ({ type: 'string' }),
    read(input, at) {
      if (typeof input === 'string') return input;
      if (typeof input === 'number' || typeof input === 'boolean') {
        // The original text keeps a version such as 8.10, which YAML reads as 8.1.
        return at.hint('typed') ?? at.error(`must be a string. Put it in quotes: '${input}'.`);
      }
      return at.error(`must be a string such as ${example}, got ${describeValue(input)}`);
    },
  };
}

/** Returns the schema of an integer. Its range is validated separately. */
export function count(example: number): ValueKind<number> {
  return {
    example: String(example),
    schema: () => ({ type: 'integer' }),
    read(input, at) {
      const number = unquoted(input, at);
      if (Number.isSafeInteger(number)) return number as number;
      return at.error(`must be a whole number such as ${example}, got ${describeValue(input)}`);
    },
  };
}

export function flag(): ValueKind<boolean> {
  return {
    example: 'true',
    schema: () => ({ type: 'boolean' }),
    read: (input, at) => booleanOf(input, at) ?? at.error(`must be true or false, got ${describeValue(input)}`),
  };
}

/** Returns the schema of a mapping from arbitrary names to strings, such as labels. */
export function textsByName(example: string): ValueKind<Readonly<Record<string, string>>> {
  const value = text('"yes"');
  return {
    example,
    schema: () => ({ type: 'object', additionalProperties: { type: 'string' } }),
    read(input, at) {
      if (!isMapping(input))
        return at.error(`must be a mapping of strings such as ${example}, got ${describeValue(input)}`);
      if (Object.hasOwn(input, 'constructor'))
        at.at('constructor').unknown('is a key that cdk8s cannot write. Choose another one.');
      return Object.fromEntries(Object.entries(input).map(([name, one]) => [name, value.read(one, at.at(name)) ?? '']));
    },
  };
}

export function listOf<T>(item: ValueKind<T>, example = `[${item.example}]`): ValueKind<readonly T[]> {
  return {
    // A list of mappings exposes its items' keys, so that they can be looked up and documented.
    ...('entries' in item && { entries: item.entries }),
    item,
    example,
    schema: () => ({ type: 'array', items: item.schema() }),
    read(input, at) {
      if (!Array.isArray(input)) return at.error(`must be a list such as ${example}, got ${describeValue(input)}`);
      return input.flatMap((each, i) => item.read(each, at.at(i)) ?? []);
    },
  };
}
