import page from '../../../../docs/runbooks.md';
import type { RuleGroup } from '../../kube/objects.js';
import {
  type MonitoredTopology,
  onlyWith,
  type SeriesSelectors,
  type ThresholdName,
  type Thresholds,
} from '../monitored-topology.js';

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
export function alert(props: AlertProps, { topology, isShared }: MonitoredTopology, runbooks?: string): Alert {
  const { severity, expr, forSeconds, isPerPod = false, summary, description } = props;
  const name = `${ALERT_PREFIX}${props.name}`;
  const subject = `{{ $labels.namespace }}/{{ $labels.${isPerPod ? 'pod' : 'topology'} }}`;
  return {
    alert: name,
    expr: isShared ? onlyWith(expr, props.requires ?? 'servers') : expr,
    ...(forSeconds > 0 && { for: promDuration(forSeconds) }),
    labels: { severity },
    annotations: {
      summary: `Redis ${subject} ${summary}`,
      description,
      runbook: runbookOf(name, isShared ? '{{ $labels.topology }}' : topology),
      // Prometheus would expand `{{` as a template.
      ...(runbooks !== undefined && { runbook_url: `${runbooks.replaceAll('{{', '%7B%7B')}#${name.toLowerCase()}` }),
    },
  };
}

/** Formats seconds as a Prometheus duration, such as `2m30s`. */
export function promDuration(seconds: number): string {
  const minutes = Math.floor(seconds / 60);
  const rest = seconds % 60;
  return `${minutes > 0 ? `${minutes}m` : ''}${rest > 0 || minutes === 0 ? `${rest}s` : ''}`;
}

/**
 * Returns an alert's section of `docs/runbooks.md` with the links removed. The text goes into the alert, because the
 * person on call may have nothing else at hand.
 * @param name the alert's name, with its prefix
 * @param topology the topology's name, which replaces the example name `production` in the text
 */
function runbookOf(name: string, topology: string): string {
  const [, section = ''] = page.split(`\n### ${name}\n`);
  const [text = ''] = section.split(/\n#{2,3} /);
  return text
    .trim()
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/\bproduction\b/g, topology);
}

/**
 * The minimum number of scrapes for which a condition must hold, so that one failed or unlucky scrape raises no alert.
 */
const MIN_SCRAPES = 3;
/** The minimum number of scrapes in the range of `rate()`. */
const MIN_RATE_SCRAPES = 4;

/** The `for` durations of the alerts, in seconds: how long a condition must hold before its alert fires. */
export class AlertDurations {
  constructor(private readonly monitored: MonitoredTopology) {}

  /**
   * How long a problem with the master must last before an alert fires: 2 minutes, or longer if `downAfter` or the
   * scrape interval is long. This keeps a normal failover from raising an alert. A failover takes `downAfter` plus 1 to
   * 2 s, and the metrics can take two more scrapes to show the new master.
   */
  get forMaster(): number {
    const { downAfter, interval } = this.monitored;
    return roundUp(Math.max(120, MIN_SCRAPES * interval + 2 * downAfter));
  }

  /**
   * How long a problem with one pod must last before an alert fires: at least 5 minutes. Replacing a pod takes less
   * than 2 minutes if its image is on the node.
   */
  get forPod(): number {
    return this.atLeast(300);
  }

  /**
   * How long a problem with the whole topology must last before an alert fires: at least 15 minutes. That is enough
   * time for a rolling update of five pods, or for moving a node's pods. One pod is always down during these
   * operations, which must not raise an alert.
   */
  get forTopology(): number {
    return this.atLeast(900);
  }

  /** Returns `seconds` or three scrape intervals, whichever is longer. */
  atLeast(seconds: number): number {
    return Math.max(seconds, MIN_SCRAPES * this.monitored.interval);
  }

  /** The time range for PromQL's `rate()`, in seconds. */
  get window(): number {
    return Math.max(300, MIN_RATE_SCRAPES * this.monitored.interval);
  }
}

function roundUp(seconds: number): number {
  return Math.ceil(seconds / 30) * 30;
}

/** A topology, and the helpers that build the expressions and delays of its alerts. */
export interface AlertContext {
  readonly monitored: MonitoredTopology;
  readonly series: SeriesSelectors;
  readonly durations: AlertDurations;
  readonly thresholds: Thresholds;
}
