import {
  AUTH_DIR,
  CONFIG_DIR,
  DATA_DIR,
  EXPORTER_DIR,
  HOSTS_FILE,
  KEPT_DIR,
  RUN_DIR,
  SENTINEL_AUTH_DIR,
  TLS_DIR,
  USERS_DIR,
} from '../../contract/paths.js';
import { type ContainerSpec, type EnvVar, RESTRICTED_CONTAINER } from './pod.js';
import { type ContainerResources, resourcesSpec } from './resources.js';

/** The name of the exporter's container and port. */
export const EXPORTER = 'exporter';

/** The names of the volumes in server and Sentinel pods. */
export const VOLUMES = {
  config: 'config',
  auth: 'auth',
  sentinelAuth: 'sentinel-auth',
  tls: 'tls',
  users: 'users',
  kept: 'kept',
  data: 'data',
  run: 'run',
  exporter: 'exporter',
} as const;

const MOUNTS = {
  config: { name: VOLUMES.config, mountPath: CONFIG_DIR, readOnly: true },
  auth: { name: VOLUMES.auth, mountPath: AUTH_DIR, readOnly: true },
  sentinelAuth: { name: VOLUMES.sentinelAuth, mountPath: SENTINEL_AUTH_DIR, readOnly: true },
  tls: { name: VOLUMES.tls, mountPath: TLS_DIR, readOnly: true },
  users: { name: VOLUMES.users, mountPath: USERS_DIR, readOnly: true },
  kept: { name: VOLUMES.kept, mountPath: KEPT_DIR },
  data: { name: VOLUMES.data, mountPath: DATA_DIR },
  run: { name: VOLUMES.run, mountPath: RUN_DIR },
  runReadOnly: { name: VOLUMES.run, mountPath: RUN_DIR, readOnly: true },
  exporter: { name: VOLUMES.exporter, mountPath: EXPORTER_DIR },
  // The kubelet provides its own /etc/hosts only to containers that mount nothing there.
  hosts: { name: VOLUMES.run, mountPath: '/etc/hosts', subPath: HOSTS_FILE, readOnly: true },
} as const;

export interface ContainerProps {
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly env: readonly EnvVar[];
  readonly resources: ContainerResources;
  readonly volumes: readonly (keyof typeof MOUNTS)[];
}

export function container({ name, image, command, env, resources, volumes }: ContainerProps): ContainerSpec {
  return {
    name,
    image,
    command,
    env,
    resources: resourcesSpec(resources),
    securityContext: RESTRICTED_CONTAINER,
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts: volumes.map((volume) => MOUNTS[volume]),
  };
}

export function variables(values: Readonly<Record<string, string | number>>): EnvVar[] {
  return Object.entries(values).map(([name, value]) => ({ name, value: String(value) }));
}
