import type { TopologyManifest } from './topology-manifest.js';

/** What a finding is about, in the order in which it is told. */
export const AREAS = ['topology', 'pods', 'volumes', 'guarantees', 'clients', 'cost'] as const;
export type Area = (typeof AREAS)[number];

/** One consequence of a change. */
export interface Finding {
  readonly area: Area;
  /**
   * `refused`: Kubernetes does not take it; `danger`: it does, and data are lost or the update stops halfway; `change`: it is as
   * it is said.
   */
  readonly kind: 'refused' | 'danger' | 'change';
  /** Where it stands in the manifests. */
  readonly field: string;
  /** In sentences. */
  readonly what: string;
  /** What to do instead, or first: a sentence. @default - the commands say it, or there is nothing to do */
  readonly instead?: string;
  /** The same as commands, in their order. @default - none */
  readonly commands?: readonly string[];
}

/** What a rule says of a change: its consequence, and the remedy. */
export type Told = Omit<Finding, 'area' | 'field' | 'kind'> & { readonly kind?: Finding['kind'] };

export interface Sides {
  readonly before: TopologyManifest;
  readonly after: TopologyManifest;
  /** How commands name the topology: its file, or its name. */
  readonly given: string;
}

/** A line of the table: field → consequence → remedy. */
export interface Rule {
  readonly area: Area;
  /** Where it stands in the manifests, as a person would look for it there. */
  readonly field: string;
  /** Undefined where it is not there. */
  read(topology: TopologyManifest): string | undefined;
  /** Asked only where the two differ. @returns undefined where it means nothing */
  tell(to: string | undefined, from: string | undefined, sides: Sides): string | Told | undefined;
}

/** Wraps the `tell` of a rule that applies only if the value exists both before and after the change. */
export function ifBoth(tell: (to: string, from: string, sides: Sides) => string | Told): Rule['tell'] {
  return (to, from, sides) => (to && from ? tell(to, from, sides) : undefined);
}
