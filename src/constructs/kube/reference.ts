/** An object with a Kubernetes name, such as an `ISecret` or an `IPersistentVolumeClaim` of cdk8s-plus. */
export interface NamedResource {
  /** The name of the Kubernetes object. */
  readonly name: string;
}

/** A reference to a Kubernetes object: its name, or the cdk8s-plus construct that represents it. */
export type NameOrResource = string | NamedResource;

export function nameOf(reference: NameOrResource): string;
export function nameOf(reference: NameOrResource | undefined): string | undefined;
export function nameOf(reference: NameOrResource | undefined): string | undefined {
  const name = typeof reference === 'string' ? reference : reference?.name;
  if (!reference || typeof name === 'string') return name;
  const fix =
    Object.getPrototypeOf(reference) === Object.prototype && name === undefined
      ? `, got keys (${Object.keys(reference).join(', ')}). Pass options separately, after the name or after undefined`
      : '. Pass a string instead of a Lazy value, because the name becomes part of other strings';
  throw new Error(`A reference to a Secret or PVC must be a name, or an object with a name${fix}.`);
}

/** A key in a Secret. */
export interface NamedSecret {
  /** The name of the Secret. */
  readonly name: string;
  /** The key within the Secret. */
  readonly key: string;
}
