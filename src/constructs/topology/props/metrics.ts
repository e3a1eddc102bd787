import type { DashboardOptions } from '../../metrics/dashboard/dashboard.js';
import type { MonitorOptions, ResolvedMonitor } from '../../metrics/monitors.js';
import type { AlertRuleOptions } from '../../metrics/rules/alerts.js';
import { type EntriesOf, flagOr, mapping, optionsOf } from '../../schema/mappings.js';
import { duration, seconds } from '../../schema/quantities.js';
import { hasToken } from '../../schema/tokens.js';
import { choice, flag, text, textsByName } from '../../schema/value-kind.js';
import { isWithin, type Violation, violation } from '../../schema/violation.js';
import type { AuthProps } from './auth.js';
import { annotationRules, labelRules, type NamingSettings } from './naming.js';

/** Options for the redis_exporter containers. */
export interface ExporterOptions {
  /**
   * Whether the metrics of the Sentinels are exported too. With `auth: none`, this lets a scrape list the names of keys.
   * @default - `true`, unless `auth` is `none`
   */
  readonly sentinels?: boolean;
}

/** Options for Prometheus and Grafana. The agents serve metrics even without these options. */
export interface MetricsOptions {
  /**
   * Runs redis_exporter in each server and Sentinel pod.
   * @default false
   */
  readonly exporter?: boolean | ExporterOptions;
  /**
   * Creates a PodMonitor or ServiceMonitor, so that Prometheus scrapes the agents and exporters. Use `network.metrics`
   * to allow Prometheus to connect.
   * @default false
   */
  readonly monitor?: boolean | MonitorOptions;
  /**
   * Creates a PrometheusRule with alerts. The alerts need the metric labels `namespace`, `topology`, `pod` and
   * `endpoint`, which `monitor` adds.
   * @default false
   */
  readonly rules?: boolean | AlertRuleOptions;
  /** Creates a ConfigMap with a Grafana dashboard. It needs the same metric labels as `rules`. @default false */
  readonly dashboard?: boolean | DashboardOptions;
}

/** The props for monitoring. */
export interface MetricsProps {
  /**
   * The Prometheus exporter, monitor, alerts and Grafana dashboard. The agents always serve their own metrics.
   * @default - only the agents' metrics, without a monitor
   * @example
   * { exporter: true, monitor: true }
   */
  readonly metrics?: MetricsOptions;
}

/** `MetricsOptions` with all defaults filled in. */
export interface ResolvedMetrics {
  /** The settings of the exporters. Undefined if they are disabled. */
  readonly exporter?: ExporterSettings;
  /** The settings of the PodMonitor or ServiceMonitor. Undefined if it is disabled. */
  readonly monitor?: ResolvedMonitor;
  /** The settings of the alert rules. Undefined if they are disabled. */
  readonly rules?: AlertRuleOptions;
  /** The settings of the Grafana dashboard. Undefined if it is disabled. */
  readonly dashboard?: DashboardOptions;
}

/** `ExporterOptions` with all defaults filled in. */
export type ExporterSettings = Required<ExporterOptions>;

export interface MetricsSettings {
  readonly metrics: ResolvedMetrics;
}

const prometheusLabels = textsByName('{ release: prometheus }');

export const metricsKeys: EntriesOf<MetricsProps> = {
  metrics: mapping<MetricsOptions>(
    {
      exporter: flagOr<ExporterOptions>({ sentinels: flag() }, 'exporter: { sentinels: false }'),
      monitor: flagOr<MonitorOptions>(
        { kind: choice('PodMonitor', 'ServiceMonitor'), interval: duration('30s'), labels: prometheusLabels },
        'monitor: { kind: PodMonitor }',
      ),
      rules: flagOr<AlertRuleOptions>(
        { labels: prometheusLabels, runbooks: text('https://wiki.example/runbooks'), shared: flag() },
        'rules: { labels: { release: prometheus } }',
      ),
      dashboard: flagOr<DashboardOptions>(
        { labels: textsByName('{ grafana_dashboard: "1" }'), annotations: textsByName('{ grafana_folder: Redis }') },
        'dashboard: { annotations: { grafana_folder: Redis } }',
      ),
    },
    'metrics: { exporter: true }',
  ),
};

export function resolveMetrics({ metrics = {}, auth }: MetricsProps & AuthProps): MetricsSettings {
  const exporter = optionsOf(metrics.exporter);
  const monitor = optionsOf(metrics.monitor);
  return {
    metrics: {
      exporter: exporter && { sentinels: exporter.sentinels ?? auth?.source.kind !== 'none' },
      monitor: monitor && { ...monitor, kind: monitor.kind ?? 'PodMonitor' },
      rules: optionsOf(metrics.rules),
      dashboard: optionsOf(metrics.dashboard),
    },
  };
}

const MAX_INTERVAL = 120;

export function* metricsRules({
  namespace,
  standbyOf,
  metrics: { monitor, rules, dashboard },
}: MetricsSettings & NamingSettings & { readonly standbyOf?: unknown }): Generator<Violation> {
  if (rules?.shared && standbyOf !== undefined) {
    const message =
      "'metrics.rules.shared' cannot be combined with 'standbyOf'. Remove 'shared'. A topology with 'standbyOf' needs different alerts than the shared rules provide.";
    yield { path: ['metrics', 'rules', 'shared'], message };
  }
  if (rules?.shared && namespace === undefined) {
    const message =
      "'metrics.rules.shared' requires 'namespace', because the shared rules identify a topology by it. Set 'namespace'.";
    yield { path: ['metrics', 'rules', 'shared'], message };
  }
  if (monitor?.interval !== undefined) {
    const interval = seconds(monitor.interval);
    if (!isWithin(interval, 1, MAX_INTERVAL)) {
      yield {
        path: ['metrics', 'monitor', 'interval'],
        message: `'interval' must be whole seconds from 1 to ${MAX_INTERVAL} s, got ${interval} s. Use a value such as 30s. Prometheus treats a series as stale after 5 minutes, so two intervals must fit in that time in case a scrape fails.`,
      };
    }
  }
  yield* labelRules(['metrics', 'monitor', 'labels'], monitor?.labels ?? {});
  yield* labelRules(['metrics', 'rules', 'labels'], rules?.labels ?? {});
  if (rules?.runbooks !== undefined && !hasToken(rules.runbooks) && !/^https?:\/\/[^\s#]+$/.test(rules.runbooks)) {
    yield violation(
      ['metrics', 'rules', 'runbooks'],
      "'runbooks' must be a URL without an anchor",
      rules.runbooks,
      'Use a URL such as https://wiki.example/runbooks, or remove it. Each alert appends the anchor of its own section.',
    );
  }
  yield* labelRules(['metrics', 'dashboard', 'labels'], dashboard?.labels ?? {});
  yield* annotationRules(['metrics', 'dashboard', 'annotations'], dashboard?.annotations ?? {});
}
