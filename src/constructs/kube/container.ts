import type { Size } from 'cdk8s';
import {
  ACL_DIR,
  AUTH_DIR,
  CONFIG_DIR,
  DATA_DIR,
  EXPORTER_DIR,
  HOSTS_FILE,
  INTERNAL_AUTH_DIR,
  KEPT_DIR,
  RUN_DIR,
  SENTINEL_AUTH_DIR,
  TLS_DIR,
  USERS_DIR,
} from '../../contract/paths.js';
import { type ContainerSpec, type EnvVar, type Probe, RESTRICTED_CONTAINER, type VolumeMount } from './pod.js';

export const EPHEMERAL_STORAGE = 'ephemeral-storage';

/** The requests and limits of a container, with all defaults filled in. */
export interface ContainerResources {
  readonly requests: { readonly cpu: string; readonly memory: Size };
  readonly limits: { readonly cpu?: string; readonly memory: Size };
  /** The request and limit of ephemeral storage. @default - enough for the pod's `emptyDir` volumes on disk */
  readonly ephemeralStorage?: Size;
}

export function resourcesSpec({ requests, limits, ephemeralStorage }: ContainerResources) {
  const storage = ephemeralStorage && { [EPHEMERAL_STORAGE]: ephemeralStorage.asString() };
  return {
    requests: { cpu: requests.cpu, memory: requests.memory.asString(), ...storage },
    limits: { ...(limits.cpu !== undefined && { cpu: limits.cpu }), memory: limits.memory.asString(), ...storage },
  };
}

/** The name of the exporter's container and port. */
export const EXPORTER = 'exporter';

/** The names of the volumes in server and Sentinel pods. */
export const VOLUMES = {
  config: 'config',
  internalAuth: 'internal-auth',
  auth: 'auth',
  sentinelAuth: 'sentinel-auth',
  tls: 'tls',
  acl: 'acl',
  users: 'users',
  kept: 'kept',
  data: 'data',
  run: 'run',
  exporter: 'exporter',
} as const;

const MOUNTS = {
  config: { name: VOLUMES.config, mountPath: CONFIG_DIR, readOnly: true },
  internalAuth: { name: VOLUMES.internalAuth, mountPath: INTERNAL_AUTH_DIR, readOnly: true },
  auth: { name: VOLUMES.auth, mountPath: AUTH_DIR, readOnly: true },
  sentinelAuth: { name: VOLUMES.sentinelAuth, mountPath: SENTINEL_AUTH_DIR, readOnly: true },
  tls: { name: VOLUMES.tls, mountPath: TLS_DIR, readOnly: true },
  acl: { name: VOLUMES.acl, mountPath: ACL_DIR, readOnly: true },
  users: { name: VOLUMES.users, mountPath: USERS_DIR, readOnly: true },
  kept: { name: VOLUMES.kept, mountPath: KEPT_DIR },
  data: { name: VOLUMES.data, mountPath: DATA_DIR },
  dataReadOnly: { name: VOLUMES.data, mountPath: DATA_DIR, readOnly: true },
  run: { name: VOLUMES.run, mountPath: RUN_DIR },
  runReadOnly: { name: VOLUMES.run, mountPath: RUN_DIR, readOnly: true },
  exporter: { name: VOLUMES.exporter, mountPath: EXPORTER_DIR },
  exporterReadOnly: { name: VOLUMES.exporter, mountPath: EXPORTER_DIR, readOnly: true },
  // The kubelet provides its own /etc/hosts only to containers that mount nothing there.
  hosts: { name: VOLUMES.run, mountPath: '/etc/hosts', subPath: HOSTS_FILE, readOnly: true },
} as const;

export interface ContainerProps extends Omit<ContainerSpec, 'resources'> {
  readonly resources: ContainerResources;
}

/** Returns a container that meets the restricted Pod Security Standard. */
export function container({ resources, volumeMounts, ...fields }: ContainerProps): ContainerSpec {
  return {
    ...fields,
    resources: resourcesSpec(resources),
    securityContext: RESTRICTED_CONTAINER,
    // The end of the log then also appears in the status of a failed pod.
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts,
  };
}

/** Returns the mounts of a container in a server or Sentinel pod. */
export function memberMounts(volumes: readonly (keyof typeof MOUNTS)[]): VolumeMount[] {
  return volumes.map((volume) => MOUNTS[volume]);
}

/** Returns a probe that restarts a container whose `/livez` has failed for one minute. */
export function livenessProbe(port: string): Probe {
  return { httpGet: { path: '/livez', port }, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 };
}

export const NAMESPACE_VARIABLE = { name: 'NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } };
export const POD_IP_VARIABLE = { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } };

export function variables(values: Readonly<Record<string, string | number>>): EnvVar[] {
  return Object.entries(values).map(([name, value]) => ({ name, value: String(value) }));
}

/** Returns a variable with the value of one of the pod's annotations. It is empty if the pod lacks that annotation. */
export function annotationVariable(name: string, annotation: string): EnvVar {
  return { name, valueFrom: { fieldRef: { fieldPath: `metadata.annotations['${annotation}']` } } };
}
