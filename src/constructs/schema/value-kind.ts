import type { Reading } from './reading.js';

/** A JSON Schema, draft 7: the one that editors know best. */
export type JsonSchema = { readonly [key: string]: unknown };

/**
 * A kind of value that a topology file holds: how it is read, and how a schema and the documentation describe it.
 * Each message says what is allowed, with an example, and what was found instead.
 */
export interface ValueKind<T> {
  /** As it stands in a file: `3s`, `{ downAfter: 3s }`. */
  readonly example: string;
  readonly required?: true;
  schema(): JsonSchema;
  /** @returns undefined where something is wrong, which `at` is then told */
  read(input: unknown, at: Reading): T | undefined;
}

/** Marks a key that must be present in its mapping. */
export function required<T>(kind: ValueKind<T>): ValueKind<T> {
  return { ...kind, required: true };
}

/** The same values, turned into something else. What the kind has besides, such as its entries, stays. */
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

/** The value as the person would recognise it; never a long one, never `[object Object]`. */
export function shown(input: unknown): string {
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

/** A list is an object too, to JavaScript; not to people. */
export function isMapping(input: unknown): input is Readonly<Record<string, unknown>> {
  return typeof input === 'object' && input !== null && !Array.isArray(input);
}
