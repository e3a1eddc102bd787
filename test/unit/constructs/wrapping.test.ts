import { App, Chart, JsonPatch, Lazy, type ResolutionContext, Testing } from 'cdk8s';
import { Role } from 'cdk8s-plus-27';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import company from '../../../charts/company.js';
import { mirrored } from '../../../src/constructs/kube/images.js';
import { holdsPrograms } from '../../../src/constructs/kube/program.js';
import {
  Auth,
  Engine,
  ExternalRedis,
  Network,
  RedisSentinel,
  type RedisSentinelProps,
  Tls,
} from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';

test("the example wrapper applies the company's rules to every pod", () => {
  const objects: PlainObject[] = company(new App()).toJson();
  const workloads = objects.filter(({ kind }) => kind === 'StatefulSet' || kind === 'Job');
  expect(workloads).toHaveLength(4);
  for (const { metadata, spec } of workloads.map((workload) => workload.spec.template)) {
    expect(metadata.labels['example.com/team']).toBe('shop');
    expect(spec.tolerations).toMatchObject([{ key: 'dedicated' }]);
    for (const { image } of [...spec.containers, ...(spec.initContainers ?? [])]) {
      expect(image).toMatch(/^mirror\.example\.com\/docker-hub\/library\/.*@sha256:/);
    }
  }
  expect(workloads.find(({ kind }) => kind === 'StatefulSet').spec).toMatchObject({
    revisionHistoryLimit: 3,
    template: {
      spec: { initContainers: [{ name: 'audit' }, { name: 'agent' }, { name: 'gateway' }, { name: 'sentinel' }] },
    },
  });
});

test.each([
  ['redis:8', 'm.example/library/redis:8'],
  ['index.docker.io/valkey/valkey:9', 'm.example/valkey/valkey:9'],
  ['registry.example/redis:8', 'registry.example/redis:8'],
  ['localhost/redis:8', 'localhost/redis:8'],
])('with a mirror, %s is pulled as %s', (image, expected) => {
  expect(mirrored('m.example', image)).toBe(expected);
});

test('the children have names, ports and selectors, and work in the RBAC rules of cdk8s-plus', () => {
  const { cache, one } = synth({ access: { master: true } }, ({ serverSet, sentinelService, networkPolicy }, chart) => {
    new Role(chart, 'Role').allowGet(serverSet, sentinelService, networkPolicy ?? serverSet);
    serverSet.metadata.addAnnotation('owner', 'shop');
  });
  expect([cache.masterService?.name, cache.masterService?.port]).toEqual(['cache-master', 6379]);
  expect(cache.proxies?.matchLabels).toEqual(one('Deployment').spec.selector.matchLabels);
  expect(one('StatefulSet').metadata.annotations.owner).toBe('shop');
  expect(one('Role').rules).toMatchObject([
    { apiGroups: ['apps'], resources: ['statefulsets'], resourceNames: ['cache'] },
    { apiGroups: [''], resources: ['services'], resourceNames: ['cache-sentinel'] },
    { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], resourceNames: ['cache-servers'] },
  ]);
});

test('the label managed-by is refused because the commands need it', () => {
  expect(() => synth({ labels: { 'app.kubernetes.io/managed-by': 'us' } })).toThrow('commands recognize');
});

test('moveProgramsTo() also moves the program of the verification Job', () => {
  const { objects } = synth({ verification: true }, (cache) => cache.moveProgramsTo(Testing.chart()));
  expect(objects.filter(holdsPrograms)).toHaveLength(0);
});

describe('warnings', () => {
  test('are printed once by synthesis', () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const app = new App();
    new RedisSentinel(new Chart(app, 'shop'), 'Cache', {
      name: 'cache',
      engine: Engine.redis('8.2.1'),
      redisConfig: { hzz: 1 },
    });
    app.synthYaml();
    const printed = (pattern: RegExp) => warn.mock.calls.filter(([line]) => pattern.test(line));
    expect(printed(/^warning: shop\/Cache: .*not a known directive/)).toHaveLength(1);
    expect(printed(/redis:8\.2\.1: .*CVE-/)).toHaveLength(1);
  });

  test('cover an image that a patch sets', () => {
    const { cache } = synth();
    expect(cache.warnings.join()).not.toContain('CVE-');
    cache.serverSet.addJsonPatch(JsonPatch.replace('/spec/template/spec/containers/0/image', 'redis:8.2.1'));
    expect(cache.warnings.join()).toContain('CVE-');
  });
});

describe.each(['Token', 'TfToken'])('a %s', (kind) => {
  const token = (index: number) => `\${${kind}[TOKEN.${index}]}`;

  test('gives the same objects as its value, apart from hashes', () => {
    const values: string[] = [];
    const propsWith = (of: (value: string) => string): RedisSentinelProps => ({
      name: 'cache',
      namespace: of('shop'),
      registry: `${of('123')}.dkr.ecr.${of('eu-west-1')}.amazonaws.com`,
      images: { node: `${of('registry.example/node')}:26` },
      labels: { stack: of('blue') },
      auth: Auth.fromSecret(of('password'), { key: of('key') }),
      tls: Tls.fromSecret(of('certificate')),
      allowPlainText: true,
      migrateFrom: ExternalRedis.server(`${of('old.example')}:${of('6380')}`, { password: { secret: of('old') } }),
      backup: { schedule: '@daily', to: `s3:${of('bucket')}`, config: of('rclone') },
      network: Network.clients({ from: [{ ipBlock: { cidr: of('10.0.0.0/8') } }] }),
      pod: { imagePullSecrets: [of('pull')], serviceAccountName: of('account') },
      verification: true,
    });
    const resolve = (context: ResolutionContext) => {
      if (typeof context.value !== 'string' || !context.value.includes('[TOKEN.')) return;
      context.replaceValue(values.reduce((text, value, index) => text.replaceAll(token(index), value), context.value));
    };
    const [resolved, literal] = [(value: string) => token(values.push(value) - 1), String].map((of) => {
      const chart = new Chart(new App({ resolvers: [{ resolve }] }), 'chart');
      new RedisSentinel(chart, 'cache', propsWith(of));
      const contents = chart
        .toJson()
        .map(({ metadata, spec, data }) => [metadata.namespace, metadata.labels, spec, data]);
      return JSON.parse(JSON.stringify(contents).replace(/-[0-9a-f]{8}\b/g, ''));
    });
    expect(resolved).toEqual(literal);
  });

  test('does not hide a mistake in the text around it', () => {
    expect(() => synth({ registry: `https://${token(1)}` })).toThrow("'registry' must be a host");
  });
});

test('a Lazy name of a Secret is refused instead of being replaced by the default name', () => {
  expect(() => synth({ auth: Auth.fromSecret(Lazy.any({ produce: () => 'own' })) })).toThrow('Pass a string');
});
