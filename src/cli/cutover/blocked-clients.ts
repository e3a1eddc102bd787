import { BlockList, isIPv6 } from 'node:net';
import type { NetworkPolicyPeer, NetworkPolicySpec } from 'kubernetes-types/networking/v1.js';
import { COMPONENT, clientLabels, selector } from '../../contract/labels.js';
import { REDIS_PORT } from '../../contract/ports.js';
import type { MoverPod } from '../shared/feeder-pod.js';
import type { Kubectl } from '../shared/kubectl.js';
import { type KubeObject, matches, type Pod, type Resource } from '../shared/kubernetes.js';
import type { Service } from '../shared/switched-service.js';

export interface ClientCheck {
  /** An error message about the client pods that the NetworkPolicy would block. Undefined if there are none. */
  readonly problem?: string;
  readonly warnings: readonly string[];
}

/**
 * Checks, before a cutover, that the topology's NetworkPolicy admits the client pods of the old master.
 * @param addresses the IP addresses of those clients
 * @param switched the Services that the cutover will point at the topology. The pods that are currently behind these
 *   Services, such as the old proxies, are not checked.
 */
export async function checkClients(
  kubectl: Kubectl,
  mover: MoverPod,
  addresses: readonly string[],
  switched: readonly Service[],
): Promise<ClientCheck> {
  const { topology, namespace } = mover;
  if (addresses.length === 0) return { warnings: [] };
  const policies = await kubectl.listTopology<Resource<NetworkPolicySpec>>('networkpolicies', topology);
  const rules = policies
    .filter(({ spec }) => matches(spec.podSelector, selector(topology, 'server')))
    .flatMap(({ spec }) => spec.ingress ?? [])
    .filter(({ ports }) => ports?.some(({ port }) => port === REDIS_PORT));
  if (rules.length === 0 || rules.some(({ from }) => from === undefined)) return { warnings: [] };

  const list = async <T>(...args: string[]): Promise<T[]> =>
    JSON.parse(await kubectl.run(['get', ...args, '-o', 'json'])).items;
  const running = ['pods', '--field-selector=status.phase=Running'];
  // Fall back to the current namespace, because the user may lack permission to list pods in all namespaces.
  const pods = await list<Pod>(...running, '--all-namespaces').catch(() => list<Pod>(...running));
  const namespaces = await list<KubeObject>('namespaces').catch(() => []);
  const clients = pods.filter((pod) => !pod.spec.hostNetwork && ipsOf(pod).some((ip) => addresses.includes(ip)));
  const isReplaced = ({ metadata }: Pod) =>
    metadata.namespace === namespace &&
    switched.some(({ spec }) => spec.selector && matches({ matchLabels: spec.selector }, metadata.labels));
  const isAdmitted = (pod: Pod) =>
    rules.some(({ from = [] }) => from.some((peer) => admits(peer, pod, namespace, namespaces)));
  const blocked = clients.filter((pod) => !isTopologyPod(pod) && !isReplaced(pod) && !isAdmitted(pod));

  const unknown = addresses.filter((address) => !clients.some((pod) => ipsOf(pod).includes(address)));
  const warnings = [
    ...(unknown.length > 0
      ? [`The clients at ${unknown.join(', ')} are not pods that you can list, so they were not checked.`]
      : []),
    ...(clients.some(isReplaced)
      ? ['Clients that connect through a proxy were not checked. They need the client label too.']
      : []),
  ];
  return { warnings, problem: blocked.length > 0 ? describeBlocked(blocked, mover) : undefined };
}

function describeBlocked(pods: readonly Pod[], { topology, namespace }: MoverPod): string {
  const names = pods.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`).join(', ');
  const [label] = Object.entries(clientLabels(topology)).map(([key, value]) => `${key}: "${value}"`);
  const others = pods.some(({ metadata }) => metadata.namespace !== namespace)
    ? ", and list their namespaces in 'network.clients'"
    : '';
  return `The topology's NetworkPolicy would block these clients: ${names}. Add the label ${label} to their pod templates${others}. If they do not need the topology, add --ignore-clients.`;
}

/** Whether a pod belongs to a topology (such as a migration, backup or proxy pod) and not to an application. */
function isTopologyPod({ metadata }: Pod): boolean {
  const { labels = {} } = metadata;
  return COMPONENT in labels && labels['app.kubernetes.io/managed-by'] === 'cdk8s-redis-sentinel';
}

function admits(
  peer: NetworkPolicyPeer,
  pod: Pod,
  topologyNamespace: string,
  namespaces: readonly KubeObject[],
): boolean {
  const { ipBlock, namespaceSelector, podSelector } = peer;
  const { namespace = topologyNamespace, labels } = pod.metadata;
  if (ipBlock)
    return ipsOf(pod).some((ip) => isInside(ip, ipBlock.cidr) && !ipBlock.except?.some((cidr) => isInside(ip, cidr)));
  const namespaceLabels = namespaces.find(({ metadata }) => metadata.name === namespace)?.metadata.labels;
  const isInNamespace = namespaceSelector
    ? matches(namespaceSelector, { ...namespaceLabels, 'kubernetes.io/metadata.name': namespace })
    : namespace === topologyNamespace;
  return isInNamespace && matches(podSelector, labels);
}

function ipsOf({ status }: Pod): string[] {
  return (status?.podIPs ?? []).flatMap(({ ip }) => ip ?? []);
}

function isInside(ip: string, cidr: string): boolean {
  const [network = '', prefix] = cidr.split('/');
  const familyOf = (address: string) => (isIPv6(address) ? 'ipv6' : 'ipv4');
  const block = new BlockList();
  block.addSubnet(network, Number(prefix), familyOf(network));
  return block.check(ip, familyOf(ip));
}
