import { nearest } from './nearest.js';
import { anyOf, describeValue, isMapping, type ValueKind } from './value-kind.js';

/** Returns a schema that accepts one of a fixed set of words. */
export function choice<const T extends string>(...choices: T[]): ValueKind<T> {
  return {
    example: choices[0] ?? '',
    schema: () => ({ enum: choices }),
    read(input, at) {
      if (choices.includes(input as T)) return input as T;
      const suggestion = typeof input === 'string' ? nearest(input, choices) : undefined;
      return at.error(
        `must be ${anyOf(choices)}, got ${describeValue(input)}${suggestion ? `; did you mean ${suggestion}?` : ''}`,
      );
    },
  };
}

/** Returns a schema that accepts one of the keys of `values`, and converts it to the corresponding value. */
export function named<T>(values: Readonly<Record<string, T>>): ValueKind<T> {
  const names = choice(...Object.keys(values));
  return {
    ...names,
    read(input, at) {
      const name = names.read(input, at);
      return name === undefined ? undefined : values[name];
    },
  };
}

export function text(example: string): ValueKind<string> {
  return {
    example,
    schema: () => ({ type: 'string' }),
    read(input, at) {
      if (typeof input === 'string') return input;
      if (typeof input === 'number' || typeof input === 'boolean') {
        return at.error(`must be a string. Put it in quotes: '${at.typed ?? input}'.`);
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
      if (Number.isSafeInteger(input)) return input as number;
      return at.error(`must be a whole number such as ${example}, got ${describeValue(input)}`);
    },
  };
}

export function flag(): ValueKind<boolean> {
  return {
    example: 'true',
    schema: () => ({ type: 'boolean' }),
    read: (input, at) =>
      typeof input === 'boolean' ? input : at.error(`must be true or false, got ${describeValue(input)}`),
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
      const texts: Record<string, string> = {};
      for (const [name, one] of Object.entries(input)) texts[name] = value.read(one, at.at(name)) ?? '';
      return texts;
    },
  };
}

export function listOf<T>(item: ValueKind<T>, example = `[${item.example}]`): ValueKind<readonly T[]> {
  return {
    // A list of mappings exposes its items' keys, so that they can be looked up and documented.
    ...('entries' in item && { entries: item.entries, isList: true }),
    example,
    schema: () => ({ type: 'array', items: item.schema() }),
    read(input, at) {
      if (!Array.isArray(input)) return at.error(`must be a list such as ${example}, got ${describeValue(input)}`);
      return input.flatMap((each, i) => item.read(each, at.at(i)) ?? []);
    },
  };
}
