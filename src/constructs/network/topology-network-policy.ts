import type { Construct, IConstruct } from 'constructs';
import { COMPONENT, type Component, clientLabels, selector } from '../../contract/names.js';
import { FEED_PORT } from '../../contract/ports.js';
import { KubeNetworkPolicy, type NetworkPolicySpec } from '../kube/k8s.js';
import {
  addObject,
  intOrString,
  type LabelSelector,
  metadata,
  type NetworkEgressRule,
  type NetworkPeer,
  type NetworkPort,
  type PartProps,
} from '../kube/objects.js';
import { TopologyResource } from '../kube/resource.js';
import type { DnsServers, MetricsNetworkOptions, Network, NetworkIngressRule } from './network.js';

/**
 * A group of peers that may connect to a port.
 * - `members`: the topology's server and Sentinel pods.
 * - `proxies`: the topology's proxy pods.
 * - `clients`: the applications that `network` allows, or any source if the network is open.
 * - `sidecars`: the proxy sidecars in those applications' pods.
 * - `metrics`: the collectors that `network.metrics` allows.
 * - `feeders`: the mover, bridge, backup and restore pods, which copy data in or out. The group also includes the
 *   verification Job, which asks an agent whether data is still being loaded.
 * - `verification`: the verification Job, whose drill asks the master's agent for a switchover.
 * - `secret`: the Jobs that write Secrets, one of which asks the agents whether a new user can log in.
 * - `other-site`: the other site of a standby pair.
 */
export type Audience =
  'members' | 'proxies' | 'clients' | 'sidecars' | 'metrics' | 'feeders' | 'verification' | 'secret' | 'other-site';

/** A port of a pod, and the peers that may connect to it. */
export interface Listener {
  /** The port number, or the name of a container's port. */
  readonly port: number | string;
  readonly audience: readonly Audience[];
}

/**
 * A destination that a pod may connect to, or a custom egress rule.
 * - `{ membersAs }`: the server and Sentinel pods, on the ports that they open to the given audience.
 * - `feeders`: the replication port of the mover, bridge and restore pods.
 * - `dns`: the DNS servers.
 * - `anything`: all destinations, for pods that connect to the API server, an external Redis or a bucket, whose
 *   addresses and ports are unknown.
 */
export type EgressTarget = { readonly membersAs: Audience } | 'feeders' | 'dns' | 'anything' | NetworkEgressRule;

export interface TopologyNetworkPolicyProps extends PartProps {
  readonly name: string;
  readonly network: Network;
  /** The components whose pods the policy selects. */
  readonly components: readonly Component[];
  /** The ports of the selected pods. @default - no ports; all ingress is denied */
  readonly listens?: readonly Listener[];
  readonly reaches: readonly EgressTarget[];
  /** The ports of the server and Sentinel pods, for the egress rules. */
  readonly members: readonly Listener[];
  /** Whether the topology has proxy pods. @default false */
  readonly hasProxies?: boolean;
  /**
   * Whether the policy admits connections from the pods that copy data in or out for migrations, backups and restores.
   * @default false
   */
  readonly hasFeeders?: boolean;
  /**
   * The peers that may connect to the bridge, the pod that serves the other site of an active-standby pair.
   * @default - any address
   */
  readonly otherSite?: readonly NetworkPeer[];
}

/**
 * The DNS ports. 5353 is the port of the DNS pods on OpenShift. It is listed because a NetworkPolicy matches the pod's
 * port, not the Service's port.
 */
const DNS: readonly NetworkPort[] = [53, 5353].flatMap((port) => [
  { protocol: 'UDP', port },
  { protocol: 'TCP', port },
]);

/**
 * A NetworkPolicy for some of a topology's pods. It is computed from the ports that those pods listen on and the
 * destinations that they connect to.
 *
 * The kubelet's probes need no rule, because a policy never blocks the pod's own node. The rules select pods instead of
 * Services, because a policy applies after a Service's address has been translated to a pod's address. The verification
 * Job connects like any client, so it fails if a policy blocks clients.
 */
export class TopologyNetworkPolicy extends TopologyResource {
  constructor(scope: Construct, id: string, props: TopologyNetworkPolicyProps) {
    super(scope, id);
    const allowed = [...ingress(props), ...props.network.ingress];
    const spec = {
      podSelector: podsOf(props.topology, props.components),
      policyTypes: ['Ingress', 'Egress'],
      // An empty list is omitted. The API server would drop it, so every server-side apply would count as a change.
      ...(allowed.length > 0 && { ingress: allowed.map(toRuleProps) }),
      egress: [...props.reaches.map((reach) => egress(props, reach)), ...props.network.egress].map(toRuleProps),
    } as NetworkPolicySpec;
    addObject(this, 'Resource', KubeNetworkPolicy, { metadata: metadata(props, props.name), spec });
  }
}

function toRuleProps({ ports, ...peers }: NetworkIngressRule | NetworkEgressRule) {
  return { ...peers, ports: ports?.map((one) => ({ ...one, port: one.port ? intOrString(one.port) : undefined })) };
}

/** Returns one ingress rule for each distinct set of allowed peers. */
function ingress(props: TopologyNetworkPolicyProps): NetworkIngressRule[] {
  const rules = new Map<string, { from?: readonly NetworkPeer[]; ports: NetworkPort[] }>();
  for (const { port, audience: whole } of props.listens ?? []) {
    const audience = whole.filter(
      (one) => (one !== 'proxies' || props.hasProxies) && (one !== 'feeders' || props.hasFeeders),
    );
    const key = audience.join();
    const rule = rules.get(key) ?? { from: peers(props, audience), ports: [] };
    if (!rule.ports.some((listed) => listed.port === port)) rule.ports.push({ protocol: 'TCP', port });
    rules.set(key, rule);
  }
  // An empty `from` would allow every source.
  return [...rules.values()].filter(({ from }) => from === undefined || from.length > 0);
}

/** Returns the NetworkPolicy peers for the groups in `audience`, or undefined if any source is allowed. */
function peers(props: TopologyNetworkPolicyProps, audience: readonly Audience[]): NetworkPeer[] | undefined {
  const { network, topology } = props;
  if (audience.includes('other-site')) return props.otherSite && [...props.otherSite];
  const isForClients = audience.includes('clients') || audience.includes('sidecars');
  if (network.mode === 'open' && isForClients) return undefined;
  return [
    ...(audience.includes('members') ? [{ podSelector: members(topology) }] : []),
    ...(audience.includes('proxies') ? [{ podSelector: podsOf(topology, ['proxy']) }] : []),
    ...(audience.includes('feeders')
      ? [{ podSelector: podsOf(topology, ['mover', 'bridge', 'backup', 'archive', 'verification']) }]
      : []),
    ...(audience.includes('verification') && !audience.includes('feeders')
      ? [{ podSelector: podsOf(topology, ['verification']) }]
      : []),
    ...(audience.includes('secret') ? [{ podSelector: podsOf(topology, ['secret']) }] : []),
    ...(isForClients ? clients(topology, network) : []),
    ...(audience.includes('metrics') && network.metrics ? collectors(network.metrics) : []),
  ];
}

function egress(props: TopologyNetworkPolicyProps, reach: EgressTarget): NetworkEgressRule {
  if (typeof reach === 'object') return 'membersAs' in reach ? toMembers(props, reach.membersAs) : reach;
  switch (reach) {
    case 'feeders':
      return {
        to: [{ podSelector: podsOf(props.topology, ['mover', 'bridge', 'backup']) }],
        ports: [{ protocol: 'TCP', port: FEED_PORT }],
      };
    case 'dns':
      return { to: dnsServers(props.network.dns), ports: DNS };
    case 'anything':
      return {};
  }
}

/** Returns an egress rule for the server and Sentinel pods, limited to the ports whose audience includes `as`. */
function toMembers(props: TopologyNetworkPolicyProps, as: Audience) {
  const listeners = props.members.filter(({ audience }) => audience.includes(as));
  const ports = listeners.map(({ port }): NetworkPort => ({ protocol: 'TCP', port }));
  return { to: [{ podSelector: members(props.topology) }], ports };
}

function dnsServers(dns: DnsServers): readonly NetworkPeer[] | undefined {
  if (dns === 'any') return undefined;
  if (dns !== 'cluster') return dns;
  return [{ namespaceSelector: {}, podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } }];
}

function members(topology: string): LabelSelector {
  return podsOf(topology, ['server', 'sentinel']);
}

export function podsOf(topology: string, components: readonly Component[]): LabelSelector {
  return {
    matchLabels: selector(topology),
    matchExpressions: [{ key: COMPONENT, operator: 'In', values: components }],
  };
}

function clients(topology: string, { namespaces, from }: Network): NetworkPeer[] {
  const podSelector = { matchLabels: clientLabels(topology) };
  const elsewhere = namespaces.length > 0 ? [{ namespaceSelector: named(namespaces), podSelector }] : [];
  return [{ podSelector }, ...elsewhere, ...from];
}

function collectors({ namespaces = [], from = [] }: MetricsNetworkOptions): NetworkPeer[] {
  return [...(namespaces.length > 0 ? [{ namespaceSelector: named(namespaces) }] : []), ...from];
}

function named(namespaces: readonly string[]): LabelSelector {
  return { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'In', values: namespaces }] };
}

/** The labels and namespace that select a set of pods. Compatible with `PodSelectorConfig` of cdk8s-plus. */
export interface PeerSelectorConfig {
  /** The labels of the pods. The type is `any` because each version of cdk8s-plus has its own `LabelSelector` class. */
  // biome-ignore lint/suspicious/noExplicitAny: The class has private members, so no structural type is assignable to it.
  readonly labelSelector: any;
  /** The namespace of the pods. Undefined if the topology has no namespace. */
  readonly namespaces?: { readonly names: string[] };
}

/** A construct that selects pods. Compatible with `IPodSelector` of cdk8s-plus. */
export interface PeerSelector extends IConstruct {
  /** Returns the labels and the namespace of the pods. */
  toPodSelectorConfig(): PeerSelectorConfig;
}

export function peerSelectorConfig(pods: LabelSelector, namespace: string | undefined): PeerSelectorConfig {
  return {
    labelSelector: { isEmpty: () => false, _toKube: () => pods },
    namespaces: namespace === undefined ? undefined : { names: [namespace] },
  };
}
