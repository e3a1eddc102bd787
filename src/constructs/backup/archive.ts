import { Size } from 'cdk8s';
import { Construct } from 'constructs';
import { selector } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { ARCHIVE_PORT } from '../../contract/ports.js';
import { livenessProbe, variables } from '../kube/container.js';
import { KubeDeployment } from '../kube/k8s.js';
import { addWorkload, metadata } from '../kube/objects.js';
import { podTemplate } from '../kube/pod-template.js';
import { type ContainerResources, resourcesSpec } from '../kube/resources.js';
import { type BackupPodProps, backupContainer, backupPod, readOnlyAccess } from './container.js';
import type { ResolvedBackup } from './resolved.js';

export interface ArchiveProps extends BackupPodProps {
  readonly backup: ResolvedBackup;
}

/**
 * The environment of the archiver's rclone sidecar. Each segment (a file of archived writes) is uploaded in one
 * request. rclone has short timeouts and few retries, because the archiver itself retries and reports errors.
 */
const RCLONE = {
  RCLONE_STREAMING_UPLOAD_CUTOFF: '16M',
  RCLONE_TIMEOUT: '30s',
  RCLONE_CONTIMEOUT: '10s',
  RCLONE_LOW_LEVEL_RETRIES: '2',
};

/**
 * The archiver's resources. It uses 95 MiB at 2,000 writes per second, plus up to 64 MiB while the bucket is
 * unavailable.
 */
const RESOURCES: ContainerResources = {
  requests: { cpu: '50m', memory: Size.mebibytes(192) },
  limits: { memory: Size.mebibytes(512) },
};
/** The resources of the rclone sidecar. It uses 129 MiB at 2,000 writes per second. */
const RCLONE_RESOURCES: ContainerResources = {
  requests: { cpu: '10m', memory: Size.mebibytes(160) },
  limits: { memory: Size.mebibytes(256) },
};

/**
 * The archiver: a Deployment that uploads all writes every few seconds, for point-in-time recovery. It keeps no state
 * of its own.
 */
export class Archive extends Construct {
  constructor(scope: Construct, id: string, props: ArchiveProps) {
    super(scope, id);
    const { topology, backup } = props;
    const access = readOnlyAccess(props);
    const pod = backupPod(props, backup, access.volumes);
    const archiver = backupContainer(props, backup, 'archive', access);
    const probe = livenessProbe('archive');
    addWorkload(this, 'Resource', KubeDeployment, metadata(props, new Names(topology).archive, 'archive'), {
      replicas: 1,
      // Two archivers would upload every write twice.
      strategy: { type: 'Recreate' },
      selector: { matchLabels: selector(topology, 'archive') },
      template: podTemplate({
        ...pod,
        component: 'archive',
        sidecars: pod.sidecars.map((rclone) => ({
          ...rclone,
          resources: resourcesSpec(RCLONE_RESOURCES),
          env: variables(RCLONE),
        })),
        containers: [
          {
            ...archiver,
            resources: resourcesSpec(RESOURCES),
            env: [...(archiver.env ?? []), { name: 'PORT', value: `${ARCHIVE_PORT}` }],
            ports: [{ name: 'archive', containerPort: ARCHIVE_PORT }],
            livenessProbe: probe,
            // Readiness must not depend on the bucket, because deployment tools wait for every pod to be ready.
            readinessProbe: { ...probe, failureThreshold: 1 },
          },
        ],
      }),
    });
  }
}
