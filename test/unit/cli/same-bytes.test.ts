import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, Chart, Yaml } from 'cdk8s';
import { expect, test } from 'vitest';
import { RedisSentinel } from '../../../src/index.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { contents, folderWith, HOME, run } from './command.js';

const TOPOLOGIES = ['cache', 'development', 'production'];

function synth(options: Parameters<typeof run>[1] = {}): Record<string, string> {
  const output = join(folderWith(), 'out');
  const files = TOPOLOGIES.map((name) => join(HOME, `charts/${name}.yaml`));
  expect(run(['synth', ...files, '-o', output], options)).toMatchObject({ status: 0, stderr: '' });
  return contents(output);
}

let plain: Record<string, string> | undefined;

/** Returns the cached output of a run with default options. */
function reference(): Record<string, string> {
  plain ??= synth();
  return plain;
}

test('the committed dist/ matches charts/', () => {
  const output = join(folderWith(), 'out');
  cpSync(join(HOME, 'dist'), output, { recursive: true });
  const before = contents(output);
  expect(run(['synth', '-o', output])).toMatchObject({ status: 0, stderr: '' });
  execFileSync(process.execPath, [join(HOME, 'build/synth-charts.js'), output], { cwd: HOME });
  const after = contents(output);
  expect(Object.keys(after)).toEqual(Object.keys(before));
  for (const [file, text] of Object.entries(after)) expect(text, `dist/${file}; run: npm run synth`).toBe(before[file]);
});

test.each<[string, Parameters<typeof run>[1]]>([
  ['from another folder', { cwd: '/' }],
  ['in another time zone', { env: { TZ: 'Asia/Kathmandu' } }],
  ['in another locale', { env: { LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' } }],
  ['with other Node.js options', { env: { NODE_OPTIONS: '--max-old-space-size=512' } }],
  ['in a second run', {}],
])('the output is byte-identical %s', (_, options) => {
  expect(synth(options)).toEqual(reference());
});

/** Paths of other Node.js executables, separated by colons. */
const OTHER_NODES = (process.env.OTHER_NODES ?? '').split(':').filter((path) => path !== '');

test.skipIf(OTHER_NODES.length === 0)('the output is byte-identical with the Node.js versions in OTHER_NODES', () => {
  const expected = reference();
  for (const node of OTHER_NODES) expect(synth({ node }), node).toEqual(expected);
});

test.each(TOPOLOGIES)('the output for %s is byte-identical with the library in a cdk8s app', (name) => {
  const file = join(HOME, `charts/${name}.yaml`);
  const { props } = parseTopology(file, readFileSync(file, 'utf8'));
  const chart = new Chart(new App(), 'any', { namespace: props.namespace });
  new RedisSentinel(chart, 'other', props);
  const files = reference();
  const written = ['', '.programs'].map((kind) => files[`${name}/${name}${kind}.k8s.yaml`] ?? '').join('---\n');
  const documents = (text: string) => text.split(/^---\n/m).sort();
  expect(documents(Yaml.stringify(...chart.toJson()))).toEqual(documents(Buffer.from(written, 'latin1').toString()));
});

/**
 * Creates a temporary project with this repository's cdk8s.yaml, build and topologies, and a function that runs the
 * cdk8s CLI there.
 */
function project(): { cwd: string; cdk8s: (...words: string[]) => string } {
  const cwd = folderWith();
  cpSync(join(HOME, 'cdk8s.yaml'), join(cwd, 'cdk8s.yaml'));
  mkdirSync(join(cwd, 'charts'));
  for (const name of TOPOLOGIES) cpSync(join(HOME, `charts/${name}.yaml`), join(cwd, `charts/${name}.yaml`));
  mkdirSync(join(cwd, 'build'));
  for (const file of ['build/main.js', 'build/synth-charts.js']) symlinkSync(join(HOME, file), join(cwd, file));
  const env = { ...process.env, CDK8S_CHECK_UPGRADE: 'false', HOME: cwd };
  const cdk8s = (...words: string[]) =>
    execFileSync(join(HOME, 'node_modules/.bin/cdk8s'), words, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
  return { cwd, cdk8s };
}

test('`cdk8s synth` writes byte-identical output to dist/', () => {
  const { cwd, cdk8s } = project();
  cdk8s('synth');
  expect(contents(join(cwd, 'dist'))).toEqual(reference());
  expect(contents(join(cwd, 'build/synth'))).toEqual(reference());
});

test('`cdk8s synth` fails for an invalid topology and leaves dist/ unchanged', { tags: 'long' }, () => {
  const { cwd, cdk8s } = project();
  cdk8s('synth');
  writeFileSync(join(cwd, 'charts/cache.yaml'), 'servers: 2\n');
  expect(() => cdk8s('synth')).toThrow(/charts\/cache\.yaml:1:10: 'servers' must be/);
  expect(contents(join(cwd, 'dist'))).toEqual(reference());
});

test('`cdk8s synth --output` writes only to that folder', { tags: 'long' }, () => {
  const { cwd, cdk8s } = project();
  cdk8s('synth', '--output', 'elsewhere');
  expect(contents(join(cwd, 'elsewhere'))).toEqual(reference());
  expect(existsSync(join(cwd, 'dist'))).toBe(false);
});
