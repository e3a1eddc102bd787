import { Size } from 'cdk8s';
import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';
import type { RestoreSelector } from '../../contract/backups/selection.js';
import { type Labels, objectNames } from '../../contract/names.js';
import { BACKUP_PROGRAM, PASSWORD_FILE, PROGRAM_DIR, TLS_DIR } from '../../contract/paths.js';
import { AGENT_PORT } from '../../contract/ports.js';
import { BACKUP_USER } from '../../redis/internal-users.js';
import { type ContainerResources, container, NAMESPACE_VARIABLE, variables } from '../kube/container.js';
import type { NetworkEgressRule, PartProps } from '../kube/objects.js';
import type { ContainerSpec, EnvVar, Volume, VolumeMount } from '../kube/pod.js';
import { secretVolume } from '../kube/pod-set.js';
import { NODE_USER, type PodTemplateProps, secretMode } from '../kube/pod-template.js';
import { configMapsVolume } from '../kube/program.js';
import { clientTlsVolume, mountsOf, type TopologySide } from '../mover/topology-side.js';
import type { EgressTarget } from '../network/topology-network-policy.js';
import { bytes, MIB } from '../schema/quantities.js';
import serveRclone from './scripts/serve-rclone.sh';

/** The ServiceAccount of the backup, archive and restore pods. */
export interface BackupServiceAccountOptions {
  /** The name of an existing ServiceAccount. @default - `<name>-backup` is created */
  readonly name?: string;
  /** Annotations of the created ServiceAccount, such as `eks.amazonaws.com/role-arn` for IRSA. @default - none */
  readonly annotations?: Labels;
  /** Labels of the pods that use the ServiceAccount, such as `azure.workload.identity/use`. @default - none */
  readonly podLabels?: Labels;
}

/** The folder that holds a topology's backups, and the settings that pods need to reach it. */
export interface BackupLocation {
  /** The folder that holds the backups: an rclone path or, if `claim` is set, a path under `/backups`. */
  readonly folder: string;
  /** The Secret with `rclone.conf`. */
  readonly config?: string;
  /** The PVC that holds the backups, if they are not stored in a bucket. */
  readonly claim?: string;
  /** The options for the pods' ServiceAccount. If undefined, `<name>-backup` is created with default settings. */
  readonly serviceAccount?: BackupServiceAccountOptions;
  /**
   * The NetworkPolicy egress rules for reaching the bucket. If undefined, all egress is allowed, unless the backups are
   * on a PVC (`claim`).
   */
  readonly egress?: readonly NetworkEgressRule[];
}

/** The backup settings, with defaults filled in. */
export interface ResolvedBackup extends BackupLocation {
  /** The backup schedule, as a cron expression in UTC. */
  readonly schedule: string;
  /** How many recent, daily, weekly and monthly backups to keep. Undefined if backups are never deleted. */
  readonly retention?: RetentionPolicy;
  /** The deadline of a backup Job, in seconds. */
  readonly timeoutSeconds: number;
  /** The schedule of restore tests. Undefined if they only run on demand. */
  readonly restoreTest?: string;
  /** Whether writes are archived between backups. */
  readonly continuous: boolean;
  /** An existing Secret with the backup user's password. Undefined if a Job generates it. */
  readonly passwordSecret?: string;
}

/** The restore settings, with defaults filled in. */
export interface ResolvedRestore extends BackupLocation {
  /** The backup or point in time to restore. */
  readonly selector: RestoreSelector;
  /** Whether the restore accepts `FUNCTION LOAD` and `FUNCTION RESTORE` among the archived writes. */
  readonly allowFunctions: boolean;
}

/** The settings that all pods of the backup program share. */
export interface BackupPodProps extends PartProps, TopologySide {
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
  /** The size of the parts in which rclone uploads a dump, in MiB. */
  readonly partMebibytes: number;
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
 * internal password is not mounted.
 */
export function readOnlyAccess(props: BackupPodProps): TopologyAccess {
  const { secrets, tls } = props;
  const password = secrets.users.get(BACKUP_USER);
  return {
    env: variables({
      TOPOLOGY: props.topology,
      SENTINELS: props.sentinelAddresses.join(','),
      MASTER_NAME: props.masterName,
      SOURCE_PORT: props.serverPort,
      AGENT_PORT,
      ...(props.isSite && {
        STANDBY_SERVERS: props.servers?.map((server) => `${server}:${props.serverPort}`).join(','),
      }),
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
  // Every topology has these two Services, so scaling does not change its origin.
  const origin = props.servers && { ORIGIN_SERVICES: props.servers.slice(0, 2).join(',') };
  return container({
    name: 'backup',
    image: props.images.node,
    command: ['node', '--max-old-space-size=256', BACKUP_PROGRAM, command],
    env: [NAMESPACE_VARIABLE, ...variables({ FOLDER: location.folder, RCLONE_SOCKET, ...origin }), ...env],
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
    serviceAccount: location.serviceAccount?.name ?? objectNames(props.topology).backup,
    podLabels: { ...location.serviceAccount?.podLabels, ...props.clientLabels },
    sidecars: [rcloneSidecar(location, props)],
    volumes: [configMapsVolume('program', props.program), ...volumes, ...rcloneVolumes(location, props)],
  } satisfies Partial<PodTemplateProps>;
}

/** The rclone sidecar's scripts, by their file names in the backup program's ConfigMap. */
export const RCLONE_SCRIPTS = { 'serve-rclone.sh': serveRclone } as const;

const RCLONE_CONFIG_DIR = '/etc/redis-sentinel/rclone';
const SOCKET_DIR = '/run/rclone';
const RCLONE_SOCKET = `${SOCKET_DIR}/socket`;
const RCLONE_SOCKET_MOUNT: VolumeMount = { name: 'rclone-socket', mountPath: SOCKET_DIR };
/** The mount point of the PVC, if backups are stored on a PVC instead of in a bucket. */
export const CLAIM_DIR = '/backups';

/** The limits of a multipart upload in S3. The other object stores allow at least as much. */
const MAX_PARTS = 10_000;
const MIN_PART_MEBIBYTES = 5;
/** The largest `memory` with backups in a bucket. Most object stores limit an object to about 5 TB. */
export const MAX_BUCKET_MEMORY = 4 * 2 ** 40;

/** Returns the part size with which any dump can be streamed, in MiB. A dump is smaller than the server's memory. */
export function partMebibytesFor(memory: Size): number {
  return Math.max(MIN_PART_MEBIBYTES, Math.ceil(Math.min(bytes(memory), MAX_BUCKET_MEMORY) / MAX_PARTS / MIB));
}

/** The memory limit of rclone with the smallest parts. */
const RCLONE_LIMIT_MEBIBYTES = 256;
/** rclone uploads four parts while it reads a fifth, and Go's garbage collector can double that. */
const BUFFERED_PARTS = 10;

/** Returns the rclone sidecar's resources. @param mebibytes the memory request with the smallest parts */
export function rcloneResources({ partMebibytes }: BackupPodProps, cpu: string, mebibytes: number): ContainerResources {
  const buffers = BUFFERED_PARTS * (partMebibytes - MIN_PART_MEBIBYTES);
  return {
    requests: { cpu, memory: Size.mebibytes(mebibytes + buffers) },
    limits: { memory: Size.mebibytes(RCLONE_LIMIT_MEBIBYTES + buffers) },
  };
}

/** The rclone sidecar. It is the only container that mounts the bucket's credentials. */
function rcloneSidecar(location: BackupLocation, props: BackupPodProps): ContainerSpec {
  return container({
    name: 'rclone',
    image: props.images.rclone,
    command: [
      '/bin/sh',
      `${PROGRAM_DIR}/serve-rclone.sh`,
      RCLONE_SOCKET,
      RCLONE_CONFIG_DIR,
      `${props.partMebibytes}Mi`,
    ],
    resources: rcloneResources(props, '100m', RCLONE_LIMIT_MEBIBYTES),
    volumeMounts: [
      { name: 'program', mountPath: PROGRAM_DIR, readOnly: true },
      RCLONE_SOCKET_MOUNT,
      ...(secretOf(location, props) === undefined
        ? []
        : [{ name: 'rclone', mountPath: RCLONE_CONFIG_DIR, readOnly: true }]),
      ...(location.claim === undefined ? [] : [{ name: 'backups', mountPath: CLAIM_DIR }]),
    ],
  });
}

/**
 * The sidecar's volumes. The whole Secret is mounted, so `rclone.conf` can refer to other files in the Secret, such as
 * a private key.
 */
function rcloneVolumes(location: BackupLocation, props: PartProps): Volume[] {
  const secretName = secretOf(location, props);
  return [
    { name: RCLONE_SOCKET_MOUNT.name, emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } },
    ...(secretName === undefined
      ? []
      : [{ name: 'rclone', secret: { secretName, defaultMode: secretMode(props.pod) } }]),
    ...(location.claim === undefined
      ? []
      : [{ name: 'backups', persistentVolumeClaim: { claimName: location.claim } }]),
  ];
}

/** Returns the NetworkPolicy egress targets that rclone needs to reach these backup locations. */
export function bucketEgress(locations: readonly (BackupLocation | undefined)[]): EgressTarget[] {
  const remotes = locations.flatMap((location) =>
    location && (location.claim === undefined || location.egress) ? [location] : [],
  );
  if (remotes.some(({ egress }) => egress === undefined)) return ['anything'];
  return [...new Set(remotes.flatMap(({ egress = [] }) => egress))];
}

/** Whether two backup locations use the same rclone Secret and PVC, so that one rclone sidecar can reach both. */
export function sharesRemote(one: BackupLocation, other: BackupLocation, props: PartProps): boolean {
  return secretOf(one, props) === secretOf(other, props) && one.claim === other.claim;
}

function secretOf({ config, claim }: BackupLocation, { topology }: PartProps): string | undefined {
  return config ?? (claim === undefined ? objectNames(topology).backup : undefined);
}
