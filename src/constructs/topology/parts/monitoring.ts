import { AlertRules } from '../../metrics/alert-rules.js';
import { DashboardConfig } from '../../metrics/dashboard-config.js';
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
  const { scope, settings, part } = context;
  const { monitor, rules, dashboard } = settings.metrics;
  const monitoringProps = { ...part, monitored: monitoredTopologyOf(settings) };
  if (monitor) new Monitors(scope, 'Monitors', { ...part, monitor, scraped: scrapeTargets(context) });
  if (rules) new AlertRules(scope, 'AlertRules', { ...monitoringProps, rules });
  if (dashboard) new DashboardConfig(scope, 'Dashboard', { ...monitoringProps, dashboard, hasAlerts: !!rules });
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
