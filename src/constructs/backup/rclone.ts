import { Size } from 'cdk8s';
import { Names } from '../../contract/names.js';
import { PROGRAM_DIR } from '../../contract/paths.js';
import { container } from '../kube/container.js';
import type { PartProps } from '../kube/objects.js';
import type { ContainerSpec, Volume, VolumeMount } from '../kube/pod.js';
import { secretMode } from '../kube/pod-template.js';
import type { ContainerResources } from '../kube/resources.js';
import type { EgressTarget } from '../network/exposure.js';
import type { BackupLocation } from './resolved.js';
import serveRclone from './scripts/serve-rclone.sh';

/** The rclone sidecar's scripts, by their file names in the backup program's ConfigMap. */
export const RCLONE_SCRIPTS = { 'serve-rclone.sh': serveRclone } as const;

const CONFIG_DIR = '/etc/redis-sentinel/rclone';
const SOCKET_DIR = '/run/rclone';
export const RCLONE_SOCKET = `${SOCKET_DIR}/socket`;
export const RCLONE_SOCKET_MOUNT: VolumeMount = { name: 'rclone-socket', mountPath: SOCKET_DIR };
/** The mount point of the PVC, if backups are stored on a PVC instead of in a bucket. */
export const CLAIM_DIR = '/backups';

/** The rclone sidecar's resources. rclone buffers a few upload chunks of 5 MiB at a time. */
const RESOURCES: ContainerResources = {
  requests: { cpu: '100m', memory: Size.mebibytes(256) },
  limits: { memory: Size.mebibytes(256) },
};

/** The rclone sidecar. It is the only container that mounts the bucket's credentials. */
export function rcloneSidecar(image: string, location: BackupLocation, props: PartProps): ContainerSpec {
  return container({
    name: 'rclone',
    image,
    command: ['/bin/sh', `${PROGRAM_DIR}/serve-rclone.sh`, RCLONE_SOCKET, CONFIG_DIR],
    resources: RESOURCES,
    volumeMounts: [
      { name: 'program', mountPath: PROGRAM_DIR, readOnly: true },
      RCLONE_SOCKET_MOUNT,
      ...(secretOf(location, props) === undefined ? [] : [{ name: 'rclone', mountPath: CONFIG_DIR, readOnly: true }]),
      ...(location.claim === undefined ? [] : [{ name: 'backups', mountPath: CLAIM_DIR }]),
    ],
  });
}

/**
 * The sidecar's volumes. The whole Secret is mounted, so `rclone.conf` can refer to other files in the Secret, such as
 * a private key.
 */
export function rcloneVolumes(location: BackupLocation, props: PartProps): Volume[] {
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
  return config ?? (claim === undefined ? new Names(topology).backup : undefined);
}
