import { BRIDGE_STATES, type BridgeStatus } from '../../contract/site.js';
import { flag, gauge, type MetricSample, renderMetrics } from '../runtime/metrics.js';

export function metricsOf({ state, site, peer, lagSeconds }: BridgeStatus): string {
  const states = BRIDGE_STATES.map((name): MetricSample => [{ state: name }, flag(name === state)]);
  return renderMetrics('redis_sentinel_site_', [
    gauge(
      'state',
      'The state of the site (such as active or syncing): 1 for the current state, 0 for the others.',
      states,
    ),
    gauge('active', 'Whether the site accepts writes.', site && flag(site.record.role === 'active')),
    gauge('term', 'The term of the site: a counter that rises with each promotion.', site?.record.term),
    gauge('lag_seconds', 'The standby is at most this many seconds behind the active site.', lagSeconds),
    gauge('peer_reachable', 'Whether the bridge of the other site replies.', flag(peer !== undefined)),
  ]);
}
