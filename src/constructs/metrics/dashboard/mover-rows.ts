import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { type DashboardRow, graph, stat } from './panel.js';

/** Returns the row with the progress of a migration, or an empty list if the topology has no migration. */
export function moverRows(monitored: MonitoredTopology): DashboardRow[] {
  if (!monitored.hasMover) return [];
  const mover = (name: string) => new SeriesSelectors(monitored).other(`redis_sentinel_mover_${name}`);
  const over = (name: string) => ({ width: 6, queries: [{ expr: mover(name), legend: '{{pod}}' }] });
  const phase = stat({
    title: 'Phase',
    description:
      'Applications use the source until the phase is `moved`. If the phase is `waiting`, `cdkrs status` shows why.',
    width: 6,
    showsName: true,
    none: 'no mover',
    queries: [{ expr: `topk(1, ${mover('phase')} @ end())`, legend: '{{phase}}' }],
  });
  const panels = [
    phase,
    graph({ title: 'Keys copied', ...over('copied_keys') }),
    graph({ title: 'Bytes behind', unit: 'bytes', ...over('behind_bytes') }),
    graph({
      title: 'Keys behind',
      description: 'The number of keys that have changed and still have to be copied.',
      ...over('behind_keys'),
    }),
  ];
  return [{ title: 'Migration', panels }];
}
