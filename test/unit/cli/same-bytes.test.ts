import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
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
  expect(run(['synth', '-o', output])).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(/^warning: Skipped charts\/application\.ts, .*\n$/),
  });
  execFileSync(process.execPath, [join(HOME, 'build/synth-charts.js')], {
    cwd: HOME,
    env: { ...process.env, CDK8S_OUTDIR: output },
  });
  const after = contents(output);
  expect(Object.keys(after)).toEqual(Object.keys(before));
  for (const [file, text] of Object.entries(after)) expect(text, `dist/${file}; run: npm run synth`).toBe(before[file]);
});

test.each<[string, Parameters<typeof run>[1]]>([
  ['from another folder', { cwd: '/' }],
  ['in another time zone', { env: { TZ: 'Asia/Kathmandu' } }],
  ['in another locale', { env: { LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' } }],
  ['with other Node.js options', { env: { NODE_OPTIONS: '--max-old-space-size=512' } }],
  ['in another process', { node: process.execPath }],
])('the output is byte-identical %s', (_, options) => {
  expect(synth(options)).toEqual(reference());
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
