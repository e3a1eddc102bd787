import { ApiObject, App, Chart, Testing } from 'cdk8s';
import { Deployment, k8s } from 'cdk8s-plus-27';
import { describe, expect, test } from 'vitest';
import { Auth, Network, Profile, RedisSentinel, type RedisSentinelProps, Sentinels, Tls } from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';

const APP = { name: 'app', image: 'shop:1' };
const CLIENT_LABEL = { 'cdk8s-redis-sentinel/client-cache': 'true' };
const names = (list: PlainObject[]) => list.map(({ name }) => name);

describe('an imported workload', () => {
  const template = { spec: { containers: [APP] } };
  const podIn = (chart: Chart, spec: object = template.spec) =>
    new ApiObject(chart, 'App', { apiVersion: 'v1', kind: 'Pod', spec });

  describe.each([false, true])('with sidecar: %s', (sidecar) => {
    test.each<[string, (chart: Chart) => ApiObject, (object: PlainObject) => PlainObject]>([
      ['Pod', podIn, (pod) => pod],
      [
        'Deployment',
        (chart) => new k8s.KubeDeployment(chart, 'App', { spec: { selector: {}, template } }),
        ({ spec }) => spec.template,
      ],
      [
        'CronJob',
        (chart) =>
          new k8s.KubeCronJob(chart, 'App', { spec: { schedule: '@daily', jobTemplate: { spec: { template } } } }),
        ({ spec }) => spec.jobTemplate.spec.template,
      ],
    ])('gets the same settings as a workload of cdk8s-plus: %s', (kind, create, podOf) => {
      const { all, one } = synth({ tls: Tls.fromSecret() }, (cache, chart) => {
        const plus = new Deployment(chart, 'Plus', { metadata: { name: 'plus' }, containers: [APP] });
        for (const workload of [create(chart), plus]) cache.bind(workload, { sidecar, passwordInEnvironment: true });
      });
      const { metadata, spec } = podOf(all(kind).find((object) => object.metadata.name !== 'plus'));
      const plus = one('Deployment', 'plus').spec.template;
      const [{ env, volumeMounts }] = plus.spec.containers;
      expect(metadata.labels).toEqual(CLIENT_LABEL);
      expect(metadata.annotations).toEqual(plus.metadata.annotations);
      expect(spec.containers).toEqual([{ ...APP, env, volumeMounts }]);
      expect(spec.initContainers).toEqual(plus.spec.initContainers);
      expect(new Set(spec.volumes)).toEqual(new Set(plus.spec.volumes));
    });
  });

  test('keeps its own settings, and can bind several containers and topologies', () => {
    const own = { name: 'URL', value: '$(REDIS_SENTINELS)' };
    const { one } = synth({}, (cache, chart) => {
      const pod = podIn(chart, {
        containers: [{ ...APP, env: [own] }],
        initContainers: [{ ...APP, name: 'migrate' }],
        volumes: [{ name: 'own' }],
      });
      const other = RedisSentinel.fromAttributes(chart, 'Other', { name: 'other' });
      cache.bind(pod);
      cache.bind(pod, { container: 'migrate' });
      expect(() => other.bind(pod)).toThrow("Pass another 'prefix'");
      other.bind(pod, { prefix: 'OTHER' });
    });
    const { containers, initContainers, volumes } = one('Pod').spec;
    expect(containers[0].env.at(-1)).toEqual(own);
    expect(names(containers[0].env)).toContain('OTHER_SENTINELS');
    expect(names(initContainers[0].env)).toContain('REDIS_SENTINELS');
    expect(names(volumes)).toEqual(['own', 'redis-sentinel-cache', 'redis-sentinel-other']);
  });

  test('must have containers', () => {
    expect(() => synth({}, (cache, chart) => cache.bind(new k8s.KubeService(chart, 'App')))).toThrow('no containers');
    expect(() => synth({}, (cache, chart) => cache.bind(chart as never))).toThrow('a workload or a container');
  });
});

describe('fromAttributes()', () => {
  const deploymentIn = (chart: Chart) => new Deployment(chart, 'App', { containers: [APP] });

  test.each<RedisSentinelProps>([
    {},
    { profile: Profile.DURABLE, servers: 5, tls: Tls.fromSecret(), namespace: 'caches' },
    {
      profile: Profile.ASYNC,
      sentinels: Sentinels.separate({ count: 3 }),
      auth: Auth.generated({ users: [{ name: 'shop' }] }),
    },
  ])('binds like the topology itself, and creates none of its objects (%#)', (props) => {
    const attributes = { name: 'cache', ...props };
    const [imported, owned] = [
      (chart: Chart) => RedisSentinel.fromAttributes(chart, 'Cache', attributes),
      () => new RedisSentinel(Testing.chart(), 'Cache', attributes),
    ].map((create) => {
      const chart = Testing.chart();
      const [cache, deployment] = [create(chart), deploymentIn(chart)];
      // Without `secret`, only the topology's own app makes the pods wait for the user's Secret.
      cache.bind(deployment, props.auth && { secret: 'cache-auth' });
      deployment.connections.allowTo(cache);
      return chart.toJson();
    });
    expect(imported).toEqual(owned);
  });

  test('gives a sidecar a ConfigMap that belongs to the application, so that pruning cannot affect another repository', () => {
    const chart = new Chart(new App(), 'shop');
    RedisSentinel.fromAttributes(chart, 'Cache', { name: 'cache' }).bind(deploymentIn(chart), { sidecar: true });
    const one = (kind: string) => chart.toJson().find((object) => object.kind === kind);
    expect(one('ConfigMap').metadata.name).toBe('shop-cache-redis-sidecar');
    expect(one('ConfigMap').metadata.labels).toBeUndefined();
    expect(one('Deployment').spec.template.spec.volumes).toContainEqual(
      expect.objectContaining({ configMap: { name: 'shop-cache-redis-sidecar' } }),
    );
  });

  test('checks the NetworkPolicy only if the attributes describe it', () => {
    const bound = (network?: Network) => {
      const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
      const cache = RedisSentinel.fromAttributes(chart, 'Cache', { name: 'cache', namespace: 'caches', network });
      cache.bind(deploymentIn(chart), { secret: 'copy' });
      return chart.toJson();
    };
    expect(bound()).toHaveLength(1);
    expect(() => bound(Network.clients())).toThrow("blocks clients in the namespace 'shop'");
  });

  test('requires the name', () => {
    expect(() => RedisSentinel.fromAttributes(Testing.chart(), 'Cache', {} as never)).toThrow("'name' is required");
  });
});
