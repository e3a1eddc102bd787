// Compares the traffic that two versions of a topology's NetworkPolicies and exposed Services allow.

import { BlockList, isIP } from 'node:net';
import type { ServiceSpec } from 'kubernetes-types/core/v1.js';
import type { NetworkPolicyPeer, NetworkPolicyPort, NetworkPolicySpec } from 'kubernetes-types/networking/v1.js';
import { topologyOf } from '../../contract/names.js';
import * as PORTS from '../../contract/ports.js';
import { findObject, type KubeObject } from '../shared/kubernetes.js';
import { type TopologyManifest, textOf } from './topology-manifest.js';

/** One kind of traffic that a rule allows. An undefined peer or port stands for any. */
interface Opening {
  readonly direction: 'from' | 'to';
  readonly peer?: NetworkPolicyPeer;
  readonly port?: string;
}

const NAMESPACE_LABEL = 'kubernetes.io/metadata.name';

/** Describes the traffic that only the new version allows. */
export function* newOpenings(before: TopologyManifest, after: TopologyManifest): Generator<string> {
  if (!before.find('NetworkPolicy', before.names.networkPolicy)) return;
  if (!after.find('NetworkPolicy', after.names.networkPolicy)) yield 'all NetworkPolicies are removed';
  for (const object of after.objects.filter(({ metadata }) => topologyOf(metadata.labels) === after.name)) {
    const old = findObject(before.objects, { kind: object.kind, name: object.metadata.name });
    if (!old || (object.kind === 'Service' && (old.spec as ServiceSpec).type !== 'LoadBalancer')) continue;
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
    (ports.length === 0 ? [undefined] : ports.map(portClass)).map((port): Opening => ({ direction, peer, port })),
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

/** Treats the ports of one audience alike, because a change of profile or an exporter adds some for the same peers. */
function portClass({ port, endPort, protocol = 'TCP' }: NetworkPolicyPort): string {
  if (endPort === undefined && DATA_PORTS.includes(port)) return 'data';
  return endPort === undefined && METRICS_PORTS.includes(port) ? 'metrics' : `${protocol} ${port}-${endPort}`;
}

function covers(old: Opening, { direction, peer, port }: Opening): boolean {
  if (old.direction !== direction || (old.port !== undefined && old.port !== port)) return false;
  if (!old.peer || !peer) return !old.peer;
  if (old.peer.ipBlock && peer.ipBlock && !old.peer.ipBlock.except)
    return contains(old.peer.ipBlock.cidr, peer.ipBlock.cidr);
  // An empty selector differs from a missing one.
  return textOf([Object.keys(old.peer).sort(), old.peer]) === textOf([Object.keys(peer).sort(), peer]);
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
