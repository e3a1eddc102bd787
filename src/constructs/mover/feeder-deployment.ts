import { basename } from 'node:path';
import type { Construct } from 'constructs';
import { clientLabels, type Labels, selector, topologyOfService } from '../../contract/names.js';
import { AGENT_PORT, FEED_PORT } from '../../contract/ports.js';
import type { ServiceOptions } from '../access/services.js';
import {
  type ContainerResources,
  container,
  livenessProbe,
  NAMESPACE_VARIABLE,
  POD_IP_VARIABLE,
  variables,
} from '../kube/container.js';
import { KubeDeployment } from '../kube/k8s.js';
import { addWorkload, metadata, type NetworkPeer, type PartProps } from '../kube/objects.js';
import type { ContainerSpec, Volume } from '../kube/pod.js';
import { secretVolume } from '../kube/pod-set.js';
import { NODE_USER, podTemplate, tlsVolume } from '../kube/pod-template.js';
import { addProgram, configMapsVolume } from '../kube/program.js';
import type { CertificateReference, ExternalRedis, PasswordReference } from './external-redis.js';
import {
  EXTERNAL_AUTH_DIR,
  EXTERNAL_SENTINEL_AUTH_DIR,
  EXTERNAL_TLS_DIR,
  mountsOf,
  prefixed,
  SOCKET_DIR,
  type TopologySide,
  topologyVariables,
  topologyVolumes,
  type Variables,
} from './topology-side.js';

/** The certificates for connecting to the other site. */
export interface OtherSiteTls extends CertificateReference {
  /** The name that the other site's certificate must contain. @default - `<name>-bridge`, the name of the Service */
  readonly serverName?: string;
}

/** The connection to the other site: the second topology of an active-standby pair, usually in another cluster. */
export interface OtherSite {
  /** The address of the other site's Service `<name>-bridge`, as `host` or `host:port`. The default port is 8390. */
  readonly server: string;
  /** The Secret that holds the other site's internal password. @default - this topology's internal password */
  readonly password?: PasswordReference;
  /** Connects to the other site with TLS. Set it if the other site has `tls`. @default - no encryption */
  readonly tls?: OtherSiteTls;
  /**
   * Settings of this site's Service `<name>-bridge`, which the other site connects to.
   * @default - a ClusterIP Service
   */
  readonly service?: ServiceOptions;
  /**
   * The NetworkPolicy peers that may connect to this site's Service `<name>-bridge`.
   * @default - any address may connect, but must have the password
   */
  readonly from?: readonly NetworkPeer[];
}

/**
 * The settings that are common to the mover (the pod for migrations) and the bridge (the pod that connects two sites).
 */
export interface FeederProps extends PartProps, TopologySide {
  readonly external: ExternalRedis;
  /** The labels that let the pod pass the topology's NetworkPolicy. */
  readonly clientLabels: Labels;
  readonly image: string;
  readonly resources: ContainerResources;
  readonly serviceAccount?: string;
}

/**
 * The settings that differ between the mover (the pod for migrations) and the bridge (the pod that connects two sites).
 */
interface FeederKind {
  /** The pod's component label. It is also the name of the container and of its HTTP port. */
  readonly component: 'mover' | 'bridge';
  readonly name: string;
  readonly program: { readonly path: string; readonly text: string };
  readonly statusPort: number;
  readonly ports?: ContainerSpec['ports'];
  readonly variables: Readonly<Record<string, string | number>>;
}

/** Adds the Deployment of a mover or bridge pod, and any ConfigMaps that hold the pod's program. */
export function addFeederDeployment(scope: Construct, props: FeederProps, kind: FeederKind): void {
  const { component, name, program } = kind;
  const files = { file: basename(program.path), text: program.text };
  const config = addProgram(scope, 'Program', props, metadata(props, name, component), files);
  const volumes = volumesOf(props, config);
  addWorkload(scope, 'Resource', KubeDeployment, metadata(props, name, component), {
    replicas: 1,
    // The head replicates from this pod, and can replicate from only one pod at a time.
    strategy: { type: 'Recreate' },
    selector: { matchLabels: selector(props.topology, component) },
    template: podTemplate({
      ...props,
      component,
      user: NODE_USER,
      grace: 10,
      podLabels: { ...labelsFor(props.external), ...props.clientLabels },
      containers: [containerOf(props, kind, volumes)],
      volumes,
    }),
  });
}

/**
 * Returns the labels that let the pod connect to the external Redis, if that Redis is another topology of this library.
 * The other topology's NetworkPolicy admits only pods with its client label.
 */
function labelsFor({ server, sentinels }: ExternalRedis): Labels {
  const topologies = [server ?? [], sentinels].flat().flatMap((host) => topologyOfService(host) ?? []);
  return Object.assign({}, ...topologies.map(clientLabels));
}

function containerOf(props: FeederProps, kind: FeederKind, volumes: readonly Volume[]): ContainerSpec {
  const { external } = props;
  const { component, statusPort, ports = [] } = kind;
  return container({
    name: component,
    image: props.image,
    command: ['node', '--max-old-space-size=256', kind.program.path],
    env: [
      NAMESPACE_VARIABLE,
      POD_IP_VARIABLE,
      ...variables({
        PORT: statusPort,
        AGENT_PORT,
        FEED_PORT,
        SOCKET: `${SOCKET_DIR}/commands.sock`,
        ...kind.variables,
        ...prefixed('TOPOLOGY_', topologyVariables(props)),
        ...prefixed('EXTERNAL_', externalVariables(external)),
      }),
    ],
    ports: [{ name: component, containerPort: statusPort }, ...ports],
    resources: props.resources,
    livenessProbe: livenessProbe(component),
    volumeMounts: mountsOf(volumes),
  });
}

function externalVariables(external: ExternalRedis): Variables {
  const { server, sentinels, masterName, user, password, sentinelPassword, sentinelUser, tls } = external;
  return {
    ...(server === undefined ? { SENTINELS: sentinels.join(','), MASTER_NAME: masterName } : { SERVER: server }),
    ...(user !== undefined && { USER: user }),
    ...(password && { PASSWORD_FILE: `${EXTERNAL_AUTH_DIR}/password` }),
    ...(sentinelPassword !== true && {
      SENTINEL_PASSWORD_FILE: sentinelPassword ? `${EXTERNAL_SENTINEL_AUTH_DIR}/password` : 'none',
    }),
    ...(sentinelUser !== undefined && { SENTINEL_USER: sentinelUser }),
    ...(tls && { TLS_DIR: EXTERNAL_TLS_DIR, TLS_CLIENT: tls.keys.certificate ? 'yes' : 'no' }),
  };
}

function volumesOf(props: FeederProps, config: readonly string[]): Volume[] {
  const { external } = props;
  const sentinelSecret = typeof external.sentinelPassword === 'object' ? external.sentinelPassword : undefined;
  return [
    configMapsVolume('program', config),
    { name: 'socket', emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } },
    ...topologyVolumes(props),
    ...secretVolume('external-password', external.password, props),
    ...secretVolume('external-sentinel-password', sentinelSecret, props),
    ...tlsVolume('external-tls', external.tls, props),
  ];
}
