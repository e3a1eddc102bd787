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
  /** Whether an isolated master pauses writes. */
  readonly fence: boolean;
  /** Whether the servers have persistent volumes. */
  readonly hasVolumes: boolean;
  readonly appendOnly: boolean;
  readonly snapshots: boolean;
  /** Whether the eviction policy protects some or all keys, so that a full server may reject writes. */
  readonly keepsKeys: boolean;
  /** Whether applications have their own ACL users. */
  readonly hasUsers: boolean;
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
