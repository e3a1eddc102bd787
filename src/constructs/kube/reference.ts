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
  return typeof reference === 'string' ? reference : reference?.name;
}

/** A key in a Secret. */
export interface NamedSecret {
  /** The name of the Secret. */
  readonly name: string;
  /** The key within the Secret. */
  readonly key: string;
}
