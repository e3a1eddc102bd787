import { Construct } from 'constructs';
import { externalPorts } from '../../contract/external-ports.js';
import { type Component, type Labels, objectNames, POD_NAME_LABEL, selector, TOPOLOGY } from '../../contract/names.js';
import {
  AGENT_PORT,
  EXTERNAL_FRONT_PORT,
  MEMBER_REDIS_PORT,
  MEMBER_SENTINEL_PORT,
  PEER_PORT,
  REDIS_PORT,
  RELAY_READ_PORT,
  ROLE_PORT,
  SENTINEL_PORT,
} from '../../contract/ports.js';
import { addService, metadata, type PartProps, type ServicePort, type ServiceType } from '../kube/objects.js';
import { TopologyService } from '../kube/resource.js';
import type { Listener } from '../network/topology-network-policy.js';
import type { Profile } from '../server/profile.js';

/**
 * The ports that the Services can have. Clients' ports route to the same number. The members' ports route by name to the
 * server and Sentinel themselves, so they reach the pods of both profiles while a profile change rolls out.
 */
export const SERVICE_PORTS = {
  redis: { name: 'redis', port: REDIS_PORT, targetPort: REDIS_PORT },
  sentinel: { name: 'sentinel', port: SENTINEL_PORT, targetPort: SENTINEL_PORT },
  agent: { name: 'agent', port: AGENT_PORT, targetPort: 'agent' },
  role: { name: 'role', port: ROLE_PORT, targetPort: 'role' },
  peer: { name: 'peer', port: PEER_PORT, targetPort: 'peer' },
  memberRedis: { name: 'member-redis', port: MEMBER_REDIS_PORT, targetPort: 'server' },
  memberSentinel: { name: 'member-sentinel', port: MEMBER_SENTINEL_PORT, targetPort: 'sentinel' },
} satisfies Record<string, ServicePort>;

/** Returns the ports of each server's Service. They are the same in every profile, so clients need not know the profile. */
export function serverServicePorts(profile: Profile, hasSeparateSentinels: boolean): ServicePort[] {
  const { redis, role, sentinel, agent, peer, memberRedis, memberSentinel } = SERVICE_PORTS;
  const read = {
    name: 'read',
    port: RELAY_READ_PORT,
    targetPort: profile.values.isDurable ? RELAY_READ_PORT : REDIS_PORT,
  };
  return [redis, read, role, agent, peer, memberRedis, ...(hasSeparateSentinels ? [] : [sentinel, memberSentinel])];
}

/** Selects the same pods as `selector()`. Some admission policies refuse two Services with equal selectors. */
function secondSelector(topology: string, component: Component): Labels {
  return { ...selector(topology, component), [TOPOLOGY]: topology };
}

export interface PodServicesProps extends PartProps {
  readonly component: Component;
  /** The names of the pods. Each gets a Service of the same name. */
  readonly pods: readonly string[];
  /** The name of the StatefulSet's headless Service. */
  readonly headless: string;
  readonly ports: readonly ServicePort[];
}

/**
 * One Service for each pod of a StatefulSet, and the headless Service that a StatefulSet requires.
 *
 * A server or Sentinel announces the ClusterIP of its Service. That address outlives the pod, so its peers recognize a
 * recreated pod as the same member. The Service also routes to a pod that is not ready, because a pod only becomes
 * ready by communicating with its peers.
 */
export class PodServices extends Construct {
  constructor(scope: Construct, id: string, props: PodServicesProps) {
    super(scope, id);
    const { ports } = props;
    for (const pod of props.pods) {
      addService(this, pod, metadata(props, pod, props.component), {
        publishNotReadyAddresses: true,
        // The pod name would be enough, but some NetworkPolicy controllers, such as that of EKS, match a policy's
        // labels against the Service's selector.
        selector: { ...selector(props.topology, props.component), [POD_NAME_LABEL]: pod },
        ports,
      });
    }
    addService(this, 'Headless', metadata(props, props.headless, props.component), {
      clusterIp: 'None',
      publishNotReadyAddresses: true,
      selector: secondSelector(props.topology, props.component),
      ports,
    });
  }
}

/** Options for exposing a Service. */
export interface ServiceOptions {
  /**
   * The type of the Service. External clients of a `NodePort` or `LoadBalancer` Service must also be allowed by
   * `network.from`.
   * @default - Kubernetes assumes `ClusterIP`
   */
  readonly type?: ServiceType;
  /** Additional annotations for this Service only. @default - none */
  readonly annotations?: Labels;
  /** The load balancer implementation of a `LoadBalancer` Service. @default - the cluster's default */
  readonly loadBalancerClass?: string;
  /** The CIDR ranges from which the load balancer accepts connections. @default - all addresses */
  readonly loadBalancerSourceRanges?: readonly string[];
  /** The port of the Service on each node. @default - Kubernetes chooses a port */
  readonly nodePort?: number;
}

export interface ClientServiceProps extends PartProps {
  readonly name: string;
  readonly service: ServiceOptions;
  readonly port: ServicePort;
  readonly component: Component;
  /** The pods that the Service selects. @default - those of `component` */
  readonly pods?: Component;
}

/** A Service with one port, whose type and annotations the user can choose. */
export class ClientService extends TopologyService {
  constructor(scope: Construct, id: string, props: ClientServiceProps) {
    super(scope, id);
    const { topology, name, port, component, pods = component } = props;
    const { annotations, nodePort, ...options } = props.service;
    addService(this, 'Resource', metadata(props, name, component, { annotations }), {
      ...options,
      selector: (name === objectNames(topology).read ? secondSelector : selector)(topology, pods),
      ports: [{ ...port, nodePort }],
    });
  }
}

export const EXTERNAL_LISTENERS: readonly Listener[] = [{ port: EXTERNAL_FRONT_PORT, audience: ['clients'] }];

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
  readonly isDurable: boolean;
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
      const meta = metadata(props, objectNames(topology).external(pod), component, { annotations });
      addService(this, pod, meta, {
        type,
        ...loadBalancer,
        // Sentinel can report a new master before the kubelet reports its pod as ready.
        publishNotReadyAddresses: true,
        selector: { ...secondSelector(topology, component), [POD_NAME_LABEL]: pod },
        ports: portsOf(pod, props).map((port) => (type === 'NodePort' ? { ...port, nodePort: port.port } : port)),
      });
    }
  }
}

function portsOf(pod: string, { external, servers, sentinels, isDurable }: ExternalServicesProps) {
  const { sentinel, server, read } = externalPorts(
    external.firstPort,
    Math.max(servers.indexOf(pod), sentinels.indexOf(pod)),
  );
  const serverPorts = [
    { name: 'redis', port: server, targetPort: REDIS_PORT },
    ...(isDurable ? [{ name: 'read', port: read, targetPort: RELAY_READ_PORT }] : []),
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
