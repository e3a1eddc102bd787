import { chmodSync, mkdirSync, readdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { contents, folderWith, HOME, run } from './command.js';

const VALID = { 'charts/one.yaml': 'memory: 1Gi\n', 'charts/two.yaml': 'profile: cache\n' };

test('writes a folder for each topology in charts/, with the programs in a separate file', () => {
  const cwd = folderWith({ ...VALID, 'charts/three.yml': 'name: drei\n', 'charts/notes.md': 'not a topology' });
  const { status, stdout, stderr } = run(['synth'], { cwd });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(readdirSync(join(cwd, 'dist')).sort()).toEqual(['drei', 'one', 'two']);
  expect(stdout).toBe('dist/one new\ndist/drei new\ndist/two new\n');
  const files = contents(join(cwd, 'dist/one'));
  expect(Object.keys(files)).toEqual(['one.k8s.yaml', 'one.programs.k8s.yaml']);
  // The file that users review contains no bundled code. Only ACL rules are long.
  expect(
    Math.max(
      ...(files['one.k8s.yaml'] ?? '')
        .replace(/^ +user .*$/gm, '')
        .split('\n')
        .map((line) => line.length),
    ),
  ).toBeLessThan(500);
  for (const text of Object.values(files)) {
    const documents = parseAllDocuments(text, { version: '1.1' });
    expect(documents.every((document) => 'errors' in document && document.errors.length === 0)).toBe(true);
  }
});

test('warns about outdated images, and writes the same manifest on any date', () => {
  const cwd = folderWith({ 'charts/old.yaml': 'engine: { redis: "8.0" }\n' });
  const on = (day: string) => ({ cwd, env: { SOURCE_DATE_EPOCH: `${Date.parse(day) / 1000}` } });
  expect(run(['synth'], on('2026-12-01'))).toMatchObject({ status: 0, stdout: 'dist/old new\n', stderr: '' });
  const { status, stdout, stderr } = run(['synth'], on('2026-12-02'));
  expect({ status, stdout }).toEqual({ status: 0, stdout: 'dist/old unchanged\n' });
  expect(stderr).toMatch(
    /^warning: charts\/old\.yaml: docker\.io\/library\/redis:8\.0: redis 8\.0 is out of date: [^\n]*\n$/,
  );
  expect(run(['charts/old.yaml', '--stdout'], on('2026-12-02')).stderr).toBe(stderr);
});

test('keeps the old manifests if a topology would start to generate the Secret that it has read so far', () => {
  const cwd = folderWith({ 'charts/shop.yaml': 'auth: { secret: {} }\n' });
  run(['synth'], { cwd });
  const before = contents(join(cwd, 'dist'));
  writeFileSync(join(cwd, 'charts/shop.yaml'), 'memory: 1Gi\n');
  const { status, stderr } = run(['synth'], { cwd });
  expect([status, stderr]).toEqual([1, expect.stringContaining('auth: { secret: { name: shop-auth } }')]);
  expect(contents(join(cwd, 'dist'))).toEqual(before);
});

test('reports which topologies changed', () => {
  const cwd = folderWith(VALID);
  run(['synth'], { cwd });
  writeFileSync(join(cwd, 'charts/two.yaml'), 'profile: durable\n');
  const { stdout } = run(['synth'], { cwd });
  expect(stdout).toBe('dist/one unchanged\ndist/two changed\n');
});

test('removes the folder of a deleted topology, and keeps files that it did not write', () => {
  const cwd = folderWith({
    ...VALID,
    'dist/kustomization.yaml': 'resources: []\n',
    'dist/other-app.k8s.yaml': 'kind: ConfigMap\n',
    'dist/deep/one.k8s.yaml': 'x',
  });
  run(['synth'], { cwd });
  const before = contents(join(cwd, 'dist'));
  writeFileSync(join(cwd, 'charts/three.yaml'), 'profile: cache\n');
  run(['synth'], { cwd });
  expect(Object.keys(contents(join(cwd, 'dist')))).toContain('three/three.k8s.yaml');
  writeFileSync(join(cwd, 'charts/three.yaml'), 'name: four\nprofile: cache\n');
  const { stdout } = run(['synth'], { cwd });
  expect(stdout).toContain('dist/three removed\n');
  const files = Object.entries(contents(join(cwd, 'dist')));
  expect(Object.fromEntries(files.filter(([file]) => !file.startsWith('four/')))).toEqual(before);
});

const RENAMED = { 'charts/one.yaml': 'memory: 1Gi\n', 'charts/two.yaml': 'memory: 1Gi\n' };

test.each([[], ['--format', 'kustomize'], ['--format', 'helm'], ['--split']])(
  'refuses a file rename that would replace a topology with an empty one: %j %j',
  (...form) => {
    const cwd = folderWith(RENAMED);
    const synth = () => run(['synth', ...form], { cwd });
    synth();
    const before = contents(join(cwd, 'dist'));
    renameSync(join(cwd, 'charts/two.yaml'), join(cwd, 'charts/shop.yaml'));
    const { status, stderr } = synth();
    const path = 'dist/two';
    expect(status).toBe(1);
    expect(stderr).toMatch(
      new RegExp(`^error: ${path} would be removed while charts/shop.yaml is new, which looks like a rename\\.`),
    );
    expect(contents(join(cwd, 'dist'))).toEqual(before);
    // The first suggested fix keeps the topology.
    expect(stderr).toContain("set 'name: two' in charts/shop.yaml");
    writeFileSync(join(cwd, 'charts/shop.yaml'), 'memory: 1Gi\nname: two\n');
    expect(synth()).toMatchObject({ status: 0, stderr: '' });
    expect(contents(join(cwd, 'dist'))).toEqual(before);
    // The second one replaces it.
    expect(stderr).toContain(`delete ${path} and run synth again`);
    writeFileSync(join(cwd, 'charts/shop.yaml'), 'memory: 1Gi\n');
    rmSync(join(cwd, path), { recursive: true });
    expect(synth()).toMatchObject({ status: 0, stderr: '' });
  },
);

test('warns when a topology with volumes is removed', () => {
  const cwd = folderWith(RENAMED);
  run(['synth'], { cwd });
  rmSync(join(cwd, 'charts/two.yaml'));
  const { status, stdout, stderr } = run(['synth'], { cwd });
  expect({ status, stdout }).toEqual({ status: 0, stdout: 'dist/one unchanged\ndist/two removed\n' });
  expect(stderr).toMatch(
    /^warning: 'two' is no longer in charts\/, .* will delete the servers of 'two', which have persistent data\.\n/,
  );
});

test('with file arguments, writes only those topologies', () => {
  const cwd = folderWith(VALID);
  run(['synth'], { cwd });
  const { stdout } = run(['synth', 'charts/one.yaml'], { cwd });
  expect(stdout).toBe('dist/one unchanged\n');
  expect(readdirSync(join(cwd, 'dist'))).toHaveLength(2);
});

test.each([['-o', 'out/put'], ['--output', 'out/put'], ['--output=out/put']])(
  'writes to the folder given by %s %s',
  (...words) => {
    const cwd = folderWith({ 'one.yaml': 'memory: 1Gi\n' });
    expect(run(['synth', 'one.yaml', ...words], { cwd }).status).toBe(0);
    expect(readdirSync(cwd).sort()).toEqual(['one.yaml', 'out']);
    expect(readdirSync(join(cwd, 'out/put'))).toEqual(['one']);
  },
);

test('synth is the default command for a file argument', () => {
  const cwd = folderWith({ 'one.yaml': 'memory: 1Gi\n' });
  expect(run(['one.yaml'], { cwd }).stdout).toBe('dist/one new\n');
});

test('writes through a symbolic link to the output folder', () => {
  const cwd = folderWith({ ...VALID, 'real/keep.txt': '' });
  symlinkSync('real', join(cwd, 'dist'));
  expect(run(['synth'], { cwd }).status).toBe(0);
  expect(readdirSync(join(cwd, 'real')).sort()).toEqual(['keep.txt', 'one', 'two']);
});

test('removes the staging folder of a killed run', () => {
  const cwd = folderWith({ ...VALID, 'dist/.synth-999999999-abcdef/one.k8s.yaml': 'half a fi' });
  expect(run(['synth'], { cwd }).status).toBe(0);
  expect(readdirSync(join(cwd, 'dist')).sort()).toEqual(['one', 'two']);
});

test('rejects two topologies whose object names collide, and names both', () => {
  const separate = 'profile: async\nsentinels: { separate: { count: 3 } }\n';
  const files = ['charts/x.yaml', 'charts/x-sentinel.yaml'];
  const cwd = folderWith({ [files[0] ?? '']: separate, [files[1] ?? '']: 'memory: 1Gi\n' });
  const { status, stderr } = run(['synth'], { cwd });
  expect(status).toBe(1);
  expect(stderr).toMatch(
    /^charts\/x(-sentinel)?\.yaml: 'x(-sentinel)?' and 'x(-sentinel)?' \(in charts\/x(-sentinel)?\.yaml\) both create the \w+ x-sentinel/,
  );
  expect(contents(join(cwd, 'dist'))).toEqual({});

  const apart = folderWith({ 'charts/x.yaml': separate, 'charts/x-sentinel.yaml': 'namespace: elsewhere\n' });
  expect(run(['synth'], { cwd: apart })).toMatchObject({ status: 0, stderr: '' });
});

test('rejects a TypeScript chart as an argument', () => {
  const { status, stderr } = run(['synth', 'charts/application.ts', '-o', folderWith()]);
  expect(status).toBe(1);
  expect(stderr).toMatch(/^charts\/application\.ts: this command reads YAML topologies only\./);
});

const skipped = (files: string) =>
  `warning: Skipped ${files}, because this command reads only YAML. To synthesize a TypeScript chart, import it into a cdk8s app and run 'cdk8s synth'. See docs/library.md#typescript-files-in-charts\n`;

test.each(['synth', 'validate'])('%s names the TypeScript charts that it skips', (command) => {
  const cwd = folderWith({
    ...VALID,
    'charts/app.ts': '',
    'charts/team/shop.ts': '',
    'charts/_helper.ts': '',
    'charts/app.test.ts': '',
  });
  expect(run([command], { cwd })).toMatchObject({
    status: 0,
    stderr: skipped('charts/app.ts and charts/team/shop.ts'),
  });
  expect(run([command, 'charts/team'], { cwd }).stderr).toContain(skipped('charts/team/shop.ts'));
  expect(run([command, 'charts/one.yaml'], { cwd })).toMatchObject({ status: 0, stderr: '' });
});

test('the manifests of a TypeScript chart in charts/ are neither removed nor reported as gone', () => {
  const cwd = folderWith(VALID);
  run(['synth'], { cwd });
  const before = contents(join(cwd, 'dist'));
  renameSync(join(cwd, 'charts/two.yaml'), join(cwd, 'charts/two.ts'));
  expect(run(['synth'], { cwd })).toEqual({
    status: 0,
    stdout: 'dist/one unchanged\n',
    stderr: skipped('charts/two.ts'),
  });
  expect(contents(join(cwd, 'dist'))).toEqual(before);
  expect(run(['diff'], { cwd })).toEqual({ status: 0, stdout: 'one: no change\n', stderr: '' });
});

test.runIf(process.getuid?.() !== 0)('reports an output folder that is not writable', () => {
  const cwd = folderWith(VALID);
  mkdirSync(join(cwd, 'dist'));
  chmodSync(join(cwd, 'dist'), 0o500);
  const { status, stderr } = run(['synth'], { cwd });
  expect(status).toBe(1);
  expect(stderr).toContain('dist');
});

test('works from any working directory', () => {
  const cwd = folderWith();
  const { status } = run(['synth', join(HOME, 'charts/cache.yaml'), '-o', join(cwd, 'out')], { cwd });
  expect(status).toBe(0);
});

test.each([
  [['--split'], 'one/statefulset-one.yaml'],
  [['--format', 'kustomize'], 'one/kustomization.yaml'],
  [['--format=helm'], 'one/Chart.yaml'],
  [['--format', 'helm', '--split'], 'one/templates/statefulset-one.yaml'],
])('with %j writes a folder for each topology', (words, file) => {
  const cwd = folderWith(VALID);
  const first = run(['synth', ...words], { cwd });
  expect(first).toEqual({ status: 0, stdout: 'dist/one new\ndist/two new\n', stderr: '' });
  expect(contents(join(cwd, 'dist'))).toHaveProperty([file]);
  expect(run(['synth', ...words], { cwd }).stdout).toBe('dist/one unchanged\ndist/two unchanged\n');
  writeFileSync(join(cwd, 'charts/one.yaml'), 'memory: 2Gi\n');
  const changed = JSON.parse(run(['synth', 'charts/one.yaml', '--json', ...words], { cwd }).stdout);
  expect(changed).toEqual({ files: [{ name: 'one', path: 'dist/one', change: 'changed' }] });
});

test('removes obsolete generated files and folders, and keeps other files', () => {
  const cwd = folderWith({ ...VALID, 'dist/one/values-of-ours.yaml': 'name: shop\n' });
  run(['synth', '--format', 'helm', '--split'], { cwd });
  const configs = () => readdirSync(join(cwd, 'dist/one/templates')).filter((file) => file.includes('-config-'));
  const before = configs();
  writeFileSync(join(cwd, 'charts/one.yaml'), 'memory: 2Gi\n');
  renameSync(join(cwd, 'charts/two.yaml'), join(cwd, 'two.yaml'));
  const { stdout } = run(['synth', '--format', 'helm', '--split'], { cwd });
  expect(stdout).toBe('dist/one changed\ndist/two removed\n');
  expect(readdirSync(join(cwd, 'dist'))).toEqual(['one']);
  expect(configs()).toHaveLength(1);
  expect(configs()).not.toEqual(before);
  run(['synth'], { cwd });
  const plain = Object.keys(contents(join(cwd, 'dist/one')));
  expect(plain).toEqual(['one.k8s.yaml', 'one.programs.k8s.yaml', 'values-of-ours.yaml']);
  run(['synth', '--format', 'kustomize'], { cwd });
  const files = Object.keys(contents(join(cwd, 'dist/one')));
  expect(files).toEqual(['fixed.yaml', 'kustomization.yaml', ...plain]);
});

test.each([
  ['--split', '--split writes several files'],
  ['--format=helm', '--format helm writes several files'],
])('%s is rejected with --stdout, and the error suggests --output', (word, reason) => {
  const cwd = folderWith(VALID);
  const { status, stderr } = run(['synth', word, '--stdout'], { cwd });
  expect(status).toBe(64);
  expect(stderr).toContain(reason);
  expect(stderr).toContain('--output FOLDER');
});
