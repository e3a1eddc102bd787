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
  schema(): JsonSchema;
  /** Parses the input. If the input is invalid, records the errors in `at`. */
  read(input: unknown, at: ReadContext): T | undefined;
}

/** The class of a prop's value. */
export interface PropClass {
  /** An expression that creates a value, for error messages. */
  readonly example: string;
  isInstance(value: unknown): boolean;
}

/** Throws if plain JavaScript has passed a value of another type to a factory, such as `Persistence.appendOnly()`. */
export function assertInstance({ example, isInstance }: PropClass, value: unknown): void {
  if (!isInstance(value)) throw new Error(`Expected a value such as ${example}, got ${describeValue(value)}.`);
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
  return typeof input === 'object' && input !== null && !Array.isArray(input);
}
