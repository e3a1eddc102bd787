import { App } from 'cdk8s';
import { expect, it } from 'vitest';
import Quickstart from '../../../charts/quickstart.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { blocksOf, read } from './support/pages.js';

const README = read('README.md');
const quickstartObjects = () => new Quickstart(new App(), 'quickstart').toJson();

it('the README states the package version', () => {
  expect(README).toContain(`Version ${JSON.parse(read('package.json')).version}`);
});

it('the README opens with the two commands, and then charts/quickstart.ts', () => {
  const [commands, chart] = blocksOf('README.md');
  expect(commands?.text).toMatch(/^npm ci && npm start .*\nnpm ci && npm test .*\n$/);
  expect(chart?.text).toBe(read('charts/quickstart.ts'));
});

it("the README's YAML creates the same objects as its first chart", () => {
  const yaml = blocksOf('README.md').find(({ words }) => words[0] === 'quickstart');
  expect(topologyManifest(parseTopology('quickstart.yaml', yaml?.text ?? '')).objects).toEqual(quickstartObjects());
});

it('the README lists the kinds of objects that its first chart creates', () => {
  const [, rows = ''] = /^\| Objects \|.*\n.*\n((?:\|.*\n)+)/m.exec(README) ?? [];
  const plurals = rows.replace(/^\|(.*?)\|.*/gm, '$1').match(/\b(?!Two)[A-Z]\w+/g) ?? [];
  const listed = plurals.map((word) => word.replace(/ies$/, 'y').replace(/s$/, ''));
  expect(new Set(listed)).toEqual(new Set(quickstartObjects().map(({ kind }) => kind)));
});

it("the README quotes lines of its first chart's redis.conf and sentinel.conf", () => {
  const quoted = blocksOf('README.md').find(({ words }) => words[0] === 'configuration')?.text ?? 'no block';
  const lines = quickstartObjects().flatMap(({ data = {} }) =>
    `${data['redis.conf']}${data['sentinel.conf']}`.split('\n'),
  );
  expect(lines).toEqual(expect.arrayContaining(quoted.trimEnd().split('\n')));
});
