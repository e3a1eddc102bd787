import { MAX_HEALTHY_LAG_SECONDS } from '../../../contract/site.js';
import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { type AlertProps, BY_TOPOLOGY } from './alert.js';
import { AlertDurations } from './durations.js';

/**
 * Returns the alerts for one site of an active-standby pair (`standbyOf`). Each site has its own alerts, because the
 * sites may use different Prometheus servers.
 */
export function siteAlerts(monitored: MonitoredTopology): AlertProps[] {
  if (!monitored.isSite) return [];
  const series = new SeriesSelectors(monitored);
  const site = (name: string, labels = {}) =>
    `max ${BY_TOPOLOGY} (${series.other(`redis_sentinel_site_${name}`, labels)})`;
  const inState = (state: string) => `${site('state', { state })} == 1`;
  const durations = new AlertDurations(monitored);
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
