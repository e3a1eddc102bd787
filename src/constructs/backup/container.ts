import { Size } from 'cdk8s';
import type { Labels } from '../../contract/labels.js';
import { BACKUP_PROGRAM, PROGRAM_DIR } from '../../contract/paths.js';
import { RCLONE_PORT } from '../../contract/ports.js';
import { variables } from '../kube/container.js';
import type { PartProps } from '../kube/objects.js';
import { type ContainerSpec, RESTRICTED_CONTAINER, type Volume } from '../kube/pod.js';
import { NODE_USER, type PodTemplateProps } from '../kube/pod-template.js';
import { configMapsVolume } from '../kube/program.js';
import { type ContainerResources, resourcesSpec } from '../kube/resources.js';
import {
  prefixed,
  type TopologySide,
  topologyMounts,
  topologyVariables,
  topologyVolumes,
} from '../mover/topology-side.js';
import type { BackupPlace } from './choices.js';
import { rcloneSidecar, rcloneVolumes } from './rclone.js';

/** A value of some hundred MB passes through the memory as a whole. */
const RESOURCES: ContainerResources = {
  requests: { cpu: '100m', memory: Size.mebibytes(512) },
  limits: { memory: Size.mebibytes(512) },
};

/** What a pod needs that brings data from a topology to a store, or back. */
export interface BackupPodProps extends PartProps, Omit<TopologySide, 'user'> {
  /** Whether the topology has users of its own, one for taking backups and one for moving data in among them. */
  readonly hasUsers: boolean;
  /** Labels that let the pods through the topology's NetworkPolicy. */
  readonly clientLabels: Labels;
  readonly images: { readonly node: string; readonly rclone: string };
  readonly serviceAccount?: string;
}

/** @param order what the program is to do */
export function backupContainer(
  props: BackupPodProps,
  place: BackupPlace & { readonly keep?: number },
  order: readonly string[],
): ContainerSpec {
  const user = order[0] === 'restore' ? 'mover' : 'backup';
  return {
    name: 'backup',
    image: props.images.node,
    command: ['node', '--max-old-space-size=256', BACKUP_PROGRAM, ...order],
    env: [
      { name: 'NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } },
      ...variables({
        TOPOLOGY: props.topology,
        FOLDER: place.folder,
        RCLONE_PORT,
        ...(place.keep !== undefined && { KEEP: place.keep }),
        ...prefixed('TOPOLOGY_', topologyVariables({ ...props, user: props.hasUsers ? user : undefined })),
      }),
    ],
    resources: resourcesSpec(RESOURCES),
    securityContext: RESTRICTED_CONTAINER,
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts: [{ name: 'program', mountPath: PROGRAM_DIR, readOnly: true }, ...topologyMounts(props)],
  };
}

/** What the pods have in common. @param config ConfigMaps with the program */
export function backupPod(props: BackupPodProps, config: readonly string[], place: BackupPlace) {
  const volumes: readonly Volume[] = [
    configMapsVolume('program', config),
    ...topologyVolumes(props),
    ...rcloneVolumes(place, props),
  ];
  return {
    ...props,
    user: NODE_USER,
    grace: 10,
    podLabels: props.clientLabels,
    sidecars: [rcloneSidecar(props.images.rclone, place, props)],
    volumes,
  } satisfies Partial<PodTemplateProps>;
}
