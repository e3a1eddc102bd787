import type { RuleGroup } from '../../kube/objects.js';
import type { MonitoredTopology } from '../monitored-topology.js';
import { onlyWith } from '../thresholds.js';
import { agentAlerts } from './agent-alerts.js';
import { type AlertProps, alert } from './alert.js';
import { archiveAlerts, backupAlerts } from './backup-alerts.js';
import { gatewayAlerts } from './gateway-alerts.js';
import { proxyAlerts, serverAlerts } from './server-alerts.js';
import { siteAlerts } from './site-alerts.js';

/**
 * Returns a topology's alerts, grouped by the source of their metrics. Alerts that do not apply to the topology are
 * omitted.
 * @param runbooks the URL of the runbooks page. Without it, each alert has the text of its runbook, but no link.
 */
export function alertGroups(monitored: MonitoredTopology, runbooks?: string): RuleGroup[] {
  const groups: readonly (readonly [string, AlertProps[]])[] = [
    ['agents', agentAlerts(monitored)],
    ['servers', serverAlerts(monitored)],
    ['proxies', proxyAlerts(monitored)],
    ['gateways', gatewayAlerts(monitored)],
    ['backups', backupAlerts(monitored)],
    ['archive', archiveAlerts(monitored)],
    ['sites', siteAlerts(monitored)],
  ];
  return groups
    .filter(([, alerts]) => alerts.length > 0)
    .map(([of, alerts]) => ({
      name: `redis-sentinel.${monitored.topology}.${of}`,
      rules: alerts.map((props) =>
        monitored.isShared
          ? alert(
              { ...props, expr: onlyWith(props.expr, props.requires ?? 'servers') },
              '{{ $labels.topology }}',
              runbooks,
            )
          : alert(props, monitored.topology, runbooks),
      ),
    }));
}
