import type { Construct } from 'constructs';
import type { Labels } from '../../../contract/labels.js';
import { Names } from '../../../contract/names.js';
import { addPrometheusObject, metadata, type PartProps, type RuleGroup } from '../../kube/objects.js';
import { type MonitoredTopology, onlyWith, thresholdRules } from '../monitored-topology.js';
import { agentAlerts } from './agent-alerts.js';
import { type AlertProps, alert } from './alert.js';
import {
  archiveAlerts,
  backupAlerts,
  gatewayAlerts,
  proxyAlerts,
  serverAlerts,
  siteAlerts,
} from './component-alerts.js';

/** Options for the PrometheusRule with the alerts. */
export interface AlertRuleOptions {
  /** Labels for the PrometheusRule, to match the selector of your Prometheus. @default - none */
  readonly labels?: Labels;
  /**
   * The URL of your copy of `docs/runbooks.md`. Each alert then links to its section in the `runbook_url` annotation.
   * @default - no URL; the `runbook` annotation contains the text of the section
   */
  readonly runbooks?: string;
  /**
   * Uses one set of alert rules for the whole cluster, which `cdkrs monitoring` or `SharedMonitoring` creates. The
   * topology's own PrometheusRule then has no alerts, and only records the topology's thresholds as metrics. Requires
   * `namespace`.
   * @default false
   */
  readonly shared?: boolean;
}

/**
 * Adds the PrometheusRule with the topology's alerts. With `rules.shared`, it has no alerts, and only records the
 * topology's thresholds as metrics for the cluster-wide rules.
 */
export function addAlertRules(
  scope: Construct,
  part: PartProps,
  monitored: MonitoredTopology,
  rules: AlertRuleOptions,
) {
  const own = metadata(part, new Names(part.topology).alerts, undefined, rules);
  const groups = rules.shared
    ? [{ name: `redis-sentinel.${part.topology}.thresholds`, rules: thresholdRules(monitored) }]
    : alertGroups(monitored, rules.runbooks);
  addPrometheusObject(scope, 'AlertRules', 'PrometheusRule', own, { groups });
}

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
