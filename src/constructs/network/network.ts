import type { NetworkEgressRule, NetworkPeer, NetworkPort } from '../kube/objects.js';

/**
 * The DNS servers that the pods may query: `any` for every address, `cluster` for kube-dns only, or a list of peers.
 * `cluster` does not cover a node-local DNS cache.
 */
export type DnsServers = 'any' | 'cluster' | readonly NetworkPeer[];

/** The pods and addresses that may scrape the metrics. */
export interface MetricsNetworkOptions {
  /** The namespaces whose pods may scrape the metrics. @default - none */
  readonly namespaces?: readonly string[];
  /** Additional NetworkPolicy peers that may scrape the metrics. @default - none */
  readonly from?: readonly NetworkPeer[];
}

/** An ingress rule of a NetworkPolicy. */
export interface NetworkIngressRule {
  /** The allowed sources. @default - any */
  readonly from?: readonly NetworkPeer[];
  /** The allowed ports. @default - any */
  readonly ports?: readonly NetworkPort[];
}

/** Options for a network that is open to all clients. */
export interface OpenNetworkOptions {
  /** The pods that may scrape the metrics of the agents and exporters. @default - only the topology's own pods */
  readonly metrics?: MetricsNetworkOptions;
  /**
   * The DNS servers that the pods may query: `any` for every address on the DNS ports, `cluster` for kube-dns only, or
   * a list of NetworkPolicy peers.
   * @default any
   */
  readonly dns?: DnsServers;
  /**
   * Additional ingress rules for every pod of the topology, such as the tunnel port of a service mesh.
   * @default - none
   */
  readonly ingress?: readonly NetworkIngressRule[];
  /**
   * Additional egress rules for every pod of the topology, such as the control plane of a service mesh.
   * @default - none
   */
  readonly egress?: readonly NetworkEgressRule[];
}

/** Options for a network that is restricted to selected clients. */
export interface ClientNetworkOptions extends OpenNetworkOptions {
  /**
   * Additional namespaces from which clients may connect. Client pods in those namespaces still need the topology's
   * client label, which `bind()` sets.
   * @default - only the topology's namespace
   */
  readonly namespaces?: readonly string[];
  /**
   * NetworkPolicy peers that may connect even if they lack the topology's client label, which `bind()` sets.
   * @default - none
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly from?: readonly NetworkPeer[];
}

/**
 * The NetworkPolicies of the topology. They take effect only if the cluster's network plugin enforces policies.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { name: 'cache', network: Network.clients({ namespaces: ['shop'] }) });
 */
export class Network {
  /**
   * Allows connections from pods that have the topology's client label, which `bind()` sets. The pods must be in the
   * topology's namespace or in one of `namespaces`.
   */
  static clients(props: ClientNetworkOptions = {}): Network {
    return new Network('clients', props);
  }

  /** Allows all clients. The NetworkPolicies still restrict egress and access to the metrics. */
  static open(props: OpenNetworkOptions = {}): Network {
    return new Network('open', props);
  }

  /** Creates no NetworkPolicies, for example because another team manages them. */
  static none(): Network {
    return new Network('none', {});
  }

  /** @internal */
  readonly namespaces: readonly string[];
  /** @internal */
  readonly from: readonly NetworkPeer[];
  /** @internal */
  readonly metrics?: MetricsNetworkOptions;
  /** @internal */
  readonly dns: DnsServers;
  /** Additional ingress rules for every pod. */
  readonly ingress: readonly NetworkIngressRule[];
  /** Additional egress rules for every pod. */
  readonly egress: readonly NetworkEgressRule[];

  private constructor(
    /** @internal */
    readonly mode: 'clients' | 'open' | 'none',
    { namespaces = [], from = [], metrics, dns = 'any', ingress = [], egress = [] }: ClientNetworkOptions,
  ) {
    this.namespaces = namespaces;
    this.from = from;
    this.metrics = metrics;
    this.dns = dns;
    this.ingress = ingress;
    this.egress = egress;
  }

  /**
   * Whether only selected pods and addresses may connect.
   * @internal
   */
  get isClosed(): boolean {
    const isAnyAddress = ({ ipBlock }: NetworkPeer) => /\/0$/.test(ipBlock?.cidr ?? '');
    const admitsAll = this.ingress.some(({ from = [] }) => from.length === 0 || from.some(isAnyAddress));
    return this.mode === 'clients' && !this.from.some(isAnyAddress) && !admitsAll;
  }

  /**
   * Whether any clients are admitted by their address, as clients outside the cluster must be.
   * @internal
   */
  get admitsAddresses(): boolean {
    const peers = [...this.from, ...this.ingress.flatMap(({ from = [] }) => from)];
    return !this.isClosed || peers.some(({ ipBlock }) => ipBlock);
  }

  /**
   * Whether a client in another namespace may be admitted. Returns true if that depends on labels or addresses that are
   * known only in the cluster.
   * @internal
   */
  mayAdmit(namespace: string): boolean {
    const mayMatch = ({ ipBlock, namespaceSelector }: NetworkPeer) => {
      const name = namespaceSelector?.matchLabels?.['kubernetes.io/metadata.name'];
      return name === undefined ? Boolean(ipBlock ?? namespaceSelector) : name === namespace;
    };
    if (this.mode !== 'clients' || this.namespaces.includes(namespace) || this.from.some(mayMatch)) return true;
    return this.ingress.some(({ from = [] }) => from.length === 0 || from.some(mayMatch));
  }

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}
