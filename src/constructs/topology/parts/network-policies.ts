import { AGENT_PORT } from '../../../contract/ports.js';
import { proxyEgress, proxyListeners } from '../../access/proxies.js';
import { EXTERNAL_LISTENERS } from '../../access/services.js';
import { AGENT_LISTENERS, ENGINE_LISTENERS } from '../../agent/containers.js';
import { EXPORTER_LISTENERS } from '../../metrics/exporter-container.js';
import {
  type Listener,
  TopologyNetworkPolicy,
  type TopologyNetworkPolicyProps,
} from '../../network/topology-network-policy.js';
import { generatesInternalSecret, hasFeeders, hasUserSecrets } from '../members.js';
import type { TopologyContext } from './context.js';

const MEMBER_LISTENERS: readonly Listener[] = [...ENGINE_LISTENERS, ...AGENT_LISTENERS];

type PolicyOptions = Pick<TopologyNetworkPolicyProps, 'name' | 'components' | 'listens' | 'reaches'>;

/** Adds a NetworkPolicy for the pods of `options.components`, unless the topology has `network: none`. */
export function addPolicy(
  context: TopologyContext,
  id: string,
  options: PolicyOptions,
): TopologyNetworkPolicy | undefined {
  const { scope, settings, part, proxyRoles } = context;
  if (settings.network.mode === 'none') return undefined;
  return new TopologyNetworkPolicy(scope, id, {
    ...part,
    ...options,
    network: settings.network,
    members: MEMBER_LISTENERS,
    hasProxies: proxyRoles.length > 0,
    hasFeeders: hasFeeders(settings),
    otherSite: settings.standbyOf?.from,
  });
}

/**
 * Adds the NetworkPolicies of the servers and Sentinels, the proxies, and the Jobs that generate Secrets.
 * @returns The policy of the servers and Sentinels.
 */
export function addCorePolicies(context: TopologyContext): TopologyNetworkPolicy | undefined {
  const { settings, names, proxyRoles } = context;
  const memberPolicy = addPolicy(context, 'NetworkPolicy', {
    name: names.networkPolicy,
    components: ['server', 'sentinel'],
    listens: [
      ...MEMBER_LISTENERS,
      ...(hasUserSecrets(settings) ? [{ port: AGENT_PORT, audience: ['secret'] as const }] : []),
      ...(settings.metrics.exporter ? EXPORTER_LISTENERS : []),
      ...(settings.access.external ? EXTERNAL_LISTENERS : []),
    ],
    reaches: [
      { membersAs: 'members' },
      ...(hasFeeders(settings) ? (['feeders'] as const) : []),
      ...proxyEgress(settings.name, proxyRoles),
      'dns',
    ],
  });
  if (proxyRoles.length > 0) {
    addPolicy(context, 'ProxyPolicy', {
      name: names.proxies,
      components: ['proxy'],
      listens: proxyListeners(proxyRoles),
      reaches: [{ membersAs: 'proxies' }, 'dns'],
    });
  }
  const { auth, backup } = settings;
  if (generatesInternalSecret(settings) || auth.source.kind === 'generated' || (backup && !backup.passwordSecret)) {
    addPolicy(context, 'SecretPolicy', { name: names.internalSecret, components: ['secret'], reaches: ['anything'] });
  }
  return memberPolicy;
}

/** The ports of the topology's pods that applications connect to. */
export function clientPorts({ proxyRoles }: TopologyContext): (number | string)[] {
  const ports = MEMBER_LISTENERS.filter(
    ({ audience }) => audience.includes('clients') || audience.includes('sidecars'),
  ).map(({ port }) => port);
  // The proxies' ports are given by name, so that the rule opens them only on the proxy pods.
  return [...ports, ...proxyRoles];
}
