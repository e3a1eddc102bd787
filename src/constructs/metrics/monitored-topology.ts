import { objectNames } from '../../contract/names.js';
import type { RecordingRule } from '../kube/objects.js';

/** The settings of a topology that its alerts and dashboard depend on. */
export interface MonitoredTopology {
  /** Set if the alerts and the dashboard are generated for all topologies of a cluster (`SharedMonitoring`). */
  readonly isShared?: true;
  readonly topology: string;
  /**
   * The topology's namespace, or undefined if it is not known at synth time. Without a namespace, the queries match
   * topologies of this name in every namespace.
   */
  readonly namespace?: string;
  readonly servers: number;
  readonly sentinels: number;
  /** The number of server and Sentinel pods, each of which has an agent. */
  readonly pods: number;
  /** The topology's `downAfter`, in seconds. */
  readonly downAfter: number;
  /** Whether the servers have persistent volumes. */
  readonly hasVolumes: boolean;
  readonly appendOnly: boolean;
  readonly snapshots: boolean;
  /** Whether the eviction policy protects some or all keys, so that a full server may reject writes. */
  readonly keepsKeys: boolean;
  /** The size of the replication backlog, in bytes. */
  readonly backlog: number;
  /** Whether the servers have exporters. */
  readonly exporter: boolean;
  readonly tls: boolean;
  /** Whether proxies route clients to the master. */
  readonly masterProxies: boolean;
  /** Whether the topology has a migration (`migrateFrom` or `migrateTo`). */
  readonly hasMover: boolean;
  /** Whether pods run the gateway, the sidecar for external clients and the `durable` profile. @default false */
  readonly hasGateway?: boolean;
  /** Whether clients connect through the relay of the `durable` profile. @default false */
  readonly hasRelay?: boolean;
  /** Whether the topology is one site of an active-standby pair (`standbyOf`). @default false */
  readonly isSite?: boolean;
  /**
   * The ages in seconds at which the last backup and the last restore test are overdue. Undefined if there are no
   * backups.
   */
  readonly backup?: { readonly overdueAfter: number; readonly testOverdueAfter?: number };
  /** Whether writes are archived for point-in-time recovery (`backup.continuous`). @default false */
  readonly hasArchive?: boolean;
  /** The scrape interval, in seconds. */
  readonly interval: number;
}

/** Returns the PromQL label selector for the topology's series, with any additional labels. */
export function selectorOf(
  { topology, namespace, isShared }: MonitoredTopology,
  extraLabels: Readonly<Record<string, string>> = {},
): string {
  // The shared dashboard selects one topology through Grafana variables. The shared rules select all topologies.
  const isAny = isShared && namespace === undefined;
  const labels = { ...(namespace !== undefined && { namespace }), ...(!isAny && { topology }), ...extraLabels };
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${value}"`);
  return `{${[...(isAny ? ['topology!=""'] : []), ...pairs].join(', ')}}`;
}

export class SeriesSelectors {
  constructor(
    private readonly monitored: MonitoredTopology,
    private readonly extraLabels: Readonly<Record<string, string>> = {},
  ) {}

  /** Returns the PromQL selector for an agent's metric. Pass `name` without the prefix `redis_sentinel_agent_`. */
  agent(name: string, labels: Readonly<Record<string, string>> = {}): string {
    return this.other(`redis_sentinel_agent_${name}`, labels);
  }

  /** Returns the PromQL selector for a metric, given its full name. */
  other(name: string, labels: Readonly<Record<string, string>> = {}): string {
    return `${name}${selectorOf(this.monitored, { ...this.extraLabels, ...labels })}`;
  }
}

/** PromQL expressions for the kube-state-metrics series of a CronJob. These series have no `topology` label. */
export class CronJobSeries {
  constructor(
    private readonly monitored: MonitoredTopology,
    private readonly cronJob: string,
  ) {}

  /** PromQL for the CronJob's creation time, as a Unix timestamp. */
  get created(): string {
    return this.of('created');
  }

  /** PromQL for the seconds since the last successful run, or since the CronJob's creation if no run has succeeded. */
  get sinceSuccess(): string {
    return `time() - max by (namespace) (${this.of('status_last_successful_time')} or ${this.created})`;
  }

  private of(metric: string): string {
    const { namespace } = this.monitored;
    const labels = { ...(namespace !== undefined && { namespace }), cronjob: this.cronJob };
    const pairs = Object.entries(labels).map(([name, value]) => `${name}="${value}"`);
    return `kube_cronjob_${metric}{${pairs.join(', ')}}`;
  }
}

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
  const names = objectNames(topology);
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
