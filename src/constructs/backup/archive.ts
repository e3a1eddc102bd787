import { Size } from 'cdk8s';
import { Construct } from 'constructs';
import { selector } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { ARCHIVE_PORT } from '../../contract/ports.js';
import { addObject, metadata } from '../kube/objects.js';
import { podTemplate } from '../kube/pod-template.js';
import { type ContainerResources, resourcesSpec } from '../kube/resources.js';
import type { BackupChoice } from './choices.js';
import { type BackupPodProps, backupContainer, backupPod } from './container.js';

export interface ArchiveProps extends BackupPodProps {
  readonly backup: BackupChoice;
  /** ConfigMaps with the program. */
  readonly config: readonly string[];
}

/** A part is one request, as it need not be cut; one that fails is soon tried again by the program, which says so. */
const RCLONE = {
  RCLONE_STREAMING_UPLOAD_CUTOFF: '16M',
  RCLONE_TIMEOUT: '30s',
  RCLONE_CONTIMEOUT: '10s',
  RCLONE_LOW_LEVEL_RETRIES: '2',
};

/** At 2,000 writes a second it takes 95 MiB, and 64 more while the store is away; a value of some hundred MB passes through it. */
const RESOURCES: ContainerResources = {
  requests: { cpu: '50m', memory: Size.mebibytes(192) },
  limits: { memory: Size.mebibytes(512) },
};
/** Measured likewise: 129 MiB. */
const RCLONE_RESOURCES: ContainerResources = {
  requests: { cpu: '10m', memory: Size.mebibytes(160) },
  limits: { memory: Size.mebibytes(256) },
};

/**
 * One pod that carries to the store what is written, every few seconds, so that any second can be restored. It keeps nothing: where
 * it ended, the next one learns from the store.
 */
export class Archive extends Construct {
  constructor(scope: Construct, id: string, props: ArchiveProps) {
    super(scope, id);
    const { topology, backup, config } = props;
    const pod = backupPod(props, config, backup);
    const container = backupContainer(props, backup, ['archive']);
    const probe = (path: string) => ({
      httpGet: { path, port: 'archive' },
      periodSeconds: 10,
      timeoutSeconds: 5,
      failureThreshold: 6,
    });
    addObject(this, 'Resource', 'Deployment', metadata(props, new Names(topology).archive, 'archive'), {
      spec: {
        replicas: 1,
        // Two of them would write everything twice.
        strategy: { type: 'Recreate' },
        selector: { matchLabels: selector(topology, 'archive') },
        template: podTemplate({
          ...pod,
          component: 'archive',
          sidecars: pod.sidecars.map((rclone) => ({
            ...rclone,
            resources: resourcesSpec(RCLONE_RESOURCES),
            env: Object.entries(RCLONE).map(([name, value]) => ({ name, value })),
          })),
          containers: [
            {
              ...container,
              resources: resourcesSpec(RESOURCES),
              env: [...(container.env ?? []), { name: 'PORT', value: `${ARCHIVE_PORT}` }],
              ports: [{ name: 'archive', containerPort: ARCHIVE_PORT }],
              livenessProbe: probe('/livez'),
              // Whether any second up to a moment ago can be restored.
              readinessProbe: { ...probe('/readyz'), failureThreshold: 1 },
            },
          ],
        }),
      },
    });
  }
}
