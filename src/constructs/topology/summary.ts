import type { Duration } from 'cdk8s';
import { objectNames } from '../../contract/names.js';
import type { ClientFacts } from '../access/client-facts.js';
import { nameOf } from '../kube/reference.js';
import { milliseconds } from '../schema/quantities.js';
import { clientFacts } from './client-settings.js';
import type { RedisSentinelProps } from './props.js';
import type { TopologySettings } from './settings.js';
import { topologyWarnings } from './warnings.js';

/**
 * The annotation of the servers' StatefulSet that holds the `TopologySummary` as JSON. A change to it restarts no pods.
 */
export const SUMMARY_ANNOTATION = 'cdk8s-redis-sentinel/summary';
/** The version of the `TopologySummary` format. Increase it if an older CLI would misread the summary. */
export const SUMMARY_VERSION = 1;

/**
 * The settings that the CLI reads from an annotation if it has manifests or a cluster, but no topology file. Only
 * selected fields are copied, so that the annotation cannot leak a literal password or a value from `redisConfig`.
 */
export interface TopologySummary {
  readonly version: number;
  /** The settings that affect failover or the applications' proxy sidecar, in the format of a topology file. */
  readonly topology: { readonly profile: string; readonly namespace?: string };
  readonly client: ClientFacts;
  /** The values that the `restore` prop needs to read this topology's backups. Undefined unless `backup` is set. */
  readonly backups?: { readonly from: string; readonly config?: string; readonly claim?: string };
  /** Set if the servers are stopped on purpose. */
  readonly stopped?: true;
  readonly warnings: readonly string[];
}

export function summaryOf(settings: TopologySettings, props: RedisSentinelProps): TopologySummary {
  const { backup } = props;
  return {
    version: SUMMARY_VERSION,
    topology: reducedTopology(settings),
    client: clientFacts(settings),
    backups: backup && {
      from: `${backup.to.replace(/\/+$/, '')}/${settings.name}`,
      config: nameOf(backup.config) ?? (backup.claim === undefined ? objectNames(settings.name).backup : undefined),
      claim: nameOf(backup.claim),
    },
    stopped: settings.stopped || undefined,
    warnings: topologyWarnings(props),
  };
}

/**
 * Returns a topology file with only the keys that `TopologySummary` needs. Defaults are written out, because the CLI
 * that reads the summary may be from a release with other defaults.
 */
function reducedTopology(settings: TopologySettings) {
  const { name, namespace, clusterDomain, labels, annotations, servers, quorum, spread } = settings;
  const { minReplicasToWrite, pollPeriods, fsync } = settings;
  const volume = fsync === 'none' ? { snapshots: {} } : { appendOnly: { fsync } };
  return {
    name,
    namespace,
    clusterDomain,
    labels,
    annotations,
    profile: settings.profile.values.name,
    servers,
    sentinels: settings.hasSeparateSentinels ? { separate: { count: settings.sentinels } } : undefined,
    quorum,
    spread,
    persistence: settings.storage ? volume : 'none',
    writeSafety: {
      minReplicasToWrite,
      maxLag: minReplicasToWrite > 0 ? text(settings.maxLag) : undefined,
    },
    failover: {
      downAfter: text(settings.downAfter),
      failoverTimeout: text(settings.failoverTimeout),
      tiltPeriod: text(settings.tiltPeriod),
      detectNodeLoss: settings.detectNodeLoss,
      switchOverOnSlowDisk: settings.switchOverOnSlowDisk,
      pollPeriods: { info: text(pollPeriods.info), ask: text(pollPeriods.ask), ping: text(pollPeriods.ping) },
    },
    defaultCpuLimit: settings.defaultCpuLimit,
    images: { haproxy: settings.images.haproxy },
    pod: {
      terminationGracePeriod: `${settings.grace}s`,
      securityContext: settings.pod.securityContext === 'none' ? 'none' : undefined,
    },
  };
}

function text(duration: Duration): string {
  return `${Math.round(milliseconds(duration))}ms`;
}
