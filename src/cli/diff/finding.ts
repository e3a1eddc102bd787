import type { KubeObject } from '../shared/kubernetes.js';
import type { TopologyManifest } from './topology-manifest.js';

/** The categories of the effects that `diff` reports, in the order in which they are shown. */
export const AREAS = ['topology', 'pods', 'volumes', 'guarantees', 'clients', 'cost'] as const;
export type Area = (typeof AREAS)[number];

/** One effect of a change to a topology, as reported by `diff`. */
export interface DiffFinding {
  readonly area: Area;
  /**
   * The severity:
   * - `refused`: Kubernetes rejects the change.
   * - `danger`: Kubernetes accepts the change, but data can be lost, a protection gets weaker, or the rollout can get stuck.
   * - `change`: any other effect.
   */
  readonly kind: 'refused' | 'danger' | 'change';
  /** The manifest field that causes the finding. */
  readonly field: string;
  /** A description of the effect. */
  readonly message: string;
  /** Whether applying the previous manifests cannot undo the effect. @default false */
  readonly isIrreversible?: boolean;
  /** The action to take instead of, or before, applying the change. @default - no advice beyond `commands` */
  readonly advice?: string;
  /** The shell commands that carry out the advice. @default - none */
  readonly commands?: readonly string[];
}

/** A finding before the verdict about the whole change is known. Its message must hold under every verdict. */
export interface Fact extends DiffFinding {
  /** The outcome that this fact forces on the whole change. @default - none */
  readonly outcome?: 'recreated' | 'unknown' | 'stalled' | 'outage' | 'interrupted';
  /**
   * The additions that apply only if old and new pods run side by side, which they do unless the topology is stopped
   * before or after the change. The outcome `outage` makes the finding dangerous.
   * @default - none
   */
  readonly overlap?: Partial<Pick<Fact, 'message' | 'advice' | 'outcome'>>;
}

/** The part of a `Fact` that a `diff` rule returns. `kind` defaults to `change`. */
export type RuleFinding = Omit<Fact, 'area' | 'field' | 'kind'> & { readonly kind?: DiffFinding['kind'] };

export interface DiffSides {
  readonly before: TopologyManifest;
  readonly after: TopologyManifest;
  /** The command-line argument, such as a file name, that identifies the topology in suggested commands. */
  readonly operand: string;
  /** The objects in the cluster with the names of the topology's objects. Empty without `--cluster`. */
  readonly existing: readonly KubeObject[];
}

/** A `diff` rule, which compares one value in a topology's old and new versions, and describes the effect. */
export interface DiffRule {
  readonly area: Area;
  /** The manifest field that the rule reads, such as `StatefulSet spec.replicas`. */
  readonly field: string;
  /** Reads the value to compare. Returns undefined if it is absent. */
  read(topology: TopologyManifest): string | undefined;
  /** Describes the effect of a changed value. Returns undefined if there is nothing to report. */
  describe(to: string | undefined, from: string | undefined, sides: DiffSides): string | RuleFinding | undefined;
}

/** Wraps a rule's `describe` function, so that it runs only if the value exists both before and after the change. */
export function ifBoth(
  describe: (to: string, from: string, sides: DiffSides) => string | RuleFinding,
): DiffRule['describe'] {
  return (to, from, sides) => (to && from ? describe(to, from, sides) : undefined);
}
