import { Duration, Size, SizeRoundingBehavior } from 'cdk8s';
import { describeValue, type PropClass, type ValueKind } from './value-kind.js';

// These classes are recognized by a method, because an application may have its own copy of cdk8s.
const SIZE: PropClass = {
  example: 'Size.mebibytes(256)',
  isInstance: (value) => typeof (value as Size | null)?.toKibibytes === 'function',
};
const DURATION: PropClass = {
  example: 'Duration.seconds(5)',
  isInstance: (value) => typeof (value as Duration | null)?.toMilliseconds === 'function',
};

const DURATIONS: Readonly<Record<string, (amount: number) => Duration>> = {
  ms: Duration.millis,
  s: Duration.seconds,
  m: Duration.minutes,
  h: Duration.hours,
};

/**
 * If a duration has no unit and is at least this large, the error message suggests milliseconds. Such a number is
 * unlikely to mean seconds.
 */
const MIN_MILLISECONDS = 100;

/** Returns the schema of a duration, such as `500ms`, `3s`, `5m` or `1h`. */
export function duration(example: string): ValueKind<Duration> {
  const allowed = `a duration such as ${example} (a whole number of ms, s, m or h)`;
  return {
    example,
    propClass: DURATION,
    schema: () => ({ type: 'string', pattern: '^\\d{1,9}(ms|s|m|h)$' }),
    read(input, at) {
      if (typeof input === 'number') return at.error(missingUnitMessage(input, example));
      const [, amount = '', unit = ''] =
        /^(\d{1,9}) ?(ms|[sS]|m|[hH])$/.exec(typeof input === 'string' ? input : '') ?? [];
      return (
        DURATIONS[unit.toLowerCase()]?.(Number(amount)) ?? at.error(`must be ${allowed}, got ${describeValue(input)}`)
      );
    },
  };
}

function missingUnitMessage(input: number, example: string): string {
  const must = `must have a unit, such as ${example}, got the bare number ${input}`;
  if (!Number.isSafeInteger(input) || input < MIN_MILLISECONDS) return must;
  const suggestion = input % 1000 === 0 ? `${input / 1000}s` : `${input}ms`;
  return `${must}. If you mean milliseconds, write ${suggestion}.`;
}

/** The number of bytes in each Kubernetes unit. */
const BYTES: Readonly<Record<string, number>> = {
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
};

const UNITS = [
  ['Ti', Size.tebibytes],
  ['Gi', Size.gibibytes],
  ['Mi', Size.mebibytes],
  ['Ki', Size.kibibytes],
] as const;

/** Returns the schema of a size, written as a Kubernetes quantity, such as `512Mi` or `1.5Gi`. */
export function size(example: string): ValueKind<Size> {
  const allowed = `a size such as ${example} (units: Ki, Mi, Gi, Ti, or the decimal k, M, G, T)`;
  return {
    example,
    propClass: SIZE,
    schema: () => ({ type: 'string', pattern: '^\\d{1,9}(\\.\\d{1,3})?([kMGT]|[KMGT]i)$' }),
    read(input, at) {
      if (typeof input === 'number') {
        return at.error(`must have a unit, such as ${example}, got the bare number ${input}`);
      }
      const [, amount = '', unit = ''] =
        /^(\d{1,9}(?:\.\d{1,3})?)([kMGT]|[KMGT]i)$/.exec(typeof input === 'string' ? withStandardUnit(input) : '') ??
        [];
      const bytes = Number(amount) * (BYTES[unit] ?? Number.NaN);
      return Number.isNaN(bytes) ? at.error(`must be ${allowed}, got ${describeValue(input)}`) : sizeOf(bytes, unit);
    },
  };
}

/** Rewrites `1 GiB` or `1gi` as `1Gi`. `1GB` stays an error, because it is decimal for Kubernetes and binary for Redis. */
function withStandardUnit(size: string): string {
  return size.replace(/ ?([kmgt])ib?$/i, (_, prefix: string) => `${prefix.toUpperCase()}i`);
}

/**
 * Converts bytes to a `Size` whose amount is an integer. It uses the unit `preferred` if possible, and otherwise the
 * largest binary unit that gives an integer.
 */
function sizeOf(bytes: number, preferred = ''): Size {
  const units = [...UNITS].sort(([a], [b]) => Number(b === preferred) - Number(a === preferred));
  const [unit, make] = units.find(([name]) => Number.isInteger(bytes / (BYTES[name] ?? 1))) ?? UNITS[3];
  return make(bytes / (BYTES[unit] ?? 1));
}

/** Converts a Kubernetes quantity to a number of bytes or CPUs. Returns undefined if it is missing or invalid. */
export function amountOf(quantity: unknown): number | undefined {
  const [, amount = '', unit = ''] = /^([\d.]+(?:e\d+)?)(m|[kMGT]|[KMGT]i)?$/.exec(String(quantity ?? '')) ?? [];
  if (amount === '') return undefined;
  return unit === 'm' ? Number(amount) / 1000 : Number(amount) * (BYTES[unit] ?? 1);
}

/** Formats bytes in the largest binary unit that gives a whole number, such as `1536Mi`. */
export function sizeText(bytes: number): string {
  return sizeOf(bytes).asString();
}

/** Returns the schema of an amount of CPU, such as `100m`, `0.5` or `2`. */
export function cpu(): ValueKind<string> {
  return {
    example: '100m',
    fromObject: ({ amount }) => amount,
    schema: () => ({ type: ['string', 'number'], pattern: '^(\\d+m|\\d+(\\.\\d{1,3})?)$' }),
    read(input, at) {
      const text = typeof input === 'number' ? String(input) : input;
      if (typeof text === 'string' && /^(\d+m|\d+(\.\d{1,3})?)$/.test(text)) return text;
      return at.error(`must be a CPU quantity such as 100m (0.1 CPU) or 2, got ${describeValue(input)}`);
    },
  };
}

/** Converts a duration to milliseconds, without throwing on a fraction. */
export function milliseconds(duration: Duration): number {
  return duration.toMilliseconds({ integral: false });
}

/** Converts a duration to seconds, without throwing on a fraction. */
export function seconds(duration: Duration): number {
  return milliseconds(duration) / 1000;
}

/** Converts a size to whole bytes, rounded down. */
export function bytes(size: Size): number {
  return Math.floor(size.toKibibytes({ rounding: SizeRoundingBehavior.NONE }) * 1024);
}

export const KIB = 2 ** 10;
export const MIB = 2 ** 20;
