// Compares the traffic that two versions of a topology's NetworkPolicies and exposed Services allow.

import { BlockList, isIP } from 'node:net';
import type { ServiceSpec } from 'kubernetes-types/core/v1.js';
import type { LabelSelector } from 'kubernetes-types/meta/v1.js';
import type {
  IPBlock,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicySpec,
} from 'kubernetes-types/networking/v1.js';
import { topologyOf } from '../../contract/names.js';
import * as PORTS from '../../contract/ports.js';
import { findObject, type KubeObject } from '../shared/kubernetes.js';
import { type TopologyManifest, textOf } from './topology-manifest.js';

/** One kind of traffic that a rule allows. An undefined peer or port stands for any. */
interface Opening {
  readonly direction: 'from' | 'to';
  readonly peer?: NetworkPolicyPeer;
  readonly port?: NetworkPolicyPort;
}

const NAMESPACE_LABEL = 'kubernetes.io/metadata.name';

/** Describes the traffic that only the new version allows. */
export function* newOpenings(before: TopologyManifest, after: TopologyManifest): Generator<string> {
  const [wasIsolated, isIsolated] = [before, after].map((one) => one.find('NetworkPolicy', one.names.networkPolicy));
  if (wasIsolated && !isIsolated) yield 'all NetworkPolicies are removed';
  for (const object of after.objects.filter(({ metadata }) => topologyOf(metadata.labels) === after.name)) {
    const old = findObject(before.objects, { kind: object.kind, name: object.metadata.name });
    if (!old || (object.kind === 'Service' ? (old.spec as ServiceSpec).type !== 'LoadBalancer' : !wasIsolated))
      continue;
    const allowed = openingsOf(old);
    for (const opening of openingsOf(object)) {
      if (allowed.some((other) => covers(other, opening))) continue;
      yield `the ${object.kind} ${object.metadata.name} allows more traffic ${opening.direction} ${peerText(opening.peer)}`;
    }
  }
}

function openingsOf({ kind, spec }: KubeObject): Opening[] {
  if (kind === 'Service') {
    const { type, loadBalancerSourceRanges: ranges = [] } = spec as ServiceSpec;
    const peers = ranges.map((cidr) => ({ ipBlock: { cidr } }));
    return type === 'ClusterIP' || type === undefined ? [] : ofRule('from', peers);
  }
  if (kind !== 'NetworkPolicy') return [];
  const { ingress = [], egress = [] } = spec as NetworkPolicySpec;
  return [
    ...ingress.flatMap(({ from, ports }) => ofRule('from', from, ports)),
    ...egress.flatMap(({ to, ports }) => ofRule('to', to, ports)),
  ];
}

function ofRule(direction: Opening['direction'], peers: NetworkPolicyPeer[] = [], ports: NetworkPolicyPort[] = []) {
  // The topology's own pods come and go with its features.
  const others = peers.filter(({ podSelector }) => topologyOf(podSelector?.matchLabels) === undefined);
  return (peers.length === 0 ? [undefined] : others.flatMap(byNamespace)).flatMap((peer) =>
    (ports.length === 0 ? [undefined] : ports).map((port): Opening => ({ direction, peer, port })),
  );
}

/** Splits a peer that lists several namespaces, so that a shorter list is no new peer. */
function byNamespace(peer: NetworkPolicyPeer): NetworkPolicyPeer[] {
  const { matchLabels, matchExpressions: [only, ...more] = [] } = peer.namespaceSelector ?? {};
  if (matchLabels || more.length > 0 || only?.key !== NAMESPACE_LABEL || only.operator !== 'In') return [peer];
  return (only.values ?? []).map((name) => ({
    ...peer,
    namespaceSelector: { matchLabels: { [NAMESPACE_LABEL]: name } },
  }));
}

const DATA_PORTS: readonly unknown[] = [
  ...[PORTS.REDIS_PORT, PORTS.MEMBER_REDIS_PORT, PORTS.RELAY_READ_PORT, PORTS.SENTINEL_PORT],
  ...[PORTS.MEMBER_SENTINEL_PORT, PORTS.EXTERNAL_FRONT_PORT, PORTS.ROLE_PORT],
];
const METRICS_PORTS: readonly unknown[] = [PORTS.AGENT_PORT, PORTS.EXPORTER_PORT, PORTS.GATEWAY_PORT];

function covers(old: Opening, { direction, peer, port }: Opening): boolean {
  if (old.direction !== direction || (old.port && !(port && coversPort(old.port, port)))) return false;
  if (!old.peer || !peer) return !old.peer;
  const { ipBlock, namespaceSelector, podSelector = {} } = old.peer;
  if (ipBlock || peer.ipBlock) return !!ipBlock && !!peer.ipBlock && coversBlock(ipBlock, peer.ipBlock);
  // A missing namespace selector stands for the topology's namespace, and an empty one for all namespaces.
  const coversNamespaces = namespaceSelector
    ? coversSelector(namespaceSelector, peer.namespaceSelector)
    : !peer.namespaceSelector;
  return coversNamespaces && coversSelector(podSelector, peer.podSelector);
}

function coversPort(outer: NetworkPolicyPort, { port, endPort = port as number, protocol = 'TCP' }: NetworkPolicyPort) {
  if ((outer.protocol ?? 'TCP') !== protocol) return false;
  if (outer.port === undefined) return true;
  if (outer.endPort !== undefined) return Number(outer.port) <= Number(port) && endPort <= outer.endPort;
  // The ports of one audience count as one, because a change of profile or an exporter adds some for the same peers.
  const audience = [DATA_PORTS, METRICS_PORTS].find((ports) => ports.includes(outer.port)) ?? [outer.port];
  return endPort === port && audience.includes(port);
}

/** Whether `inner` has all requirements of `outer`, so that it selects no more. */
function coversSelector(outer: LabelSelector, inner: LabelSelector = {}): boolean {
  const requirements = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector) =>
    new Set([...Object.entries(matchLabels), ...matchExpressions].map(textOf));
  return requirements(outer).isSubsetOf(requirements(inner));
}

function coversBlock({ cidr, except = [] }: IPBlock, inner: IPBlock): boolean {
  const staysExcluded = (range: string) =>
    inner.except?.some((other) => contains(other, range)) ||
    !(contains(range, inner.cidr) || contains(inner.cidr, range));
  return contains(cidr, inner.cidr) && except.every(staysExcluded);
}

function contains(outer: string, inner: string): boolean {
  const [[network = '', bits], [address = '', innerBits]] = [outer.split('/'), inner.split('/')];
  if (isIP(network) === 0 || isIP(network) !== isIP(address)) return outer === inner;
  const family = isIP(network) === 4 ? 'ipv4' : 'ipv6';
  const list = new BlockList();
  list.addSubnet(network, Number(bits), family);
  return Number(innerBits) >= Number(bits) && list.check(address, family);
}

function peerText(peer: NetworkPolicyPeer | undefined): string {
  const namespace = peer?.namespaceSelector?.matchLabels?.[NAMESPACE_LABEL];
  if (namespace !== undefined) return `the namespace ${namespace}`;
  return peer ? (peer.ipBlock?.cidr ?? JSON.stringify(peer)) : 'any address';
}
