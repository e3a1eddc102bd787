import type { Construct } from 'constructs';
import type { Labels } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { addPrometheusObject, metadata, type PartProps } from '../kube/objects.js';
import type { MonitoredTopology } from './monitored-topology.js';
import { alertGroups } from './rules/alerts.js';
import { thresholdRules } from './thresholds.js';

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
