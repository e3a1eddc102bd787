import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Duration, Size } from 'cdk8s';
import { expect, test } from 'vitest';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { Auth, SentinelAuth } from '../../../src/constructs/auth/auth.js';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Spread } from '../../../src/constructs/kube/pod-options.js';
import { ExternalRedis } from '../../../src/constructs/mover/external-redis.js';
import { Network } from '../../../src/constructs/network/network.js';
import { Maxmemory } from '../../../src/constructs/server/memory-budget.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Tls } from '../../../src/constructs/tls/tls.js';
import type { RedisSentinelProps, TopologyFileProps } from '../../../src/constructs/topology/props.js';
import { Sentinels } from '../../../src/constructs/topology/sentinels.js';
import { Drill } from '../../../src/constructs/verification/verification-options.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { loadTopologies, parseTopology } from '../../../src/topology-file/load.js';

const CHARTS = join(import.meta.dirname, '../../../charts');

test('the name defaults to the file name', () => {
  expect(parseTopology('charts/my-cache.yaml', 'memory: 1Gi').name).toBe('my-cache');
  expect(parseTopology('charts/my-cache.yaml', 'name: other').name).toBe('other');
});

test('every prop can be set in a topology file', () => {
  const text = `
name: everything
namespace: caches
masterName: main
engine: { redis: "8.2.2" }
registry: mirror.example.com/hub
images: { redis: "ghcr.io/x/redis:8", node: "ghcr.io/x/node:26", exporter: "ghcr.io/x/exporter:1", haproxy: "ghcr.io/x/haproxy:3", rclone: "ghcr.io/x/rclone:1" }
servers: 5
sentinels: { separate: { count: 3, size: 200Mi, storageClass: fast } }
quorum: 2
stopped: false
memory: 2Gi
dataSize: 100Mi
profile: async
auth: { secret: { name: a, key: b }, sentinels: { secret: { name: c } } }
allowHashFieldTtls: true
allowUnsafeCommands: [vadd]
internalSecret: shop-internal
allowInsecureAuth: true
persistence:
  size: 16Gi
  storageClass: fast
  appendOnly: { fsync: always }
  snapshots: { save: ["900 1"] }
  claim: { labels: { a: b }, annotations: { c: d } }
  retention: { whenDeleted: Delete, whenScaled: Retain }
writeSafety: { minReplicasToWrite: 2, maxLag: 2s }
failover:
  downAfter: 5s
  failoverTimeout: 1m
  tiltPeriod: 15000ms
  parallelSyncs: 2
  pollPeriods: { info: 1s, ask: 500ms, ping: 500ms }
spread: { nodes: preferred, zones: required }
maxmemoryPolicy: volatile-lru
ioThreads: 2
maxmemory: 70%
replicationBacklog: 100Mi
redisConfig: { hz: 20, activedefrag: true, notify-keyspace-events: Ex, rename-command: ['FLUSHALL ""'] }
modules: [redisjson, redisearch]
migrateFrom:
  sentinels: { hosts: [old.shop], masterName: main, password: false }
  password: { name: old, key: redis-password }
  user: admin
  tls: { name: old-tls, keys: { certificate: tls.crt, key: tls.key } }
backup: { schedule: "0 3 * * *", to: "s3:bucket", keep: 7, prune: true, continuous: true, restoreTest: never, config: store, claim: backups }
pod:
  tolerations: [{ key: dedicated, operator: Equal, value: redis, effect: NoExecute, tolerationSeconds: 60 }]
  nodeSelector: { disk: ssd }
  affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: Exists }] }] } } }
  priorityClassName: high
  runtimeClassName: gvisor
  imagePullSecrets: [pull]
  labels: { tier: data }
  annotations: { sidecar.istio.io/inject: "false" }
  securityContext: { runAsUser: 1000, runAsGroup: 1001, fsGroup: 1002 }
  terminationGracePeriod: 90s
  serviceAccountName: ours
verification: { ttl: 1h }
resources:
  redis: { cpu: 2, requests: { memory: 1Gi }, limits: { cpu: 4 } }
  sentinel: { cpu: 100m, memory: 64Mi }
  agent: { cpu: 0.5, memory: 128Mi }
  exporter: { memory: 48Mi }
  proxy: { memory: 256Mi }
  jobs: { limits: { cpu: 100m, memory: 128M } }
network: { clients: { namespaces: [shop] }, from: [{ podSelector: {} }], metrics: { namespaces: [monitoring], from: [{ podSelector: {} }] }, dns: cluster }
metrics: { exporter: { sentinels: false }, monitor: { kind: ServiceMonitor, interval: 15s, labels: { release: prometheus } }, rules: { labels: { release: prometheus }, runbooks: https://wiki.example/runbooks }, dashboard: { labels: { grafana_dashboard: yes-please }, annotations: { grafana_folder: Redis } } }
access:
  master: { type: LoadBalancer, annotations: { a: b }, loadBalancerClass: tailscale, loadBalancerSourceRanges: [10.0.0.0/8], nodePort: 30001, replicas: 3 }
  read: true
  sentinel: { annotations: { c: d } }
allowPlainText: true
tls: { secret: { name: d, keys: { ca: e } }, clients: optional, transition: prefer }
clusterDomain: k8s.example.com
defaultCpuLimit: 2
labels: { team: shop }
annotations: { contact: shop@example.com }
`;
  // `Required` makes this fail to compile if a new prop is missing. The omitted props conflict with `migrateFrom`.
  const expected: Required<Omit<TopologyFileProps, 'migrateTo' | 'restore' | 'standbyOf' | 'maxReadStaleness'>> = {
    name: 'everything',
    namespace: 'caches',
    masterName: 'main',
    engine: Engine.redis('8.2.2'),
    registry: 'mirror.example.com/hub',
    defaultCpuLimit: '2',
    images: {
      redis: 'ghcr.io/x/redis:8',
      node: 'ghcr.io/x/node:26',
      exporter: 'ghcr.io/x/exporter:1',
      haproxy: 'ghcr.io/x/haproxy:3',
      rclone: 'ghcr.io/x/rclone:1',
    },
    servers: 5,
    sentinels: Sentinels.separate({ count: 3, size: Size.mebibytes(200), storageClass: 'fast' }),
    quorum: 2,
    stopped: false,
    memory: Size.gibibytes(2),
    dataSize: Size.mebibytes(100),
    profile: Profile.ASYNC,
    auth: Auth.fromSecret('a', { key: 'b', sentinels: SentinelAuth.fromSecret('c') }),
    allowPlainText: true,
    tls: Tls.fromSecret('d', { clients: 'optional', transition: 'prefer', keys: { ca: 'e' } }),
    allowHashFieldTtls: true,
    allowUnsafeCommands: ['vadd'],
    internalSecret: 'shop-internal',
    allowInsecureAuth: true,
    persistence: Persistence.of({
      appendOnly: { fsync: 'always' },
      snapshots: { save: ['900 1'] },
      size: Size.gibibytes(16),
      storageClass: 'fast',
      claim: { labels: { a: 'b' }, annotations: { c: 'd' } },
      retention: { whenDeleted: 'Delete', whenScaled: 'Retain' },
    }),
    writeSafety: { minReplicasToWrite: 2, maxLag: Duration.seconds(2) },
    failover: {
      downAfter: Duration.seconds(5),
      failoverTimeout: Duration.minutes(1),
      tiltPeriod: Duration.millis(15000),
      parallelSyncs: 2,
      pollPeriods: { info: Duration.seconds(1), ask: Duration.millis(500), ping: Duration.millis(500) },
    },
    spread: { nodes: Spread.PREFERRED, zones: Spread.REQUIRED },
    maxmemoryPolicy: 'volatile-lru',
    ioThreads: 2,
    resources: {
      redis: { cpu: '2', requests: { memory: Size.gibibytes(1) }, limits: { cpu: '4' } },
      sentinel: { cpu: '100m', memory: Size.mebibytes(64) },
      agent: { cpu: '0.5', memory: Size.mebibytes(128) },
      exporter: { memory: Size.mebibytes(48) },
      proxy: { memory: Size.mebibytes(256) },
      jobs: { limits: { cpu: '100m', memory: Size.kibibytes(125000) } },
    },
    metrics: {
      exporter: { sentinels: false },
      monitor: { kind: 'ServiceMonitor', interval: Duration.seconds(15), labels: { release: 'prometheus' } },
      rules: { labels: { release: 'prometheus' }, runbooks: 'https://wiki.example/runbooks' },
      dashboard: { labels: { grafana_dashboard: 'yes-please' }, annotations: { grafana_folder: 'Redis' } },
    },
    maxmemory: Maxmemory.percent(70),
    replicationBacklog: Size.mebibytes(100),
    redisConfig: {
      hz: 20,
      activedefrag: true,
      'notify-keyspace-events': 'Ex',
      'rename-command': ['FLUSHALL ""'],
    },
    modules: ['redisjson', 'redisearch'],
    backup: {
      schedule: '0 3 * * *',
      to: 's3:bucket',
      keep: 7,
      prune: true,
      continuous: true,
      restoreTest: 'never',
      config: 'store',
      claim: 'backups',
    },
    migrateFrom: ExternalRedis.sentinels(['old.shop'], {
      masterName: 'main',
      sentinelPassword: false,
      password: { secret: 'old', key: 'redis-password' },
      user: 'admin',
      tls: { secret: 'old-tls', keys: { certificate: 'tls.crt', key: 'tls.key' } },
    }),
    pod: {
      tolerations: [
        { key: 'dedicated', operator: 'Equal', value: 'redis', effect: 'NoExecute', tolerationSeconds: 60 },
      ],
      nodeSelector: { disk: 'ssd' },
      affinity: {
        nodeAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: {
            nodeSelectorTerms: [{ matchExpressions: [{ key: 'disk', operator: 'Exists' }] }],
          },
        },
      },
      priorityClassName: 'high',
      runtimeClassName: 'gvisor',
      imagePullSecrets: ['pull'],
      labels: { tier: 'data' },
      annotations: { 'sidecar.istio.io/inject': 'false' },
      securityContext: { runAsUser: 1000, runAsGroup: 1001, fsGroup: 1002 },
      terminationGracePeriod: Duration.seconds(90),
      serviceAccountName: 'ours',
    },
    verification: { ttl: Duration.hours(1) },
    network: Network.clients({
      namespaces: ['shop'],
      from: [{ podSelector: {} }],
      metrics: { namespaces: ['monitoring'], from: [{ podSelector: {} }] },
      dns: 'cluster',
    }),
    access: {
      master: {
        type: 'LoadBalancer',
        annotations: { a: 'b' },
        loadBalancerClass: 'tailscale',
        loadBalancerSourceRanges: ['10.0.0.0/8'],
        nodePort: 30001,
        replicas: 3,
      },
      read: true,
      sentinel: { annotations: { c: 'd' } },
    },
    clusterDomain: 'k8s.example.com',
    labels: { team: 'shop' },
    annotations: { contact: 'shop@example.com' },
  };
  expect(parseTopology('x.yaml', text).props).toEqual(expected);
});

test.each<[string, Partial<RedisSentinelProps>]>([
  ['engine: redis', { engine: Engine.redis() }],
  ['engine: valkey', { engine: Engine.valkey() }],
  ['engine: { valkey: "8.1.1" }', { engine: Engine.valkey('8.1.1') }],
  ['sentinels: with-servers', { sentinels: Sentinels.withServers() }],
  ['maxReadStaleness: 100ms', { maxReadStaleness: Duration.millis(100) }],
  ['profile: durable', { profile: Profile.DURABLE }],
  ['profile: cache', { profile: Profile.CACHE }],
  ['auth: { secret: {} }', { auth: Auth.fromSecret() }],
  ['auth: { generated: {} }', { auth: Auth.generated({}) }],
  ['auth: { generated: { length: 64 } }', { auth: Auth.generated({ length: 64 }) }],
  ['{ allowInsecureAuth: true, auth: { literal: abc } }', { auth: Auth.literal('abc') }],
  [
    'auth: { externalSecret: { store: { name: vault, kind: ClusterSecretStore }, remoteKey: redis, property: p, refreshInterval: 1h } }',
    {
      auth: Auth.externalSecret({
        store: { name: 'vault', kind: 'ClusterSecretStore' },
        remoteKey: 'redis',
        property: 'p',
        refreshInterval: Duration.hours(1),
      }),
    },
  ],
  ['profile: async\npersistence: none', { persistence: Persistence.none() }],
  ['network: open', { network: Network.open() }],
  ['network: none', { network: Network.none() }],
  ['spread: required', { spread: Spread.REQUIRED }],
  ['allowInsecureAuth: false', { allowInsecureAuth: false }],
])('%s', (text, expected) => {
  expect(parseTopology('x.yaml', text).props).toMatchObject(expected);
});

test.each([
  ['memory: 1Gi', undefined],
  ['verification: false', false],
  ['verification: true', true],
  ['verification: { ttl: 1h }', { ttl: Duration.hours(1) }],
  ['verification: { drill: switchover }', { drill: Drill.switchover() }],
  ['verification: { drill: observe }', { drill: Drill.observe() }],
  [
    'verification: { drill: { switchover: { limit: 90s, writers: 2 } } }',
    { drill: Drill.switchover({ limit: Duration.seconds(90), writers: 2 }) },
  ],
  ['verification: { drill: { observe: { limit: 10m } } }', { drill: Drill.observe({ limit: Duration.minutes(10) }) }],
])('%s sets the verification to %j', (text, expected) => {
  expect(parseTopology('x.yaml', text).props.verification).toEqual(expected);
});

test('a bracket may be closed in the column of its key', () => {
  expect(parseTopology('x.yaml', 'auth: {\n  secret: { name: a }\n}\nservers: 5\n').props.servers).toBe(5);
});

test('anchors and aliases are supported', () => {
  const text = 'resources:\n  sentinel: &small { cpu: 10m }\n  agent: *small\n';
  expect(parseTopology('x.yaml', text).props.resources).toEqual({ sentinel: { cpu: '10m' }, agent: { cpu: '10m' } });
});

test('the topologies of this repository are valid', () => {
  const files = readdirSync(CHARTS).filter((file) => file.endsWith('.yaml'));
  expect(loadTopologies(files.map((file) => join(CHARTS, file))).map(({ name }) => name)).toEqual(
    files.map((file) => file.replace('.yaml', '')),
  );
});

test('a file that is passed twice is loaded once', () => {
  const file = join(CHARTS, 'cache.yaml');
  expect(loadTopologies([file, join(CHARTS, '../charts/cache.yaml')])).toHaveLength(1);
});

test.each([
  ['durable', 'redis:7'],
  ['durable', 'redis:7.4-alpine'],
  ['durable', 'registry.example.com/our-redis:1.2'],
  ['async', 'redis:7.2.11'],
])('the %s profile accepts the image %s', (profile, image) => {
  const { objects } = topologyManifest(
    parseTopology('cache.yaml', `profile: ${profile}\nimages: { redis: "${image}" }`),
  );
  expect(JSON.stringify(objects)).toContain(`${image}"`);
});
