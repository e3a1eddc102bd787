import { Names } from '../../contract/names.js';
import type { RecordingRule } from '../kube/objects.js';
import type { MonitoredTopology } from './monitored-topology.js';

/** The recorded metric through which a topology gives its settings to the shared alert rules. */
const THRESHOLD_METRIC = 'redis_sentinel:threshold';
const BY_TOPOLOGY = '(namespace, topology)';

/** Each setting that an alert depends on. Undefined if the alert does not apply to the topology. */
const THRESHOLDS = {
  servers: ({ servers }) => servers,
  pods: ({ pods }) => pods,
  sentinels: ({ sentinels }) => sentinels,
  sentinel_majority: ({ sentinels }) => Math.floor(sentinels / 2) + 1,
  min_replicas_to_write: ({ minReplicasToWrite }) => minReplicasToWrite,
  backlog_bytes: ({ backlog }) => backlog,
  // A cgroup rounds its limit down to whole pages, which have at most 64 KiB.
  lowered_memory_bytes: ({ memory }) => memory - 65_536,
  exporters: ({ exporter, servers }) => (exporter ? servers : undefined),
  no_eviction: ({ evicts }) => (evicts ? undefined : 1),
  append_only: ({ appendOnly }) => (appendOnly ? 1 : undefined),
  snapshots: ({ snapshots }) => (snapshots ? 1 : undefined),
  backup_age_seconds: ({ backup }) => backup?.lateAfter,
  restore_test_age_seconds: ({ backup }) => backup?.testLateAfter,
} satisfies Record<string, (monitored: MonitoredTopology) => number | undefined>;

export type ThresholdName = keyof typeof THRESHOLDS;

/** A topology's own rules contain its settings as numbers. Shared rules read them from the recorded metric. */
export class Thresholds {
  constructor(private readonly monitored: MonitoredTopology) {}

  /** The right-hand side of a comparison with a setting. */
  limit(name: ThresholdName): string {
    if (!this.monitored.isShared) return String(THRESHOLDS[name](this.monitored));
    return `on ${BY_TOPOLOGY} group_left () max by ${BY_TOPOLOGY} (${thresholdSeries(name)})`;
  }

  /** A setting for an alert's text. Prometheus fills it in for a shared rule. */
  text(name: ThresholdName): string {
    if (!this.monitored.isShared) return String(THRESHOLDS[name](this.monitored));
    const selector = `${THRESHOLD_METRIC}{name='${name}', namespace=%q, topology=%q}`;
    return `{{ range query (printf "${selector}" $labels.namespace $labels.topology) }}{{ .Value }}{{ end }}`;
  }

  /** An expression that has a result for each topology that lacks a series entirely. */
  absent(series: string): string {
    if (!this.monitored.isShared) return `absent(${series})`;
    return `(max by ${BY_TOPOLOGY} (${thresholdSeries('servers')}) unless on ${BY_TOPOLOGY} ${series})`;
  }
}

export function thresholdSeries(name: ThresholdName): string {
  return `${THRESHOLD_METRIC}{name="${name}"}`;
}

/** Restricts a shared rule to the topologies that record a setting. Topologies with their own rules record none. */
export function onlyWith(expr: string, name: ThresholdName): string {
  return `(${expr}) and on ${BY_TOPOLOGY} ${thresholdSeries(name)}`;
}

/** The recording rules with a topology's settings. */
export function thresholdRules(monitored: MonitoredTopology): RecordingRule[] {
  const { topology, namespace = '' } = monitored;
  const names = new Names(topology);
  // kube-state-metrics knows no topologies, so these two are matched by the CronJob's name.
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
