import type { CloseReason } from '../../../contract/relay.js';
import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { type AlertProps, BY_POD, promDuration } from './alert.js';
import { AlertDurations } from './durations.js';

/**
 * Returns the alerts for the gateway sidecars. The agents do not monitor the gateways, so no other alert detects a
 * gateway failure.
 */
export function gatewayAlerts(monitored: MonitoredTopology): AlertProps[] {
  if (!monitored.hasGateway) return [];
  const series = new SeriesSelectors(monitored);
  const up = (endpoint: string) => `max ${BY_POD} (${series.other('up', { endpoint })})`;
  const forSeconds = new AlertDurations(monitored).forMaster;
  // The range is no longer than `forSeconds`, so a single failure raises no alert.
  const rate = (name: string, labels?: Record<string, string>) =>
    `max ${BY_POD} (rate(${series.other(`redis_sentinel_gateway_relay_${name}`, labels)}[${promDuration(forSeconds)}])) > 0`;
  const closes = (reason: CloseReason) => rate('closed_connections_total', { reason });
  const isMaster = `max ${BY_POD} (${series.agent('server_role', { role: 'master' })}) == 1`;
  return [
    {
      name: 'GatewayDown',
      severity: 'critical',
      // If the agent does not respond either, the whole pod is down, and a failover handles that.
      expr: `${up('gateway')} == 0 and ${up('agent')} == 1`,
      forSeconds,
      isPerPod: true,
      summary: 'has a gateway that does not respond',
      description:
        "A pod's gateway is down while its agent is up. Clients cannot connect through the gateway. A gateway failure does not trigger a failover.",
    },
    {
      name: 'RelayCannotConfirm',
      severity: 'critical',
      expr: `(${closes('unconfirmed')} or ${closes('server-unavailable')}) and ${isMaster} unless ${rate('confirmation_seconds_count')}`,
      forSeconds,
      isPerPod: true,
      summary: 'is a master whose relay gets no confirmation from the replicas',
      description:
        "The master's relay closes every connection, because it gets no confirmation from the replicas. Each reply needs that confirmation, so all reads and writes on the master fail.",
    },
  ];
}
