import type { Violation } from '../../schema/violation.js';
import type { AccessSettings } from './access.js';
import type { MetricsSettings } from './metrics.js';
import type { NetworkSettings } from './network.js';
import { isExposed } from './plain-text.js';

/** Rejects a monitor or a Service whose traffic the topology's own NetworkPolicy would block. */
export function* blockedTrafficRules({
  network,
  metrics,
  access,
}: NetworkSettings & MetricsSettings & AccessSettings): Generator<Violation> {
  if (metrics.monitor && network.mode !== 'none' && !network.metrics && network.ingress.length === 0) {
    yield {
      path: ['metrics', 'monitor'],
      message:
        "'metrics.monitor' is set, but the topology's NetworkPolicy blocks Prometheus. Allow its namespace with 'network: { metrics: { namespaces: [monitoring] } }', or Network.clients({ metrics: { namespaces: ['monitoring'] } }).",
    };
  }
  if (network.admitsAddresses) return;
  for (const name of ['master', 'read'] as const) {
    const { type, loadBalancerClass } = access[name] ?? {};
    // A load balancer such as Tailscale's runs in pods, which a selector can admit.
    const mayAdmitItsPods = loadBalancerClass !== undefined && network.from.length + network.ingress.length > 0;
    if (!isExposed(type) || mayAdmitItsPods) continue;
    yield {
      path: ['access', name],
      message: `'access.${name}' is a ${type}, but the topology's NetworkPolicy blocks clients outside the cluster. Allow the addresses of the clients and of the nodes, for example with 'network: { from: [{ ipBlock: { cidr: 10.0.0.0/8 } }] }'.`,
    };
  }
}
