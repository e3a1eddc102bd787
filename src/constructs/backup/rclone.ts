import { Size } from 'cdk8s';
import { Names } from '../../contract/names.js';
import { RCLONE_PORT } from '../../contract/ports.js';
import type { PartProps } from '../kube/objects.js';
import { type ContainerSpec, RESTRICTED_CONTAINER, type Volume } from '../kube/pod.js';
import { secretMode } from '../kube/pod-template.js';
import { type ContainerResources, resourcesSpec } from '../kube/resources.js';
import type { BackupPlace } from './choices.js';

const CONFIG_DIR = '/etc/redis-sentinel/rclone';
const RCLONE_CONF = { key: 'rclone.conf', path: 'rclone.conf' };
/** Where a claim is mounted. */
export const CLAIM_DIR = '/backups';

/** It holds parts of 5 MiB, some at a time. */
const RESOURCES: ContainerResources = {
  requests: { cpu: '100m', memory: Size.mebibytes(256) },
  limits: { memory: Size.mebibytes(256) },
};

/** The rclone beside a program: it alone has the store's credentials. */
export function rcloneSidecar(image: string, place: BackupPlace, props: PartProps): ContainerSpec {
  const secret = secretOf(place, props);
  return {
    name: 'rclone',
    image,
    command: [
      ...['rclone', 'rcd', '--rc-no-auth', '--rc-serve', `--rc-addr=127.0.0.1:${RCLONE_PORT}`],
      `--config=${secret === undefined ? '' : `${CONFIG_DIR}/rclone.conf`}`,
    ],
    resources: resourcesSpec(RESOURCES),
    securityContext: RESTRICTED_CONTAINER,
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts: [
      ...(secret === undefined ? [] : [{ name: 'rclone', mountPath: CONFIG_DIR, readOnly: true }]),
      ...(place.claim === undefined ? [] : [{ name: 'backups', mountPath: CLAIM_DIR }]),
    ],
  };
}

/** What it must be given of the pod. */
export function rcloneVolumes(place: BackupPlace, props: PartProps): Volume[] {
  const secretName = secretOf(place, props);
  const secret = secretName && { secretName, defaultMode: secretMode(props.pod), items: [RCLONE_CONF] };
  return [
    ...(secret ? [{ name: 'rclone', secret }] : []),
    ...(place.claim === undefined ? [] : [{ name: 'backups', persistentVolumeClaim: { claimName: place.claim } }]),
  ];
}

function secretOf({ config, claim }: BackupPlace, { topology }: PartProps): string | undefined {
  return config ?? (claim === undefined ? new Names(topology).backup : undefined);
}
