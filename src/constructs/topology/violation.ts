/** One fault of a topology: where, by the names of the props, what is wrong with it and how to fix it. */
export interface Violation {
  /**
   * Path to the prop, `['writeSafety', 'maxLag']`. A place without a name of its own in a YAML topology (the version in
   * `engine: { redis: "8.2" }`) is found at the longest part of the path that exists.
   */
  readonly path: readonly (string | number)[];
  /** The prop, the rule, the reason, the value and the remedy. */
  readonly message: string;
}

/** Name of most objects of Kubernetes, and of a DNS domain. */
export const DNS_SUBDOMAIN = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

/** A violation in the usual form: the rule with its reason, the value, the remedy. */
export function fault(path: Violation['path'], rule: string, got: unknown, fix: string): Violation {
  return { path, message: `${rule}, got '${got}': ${fix}` };
}

export const QUALIFIED_NAME = /^([a-z0-9]([-a-z0-9.]*[a-z0-9])?\/)?[A-Za-z0-9]([-\w.]{0,61}[A-Za-z0-9])?$/;
export const LABEL_VALUE = /^([A-Za-z0-9]([-\w.]{0,61}[A-Za-z0-9])?)?$/;

/** Such as a namespace's name. */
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
  yield fault(path, `'${prop}' must be the name of ${kind}`, name, 'write the name as kubectl shows it');
}
