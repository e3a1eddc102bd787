import { nearest } from '../../constructs/schema/nearest.js';
import { isMapping } from '../../constructs/schema/value-kind.js';
import { FOREIGN_KEYS } from '../../topology-file/foreign-keys.js';
import type { TopologyDraft } from './draft.js';
import type { SourceFormat } from './source-format.js';

const UNKNOWN =
  'unknown key; check what it does in the chart, and look for an equivalent with `cdk8s-redis-sentinel explain`';

const CHART_DEFAULT = "unchanged from the chart's default, so not converted; the topology's default applies";

/**
 * Applies the source format's conversion rules to all values. Each non-empty key is recorded in the draft as converted
 * or not converted.
 * @returns the paths of all non-empty leaf keys
 */
export function walk(values: Readonly<Record<string, unknown>>, format: SourceFormat, draft: TopologyDraft): string[] {
  const leaves: string[] = [];
  const parents = parentPaths(Object.keys(format.table));
  const isDefault = (value: unknown, key: string) =>
    Object.hasOwn(format.defaults, key) && String(format.defaults[key]) === String(value);
  const convert = (rule: SourceFormat['table'][string], value: unknown, key: string) => {
    leaves.push(...leavesOf(value, key));
    let chosen = value;
    if (isMapping(value)) {
      const others: [string, unknown][] = [];
      for (const [name, one] of Object.entries(value)) {
        if (isDefault(one, `${key}.${name}`)) draft.refuse(`${key}.${name}`, CHART_DEFAULT);
        else others.push([name, one]);
      }
      if (others.length === 0) return;
      chosen = Object.fromEntries(others);
    }
    const reason = rule(draft, chosen, key);
    if (reason === undefined) draft.markConverted(key);
    else draft.refuse(key, reason);
  };
  const visit = (value: unknown, path: readonly string[], off?: string): void => {
    const key = path.join('.');
    const rule = Object.hasOwn(format.table, key) ? format.table[key] : undefined;
    if (isEmpty(value)) return;
    const isOn = off === undefined;
    if (isOn && isDefault(value, key)) {
      draft.refuse(key, CHART_DEFAULT);
      leaves.push(key);
    } else if (isOn && rule !== undefined) {
      convert(rule, value, key);
    } else if (!isMapping(value) || (isOn && !parents.has(key) && path.length > 0)) {
      draft.refuse(key, off ?? unknownKeyReason(path, format));
      leaves.push(...leavesOf(value, key));
    } else {
      visitEntries(value, path, off);
    }
  };
  const visitEntries = (value: Readonly<Record<string, unknown>>, path: readonly string[], off?: string) => {
    const switched = off ?? disabledReason(value, path.join('.'), format);
    for (const [name, one] of inOrder(value, path.length === 0 ? format.order : [])) {
      // The keys of a disabled section are not converted, except for the `enabled` key itself.
      visit(one, [...path, name], name === 'enabled' ? off : switched);
    }
  };
  visit(values, []);
  return leaves;
}

/**
 * Sorts the entries of a mapping for conversion: first the keys in `order`, then the rest, and `global` last. In a
 * conflict, the key that is converted first wins, so specific keys override `global`.
 */
function inOrder(value: Readonly<Record<string, unknown>>, order: readonly string[]): [string, unknown][] {
  const rank = (name: string) =>
    name === 'global' ? order.length + 1 : order.includes(name) ? order.indexOf(name) : order.length;
  return Object.entries(value).sort(([one], [other]) => rank(one) - rank(other));
}

/** If a section of the values is disabled, returns a message that explains why. Otherwise returns undefined. */
function disabledReason(
  value: Readonly<Record<string, unknown>>,
  key: string,
  { offByDefault }: SourceFormat,
): string | undefined {
  // Ignore a top-level `enabled`. It is only a parent chart's switch for including this chart.
  if (key === '') return undefined;
  const { enabled } = value;
  const isOff = enabled === false || enabled === 'false';
  if (!isOff && !(enabled === undefined && offByDefault.includes(key))) return undefined;
  return `\`${key}.enabled\` is ${isOff ? 'false' : 'not true'}, so the key had no effect`;
}

/** Returns all proper prefixes of the dotted paths. For example, `a.b.c` gives `a` and `a.b`. */
function parentPaths(paths: readonly string[]): Set<string> {
  const parts = new Set<string>();
  for (const path of paths) {
    for (let at = path.indexOf('.'); at >= 0; at = path.indexOf('.', at + 1)) parts.add(path.slice(0, at));
  }
  return parts;
}

function unknownKeyReason(path: readonly string[], { table }: SourceFormat): string {
  const advice = FOREIGN_KEYS.advice(path) ?? FOREIGN_KEYS.adviceAnywhere(path);
  if (advice !== undefined) return advice;
  const parent = path.slice(0, -1);
  const siblings = Object.keys(table).flatMap((key) => {
    const parts = key.split('.');
    return parent.every((part, depth) => parts[depth] === part) ? [parts[parent.length] ?? ''] : [];
  });
  const suggestion = nearest(
    path.at(-1) ?? '',
    [...new Set(siblings)].filter((key) => key !== ''),
  );
  return suggestion === undefined
    ? UNKNOWN
    : `did you mean '${suggestion}'? If so, the misspelled key had no effect; correct it and convert again`;
}

/** Whether a value is null, an empty string, or a collection of only empty values. */
function isEmpty(value: unknown): boolean {
  if (value === null || value === undefined || value === '') return true;
  return typeof value === 'object' && Object.values(value).every(isEmpty);
}

function leavesOf(value: unknown, key: string): string[] {
  if (!isMapping(value)) return isEmpty(value) ? [] : [key];
  return Object.entries(value).flatMap(([name, one]) => leavesOf(one, key === '' ? name : `${key}.${name}`));
}
