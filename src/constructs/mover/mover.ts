import { basename } from 'node:path';
import program from 'program:programs/mover/main.ts';
import { Size } from 'cdk8s';
import { Construct } from 'constructs';
import { clientLabels, type Labels, selector } from '../../contract/labels.js';
import { Names, topologyOfService } from '../../contract/names.js';
import { MOVER_PROGRAM, PROGRAM_DIR } from '../../contract/paths.js';
import { AGENT_PORT, FEED_PORT, MOVER_PORT } from '../../contract/ports.js';
import { variables } from '../kube/container.js';
import { addObject, metadata, type PartProps } from '../kube/objects.js';
import { type ContainerSpec, RESTRICTED_CONTAINER, type Volume } from '../kube/pod.js';
import { secretVolume } from '../kube/pod-set.js';
import { NODE_USER, podTemplate, secretMode } from '../kube/pod-template.js';
import { addProgram, configMapsVolume } from '../kube/program.js';
import { type ContainerResources, resourcesSpec } from '../kube/resources.js';
import { TLS_FILES, type TlsFile } from '../kube/tls-volume.js';
import type { Listener } from '../network/exposure.js';
import type { ExternalRedis } from './external-redis.js';
import {
  prefixed,
  type TopologySide,
  topologyMounts,
  topologyVariables,
  topologyVolumes,
  type Variables,
} from './topology-side.js';

const EXTERNAL_AUTH_DIR = '/etc/redis-sentinel/external-auth';
const EXTERNAL_TLS_DIR = '/etc/redis-sentinel/external-tls';

/** Only the mover's container mounts this directory, so other containers cannot send commands. */
const SOCKET_DIR = '/run/mover';

/** Enough for Node.js, the buffers, and one large value that has to be copied as a whole. */
const RESOURCES: ContainerResources = {
  requests: { cpu: '100m', memory: Size.mebibytes(512) },
  limits: { memory: Size.mebibytes(512) },
};

/** The ports of the mover's pod. */
export const MOVER_LISTENERS: readonly Listener[] = [{ port: MOVER_PORT, audience: ['metrics'] }];

export interface MoverProps extends PartProps, TopologySide {
  readonly external: ExternalRedis;
  /** Whether the topology migrates from the external Redis or to it. */
  readonly direction: 'from' | 'to';
  /** Labels that let the pod through the topology's NetworkPolicy. */
  readonly clientLabels: Labels;
  readonly image: string;
  readonly serviceAccount?: string;
}

/**
 * A pod that replicates from the side of a migration that accepts writes, and keeps the other side in sync. It has no
 * state of its own, so it can be deleted at any time.
 */
export class Mover extends Construct {
  /** Name of the Deployment. */
  readonly deploymentName: string;

  constructor(scope: Construct, id: string, props: MoverProps) {
    super(scope, id);
    const names = new Names(props.topology);
    this.deploymentName = names.mover;
    const files = { file: basename(MOVER_PROGRAM), text: program };
    const config = addProgram(this, 'Program', metadata(props, names.mover, 'mover'), files);
    addObject(this, 'Resource', 'Deployment', metadata(props, names.mover, 'mover'), {
      spec: {
        replicas: 1,
        // The head of a receiving topology follows only one mover.
        strategy: { type: 'Recreate' },
        selector: { matchLabels: selector(props.topology, 'mover') },
        template: podTemplate({
          ...props,
          component: 'mover',
          user: NODE_USER,
          grace: 10,
          podLabels: { ...labelsFor(props.external), ...props.clientLabels },
          containers: [containerOf(props)],
          volumes: volumesOf(props, config),
        }),
      },
    });
  }
}

/** The external Redis can be another topology, whose NetworkPolicy only admits pods with its client label. */
function labelsFor({ server, sentinels }: ExternalRedis): Labels {
  const topologies = [server ?? [], sentinels].flat().flatMap((host) => topologyOfService(host) ?? []);
  return Object.assign({}, ...topologies.map(clientLabels));
}

function containerOf(props: MoverProps): ContainerSpec {
  const { external, direction } = props;
  const mount = (name: string, mountPath: string, isThere: boolean) =>
    isThere ? [{ name, mountPath, readOnly: true }] : [];
  return {
    name: 'mover',
    image: props.image,
    command: ['node', '--max-old-space-size=256', MOVER_PROGRAM],
    env: [
      { name: 'NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } },
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      ...variables({
        PORT: MOVER_PORT,
        AGENT_PORT,
        FEED_PORT,
        SOCKET: `${SOCKET_DIR}/commands.sock`,
        DIRECTION: direction,
        ...prefixed('TOPOLOGY_', topologyVariables(props)),
        ...prefixed('EXTERNAL_', externalVariables(external)),
      }),
    ],
    ports: [{ name: 'mover', containerPort: MOVER_PORT }],
    resources: resourcesSpec(RESOURCES),
    livenessProbe: {
      httpGet: { path: '/livez', port: 'mover' },
      periodSeconds: 10,
      timeoutSeconds: 5,
      failureThreshold: 6,
    },
    securityContext: RESTRICTED_CONTAINER,
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts: [
      ...mount('program', PROGRAM_DIR, true),
      { name: 'socket', mountPath: SOCKET_DIR },
      ...topologyMounts(props),
      ...mount('external-password', EXTERNAL_AUTH_DIR, external.password !== undefined),
      ...mount('external-tls', EXTERNAL_TLS_DIR, external.tls !== undefined),
    ],
  };
}

function externalVariables({
  server,
  sentinels,
  masterName,
  user,
  password,
  sentinelPassword,
  tls,
}: ExternalRedis): Variables {
  return {
    ...(server === undefined ? { SENTINELS: sentinels.join(','), MASTER_NAME: masterName } : { SERVER: server }),
    ...(user !== undefined && { USER: user }),
    ...(password && { PASSWORD_FILE: `${EXTERNAL_AUTH_DIR}/password` }),
    ...(!sentinelPassword && { SENTINEL_PASSWORD_FILE: 'none' }),
    ...(tls && { TLS_DIR: EXTERNAL_TLS_DIR, TLS_CLIENT: tls.keys.certificate ? 'yes' : 'no' }),
  };
}

function volumesOf(props: MoverProps, config: readonly string[]): Volume[] {
  const { external } = props;
  return [
    configMapsVolume('program', config),
    { name: 'socket', emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } },
    ...topologyVolumes(props),
    ...secretVolume('external-password', external.password, props),
    ...externalTls(props),
  ];
}

/** Mounts only the keys of the TLS Secret that the topology file names. */
function externalTls({ external: { tls }, pod }: MoverProps): Volume[] {
  if (!tls) return [];
  const files = Object.keys(TLS_FILES) as TlsFile[];
  const items = files.flatMap((file) => {
    const key = tls.keys[file];
    return key === undefined ? [] : [{ key, path: TLS_FILES[file] }];
  });
  return [{ name: 'external-tls', secret: { secretName: tls.name, defaultMode: secretMode(pod), items } }];
}
