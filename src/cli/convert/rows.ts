import { amountOf, sizeText } from '../../constructs/schema/quantities.js';
import { isMapping } from '../../constructs/schema/value-kind.js';
import type { Draft, Place, Wins } from './draft.js';

/**
 * What becomes of one key of a foreign file, or of all that is below it.
 * @returns why it is not taken, and what to do; undefined where it is
 */
export type Row = (draft: Draft, value: unknown, key: string) => string | undefined;

/** By path: `sentinel.masterSet`. What has no row is answered by its name, from answers.ts. */
export type Table = Readonly<Record<string, Row>>;

interface Kind {
  /** Converts a foreign value for a topology file. Returns undefined if it is invalid. */
  readonly read: (value: unknown) => unknown;
  readonly wins?: Wins;
  /** What is expected, for a message. */
  readonly what: string;
}

const to =
  ({ read, wins, what }: Kind) =>
  (place: Place): Row =>
  (draft, value, key) => {
    const ours = read(value);
    if (ours === undefined) return `it is not ${what}, or only a template; here it is '${place.replace('$', '')}'`;
    draft.put(place, ours, key, wins);
    return undefined;
  };

/** What a template engine would fill in has no value yet. */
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

/** Of an amount as Kubernetes has it; NaN where it is none. */
export function bytesIn(value: unknown): number {
  const [, amount = '', unit = ''] = /^(\d+(?:\.\d+)?(?:e\d+)?)([a-zA-Z]{0,2})$/.exec(plainText(value) ?? '') ?? [];
  return amount === '' ? Number.NaN : Number(amount) * (UNITS[unit] ?? BINARY_UNITS[unit] ?? Number.NaN);
}

/** As it was written where a topology file knows the unit: `500M` stays. */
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

/** `3s`, `500ms`: in the largest unit in which it is a whole number, of seconds and minutes. */
export function timeOf(milliseconds: number): string {
  if (milliseconds % 1000 !== 0) return `${milliseconds}ms`;
  return milliseconds % 60_000 === 0 ? `${milliseconds / 60_000}m` : `${milliseconds / 1000}s`;
}

function textsIn(value: unknown): unknown {
  if (!isMapping(value)) return undefined;
  const texts = Object.entries(value).map(([name, one]) => [name, plainText(one)] as const);
  return texts.some(([, one]) => one === undefined) ? undefined : Object.fromEntries(texts);
}

/** `[name]` and `[{ name }]`: charts have both. */
function namesIn(value: unknown): unknown {
  if (!Array.isArray(value)) return undefined;
  const names = value.map((one) => plainText(isMapping(one) ? one.name : one));
  return names.includes(undefined) ? undefined : names;
}

export const text = to({ read: plainText, what: 'text' });
export const count = to({
  read: wholeNumber,
  what: 'a whole number',
  wins: (one, other) => Number(one) >= Number(other),
});
export const size = to({
  read: sizeIn,
  what: 'an amount of bytes',
  wins: (one, other) => bytesIn(one) >= bytesIn(other),
});
export const cpu = to({
  read: cpuIn,
  what: 'an amount of CPU',
  wins: (one, other) => Number(amountOf(one)) >= Number(amountOf(other)),
});
export const texts = to({ read: textsIn, what: 'names with texts' });
export const names = to({ read: namesIn, what: 'a list of names' });
/** As Kubernetes has it, which a topology file takes as it is. */
export const object = to({
  read: (value) => (hasTemplate(value) ? undefined : value),
  what: "an object of Kubernetes'",
});
const timeInUnits = (unitMs: number, what: string) =>
  to({
    read: (value) => {
      const number = wholeNumber(value);
      return number === undefined || number === 0 ? undefined : timeOf(number * unitMs);
    },
    what,
  });
export const milliseconds = timeInUnits(1, 'a number of milliseconds');
export const seconds = timeInUnits(1000, 'a number of seconds');

function hasTemplate(value: unknown): boolean {
  return /\{\{|\$\{/.test(JSON.stringify(value));
}

/** A row that accepts any value. @param convert turns the foreign value into the value of `place` */
export function sets(place: Place, convert: (value: unknown, key: string) => unknown, wins?: Wins): Row {
  return (draft, value, key) => {
    draft.put(place, convert(value, key), key, wins);
    return undefined;
  };
}

/** One of `true` and `false` gives the place this value; the other is what there is without it. */
const onlyIf =
  (wanted: boolean) =>
  (place: Place, value: unknown = true): Row =>
  (draft, given, key) => {
    if (!['true', 'false'].includes(String(given))) return 'it is neither true nor false, or only a template';
    if (String(given) === String(wanted)) draft.put(place, value, key);
    return undefined;
  };

export const ifTrue = onlyIf(true);
export const ifFalse = onlyIf(false);

/** It is so here in any case. @param reason where something else is asked for */
export const is =
  (value: unknown, reason: string): Row =>
  (_, given) =>
    String(given) === String(value) ? undefined : reason;

/** Not taken, for a reason that is this chart's own. */
export const not =
  (reason: string): Row =>
  () =>
    reason;

/** All rows of a part, below a key of the chart. */
export function below(key: string, table: Table): Table {
  return Object.fromEntries(Object.entries(table).map(([path, row]) => [`${key}.${path}`, row]));
}
