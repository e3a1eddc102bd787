import { Duration } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { Auth, Network, Profile, type RedisSentinelProps, Sentinels } from '../../../src/index.js';
import { SCRAPED } from './scraped.js';
import { type PlainObject, synth } from './synth.js';

const EXPORTER: RedisSentinelProps = { metrics: { exporter: true } };
const SEPARATE = Sentinels.separate({ count: 3 });
const FILE = '-redis.password-file=/run/redis-sentinel-exporter/passwords.json';

function podOf(props: RedisSentinelProps, set = 'cache'): PlainObject {
  return synth(props).one('StatefulSet', set).spec.template.spec;
}
const named = (list: PlainObject[], name: string): PlainObject => list.find((each) => each.name === name);
const exporterOf = (pod: PlainObject) => named(pod.containers, 'exporter');
const environmentOf = ({ env }: PlainObject) =>
  Object.fromEntries(env.map(({ name, value }: PlainObject) => [name, value]));

describe('an exporter', () => {
  const pod = podOf(EXPORTER);
  const exporter = exporterOf(pod);

  test('is a regular container, so that the server starts even if the exporter image cannot be pulled', () => {
    expect(pod.containers.map(({ name }: PlainObject) => name)).toEqual(['redis', 'exporter']);
    expect(pod.initContainers.map(({ name }: PlainObject) => name)).toEqual(['agent', 'gateway', 'sentinel']);
  });

  test('has no probes', () => {
    const { livenessProbe, readinessProbe, startupProbe } = exporter;
    expect([livenessProbe, readinessProbe, startupProbe]).toEqual([undefined, undefined, undefined]);
  });

  test('mounts only its password file', () => {
    const mount = { name: 'exporter', mountPath: '/run/redis-sentinel-exporter' };
    expect(exporter.volumeMounts).toEqual([{ ...mount, readOnly: true }]);
    expect(pod.initContainers[0].volumeMounts).toContainEqual(mount);
    expect(named(pod.volumes, 'exporter')).toEqual({
      name: 'exporter',
      emptyDir: { medium: 'Memory', sizeLimit: '1Mi' },
    });
    expect(exporter.env).toEqual([{ name: 'REDIS_EXPORTER_EXCLUDE_COMMANDLOG_METRICS', value: 'true' }]);
    expect(exporter.command).toContain(FILE);
    expect(environmentOf(pod.initContainers[0])).toMatchObject({
      EXPORTER_PASSWORDS: '/run/redis-sentinel-exporter/passwords.json',
      EXPORTER_PORT: '9121',
    });
  });

  test('exports no key values, and times out before a Prometheus scrape does', () => {
    expect(exporter.command).toEqual([
      '/redis_exporter',
      '-redis.addr=redis://127.0.0.1:6380',
      FILE,
      '-redis.user=exporter',
      '-config-command=-',
      '-web.listen-address=:9121',
      '-connection-timeout=5s',
      '-disable-exporting-key-values',
    ]);
  });

  test('disables the scrape endpoint without a password, because a scrape could then list the keys', () => {
    expect(exporterOf(podOf({ ...EXPORTER, auth: Auth.none() })).command).toContain('-disable-scrape-endpoint');
  });

  test('disables the scrape endpoint if Sentinel metrics are off', () => {
    const { command } = exporterOf(podOf({ metrics: { exporter: { sentinels: false } } }));
    expect(command).toContain('-disable-scrape-endpoint');
  });

  test('also runs in the pods of separate Sentinels', () => {
    const props = { ...EXPORTER, profile: Profile.ASYNC, sentinels: SEPARATE };
    const { command } = exporterOf(podOf(props, 'cache-sentinel'));
    expect(command.slice(1, 3)).toEqual(['-redis.addr=redis://127.0.0.1:26379', FILE]);
    expect(command).toContain('-disable-scrape-endpoint');
    expect(exporterOf(podOf(props)).command).toContain('-disable-scrape-endpoint');
    expect(exporterOf(podOf({ ...props, metrics: { exporter: { sentinels: false } } }, 'cache-sentinel'))).toBe(
      undefined,
    );
  });

  test('is not created by default', () => {
    expect(exporterOf(podOf({ network: SCRAPED, metrics: { monitor: {} } }))).toBe(undefined);
  });
});

describe('the NetworkPolicy', () => {
  const opens = (props: RedisSentinelProps) =>
    synth(props)
      .one('NetworkPolicy')
      .spec.ingress.filter(({ ports }: PlainObject) => ports.some(({ port }: PlainObject) => port === 9121));

  test('blocks the exporters until metrics scrapers are configured, even if the network is open', () => {
    expect(opens(EXPORTER)).toEqual([]);
    expect(opens({ ...EXPORTER, network: Network.open() })).toEqual([]);
  });

  test('admits the given namespaces and peers', () => {
    const peer = {
      namespaceSelector: { matchLabels: { a: 'b' } },
      podSelector: { matchLabels: { app: 'prometheus' } },
    };
    const [rule] = opens({
      ...EXPORTER,
      network: Network.clients({ metrics: { namespaces: ['monitoring'], from: [peer] } }),
    });
    expect(rule.from).toEqual([
      {
        namespaceSelector: {
          matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'In', values: ['monitoring'] }],
        },
      },
      peer,
    ]);
    expect(opens({ ...EXPORTER, network: Network.clients({ metrics: { from: [peer] } }) })[0].from).toEqual([peer]);
  });

  test('allows no egress to the exporters', () => {
    const { egress } = synth(EXPORTER).one('NetworkPolicy').spec;
    expect(JSON.stringify(egress)).not.toContain('9121');
  });
});

describe('a PodMonitor', () => {
  const { one, all } = synth({
    profile: Profile.ASYNC,
    network: SCRAPED,
    metrics: { exporter: true, monitor: { interval: Duration.seconds(30), labels: { release: 'prometheus' } } },
  });
  const { apiVersion, metadata, spec } = one('PodMonitor', 'cache-metrics');
  const pod = one('StatefulSet').spec.template;

  test('has the given labels and selects the pods', () => {
    expect(apiVersion).toBe('monitoring.coreos.com/v1');
    expect(metadata.labels.release).toBe('prometheus');
    expect(pod.metadata.labels).toMatchObject(spec.selector.matchLabels);
    expect(pod.metadata.labels.release).toBe(undefined);
    expect(all('Service').map((service) => service.metadata.name)).not.toContain('cache-metrics');
  });

  test('scrapes the agent, server and Sentinel, and adds topology and endpoint labels', () => {
    const relabelings = (endpoint: string) => [
      { action: 'replace', targetLabel: 'topology', replacement: 'cache' },
      { action: 'replace', targetLabel: 'endpoint', replacement: endpoint },
    ];
    expect(spec.podMetricsEndpoints).toEqual([
      { port: 'agent', path: '/metrics', interval: '30s', relabelings: relabelings('agent') },
      { port: 'exporter', path: '/metrics', interval: '30s', relabelings: relabelings('redis') },
      {
        port: 'exporter',
        path: '/scrape',
        params: { target: ['redis://127.0.0.1:26379'] },
        interval: '30s',
        relabelings: relabelings('sentinel'),
      },
    ]);
  });
});

describe.each(['PodMonitor', 'ServiceMonitor'] as const)('%s', (kind) => {
  const { all, one } = synth({
    profile: Profile.ASYNC,
    sentinels: SEPARATE,
    network: SCRAPED,
    metrics: { exporter: true, monitor: { kind } },
  });
  const pagesOf = ({ spec }: PlainObject) =>
    (spec.podMetricsEndpoints ?? spec.endpoints).map(
      ({ port, path, relabelings }: PlainObject) => `${port}${path} ${relabelings[1].replacement}`,
    );

  test('is created once per component and scrapes each endpoint once', () => {
    expect(all(kind).map((each) => [each.metadata.name, pagesOf(each)])).toEqual([
      ['cache-metrics', ['agent/metrics agent', 'exporter/metrics redis']],
      ['cache-sentinel-metrics', ['agent/metrics agent', 'exporter/metrics sentinel']],
    ]);
  });

  test("selects only its component's pods, and uses ports that they declare", () => {
    for (const { metadata, spec } of all(kind)) {
      const set = metadata.name.replace('-metrics', '');
      const pods = one('StatefulSet', set).spec.template;
      const ports = [...pods.spec.initContainers, ...pods.spec.containers].flatMap(
        (container) => container.ports ?? [],
      );
      const selector = kind === 'PodMonitor' ? spec.selector.matchLabels : one('Service', metadata.name).spec.selector;
      const selected = all('StatefulSet').filter((each) =>
        Object.entries(selector).every(([key, value]) => each.spec.template.metadata.labels[key] === value),
      );
      expect(selected.map((each) => each.metadata.name)).toEqual([set]);
      for (const { port } of spec.podMetricsEndpoints ?? spec.endpoints) {
        expect(ports.map(({ name }: PlainObject) => name)).toContain(port);
      }
    }
  });
});

test('a ServiceMonitor uses its own Service, which includes pods that are not ready', () => {
  const { all, one } = synth({
    profile: Profile.ASYNC,
    network: SCRAPED,
    metrics: { monitor: { kind: 'ServiceMonitor' } },
  });
  const { selector, endpoints } = one('ServiceMonitor').spec;
  const found = all('Service').filter(({ metadata }) =>
    Object.entries(selector.matchLabels).every(([key, value]) => metadata.labels[key] === value),
  );
  expect(found.map(({ metadata }) => metadata.name)).toEqual(['cache-metrics']);
  expect(found[0].spec).toMatchObject({
    clusterIP: 'None',
    publishNotReadyAddresses: true,
    ports: [{ name: 'agent', port: 8379, targetPort: 'agent' }],
  });
  expect(endpoints).toMatchObject([{ port: 'agent' }]);
  expect(endpoints[0].interval).toBe(undefined);
});

test('no monitor is created by default', () => {
  const { objects } = synth();
  expect(objects.filter(({ kind }) => kind.endsWith('Monitor'))).toEqual([]);
});
