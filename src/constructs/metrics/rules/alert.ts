import type { RuleGroup } from '../../kube/objects.js';
import type { ThresholdName } from '../thresholds.js';
import { runbookOf } from './runbook.js';

/**
 * The urgency of an alert.
 * - `critical`: writes fail or may be lost.
 * - `warning`: redundancy is reduced, or a problem is getting worse.
 * - `info`: the event is over, but should be reviewed.
 */
export type AlertSeverity = 'critical' | 'warning' | 'info';

export interface AlertProps {
  /** The name without the prefix `RedisSentinel`. The full name is also the heading of the alert's runbook. */
  readonly name: string;
  readonly severity: AlertSeverity;
  readonly expr: string;
  /**
   * The name of a setting, such as `archive`. With cluster-wide (shared) rules, the alert applies only to
   * topologies that publish this setting as a metric.
   * @default - all topologies that use the shared rules
   */
  readonly requires?: ThresholdName;
  /** The number of seconds for which the condition must hold (`for`). */
  readonly forSeconds: number;
  /** Whether the alert is about one pod instead of the whole topology. */
  readonly isPerPod?: boolean;
  /** The alert's summary, such as `has no master`. The name of the topology or pod is put in front of it. */
  readonly summary: string;
  readonly description: string;
}

/** An alerting rule in Prometheus' format. */
export type Alert = RuleGroup['rules'][number];

export const BY_TOPOLOGY = 'by (namespace, topology)';
export const BY_POD = 'by (namespace, topology, pod)';

export const ALERT_PREFIX = 'RedisSentinel';

/**
 * Returns the Prometheus rule for an alert.
 * @param runbooks the URL of the runbooks page. Without it, the alert has the text of its runbook, but no link.
 */
export function alert(props: AlertProps, topology: string, runbooks?: string): Alert {
  const { severity, expr, forSeconds, isPerPod = false, summary, description } = props;
  const name = `${ALERT_PREFIX}${props.name}`;
  const subject = `{{ $labels.namespace }}/{{ $labels.${isPerPod ? 'pod' : 'topology'} }}`;
  return {
    alert: name,
    expr,
    ...(forSeconds > 0 && { for: promDuration(forSeconds) }),
    labels: { severity },
    annotations: {
      summary: `Redis ${subject} ${summary}`,
      description,
      runbook: runbookOf(name, topology),
      ...(runbooks !== undefined && { runbook_url: `${runbooks}#${name.toLowerCase()}` }),
    },
  };
}

/** Formats seconds as a Prometheus duration, such as `2m30s`. */
export function promDuration(seconds: number): string {
  const minutes = Math.floor(seconds / 60);
  const rest = seconds % 60;
  return `${minutes > 0 ? `${minutes}m` : ''}${rest > 0 || minutes === 0 ? `${rest}s` : ''}`;
}
