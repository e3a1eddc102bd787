import * as cdk8s from 'cdk8s';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import * as library from '../../../src/index.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { mainOf, newApp } from './support/apps.js';
import { BLOCKS, blocksOf } from './support/pages.js';

/** The pages that show each topology in TypeScript, followed by its YAML form. */
const GUIDES = [
  'getting-started',
  'production-checklist',
  'day-2',
  'security',
  'backups',
  'metrics',
  'clients',
  'sizing',
  'durable',
  'gitops',
  'verification',
];

const topologies = GUIDES.flatMap((guide) =>
  blocksOf(`docs/${guide}.md`)
    .map((yaml, index, blocks) => ({ place: yaml.place, yaml, previous: blocks[index - 1] }))
    .filter(({ yaml }) => yaml.language === 'yaml' && !/^apiVersion:/m.test(yaml.text)),
);

/** Runs a main.ts, and returns the objects that it would write. */
function objectsOf(main: string) {
  const charts: cdk8s.Chart[] = [];
  class App extends cdk8s.App {
    override synth() {
      charts.push(...this.charts);
    }
  }
  const modules: Record<string, object> = { cdk8s: { ...cdk8s, App }, 'cdk8s-redis-sentinel': library };
  const { code } = transformSync(main, { loader: 'ts', format: 'cjs' });
  new Function('require', 'module', code)((name: string) => modules[name], {});
  return charts.flatMap((chart) => chart.toJson());
}

it.each(topologies)('the topology in $place follows TypeScript that creates the same objects', ({ yaml, previous }) => {
  expect(previous?.language, 'put a block `ts chart` before the YAML').toBe('ts');
  const objects = objectsOf(previous ? mainOf(previous) : '');
  const { name } = objects.find(({ kind }) => kind === 'StatefulSet').metadata;
  expect(objects).toEqual(topologyManifest(parseTopology(`${name}.yaml`, yaml.text)).objects);
});

it('the guides contain topologies to check', () => {
  expect(topologies.length).toBeGreaterThan(10);
});

it('the examples import the version of cdk8s-plus that a new app has', () => {
  const installed = newApp()['package.json']?.match(/cdk8s-plus-\d+/g);
  const imported = BLOCKS.flatMap(({ text }) => text.match(/(?<=from ')cdk8s-plus-\d+/g) ?? []);
  expect([...new Set(imported)]).toEqual(installed);
});
