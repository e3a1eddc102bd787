import { ApiObject, App, Chart, JsonPatch } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import {
  ExternalRedis,
  Network,
  Persistence,
  Profile,
  RedisSentinel,
  type RedisSentinelProps,
  Tls,
} from '../../../src/index.js';
import { synth } from './synth.js';

describe('unencrypted connections from outside the cluster', () => {
  const standbyOf = { server: 'west.example.com', tls: { name: 'west-ca' } };

  test.each<[string, RedisSentinelProps]>([
    ['access.master', { access: { master: { type: 'LoadBalancer' } } }],
    ['access.read', { access: { read: { type: 'NodePort' } } }],
    ['access.external', { access: { external: { host: 'a.example', firstPort: 30_000 } } }],
    ['standbyOf', { standbyOf }],
  ])('through %s are refused, unless they are allowed', (prop, exposed) => {
    const props = { ...exposed, profile: Profile.ASYNC, network: Network.open() };
    const refusal = new RegExp(`'${prop}' would send passwords and data .*'allowPlainText: true'`);
    expect(() => synth(props)).toThrow(refusal);
    expect(() => synth({ ...props, tls: Tls.fromSecret('a', { transition: 'prefer' }) })).toThrow(refusal);
    expect(() => synth({ ...props, tls: Tls.fromSecret('a') })).not.toThrow();
    expect(() => synth({ ...props, allowPlainText: true })).not.toThrow();
  });

  test('to the other site are refused, even if this site has TLS', () => {
    expect(() => synth({ tls: Tls.fromSecret('a'), standbyOf: { server: 'west' } })).toThrow("Set 'standbyOf.tls'");
  });

  describe.each(['migrateFrom', 'migrateTo'])('in %s', (prop) => {
    const OUTSIDE = [
      'a.cache.example.com:6379',
      'redis.internal',
      'redis.consul',
      'firma.de:6379',
      '192.0.2.7',
      '[2001:db8::1]:6379',
      'a.b.svc.clusterset.local',
    ];

    test.each(OUTSIDE)('are refused for %s, even if the topology has TLS', (address) => {
      for (const other of [ExternalRedis.server(address), ExternalRedis.sentinels(['old', address])]) {
        expect(() => synth({ [prop]: other, tls: Tls.fromSecret('a') })).toThrow(`set '${prop}.tls'`);
      }
      expect(() => synth({ [prop]: ExternalRedis.server(address), allowPlainText: true })).not.toThrow();
      expect(() => synth({ [prop]: ExternalRedis.server(address, { tls: { secret: 'ca' } }) })).not.toThrow();
    });

    test.each(['old', 'old.shop:6379', 'old-0.old.shop.svc', 'old.shop.svc.cluster.local:6379'])(
      'are accepted for %s',
      (address) => {
        expect(() => synth({ [prop]: ExternalRedis.server(address) })).not.toThrow();
      },
    );

    test.each(['old.internal', 'old-0.old.internal:6379'])(
      "are accepted for %s in the topology's namespace",
      (address) => {
        expect(() => synth({ namespace: 'internal', [prop]: ExternalRedis.server(address) })).not.toThrow();
      },
    );
  });

  test('are refused if a patch exposes a Service', () => {
    const expose = ({ masterService }: RedisSentinel) =>
      masterService && ApiObject.of(masterService).addJsonPatch(JsonPatch.add('/spec/type', 'LoadBalancer'));
    expect(() => synth({ access: { master: true } }, expose)).toThrow("spec.type is LoadBalancer. Set 'tls'");
    expect(() => synth({ access: { master: true }, allowPlainText: true }, expose)).not.toThrow();
  });
});

describe('a topology without a name', () => {
  const unnamed = (props: RedisSentinelProps) => new RedisSentinel(new Chart(new App(), 'shop'), 'Cache', props);

  test.each<RedisSentinelProps>([
    {},
    { profile: Profile.ASYNC },
    { profile: Profile.CACHE, persistence: Persistence.appendOnly() },
  ])('is refused if it has volumes, and the error gives the generated name: %#', (props) => {
    const { name } = unnamed({ profile: Profile.CACHE });
    expect(name).toMatch(/^shop-cache-c8\w{6}$/);
    expect(() => unnamed(props)).toThrow(`set name: '${name}' to keep its data`);
  });
});

test.each([
  [undefined, 'cache-redis-sentinel-tls'],
  ['cache-tls', 'cache-tls'],
])("cert-manager overwrites an Ingress's usual Secret only if it is named: %s", (secretName, name) => {
  const { one, objects } = synth({ namespace: 'shop', tls: Tls.certManager({ issuer: { name: 'ca' }, secretName }) });
  expect(one('Certificate', name).spec.secretName).toBe(name);
  expect(new Set(JSON.stringify(objects).match(/\bcache[\w-]*-tls\b/g))).toEqual(new Set([name]));
});
