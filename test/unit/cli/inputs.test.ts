import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { App, Chart, Duration, Testing } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { sidecarText } from '../../../src/cli/client/run.js';
import { isServerSet, type KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { summarized } from '../../../src/cli/shared/target.js';
import { clientFacts } from '../../../src/constructs/topology/client-settings.js';
import { Auth, Profile, RedisSentinel } from '../../../src/index.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { folderWith, MAIN, run } from './command.js';
import { FakeKubectl } from './support/fake-kubectl.js';

const SHOP = `
namespace: caches
profile: durable
servers: 5
failover: { downAfter: 7s }
auth: { secret: { name: vault } }
backup: { to: "s3:bucket/redis", schedule: "0 3 * * *" }
`;

function serverSetOf(text: string): KubeObject {
  return topologyManifest(parseTopology('shop.yaml', text)).objects.find(isServerSet) as KubeObject;
}

/** Returns a folder with shop.yaml, and with the output of an app that has the same topology and a second one. */
function appFolder(): string {
  const folder = folderWith({ 'shop.yaml': SHOP });
  const app = new App({ outdir: join(folder, 'dist') });
  const programs = new Chart(app, 'programs');
  const chart = new Chart(app, 'app', { namespace: 'caches' });
  new RedisSentinel(chart, 'Search', { name: 'search' }).moveProgramsTo(programs);
  new RedisSentinel(chart, 'Shop', {
    name: 'shop',
    profile: Profile.DURABLE,
    servers: 5,
    failover: { downAfter: Duration.seconds(7) },
    auth: Auth.fromSecret('vault'),
    backup: { to: 's3:bucket/redis', schedule: '0 3 * * *' },
  }).moveProgramsTo(programs);
  app.synth();
  return folder;
}

describe('the summary', () => {
  test.each([
    SHOP,
    'profile: cache',
    'profile: cache\nwriteSafety: { minReplicasToWrite: 1 }\npersistence: { appendOnly: {} }',
    'profile: durable\naccess: { master: true }',
    'profile: async\nservers: 21\nmemory: 16Gi\npersistence: { snapshots: {} }\nspread: preferred\nlabels: { team: "1" }',
    'profile: async\nservers: 3\nsentinels: { separate: { count: 5 } }\nquorum: 4\nclusterDomain: example.org',
    'profile: durable\nfailover: { detectNodeLoss: false, failoverTimeout: 30s, tiltPeriod: 4s, pollPeriods: { ask: 800ms } }',
    'tls: { secret: { name: tls }, clients: required }\nregistry: example.org\npod: { securityContext: none, terminationGracePeriod: 90s }',
  ])('gives the same client settings as the file %j', (text) => {
    const { settings } = parseTopology('shop.yaml', text);
    const input = summarized(serverSetOf(text));
    expect(input.client).toEqual(clientFacts(settings));
    expect(sidecarText(input.settings, input.client)).toBe(sidecarText(settings));
  });

  test('contains no literal password, and is not in the pod template', () => {
    const set = serverSetOf('auth: { literal: hunter2hunter2 }\nallowInsecureAuth: true');
    expect(JSON.stringify(set.metadata)).toContain('/summary');
    expect(JSON.stringify(set.metadata)).not.toContain('hunter2');
    expect(JSON.stringify(set.spec)).not.toContain('/summary');
  });

  test('is required', () => {
    const set = serverSetOf(SHOP);
    expect(() => summarized({ ...set, metadata: { name: 'shop' } })).toThrow(/shop has no annotation/);
  });
});

describe('moveProgramsTo()', () => {
  test('moves the programs and changes no object', () => {
    const topologyIn = (chart: Chart) => new RedisSentinel(chart, 'Cache', { name: 'cache', namespace: 'caches' });
    const [whole, rest, programs] = [Testing.chart(), Testing.chart(), Testing.chart()];
    topologyIn(whole);
    topologyIn(rest).moveProgramsTo(programs);
    const texts = (...charts: Chart[]) => charts.flatMap((chart) => chart.toJson().map((one) => JSON.stringify(one)));
    expect(texts(rest, programs).sort()).toEqual(texts(whole).sort());
    expect(texts(rest).join().length).toBeLessThan(texts(programs).join().length);
  });

  test('refuses a chart that would put them into another namespace', () => {
    const app = Testing.app();
    const cache = new RedisSentinel(new Chart(app, 'app'), 'Cache', { name: 'cache' });
    expect(() => cache.moveProgramsTo(new Chart(app, 'programs', { namespace: 'other' }))).toThrow(/same namespace/);
  });
});

describe('the output of a cdk8s app', () => {
  test('gives client the same results as the topology file', () => {
    const cwd = appFolder();
    const expected = run(['client', 'shop.yaml'], { cwd });
    expect(expected.status).toBe(0);
    expect(run(['client', 'dist:shop'], { cwd })).toEqual(expected);
    expect(run(['client', 'dist'], { cwd }).stderr).toContain('Use one of: dist:caches/search, dist:caches/shop.');
  });

  test('is summarized by diff in words if all topologies have the same change', () => {
    const cwd = folderWith();
    const app = new App({ outdir: join(cwd, 'dist') });
    const chart = new Chart(app, 'app');
    for (const id of ['A', 'B', 'C', 'D']) new RedisSentinel(chart, id, { name: `app-${id.toLowerCase()}` });
    app.synth();
    expect(run(['diff', 'dist', 'dist'], { cwd }).stdout).toBe('4 topologies: no change\nall\n');
  });

  test('is valid only together with its programs', () => {
    const cwd = appFolder();
    const stdout = "dist: 'search' is valid\ndist: 'shop' is valid\n";
    expect(run(['validate', 'dist'], { cwd })).toMatchObject({ status: 0, stdout });
    const partial = run(['validate', 'dist/app.k8s.yaml'], { cwd });
    expect(partial).toMatchObject({ status: 1, stderr: expect.stringContaining("of 'shop' lack ConfigMap shop-") });
  });

  test('has no differences from the topology file', () => {
    const { stdout } = run(['diff', 'dist', 'shop.yaml', '--json'], { cwd: appFolder() });
    expect(JSON.parse(stdout).topologies[0]).toMatchObject({ topology: 'shop', change: 'none' });
  });

  test('gives restore the prop for a second topology', () => {
    const words = ['restore', 'dist/:shop', '-o', 'copy', '--incarnation', 'caches_1234', '--json'];
    expect(JSON.parse(run(words, { cwd: appFolder() }).stdout)).toEqual({
      name: 'copy',
      restore: { from: 's3:bucket/redis/shop', config: 'shop-backup', incarnation: 'caches_1234' },
    });
  });
});

test('standard input may be manifests or a topology file', () => {
  const client = (input: string) =>
    spawnSync(process.execPath, [MAIN, 'client', '-'], { input, encoding: 'utf8' }).stdout;
  expect(client(`name: shop${SHOP}`)).toContain('shop-4.caches.svc');
  expect(client(JSON.stringify(serverSetOf(SHOP)))).toContain('shop-4.caches.svc');
});

test('--cluster reads the running topology', async () => {
  const cluster = new FakeKubectl({ get: { out: JSON.stringify({ items: [serverSetOf(SHOP)] }) } });
  const place = ['--cluster', '-n', 'caches'];
  expect((await cluster.run('client', 'shop', ...place)).stdout).toContain('of the Secret vault');
  expect(cluster.calls[0]?.words.slice(0, 4)).toEqual(['--namespace', 'caches', 'get', 'statefulsets']);
  expect((await cluster.run('validate', 'shop', ...place)).stdout).toBe("namespace caches: 'shop' is valid\n");
  expect((await cluster.run('client', 'other', ...place)).stderr).toContain("There is no topology 'other'");
});

test.each([
  ['-n', 'caches'],
  ['--context', 'east'],
])('client %s %s reads the running topology, but validate never skips a file for it', async (...place) => {
  const cluster = new FakeKubectl({ get: { out: JSON.stringify({ items: [serverSetOf(SHOP)] }) } });
  expect((await cluster.run('client', 'shop', ...place)).stdout).toContain('of the Secret vault');
  expect(cluster.calls[0]?.words).toContain(place[1]);
  expect((await cluster.run('validate', 'shop', ...place)).stderr).toContain('require --cluster');
});

test('client prints the addresses of a copy in another namespace, not those of the original', async () => {
  const original = serverSetOf(SHOP);
  const copy = { ...original, metadata: { ...original?.metadata, namespace: 'copy' } };
  const cluster = new FakeKubectl({ get: { out: JSON.stringify({ items: [copy] }) } });
  for (const format of ['env', 'sidecar']) {
    const { stdout } = await cluster.run('client', 'shop', '-n', 'copy', '--format', format);
    expect(stdout).toMatch(/shop-4\.copy\.svc|value: copy/);
    expect(stdout).not.toContain('caches');
  }
});
