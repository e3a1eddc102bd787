import { ApiObject, App, Chart, Duration, Size } from 'cdk8s';
import { Cpu, Secret } from 'cdk8s-plus-27';
import { describe, expect, test } from 'vitest';
import { Auth, ExternalRedis, Network, Persistence, Profile, RedisSentinel, Sentinels } from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';
import { EVERY_PROP } from './topologies.js';

test.each([
  ['cache-sentinel:26379', 'cache'],
  ['cache-sentinel-0.shop:26379', 'cache'],
  ['cache-2-master.shop.svc:6379', 'cache-2'],
  ['cache-0:6379', 'cache'],
  ['redis.example.com:6379', undefined],
])('the mover for the source %s has the client labels that it needs', (host, topology) => {
  const migrateFrom = host.includes('sentinel') ? ExternalRedis.sentinels([host]) : ExternalRedis.server(host);
  const { metadata } = synth({ migrateFrom, allowPlainText: true }).one('Deployment', 'cache-mover').spec.template;
  const clientOf = ['cache', ...(topology === undefined ? [] : [topology])].map(
    (name) => `cdk8s-redis-sentinel/client-${name}`,
  );
  expect(metadata.labels).toMatchObject(Object.fromEntries(clientOf.map((label) => [label, 'true'])));
});

describe('the names of objects', () => {
  const INTERNAL = ['ServiceAccount', 'Role', 'RoleBinding']
    .map((kind) => `${kind} cache-internal-auth`)
    .concat('ConfigMap cache-internal-auth-<hash>', 'Job cache-internal-auth-<hash>');

  // These names must not change. A renamed StatefulSet orphans its volumes, and a renamed Service gets a new address.
  test('are stable with Sentinels in the server pods', () => {
    expect(identities(synth())).toEqual([
      'ServiceAccount cache-servers',
      'ConfigMap cache-config-<hash>',
      'ConfigMap cache-agent-<hash>',
      'ConfigMap cache-gateway-<hash>',
      ...INTERNAL.map((identity) => identity.replace('-internal', '')),
      'ConfigMap cache-acl-users',
      ...INTERNAL,
      'Service cache-0',
      'Service cache-1',
      'Service cache-2',
      'Service cache-headless',
      'Service cache-sentinel',
      'ConfigMap cache-client',
      'StatefulSet cache',
      'PodDisruptionBudget cache-servers',
      'NetworkPolicy cache-servers',
      'NetworkPolicy cache-internal-auth',
    ]);
  });

  test('are stable with separate Sentinels and a generated password', () => {
    const props = { profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }), auth: Auth.generated() };
    expect(identities(synth(props))).toEqual([
      'ServiceAccount cache-servers',
      'ConfigMap cache-config-<hash>',
      'ConfigMap cache-agent-<hash>',
      'ServiceAccount cache-auth',
      'Role cache-auth',
      'RoleBinding cache-auth',
      'ConfigMap cache-auth-<hash>',
      'Job cache-auth-<hash>',
      'ConfigMap cache-acl-users',
      ...INTERNAL,
      'Service cache-0',
      'Service cache-1',
      'Service cache-2',
      'Service cache-headless',
      'Service cache-sentinel-0',
      'Service cache-sentinel-1',
      'Service cache-sentinel-2',
      'Service cache-sentinel-headless',
      'Service cache-sentinel',
      'ConfigMap cache-client',
      'StatefulSet cache',
      'PodDisruptionBudget cache-servers',
      'StatefulSet cache-sentinel',
      'PodDisruptionBudget cache-sentinel',
      'NetworkPolicy cache-servers',
      'NetworkPolicy cache-internal-auth',
    ]);
  });

  test('are stable with master and read Services', () => {
    const names = identities(synth({ access: { master: true, read: true } }));
    expect(names.filter((name) => !identities(synth()).includes(name))).toEqual([
      'Service cache-master',
      'Service cache-read',
      'ConfigMap cache-proxy-<hash>',
      'Deployment cache-proxy',
      'PodDisruptionBudget cache-proxy',
      'NetworkPolicy cache-proxy',
    ]);
  });

  test('are stable with alerts and a dashboard', () => {
    const names = identities(synth({ metrics: { rules: true, dashboard: true } }));
    expect(names.filter((name) => !identities(synth()).includes(name))).toEqual([
      'PrometheusRule cache-alerts',
      'ConfigMap cache-dashboard',
    ]);
  });

  test('are stable for volumes and containers', () => {
    const { spec } = synth().one('StatefulSet');
    const names = (list: PlainObject[]) => list.map(({ name }) => name);
    expect(spec.volumeClaimTemplates.map((claim: PlainObject) => claim.metadata.name)).toEqual(['data']);
    expect(names(spec.template.spec.volumes)).toEqual([
      'config',
      'internal-auth',
      'auth',
      'acl',
      'users',
      'kept',
      'run',
    ]);
    expect(names(spec.template.spec.initContainers)).toEqual(['agent', 'gateway', 'sentinel']);
    expect(names(spec.template.spec.containers)).toEqual(['redis']);
  });
});

describe('the labels', () => {
  const OURS = { 'app.kubernetes.io/name': 'redis-sentinel', 'app.kubernetes.io/instance': 'cache' };
  const of = (component: string) => ({ ...OURS, 'app.kubernetes.io/component': component });

  // These labels must not change. A StatefulSet's selector is immutable, and applications carry the client label.
  test('in selectors are stable', () => {
    const manifest = synth({ profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) });
    for (const [name, component] of Object.entries({ cache: 'server', 'cache-sentinel': 'sentinel' })) {
      const { selector, template } = manifest.one('StatefulSet', name).spec;
      expect(selector).toEqual({ matchLabels: of(component) });
      expect(template.metadata.labels).toEqual({
        ...of(component),
        'app.kubernetes.io/managed-by': 'cdk8s-redis-sentinel',
        'cdk8s-redis-sentinel/topology': 'cache',
      });
      const budget = component === 'server' ? 'cache-servers' : name;
      expect(manifest.one('PodDisruptionBudget', budget).spec.selector).toEqual({ matchLabels: of(component) });
    }
    expect(manifest.one('Service', 'cache-1').spec.selector).toEqual({
      ...of('server'),
      'statefulset.kubernetes.io/pod-name': 'cache-1',
    });
  });

  test('of clients are stable', () => {
    const chart = new Chart(new App(), 'chart');
    expect(new RedisSentinel(chart, 'cache', { name: 'cache' }).clientLabels).toEqual({
      'cdk8s-redis-sentinel/client-cache': 'true',
    });
  });
});

describe('a topology in a manifest', () => {
  test('is deterministic', () => {
    expect(JSON.stringify(synth().objects)).toBe(JSON.stringify(synth().objects));
  });

  test('rolls its pods when the configuration changes, and only then', () => {
    const configOf = (props = {}) => synth(props).config.metadata.name;
    expect(configOf({ maxmemoryPolicy: 'allkeys-lfu' })).not.toBe(configOf());
    expect(configOf({ labels: { team: 'shop' } })).toBe(configOf());
  });

  test("defaults to the chart's namespace, and can share the chart with another topology", () => {
    const chart = new Chart(new App(), 'chart', { namespace: 'caches' });
    new RedisSentinel(chart, 'first', { name: 'first' });
    const second = new RedisSentinel(chart, 'second', { name: 'second' });
    for (const { metadata } of chart.toJson()) expect(metadata.namespace).toBe('caches');
    expect(second.sentinelAddresses[0]).toBe('second-0.caches.svc.cluster.local:26379');
  });

  test('is rejected with all its validation errors', () => {
    expect(() => synth({ servers: 2, memory: Size.mebibytes(100) })).toThrow(
      /The topology at chart\/cache is invalid:\n {2}- 'servers' must be an odd.*\n {2}- 'memory' must be/,
    );
  });
});

describe('the pods', () => {
  const { spec } = synth().one('StatefulSet');
  const pod = spec.template.spec;
  const selector = { matchLabels: spec.selector.matchLabels };

  test('start in parallel, because any of them may be the last master, and are updated one at a time', () => {
    expect(spec).toMatchObject({
      podManagementPolicy: 'Parallel',
      updateStrategy: { type: 'RollingUpdate' },
      minReadySeconds: 15,
    });
  });

  test('never share a node, and prefer different zones', () => {
    const matchExpressions = [{ key: 'cdk8s-redis-sentinel/spread', operator: 'DoesNotExist' }];
    const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { ...selector, matchExpressions } };
    expect(pod.affinity.podAntiAffinity).toEqual({ requiredDuringSchedulingIgnoredDuringExecution: [term] });
    expect(pod.topologySpreadConstraints).toEqual([
      {
        maxSkew: 1,
        topologyKey: 'topology.kubernetes.io/zone',
        whenUnsatisfiable: 'ScheduleAnyway',
        labelSelector: selector,
      },
    ]);
  });

  test('switch over before a server stops, and allow an agent one minute of failed liveness probes', () => {
    const [agent] = pod.initContainers;
    const [redis] = pod.containers;
    expect(redis.lifecycle.preStop.exec.command).toEqual(['/bin/sh', '/etc/redis-sentinel/config/switchover.sh']);
    expect(agent.livenessProbe.periodSeconds * agent.livenessProbe.failureThreshold).toBe(60);
  });

  test('run only files that the ConfigMaps contain', () => {
    const files = JSON.stringify(pod).matchAll(/"\/etc\/redis-sentinel\/config\/([\w.-]+)"/g);
    const names = new Set([...files].map(([, name]) => name ?? ''));
    expect([...names].sort()).toEqual(['agent.cjs', 'gateway.cjs', 'launch.sh', 'switchover.sh']);
    const held = synth()
      .all('ConfigMap')
      .flatMap(({ data }) => Object.keys(data));
    expect(held).toEqual(expect.arrayContaining([...names]));
  });

  test('use the same image for the agent and the Jobs', () => {
    const { one } = synth({ verification: true });
    expect(one('Job').spec.template.spec.containers[0].image).toBe(pod.initContainers[0].image);
  });
});

describe('persistence', () => {
  test('none uses a size-limited emptyDir instead of PVCs', () => {
    const { spec } = synth({ profile: Profile.ASYNC, persistence: Persistence.none(), memory: Size.gibibytes(2) }).one(
      'StatefulSet',
    );
    expect(spec.volumeClaimTemplates).toBeUndefined();
    expect(spec.template.spec.volumes.at(-1)).toEqual({ name: 'data', emptyDir: { sizeLimit: '2Gi' } });
  });

  test('none lets empty servers start without waiting for data', () => {
    expect(environment({ profile: Profile.ASYNC, persistence: Persistence.none() })).toMatchObject({
      WHEN_EMPTY: 'start',
      PERSISTENT: 'no',
    });
  });

  test.each([
    { memory: Size.mebibytes(512), storage: '8Gi' },
    { memory: Size.gibibytes(3), storage: '12Gi' },
    { memory: Size.gibibytes(16), storage: '64Gi' },
  ])('requests $storage for $memory.amount of memory, enough for an AOF rewrite', ({ memory, storage }) => {
    const [claim] = synth({ memory }).one('StatefulSet').spec.volumeClaimTemplates;
    expect(claim.spec.resources.requests.storage).toBe(storage);
  });
});

describe('profiles', () => {
  test.each([
    {
      profile: Profile.ASYNC,
      told: {
        DOWN_AFTER_MS: '3000',
        MIN_REPLICAS: '1',
        MAX_LAG: '3',
        WHEN_EMPTY: 'stay-down',
      },
    },
    {
      profile: Profile.DURABLE,
      told: {
        DOWN_AFTER_MS: '3000',
        MIN_REPLICAS: '1',
        MAX_LAG: '2',
        WHEN_EMPTY: 'stay-down',
      },
    },
    {
      profile: Profile.CACHE,
      told: { DOWN_AFTER_MS: '1000', MIN_REPLICAS: '0', MAX_LAG: '0', WHEN_EMPTY: 'start' },
    },
  ])('$profile.values.name: $told', ({ profile, told }) => {
    expect(environment({ profile })).toMatchObject(told);
  });

  test("set a TILT period within a replica's eligibility: 5 s, or 3 s if downAfter is 1 s", () => {
    expect(environment().SENTINEL_DEBUG).toBe(
      'TILT-PERIOD 5000 ELECTION-TIMEOUT 1000 INFO-PERIOD 1000 ASK-PERIOD 500 PING-PERIOD 500',
    );
    expect(environment({ profile: Profile.CACHE }).SENTINEL_DEBUG).toMatch(/^TILT-PERIOD 3000 /);
  });
});

describe('the password', () => {
  test('defaults to an existing Secret named after the topology', () => {
    const { cache, all } = synth();
    expect(cache.password).toEqual({ name: 'cache-auth', key: 'password' });
    expect(all('Secret')).toEqual([]);
  });

  test('is written to a Secret if it is a literal', () => {
    const props = { auth: Auth.literal('secret'), allowInsecureAuth: true };
    expect(synth(props).one('Secret', 'cache-auth').stringData).toEqual({ password: 'secret' });
  });

  test('can come from an ExternalSecret', () => {
    const auth = Auth.externalSecret({
      store: { name: 'vault', kind: 'ClusterSecretStore' },
      remoteKey: 'redis/cache',
      property: 'password',
    });
    const { apiVersion, spec } = synth({ auth }).one('ExternalSecret', 'cache-redis-sentinel-auth');
    expect(apiVersion).toBe('external-secrets.io/v1');
    expect(spec).toEqual({
      refreshInterval: '3600s',
      secretStoreRef: { name: 'vault', kind: 'ClusterSecretStore' },
      // The defaults are explicit, so that GitOps tools see no drift.
      target: { name: 'cache-redis-sentinel-auth', creationPolicy: 'Owner', deletionPolicy: 'Retain' },
      data: [
        {
          secretKey: 'password',
          remoteRef: {
            key: 'redis/cache',
            property: 'password',
            conversionStrategy: 'Default',
            decodingStrategy: 'None',
            metadataPolicy: 'None',
          },
        },
      ],
    });
  });

  test('can be generated by a Job whose name changes with its settings', () => {
    const name = (length?: number) => synth({ auth: Auth.generated({ length }) }).one('Job').metadata.name;
    expect(name(64)).not.toBe(name());
    expect(name(43)).toBe(name());
  });
});

describe('the NetworkPolicy', () => {
  test("admits the topology's pods and clients in the same namespace", () => {
    const { spec } = synth({ profile: Profile.ASYNC }).one('NetworkPolicy');
    expect(spec.ingress[0].from).toEqual([
      { podSelector: spec.podSelector },
      { podSelector: { matchLabels: { 'cdk8s-redis-sentinel/client-cache': 'true' } } },
    ]);
    expect(spec.policyTypes).toEqual(['Ingress', 'Egress']);
  });

  test("admits only the topology's pods to the agents, even if the network is open", () => {
    for (const network of [Network.clients(), Network.open()]) {
      const { spec } = synth({ profile: Profile.ASYNC, network }).one('NetworkPolicy');
      const rules = spec.ingress.filter(({ ports }: PlainObject) =>
        ports.some((port: PlainObject) => port.port === 8381),
      );
      const ports = [6380, 26380, 8381].map((port) => ({ protocol: 'TCP', port }));
      expect(rules).toEqual([{ from: [{ podSelector: spec.podSelector }], ports }]);
      const api = spec.ingress.filter(({ ports }: PlainObject) => ports.some(({ port }: PlainObject) => port === 8379));
      const verification = { podSelector: { matchExpressions: [{ values: ['verification'] }] } };
      expect(api).toMatchObject([{ from: [{ podSelector: spec.podSelector }, verification] }]);
    }
  });

  test("allows egress to the topology's pods and DNS", () => {
    const { spec } = synth({ profile: Profile.ASYNC }).one('NetworkPolicy');
    expect(spec.egress.map(({ ports }: PlainObject) => ports.map((port: PlainObject) => port.port))).toEqual([
      [6379, 6381, 26379, 6380, 26380, 8379, 8381],
      [53, 53, 5353, 5353],
    ]);
    expect(spec.egress[0].to).toEqual([{ podSelector: spec.podSelector }]);
  });

  test('admits the verification Job as a client', () => {
    const { one } = synth({ verification: true });
    expect(one('Job').spec.template.metadata.labels).toMatchObject(
      one('NetworkPolicy', 'cache-servers').spec.ingress[0].from[1].podSelector.matchLabels,
    );
  });

  test('admits all clients with Network.open(), and is omitted with Network.none()', () => {
    const { spec } = synth({ profile: Profile.ASYNC, network: Network.open() }).one('NetworkPolicy');
    expect(spec.ingress[0].from).toBeUndefined();
    expect(spec.egress).toHaveLength(2);
    expect(synth({ network: Network.none() }).all('NetworkPolicy')).toEqual([]);
  });
});

describe('the NetworkPolicies of Jobs', () => {
  test('allow the verification egress to servers, Sentinels, agents and DNS, and no ingress', () => {
    const { one } = synth({ profile: Profile.ASYNC, verification: true });
    const { spec } = one('NetworkPolicy', 'cache-verify');
    expect(one('Job').spec.template.metadata.labels).toMatchObject(spec.podSelector.matchLabels);
    expect(spec.policyTypes).toContain('Ingress');
    expect(spec).not.toHaveProperty('ingress');
    expect(spec.egress.map(({ ports }: PlainObject) => ports.map((port: PlainObject) => port.port))).toEqual([
      [6379, 6381, 26379],
      [8379],
      [53, 53, 5353, 5353],
    ]);
  });

  test('allow the Job that generates the Secret no ingress, and egress to an API server on any port', () => {
    const { spec } = synth({ auth: Auth.generated() }).one('NetworkPolicy', 'cache-internal-auth');
    expect(spec).toMatchObject({ policyTypes: ['Ingress', 'Egress'] });
    expect(spec).not.toHaveProperty('ingress');
    expect(spec.egress).toEqual([{}]);
  });
});

describe('escape hatches', () => {
  test('the child constructs are exposed, and podTemplate is called for each component', () => {
    const components: string[] = [];
    const { cache, one } = synth({
      profile: Profile.ASYNC,
      sentinels: Sentinels.separate({ count: 3 }),
      verification: true,
      podTemplate: (spec, component) => {
        components.push(component);
        return { ...spec, containers: [...spec.containers, { name: 'further', image: 'x' }] };
      },
    });
    expect(components).toEqual(['secret', 'secret', 'server', 'sentinel', 'verification']);
    for (const kind of ['StatefulSet', 'Job']) {
      const { containers } = one(kind, kind === 'Job' ? undefined : 'cache').spec.template.spec;
      expect(containers.at(-1).name).toBe('further');
    }
    const kinds = [cache.sentinelService, cache.serverSet, cache.sentinelSet, cache.networkPolicy].flatMap(
      (part) =>
        part?.node
          .findAll()
          .filter(ApiObject.isApiObject)
          .map(({ kind }) => kind) ?? [],
    );
    expect(new Set(kinds)).toEqual(new Set(['Service', 'StatefulSet', 'PodDisruptionBudget', 'NetworkPolicy']));
  });

  test('ApiObject.of() gives the main object of every part that has one', () => {
    const { cache } = synth(EVERY_PROP);
    const parts = cache.node.findAll().filter((construct) => !ApiObject.isApiObject(construct));
    const main = parts.flatMap((part) => {
      const objects = part.node.findAll().filter(ApiObject.isApiObject);
      const workloads = objects.filter(({ kind }) => ['StatefulSet', 'Deployment', 'Job', 'CronJob'].includes(kind));
      // The main object is the only object or the only workload. For the topology itself, it is the first workload.
      const [one] = objects.length === 1 ? objects : workloads.length === 1 || part === cache ? workloads : [];
      return one ? [{ part, one }] : [];
    });
    expect(main.length).toBe(13);
    for (const { part, one } of main) expect(ApiObject.of(part), part.node.path).toBe(one);
    expect(ApiObject.of(cache).name).toBe(cache.settings.name);
  });

  test('the verification Job gets the TTL of its prop', () => {
    expect(synth({ verification: { ttl: Duration.hours(1) } }).one('Job').spec.ttlSecondsAfterFinished).toBe(3600);
  });
});

test('accepts Secret and Cpu objects from cdk8s-plus', () => {
  const chart = new Chart(new App(), 'other');
  const { one } = synth({
    auth: Auth.fromSecret(Secret.fromSecretName(chart, 'Secret', 'ours')),
    resources: { redis: { cpu: Cpu.millis(500), limits: { cpu: Cpu.units(2) } } },
  });
  const { containers, volumes } = one('StatefulSet', 'cache').spec.template.spec;
  expect(containers[0].resources).toMatchObject({ requests: { cpu: '500m' }, limits: { cpu: '2' } });
  expect(JSON.stringify(volumes)).toContain('"secretName":"ours"');
});

describe('separate Sentinels', () => {
  const { one } = synth({ profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) });

  test('leave only the agent sidecar in server pods, and no Sentinel port in their Services', () => {
    const { initContainers } = one('StatefulSet', 'cache').spec.template.spec;
    expect(initContainers.map((container: PlainObject) => container.name)).toEqual(['agent']);
    expect(one('Service', 'cache-0').spec.ports.map((port: PlainObject) => port.name)).toEqual([
      'redis',
      'read',
      'role',
      'agent',
      'peer',
      'member-redis',
    ]);
  });

  test('set PARTS for each agent to the processes in its pod', () => {
    const parts = (set: string) =>
      one('StatefulSet', set).spec.template.spec.initContainers[0].env.find(({ name }: PlainObject) => name === 'PARTS')
        .value;
    expect([parts('cache'), parts('cache-sentinel')]).toEqual(['server', 'sentinel']);
    expect(environment().PARTS).toBe('server sentinel');
  });

  test('back the Sentinel Service, and keep their state on a small volume', () => {
    const { spec } = one('StatefulSet', 'cache-sentinel');
    expect(spec.template.metadata.labels).toMatchObject(one('Service', 'cache-sentinel').spec.selector);
    expect(spec.volumeClaimTemplates[0].spec.resources.requests.storage).toBe('100Mi');
  });
});

function identities({ objects }: ReturnType<typeof synth>): string[] {
  const all = objects.map(({ kind, metadata }) => `${kind} ${metadata.name.replace(/-[0-9a-f]{8}$/, '-<hash>')}`);
  // A large program takes several ConfigMaps, whose names differ only in the hash.
  return all.filter((name, index) => !(name.endsWith('<hash>') && name === all[index - 1]));
}

/** Returns the environment variables of the agent in a server pod. */
function environment(props = {}): Record<string, string> {
  const [agent] = synth(props).one('StatefulSet', 'cache').spec.template.spec.initContainers;
  return Object.fromEntries(agent.env.map(({ name, value }: PlainObject) => [name, value]));
}
