import type { Size } from 'cdk8s';
import { sizeText } from './quantities.js';
import { bytes } from './units.js';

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
  return /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(name) && name.length <= 63;
}

export function isDnsSubdomain(name: string): boolean {
  return DNS_SUBDOMAIN.test(name) && name.length <= 253;
}

/** The dotted name of a prop, without list indices. */
export function propName(path: Violation['path']): string {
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
