import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { SOURCE_FORMAT_IDS } from '../../../../src/cli/commands/source-formats.js';
import { convert } from '../../../../src/cli/convert/convert.js';
import { SOURCE_FORMATS } from '../../../../src/cli/convert/source.js';
import { topologyManifest } from '../../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../../src/topology-file/load.js';

const folder = join(import.meta.dirname, 'inputs');
const INPUTS = readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), 'utf8')] as const);

/** The plain-text password in the input files. */
const PASSWORD = 'hunter2-in-plain-text';

describe.each(INPUTS)('%s', (file, text) => {
  const conversion = convert(text, 'cache');

  test('converts to the topology in the snapshot', async () => {
    await expect(conversion.text).toMatchFileSnapshot(`topologies/${file}`);
  });

  test('converts to a topology that synthesizes', () => {
    const { objects } = topologyManifest(parseTopology('cache.yaml', conversion.text));
    expect(objects.length).toBeGreaterThan(5);
  });

  test('suggests a valid migrateFrom setting', () => {
    const migrateFrom = conversion.migrateFrom.replaceAll('RELEASE', 'shop');
    const { objects } = topologyManifest(parseTopology('cache.yaml', `${conversion.text}\n${migrateFrom}\n`));
    expect(objects.map(({ metadata }) => metadata.name)).toContain('cache-mover');
  });

  test('has every key reported as converted or not converted', () => {
    const keys = parseAllDocuments(text).flatMap((document) => keysOf(document.toJS()));
    const { taken, notTaken } = conversion;
    const mentioned = [...Object.keys(taken), ...notTaken.flatMap((each) => each.keys)];
    const isMentioned = (key: string) => mentioned.some((each) => each === key || key.startsWith(`${each}.`));
    expect(keys.length).toBeGreaterThan(2);
    expect(keys.filter((key) => !isMentioned(key))).toEqual([]);
  });

  test('does not leak its password into the output', () => {
    expect(JSON.stringify(conversion)).not.toContain(PASSWORD);
  });
});

test('a block that the chart ignores is reported as not converted', () => {
  const text = 'architecture: replication\nmaster: { resources: { limits: { memory: 1Gi } } }\n';
  const { topology, notTaken } = convert(`${text}replica: { resources: { limits: { memory: 128Mi } } }\n`, 'cache');
  // The larger limit is used. It is omitted because it equals the default.
  expect(topology.memory).toBeUndefined();
  expect(notTaken.flatMap(({ keys }) => keys)).toContain('replica.resources.limits.memory');
  const above = convert(`${text}resources: { limits: { memory: 4Gi } }\n`, 'cache');
  expect(above.notTaken.find(({ keys }) => keys.includes('resources'))?.reason).toContain('ignores this key');
});

test('a misspelt key is reported with a suggestion', () => {
  const { notTaken } = convert('architecture: replication\nsentinal: { enabled: true }\n', 'cache');
  expect(notTaken.find(({ keys }) => keys.includes('sentinal'))?.reason).toContain("did you mean 'sentinel'?");
});

test.each([
  ['sentinel.quorum', '3', 'quorum'],
  ['sentinel.downAfterMilliseconds', '7000', 'failover'],
  ['replica.replicaCount', '7', 'servers'],
  ['replica.resources.limits.memory', '3Gi', 'memory'],
  ['replica.persistence.size', '70Gi', 'persistence'],
  ['replica.persistence.storageClass', 'gp3', 'persistence'],
  ['sentinel.masterSet', 'shop', 'masterName'],
  ['auth.existingSecret', 'shop', 'auth'],
])('%s: %s is carried over to the topology', (key, value, place) => {
  const inner = key.split('.').reduceRight((held, part) => `{ ${part}: ${held} }`, value);
  const others = key.startsWith('sentinel') ? '' : 'sentinel: { enabled: true }\n';
  const { topology } = convert(`architecture: replication\n${others}<<: ${inner}\n`, 'cache');
  expect(JSON.stringify(topology[place])).toContain(value === '7000' ? '7s' : value);
});

test('arbitrary numeric values convert to a valid topology', () => {
  const size = fc
    .tuple(fc.integer({ min: 1, max: 5000 }), fc.constantFrom('Mi', 'Gi', 'M', 'G', ''))
    .map((parts) => parts.join(''));
  const values = fc.record({
    replicas: fc.integer({ min: 0, max: 200 }),
    quorum: fc.integer({ min: 0, max: 9 }),
    memory: size,
    request: size,
    volume: size,
    maxmemory: fc.tuple(fc.nat(5000), fc.constantFrom('', 'kb', 'mb', 'gb')).map((parts) => parts.join('')),
    save: fc.constantFrom('""', '900 1', 'nonsense'),
    wait: fc.nat(500_000),
    cpu: fc.constantFrom('1', '100m', '0', '2.5', '{{ .Values.cpu }}'),
  });
  fc.assert(
    fc.property(values, ({ replicas, quorum, memory, request, volume, maxmemory, save, wait, cpu }) => {
      const { text } = convert(
        `replicas: ${replicas}
redis:
  config: { maxmemory: "${maxmemory}", save: '${save}', min-replicas-to-write: ${quorum} }
  resources: { limits: { memory: ${memory}, cpu: "${cpu}" }, requests: { memory: ${request}, cpu: "${cpu}" } }
sentinel: { quorum: ${quorum}, config: { down-after-milliseconds: ${wait}, failover-timeout: ${wait} } }
persistentVolume: { size: ${volume} }
`,
        'cache',
      );
      parseTopology('cache.yaml', text);
    }),
    { numRuns: 40 },
  );
});

test.each([
  [
    'postgresql: { enabled: true }',
    'Cannot detect which chart these values are for. Use --from with one of: bitnami-redis',
  ],
  // These values are for another Bitnami chart.
  ['architecture: replication\nauth: { database: shop }\nprimary: {}', 'Cannot detect which chart'],
  ['kind: RedisCluster\napiVersion: redis.redis.opstreelabs.in/v1beta2', 'A Redis Cluster cannot be converted'],
  ['a: 1\nb: [', 'The file is not valid YAML at line 2'],
  [
    ['a', 'b']
      .map((name) => `kind: RedisFailover\napiVersion: databases.spotahome.com/v1\nmetadata: { name: ${name} }`)
      .join('\n---\n'),
    'The file contains several RedisFailover objects (a, b)',
  ],
])('%j is rejected', (text, message) => {
  expect(() => convert(text, 'cache')).toThrow(message);
});

const GROUNDHOG = `image: { registry: docker.io, repository: valkey/valkey }
metrics: { enabled: true }
haMode: { enabled: true }
resources: { limits: { memory: 4Gi } }`;

test.each([
  [GROUNDHOG, 'haMode'],
  ['valkeyConfig: maxmemory 1gb\nhaMode: { enabled: true }', 'haMode'],
  ['architecture: replication\nsentinel: { enabled: true }\nreplicaCount: 5', 'replicaCount'],
  ['architecture: replication\nimage: { repository: redis }', 'image.repository'],
  ['valkey: { metrics: { enabled: true }, haMode: { enabled: true } }', 'haMode'],
  ['kind: HelmRelease\nspec: { chart: { spec: { chart: redis } }, values: { haMode: { enabled: true } } }', 'haMode'],
])("another publisher's values %j are not taken for a known chart's", (text, key) => {
  expect(() => convert(text, 'cache')).toThrow(`unknown chart, because they set ${key}.`);
});

test('--from converts values that seem to be for an unknown chart', () => {
  expect(convert(GROUNDHOG, 'cache', 'valkey').topology.memory).toBe('4Gi');
});

test("values with Valkey's own image are not taken for Bitnami's", () => {
  expect(() => convert(GROUNDHOG.replace(/^haMode.*/m, ''), 'cache')).toThrow(
    'may be the values of the official Valkey chart',
  );
});

describe('a guess never drops a password or a volume', () => {
  const VALKEY = `redis:
  auth: { username: default, enabled: true, usersExistingSecret: users }
  dataStorage: { enabled: true, requestedSize: 30Gi }
`;
  const KEPT = { engine: 'valkey', persistence: { size: '30Gi' }, auth: { secret: { name: 'users' } } };

  test.each(['', 'replicas: 2', 'replicas: 2\nmetrics: { enabled: true }\ningress: { enabled: true }'])(
    "beside the parent chart's keys %j",
    (parent) => expect(convert(VALKEY + parent, 'cache').topology).toMatchObject(KEPT),
  );

  test.each([
    'haproxy: { enabled: true }',
    'persistentVolume: { size: 1Gi }\nexporter: { enabled: true }\nreplicas: 2\nhardAntiAffinity: true',
    'cache: { redis: { architecture: replication } }',
  ])('if %j could be the section too, convert asks', (other) => {
    expect(() => convert(VALKEY + other, 'cache')).toThrow(/Use --section with one of: .*redis/);
    expect(convert(VALKEY + other, 'cache', undefined, 'redis').topology).toMatchObject(KEPT);
  });

  test("if the parent chart's defaults may turn them on", () => {
    expect(convert(VALKEY.replaceAll('enabled: true, ', ''), 'cache').topology).toMatchObject(KEPT);
    const { auth, persistence } = convert('redis: { valkeyLogLevel: debug }', 'cache').topology;
    expect([auth, persistence]).toEqual([{ secret: {} }, undefined]);
    const off = convert(VALKEY.replaceAll('true', 'false'), 'cache').topology;
    expect(off).toMatchObject({ auth: 'none', persistence: 'none' });
  });

  test.each(['replicas: 3', 'extraConfig: hz 20', 'redis: { replicas: 3 }'])(
    'if %j fits several charts, convert asks',
    (text) => {
      expect(() => convert(text, 'cache')).toThrow('--from');
    },
  );

  test.each([
    'hardAntiAffinity: true\nauth: "{{ .Values.global.auth }}"',
    'hardAntiAffinity: true\nredis: { config: { requirepass: x } }',
    'exporter: { enabled: true }\nredis: { auth: { username: shop } }',
    'kind: HelmRelease\nspec: { valuesFrom: [{ kind: Secret, name: a }], values: { hardAntiAffinity: true } }',
    'kind: RedisFailover\napiVersion: databases.spotahome.com/v1\nspec: { auth: { secretPath: "$(SECRET)" } }',
  ])('if %j may set a password', (text) => {
    expect(convert(text, 'cache').topology.auth).toMatchObject({ secret: {} });
  });

  test.each([
    'master: { count: 1 }\nauth: { enabled: false }\ncommonConfiguration: requirepass x',
    'master: { extraFlags: [--requirepass x] }\nauth: { enabled: false }',
    'replica: { enabled: true }\nextraFlags: [--aclfile, /etc/users.acl]',
    'kind: RedisReplication\napiVersion: redis.redis.opstreelabs.in/v1beta2\nspec: { env: [{ name: REDIS_PASSWORD }] }',
    'kind: Application\nspec: { source: { helm: { valuesObject: { hardAntiAffinity: true }, fileParameters: [{ name: auth }] } } }',
  ])("if %j sets one past the chart's own keys", (text) => {
    expect(convert(text, 'cache').topology.auth).toMatchObject({ secret: {} });
  });

  test('if an Application has values for several charts, convert asks', () => {
    const sources = [{ hardAntiAffinity: true }, { master: {} }].map((valuesObject) => ({ helm: { valuesObject } }));
    expect(() => convert(JSON.stringify({ kind: 'Application', spec: { sources } }), 'cache')).toThrow(
      'several charts',
    );
  });

  test.each([
    ['replica', 'architecture: replication', true],
    ['master', 'architecture: replication', true],
    ['master', 'sentinel: { enabled: true }', true],
    ['replica', 'architecture: standalone', true],
    ['master replica', 'architecture: replication', false],
    ['replica', 'sentinel: { enabled: true }', false],
    ['master', 'architecture: standalone', false],
  ])("if Bitnami's %s has no volume with %j, but other servers have", (roles, layout, hasVolumes) => {
    const sections = roles.split(' ').map((role) => `${role}: { persistence: { enabled: false } }`);
    const { persistence } = convert([layout, ...sections].join('\n'), 'cache', 'bitnami-redis').topology;
    expect(persistence).toBe(hasVolumes ? undefined : 'none');
  });

  test.each(['dataStorage: { enabled: "{{ .Values.disks }}" }', 'valkeyLogLevel: debug\nstorage: { size: 9Gi }'])(
    'if %j may set a volume',
    (text) => expect(convert(text, 'cache').topology.persistence).not.toBe('none'),
  );

  test.each(['enabled: "{{ .Values.tls }}"', 'enabled: true, existingSecret: Not_A_Name'])('nor TLS with %j', (tls) => {
    expect(convert(`master: {}\ntls: { ${tls} }`, 'cache').topology.tls).toMatchObject({ secret: {} });
  });
});

test('ORIGIN_IDS lists every supported source', () => {
  expect(SOURCE_FORMATS.map(({ id }) => id)).toEqual(SOURCE_FORMAT_IDS);
});

/** Returns the keys of a document that the conversion report must mention. */
function keysOf(document: Readonly<Record<string, unknown>>): string[] {
  const { kind, metadata, spec } = document as {
    kind?: string;
    metadata?: { name: string };
    spec?: { values?: object };
  };
  if (kind === undefined) return leavesOf(document);
  if (kind === 'HelmRelease') return ['HelmRelease redis', ...leavesOf(spec?.values)];
  return /^Redis/.test(kind) ? leavesOf(document, [kind]) : [`${kind} ${metadata?.name}`];
}

function leavesOf(value: unknown, path: readonly string[] = []): string[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value === '' ? [] : [path.join('.')];
  return Object.entries(value).flatMap(([key, one]) => leavesOf(one, [...path, key]));
}

test.each([
  [
    'architecture: replication',
    'migrateFrom: { server: RELEASE-redis-headless, password: { name: RELEASE-redis, key: redis-password } }',
  ],
  [
    'sentinel: { enabled: true, masterSet: shop }',
    'migrateFrom: { sentinels: { hosts: [RELEASE-redis-headless], masterName: shop }, password: { name: RELEASE-redis, key: redis-password } }',
  ],
  [
    'architecture: replication\nauth: { enabled: false }\ntls: { enabled: true, existingSecret: certs, certCAFilename: ca.pem }',
    'migrateFrom: { server: RELEASE-redis-headless, tls: { name: certs, keys: { certificate: tls.crt, key: tls.key, ca: ca.pem } } }',
  ],
  [
    'architecture: replication\nauth: { existingSecret: ours, existingSecretPasswordKey: redis }',
    'migrateFrom: { server: RELEASE-redis-headless, password: { name: ours, key: redis } }',
  ],
  [
    'replica: { enabled: true }\nsentinel: { enabled: true, password: plain }',
    'migrateFrom: { sentinels: { hosts: [RELEASE-valkey-sentinel], user: sentinel, password: { name: RELEASE-valkey-auth, key: sentinel-password } } }',
  ],
  [
    'replica: { enabled: true }\nsentinel: { enabled: true, existingSecret: own }\nauth: { enabled: true, usersExistingSecret: users }',
    'migrateFrom: { sentinels: { hosts: [RELEASE-valkey-sentinel], user: sentinel, password: { name: own, key: sentinel } }, password: { name: users, key: default } }',
  ],
  [
    'hardAntiAffinity: true\nauth: true\nsentinel: { auth: true, existingSecret: own }',
    'migrateFrom: { sentinels: { hosts: [RELEASE-redis-ha], password: { name: own, key: sentinel-password } }, password: { name: RELEASE-redis-ha, key: auth } }',
  ],
  [
    'hardAntiAffinity: true\nauth: true\nsentinel: { auth: true, password: plain }',
    'migrateFrom: { sentinels: { hosts: [RELEASE-redis-ha], password: { name: RELEASE-redis-ha-sentinel, key: sentinel-password } }, password: { name: RELEASE-redis-ha, key: auth } }',
  ],
  [
    `kind: RedisSentinel
apiVersion: redis.redis.opstreelabs.in/v1beta2
metadata: { name: shop }
spec: { clusterSize: 3, kubernetesConfig: { redisSecret: { name: own, key: pass } } }`,
    'migrateFrom: { sentinels: { hosts: [shop-sentinel], masterName: myMaster, password: { name: own, key: pass } } }',
  ],
])('%j suggests %s', (text, migrateFrom) => {
  expect(convert(text, 'cache').migrateFrom).toBe(migrateFrom);
});

test.each([
  ['replica: { enabled: true }\nsentinel: { enabled: true }\npersistence: { enabled: true, size: 30Gi }', undefined],
  ['replica: { enabled: true, replicas: 5 }\npersistence: { enabled: true, size: 30Gi }', 5],
  ['replica: { enabled: true, replicas: 4, persistence: { size: 30Gi } }', 5],
])("the official Valkey chart's %j is recognized, and keeps its servers and its volume", (values, servers) => {
  const release = `kind: HelmRelease\nspec: { chart: { spec: { chart: valkey } }, values: { ${values.replaceAll('\n', ', ')} } }`;
  for (const { from, topology } of [convert(values, 'cache'), convert(release, 'cache')]) {
    expect(from).toContain('official Valkey chart');
    expect(topology).toMatchObject({ engine: 'valkey', persistence: { size: '30Gi' } });
    expect(topology.servers).toBe(servers);
  }
});

test.each([
  ['redis-ha', 'fullnameOverride: sessions', 'hosts: [sessions]'],
  ['redis-ha', 'nameOverride: kv', 'hosts: [RELEASE-kv]'],
  ['bitnami-redis', 'fullnameOverride: sessions\nnameOverride: kv', 'sessions-headless, password: { name: sessions,'],
])("migrateFrom has the chart's real host for %s with %j", (format, values, host) => {
  expect(convert(values, 'cache', format).migrateFrom).toContain(host);
});

test.each([
  ['image: { registry: m.example }', 'm.example'],
  ['image: { registry: m.example, repository: bitnami/redis }', 'm.example'],
  ['image: { registry: m.example }\nglobal: { imageRegistry: g.example }', 'g.example'],
  ['image: { registry: registry-1.docker.io }', undefined],
])('%j gives the registry %s', (values, registry) => {
  expect(convert(values, 'cache', 'bitnami-redis').topology.registry).toBe(registry);
});

test.each([
  ['replicas: 7\nreplicas: 5', "Line 2 of the file repeats the key 'replicas' of line 1"],
  ['replicas: 5\nredis: { masterGroupName: a }\nredis: {}', "Line 3 of the file repeats the key 'redis' of line 2"],
  ['kind: Application\nspec: { source: { helm: { values: "replicas: 7\\nreplicas: 5" } } }', 'helm.values repeats'],
])('the last of the repeated keys in %j is used, with a warning', (values, warning) => {
  const { topology, warnings } = convert(values, 'cache', 'redis-ha');
  expect([topology.servers, topology.masterName]).toEqual([5, undefined]);
  expect(warnings).toEqual([expect.stringContaining(warning)]);
});

test.each([
  ['redis-ha', 'image: { repository: m.example/library/redis }'],
  ['bitnami-redis', 'image: { registry: m.example, repository: library/redis }'],
])('a custom image without a tag gets a fixed version for %s', (format, values) => {
  const { engine, images } = convert(values, 'cache', format).topology;
  expect(engine).toEqual({ redis: expect.stringMatching(/^\d+\.\d+\.\d+$/), image: 'm.example/library/redis' });
  expect(images).toBeUndefined();
});

test.each([
  ['replica: { replicaCount: 3 }', 'durable', 'now waits for a disk'],
  ['replica: { replicaCount: 2 }', 'async', '`sentinels`'],
  ['replica: { persistence: { enabled: false } }', 'async', '`persistence`'],
  ['commonConfiguration: appendfsync everysec', 'async', '`persistence`'],
  ['commonConfiguration: maxmemory-policy allkeys-lru', 'async', '`maxmemoryPolicy`'],
  ['image: { repository: bitnami/redis, tag: 7.2.4 }', 'async', '`engine`'],
])('keeps %s, and explains the choice of %s', (values, profile, reason) => {
  const input = `architecture: replication\nsentinel: { enabled: true }\n${values}\n`;
  const { topology, text, notTaken } = convert(input, 'cache');
  expect(topology.profile).toBe(profile);
  expect(text.replaceAll('\n#', '')).toContain(reason);
  expect(JSON.stringify(notTaken)).not.toContain('not valid');
});
