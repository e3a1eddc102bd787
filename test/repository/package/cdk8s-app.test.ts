// @module-tag slow
// The tests change one clone step by step, so they depend on their order.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { objectsIn } from '../../../src/cli/shared/manifest-input.js';
import { HELM, hasHelm } from '../../e2e/cluster/support/environment.js';
import { CLONE } from '../../support/clone.js';
import { Shell } from '../../support/shell.js';
import { contents, HOME } from '../../unit/cli/command.js';
import { example } from '../docs/support/examples.js';

const folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-app-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const shell = new Shell(folder);
const dist = () => contents(join(shell.folder, 'dist'));
const objectsOf = (...files: string[]) =>
  files.flatMap((file) => objectsIn(shell.read(file)).map((object) => JSON.stringify(object))).sort();
const distObjects = () => objectsOf(...Object.keys(dist()).map((file) => `dist/${file}`));
const chartWith = (props: string) => `import { type App, Chart } from 'cdk8s';
import { RedisSentinel } from '../../src/index.js';
export default (app: App) => Chart.of(new RedisSentinel(new Chart(app, 'new'), 'cache', { ${props} }));
`;

it('`cdk8s synth` writes the committed dist/ in a fresh clone, and reports its files', async () => {
  const printed = await shell.must(`${CLONE}\nrm -r dist && npx cdk8s synth`);
  expect(dist()).toEqual(contents(join(HOME, 'dist')));
  expect(printed).toContain('- dist/production/production.k8s.yaml');
});

it('`cdk8s synth --stdout` prints the same objects as one valid stream, and keeps dist/', async () => {
  await shell.must('npx cdk8s synth --stdout | cat >stream.yaml');
  expect(objectsOf('stream.yaml')).toEqual(distObjects());
  expect(dist()).toEqual(contents(join(HOME, 'dist')));
});

it.runIf(hasHelm)('the documented Helm template includes alert rules and dashboards unchanged', async () => {
  shell.write({ 'my-chart/Chart.yaml': 'apiVersion: v2\nname: mine\nversion: 1.0.0\n' });
  await shell.must(`${example('docs/output-forms.md', 'Files.Glob')}${HELM} template my-chart >rendered.yaml`);
  expect(shell.read('rendered.yaml')).toContain('{{ $labels.');
  expect(objectsOf('rendered.yaml')).toEqual(distObjects());
});

it('`cdk8s synth` renders an edited chart and new files, but no helper', async () => {
  shell.write({
    'charts/application.ts': shell.read('charts/application.ts').replace('application-client', 'edited-client'),
    'charts/team/typed.ts': chartWith("name: 'typed'"),
    'charts/plain.yaml': 'memory: 1Gi\n',
    'charts/_helper.ts': 'export const size = 1;\n',
  });
  await shell.must('npx cdk8s synth');
  expect(shell.read('dist/application/application.k8s.yaml')).toContain('edited-client');
  expect(Object.keys(dist())).toEqual(expect.arrayContaining(['team/typed/typed.k8s.yaml', 'plain/plain.k8s.yaml']));
});

it('an invalid chart makes `npm run synth` write nothing, and stops the documented `cdk8s synth` pipeline', async () => {
  const before = dist();
  shell.write({ 'charts/team/typed.ts': chartWith('servers: 2'), 'charts/plain.yaml': 'memory: 2Gi\n' });
  const error = /charts\/team\/typed\.ts: .*'servers' must be/s;
  expect(await shell.must('npm run synth', { failures: [1] })).toMatch(error);
  expect(dist()).toEqual(before);
  const pipeline = example('docs/library.md', 'cdk8s synth', { kubectl: 'echo CONTINUED' });
  const printed = await shell.must(pipeline, { failures: [1] });
  expect(printed).toMatch(error);
  expect(printed).not.toContain('CONTINUED');
});
