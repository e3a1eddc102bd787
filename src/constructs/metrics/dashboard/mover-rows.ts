import { Series, type Watched } from '../watched.js';
import { graph, type Row, stat } from './panel.js';

/** What the mover tells; nothing where there is none. */
export function moverRows(watched: Watched): Row[] {
  if (!watched.hasMover) return [];
  const mover = (name: string) => new Series(watched).other(`redis_sentinel_mover_${name}`);
  const over = (name: string) => ({ width: 6, queries: [{ expr: mover(name), legend: '{{pod}}' }] });
  const phase = stat({
    title: 'Phase',
    description:
      'Until it is `moved`, applications belong at the old side. While it is `waiting`, `status` says for what.',
    width: 6,
    showsName: true,
    none: 'no mover',
    queries: [{ expr: `topk(1, ${mover('phase')} @ end())`, legend: '{{phase}}' }],
  });
  const panels = [
    phase,
    graph({ title: 'Keys copied', ...over('copied_keys') }),
    graph({ title: 'Bytes behind', unit: 'bytes', ...over('behind_bytes') }),
    graph({ title: 'Keys behind', description: 'Where replication is refused.', ...over('behind_keys') }),
  ];
  return [{ title: 'Migration', panels }];
}
