import { join } from 'node:path';
import { App, Chart } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { clientText } from '../../../src/cli/client/run.js';
import { clientFacts } from '../../../src/constructs/topology/client-settings.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { Auth, Profile, RedisSentinel, SentinelAuth, Sentinels } from '../../../src/index.js';
import { folderWith, HOME, run } from './command.js';

test.each<[string, RedisSentinelProps]>([
  ['a plain topology', {}],
  ['a topology in a namespace', { namespace: 'caches' }],
  ['separate Sentinels', { profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) }],
  ['another Secret', { auth: Auth.fromSecret('shared', { key: 'redis' }) }],
  ['Sentinels with another Secret', { auth: Auth.fromSecret(undefined, { sentinels: SentinelAuth.fromSecret('s') }) }],
  ['Sentinels without a password', { auth: Auth.fromSecret(undefined, { sentinels: SentinelAuth.none() }) }],
  ['no password at all', { auth: Auth.none() }],
])('for %s, client prints the same settings that bind() sets', (_, props) => {
  const chart = new Chart(new App(), 'chart', { namespace: props.namespace });
  const cache = new RedisSentinel(chart, 'cache', { name: 'cache', ...props });
  const shop = new Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] });
  cache.bind(shop);
  const { template } = chart.toJson().find(({ kind }) => kind === 'Deployment').spec;
  const values = parse(clientText(clientFacts(cache.settings), 'values'));
  expect(values.env).toEqual(template.spec.containers[0].env);
  expect(values.volumeMounts).toEqual(template.spec.containers[0].volumeMounts);
  expect(values.volumes).toEqual(template.spec.volumes);
  expect(template.metadata.labels).toMatchObject(values.podLabels);
});

test('client prints an environment file, with the other requirements as comments', () => {
  const cwd = folderWith({ 'production.yaml': 'profile: durable' });
  const { status, stdout } = run(['client', 'production.yaml', '--prefix', 'CACHE'], { cwd });
  expect(status).toBe(0);
  expect(
    stdout,
  ).toBe(`# mount key 'password' of the Secret production-auth as the file /etc/redis-sentinel/production/password
# label the pods cdk8s-redis-sentinel/client-production: "true"
CACHE_SENTINELS=production-0:26379,production-1:26379,production-2:26379
CACHE_MASTER_NAME=mymaster
CACHE_PASSWORD_FILE=/etc/redis-sentinel/production/password
`);
});

test("client names the Secrets' namespace, because a pod cannot mount a Secret from another one", () => {
  const cache = new RedisSentinel(new Chart(new App(), 'chart'), 'cache', { name: 'cache', namespace: 'caches' });
  expect(clientText(clientFacts(cache.settings), 'env')).toContain('# outside the namespace caches, mount copies');
});

test('client --json prints the connection details and no password', () => {
  const { stdout } = run(['client', join(HOME, 'charts/development.yaml'), '--json']);
  expect(JSON.parse(stdout)).toMatchObject({
    topology: 'development',
    masterName: 'mymaster',
    sentinelService: 'development-sentinel:26379',
    ports: [6379, 26379, 6381],
    password: { name: 'development-auth', key: 'password' },
  });
});

test('client rejects a TypeScript chart and suggests its output folder', () => {
  expect(run(['client', 'charts/application.ts'])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('Commands such as client and validate accept its output folder'),
  });
});
