import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { Thresholds } from '../thresholds.js';
import { type AlertProps, BY_POD, BY_TOPOLOGY } from './alert.js';
import { AlertDurations } from './durations.js';
import { unlessReceiving } from './receiving-alerts.js';

/** Returns the alerts that use the exporter's metrics. */
export function serverAlerts(monitored: MonitoredTopology): AlertProps[] {
  if (!monitored.exporter) return [];
  const series = new SeriesSelectors(monitored, { endpoint: 'redis' });
  const durations = new AlertDurations(monitored);
  const thresholds = new Thresholds(monitored);
  return [
    {
      name: 'ExportersMissing',
      requires: 'exporters',
      severity: 'warning',
      expr: `count ${BY_TOPOLOGY} (max ${BY_POD} (${series.other('redis_up')}) == 1) < ${thresholds.limit('exporters')} or ${thresholds.absent(series.other('redis_up'))}`,
      forSeconds: durations.forTopology,
      summary: `has servers without metrics: fewer than ${thresholds.text('exporters')} exporters report`,
      description:
        'The exporter of at least one server is down or cannot reach its server. The panels for commands have no data for that server.',
    },
  ];
}

export function proxyAlerts(monitored: MonitoredTopology): AlertProps[] {
  if (!monitored.masterProxies) return [];
  const series = new SeriesSelectors(monitored, { endpoint: 'haproxy' });
  return [
    {
      name: 'ProxyWithoutMaster',
      severity: 'critical',
      expr: unlessReceiving(
        `max ${BY_POD} (${series.other('haproxy_backend_active_servers', { proxy: 'master' })}) == 0`,
        monitored,
      ),
      forSeconds: new AlertDurations(monitored).forMaster,
      isPerPod: true,
      summary: 'is a proxy without a master',
      description:
        'No agent reports a master to this proxy. If the proxy cannot reach the agent of the last known master, it keeps routing to that server. In all other cases, it closes client connections.',
    },
  ];
}
