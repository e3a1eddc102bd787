import { App, Chart, Cron } from 'cdk8s';
import { Container, CronJob, Deployment, EnvValue, Pod, Secret } from 'cdk8s-plus-27';
import * as newest from 'cdk8s-plus-34';
import { describe, expect, test } from 'vitest';
import application from '../../../charts/application.js';
import {
  Auth,
  Network,
  Profile,
  RedisSentinel,
  type RedisSentinelProps,
  SentinelAuth,
  Tls,
} from '../../../src/index.js';
import type { PlainObject } from './synth.js';

const IMAGE = 'registry.example/shop:1';
const LABEL = { 'cdk8s-redis-sentinel/client-cache': 'true' };

describe('bind', () => {
  test('gives a workload the addresses, master name, password file and client label', () => {
    const { chart, cache } = setup();
    const shop = deployment(chart);
    cache.bind(shop);
    const { spec, metadata } = manifest(chart, 'Deployment').spec.template;
    expect(environment(spec.containers[0])).toEqual({
      REDIS_SENTINELS: [0, 1, 2].map((i) => `cache-${i}.caches.svc.cluster.local:26379`).join(','),
      REDIS_MASTER_NAME: 'mymaster',
      REDIS_PASSWORD_FILE: '/etc/redis-sentinel/cache/password',
    });
    expect(spec.containers[0].volumeMounts).toEqual([
      { name: 'redis-sentinel-cache', mountPath: '/etc/redis-sentinel/cache', readOnly: true },
    ]);
    expect(spec.volumes).toEqual([
      {
        name: 'redis-sentinel-cache',
        secret: { secretName: 'cache-auth', items: [{ key: 'password', path: 'password' }] },
      },
    ]);
    expect(metadata.labels).toMatchObject(LABEL);
  });

  test.each([false, true])('gives the same pod with the newest cdk8s-plus (sidecar: %s)', (sidecar) => {
    const [oldest, latest] = [Deployment, newest.Deployment].map((Workload) => {
      const { chart, cache } = setup();
      cache.bind(new Workload(chart, 'shop', { containers: [{ image: IMAGE }] }), { sidecar });
      const { metadata, spec } = manifest(chart, 'Deployment').spec.template;
      const [{ env, volumeMounts }] = spec.containers;
      return { metadata, env, volumeMounts, volumes: spec.volumes, initContainers: spec.initContainers };
    });
    expect(latest).toEqual(oldest);
    expect(latest?.metadata.labels).toMatchObject(LABEL);
    expect(latest?.initContainers?.[0].restartPolicy).toBe(sidecar ? 'Always' : undefined);
  });

  test.each([
    { kind: 'Deployment', options: {} },
    { kind: 'Deployment', options: { sidecar: true } },
    { kind: 'Deployment', options: { container: 'migrate' } },
    { kind: 'CronJob', options: {} },
  ])("defines its variables before the application's, which can refer to them: %j", ({ kind, options }) => {
    const { chart, cache } = setup();
    const container = { image: IMAGE, envVariables: { URL: EnvValue.fromValue('redis://:$(REDIS_PASSWORD)@cache') } };
    const props = {
      containers: [container],
      initContainers: [{ ...container, name: 'migrate' }],
      schedule: Cron.daily(),
    };
    const workload = kind === 'CronJob' ? new CronJob(chart, 'shop', props) : new Deployment(chart, 'shop', props);
    cache.bind(workload, { passwordInEnvironment: true, ...options });
    const { spec } = manifest(chart, kind);
    const pod = (spec.jobTemplate?.spec ?? spec).template.spec;
    const names = Object.keys(environment(options.container ? pod.initContainers[0] : pod.containers[0]));
    expect(names).toContain('REDIS_PASSWORD');
    expect(names.at(-1)).toBe('URL');
  });

  test("keeps an overwritten variable after the application's variables that it refers to", () => {
    const { chart, cache } = setup();
    const shop = new Deployment(chart, 'shop');
    const { env } = shop.addContainer({ image: IMAGE, envVariables: { DATABASE: EnvValue.fromValue('2') } });
    cache.bind(shop, { sidecar: true });
    env.addVariable('REDIS_URL', EnvValue.fromValue('redis://$(REDIS_HOST)/$(DATABASE)'));
    const names = Object.keys(environment(manifest(chart, 'Deployment').spec.template.spec.containers[0]));
    expect(names.slice(-2)).toEqual(['DATABASE', 'REDIS_URL']);
  });

  test("keeps an overwritten password before the sidecar's URL", () => {
    const { chart, cache } = setup();
    const shop = deployment(chart);
    cache.bind(shop, { sidecar: true, passwordInEnvironment: true });
    shop.containers[0]?.env.addVariable('REDIS_PASSWORD', EnvValue.fromValue('other'));
    const names = Object.keys(environment(manifest(chart, 'Deployment').spec.template.spec.containers[0]));
    expect(names.slice(-2)).toEqual(['REDIS_PASSWORD', 'REDIS_URL']);
  });

  test('accepts Pods and CronJobs', () => {
    const { chart, cache } = setup();
    cache.bind(new Pod(chart, 'pod', { containers: [{ image: IMAGE }] }));
    cache.bind(new CronJob(chart, 'cron', { schedule: Cron.daily(), containers: [{ image: IMAGE }] }));
    expect(manifest(chart, 'Pod').metadata.labels).toMatchObject(LABEL);
    expect(manifest(chart, 'CronJob').spec.jobTemplate.spec.template.metadata.labels).toMatchObject(LABEL);
  });

  test('accepts a single container, whose pod gets the client labels separately', () => {
    const { chart, cache } = setup();
    const container = new Container({ image: IMAGE });
    cache.bind(container);
    const shop = deployment(chart);
    shop.attachContainer(container);
    for (const [key, value] of Object.entries(cache.clientLabels)) shop.podMetadata.addLabel(key, value);
    const { spec, metadata } = manifest(chart, 'Deployment').spec.template;
    expect(environment(spec.containers[1])).toHaveProperty('REDIS_SENTINELS');
    expect(metadata.labels).toMatchObject(LABEL);
  });

  test('binds the named container, and two containers of one pod to one volume', () => {
    const { chart, cache } = setup();
    const shop = deployment(chart);
    shop.addContainer({ name: 'worker', image: IMAGE });
    cache.bind(shop);
    cache.bind(shop, { container: 'worker' });
    const { containers, volumes } = manifest(chart, 'Deployment').spec.template.spec;
    expect(environment(containers[1])).toEqual(environment(containers[0]));
    expect(volumes).toHaveLength(1);
  });

  test('mounts no password without auth, and a second one if the Sentinels have their own', () => {
    const { chart } = setup();
    const own = Auth.fromSecret(undefined, { sentinels: SentinelAuth.fromSecret('others') });
    const shop = deployment(chart);
    new RedisSentinel(chart, 'open', { name: 'open', auth: Auth.none() }).bind(shop, { prefix: 'OPEN' });
    new RedisSentinel(chart, 'own', { name: 'own', auth: own }).bind(shop, { prefix: 'OWN' });
    const { containers, volumes } = manifest(chart, 'Deployment').spec.template.spec;
    const variables = environment(containers[0]);
    expect(Object.keys(variables).filter((name) => name.startsWith('OPEN'))).toEqual([
      'OPEN_SENTINELS',
      'OPEN_MASTER_NAME',
    ]);
    expect(variables).toMatchObject({
      OWN_PASSWORD_FILE: '/etc/redis-sentinel/own/password',
      OWN_SENTINEL_PASSWORD_FILE: '/etc/redis-sentinel/own-sentinel/password',
    });
    expect(volumes.map(({ secret }: PlainObject) => secret.secretName)).toEqual(['own-auth', 'others']);
  });

  test('lets one application use two topologies with different prefixes', () => {
    const { chart, cache } = setup();
    const sessions = new RedisSentinel(chart, 'sessions', { name: 'sessions' });
    const shop = deployment(chart);
    cache.bind(shop);
    sessions.bind(shop, { prefix: 'SESSIONS' });
    const { spec, metadata } = manifest(chart, 'Deployment').spec.template;
    expect(environment(spec.containers[0])).toMatchObject({
      REDIS_PASSWORD_FILE: '/etc/redis-sentinel/cache/password',
      SESSIONS_PASSWORD_FILE: '/etc/redis-sentinel/sessions/password',
    });
    expect(Object.keys(metadata.labels)).toContain('cdk8s-redis-sentinel/client-sessions');
  });

  test('rejects a prefix that the container already uses, and leaves the workload unchanged', () => {
    const { chart, cache } = setup();
    const sessions = new RedisSentinel(chart, 'sessions', { name: 'sessions' });
    const shop = deployment(chart);
    cache.bind(shop);
    const before = manifest(chart, 'Deployment');
    const taken = "The container 'main' is already bound to the topology 'cache' with the prefix REDIS.";
    expect(() => sessions.bind(shop, { sidecar: true })).toThrow(`${taken} Pass another 'prefix'`);
    expect(() => sessions.bind(shop.containers[0] as Container, { prefix: 'REDIS' })).toThrow(taken);
    expect(() => cache.bind(shop)).toThrow(`${taken} Call bind() only once`);
    expect(manifest(chart, 'Deployment')).toEqual(before);
  });

  test('sets the password variable from the Secret on request', () => {
    const { chart, cache } = setup();
    const shop = deployment(chart);
    cache.bind(shop, { passwordInEnvironment: true });
    const { env } = manifest(chart, 'Deployment').spec.template.spec.containers[0];
    expect(env.at(-1)).toEqual({
      name: 'REDIS_PASSWORD',
      valueFrom: { secretKeyRef: { name: 'cache-auth', key: 'password' } },
    });
  });

  test('rejects a workload in another namespace unless it is given a copy of the Secret', () => {
    const { chart, cache } = setup({ network: Network.clients({ namespaces: ['shop'] }) });
    const shop = deployment(chart, 'shop');
    expect(() => cache.bind(shop)).toThrow(
      /'bind' must be given a 'secret', .* is in the namespace 'shop'.*'cache-auth' is in 'caches'/,
    );
    cache.bind(shop, { secret: Secret.fromSecretName(chart, 'copy', 'cache-copy') });
    const [volume] = manifest(chart, 'Deployment').spec.template.spec.volumes;
    expect(volume.secret.secretName).toBe('cache-copy');
  });

  test("rejects an unknown container name and lists the workload's containers", () => {
    const { chart, cache } = setup();
    expect(() => cache.bind(deployment(chart), { container: 'worker' })).toThrow(
      "'bind' must be given a workload with the container 'worker', but 'chart/shop' has 'main'",
    );
    expect(() => cache.bind(new Deployment(chart, 'empty'))).toThrow(/with a container, but 'chart\/empty' has none/);
  });

  test('binds an init container, and starts the sidecar before it', () => {
    const { chart, cache } = setup();
    const shop = deployment(chart);
    shop.addInitContainer({ name: 'migrate', image: IMAGE });
    cache.bind(shop, { container: 'migrate', sidecar: true });
    cache.bind(shop, { sidecar: true });
    const [proxy, migrate, ...others] = manifest(chart, 'Deployment').spec.template.spec.initContainers;
    expect(proxy).toMatchObject({ name: 'cache-proxy', restartPolicy: 'Always' });
    expect(environment(migrate)).toMatchObject({ REDIS_HOST: '127.0.0.1' });
    expect(others).toEqual([]);
  });

  test('gives the addresses of the master and read Services', () => {
    expect(bound({ access: { master: true, read: true } })).toMatchObject({
      REDIS_MASTER_ADDRESS: 'cache-master.caches.svc.cluster.local:6379',
      REDIS_MASTER_HOST: 'cache-master.caches.svc.cluster.local',
      REDIS_READ_ADDRESS: 'cache-read.caches.svc.cluster.local:6379',
    });
  });

  const named = (name: string) => ({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } });

  test.each([
    ['the default policy', undefined, false],
    ['a policy for another namespace', Network.clients({ namespaces: ['blog'], from: [named('mail')] }), false],
    ['a policy for pods in its own namespace', Network.clients({ from: [{ podSelector: {} }] }), false],
    ['a peer with that name', Network.clients({ from: [named('shop')] }), true],
    ['a peer with a label', Network.clients({ from: [{ namespaceSelector: { matchLabels: { a: 'b' } } }] }), true],
    ['an open network', Network.open(), true],
  ])('checks whether %s admits a workload in another namespace', (_, network, isAdmitted) => {
    const { chart, cache } = setup({ network });
    cache.bind(deployment(chart, 'shop'), { secret: 'copy' });
    const synthesis = expect(() => chart.toJson());
    if (isAdmitted) synthesis.not.toThrow();
    else synthesis.toThrow("Network.clients({ namespaces: ['shop'] })");
  });

  test('accepts a workload in another namespace that allowTo() admits', () => {
    const { chart, cache } = setup();
    const shop = deployment(chart, 'shop');
    cache.bind(shop, { secret: 'copy' });
    shop.connections.allowTo(cache);
    expect(() => chart.toJson()).not.toThrow();
  });
});

describe('during a staged change, a bound workload', () => {
  const users = ['shop', 'blog'].map((name) => ({ name, keys: [`${name}:*`] }));

  test("gets the default user's password only if it names no user", () => {
    const auth = Auth.fromSecret(undefined, { users, defaultUser: 'used' });
    expect(bound({ auth })).toEqual(bound({}));
    expect(bound({ auth }, { user: 'shop' })).toEqual(
      bound({ auth: Auth.fromSecret(undefined, { users }) }, { user: 'shop' }),
    );
  });

  test('must name a valid user from the first stage on', () => {
    const auth = Auth.fromSecret(undefined, { users, defaultUser: 'used' });
    expect(() => bound({ auth }, { user: 'shopp' })).toThrow('Choose one of shop, blog');
  });

  test('gets TLS one stage after the Sentinels announce host names, which replaces no server', () => {
    const [internal, prefer] = (['internal', 'prefer'] as const).map((transition) => ({
      profile: Profile.ASYNC,
      tls: Tls.fromSecret(undefined, { transition }),
    }));
    expect(bound(internal)).toEqual(bound({}));
    expect(bound(prefer)).toMatchObject({ REDIS_TLS: 'true' });
    expect(manifest(setup(internal).chart, 'StatefulSet').spec).toEqual(
      manifest(setup(prefer).chart, 'StatefulSet').spec,
    );
  });
});

test('the example application passes Pod Security restricted and is bound', () => {
  const objects: PlainObject[] = application(new App()).toJson();
  const { metadata, spec } = objects.find(({ kind }) => kind === 'Deployment').spec.template;
  expect(metadata.labels).toMatchObject({ 'cdk8s-redis-sentinel/client-application': 'true' });
  expect(spec.securityContext).toMatchObject({ runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } });
  const [app] = spec.containers;
  expect(app.securityContext).toMatchObject({
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    capabilities: { drop: ['ALL'] },
  });
  expect(environment(app)).toHaveProperty('REDIS_SENTINELS');
});

function setup(props: RedisSentinelProps = {}) {
  const chart = new Chart(new App(), 'chart', { namespace: 'caches' });
  return { chart, cache: new RedisSentinel(chart, 'cache', { name: 'cache', ...props }) };
}

/** Returns the variables of a workload that is bound to a topology with these props. */
function bound(props?: RedisSentinelProps, options = {}): Record<string, string> {
  const { chart, cache } = setup(props);
  cache.bind(deployment(chart), options);
  const workloads = chart.toJson().filter((object: PlainObject) => object.kind === 'Deployment');
  return environment(workloads.at(-1).spec.template.spec.containers[0]);
}

function deployment(chart: Chart, namespace?: string): Deployment {
  return new Deployment(chart, 'shop', { metadata: { namespace }, containers: [{ name: 'main', image: IMAGE }] });
}

function manifest(chart: Chart, kind: string): PlainObject {
  return chart.toJson().find((object: PlainObject) => object.kind === kind);
}

function environment({ env }: PlainObject): Record<string, string> {
  return Object.fromEntries(env.map(({ name, value }: PlainObject) => [name, value]));
}
