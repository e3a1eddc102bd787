import { ApiObject, App, Chart, type ChartProps, JsonPatch } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { INVENTORY_ANNOTATION } from '../../../src/contract/inventory.js';
import { Network, Profile, RedisSentinel, type RedisSentinelProps, Sentinels } from '../../../src/index.js';
import { synth } from './synth.js';

describe('two topologies with the same name', () => {
  const both = (first: ChartProps, second: ChartProps, props: RedisSentinelProps = {}) => {
    const app = new App();
    new RedisSentinel(new Chart(app, 'shop', first), 'cache', { name: 'cache' });
    new RedisSentinel(new Chart(app, 'search', second), 'cache', { name: 'cache', ...props });
    return () => app.synthYaml();
  };

  test('are rejected in one namespace, and the error names both construct paths', () => {
    const expected = /topologies at shop\/cache and search\/cache both create the StatefulSet 'cache' in /;
    expect(both({}, {})).toThrow(expected);
    expect(both({ namespace: 'caches' }, { namespace: 'caches' })).toThrow(expected);
  });

  test('get the advice to use one App for each cluster, before the advice to rename', () => {
    expect(both({}, {})).toThrow(/use one App for each cluster.*starts with empty volumes/);
  });

  test('are accepted in different namespaces, or if one is renamed', () => {
    expect(both({ namespace: 'a' }, { namespace: 'b' })).not.toThrow();
    expect(both({}, {}, { name: 'other' })).not.toThrow();
  });
});

describe('another object in the app', () => {
  function shop(props: RedisSentinelProps = {}) {
    const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
    const cache = new RedisSentinel(chart, 'cache', { name: 'shop', ...props });
    const add = (apiVersion: string, kind: string, name: string, namespace?: string) =>
      new ApiObject(chart, `${kind}-${name}`, {
        apiVersion,
        kind,
        metadata: { name, ...(namespace && { namespace }) },
      });
    return { chart, cache, add, synthesize: () => chart.toJson() };
  }

  test.each([
    ['apps/v1', 'StatefulSet', 'shop'],
    ['v1', 'ServiceAccount', 'shop-servers'],
    ['v1', 'Service', 'shop-headless'],
    ['v1', 'ConfigMap', 'shop-client'],
    ['monitoring.coreos.com/v1', 'PodMonitor', 'shop-metrics'],
  ])('is refused if it is a second %s %s %s', (apiVersion, kind, name) => {
    const { add, synthesize } = shop({
      network: Network.open({ metrics: { namespaces: ['monitoring'] } }),
      metrics: { monitor: true },
    });
    add(apiVersion, kind, name);
    expect(synthesize).toThrow(
      `shop/${kind}-${name} and the topology at shop/cache both create the ${kind} '${name}'. Rename`,
    );
  });

  test.each([
    ['apps/v1', 'StatefulSet', 'shop'],
    ['v1', 'ConfigMap', 'shop-client'],
    ['v1', 'Service', 'shop-0'],
  ])('is refused if another chart of the app has the %s %s %s', (apiVersion, kind, name) => {
    const { chart, synthesize } = shop();
    const inChart = (namespace: string) =>
      new ApiObject(new Chart(chart.node.root, `app-${namespace}`, { namespace }), 'Own', {
        apiVersion,
        kind,
        metadata: { name },
      });
    inChart('elsewhere');
    expect(synthesize).not.toThrow();
    inChart('shop');
    expect(synthesize).toThrow(`app-shop/Own and the topology at shop/cache both create the ${kind} '${name}'`);
  });

  test('is judged by its name after JSON patches', () => {
    const { add, synthesize } = shop();
    const service = add('v1', 'Service', 'shop-headless');
    service.addJsonPatch(JsonPatch.replace('/metadata/name', 'other'));
    expect(synthesize).not.toThrow();
    service.addJsonPatch(JsonPatch.replace('/metadata/name', 'shop-0'));
    expect(synthesize).toThrow("both create the Service 'shop-0'");
  });

  test('is refused if it belongs to a topology with another name', () => {
    const { chart, synthesize } = shop({ profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) });
    new RedisSentinel(chart, 'other', { name: 'shop-sentinel' });
    expect(synthesize).toThrow("both create the Service 'shop-sentinel-headless'");
  });

  test("is accepted with the topology's name, or with another namespace or API group", () => {
    const { add, synthesize } = shop();
    add('v1', 'ServiceAccount', 'shop');
    add('networking.k8s.io/v1', 'NetworkPolicy', 'shop');
    add('policy/v1', 'PodDisruptionBudget', 'shop');
    add('v1', 'Secret', 'shop-auth');
    add('v1', 'ConfigMap', 'shop-client', 'elsewhere');
    add('crd.projectcalico.org/v1', 'NetworkPolicy', 'shop-servers');
    expect(synthesize).not.toThrow();
  });

  test('stays out of the inventory even below the topology, because `status` would report it as taken over', () => {
    const { cache, synthesize } = shop();
    new ApiObject(cache, 'Own', { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'shop-auth' } });
    const set = synthesize().find(({ kind }) => kind === 'StatefulSet');
    expect(set.metadata.annotations[INVENTORY_ANNOTATION]).not.toContain('Secret/');
  });
});

test.each<RedisSentinelProps>([
  {},
  { profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) },
  { profile: Profile.DURABLE },
])("no two Services have equal selectors, which Gatekeeper's K8sUniqueServiceSelector refuses: %#", (props) => {
  const { all } = synth({
    ...props,
    allowPlainText: true,
    access: { master: true, read: true, external: { host: 'redis.example.com', firstPort: 30_000 } },
    network: Network.open({ metrics: { namespaces: ['monitoring'] } }),
    metrics: { monitor: { kind: 'ServiceMonitor' } },
  });
  const selectors = all('Service').map(({ spec }) => Object.entries(spec.selector).sort().join());
  expect(selectors).toEqual([...new Set(selectors)]);
});
