import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { Thresholds } from '../thresholds.js';
import { type AlertProps, BY_POD, BY_TOPOLOGY } from './alert.js';
import { AlertDurations } from './durations.js';
import { unlessReceiving } from './receiving-alerts.js';

/** Returns the alerts that use the exporter's metrics. */
export function serverAlerts(monitored: MonitoredTopology): AlertProps[] {
  if (!monitored.exporter) return [];
  const series = new SeriesSelectors(monitored, { endpoint: 'redis' });
  const durations = new AlertDurations(monitored);
  const { appendOnly, snapshots, evicts } = monitored;
  const thresholds = new Thresholds(monitored);
  const perPod = (how: 'min' | 'max', name: string) => `${how} ${BY_POD} (${series.other(name)})`;
  const full: AlertProps = {
    name: 'MemoryNearLimit',
    requires: 'no_eviction',
    severity: 'warning',
    expr: `${perPod('max', 'redis_memory_used_bytes')} / (${perPod('max', 'redis_memory_max_bytes')} > 0) > ${NEARLY_FULL}`,
    forSeconds: durations.atLeast(600),
    isPerPod: true,
    summary: 'uses {{ $value | humanizePercentage }} of maxmemory',
    description:
      'A server uses more than 90 % of maxmemory. At the limit it rejects writes with OOM, because maxmemoryPolicy is noeviction.',
  };
  const aof: AlertProps = {
    name: 'AppendOnlyFails',
    requires: 'append_only',
    severity: 'critical',
    expr: `${perPod('min', 'redis_aof_last_write_status')} == 0 or ${perPod('min', 'redis_aof_last_bgrewrite_status')} == 0`,
    forSeconds: durations.atLeast(120),
    isPerPod: true,
    summary: 'cannot write or rewrite its append-only file',
    description:
      'A server cannot write or rewrite its append-only file (AOF). If writing fails, a master rejects writes with MISCONF. If rewriting fails, the file keeps growing.',
  };
  const rdb: AlertProps = {
    name: 'SnapshotsFail',
    requires: 'snapshots',
    severity: 'critical',
    expr: `${perPod('min', 'redis_rdb_last_bgsave_status')} == 0`,
    forSeconds: durations.atLeast(120),
    isPerPod: true,
    summary: 'failed to take its last snapshot',
    description:
      'The last snapshot of a server failed. A master rejects writes with MISCONF until a snapshot succeeds. Recent writes are not in any snapshot.',
  };
  return [
    ...(evicts ? [] : [full]),
    ...(appendOnly ? [aof] : []),
    ...(snapshots ? [rdb] : []),
    {
      name: 'ExportersMissing',
      requires: 'exporters',
      severity: 'warning',
      expr: `count ${BY_TOPOLOGY} (${perPod('max', 'redis_up')} == 1) < ${thresholds.limit('exporters')} or ${thresholds.absent(series.other('redis_up'))}`,
      forSeconds: durations.forTopology,
      summary: `has servers without metrics: fewer than ${thresholds.text('exporters')} exporters report`,
      description:
        'The exporter of at least one server is down or cannot reach its server. The memory and persistence alerts cannot fire for that server.',
    },
  ];
}

/** The fraction of `maxmemory` above which the alert `MemoryNearLimit` fires. */
const NEARLY_FULL = 0.9;

export function proxyAlerts(monitored: MonitoredTopology): AlertProps[] {
  if (!monitored.masterProxies) return [];
  const series = new SeriesSelectors(monitored, { endpoint: 'haproxy' });
  return [
    {
      name: 'ProxyWithoutMaster',
      severity: 'critical',
      expr: unlessReceiving(
        `max ${BY_POD} (${series.other('haproxy_backend_active_servers', { proxy: 'master' })}) == 0`,
        monitored,
      ),
      forSeconds: new AlertDurations(monitored).forMaster,
      isPerPod: true,
      summary: 'is a proxy without a master',
      description:
        'No agent reports a master to this proxy. If the proxy cannot reach the agent of the last known master, it keeps routing to that server. In all other cases, it closes client connections.',
    },
  ];
}
