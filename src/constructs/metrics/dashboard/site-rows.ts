import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { type DashboardRow, graph, stat } from './panel.js';

/** Returns the row for disaster recovery, or an empty list if the topology is not part of an active-standby pair. */
export function siteRows(monitored: MonitoredTopology): DashboardRow[] {
  if (!monitored.isSite) return [];
  const site = (name: string) => new SeriesSelectors(monitored).other(`redis_sentinel_site_${name}`);
  const over = (name: string, legend: string) => ({ width: 6, queries: [{ expr: `max(${site(name)})`, legend }] });
  const panels = [
    stat({
      title: 'Site state',
      description:
        'Normally `active` on the active site and `following` on the standby. For other states, run `cdkrs status`.',
      width: 6,
      showsName: true,
      none: 'no bridge',
      queries: [{ expr: `topk(1, ${site('state')})`, legend: '{{state}}' }],
    }),
    graph({
      title: 'Standby lag',
      description: 'A forced promotion loses at most this many seconds of writes.',
      unit: 's',
      ...over('lag_seconds', 'lag'),
    }),
    graph({ title: 'Other site reachable', ...over('peer_reachable', 'reachable') }),
    graph({
      title: 'Term',
      description: 'The term is a counter that rises each time a site is promoted.',
      ...over('term', 'term'),
    }),
  ];
  return [{ title: 'Disaster recovery', panels }];
}
