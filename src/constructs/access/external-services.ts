import { Construct } from 'constructs';
import { externalPorts } from '../../contract/external-ports.js';
import { type Component, POD_NAME_LABEL, selector } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { EXTERNAL_FRONT_PORT, GATEWAY_PORT, RELAY_READ_PORT } from '../../contract/ports.js';
import { addObject, metadata, type PartProps } from '../kube/objects.js';
import type { Listener } from '../network/exposure.js';
import type { ExternalAccessOptions } from '../topology/props/external-access.js';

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
  /** The `host:port` of each Sentinel, for clients outside the cluster. */
  readonly sentinelAddresses: readonly string[];

  constructor(scope: Construct, id: string, props: ExternalServicesProps) {
    super(scope, id);
    const { host, firstPort, type = 'NodePort', annotations, ...loadBalancer } = props.external;
    const { servers, sentinels, topology } = props;
    this.sentinelAddresses = sentinels.map((_, ordinal) => `${host}:${externalPorts(firstPort, ordinal).sentinel}`);
    for (const pod of new Set([...servers, ...sentinels])) {
      const component: Component = servers.includes(pod) ? 'server' : 'sentinel';
      const own = metadata(props, new Names(topology).external(pod), component);
      const meta = annotations ? { ...own, annotations: { ...own.annotations, ...annotations } } : own;
      addObject(this, pod, 'Service', meta, {
        spec: {
          type,
          ...loadBalancer,
          // Sentinel can report a new master before the kubelet reports its pod as ready.
          publishNotReadyAddresses: true,
          selector: { ...selector(topology, component), [POD_NAME_LABEL]: pod },
          ports: portsOf(pod, props).map((port) => ({
            ...port,
            appProtocol: 'tcp',
            ...(type === 'NodePort' && { nodePort: port.port }),
          })),
        },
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
