import type { Duration } from 'cdk8s';
import type { Component, Labels } from '../../contract/names.js';
import type { PodSpec } from './pod.js';
import type { NameOrResource } from './reference.js';

/**
 * A node taint that the pods tolerate.
 * @see https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
 */
export interface Toleration {
  /** The key of the taint to tolerate. @default - all keys; `operator` must then be `Exists` */
  readonly key?: string;
  /** `Equal` matches the taint's value, and `Exists` matches any value. @default - Kubernetes assumes `Equal` */
  readonly operator?: 'Exists' | 'Equal';
  /** The value of the taint, for the operator `Equal`. @default - an empty value */
  readonly value?: string;
  /** The effect of the taint to tolerate. @default - all effects */
  readonly effect?: 'NoSchedule' | 'PreferNoSchedule' | 'NoExecute';
  /** The number of seconds that a pod stays on a node with a `NoExecute` taint. @default - no limit */
  readonly tolerationSeconds?: number;
}

/** The affinity of the pods. */
export interface AffinityOptions {
  /**
   * The node affinity, in the same format as in a pod spec.
   * @default - any node
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#node-affinity
   */
  readonly nodeAffinity?: NodeAffinity;
}

/** The user and group IDs of the pods. */
export interface PodUser {
  /**
   * The user ID that the containers run as. It must not be 0.
   * @default - as in the official images: 999 for servers and Sentinels, 99 for proxies, 1000 for Jobs
   */
  readonly runAsUser?: number;
  /**
   * The group ID that the containers run as.
   * @default - the user ID
   */
  readonly runAsGroup?: number;
  /** The group ID that owns the files on the volumes. @default - the user ID */
  readonly fsGroup?: number;
}

/** Options for all pods of a topology: servers, Sentinels, proxies and Jobs. */
export interface PodOptions {
  /**
   * The node taints that the pods tolerate.
   * @default - none
   */
  readonly tolerations?: readonly Toleration[];
  /** The labels that a node must have to run the pods. @default - any node */
  readonly nodeSelector?: Labels;
  /** The node affinity of the pods. Use `spread` for pod anti-affinity. @default - any node */
  readonly affinity?: AffinityOptions;
  /**
   * The PriorityClass of the pods.
   * @default - the cluster's default priority
   */
  readonly priorityClassName?: string;
  /**
   * The RuntimeClass of the pods, such as `gvisor`.
   * @default - the cluster's default runtime
   */
  readonly runtimeClassName?: string;
  /**
   * The scheduler that places the pods.
   * @default - the default scheduler
   * @see https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/
   */
  readonly schedulerName?: string;
  /** The Secrets with credentials for pulling images. @default - none */
  readonly imagePullSecrets?: readonly NameOrResource[];
  /** Additional labels for the pods only. @default - none */
  readonly labels?: Labels;
  /** Additional annotations for the pods only. @default - none */
  readonly annotations?: Labels;
  /**
   * The user and group IDs of the pods. `none` sets no IDs, for clusters that assign them per namespace, such as
   * OpenShift with restricted-v2. The pods always meet the `restricted` Pod Security Standard.
   * @default - the users of the official images
   */
  readonly securityContext?: 'none' | PodUser;
  /**
   * The time that servers and Sentinels have to shut down, in whole seconds. The minimum is 45 s, which leaves time to
   * switch over, to wait for lagging replicas and to write the data to disk. A replica also uses this time to stay until
   * the master can spare it.
   * @default Duration.seconds(60) - `5m` with more than three servers
   */
  readonly terminationGracePeriod?: Duration;
  /**
   * An existing ServiceAccount for the servers, the Sentinels and the verification Job. Its token is not mounted.
   * @default - a ServiceAccount without permissions is created
   */
  readonly serviceAccountName?: string;
}

/**
 * A function that changes a pod spec before it is written, for example to add a container.
 * @param spec The pod spec that the library would write.
 * @param component The purpose of the pod.
 * @returns The pod spec to write. It may use the fields of any Kubernetes version. Synthesis fails if it lacks
 * something that the topology needs, such as a container.
 */
export type PodTemplateHook = (spec: PodSpec, component: Component) => object;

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

/** How strictly pods are spread across nodes or zones. */
export enum Spread {
  /** A pod stays pending if it would otherwise share a node, or make the distribution across zones uneven. */
  REQUIRED = 'required',
  /** Pods may share a node or a zone if there are too few nodes or zones, as in a one-node test cluster. */
  PREFERRED = 'preferred',
}

/** Options for spreading pods across nodes and zones. */
export interface SpreadOptions {
  /**
   * Whether pods of the same kind, such as servers, must run on different nodes, or whether that is only preferred.
   * @default Spread.REQUIRED
   */
  readonly nodes: Spread;
  /**
   * Whether pods of the same kind, such as servers, must be spread evenly across zones, or whether that is only
   * preferred.
   * @default Spread.PREFERRED
   */
  readonly zones: Spread;
}
