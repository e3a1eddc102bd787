import { Schedule } from '../kube/schedule.js';
import type { MonitoredTopology } from '../metrics/monitored-topology.js';
import { bytes, seconds } from '../schema/units.js';
import { memoryBudget } from '../server/memory-budget.js';
import { hasGateway } from './members.js';
import type { TopologySettings } from './settings.js';

/** The scrape interval in seconds that the alerts assume if none is set. It is Prometheus' default. */
const DEFAULT_INTERVAL = 60;

export function monitoredTopologyOf(settings: TopologySettings): MonitoredTopology {
  const { name, namespace, servers, sentinels, hasSeparateSentinels, metrics, storage, fsync, save, access } = settings;
  return {
    topology: name,
    namespace,
    servers,
    sentinels,
    pods: servers + (hasSeparateSentinels ? sentinels : 0),
    downAfter: seconds(settings.downAfter),
    fence: settings.profile.values.fence,
    hasVolumes: storage !== undefined,
    appendOnly: storage !== undefined && fsync !== 'none',
    snapshots: storage !== undefined && save.length > 0,
    keepsKeys: !settings.maxmemoryPolicy.startsWith('allkeys'),
    hasUsers: settings.auth.users !== undefined,
    backlog: memoryBudget(bytes(settings.memory), settings).backlog,
    exporter: metrics.exporter !== undefined,
    tls: settings.tls !== undefined,
    masterProxies: access.master !== undefined,
    hasMover: (settings.migrateFrom ?? settings.migrateTo) !== undefined,
    hasGateway: hasGateway(settings),
    hasRelay: settings.profile.values.holdsReplies,
    isSite: settings.standbyOf !== undefined,
    backup: settings.backup && {
      overdueAfter: overdueAfter(settings.backup.schedule),
      testOverdueAfter:
        settings.backup.restoreTest === undefined ? undefined : overdueAfter(settings.backup.restoreTest),
    },
    hasArchive: Boolean(settings.backup?.continuous),
    interval: metrics.monitor?.interval ? seconds(metrics.monitor.interval) : DEFAULT_INTERVAL,
  };
}

/** Returns the number of seconds after which a run of this schedule is overdue. */
function overdueAfter(schedule: string): number {
  return Schedule.parse(schedule)?.overdueAfter ?? Number.POSITIVE_INFINITY;
}
