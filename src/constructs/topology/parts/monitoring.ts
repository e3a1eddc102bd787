import type { Component } from '../../../contract/names.js';
import {
  AGENT_PORT,
  ARCHIVE_PORT,
  BRIDGE_STATUS_PORT,
  EXPORTER_PORT,
  GATEWAY_PORT,
  MOVER_PORT,
  PROXY_STATUS_PORT,
} from '../../../contract/ports.js';
import { EXPORTER } from '../../kube/container.js';
import { metadata } from '../../kube/objects.js';
import { Schedule } from '../../kube/schedule.js';
import { addDashboard, dashboard, GRAFANA_LABEL } from '../../metrics/dashboard/dashboard.js';
import { exporterTarget } from '../../metrics/exporter-container.js';
import type { MonitoredTopology } from '../../metrics/monitored-topology.js';
import { Monitors, type ScrapeEndpoint, type ScrapeTarget } from '../../metrics/monitors.js';
import { addAlertRules } from '../../metrics/rules/alerts.js';
import { bytes, seconds } from '../../schema/quantities.js';
import { memoryBudget } from '../../server/memory-budget.js';
import { sentinelPortOf } from '../../server/profile.js';
import { hasGateway } from '../members.js';
import type { TopologySettings } from '../settings.js';
import type { TopologyContext } from './context.js';

export function addMonitoring(context: TopologyContext): void {
  const { scope, settings, part, names } = context;
  const { monitor, rules, dashboard: options } = settings.metrics;
  const monitored = monitoredTopologyOf(settings);
  if (monitor) new Monitors(scope, 'Monitors', { ...part, monitor, scraped: scrapeTargets(context) });
  if (rules) addAlertRules(scope, part, monitored, rules);
  if (!options) return;
  const labels = { ...GRAFANA_LABEL, ...options.labels };
  const meta = metadata(part, names.dashboard, undefined, { ...options, labels });
  addDashboard(scope, meta, names.dashboard, dashboard(monitored, rules !== undefined));
}

function scrapeTargets({ settings, proxyRoles }: TopologyContext): ScrapeTarget[] {
  const { migrateFrom, migrateTo, standbyOf, backup } = settings;
  const target = (component: Component, only: ScrapeEndpoint) => ({ component, endpoints: [only] });
  return [
    ...memberTargets(settings),
    ...(proxyRoles.length > 0 ? [target('proxy', endpoint('haproxy', PROXY_STATUS_PORT, 'status'))] : []),
    ...(migrateFrom || migrateTo ? [target('mover', endpoint('mover', MOVER_PORT))] : []),
    ...(standbyOf ? [target('bridge', endpoint('bridge', BRIDGE_STATUS_PORT))] : []),
    ...(backup?.continuous ? [target('archive', endpoint('archive', ARCHIVE_PORT))] : []),
  ];
}

function memberTargets(settings: TopologySettings): ScrapeTarget[] {
  const { exporter } = settings.metrics;
  const agent = endpoint('agent', AGENT_PORT);
  const server = exporter ? [endpoint('redis', EXPORTER_PORT, EXPORTER)] : [];
  const sentinel = exporter?.sentinels ? [endpoint('sentinel', EXPORTER_PORT, EXPORTER)] : [];
  const gateway = hasGateway(settings) ? [endpoint('gateway', GATEWAY_PORT)] : [];
  if (settings.hasSeparateSentinels) {
    return [
      { component: 'server', endpoints: [agent, ...server] },
      { component: 'sentinel', endpoints: [agent, ...gateway, ...sentinel] },
    ];
  }
  // The server's exporter also serves the metrics of the Sentinel in its pod.
  const params = { target: [exporterTarget(sentinelPortOf(settings), settings.tls?.isInUse === true)] };
  const colocated = sentinel.map((own) => ({ ...own, path: '/scrape', params }));
  return [{ component: 'server', endpoints: [agent, ...server, ...gateway, ...colocated] }];
}

function endpoint(of: string, number: number, port = of): ScrapeEndpoint {
  return { of, port, number, path: '/metrics' };
}

/** The scrape interval in seconds that the alerts assume if none is set. It is Prometheus' default. */
const DEFAULT_INTERVAL = 60;

function monitoredTopologyOf(settings: TopologySettings): MonitoredTopology {
  const { name, namespace, servers, sentinels, hasSeparateSentinels, metrics, storage, fsync, save, access } = settings;
  return {
    topology: name,
    namespace,
    servers,
    sentinels,
    pods: servers + (hasSeparateSentinels ? sentinels : 0),
    downAfter: seconds(settings.downAfter),
    hasVolumes: storage !== undefined,
    appendOnly: storage !== undefined && fsync !== 'none',
    snapshots: storage !== undefined && save.length > 0,
    keepsKeys: !settings.maxmemoryPolicy.startsWith('allkeys'),
    backlog: memoryBudget(bytes(settings.memory), settings).backlog,
    exporter: metrics.exporter !== undefined,
    tls: settings.tls !== undefined,
    masterProxies: access.master !== undefined,
    hasMover: (settings.migrateFrom ?? settings.migrateTo) !== undefined,
    hasGateway: hasGateway(settings),
    hasRelay: settings.profile.values.isDurable,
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
