import { Construct } from 'constructs';
import { externalPorts } from '../../contract/external-ports.js';
import { type Component, type Labels, POD_NAME_LABEL, selector } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { EXTERNAL_FRONT_PORT, GATEWAY_PORT, RELAY_READ_PORT } from '../../contract/ports.js';
import { addService, metadata, type PartProps, type ServiceType } from '../kube/objects.js';
import type { Listener } from '../network/exposure.js';

export const EXTERNAL_LISTENERS: readonly Listener[] = [
  { port: EXTERNAL_FRONT_PORT, audience: ['clients'] },
  { port: GATEWAY_PORT, audience: ['metrics'] },
];

export interface ExternalServicesProps extends PartProps {
  readonly external: ExternalAccessOptions;
  /** The names of the server pods, by ordinal. */
  readonly servers: readonly string[];
  /** The names of the pods that run a Sentinel, by ordinal. */
  readonly sentinels: readonly string[];
  /**
   * Whether clients connect through the relay, a proxy that holds back a server's replies until replicas have the data.
   * True in the `durable` profile.
   */
  readonly holdsReplies: boolean;
}

/**
 * One Service for each pod, for clients outside the cluster. Servers, Sentinels and in-cluster clients never use these
 * Services, so they do not depend on a load balancer.
 */
export class ExternalServices extends Construct {
  constructor(scope: Construct, id: string, props: ExternalServicesProps) {
    super(scope, id);
    const { host, firstPort, type = 'NodePort', annotations, ...loadBalancer } = props.external;
    const { servers, sentinels, topology } = props;
    for (const pod of new Set([...servers, ...sentinels])) {
      const component: Component = servers.includes(pod) ? 'server' : 'sentinel';
      const meta = metadata(props, new Names(topology).external(pod), component, { annotations });
      addService(this, pod, meta, {
        type,
        ...loadBalancer,
        // Sentinel can report a new master before the kubelet reports its pod as ready.
        publishNotReadyAddresses: true,
        selector: { ...selector(topology, component), [POD_NAME_LABEL]: pod },
        ports: portsOf(pod, props).map((port) => (type === 'NodePort' ? { ...port, nodePort: port.port } : port)),
      });
    }
  }
}

function portsOf(pod: string, { external, servers, sentinels, holdsReplies }: ExternalServicesProps) {
  const { sentinel, server, read } = externalPorts(
    external.firstPort,
    Math.max(servers.indexOf(pod), sentinels.indexOf(pod)),
  );
  const serverPorts = [
    { name: 'redis', port: server, targetPort: 'redis' },
    ...(holdsReplies ? [{ name: 'read', port: read, targetPort: RELAY_READ_PORT }] : []),
  ];
  return [
    ...(sentinels.includes(pod) ? [{ name: 'sentinel', port: sentinel, targetPort: EXTERNAL_FRONT_PORT }] : []),
    ...(servers.includes(pod) ? serverPorts : []),
  ];
}

/** The address at which clients outside the cluster reach the Sentinels and the servers. */
export interface ExternalAccessOptions {
  /**
   * The DNS name or IPv4 address that external clients connect to. It must route to the nodes or to the load balancer.
   * With TLS, the certificate must include this host, which `tls.certManager` adds automatically.
   */
  readonly host: string;
  /**
   * The first external port. Each pod takes three consecutive ports: one for its Sentinel, one for its server, and one
   * that the `durable` profile uses for reads from a replica.
   */
  readonly firstPort: number;
  /**
   * The type of the external Services. Each pod has its own Service. `LoadBalancer` Services must share one IP address,
   * which most load balancers support with an annotation. Use `ClusterIP` behind a TCP gateway.
   * @default NodePort
   */
  readonly type?: ServiceType;
  /** Additional annotations for the external Services. @default - none */
  readonly annotations?: Labels;
  /** The load balancer implementation of `LoadBalancer` Services. @default - the cluster's default */
  readonly loadBalancerClass?: string;
  /** The CIDR ranges from which the load balancer accepts connections. @default - all addresses */
  readonly loadBalancerSourceRanges?: readonly string[];
}
