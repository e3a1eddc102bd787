import { expect, it } from 'vitest';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { withDiffOutput } from '../../../tools/docs/readme.js';
import { MAIN } from '../../unit/cli/command.js';
import type { PlainObject } from '../../unit/constructs/synth.js';
import { blocksOf, read } from './support/pages.js';

it('the README states the package version', () => {
  expect(read('README.md')).toContain(`Version ${JSON.parse(read('package.json')).version}`);
});

it("the README's example is charts/production.yaml", () => {
  const objectsOf = (text = '') => topologyManifest(parseTopology('production.yaml', text)).objects;
  const example = blocksOf('README.md').find(({ language }) => language === 'yaml');
  expect(objectsOf(example?.text)).toEqual(objectsOf(read('charts/production.yaml')));
});

it('the README shows the real output of diff (`npm run docs` updates it)', () => {
  expect(read('README.md')).toBe(withDiffOutput(read('README.md'), MAIN));
});

it.each(['redis.conf', 'sentinel.conf'])("the README quotes lines of its example's %s", (file) => {
  const block = (name: string) => blocksOf('README.md').find(({ words }) => words[0] === name)?.text ?? 'no block';
  const { objects } = topologyManifest(parseTopology('production.yaml', block('production')));
  const lines = objects.flatMap(({ data }: PlainObject) => data?.[file]?.split('\n') ?? []);
  expect(lines).toEqual(expect.arrayContaining(block(file).trimEnd().split('\n')));
});
