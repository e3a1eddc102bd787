import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { MigrationSide, MoverEvent } from '../../../src/contract/mover.js';
import { clientLabels, selector } from '../../../src/contract/names.js';
import { MOVER_PROGRAM } from '../../../src/contract/paths.js';
import { MAIN } from './command.js';
import { type Answers, FakeKubectl } from './support/fake-kubectl.js';

const json = (value: unknown) => ({ out: JSON.stringify(value) });
const service = (name: string, spec: object = {}, metadata: object = {}) =>
  json({
    metadata: { name, namespace: 'shop', ...metadata },
    spec: { selector: { app: name }, ports: [{ port: 26379, targetPort: 'sentinel' }], ...spec },
  });
const pod = (name: string, ip: string, labels = {}, namespace = 'shop') => ({
  metadata: { name, namespace, labels },
  spec: {},
  status: { podIPs: [{ ip }] },
});

const command = (name: string) => `exec deployment/cache-mover -c mover -- node ${MOVER_PROGRAM} {"command":"${name}"`;
const output = (...events: MoverEvent[]) => ({ out: events.map((event) => `${JSON.stringify(event)}\n`).join('') });
const fails = (message: string) => ({ ...output({ event: 'failed', message }), code: 1 });
const writerIs = (writer?: MigrationSide) => output({ event: 'writer', writer, message: '' });
const clientsAt = (...addresses: string[]) => output({ event: 'clients', addresses, message: '' });

/** A topology whose mover reaches the source at this address. */
function cluster(address = 'other:26379', direction = 'from'): Answers {
  const env = Object.entries({ EXTERNAL_SENTINELS: address, DIRECTION: direction }).map(([name, value]) => ({
    name,
    value,
  }));
  const ingress = [
    {
      ports: [{ port: 6379 }],
      from: [{ podSelector: { matchLabels: clientLabels('cache') } }, { ipBlock: { cidr: '10.9.0.0/16' } }],
    },
  ];
  return {
    'config view': { out: 'production' },
    'get service redis-headless': service('redis-headless', { clusterIP: 'None' }),
    'get service redis': service('redis'),
    'get service cache-sentinel': service('cache-sentinel'),
    'get deployment cache-mover': json({
      metadata: { namespace: 'shop' },
      spec: { template: { spec: { containers: [{ env }] } } },
    }),
    'get networkpolicies': json({
      items: [
        { metadata: { labels: selector('cache') }, spec: { podSelector: { matchLabels: selector('cache') }, ingress } },
      ],
    }),
    [command('writer')]: writerIs('source'),
    [command('check')]: clientsAt(),
    [command('cutover')]: output({ event: 'writes-moved', pausedMs: 20, message: 'Writes were paused for 20 ms.' }),
    [command('disconnect-clients')]: {},
    'patch -f -': {},
  };
}

const SWITCH = ['cutover', 'cache', '--yes', '--switch-service', 'redis'];
const hasCutOver = ({ calls }: FakeKubectl) => calls.some(({ words }) => words.join(' ').includes('"cutover"'));
const patchIn = ({ calls }: FakeKubectl) => calls.find(({ words }) => words.includes('patch'));

test.each([
  { address: 'redis:26379', name: 'redis', error: 'reaches the source through the Service redis' },
  { address: 'other,redis.shop.svc.cluster.local', name: 'redis', error: 'through the Service redis' },
  { address: 'redis-headless', name: 'redis-headless', error: 'redis-headless is headless' },
  { address: 'other', direction: 'to', name: 'redis', error: "does not work with 'migrateTo'" },
])('refuses to switch $name with the source at $address', async ({ address, direction, name, error }) => {
  const standIn = new FakeKubectl(cluster(address, direction));
  const { status, stderr } = await standIn.run('cutover', 'cache', '--yes', '--switch-service', name);
  expect([status, stderr]).toEqual([1, expect.stringContaining(error)]);
  expect(standIn.calls.every(({ words }) => words.includes('get'))).toBe(true);
});

test.each(['redis.other:26379', 'redis.shop.example.com'])('switches a Service that is not %s', async (address) => {
  const standIn = new FakeKubectl(cluster(address));
  const { status, stdout } = await standIn.run(...SWITCH);
  expect(stdout).toMatch(/Context: production\. Namespace: shop\..*The Service redis routes to the target/s);
  expect(status).toBe(0);
  expect(JSON.parse(patchIn(standIn)?.stdin ?? '')).toMatchObject({ kind: 'Service', metadata: { name: 'redis' } });
});

test('needs --yes without a terminal', async () => {
  const standIn = new FakeKubectl(cluster());
  const { status, stderr } = await standIn.run('cutover', 'cache');
  expect([status, stderr, standIn.calls]).toEqual([64, expect.stringContaining('add --yes'), []]);
});

test.runIf(process.platform === 'linux').each([
  ['y', true],
  ['', false],
])("prompts on a terminal, and with the answer '%s' cuts over: %s", (answer, expected) => {
  const standIn = new FakeKubectl(cluster());
  const line = [process.execPath, MAIN, 'cutover', 'cache'].map((word) => `'${word}'`).join(' ');
  const options = { cwd: standIn.folder, env: { ...process.env, ...standIn.environment }, input: `${answer}\n` };
  const { stdout } = spawnSync('script', ['--quiet', '--command', line, '/dev/null'], options);
  expect(String(stdout)).toMatch(/Context: production.*Continue\?/s);
  expect(hasCutOver(standIn)).toBe(expected);
});

test("names the client pods that the topology's NetworkPolicy would block", async () => {
  const pods = [
    pod('labelled', '10.0.0.1', clientLabels('cache')),
    pod('unlabelled', '10.0.0.2'),
    pod('elsewhere', '10.0.0.3', clientLabels('cache'), 'other'),
    pod('proxy', '10.0.0.4', { app: 'redis' }),
    pod('by-address', '10.9.0.1'),
    pod('not-a-client', '10.0.0.5'),
  ];
  const standIn = new FakeKubectl({
    ...cluster(),
    [command('check')]: clientsAt('10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4', '10.9.0.1', '192.0.2.1'),
    'get pods': json({ items: pods }),
  });
  const { status, stdout, stderr } = await standIn.run(...SWITCH);
  expect(stderr).toContain('block these clients: shop/unlabelled, other/elsewhere. Add the label');
  expect(stdout).toContain('192.0.2.1 are not pods');
  expect([status, hasCutOver(standIn)]).toEqual([1, false]);
  expect((await standIn.run(...SWITCH, '--ignore-clients')).status).toBe(0);
});

test('warns about a Service that Helm manages, and repairs one whose manifest was applied again', async () => {
  const before = { selector: { app: 'redis' }, ports: [{ port: 26379, targetPort: 26379 }] };
  const annotations = {
    'meta.helm.sh/release-name': 'redis',
    'cdk8s-redis-sentinel/switch': JSON.stringify({ before, selector: { app: 'cache-sentinel' } }),
  };
  const answers = {
    ...cluster(),
    'get service redis': service('redis', { selector: { app: 'merged' } }, { annotations }),
  };
  const selectorIn = (standIn: FakeKubectl) =>
    JSON.parse(patchIn(standIn)?.words.at(-1) ?? '').find(({ path }: { path: string }) => path === '/spec/selector')
      .value;
  const repeated = new FakeKubectl({ ...answers, [command('writer')]: writerIs('target') });
  expect((await repeated.run(...SWITCH)).stdout).toContain('Warning: The Service redis is managed by Helm');
  expect([selectorIn(repeated), hasCutOver(repeated)]).toEqual([{ app: 'cache-sentinel' }, false]);
  const back = new FakeKubectl({ ...answers, [command('writer')]: writerIs('target') });
  await back.run(...SWITCH, '--back');
  expect(selectorIn(back)).toEqual(before.selector);
});

test.each([
  ['Argo CD', { annotations: { 'argocd.argoproj.io/tracking-id': 'shop:/Service:shop/redis' } }],
  ['Argo CD', { managedFields: [{ manager: 'argocd-controller' }] }],
  ['Flux', { labels: { 'kustomize.toolkit.fluxcd.io/name': 'shop' } }],
])('refuses a Service that %s would switch back, and prints the manifest to commit', async (tool, metadata) => {
  const standIn = new FakeKubectl({
    ...cluster(),
    'get service redis': service('redis', { clusterIP: '10.0.0.9' }, metadata),
  });
  const { status, stderr } = await standIn.run(...SWITCH);
  expect([status, hasCutOver(standIn), patchIn(standIn)]).toEqual([1, false, undefined]);
  const [message, manifest = ''] = stderr.split('\n---\n');
  expect(message).toContain(`${tool} would undo`);
  expect(parse(manifest).spec.selector).toEqual({ app: 'cache-sentinel' });
  expect(manifest).not.toMatch(/argo|flux|clusterIP/);
  expect((await standIn.run(...SWITCH, '--sync-suspended')).status).toBe(0);
});

test('does not switch a Service if the cutover was undone', async () => {
  const standIn = new FakeKubectl({
    ...cluster(),
    [command('cutover')]: fails('The last writes did not arrive.'),
    'patch -f -': { err: 'error: no objects passed to patch\n', code: 1 },
  });
  const { status, stderr } = await standIn.run(...SWITCH);
  expect(stderr).toContain('The last writes did not arrive. The writes stay on the source.');
  expect([status, patchIn(standIn)?.stdin]).toEqual([1, '']);
});

test('switches the Service if the mover was lost after the commit', async () => {
  const standIn = new FakeKubectl({
    ...cluster(),
    [command('writer')]: [writerIs('source'), writerIs(), writerIs('target')],
    [command('cutover')]: { err: 'command terminated with exit code 137\n', code: 137 },
  });
  const { status, stdout } = await standIn.run(...SWITCH);
  expect([status, stdout]).toEqual([0, expect.stringContaining('The Service redis routes to the target')]);
});

test('finishes a cutover before Ctrl-C takes effect', async () => {
  const standIn = new FakeKubectl(cluster());
  const { child, ended, printed } = standIn.start(...SWITCH);
  child.stdout.on('data', () => !child.killed && printed().includes('were paused') && child.kill('SIGINT'));
  expect((await ended).stdout).toContain('The Service redis routes to the target');
  expect(standIn.calls.at(-1)?.words.at(-1)).toContain('disconnect-clients');
});

test('does not cut over if a preflight check fails', async () => {
  const standIn = new FakeKubectl({ ...cluster(), [command('check')]: fails('1 of 3 keys differ') });
  const { status } = await standIn.run('cutover', 'cache', '--yes', '--compare', 'all', '--writers-stopped');
  expect(status).toBe(1);
  expect(JSON.parse(standIn.calls.at(-1)?.words.at(-1) ?? '')).toMatchObject({
    command: 'check',
    compare: 'all',
    writersStopped: true,
  });
});

test('leaves the number of keys to compare to the mover, unless --compare is given', async () => {
  const standIn = new FakeKubectl({ ...cluster(), [command('check')]: fails('1 of 3 keys differ') });
  await standIn.run('cutover', 'cache', '--check');
  const request = JSON.parse(standIn.calls.at(-1)?.words.at(-1) ?? '');
  expect([request.command, request.compare]).toEqual(['check', undefined]);
});

test('shows both sides before it discards one, and discards nothing if the dump is incomplete', async () => {
  const replacement = { kept: { name: 'one', keys: 7, lastWrite: 'now' }, destroyed: { name: 'other', keys: 5 } };
  const standIn = new FakeKubectl({
    ...cluster(),
    [command('check-discard')]: output({ event: 'replacement', replacement, message: '' }),
    [command('dump')]: output({ event: 'dump-chunk', base64: 'UkVESVM=', message: '' }),
    [command('discard')]: {},
  });
  const hasDiscarded = () => standIn.calls.some(({ words }) => words.join(' ').includes('"discard"'));
  const { status, stdout, stderr } = await standIn.run('cutover', 'cache', '--discard', 'source', '--yes');
  expect(stdout).toMatch(/Keeps: +the topology cache \(7 keys, still .*\nReplaces: the Redis at other \(5 keys/);
  expect([status, stderr, hasDiscarded()]).toEqual([1, expect.stringContaining('was incomplete'), false]);
  await standIn.run('cutover', 'cache', '--discard', 'source', '--yes', '--skip-dump');
  expect(hasDiscarded()).toBe(true);
});
