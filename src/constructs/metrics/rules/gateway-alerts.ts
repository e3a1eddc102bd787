import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { type AlertProps, BY_POD } from './alert.js';
import { AlertDurations } from './durations.js';

/** The alerts of a topology with gateways. The agents do not monitor the gateway, so their alerts miss its failures. */
export function gatewayAlerts(monitored: MonitoredTopology): AlertProps[] {
  if (!monitored.hasGateway) return [];
  const series = new SeriesSelectors(monitored);
  const up = (endpoint: string) => `max ${BY_POD} (${series.other('up', { endpoint })})`;
  return [
    {
      name: 'GatewayDown',
      severity: 'critical',
      // If the agent does not respond either, the whole pod is down, and a failover handles that.
      expr: `${up('gateway')} == 0 and ${up('agent')} == 1`,
      forSeconds: new AlertDurations(monitored).forMaster,
      isPerPod: true,
      summary: 'has a gateway that does not respond',
      description:
        "A pod's gateway is down while its agent is up. Clients cannot connect through it, and this causes no failover.",
    },
  ];
}
