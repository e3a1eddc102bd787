import { Size } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { IMAGES } from '../../../src/contract/versions/images.js';
import { Network, Profile, type RedisSentinelProps, Sentinels, Spread } from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';

const BOTH: RedisSentinelProps = { profile: Profile.ASYNC, access: { master: true, read: true } };

const manifest = synth(BOTH);
const { spec } = manifest.one('Deployment');
const pod = spec.template.spec;
const [haproxy] = pod.containers;
const config = configOf(BOTH);

function configOf(props: RedisSentinelProps): string {
  return synth(props)
    .all('ConfigMap')
    .find(({ data }) => 'haproxy.cfg' in data).data['haproxy.cfg'];
}

/** Returns the trimmed lines of a section of haproxy.cfg. */
function section(name: string, from = config): string[] {
  const found = from.split('\n\n').find((text) => text.startsWith(`${name}\n`)) ?? '';
  return found
    .trim()
    .split('\n')
    .map((line) => line.trim());
}

/** Returns the value of a directive's first occurrence. */
const value = (word: string, from = config) => new RegExp(`^ *${word} (.*)$`, 'm').exec(from)?.[1];

describe('a topology without the access prop', () => {
  test('has no proxies and no NetworkPolicy rule for them', () => {
    const { all, cache } = synth();
    expect(all('Deployment')).toEqual([]);
    expect(cache.masterAddress ?? cache.readAddress ?? cache.proxies).toBeUndefined();
    expect(all('NetworkPolicy').map(({ metadata }) => metadata.name)).toEqual(['cache-servers', 'cache-internal-auth']);
    expect(JSON.stringify(all('NetworkPolicy'))).not.toContain('proxy');
  });

  test('is the same as one with master and read set to false', () => {
    expect(synth({ access: { master: false, read: false } }).objects).toEqual(synth().objects);
  });
});

describe('the Services', () => {
  test('have the expected names and route to the proxies', () => {
    const selector = { ...spec.selector.matchLabels };
    expect(manifest.one('Service', 'cache-master').spec).toEqual({
      selector,
      ports: [{ name: 'redis', port: 6379, targetPort: 'master', appProtocol: 'tcp' }],
    });
    expect(manifest.one('Service', 'cache-read').spec).toEqual({
      selector: { ...selector, 'cdk8s-redis-sentinel/topology': 'cache' },
      ports: [{ name: 'redis', port: 6379, targetPort: 'read', appProtocol: 'tcp' }],
    });
    expect(manifest.cache).toMatchObject({ masterAddress: 'cache-master:6379', readAddress: 'cache-read:6379' });
  });

  test('can be enabled separately', () => {
    const names = (props: RedisSentinelProps) =>
      synth(props)
        .all('Service')
        .map(({ metadata }) => metadata.name)
        .filter((name) => /master|read/.test(name));
    expect(names({ access: { master: true } })).toEqual(['cache-master']);
    expect(names({ access: { read: {} } })).toEqual(['cache-read']);
  });

  test('for the Sentinels accept annotations and need no proxy', () => {
    const { one, all } = synth({ profile: Profile.ASYNC, access: { sentinel: { annotations: { a: 'b' } } } });
    expect(one('Service', 'cache-sentinel')).toMatchObject({
      metadata: { annotations: { a: 'b' } },
      spec: { ports: [{ port: 26379, targetPort: 26379 }] },
    });
    expect(all('Deployment')).toEqual([]);
  });
});

describe('the proxies', () => {
  test('default to two replicas, roll with a surge pod, and are evicted one at a time', () => {
    expect(spec.replicas).toBe(2);
    expect(spec.strategy).toEqual({ type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } });
    expect(manifest.one('PodDisruptionBudget', 'cache-proxy').spec).toEqual({
      maxUnavailable: 1,
      unhealthyPodEvictionPolicy: 'AlwaysAllow',
      selector: spec.selector,
    });
  });

  test('take the replica count from either the master or the read option', () => {
    const replicas = (access: RedisSentinelProps['access']) => synth({ access }).one('Deployment').spec.replicas;
    expect(replicas({ master: { replicas: 3 }, read: true })).toBe(3);
    expect(replicas({ master: true, read: { replicas: 4 } })).toBe(4);
  });

  // Required anti-affinity would block the surge pod of a rolling update if every node already has a proxy.
  test.each([
    [Spread.REQUIRED, 'DoNotSchedule'],
    [Spread.PREFERRED, 'ScheduleAnyway'],
  ])('are spread across nodes, separately for each revision: %s', (spread, whenUnsatisfiable) => {
    const { affinity, topologySpreadConstraints } = synth({ ...BOTH, spread }).one('Deployment').spec.template.spec;
    expect(topologySpreadConstraints[0]).toEqual({
      maxSkew: 1,
      topologyKey: 'kubernetes.io/hostname',
      whenUnsatisfiable,
      labelSelector: spec.selector,
      matchLabelKeys: ['pod-template-hash'],
      nodeTaintsPolicy: 'Honor',
    });
    expect(affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution).toBeUndefined();
    expect(affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution).toHaveLength(1);
  });

  test('are rolled when their configuration changes', () => {
    const name = (props: RedisSentinelProps) =>
      synth(props).one('Deployment').spec.template.spec.volumes[0].configMap.name;
    expect(name({ ...BOTH, servers: 5 })).not.toBe(name(BOTH));
    expect(name({ ...BOTH, maxmemoryPolicy: 'allkeys-lfu' })).toBe(name(BOTH));
  });

  test('hold no password and run as the user of the image', () => {
    expect(pod.volumes).toEqual([
      { name: 'config', configMap: { name: expect.stringMatching(/^cache-proxy-\w{8}$/) } },
    ]);
    expect(pod.securityContext).toMatchObject({ runAsUser: 99, runAsGroup: 99 });
    expect(haproxy.image).toBe(IMAGES.haproxy);
    expect(
      synth({ ...BOTH, registry: 'mirror.example' }).one('Deployment').spec.template.spec.containers[0].image,
    ).toBe(IMAGES.haproxy.replace('docker.io', 'mirror.example'));
  });

  test('drain connections within the termination grace period', () => {
    const [, , stay, leave] = haproxy.lifecycle.preStop.exec.command.map(Number);
    const hardStop = Number.parseInt(value('hard-stop-after') ?? '', 10);
    expect(pod.terminationGracePeriodSeconds).toBe(60);
    expect(stay).toBeGreaterThanOrEqual(5);
    expect(stay + hardStop).toBeLessThan(stay + leave);
    expect(stay + leave).toBeLessThan(60);
    // Endpoints must have time to include a new proxy before an old one stops.
    expect(spec.minReadySeconds).toBeGreaterThanOrEqual(5);
  });

  test('finish starting once they find a server, and stay ready regardless of the servers', () => {
    expect(haproxy.startupProbe.httpGet.path).toBe('/startedz');
    for (const probe of [haproxy.readinessProbe, haproxy.livenessProbe]) expect(probe.httpGet.path).toBe('/livez');
    for (const { port } of [haproxy.startupProbe, haproxy.readinessProbe, haproxy.livenessProbe].map(
      (p) => p.httpGet,
    )) {
      expect(haproxy.ports).toContainEqual({ name: port, containerPort: 8404 });
    }
  });
});

test("each server's Service exposes every port that the proxies use", () => {
  const { data } = manifest.all('ConfigMap').find(({ data }) => 'haproxy.cfg' in data);
  const [, rolePort] = /ROLE_PORT = ([0-9]+)/.exec(data['follow.lua']) ?? [];
  const used = new Set([...config.matchAll(/^ *server .*:([0-9]+)/gm)].map(([, port]) => Number(port)));
  expect([...used, Number(rolePort)]).toEqual([6379, 6381, 8380]);
  for (const name of ['cache-0', 'cache-1', 'cache-2']) {
    const offered = manifest.one('Service', name).spec.ports.map(({ port }: { port: number }) => port);
    expect(offered).toEqual(expect.arrayContaining([6379, 8380]));
  }
});

describe('haproxy.cfg', () => {
  const servers = (backend: string, from = config) =>
    section(`backend ${backend}`, from).filter((line) => line.startsWith('server '));

  test('leaves the choice of servers to the Lua script', () => {
    expect(section('global')).toContain('lua-load follow.lua');
    for (const backend of ['master', 'read', 'reported']) {
      const port = backend === 'read' ? 6381 : 6379;
      expect(servers(backend)).toEqual(
        [0, 1, 2].map((i) => `server cache-${i} "\${SERVER_${i}}:${port}" init-addr none`),
      );
      expect(section(`backend ${backend}`).join()).toContain(
        'default-server disabled on-marked-down shutdown-sessions',
      );
    }
  });

  test("takes each server's Service name from an environment variable", () => {
    const { env } = haproxy;
    for (const name of new Set([...config.matchAll(/\$\{(\w+)\}/g)].map(([, name]) => name))) {
      expect(env.map((one: PlainObject) => one.name)).toContain(name);
    }
    expect(env).toContainEqual({ name: 'SERVER_2', value: 'cache-2.$(NAMESPACE).svc.cluster.local.' });
  });

  test('has a read backend only for the read Service', () => {
    expect(configOf({ access: { master: true } })).not.toMatch(/backend read/);
  });

  test('allows idle clients and detects dead connections with TCP keepalive', () => {
    for (const side of ['client', 'server']) expect(value(`timeout ${side}`)).toBe('24d');
    for (const side of ['cli', 'srv']) expect(value(`${side}tcpka-idle`)).toBe('60s');
  });

  test('keeps addresses if DNS fails', () => {
    const lines = section('resolvers cluster');
    for (const answer of ['nx', 'timeout', 'refused', 'other']) expect(lines).toContain(`hold ${answer} 24d`);
  });

  test('replaces an address as soon as DNS returns another', () => {
    expect(section('resolvers cluster').join()).not.toContain('hold obsolete');
  });

  test.each([
    ['128Mi', 2457],
    ['64Mi', 819],
  ])('derives maxconn from the memory limit: %s', (memory, clients) => {
    const from = configOf({
      access: { master: true },
      resources: { proxy: { memory: Size.mebibytes(Number.parseInt(memory, 10)) } },
    });
    expect(Number(value('maxconn', section('frontend to-master', from).join('\n')))).toBe(clients);
    // The global limit leaves room for probes when the frontend is full.
    expect(Number(value('maxconn', section('global', from).join('\n')))).toBeGreaterThan(clients);
  });

  test.each([
    [undefined, 2],
    ['500m', 1],
    ['3', 3],
    ['200', 64],
  ])('has as many threads as CPUs: %s', (cpu, threads) => {
    const limits = cpu === undefined ? {} : { cpu };
    expect(value('nbthread', configOf({ ...BOTH, resources: { proxy: { limits } } }))).toBe(String(threads));
  });
});

describe('the NetworkPolicies', () => {
  const policy = (name: string, props = BOTH) => synth(props).one('NetworkPolicy', name).spec;
  const proxies = {
    podSelector: {
      matchLabels: expect.anything(),
      matchExpressions: [{ key: 'app.kubernetes.io/component', operator: 'In', values: ['proxy'] }],
    },
  };
  const ports = (...numbers: number[]) => numbers.map((port) => ({ protocol: 'TCP', port }));

  test('allow the proxies to reach servers and agents, but not Sentinels', () => {
    const { ingress } = policy('cache-servers');
    const open = ingress.filter(({ from }: PlainObject) => JSON.stringify(from).includes('"proxy"'));
    expect(open.flatMap((rule: PlainObject) => rule.ports)).toEqual(ports(6379, 6381, 8380));
  });

  test("admit clients and metrics scrapers to the proxies, and restrict the proxies' egress", () => {
    const network = Network.clients({ namespaces: ['shop'], metrics: { namespaces: ['monitoring'] } });
    const { ingress, egress, podSelector } = policy('cache-proxy', { ...BOTH, network });
    const toServers = policy('cache-servers', { ...BOTH, network }).ingress[0].from;
    expect(podSelector).toEqual(proxies.podSelector);
    expect(ingress[0].ports).toEqual(ports(8402, 8403));
    // The members are admitted for the connection tests of `status`.
    expect(ingress[0].from).toEqual([toServers[0], ...toServers.slice(2)]);
    expect(ingress[1].ports).toEqual(ports(8404));
    expect(egress[0].ports).toEqual(ports(6379, 6381, 8380));
    expect(egress[0].to[0].podSelector.matchExpressions[0].values).toEqual(['server', 'sentinel']);
    expect(egress).toHaveLength(2);
  });

  test('allow all ingress to the proxies if the network is open', () => {
    expect(policy('cache-proxy', { ...BOTH, network: Network.open() }).ingress[0].from).toBeUndefined();
    expect(synth({ ...BOTH, network: Network.none() }).all('NetworkPolicy')).toEqual([]);
  });
});

test('separate Sentinels change nothing for the proxies', () => {
  const props = { ...BOTH, sentinels: Sentinels.separate({ count: 3 }) };
  expect(synth(props).one('Deployment').spec).toEqual(spec);
});
