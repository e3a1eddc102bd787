import type { Construct } from 'constructs';
import { type Labels, objectNames } from '../../../contract/names.js';
import type { CloseReason } from '../../../contract/relay.js';
import { MAX_HEALTHY_LAG_SECONDS } from '../../../contract/site.js';
import { addPrometheusObject, metadata, type PartProps, type RuleGroup } from '../../kube/objects.js';
import {
  CronJobSeries,
  type MonitoredTopology,
  SeriesSelectors,
  type ThresholdName,
  Thresholds,
  thresholdRules,
  thresholdSeries,
} from '../monitored-topology.js';
import { agentAlerts, unlessReceiving } from './agent-alerts.js';
import {
  type AlertContext,
  AlertDurations,
  type AlertProps,
  alert,
  BY_POD,
  BY_TOPOLOGY,
  promDuration,
} from './alert.js';

/** Options for the PrometheusRule with the alerts. */
export interface AlertRuleOptions {
  /** Labels for the PrometheusRule, to match the selector of your Prometheus. @default - none */
  readonly labels?: Labels;
  /**
   * The URL of your copy of `docs/runbooks.md`. Each alert then links to its section in the `runbook_url` annotation.
   * @default - no URL; the `runbook` annotation contains the text of the section
   */
  readonly runbooks?: string;
  /**
   * Uses one set of alert rules for the whole cluster, which `cdkrs monitoring` or `SharedMonitoring` creates. The
   * topology's own PrometheusRule then has no alerts, and only records the topology's thresholds as metrics. Requires
   * `namespace`.
   * @default false
   */
  readonly shared?: boolean;
}

/**
 * Adds the PrometheusRule with the topology's alerts. With `rules.shared`, it has no alerts, and only records the
 * topology's thresholds as metrics for the cluster-wide rules.
 */
export function addAlertRules(
  scope: Construct,
  part: PartProps,
  monitored: MonitoredTopology,
  rules: AlertRuleOptions,
) {
  const own = metadata(part, objectNames(part.topology).alerts, undefined, rules);
  const groups = rules.shared
    ? [{ name: `redis-sentinel.${part.topology}.thresholds`, rules: thresholdRules(monitored) }]
    : alertGroups(monitored, rules.runbooks);
  addPrometheusObject(scope, 'AlertRules', 'PrometheusRule', own, { groups });
}

/**
 * Returns a topology's alerts, grouped by the source of their metrics. Alerts that do not apply to the topology are
 * omitted.
 * @param runbooks the URL of the runbooks page. Without it, each alert has the text of its runbook, but no link.
 */
export function alertGroups(monitored: MonitoredTopology, runbooks?: string): RuleGroup[] {
  const context = {
    monitored,
    series: new SeriesSelectors(monitored),
    durations: new AlertDurations(monitored),
    thresholds: new Thresholds(monitored),
  };
  const groups: readonly (readonly [string, AlertProps[]])[] = [
    ['agents', agentAlerts(context)],
    ['servers', serverAlerts(context)],
    ['proxies', proxyAlerts(context)],
    ['gateways', gatewayAlerts(context)],
    ['backups', backupAlerts(context)],
    ['archive', archiveAlerts(context)],
    ['sites', siteAlerts(context)],
  ];
  return groups
    .filter(([, alerts]) => alerts.length > 0)
    .map(([of, alerts]) => ({
      name: `redis-sentinel.${monitored.topology}.${of}`,
      rules: alerts.map((props) => alert(props, monitored, runbooks)),
    }));
}

/** Returns the alerts that use the exporter's metrics. */
function serverAlerts({ monitored, durations, thresholds }: AlertContext): AlertProps[] {
  if (!monitored.exporter) return [];
  const series = new SeriesSelectors(monitored, { endpoint: 'redis' });
  return [
    {
      name: 'ExportersMissing',
      requires: 'exporters',
      severity: 'warning',
      expr: `count ${BY_TOPOLOGY} (max ${BY_POD} (${series.other('redis_up')}) == 1) < ${thresholds.limit('exporters')} or ${thresholds.absent(series.other('redis_up'))}`,
      forSeconds: durations.forTopology,
      summary: `has servers without metrics: fewer than ${thresholds.text('exporters')} exporters report`,
      description:
        'The exporter of at least one server is down or cannot reach its server. The panels for commands have no data for that server.',
    },
  ];
}

function proxyAlerts({ monitored, durations }: AlertContext): AlertProps[] {
  if (!monitored.masterProxies) return [];
  const series = new SeriesSelectors(monitored, { endpoint: 'haproxy' });
  return [
    {
      name: 'ProxyWithoutMaster',
      severity: 'critical',
      expr: unlessReceiving(
        `max ${BY_POD} (${series.other('haproxy_backend_active_servers', { proxy: 'reported' })}) == 0`,
        monitored,
      ),
      forSeconds: durations.forMaster,
      isPerPod: true,
      summary: 'is a proxy without a master',
      description:
        'No agent reports a master to this proxy. If the proxy cannot reach the agent of the last known master, it keeps routing to that server. In all other cases, it closes client connections.',
    },
  ];
}

/**
 * Returns the alerts for the gateway sidecars. The agents do not monitor the gateways, so no other alert detects a
 * gateway failure.
 */
function gatewayAlerts({ monitored, series, durations }: AlertContext): AlertProps[] {
  if (!monitored.hasGateway) return [];
  const up = (endpoint: string) => `max ${BY_POD} (${series.other('up', { endpoint })})`;
  const forSeconds = durations.forMaster;
  // The range is no longer than `forSeconds`, so a single failure raises no alert.
  const rate = (name: string, labels?: Record<string, string>) =>
    `max ${BY_POD} (rate(${series.other(`redis_sentinel_gateway_relay_${name}`, labels)}[${promDuration(forSeconds)}])) > 0`;
  const closes = (reason: CloseReason) => rate('closed_connections_total', { reason });
  const waits = `max ${BY_POD} (${series.other('redis_sentinel_gateway_relay_unconfirmed_seconds')}) > 1`;
  const isMaster = `max ${BY_POD} (${series.agent('server_role', { role: 'master' })}) == 1`;
  return [
    {
      name: 'GatewayDown',
      severity: 'critical',
      // If the agent does not respond either, the whole pod is down, and a failover handles that.
      expr: `${up('gateway')} == 0 and ${up('agent')} == 1`,
      forSeconds,
      isPerPod: true,
      summary: 'has a gateway that does not respond',
      description:
        "A pod's gateway is down while its agent is up. Clients cannot connect through the gateway. A gateway failure does not trigger a failover.",
    },
    {
      name: 'RelayCannotConfirm',
      severity: 'critical',
      expr: `(${waits} or ${closes('unconfirmed')} or ${closes('server-unavailable')}) and ${isMaster} unless ${rate('confirmation_seconds_count')}`,
      forSeconds,
      isPerPod: true,
      summary: 'is a master whose relay gets no confirmation from the replicas',
      description:
        "The master's relay gets no confirmation from the replicas. Each reply needs that confirmation, so all reads and writes on the master wait or fail.",
    },
  ];
}

/** Returns the alerts for overdue backups and restore tests. They need kube-state-metrics. */
function backupAlerts({ monitored, durations }: AlertContext): AlertProps[] {
  const { topology, backup } = monitored;
  if (!backup) return [];
  const names = objectNames(topology);
  const { forTopology: forSeconds } = durations;
  const withTopologyLabel = (expr: string) => `label_replace(${expr}, "topology", "${topology}", "", "")`;
  const taken = new CronJobSeries(monitored, names.backup);
  const tested = new CronJobSeries(monitored, names.restoreTest);
  const untested: AlertProps[] =
    backup.testOverdueAfter === undefined
      ? []
      : [
          {
            name: 'RestoreTestTooOld',
            severity: 'warning',
            expr: monitored.isShared
              ? sharedTooOld('restore_test_age_seconds')
              : withTopologyLabel(`${tested.sinceSuccess} > ${backup.testOverdueAfter}`),
            forSeconds,
            summary: 'has had no successful restore test for {{ $value | humanizeDuration }}',
            description: 'The last successful restore test is too old. The newest backups may not be restorable.',
          },
        ];
  return [
    {
      name: 'BackupTooOld',
      severity: 'warning',
      expr: monitored.isShared
        ? `${sharedTooOld('backup_age_seconds')} or (${limitOf('backup_age_seconds')} unless on ${BY_CRON_JOB} kube_cronjob_created)`
        : withTopologyLabel(`${taken.sinceSuccess} > ${backup.overdueAfter} or absent(${taken.created})`),
      forSeconds,
      summary: "has no recent backup, or its CronJob's metrics are missing",
      description:
        'The last successful backup is too old, or kube-state-metrics does not report the CronJob. Recent writes may not be in any backup.',
    },
    ...untested,
  ];
}

/** Returns the alert for continuous backups. It also fires if the archiver has no pod. */
function archiveAlerts({ monitored, series, durations }: AlertContext): AlertProps[] {
  if (!monitored.hasArchive) return [];
  const healthy = `max ${BY_TOPOLOGY} (${series.other('redis_sentinel_archive_healthy')})`;
  return [
    {
      name: 'ArchiveFailing',
      severity: 'warning',
      requires: 'archive',
      expr: `count ${BY_TOPOLOGY} (${series.agent('build_info')}) unless ${healthy} == 1`,
      forSeconds: durations.forPod,
      summary: 'does not archive its recent writes',
      description:
        'The archiver is down or cannot upload to the bucket. Point-in-time recovery lacks the recent writes.',
    },
  ];
}

const BY_CRON_JOB = '(namespace, cronjob)';

function limitOf(name: ThresholdName): string {
  return `max by (namespace, cronjob, topology) (${thresholdSeries(name)})`;
}

/**
 * Returns PromQL that finds overdue CronJobs across all topologies.
 * @param name the threshold that sets the maximum time since a CronJob's last success
 */
function sharedTooOld(name: ThresholdName): string {
  const age = `time() - max by ${BY_CRON_JOB} (kube_cronjob_status_last_successful_time or kube_cronjob_created)`;
  return `(${age}) > on ${BY_CRON_JOB} group_left (topology) ${limitOf(name)}`;
}

/**
 * Returns the alerts for one site of an active-standby pair (`standbyOf`). Each site has its own alerts, because the
 * sites may use different Prometheus servers.
 */
function siteAlerts({ monitored, series, durations }: AlertContext): AlertProps[] {
  if (!monitored.isSite) return [];
  const site = (name: string, labels = {}) =>
    `max ${BY_TOPOLOGY} (${series.other(`redis_sentinel_site_${name}`, labels)})`;
  const inState = (state: string) => `${site('state', { state })} == 1`;
  return [
    {
      name: 'StandbyLagging',
      severity: 'warning',
      expr: `${site('active')} == 0 unless ${site('lag_seconds')} <= ${MAX_HEALTHY_LAG_SECONDS}`,
      forSeconds: durations.forMaster,
      summary: `is a standby that is more than ${MAX_HEALTHY_LAG_SECONDS} s behind`,
      description:
        'The standby lacks recent writes, or has never been in sync. A forced promotion would lose those writes.',
    },
    {
      name: 'OtherSiteUnreachable',
      severity: 'warning',
      expr: `count ${BY_TOPOLOGY} (${series.agent('build_info')}) unless ${site('peer_reachable')} == 1`,
      forSeconds: durations.forPod,
      summary: 'cannot reach its other site',
      description:
        'The bridge (the pod that replicates between the sites) is down, or gets no reply from the other site. Nothing is replicated. If you force a promotion now, the old active site cannot be made read-only.',
    },
    {
      name: 'SiteNeedsDecision',
      severity: 'critical',
      expr: ['blocked', 'split-brain', 'no-active-site'].map(inState).join(' or '),
      forSeconds: durations.atLeast(60),
      summary: 'is in conflict with its other site',
      description:
        'Either both sites accept writes (split brain), or no site accepts writes, or their data has diverged. You must resolve the conflict manually.',
    },
  ];
}
