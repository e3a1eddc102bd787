/** A condition on a label or a field of a node. */
export interface NodeSelectorRequirement {
  /** The key of the label, or the name of the field. */
  readonly key: string;
  /** The comparison between the node's value and `values`. */
  readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist' | 'Gt' | 'Lt';
  /** The values to compare with. `Gt` and `Lt` take one integer. @default - none, for `Exists` and `DoesNotExist` */
  readonly values?: readonly string[];
}

/** A set of conditions. A node must meet all of them. */
export interface NodeSelectorTerm {
  /** Conditions on the node's labels. @default - none */
  readonly matchExpressions?: readonly NodeSelectorRequirement[];
  /** Conditions on the node's fields, such as `metadata.name`. @default - none */
  readonly matchFields?: readonly NodeSelectorRequirement[];
}

/** A selection of nodes. */
export interface NodeSelector {
  /** The terms, of which a node must match at least one. */
  readonly nodeSelectorTerms: readonly NodeSelectorTerm[];
}

/** A preferred (soft) node affinity term. */
export interface PreferredSchedulingTerm {
  /** The weight of the term, from 1 to 100. */
  readonly weight: number;
  /** The nodes to prefer. */
  readonly preference: NodeSelectorTerm;
}

/**
 * The node affinity of a pod, in the same format as in a pod spec.
 * @see https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#node-affinity
 */
export interface NodeAffinity {
  /** The nodes that the pod may run on. @default - any node */
  readonly requiredDuringSchedulingIgnoredDuringExecution?: NodeSelector;
  /** The nodes that the scheduler prefers. @default - no preference */
  readonly preferredDuringSchedulingIgnoredDuringExecution?: readonly PreferredSchedulingTerm[];
}
