import { ApiObject, App, Chart, JsonPatch, type ResolutionContext, Size } from 'cdk8s';
import { Container, Deployment, Job } from 'cdk8s-plus-27';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { sidecarText } from '../../../src/cli/client/run.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { Auth, Network, Profile, RedisSentinel, type SidecarOptions, Tls } from '../../../src/index.js';
import type { PlainObject } from './synth.js';

const IMAGE = 'registry.example/shop:1';

function setup(props: RedisSentinelProps = {}) {
  const chart = new Chart(new App(), 'chart', { namespace: 'caches' });
  return { chart, cache: new RedisSentinel(chart, 'cache', { name: 'cache', ...props }) };
}

function deployment(chart: Chart, namespace?: string): Deployment {
  return new Deployment(chart, 'shop', { metadata: { namespace }, containers: [{ name: 'main', image: IMAGE }] });
}

function objects(chart: Chart, kind: string): PlainObject[] {
  return chart.toJson().filter((object: PlainObject) => object.kind === kind);
}

function podOf(chart: Chart, kind = 'Deployment') {
  const { spec } = objects(chart, kind).find(({ metadata }) => !metadata.name.includes('-auth-'));
  const { metadata, spec: pod } = spec.template;
  const [proxy] = pod.initContainers;
  const env = Object.fromEntries(pod.containers[0].env.map(({ name, value }: PlainObject) => [name, value]));
  return { metadata, pod, proxy, env };
}

describe('bind with a sidecar', () => {
  test("adds a proxy sidecar, and gives the application its address instead of the Sentinels'", () => {
    const { chart, cache } = setup();
    cache.bind(deployment(chart), { sidecar: true });
    const { metadata, pod, proxy, env } = podOf(chart);
    expect(env).toEqual({
      REDIS_HOST: '127.0.0.1',
      REDIS_PORT: '6379',
      REDIS_READ_PORT: '6380',
      REDIS_URL: 'redis://127.0.0.1:6379',
      REDIS_PASSWORD_FILE: '/etc/redis-sentinel/cache/password',
    });
    expect(proxy).toMatchObject({ name: 'cache-proxy', image: cache.settings.images.haproxy, restartPolicy: 'Always' });
    expect(proxy.env).toContainEqual({ name: 'NAMESPACE', value: 'caches' });
    const volumes = pod.volumes.map(({ name }: PlainObject) => name);
    for (const { name } of proxy.volumeMounts) expect(volumes).toContain(name);
    expect(pod.volumes).toContainEqual({ name: 'cache-proxy', configMap: { name: 'cache-sidecar' } });
    expect(metadata.labels).toMatchObject(cache.clientLabels);
    expect(objects(chart, 'ConfigMap').map((object) => object.metadata.name)).toContain('cache-sidecar');
  });

  test("passes Pod Security restricted regardless of the pod's settings, with a read-only file system", () => {
    const { chart, cache } = setup();
    cache.bind(new Job(chart, 'job', { containers: [{ image: IMAGE }] }), { sidecar: true });
    expect(podOf(chart, 'Job').proxy.securityContext).toEqual({
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
      runAsNonRoot: true,
      runAsUser: 99,
      runAsGroup: 99,
      seccompProfile: { type: 'RuntimeDefault' },
    });
  });

  test('sets no user ID if the topology has securityContext none', () => {
    const { chart, cache } = setup({ pod: { securityContext: 'none' } });
    cache.bind(deployment(chart), { sidecar: true });
    expect(podOf(chart).proxy.securityContext).not.toHaveProperty('runAsUser');
  });

  test('replaces the pods when its configuration changes, and only then', () => {
    const annotations = (props: RedisSentinelProps) => {
      const { chart, cache } = setup(props);
      cache.bind(deployment(chart), { sidecar: true });
      return podOf(chart).metadata.annotations;
    };
    expect(annotations({ memory: Size.gibibytes(2) })).toEqual(annotations({}));
    expect(annotations({ tls: Tls.fromSecret() })).not.toEqual(annotations({}));
  });

  test("shares one proxy between a pod's containers, and gives each topology its own proxy and ports", () => {
    const { chart, cache } = setup();
    const shop = deployment(chart);
    shop.addContainer({ name: 'worker', image: IMAGE });
    cache.bind(shop, { sidecar: true });
    cache.bind(shop, { sidecar: true, container: 'worker' });
    new RedisSentinel(chart, 'sessions', { name: 'sessions' }).bind(shop, {
      prefix: 'SESSIONS',
      sidecar: { port: 6390 },
    });
    const { pod, env } = podOf(chart);
    expect(pod.initContainers.map(({ name }: PlainObject) => name)).toEqual(['sessions-proxy', 'cache-proxy']);
    expect(env).toMatchObject({ REDIS_PORT: '6379', SESSIONS_PORT: '6390', SESSIONS_READ_PORT: '6391' });
  });

  test('with passwordInEnvironment, refers to the password in the URL and defines it first', () => {
    const { chart, cache } = setup({ auth: Auth.fromSecret(undefined, { users: [{ name: 'shop' }] }) });
    cache.bind(deployment(chart), { sidecar: true, passwordInEnvironment: true });
    const { pod, env } = podOf(chart);
    expect(env).toMatchObject({ REDIS_USERNAME: 'shop', REDIS_URL: 'redis://shop:$(REDIS_PASSWORD)@127.0.0.1:6379' });
    const names = pod.containers[0].env.map(({ name }: PlainObject) => name);
    expect(names.indexOf('REDIS_URL')).toBeGreaterThan(names.indexOf('REDIS_PASSWORD'));
  });

  test("copies its ConfigMap once to the application's namespace, and connects to the topology's", () => {
    const { chart, cache } = setup({ auth: Auth.none(), network: Network.clients({ namespaces: ['shop'] }) });
    cache.bind(deployment(chart, 'shop'), { sidecar: true });
    cache.bind(new Job(chart, 'job', { metadata: { namespace: 'shop' }, containers: [{ image: IMAGE }] }), {
      sidecar: true,
    });
    const places = objects(chart, 'ConfigMap').filter(({ metadata }) => metadata.name === 'cache-sidecar');
    expect(places.map(({ metadata }) => metadata.namespace)).toEqual(['shop']);
    expect(podOf(chart).proxy.env).toContainEqual({ name: 'NAMESPACE', value: 'caches' });
  });

  test('terminates TLS in the proxy, and requires a client certificate if the topology does', () => {
    const { chart, cache } = setup({ tls: Tls.fromSecret(undefined, { clients: 'required' }) });
    expect(() => cache.bind(deployment(chart), { sidecar: true })).toThrow(
      "'sidecar.certificate' must name a Secret with a client certificate for 'cache'",
    );
    const { chart: other, cache: secure } = setup({ tls: Tls.fromSecret(undefined, { clients: 'required' }) });
    secure.bind(deployment(other), { sidecar: { certificate: { name: 'shop-tls' } } });
    const { pod, env } = podOf(other);
    expect(Object.keys(env).filter((name) => /TLS|CA/.test(name))).toEqual([]);
    expect(pod.volumes).toContainEqual({
      name: 'cache-proxy-ca',
      secret: { secretName: 'cache-tls', items: [{ key: 'ca.crt', path: 'ca.crt' }] },
    });
    expect(pod.volumes).toContainEqual(expect.objectContaining({ name: 'cache-proxy-certificate' }));
  });

  test.each([
    [{ port: 80 }, "'sidecar.port' must be a port from 1024 to 65535, got 80"],
    [{ port: 7000, readPort: 7000 }, "'sidecar.readPort' must differ from 'sidecar.port'"],
    [{ memory: Size.mebibytes(8) }, "'sidecar.memory' must be at least 32Mi"],
  ])('rejects %j', (sidecar, message) => {
    const { chart, cache } = setup();
    expect(() => cache.bind(deployment(chart), { sidecar })).toThrow(message);
  });

  test('rejects a container without a workload', () => {
    expect(() => setup().cache.bind(new Container({ image: IMAGE }), { sidecar: true })).toThrow(
      "'bind' must be given a workload if 'sidecar' is set",
    );
  });
});

test.each([
  { sidecar: false, bound: [], count: 0 },
  { sidecar: false, bound: [false], count: 0 },
  { sidecar: false, bound: [true, true], count: 1 },
  { sidecar: true, bound: [], count: 1 },
  { sidecar: true, bound: [true], count: 1 },
])('the ConfigMap is created and in the inventory only if it is needed: %j', ({ sidecar, bound, count }) => {
  const { chart, cache } = setup({ access: { sidecar } });
  for (const [index, hasSidecar] of bound.entries()) {
    cache.bind(new Job(chart, `job${index}`, { containers: [{ image: IMAGE }] }), { sidecar: hasSidecar });
  }
  expect(objects(chart, 'ConfigMap').filter(({ data }) => 'sidecar.cfg' in data)).toHaveLength(count);
  expect(JSON.stringify(objects(chart, 'StatefulSet')).includes('ConfigMap/cache-sidecar')).toBe(count === 1);
});

test('client --format sidecar prints the same container, volumes and ConfigMap', () => {
  const { chart, cache } = setup();
  cache.bind(deployment(chart), { sidecar: true });
  const { pod, metadata } = podOf(chart);
  const [values, config] = parseAllDocuments(sidecarText(cache.settings)).map((document) => document.toJS());
  expect(values.extraInitContainers).toEqual(pod.initContainers);
  expect(pod.volumes).toEqual(expect.arrayContaining(values.extraVolumes));
  expect(metadata.labels).toMatchObject(values.podLabels);
  const [made] = objects(chart, 'ConfigMap').filter((object) => object.metadata.name === 'cache-sidecar');
  expect(config.data).toEqual(made?.data);
});

describe("the sidecar's resources", () => {
  const proxyOf = (props: RedisSentinelProps, sidecar: SidecarOptions) => {
    const { chart, cache } = setup(props);
    cache.bind(deployment(chart), { sidecar });
    return podOf(chart).proxy;
  };

  test('meet the minimums of a common LimitRange, and have no CPU limit', () => {
    expect(proxyOf({}, {}).resources).toEqual({ requests: { cpu: '10m', memory: '32Mi' }, limits: { memory: '64Mi' } });
  });

  test("have the topology's default CPU limit, also as printed for Helm", () => {
    expect(proxyOf({ defaultCpuLimit: '1' }, {}).resources.limits.cpu).toBe('1');
    const [values] = parseAllDocuments(sidecarText(setup({ defaultCpuLimit: '1' }).cache.settings));
    expect(values?.toJS().extraInitContainers[0].resources.limits.cpu).toBe('1');
  });

  test('accept a CPU amount that JavaScript passes as a number', () => {
    expect(proxyOf({ defaultCpuLimit: 1 as never }, { resources: { cpu: 0.5 as never } }).resources).toMatchObject({
      requests: { cpu: '0.5' },
      limits: { cpu: '1' },
    });
  });

  test('can be set, and the memory limit determines the number of clients', () => {
    const resources = { requests: { cpu: '50m' }, limits: { cpu: '2', memory: Size.mebibytes(104) } };
    const proxy = proxyOf({ defaultCpuLimit: '1' }, { resources });
    expect(proxy.resources).toEqual({
      requests: { cpu: '50m', memory: '104Mi' },
      limits: { cpu: '2', memory: '104Mi' },
    });
    expect(proxy.env).toContainEqual({ name: 'CLIENTS', value: '2048' });
  });

  test.each([
    [{ memory: Size.mebibytes(16) }, "The memory limit in 'sidecar.resources' must be at least 32Mi"],
    [{ cpu: 'much' }, "'sidecar.resources.cpu' must be a CPU quantity"],
    [{ requests: { cpu: '2' }, limits: { cpu: '1' } }, "'requests' must not exceed 'limits'"],
  ])('are validated: %#', (resources, message) => {
    expect(() => proxyOf({}, { resources })).toThrow(message);
  });
});

test("the app's resolvers apply to the sidecar", () => {
  const resolve = (context: ResolutionContext) => {
    if (context.key.at(-1) !== 'image' || !context.value.startsWith('docker.io')) return;
    context.replaceValue(context.value.replace('docker.io', 'mirror.example'));
  };
  const chart = new Chart(new App({ resolvers: [{ resolve }] }), 'chart');
  new RedisSentinel(chart, 'cache', { name: 'cache' }).bind(deployment(chart), { sidecar: true });
  expect(podOf(chart).proxy.image).toMatch(/^mirror.example\/library\/haproxy/);
});

describe('a JSON patch of a workload with a sidecar', () => {
  const INIT = '/spec/template/spec/initContainers';
  const patched = (patch: JsonPatch, initContainers: { name: string; image: string }[] = []) => {
    const { chart, cache } = setup();
    const shop = new Deployment(chart, 'shop', { initContainers, containers: [{ image: IMAGE }] });
    cache.bind(shop, { sidecar: true });
    ApiObject.of(shop).addJsonPatch(patch);
    return podOf(chart).pod.initContainers;
  };

  test.each([
    JsonPatch.add(`${INIT}/0/resources/requests/cpu`, '50m'),
    JsonPatch.replace(`${INIT}/0/image`, IMAGE),
    JsonPatch.remove(`${INIT}/0`),
    JsonPatch.replace(`${INIT}/0`, { name: 'cache-proxy', image: IMAGE }),
  ])('is refused if it changes the sidecar: %#', (patch) => {
    expect(() => patched(patch)).toThrow("cannot change the Redis sidecar. Use the options of 'sidecar'");
  });

  test("is kept if it adds or changes the application's init container", () => {
    const own = { name: 'migrate', image: 'other' };
    const expected = [{ name: 'cache-proxy' }, own];
    expect(patched(JsonPatch.add(`${INIT}/0`, own))).toMatchObject(expected);
    expect(patched(JsonPatch.replace(`${INIT}/0/image`, 'other'), [{ ...own, image: IMAGE }])).toMatchObject(expected);
  });
});

test("clients can reach the agents' role port, but no other agent port", () => {
  const { chart } = setup({ profile: Profile.ASYNC });
  const policy = objects(chart, 'NetworkPolicy').find(({ metadata }) => metadata.name === 'cache-servers');
  const ports = policy?.spec.ingress
    .filter(({ from }: PlainObject) => JSON.stringify(from).includes('client-cache'))
    .flatMap((rule: PlainObject) => rule.ports.map(({ port }: PlainObject) => port));
  expect(ports.sort()).toEqual([26379, 6379, 6381, 8380]);
});
