import { type AnyEntries, correctPathOf, entriesOf, pathsOf } from '../../constructs/schema/mappings.js';
import { nearest } from '../../constructs/schema/nearest.js';
import type { JsonSchema, ValueKind } from '../../constructs/schema/value-kind.js';
import { GROUPS, topologyKeys } from '../../constructs/topology/props.js';
import { alignColumns } from '../../contract/table.js';
import { keyDocs } from '../../topology-file/key-docs.js';
import type { explainCommand } from '../commands/local.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { printResult } from '../shared/terminal.js';

/** The documentation of one key of a topology file, as `explain` shows it. */
export interface Explanation {
  readonly key: string;
  readonly meaning: string;
  readonly type: string;
  /** A description of the default. */
  readonly default: string;
  readonly required: boolean;
  /** An example line for a topology file. */
  readonly example: string;
  /** The nested keys. */
  readonly keys: readonly { readonly key: string; readonly meaning: string }[];
}

export function run(key: string | undefined, { json }: OptionsOf<typeof explainCommand>): void {
  const explanation = key === undefined ? undefined : explain(key);
  if (explanation) printResult(json, explanation, explanationText(explanation));
  else printResult(json, { groups: groups() }, groupsText());
}

/**
 * Looks up the documentation of a key by its dotted path, such as `persistence.size`.
 * @throws UsageError if the key is unknown, with a suggestion if possible
 */
export function explain(key: string): Explanation {
  const path = key.split('.');
  let entries: AnyEntries = topologyKeys.entries;
  let found: ValueKind<unknown> | undefined;
  let above: ValueKind<unknown> | undefined;
  const steps: Step[] = [];
  for (const [depth, name] of path.entries()) {
    found = Object.hasOwn(entries, name) ? entries[name] : undefined;
    if (!found) throw unknownKeyError(path.slice(0, depth), name, Object.keys(entries), path);
    steps.push({ name, siblings: requiredSiblings(name, above), inList: above?.item !== undefined });
    above = found;
    entries = entriesOf(found);
  }
  const kind = found as ValueKind<unknown>;
  const { required = false } = kind;
  const { description, default: byDefault } = keyDocs(path);
  return {
    key,
    meaning: description,
    type: typeText(kind.schema()),
    default: required ? 'must be given' : (byDefault ?? 'none'),
    required,
    example: exampleLine(steps, kind.example),
    keys: summaries(entries, path),
  };
}

/** The top-level keys and their summaries, grouped by topic. */
function groups() {
  return GROUPS.map(({ title, keys }) => ({ title, keys: summaries(keys) }));
}

function summaries(entries: object, parent: readonly string[] = []): Explanation['keys'] {
  const paths = Object.keys(entries).map((name) => [...parent, name]);
  return paths.map((path) => ({ key: path.join('.'), meaning: keyDocs(path).summary }));
}

export function allKeys(): string[] {
  return pathsOf(topologyKeys.entries).map((path) => path.join('.'));
}

function explanationText({ key, meaning, type, default: byDefault, example, keys }: Explanation): string {
  return [
    `${key}: ${meaning}`,
    '',
    `  type     ${type}`,
    `  default  ${byDefault}`,
    `  example  ${example}`,
    ...(keys.length > 0 ? ['', 'Nested keys:'] : []),
    ...alignColumns(keys.map((below) => ['', below.key, below.meaning])),
  ].join('\n');
}

function groupsText(): string {
  const rows = groups().flatMap(({ title, keys }) => [
    '',
    title,
    ...keys.map(({ key, meaning }) => ['', key, meaning]),
  ]);
  return alignColumns(rows).join('\n').trimStart();
}

function unknownKeyError(
  above: readonly string[],
  name: string,
  known: readonly string[],
  path: readonly string[],
): UsageError {
  const dottedPath = [...above, name].join('.');
  const near = nearest(name, known);
  // The key may be in the wrong section, so search the others. Skip the search if the given parent takes no nested
  // keys.
  const elsewhere =
    above.length > 0 && known.length === 0 ? undefined : correctPathOf(topologyKeys.entries, path)?.join('.');
  const suggestion = near === undefined ? elsewhere : [...above, near].join('.');
  if (suggestion) return new UsageError(`'${dottedPath}' is unknown; did you mean '${suggestion}'?`);
  return new UsageError(
    known.length > 0
      ? `'${dottedPath}' is unknown. Valid keys: ${known.join(', ')}. For the values of a Helm chart, run convert.`
      : `'${above.join('.')}' has no nested keys, got '${name}'`,
  );
}

interface Step {
  readonly name: string;
  /** The required keys of the same section, as YAML text. The example would be invalid without them. */
  readonly siblings?: string;
  /** Whether the key belongs to an item of a list. */
  readonly inList: boolean;
}

/**
 * Formats the other keys that an example of `key` needs in order to be valid: the required keys of its section. If the
 * section requires one of several alternative keys, the first is included, unless `key` itself is an alternative.
 * @param above the section that contains `key`
 */
function requiredSiblings(key: string, above: ValueKind<unknown> | undefined): string | undefined {
  if (!above) return undefined;
  const entries = entriesOf(above);
  const names = 'alternatives' in above ? (above.alternatives as readonly string[]) : [];
  const siblings = names.includes(key) ? [] : names.slice(0, 1);
  const needed = Object.keys(entries).filter((name) => name !== key && entries[name]?.required);
  const texts = [...siblings, ...needed].map((name) => `${name}: ${valueText(name, entries[name]?.example ?? '')}`);
  return texts.length > 0 ? texts.join(', ') : undefined;
}

/** Nests an example value in its parent keys to form one line of YAML, such as `persistence: { size: 16Gi }`. */
function exampleLine(steps: readonly Step[], example: string): string {
  const last = steps.at(-1)?.name ?? '';
  return steps.reduceRight(
    (inner, { name, siblings, inList }, depth) => {
      const line = `${siblings ? `${siblings}, ` : ''}${name}: ${inner}`;
      if (depth === 0) return line;
      return inList ? `[{ ${line} }]` : `{ ${line} }`;
    },
    valueText(last, example),
  );
}

function valueText(name: string, example: string): string {
  const value = example.startsWith(`${name}: `) ? example.slice(name.length + 2) : example;
  // Quote a string that would be misread in YAML flow style.
  return /^[^[{"'].*(, |: |[{}[\]#])/.test(value) ? JSON.stringify(value) : value;
}

const NESTED_KEYS = 'nested keys';

function typeText(schema: JsonSchema): string {
  const { type, pattern, enum: choices, anyOf, oneOf, items, properties, additionalProperties } = schema;
  if (Array.isArray(choices)) return choices.length > 1 ? `one of ${choices.join(', ')}` : String(choices[0]);
  if (Array.isArray(anyOf)) return anyOf.map((each: JsonSchema) => typeText(each)).join(', or ');
  if (Array.isArray(oneOf)) {
    const names = oneOf.map((each: { required: string[] }) => each.required[0]);
    return names.length > 1 ? `one of the keys ${names.join(', ')}` : `the key ${names[0]}`;
  }
  if (type === 'array') {
    const each = typeText(items as JsonSchema);
    return each === NESTED_KEYS ? `a list, each with ${NESTED_KEYS}` : `a list, each ${each}`;
  }
  if (type === 'object') {
    if (properties) return NESTED_KEYS;
    return additionalProperties ? 'a map of strings' : 'an object in Kubernetes format';
  }
  if (type === 'integer') return 'a whole number';
  if (type === 'boolean') return 'true or false';
  if (typeof pattern !== 'string') return 'text';
  if (pattern.includes('ms')) return 'a duration: a whole number of ms, s, m or h';
  return pattern.includes('Ki') || pattern.includes(']i)')
    ? 'a size: Ki, Mi, Gi, Ti'
    : 'an amount of CPU: 100m, 0.5, 2';
}
