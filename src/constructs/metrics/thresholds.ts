import { Names } from '../../contract/names.js';
import type { RecordingRule } from '../kube/objects.js';
import type { MonitoredTopology } from './monitored-topology.js';

/** The metric in which a topology's recording rules publish its settings, for the cluster-wide (shared) alert rules. */
const THRESHOLD_METRIC = 'redis_sentinel:threshold';
const BY_TOPOLOGY = '(namespace, topology)';

/**
 * For each setting that an alert depends on, a function that returns the topology's value. The function returns
 * undefined if the alert does not apply to the topology.
 */
const THRESHOLDS = {
  servers: ({ servers }) => servers,
  pods: ({ pods }) => pods,
  sentinels: ({ sentinels }) => sentinels,
  sentinel_majority: ({ sentinels }) => Math.floor(sentinels / 2) + 1,
  backlog_bytes: ({ backlog }) => backlog,
  exporters: ({ exporter, servers }) => (exporter ? servers : undefined),
  archive: ({ hasArchive }) => (hasArchive ? 1 : undefined),
  backup_age_seconds: ({ backup }) => backup?.overdueAfter,
  restore_test_age_seconds: ({ backup }) => backup?.testOverdueAfter,
} satisfies Record<string, (monitored: MonitoredTopology) => number | undefined>;

export type ThresholdName = keyof typeof THRESHOLDS;

/**
 * Inserts a topology's settings into alert rules. A topology's own rules get literal numbers. The cluster-wide (shared)
 * rules get queries that read the settings from `THRESHOLD_METRIC`.
 */
export class Thresholds {
  constructor(private readonly monitored: MonitoredTopology) {}

  /** Returns PromQL for a setting's value, to be used as the right-hand side of a comparison. */
  limit(name: ThresholdName): string {
    if (!this.monitored.isShared) return String(THRESHOLDS[name](this.monitored));
    return `on ${BY_TOPOLOGY} group_left () max by ${BY_TOPOLOGY} (${thresholdSeries(name)})`;
  }

  /**
   * Returns a setting's value for an alert's text. For a shared rule, it returns a template that Prometheus fills in.
   */
  text(name: ThresholdName): string {
    if (!this.monitored.isShared) return String(THRESHOLDS[name](this.monitored));
    const selector = `${THRESHOLD_METRIC}{name='${name}', namespace=%q, topology=%q}`;
    return `{{ range query (printf "${selector}" $labels.namespace $labels.topology) }}{{ .Value }}{{ end }}`;
  }

  /** Returns PromQL that has a result for each topology in which `series` does not exist at all. */
  absent(series: string): string {
    if (!this.monitored.isShared) return `absent(${series})`;
    return `(max by ${BY_TOPOLOGY} (${thresholdSeries('servers')}) unless on ${BY_TOPOLOGY} ${series})`;
  }
}

export function thresholdSeries(name: ThresholdName): string {
  return `${THRESHOLD_METRIC}{name="${name}"}`;
}

/**
 * Restricts a cluster-wide (shared) rule to the topologies that publish the setting `name` as a metric. Only topologies
 * that use the shared rules publish settings.
 */
export function onlyWith(expr: string, name: ThresholdName): string {
  return `(${expr}) and on ${BY_TOPOLOGY} ${thresholdSeries(name)}`;
}

/** Returns the recording rules that publish a topology's settings as `THRESHOLD_METRIC`. */
export function thresholdRules(monitored: MonitoredTopology): RecordingRule[] {
  const { topology, namespace = '' } = monitored;
  const names = new Names(topology);
  // The series of kube-state-metrics have no `topology` label, so these two settings are matched by the CronJob's name.
  const cronJobs: Record<string, string> = {
    backup_age_seconds: names.backup,
    restore_test_age_seconds: names.restoreTest,
  };
  return Object.entries(THRESHOLDS).flatMap(([name, read]) => {
    const value = read(monitored);
    const labels = { namespace, topology, name, ...(cronJobs[name] && { cronjob: cronJobs[name] }) };
    return value === undefined ? [] : [{ record: THRESHOLD_METRIC, expr: `vector(${value})`, labels }];
  });
}
