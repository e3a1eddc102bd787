import type * as k8s from './k8s.js';

/** The fields of pods that the generated types spell differently from manifests. */
interface JsonNames {
  hostIp: 'hostIP';
  hostIpc: 'hostIPC';
  hostPid: 'hostPID';
  setHostnameAsFqdn: 'setHostnameAsFQDN';
}

/**
 * Converts a generated cdk8s-plus type to the form that it has in a manifest: plain strings and numbers, and read-only
 * lists.
 */
export type PlainManifest<T> = T extends readonly (infer Item)[]
  ? readonly PlainManifest<Item>[]
  : T extends Date
    ? string
    : T extends object
      ? [T, k8s.Quantity] extends [k8s.Quantity, T]
        ? string | number
        : { readonly [Key in keyof T as Key extends keyof JsonNames ? JsonNames[Key] : Key]: PlainManifest<T[Key]> }
      : T;

export type EnvVar = PlainManifest<k8s.EnvVar>;
export type VolumeMount = PlainManifest<k8s.VolumeMount>;

/** A volume of a pod, with all fields of Kubernetes 1.27. */
export interface Volume extends PlainManifest<k8s.Volume> {}

/**
 * A container probe. Prefer `httpGet` to `exec`, which starts a process for each check. Two `redis-cli ping` probes
 * every 5 s raise the CPU usage of an idle Redis container from 6m to 36m.
 */
export type Probe = PlainManifest<k8s.Probe>;

/** A container, with all fields of Kubernetes 1.27. */
export interface ContainerSpec extends PlainManifest<k8s.Container> {
  /** The container image. */
  readonly image: string;
  /** `Always` makes an init container a native sidecar. It requires Kubernetes 1.29 or newer. */
  readonly restartPolicy?: 'Always';
}

/** A pod spec, with all fields of Kubernetes 1.27. */
export interface PodSpec extends PlainManifest<k8s.PodSpec> {
  /** The init containers and native sidecars. */
  readonly initContainers?: readonly ContainerSpec[];
  /** The main containers. */
  readonly containers: readonly ContainerSpec[];
  /** The volumes of the pod. */
  readonly volumes: readonly Volume[];
}

/** The container settings that the restricted Pod Security Standard requires, and a read-only root file system. */
export const RESTRICTED_CONTAINER = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
} as const;
