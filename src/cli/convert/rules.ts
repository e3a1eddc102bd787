import { amountOf, sizeText } from '../../constructs/schema/quantities.js';
import { isMapping } from '../../constructs/schema/value-kind.js';
import type { ConflictResolver, KeyPath, TopologyDraft } from './draft.js';

/**
 * The conversion rule for one key of the input file. On success, the rule writes to the draft and returns undefined.
 * Otherwise it returns the reason why the key cannot be converted.
 */
export type ConversionRule = (draft: TopologyDraft, value: unknown, key: string) => string | undefined;

/** Conversion rules, indexed by the dotted path of a key in the input file. A rule also handles all nested keys. */
export type RuleTable = Readonly<Record<string, ConversionRule>>;

interface Kind {
  /** Converts a value from the input file to its form in a topology file. Returns undefined if it is invalid. */
  readonly read: (value: unknown) => unknown;
  readonly wins?: ConflictResolver;
  /** The expected type of value, for error messages. */
  readonly what: string;
}

const ruleFactory =
  ({ read, wins, what }: Kind) =>
  (keyPath: KeyPath): ConversionRule =>
  (draft, value, key) => {
    const converted = read(value);
    if (converted === undefined) return `the value is a template, or is not ${what}; set '${keyPath.replace('$', '')}'`;
    draft.put(keyPath, converted, key, wins);
    return undefined;
  };

/** Converts a scalar to a string. Returns undefined for other values, templates and variable references. */
export function plainText(value: unknown): string | undefined {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  return typeof value === 'string' && !/\{\{|\$\{|\$\(/.test(value) ? value.trim() : undefined;
}

export function wholeNumber(value: unknown): number | undefined {
  const text = plainText(value);
  return text !== undefined && /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

const UNITS: Readonly<Record<string, number>> = { '': 1, m: 1e-3, k: 1e3, K: 1e3, M: 1e6, G: 1e9, T: 1e12 };
const BINARY_UNITS: Readonly<Record<string, number>> = { Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, Ti: 2 ** 40 };

/** Parses a Kubernetes quantity into bytes. Returns NaN if the quantity is invalid. */
export function bytesIn(value: unknown): number {
  const [, amount = '', unit = ''] = /^(\d+(?:\.\d+)?(?:e\d+)?)([a-zA-Z]{0,2})$/.exec(plainText(value) ?? '') ?? [];
  return amount === '' ? Number.NaN : Number(amount) * (UNITS[unit] ?? BINARY_UNITS[unit] ?? Number.NaN);
}

/** Converts a Kubernetes quantity to a size for a topology file, keeping the original spelling if possible. */
function sizeIn(value: unknown): string | undefined {
  const bytes = bytesIn(value);
  if (!(bytes >= 1)) return undefined;
  const text = String(plainText(value));
  return /^\d{1,9}(\.\d{1,3})?([kMGT]|[KMGT]i)$/.test(text) ? text : sizeText(Math.ceil(bytes / 1024) * 1024);
}

function cpuIn(value: unknown): string | number | undefined {
  const text = plainText(value) ?? '';
  if (!/^(\d+m|\d+(\.\d{1,3})?)$/.test(text) || amountOf(text) === 0) return undefined;
  return text.endsWith('m') ? text : Number(text);
}

/** Formats a duration in the largest unit that gives a whole number: `2m`, `5s` or `1500ms`. */
export function durationText(milliseconds: number): string {
  if (milliseconds % 1000 !== 0) return `${milliseconds}ms`;
  return milliseconds % 60_000 === 0 ? `${milliseconds / 60_000}m` : `${milliseconds / 1000}s`;
}

function textsIn(value: unknown): unknown {
  if (!isMapping(value)) return undefined;
  const texts = Object.entries(value).map(([name, one]) => [name, plainText(one)] as const);
  return texts.some(([, one]) => one === undefined) ? undefined : Object.fromEntries(texts);
}

/** Reads a list of names or of `{ name }` objects. */
function namesIn(value: unknown): unknown {
  if (!Array.isArray(value)) return undefined;
  const names = value.map((one) => plainText(isMapping(one) ? one.name : one));
  return names.includes(undefined) ? undefined : names;
}

export const text = ruleFactory({ read: plainText, what: 'text' });
export const count = ruleFactory({
  read: wholeNumber,
  what: 'a whole number',
  wins: (one, other) => Number(one) >= Number(other),
});
export const size = ruleFactory({
  read: sizeIn,
  what: 'an amount of bytes',
  wins: (one, other) => bytesIn(one) >= bytesIn(other),
});
export const cpu = ruleFactory({
  read: cpuIn,
  what: 'an amount of CPU',
  wins: (one, other) => Number(amountOf(one)) >= Number(amountOf(other)),
});
export const texts = ruleFactory({ read: textsIn, what: 'a map of strings' });
export const names = ruleFactory({ read: namesIn, what: 'a list of names' });
/** Creates a rule that copies a Kubernetes structure unchanged. The rule rejects values with `{{` or `${` in them. */
export const object = ruleFactory({
  read: (value) => (hasTemplate(value) ? undefined : value),
  what: 'a Kubernetes object',
});
const timeInUnits = (unitMs: number, what: string) =>
  ruleFactory({
    read: (value) => {
      const number = wholeNumber(value);
      return number === undefined || number === 0 ? undefined : durationText(number * unitMs);
    },
    what,
  });
export const milliseconds = timeInUnits(1, 'a number of milliseconds');
export const seconds = timeInUnits(1000, 'a number of seconds');

function hasTemplate(value: unknown): boolean {
  return /\{\{|\$\{/.test(JSON.stringify(value));
}

/**
 * Creates a conversion rule that accepts any value and stores it at the topology key `keyPath`.
 * @param convert computes the value to store from the input file's value
 */
export function sets(
  keyPath: KeyPath,
  convert: (value: unknown, key: string) => unknown,
  wins?: ConflictResolver,
): ConversionRule {
  return (draft, value, key) => {
    draft.put(keyPath, convert(value, key), key, wins);
    return undefined;
  };
}

/**
 * The shared implementation of `ifTrue` and `ifFalse`, which create conversion rules for boolean keys. If the boolean
 * in the input file equals `wanted`, the rule sets the topology key `keyPath` to `value`.
 */
const onlyIf =
  (wanted: boolean) =>
  (keyPath: KeyPath, value: unknown = true): ConversionRule =>
  (draft, input, key) => {
    if (!['true', 'false'].includes(String(input))) return 'the value is a template, or is not true or false';
    if (String(input) === String(wanted)) draft.put(keyPath, value, key);
    return undefined;
  };

export const ifTrue = onlyIf(true);
export const ifFalse = onlyIf(false);

/**
 * Creates a conversion rule for a setting that is always `value` in a topology and cannot be configured. Any
 * other value in the input file is reported as not converted, with `reason`.
 */
export const is =
  (value: unknown, reason: string): ConversionRule =>
  (_, input) =>
    String(input) === String(value) ? undefined : reason;

/** Creates a rule that always reports its key as not converted, with `reason`. */
export const not =
  (reason: string): ConversionRule =>
  () =>
    reason;

/** Returns a copy of a rule table in which every path is prefixed with `key` and a dot. */
export function below(key: string, table: RuleTable): RuleTable {
  return Object.fromEntries(Object.entries(table).map(([path, rule]) => [`${key}.${path}`, rule]));
}
