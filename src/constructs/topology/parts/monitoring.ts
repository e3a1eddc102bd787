import { metadata } from '../../kube/objects.js';
import { addAlertRules } from '../../metrics/alert-rules.js';
import { dashboard } from '../../metrics/dashboard/dashboard.js';
import { addDashboard, GRAFANA_LABEL } from '../../metrics/dashboard-config.js';
import { Monitors } from '../../metrics/monitors.js';
import {
  ARCHIVE_TARGET,
  BRIDGE_TARGET,
  MOVER_TARGET,
  memberTargets,
  PROXY_TARGET,
  type ScrapeTarget,
} from '../../metrics/scrape-targets.js';
import { sentinelPortOf } from '../../server/ports.js';
import { hasGateway } from '../members.js';
import { monitoredTopologyOf } from '../monitored-topology.js';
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
  const { hasSeparateSentinels, metrics, tls, migrateFrom, migrateTo, standbyOf } = settings;
  return [
    ...memberTargets({
      hasSeparateSentinels,
      exporter: metrics.exporter,
      tls: tls?.isInUse === true,
      sentinelPort: sentinelPortOf(settings),
      hasGateway: hasGateway(settings),
    }),
    ...(proxyRoles.length > 0 ? [PROXY_TARGET] : []),
    ...(migrateFrom || migrateTo ? [MOVER_TARGET] : []),
    ...(standbyOf ? [BRIDGE_TARGET] : []),
    ...(settings.backup?.continuous ? [ARCHIVE_TARGET] : []),
  ];
}
