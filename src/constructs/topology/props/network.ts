import {
  type ClientNetworkOptions,
  type DnsServers,
  type MetricsNetworkOptions,
  Network,
} from '../../network/network.js';
import { type EntriesOf, either, mapping } from '../../schema/mappings.js';
import { choice, listOf, mapped, text, type ValueKind } from '../../schema/value-kind.js';
import { isDnsLabel, type Violation, violation } from '../../schema/violation.js';
import { extraEgressRule, extraIngressRule, networkPeer } from './kubernetes.js';

/** The props for the NetworkPolicy. */
export interface NetworkProps {
  /**
   * The NetworkPolicy that controls which clients may connect. `open` allows all clients, and `none` creates no
   * NetworkPolicy.
   * @default - only pods with the client label in the topology's namespace may connect
   * @example
   * Network.clients({ namespaces: ['shop'] })
   */
  readonly network?: Network;
}

export type NetworkSettings = Required<NetworkProps>;

type ClientFields = Pick<ClientNetworkOptions, 'namespaces'>;

/** The YAML form of `Network`, as written in a topology file. */
interface NetworkFields extends Omit<ClientNetworkOptions, 'namespaces'> {
  /**
   * The namespaces from which clients may connect. Client pods need the topology's client label, which `bind()` sets.
   * `any` allows all clients, like `network: open`.
   * @default - only the topology's namespace
   */
  readonly clients?: 'any' | ClientFields;
}

export const peers = listOf(networkPeer);

const networkFields = mapping<NetworkFields>(
  {
    clients: either<'any' | ClientFields>(
      { any: 'any' },
      mapping<ClientFields>({ namespaces: listOf(text('shop')) }, 'clients: { namespaces: [shop] }'),
    ),
    from: peers,
    metrics: mapping<MetricsNetworkOptions>(
      { namespaces: listOf(text('monitoring')), from: peers },
      'metrics: { namespaces: [monitoring] }',
    ),
    dns: dnsServers(),
    ingress: listOf(extraIngressRule),
    egress: listOf(extraEgressRule),
  },
  'network: { clients: { namespaces: [shop] } }',
);

export const networkKeys: EntriesOf<NetworkProps> = {
  network: either({ open: Network.open(), none: Network.none() }, mapped(networkFields, networkOf)),
};

function networkOf({ clients, ...others }: NetworkFields): Network {
  return clients === 'any' ? Network.open(others) : Network.clients({ ...clients, ...others });
}

function dnsServers(): ValueKind<DnsServers> {
  const known = choice('any', 'cluster');
  return {
    example: 'any',
    schema: () => ({ anyOf: [known.schema(), peers.schema()] }),
    read: (input, at): DnsServers | undefined => (Array.isArray(input) ? peers.read(input, at) : known.read(input, at)),
  };
}

export function resolveNetwork({ network }: NetworkProps): NetworkSettings {
  return { network: network ?? Network.clients() };
}

export function* networkRules({ network }: NetworkSettings): Generator<Violation> {
  for (const [path, namespaces] of [
    [['clients', 'namespaces'], network.namespaces],
    [['metrics', 'namespaces'], network.metrics?.namespaces ?? []],
  ] as const) {
    for (const [index, namespace] of namespaces.entries()) {
      if (isDnsLabel(namespace)) continue;
      yield violation(
        ['network', ...path, index],
        "'namespaces' must contain namespace names",
        namespace,
        'List each namespace by name. Patterns are not supported.',
      );
    }
  }
  if (network.mode !== 'clients' && network.from.length > 0) {
    yield {
      path: ['network', 'from'],
      message:
        "'from' must not be set if all clients are allowed, because it would have no effect. Remove it, or restrict 'clients'.",
    };
  }
  if (network.metrics) yield* collectorRules(network.metrics);
}

function* collectorRules({ namespaces = [], from = [] }: MetricsNetworkOptions): Generator<Violation> {
  if (namespaces.length + from.length === 0) {
    yield {
      path: ['network', 'metrics'],
      message:
        "'metrics' must list the namespaces or peers that may scrape the metrics. Add the namespace of Prometheus with 'metrics: { namespaces: [monitoring] }', or remove it.",
    };
  }
}
