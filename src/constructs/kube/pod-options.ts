import type { Duration } from 'cdk8s';
import type { Component, Labels } from '../../contract/labels.js';
import type { NodeAffinity } from './node-affinity.js';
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
   * switch over, to wait for lagging replicas and to write the data to disk.
   * @default Duration.seconds(60)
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
 * @returns The pod spec to write. It is not validated, and may use the fields of any Kubernetes version.
 */
export type PodTemplateHook = (spec: PodSpec, component: Component) => object;
