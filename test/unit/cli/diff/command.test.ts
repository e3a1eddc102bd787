import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, test } from 'vitest';
import { topologyManifest } from '../../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../../src/topology-file/load.js';
import { folderWith, HOME, run } from '../command.js';
import { FakeKubectl } from '../support/fake-kubectl.js';

/** For each example: the text to replace, its replacement, and the expected exit code and output. */
const EDITS: Readonly<Record<string, readonly [string | RegExp, string, number, RegExp]>> = {
  'cache.yaml': ['memory: 512Mi', 'memory: 1Gi', 1, /cache-2, cache-1 and cache-0 are replaced/],
  'development.yaml': ['size: 1Gi', 'size: 2Gi', 3, /becomes 2Gi instead of 1Gi.*resize charts\/development\.yaml/s],
  'observed.yaml': ['read: true', 'read: false', 1, /observed-read|The proxies are replaced/],
  'production.yaml': [
    'memory: 1Gi',
    'memory: 4Gi',
    1,
    /memory limit for data and buffers is 3\d{3}Mi instead of 7\d\dMi/,
  ],
  'secure.yaml': ['- name: shop', '- name: blog', 1, /Applications can no longer log in as shop/],
};

test('every example has a test edit', () => {
  const files = readdirSync(join(HOME, 'charts')).filter((file) => file.endsWith('.yaml'));
  expect(Object.keys(EDITS).sort()).toEqual(files.sort());
});

it.each(Object.entries(EDITS))('%s is compared with its previous output', (file, [from, to, expected, what]) => {
  const text = readFileSync(join(HOME, 'charts', file), 'utf8');
  const cwd = folderWith({ [`charts/${file}`]: text });
  expect(run(['synth'], { cwd }).status).toBe(0);
  expect(run(['diff', `charts/${file}`], { cwd })).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/: no change\n$/),
  });
  const edited = text.replace(from, to);
  expect(edited).not.toBe(text);
  writeFileSync(join(cwd, 'charts', file), edited);
  const { status, stdout, stderr } = run(['diff', `charts/${file}`], { cwd });
  expect({ status, stderr }).toEqual({ status: expected, stderr: '' });
  // The output is wrapped, so whitespace is normalized.
  expect(stdout.replace(/\s+/g, ' ')).toMatch(what);
});

test('a suggested command names its topology if the folder has several', () => {
  const files = (size: string) =>
    Object.fromEntries(['a', 'b'].map((name) => [`charts/${name}.yaml`, `persistence: { size: ${size} }`]));
  const [before, after] = [folderWith(files('8Gi')), folderWith(files('9Gi'))];
  for (const cwd of [before, after]) expect(run(['synth'], { cwd }).status).toBe(0);
  const { stdout } = run(['diff', join(before, 'dist'), 'dist'], { cwd: after });
  expect(stdout.match(/(?<=cdk8s-redis-sentinel resize )\S+/g)).toEqual(['a', 'b']);
});

test('a TypeScript chart is compared by its manifests', () => {
  expect(run(['diff', 'charts/application.ts']).stderr).toContain('pass the folder of its manifests');
  expect(run(['diff', 'dist/application'])).toEqual({ status: 0, stdout: 'application: no change\n', stderr: '' });
});

const liveCluster = (items: readonly object[]) => ({
  'get ': { out: JSON.stringify({ kind: 'List', items }) },
  create: {},
});

describe('diff', () => {
  const BEFORE = 'memory: 1Gi\n';
  const AFTER = 'memory: 1Gi\nservers: 5\n';

  test('of two files without `name` treats them as one topology', () => {
    const cwd = folderWith({ 'before.yaml': BEFORE, 'shop.yaml': AFTER });
    const { status, stdout } = run(['diff', 'before.yaml', 'shop.yaml'], { cwd });
    expect(status).toBe(1);
    expect(stdout).toMatch(/^shop: changed\n/);
    expect(stdout).toContain('shop-3 and shop-4 start as soon as all pods');
  });

  test('of two files with different names reports one topology as removed and one as new', () => {
    const cwd = folderWith({ 'a.yaml': `name: old\n${BEFORE}`, 'b.yaml': `name: new\n${BEFORE}` });
    const { status, stdout } = run(['diff', 'a.yaml', 'b.yaml'], { cwd });
    expect(status).toBe(3);
    expect(stdout).toContain('new: new\n');
    expect(stdout).toContain("The topology 'old' is removed");
  });

  test('gives the same result for manifests as for the topology file', () => {
    const cwd = folderWith({ 'shop.yaml': BEFORE, 'after/shop.yaml': AFTER });
    run(['synth', 'shop.yaml'], { cwd });
    const expected = run(['diff', 'shop.yaml', 'after/shop.yaml', '--json'], { cwd });
    expect(JSON.parse(expected.stdout).topologies[0].findings.length).toBeGreaterThan(3);
    for (const before of ['dist', 'dist/shop']) {
      expect(run(['diff', before, 'after/shop.yaml', '--json'], { cwd })).toEqual(expected);
    }
  });

  test('without arguments compares all of charts/, including removed topologies', () => {
    const cwd = folderWith({ 'charts/one.yaml': BEFORE, 'charts/two.yaml': BEFORE });
    run(['synth'], { cwd });
    writeFileSync(join(cwd, 'charts/two.yaml'), 'name: three\n');
    const { status, stdout } = run(['diff', '--json'], { cwd });
    expect(status).toBe(3);
    const changes = JSON.parse(stdout).topologies.map(({ topology, change }: Record<string, string>) => [
      topology,
      change,
    ]);
    expect(Object.fromEntries(changes)).toEqual({ one: 'none', two: 'gone', three: 'new' });
  });

  test('in Markdown puts commands in a code block', () => {
    const cwd = folderWith({ 'before.yaml': BEFORE, 'shop.yaml': 'memory: 4Gi\n' });
    const { stdout } = run(['diff', 'before.yaml', 'shop.yaml', '--format', 'markdown'], { cwd });
    expect(stdout).toMatch(
      /^### `shop`: changed; Kubernetes refuses a part of it\n\n.+\n\n\*\*Kubernetes refuses\*\*\n\n- /,
    );
    expect(stdout).toContain('  ```sh\n  cdk8s-redis-sentinel resize shop.yaml\n  ```\n');
  });

  test('lists the changed objects if the change has no other effect', () => {
    const cwd = folderWith({ 'before.yaml': BEFORE, 'shop.yaml': `${BEFORE}metrics: { rules: true }\n` });
    const { status, stdout } = run(['diff', 'before.yaml', 'shop.yaml'], { cwd });
    expect(status).toBe(1);
    expect(stdout).toContain('PrometheusRule shop-alerts');
  });

  test.each([
    [
      ['a.yaml', 'b.yaml', '--cluster'],
      64,
      /^--cluster, --namespace and --context compare with the running topology\. Remove a\.yaml, and pass only b\.yaml\.\n/,
    ],
    [['a.yaml', 'b.yaml', '-n', 'caches'], 64, /compare with the running topology/],
    [['chart', 'a.yaml'], 64, /^chart is a Helm chart\. .* helm template chart > before\.yaml\n/],
    [['notes', 'a.yaml'], 64, /^notes contains no topology\. /],
    [['missing.yaml'], 2, /there is no such file/],
  ])('%j fails with an explanation', (words, status, message) => {
    const cwd = folderWith({ 'a.yaml': BEFORE, 'b.yaml': BEFORE, 'chart/Chart.yaml': 'name: a\n', 'notes/a.txt': 'x' });
    const answer = run(['diff', ...words], { cwd });
    expect(answer).toMatchObject({ status, stderr: expect.stringMatching(message) });
  });

  test("with --cluster reads the live objects in the namespace of the file, but not the user's Secret", async () => {
    const text = 'auth: { secret: {} }\nnamespace: caches\n';
    const items = topologyManifest(parseTopology('shop.yaml', text)).objects;
    const standIn = new FakeKubectl(liveCluster(items), { 'shop.yaml': text });
    expect(await standIn.run('diff', 'shop.yaml', '--cluster')).toEqual({
      status: 0,
      stdout: 'shop: no change\n',
      stderr: '',
    });
    const calls = standIn.calls.map(({ words }) => words.join(' '));
    expect(calls.filter((call) => !call.includes('--dry-run=server'))).toEqual([
      '--namespace caches get statefulsets,deployments,cronjobs,services,configmaps,networkpolicies,pods -l app.kubernetes.io/name=redis-sentinel -o json',
      'get -f - --ignore-not-found --show-managed-fields -o json',
    ]);
    const fetched: typeof items = JSON.parse(standIn.calls[1]?.stdin ?? '').items;
    const secrets = fetched.filter(({ kind }) => kind === 'Secret');
    expect(secrets.map(({ metadata }) => metadata.name)).toEqual(['shop-internal-auth']);
    writeFileSync(join(standIn.folder, 'shop.yaml'), `${text}servers: 5\n`);
    expect((await standIn.run('diff', 'shop.yaml', '--cluster')).status).toBe(1);
  });

  test("with --cluster finds a topology that Argo CD has relabelled, and ignores its neighbour's objects", async () => {
    const relabelled = (name: string, application: string) =>
      topologyManifest(parseTopology(`${name}.yaml`, 'memory: 1Gi')).objects.map((object) => {
        const labels = { ...object.metadata.labels, 'app.kubernetes.io/instance': application };
        return { ...object, metadata: { ...object.metadata, labels } };
      });
    const items = [...relabelled('other', 'shop'), ...relabelled('shop', 'redis-production')];
    const named = liveCluster(relabelled('shop', 'redis-production'))['get '];
    const standIn = new FakeKubectl({ 'get -f': named, ...liveCluster(items) }, { 'shop.yaml': 'memory: 1Gi' });
    expect(await standIn.run('diff', 'shop.yaml', '--cluster')).toMatchObject({
      status: 0,
      stdout: 'shop: no change\n',
    });
  });

  test('prints commands that act on the cluster and namespace of the topology', async () => {
    const before = 'namespace: caches\n';
    const items = topologyManifest(parseTopology('shop.yaml', before)).objects;
    const files = { 'before.yaml': before, 'shop.yaml': `${before}profile: async\npersistence: none\n` };
    const standIn = new FakeKubectl(liveCluster(items), files);
    expect((await standIn.run('diff', 'before.yaml', 'shop.yaml')).stdout).toContain('--cascade=orphan -n caches\n');
    const { stdout } = await standIn.run('diff', 'shop.yaml', '--cluster', '--context', 'my cluster');
    expect(stdout).toContain("--cascade=orphan --context 'my cluster' -n caches\n");
  });

  test('started by npx, prints commands with npx', () => {
    const cwd = folderWith({ 'before.yaml': 'memory: 1Gi\n', 'shop.yaml': 'memory: 4Gi\n' });
    const env = { npm_lifecycle_event: 'npx', npm_lifecycle_script: '"cdkrs"' };
    expect(run(['diff', 'before.yaml', 'shop.yaml'], { cwd, env }).stdout).toContain('npx cdk8s-redis-sentinel resize');
  });

  test('exits with 2 if the cluster is unreachable', async () => {
    const standIn = new FakeKubectl(
      { 'get ': { err: 'The connection was refused\n', code: 1 } },
      { 'shop.yaml': BEFORE },
    );
    expect((await standIn.run('diff', 'shop.yaml', '--cluster')).status).toBe(2);
  });
});

describe('the warnings of synth', () => {
  test('report a change that Kubernetes will reject, only once', () => {
    const cwd = folderWith({ 'shop.yaml': 'memory: 1Gi\n' });
    run(['synth', 'shop.yaml'], { cwd });
    writeFileSync(join(cwd, 'shop.yaml'), 'memory: 4Gi\n');
    const { status, stderr } = run(['synth', 'shop.yaml'], { cwd });
    expect(status).toBe(0);
    expect(stderr).toMatch(
      /^warning: shop\.yaml: The volume of each server becomes 16Gi instead of 8Gi\..*: cdk8s-redis-sentinel resize shop\.yaml\nThese warnings compare with the previous dist\/shop\. Ignore them if the topology is not deployed yet\.\n$/,
    );
    expect(run(['synth', 'shop.yaml'], { cwd }).stderr).toBe('');
  });

  test.each(['kustomize', 'helm'])('are absent for an allowed change in the %s format', (format) => {
    const cwd = folderWith({ 'shop.yaml': 'memory: 1Gi\nnamespace: caches\n' });
    run(['synth', 'shop.yaml', '--format', format], { cwd });
    writeFileSync(join(cwd, 'shop.yaml'), 'memory: 1Gi\nnamespace: caches\nservers: 5\n');
    expect(run(['synth', 'shop.yaml', '--format', format], { cwd }).stderr).toBe('');
  });
});
