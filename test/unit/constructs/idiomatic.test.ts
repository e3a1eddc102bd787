import { App, Chart, type ChartProps, Cron } from 'cdk8s';
import * as oldest from 'cdk8s-plus-27';
import * as newest from 'cdk8s-plus-34';
import { Construct } from 'constructs';
import { describe, expect, test } from 'vitest';
import {
  MASTER_PROXY_PORT,
  MEMBER_REDIS_PORT,
  REDIS_PORT,
  RELAY_READ_PORT,
  ROLE_PORT,
  SENTINEL_PORT,
} from '../../../src/contract/ports.js';
import {
  Auth,
  Network,
  Profile,
  RedisSentinel,
  type RedisSentinelProps,
  Tls,
  TopologyValidationError,
} from '../../../src/index.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { type PlainObject, synth } from './synth.js';

const chartOf = (props: ChartProps = {}, id = 'shop') => new Chart(new App(), id, props);

function objectsOf(chart: Chart, kind: string): PlainObject[] {
  return chart.toJson().filter((object) => object.kind === kind);
}

describe('the default name', () => {
  const nameAt = (chart: Chart, id: string) => new RedisSentinel(chart, id, { profile: Profile.CACHE }).settings.name;

  test.each([{}, { disableResourceNameHashes: true }])('is the name that cdk8s-plus would choose with %o', (props) => {
    expect(nameAt(chartOf(props), 'Cache')).toBe(new oldest.Secret(chartOf(props), 'Cache').name);
  });

  test('differs between two uses of a wrapper construct', () => {
    const chart = chartOf();
    for (const id of ['Orders', 'Users'])
      new RedisSentinel(new Construct(chart, id), 'Cache', { profile: Profile.CACHE });
    const names = chart.toJson().map(({ kind, metadata }) => `${kind}/${metadata.name}`);
    expect(objectsOf(chart, 'StatefulSet')).toHaveLength(2);
    expect(new Set(names).size).toBe(names.length);
  });

  test.each(['2024_shop.eu', 'x'.repeat(70)])('is valid and unique in the chart %s', (id) => {
    const chart = chartOf({}, id);
    const [first, second] = ['A', 'B'].map((last) => nameAt(chart, `${id}${last}`));
    expect(first).not.toBe(second);
  });
});

test('a validation error gives the path of a nested prop, unless the message has it', () => {
  const auth = Auth.generated({
    users: [
      { name: 'shop', keys: ['shop:*'] },
      { name: 'mail', keys: ['~mail:*'] },
    ],
  });
  const create = () => new RedisSentinel(chartOf(), 'Cache', { auth, servers: 4 });
  expect(create).toThrow("\n  - auth.users.1.keys.0: 'keys' must");
  expect(create).toThrow("\n  - 'servers' must");
});

test('Cron, Secrets and claims give the same objects as strings', () => {
  const other = chartOf();
  const secret = (name: string) => oldest.Secret.fromSecretName(other, name, name);
  const claim = oldest.PersistentVolumeClaim.fromClaimName(other, 'claim', 'dumps');
  const backup = { to: 'redis', schedule: '0 0 * * *', restoreTest: '0 0 * * 0' };
  const withConstructs = synth({
    auth: Auth.fromSecret(secret('auth'), { users: [{ name: 'shop', secret: secret('user') }] }),
    tls: Tls.fromSecret(secret('tls')),
    pod: { imagePullSecrets: [secret('pull')] },
    backup: {
      ...backup,
      schedule: Cron.daily(),
      restoreTest: Cron.weekly(),
      claim,
      config: secret('rclone'),
      passwordSecret: secret('backup'),
    },
  });
  const withStrings = synth({
    auth: Auth.fromSecret('auth', { users: [{ name: 'shop', secret: { name: 'user' } }] }),
    tls: Tls.fromSecret('tls'),
    pod: { imagePullSecrets: ['pull'] },
    backup: { ...backup, claim: 'dumps', config: 'rclone', passwordSecret: 'backup' },
  });
  expect(withConstructs.objects).toEqual(withStrings.objects);
});

describe.each([
  ['cdk8s-plus-27', oldest],
  ['cdk8s-plus-34', newest],
] as const)('connections.allowTo() of %s', (_, plus) => {
  function setup(props: RedisSentinelProps) {
    const app = new App();
    const cache = new RedisSentinel(new Chart(app, 'caches', { namespace: 'caches' }), 'Cache', {
      name: 'cache',
      profile: Profile.ASYNC,
      ...props,
    });
    const chart = new Chart(app, 'shop', { namespace: 'shop' });
    return { cache, chart, shop: new plus.Deployment(chart, 'Shop', { containers: [{ image: 'shop:1' }] }) };
  }

  test('opens only the client ports, on both sides and across namespaces', () => {
    const { cache, chart, shop } = setup({});
    shop.connections.allowTo(cache);
    const [egress, ingress] = ['shop', 'caches'].map((namespace) =>
      objectsOf(chart, 'NetworkPolicy').find(({ metadata }) => metadata.namespace === namespace),
    );
    const ports = [REDIS_PORT, RELAY_READ_PORT, SENTINEL_PORT, ROLE_PORT].map((port) => ({ port, protocol: 'TCP' }));
    const { podSelector } = ingress.spec;
    expect(objectsOf(Chart.of(cache), 'StatefulSet')[0].spec.template.metadata.labels).toMatchObject(
      podSelector.matchLabels,
    );
    expect(podSelector.matchExpressions[0].values).toEqual(['server', 'sentinel', 'proxy']);
    expect(ingress.spec.ingress).toMatchObject([{ ports, from: [{ podSelector: egress.spec.podSelector }] }]);
    const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': 'caches' } };
    expect(egress.spec.egress).toEqual([{ ports, to: [{ podSelector, namespaceSelector }] }]);
  });

  test('reaches the proxies, but does not bypass the relay of the durable profile', () => {
    const { cache, chart, shop } = setup({ profile: Profile.DURABLE, access: { master: true } });
    shop.connections.allowTo(cache);
    const [egress] = objectsOf(chart, 'NetworkPolicy').flatMap(({ spec }) => spec.egress ?? []);
    const ports = egress.ports.map(({ port }: PlainObject) => port);
    const [proxy] = objectsOf(Chart.of(cache), 'Deployment')[0].spec.template.spec.containers;
    const master = proxy.ports.find(({ containerPort }: PlainObject) => containerPort === MASTER_PROXY_PORT);
    expect(ports).toContain(master.name);
    expect(ports).not.toContain(MEMBER_REDIS_PORT);
  });

  test('fails with Network.none(), unless it isolates only the client', () => {
    const refused = setup({ network: Network.none() });
    expect(() => refused.shop.connections.allowTo(refused.cache)).toThrow('would block replication');
    const { cache, chart, shop } = setup({ network: Network.none() });
    shop.connections.allowTo(cache, { isolation: plus.PodConnectionsIsolation.POD as never });
    expect(objectsOf(chart, 'NetworkPolicy').map(({ spec }) => spec.policyTypes)).toEqual([['Egress']]);
  });
});

describe('a field that is passed to Kubernetes', () => {
  const required = (value: string) =>
    `pod: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: ${value} } } }`;
  const term = (value: string) => required(`{ nodeSelectorTerms: [{ matchExpressions: [${value}] }] }`);
  const egress = (value: string) => `backup: { schedule: "0 3 * * *", to: s3:b, egress: [{ ports: [${value}] }] }`;

  test.each([
    [required('{ nodeSelectorTerm: 5 }'), "did you mean 'nodeSelectorTerms'?"],
    [required('{ nodeSelectorTerms: [] }'), 'must have at least one term'],
    [term('{ key: a, operator: In }'), 'must have values for In'],
    [term('{ key: a, operator: Exists, values: [b] }'), 'must not have values for Exists'],
    [term('{ key: a, operator: Gt, values: [b] }'), 'exactly one integer value'],
    ['network: { from: [{ podSelector: { app: shop } }] }', "'network.from.0.podSelector.app' is unknown"],
    ['network: { from: [{ ipBlock: { cidr: 10.0.0.0/33 } }] }', 'must be a CIDR block'],
    ['network: { from: [{ ipBlock: { cidr: 10.0.0.0/8 }, podSelector: {} }] }', 'either an ipBlock or selectors'],
    [egress('{ port: 70000 }'), 'must be a port number'],
    [egress('{ port: 443, endPort: 80 }'), 'must be a valid port range'],
  ])('is refused in %s', (text, message) => {
    expect(() => parseTopology('cache.yaml', text)).toThrow(message);
  });

  test('is checked in TypeScript too, and the error carries every violation', () => {
    const nodeAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 0, preference: {} }] };
    const create = () =>
      new RedisSentinel(chartOf(), 'Cache', { masterName: 1 as never, pod: { affinity: { nodeAffinity } } });
    const weightPath = ['pod', 'affinity', 'nodeAffinity', 'preferredDuringSchedulingIgnoredDuringExecution', 0];
    expect(create).toThrow(TopologyValidationError);
    expect(create).toThrow(
      expect.objectContaining({
        constructPath: 'shop/Cache',
        violations: [
          { path: ['masterName'], message: expect.stringContaining('must be a string') },
          { path: weightPath, message: expect.stringContaining('from 1 to 100, got 0') },
        ],
      }),
    );
  });
});
