import type { Labels } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { BACKUP_PROGRAM, PASSWORD_FILE, PROGRAM_DIR, TLS_DIR } from '../../contract/paths.js';
import { AGENT_PORT, REDIS_PORT } from '../../contract/ports.js';
import { BACKUP_USER } from '../../redis/internal-users.js';
import { container, NAMESPACE_VARIABLE, variables } from '../kube/container.js';
import type { PartProps } from '../kube/objects.js';
import type { ContainerSpec, EnvVar, Volume } from '../kube/pod.js';
import { secretVolume } from '../kube/pod-set.js';
import { NODE_USER, type PodTemplateProps } from '../kube/pod-template.js';
import { configMapsVolume } from '../kube/program.js';
import type { ContainerResources } from '../kube/resources.js';
import { clientTlsVolume, mountsOf, type TopologySide } from '../mover/topology-side.js';
import { RCLONE_SOCKET, RCLONE_SOCKET_MOUNT, rcloneSidecar, rcloneVolumes } from './rclone.js';
import type { BackupLocation } from './resolved.js';

/** The settings that all pods of the backup program share. */
export interface BackupPodProps extends PartProps, Omit<TopologySide, 'user'> {
  /** Whether the topology's own components log in as ACL users. A restore then logs in as the user `mover`. */
  readonly hasUsers: boolean;
  /**
   * Whether the topology is part of an active-standby pair (`standbyOf`). If so, the backup pods also get the addresses
   * of the servers, because a standby has no running Sentinels to ask.
   */
  readonly isSite: boolean;
  /** The labels that let the pods through the topology's NetworkPolicy. */
  readonly clientLabels: Labels;
  readonly images: { readonly node: string; readonly rclone: string };
  /** The resources of the container that runs the program. */
  readonly resources: ContainerResources;
  /** The names of the ConfigMaps that hold the backup program. */
  readonly program: readonly string[];
}

/** The variables, mounts and volumes that a container needs to connect to the topology. */
export interface TopologyAccess {
  readonly env: readonly EnvVar[];
  readonly volumes: readonly Volume[];
}

/**
 * Returns the variables and volumes for connecting as the ACL user `backup`, which can replicate but not write. The
 * topology's own password is not mounted.
 */
export function readOnlyAccess(props: BackupPodProps): TopologyAccess {
  const { secrets, tls } = props;
  const password = secrets.users?.[BACKUP_USER];
  return {
    env: variables({
      TOPOLOGY: props.topology,
      SENTINELS: props.sentinelAddresses.join(','),
      MASTER_NAME: props.masterName,
      AGENT_PORT,
      ...(props.isSite && { STANDBY_SERVERS: props.servers?.map((server) => `${server}:${REDIS_PORT}`).join(',') }),
      BACKUP_PASSWORD_FILE: password ? PASSWORD_FILE : 'none',
      ...(tls && { TLS_DIR, TLS_CLIENT: tls.clients === 'none' ? 'no' : 'yes' }),
    }),
    volumes: [...secretVolume('password', password, props), ...clientTlsVolume(tls, props)],
  };
}

export function backupContainer(
  props: BackupPodProps,
  location: BackupLocation,
  command: string,
  { env, volumes }: TopologyAccess,
): ContainerSpec {
  return container({
    name: 'backup',
    image: props.images.node,
    command: ['node', '--max-old-space-size=256', BACKUP_PROGRAM, command],
    env: [NAMESPACE_VARIABLE, ...variables({ FOLDER: location.folder, RCLONE_SOCKET }), ...env],
    resources: props.resources,
    volumeMounts: [
      { name: 'program', mountPath: PROGRAM_DIR, readOnly: true },
      RCLONE_SOCKET_MOUNT,
      ...mountsOf(volumes),
    ],
  });
}

/** The parts of a pod template that all pods of the backup program share. */
export function backupPod(props: BackupPodProps, location: BackupLocation, volumes: readonly Volume[]) {
  return {
    ...props,
    user: NODE_USER,
    grace: 10,
    serviceAccount: location.serviceAccount?.name ?? new Names(props.topology).backup,
    podLabels: { ...location.serviceAccount?.podLabels, ...props.clientLabels },
    sidecars: [rcloneSidecar(props.images.rclone, location, props)],
    volumes: [configMapsVolume('program', props.program), ...volumes, ...rcloneVolumes(location, props)],
  } satisfies Partial<PodTemplateProps>;
}
