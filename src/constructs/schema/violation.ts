import type { Size } from 'cdk8s';
import { bytes, sizeText } from './quantities.js';
import { hasFormat } from './tokens.js';

/** A validation error in the props of a topology. */
export interface Violation {
  /**
   * The path of the invalid value, such as `['writeSafety', 'maxLag']`. Its strings are the keys of a topology file,
   * and its numbers are list indexes.
   */
  readonly path: readonly (string | number)[];
  /** A description of the error and of its fix. */
  readonly message: string;
}

/** Matches a DNS subdomain (RFC 1123), the format of most Kubernetes object names. It does not check the length. */
export const DNS_SUBDOMAIN = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

export function violation(path: Violation['path'], rule: string, got: unknown, fix: string): Violation {
  return { path, message: `${rule}, got '${got}'. ${fix}` };
}

export const QUALIFIED_NAME = /^([a-z0-9]([-a-z0-9.]*[a-z0-9])?\/)?[A-Za-z0-9]([-\w.]{0,61}[A-Za-z0-9])?$/;
export const LABEL_VALUE = /^([A-Za-z0-9]([-\w.]{0,61}[A-Za-z0-9])?)?$/;

/** Whether the name is a DNS label (RFC 1123), as a namespace must be. */
export function isDnsLabel(name: string): boolean {
  return hasFormat(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/, name) && name.length <= 63;
}

export function isDnsSubdomain(name: string): boolean {
  return hasFormat(DNS_SUBDOMAIN, name) && name.length <= 253;
}

/** The dotted name of a prop, without list indices. */
function propName(path: Violation['path']): string {
  return path.filter((step) => typeof step === 'string').join('.');
}

/**
 * Checks the name of a Kubernetes object that a prop refers to.
 * @param kind the kind of the object, with its article: `a Secret`
 */
export function* objectNameRules(
  path: Violation['path'],
  name: string | undefined,
  kind: string,
  prop = propName(path),
): Generator<Violation> {
  if (name === undefined || isDnsSubdomain(name)) return;
  yield violation(
    path,
    `'${prop}' must be the name of ${kind}`,
    name,
    'Use lower-case letters, digits, hyphens and dots.',
  );
}

export function* atLeast(path: string[], configured: Size, min: number, why: string): Generator<Violation> {
  if (bytes(configured) >= min) return;
  yield {
    path,
    message: `'${path.join('.')}' must be at least ${sizeText(min)}, got ${configured.asString()}. Increase it. ${why}`,
  };
}

export function* secretRules(
  { name, key }: { name?: string; key: string },
  path: Violation['path'],
): Generator<Violation> {
  yield* secretNameRules([...path, 'name'], name);
  yield* secretKeyRules([...path, 'key'], key, 'password');
}

export function secretNameRules(path: Violation['path'], name: string | undefined): Generator<Violation> {
  return objectNameRules(path, name, 'a Secret');
}

export function* secretKeyRules(path: Violation['path'], key: string, byDefault: string): Generator<Violation> {
  if (hasFormat(/^[-\w.]{1,253}$/, key)) return;
  const rule = `'${propName(path)}' must be a Secret key of letters, digits, hyphens, dots and underscores`;
  yield violation(path, rule, key, `Remove it to use ${byDefault}.`);
}

/**
 * The error that is thrown if a topology's props are invalid. It lists all violations, not only the first.
 *
 * @example
 * try {
 *   new RedisSentinel(chart, 'Cache', { name: 'cache', servers: 2 });
 * } catch (error) {
 *   if (!(error instanceof TopologyValidationError)) throw error;
 *   for (const { path, message } of error.violations) console.error(path.join('.'), message);
 * }
 */
export class TopologyValidationError extends Error {
  /** @internal */
  constructor(
    /** The path of the topology in the construct tree, such as `shop/Cache`. */
    readonly constructPath: string,
    /** The validation rules that the props violate. There is at least one. */
    readonly violations: readonly Violation[],
  ) {
    super(`The topology at ${constructPath} is invalid:${violations.map(lineOf).join('')}`);
    this.name = 'TopologyValidationError';
  }
}

/**
 * Formats a validation error as a list item. The item starts with the path of a nested prop, such as
 * `writeSafety.maxLag`, unless the message already names that prop.
 */
function lineOf({ path, message }: Violation): string {
  const dotted = path.join('.');
  const isNamed = path.length < 2 || message.includes(`'${path[0]}.`) || message.startsWith(`'${path[0]}'`);
  return `\n  - ${isNamed ? '' : `${dotted}: `}${message}`;
}

/** Whether `value` is a whole number from `min` to `max`. */
export function isWithin(value: number, min: number, max: number): boolean {
  return Number.isInteger(value) && value >= min && value <= max;
}
