import { SCRAPED_YAML } from './scraped.js';

const ASYNC = 'profile: async\n';
const RESTORE = (more: string) => `restore: { from: s3:a${more} }`;
const EXTERNAL = (keys = '') =>
  `allowPlainText: true\nnetwork: open\naccess: { external: { host: a.example, firstPort: 30020, ${keys} } }\n`;
const BACKUP = (more: string) => `backup: { schedule: "0 3 * * *", to: s3:a${more} }`;

/**
 * For each key, a topology that sets it. A pair gives the baseline first; otherwise the baseline is the default
 * topology.
 */
export const CHANGES: Readonly<Record<string, string | readonly [without: string, given: string]>> = {
  name: 'name: other',
  namespace: 'namespace: caches',
  masterName: 'masterName: main',
  clusterDomain: 'clusterDomain: cluster.example',
  labels: 'labels: { team: shop }',
  annotations: 'annotations: { contact: shop }',
  servers: 'servers: 5',
  'sentinels.separate.count': [
    `${ASYNC}sentinels: { separate: { count: 3 } }`,
    `${ASYNC}sentinels: { separate: { count: 5 } }`,
  ],
  'sentinels.separate.size': [
    `${ASYNC}sentinels: { separate: { count: 3 } }`,
    `${ASYNC}sentinels: { separate: { count: 3, size: 1Gi } }`,
  ],
  'sentinels.separate.storageClass': [
    `${ASYNC}sentinels: { separate: { count: 3 } }`,
    `${ASYNC}sentinels: { separate: { count: 3, storageClass: fast } }`,
  ],
  quorum: 'quorum: 3',
  'engine.redis': 'engine: { redis: "8.0.2" }',
  'engine.valkey': 'engine: { valkey: "9.1.2" }',
  'engine.image': ['engine: { redis: "8.2.2" }', 'engine: { redis: "8.2.2", image: x/y }'],
  'engine.digest': ['engine: { redis: "8.2.2" }', `engine: { redis: "8.2.2", digest: "sha256:${'a'.repeat(64)}" }`],
  registry: 'registry: mirror.example.com',
  'images.redis': 'images: { redis: x/y:1 }',
  'images.node': 'images: { node: x/y:1 }',
  'images.exporter': ['metrics: { exporter: true }', '{ metrics: { exporter: true }, images: { exporter: x/y:1 } }'],
  'images.haproxy': ['access: { master: true }', '{ access: { master: true }, images: { haproxy: x/y:1 } }'],
  'images.rclone': [BACKUP(''), `${BACKUP('')}\nimages: { rclone: x/y:1 }`],
  'images.shell': 'images: { shell: x/y:1 }',
  'images.programs': 'images: { programs: x/y:1 }',
  'images.nodeDirectory': 'images: { nodeDirectory: /opt/node }',
  defaultCpuLimit: 'defaultCpuLimit: 1',
  profile: 'profile: async',
  allowUnsafeCommands: 'allowUnsafeCommands: [vadd]',
  allowHashFieldTtls: 'allowHashFieldTtls: true',
  internalSecret: 'internalSecret: mine',
  allowInsecureAuth: ['auth: none', '{ allowInsecureAuth: true, auth: none, network: open }'],
  memory: 'memory: 2Gi',
  dataSize: 'dataSize: 2Gi',
  maxmemory: 'maxmemory: 50%',
  maxmemoryPolicy: 'maxmemoryPolicy: allkeys-lfu',
  replicationBacklog: 'replicationBacklog: 100Mi',
  ioThreads: ['resources: { redis: { cpu: 4 } }', 'resources: { redis: { cpu: 4 } }\nioThreads: 4'],
  redisConfig: 'redisConfig: { hz: 20 }',
  modules: 'modules: [redisbloom]',
  ...ofAnotherRedis('migrateFrom'),
  ...ofAnotherRedis('migrateTo'),
  ...ofStandby(),
  'backup.schedule': [BACKUP(''), 'backup: { schedule: "0 4 * * *", to: s3:a }'],
  'backup.to': [BACKUP(''), 'backup: { schedule: "0 3 * * *", to: s3:b }'],
  'backup.prune': [BACKUP(''), BACKUP(', prune: false')],
  'backup.keep': [BACKUP(''), BACKUP(', keep: 3')],
  'backup.restoreTest': [BACKUP(''), BACKUP(', restoreTest: never')],
  'backup.continuous': [BACKUP(''), BACKUP(', continuous: true')],
  'backup.config': [BACKUP(''), BACKUP(', config: other')],
  'backup.claim': [BACKUP(''), BACKUP(', claim: volume')],
  'backup.keepDaily': [BACKUP(''), BACKUP(', keepDaily: 7')],
  'backup.keepWeekly': [BACKUP(''), BACKUP(', keepWeekly: 4')],
  'backup.keepMonthly': [BACKUP(''), BACKUP(', keepMonthly: 12')],
  'backup.timeout': [BACKUP(''), BACKUP(', timeout: 2h')],
  'backup.passwordSecret': [BACKUP(''), BACKUP(', passwordSecret: mine')],
  'backup.serviceAccount.name': [BACKUP(''), BACKUP(', serviceAccount: { name: mine }')],
  'restore.serviceAccount.name': [RESTORE(''), RESTORE(', serviceAccount: { name: mine }')],
  'backup.serviceAccount.annotations': [BACKUP(''), BACKUP(', serviceAccount: { annotations: { role: a } }')],
  'restore.serviceAccount.annotations': [RESTORE(''), RESTORE(', serviceAccount: { annotations: { role: a } }')],
  'backup.serviceAccount.podLabels': [BACKUP(''), BACKUP(', serviceAccount: { podLabels: { identity: a } }')],
  'restore.serviceAccount.podLabels': [RESTORE(''), RESTORE(', serviceAccount: { podLabels: { identity: a } }')],
  'backup.egress': [BACKUP(''), BACKUP(', egress: [{ ports: [{ protocol: TCP, port: 443 }] }]')],
  'restore.egress': [RESTORE(''), RESTORE(', egress: [{ ports: [{ protocol: TCP, port: 443 }] }]')],
  'restore.incarnation': [RESTORE(''), RESTORE(', incarnation: 3f9a1c2e')],
  'restore.beforeFlush': [RESTORE(''), RESTORE(', beforeFlush: "2026-12-22T14:03:07Z"')],
  'restore.ignoreNewerBackups': [RESTORE(''), RESTORE(', ignoreNewerBackups: true')],
  'restore.allowFunctions': [RESTORE(''), RESTORE(', allowFunctions: true')],
  'restore.from': 'restore: { from: s3:a }',
  'restore.backup': ['restore: { from: s3:a }', 'restore: { from: s3:a, backup: 2026-12-22T03-00-00Z }'],
  'restore.time': ['restore: { from: s3:a }', 'restore: { from: s3:a, time: "2026-12-22T14:03:07Z" }'],
  'restore.config': ['restore: { from: s3:a }', 'restore: { from: s3:a, config: other }'],
  'restore.claim': ['restore: { from: s3:a }', 'restore: { from: s3:a, claim: volume }'],
  ...ofContainer('redis', '2Gi'),
  ...ofContainer('sentinel', '256Mi'),
  ...ofContainer('agent', '256Mi'),
  ...ofContainer('exporter', '256Mi'),
  ...ofContainer('gateway', '512Mi', EXTERNAL()),
  ...ofContainer('jobs', '256Mi'),
  ...ofContainer('backup', '1Gi', `${BACKUP('')}\n`),
  ...ofContainer('mover', '1Gi', 'migrateFrom: { server: old }\n'),
  ...ofContainer('proxy', '256Mi', 'access: { master: true }\n'),
  'persistence.size': 'persistence: { size: 20Gi }',
  'persistence.storageClass': 'persistence: { storageClass: fast }',
  'persistence.appendOnly.fsync': [ASYNC, `${ASYNC}persistence: { appendOnly: { fsync: always } }`],
  'persistence.snapshots.save': 'persistence: { appendOnly: {}, snapshots: { save: ["900 1"] } }',
  'persistence.claim.labels': 'persistence: { claim: { labels: { a: b } } }',
  'persistence.claim.annotations': 'persistence: { claim: { annotations: { a: b } } }',
  'persistence.retention.whenDeleted': 'persistence: { retention: { whenDeleted: Delete } }',
  'persistence.retention.whenScaled': 'persistence: { retention: { whenScaled: Delete } }',
  'writeSafety.minReplicasToWrite': [ASYNC, `${ASYNC}writeSafety: { minReplicasToWrite: 0 }`],
  'writeSafety.maxLag': 'writeSafety: { maxLag: 1s }',
  'failover.downAfter': 'failover: { downAfter: 5s }',
  'failover.failoverTimeout': 'failover: { failoverTimeout: 20s }',
  'failover.tiltPeriod': 'failover: { tiltPeriod: 4s }',
  'failover.switchOverOnSlowDisk': 'failover: { switchOverOnSlowDisk: false }',
  maxReadStaleness: 'maxReadStaleness: 100ms',
  'failover.detectNodeLoss': 'failover: { detectNodeLoss: false }',
  'failover.parallelSyncs': 'failover: { parallelSyncs: 2 }',
  'failover.pollPeriods.info': 'failover: { pollPeriods: { info: 2s } }',
  'failover.pollPeriods.ask': 'failover: { pollPeriods: { ask: 1s } }',
  'failover.pollPeriods.ping': 'failover: { pollPeriods: { ping: 1s } }',
  'auth.secret.name': 'auth: { secret: { name: ours } }',
  'auth.secret.key': 'auth: { secret: { key: ours } }',
  ...ofExternal('store.name', '{ store: { name: b }, remoteKey: c }'),
  ...ofExternal('store.kind', '{ store: { name: a, kind: ClusterSecretStore }, remoteKey: c }'),
  ...ofExternal('remoteKey', '{ store: { name: a }, remoteKey: d }'),
  ...ofExternal('property', '{ store: { name: a }, remoteKey: c, property: p }'),
  ...ofExternal('refreshInterval', '{ store: { name: a }, remoteKey: c, refreshInterval: 5m }'),
  'auth.generated.length': ['auth: { generated: {} }', 'auth: { generated: { length: 64 } }'],
  'auth.generated.image': ['auth: { generated: {} }', 'auth: { generated: { image: x/y:1 } }'],
  'auth.literal': [
    '{ allowInsecureAuth: true, auth: { literal: a } }',
    '{ allowInsecureAuth: true, auth: { literal: b } }',
  ],
  'auth.sentinels.secret.name': 'auth: { secret: {}, sentinels: { secret: { name: other } } }',
  'auth.sentinels.secret.key': [
    'auth: { secret: {}, sentinels: { secret: { name: other } } }',
    'auth: { secret: {}, sentinels: { secret: { name: other, key: ours } } }',
  ],
  'tls.secret.name': ['tls: { secret: {} }', 'tls: { secret: { name: ours } }'],
  'tls.secret.keys.certificate': ['tls: { secret: {} }', 'tls: { secret: { keys: { certificate: a } } }'],
  'tls.secret.keys.key': ['tls: { secret: {} }', 'tls: { secret: { keys: { key: a } } }'],
  'tls.secret.keys.ca': ['tls: { secret: {} }', 'tls: { secret: { keys: { ca: a } } }'],
  ...ofCertManager('issuer.name', '{ issuer: { name: b } }'),
  ...ofCertManager('issuer.kind', '{ issuer: { name: a, kind: ClusterIssuer } }'),
  ...ofCertManager('secretName', '{ issuer: { name: a }, secretName: b }'),
  allowPlainText: [
    'access: { master: true }',
    'allowPlainText: true\nnetwork: open\naccess: { master: { type: NodePort } }',
  ],
  ...ofCertManager('duration', '{ issuer: { name: a }, duration: 24h }'),
  ...ofCertManager('renewBefore', '{ issuer: { name: a }, renewBefore: 8h }'),
  'tls.clients': ['tls: { secret: {} }', 'tls: { secret: {}, clients: required }'],
  'tls.transition': [`${ASYNC}tls: { secret: {} }`, `${ASYNC}tls: { secret: {}, transition: accept }`],
  'auth.defaultUser': [
    'auth: { secret: {}, users: [{ name: shop }] }',
    'auth: { secret: {}, users: [{ name: shop }], defaultUser: open }',
  ],
  ...ofUser('name', 'name: report'),
  ...ofUser('keys', 'name: shop, keys: ["shop:*"]'),
  ...ofUser('channels', 'name: shop, channels: ["shop:*"]'),
  ...ofUser('commands', 'name: shop, commands: ["+get"]'),
  ...ofUser('secret.name', 'name: shop, secret: { name: ours }'),
  ...ofUser('secret.key', 'name: shop, secret: { key: ours }'),
  'network.clients.namespaces': 'network: { clients: { namespaces: [shop] } }',
  'network.from': 'network: { from: [{ podSelector: {} }] }',
  'network.metrics.namespaces': 'network: { metrics: { namespaces: [monitoring] } }',
  'network.metrics.from': 'network: { metrics: { from: [{ podSelector: {} }] } }',
  'network.ingress': 'network: { ingress: [{ ports: [{ protocol: TCP, port: 15008 }] }] }',
  'network.egress': 'network: { egress: [{ ports: [{ protocol: TCP, port: 15008 }] }] }',
  'network.dns': 'network: { dns: cluster }',
  'metrics.exporter.sentinels': ['metrics: { exporter: true }', 'metrics: { exporter: { sentinels: false } }'],
  'metrics.monitor.kind': [
    `${SCRAPED_YAML}metrics: { monitor: {} }`,
    `${SCRAPED_YAML}metrics: { monitor: { kind: ServiceMonitor } }`,
  ],
  'metrics.monitor.interval': [
    `${SCRAPED_YAML}metrics: { monitor: {} }`,
    `${SCRAPED_YAML}metrics: { monitor: { interval: 30s } }`,
  ],
  'metrics.monitor.labels': [
    `${SCRAPED_YAML}metrics: { monitor: {} }`,
    `${SCRAPED_YAML}metrics: { monitor: { labels: { a: b } } }`,
  ],
  'metrics.rules.labels': ['metrics: { rules: true }', 'metrics: { rules: { labels: { a: b } } }'],
  'metrics.rules.shared': [
    '{ namespace: a, metrics: { rules: {} } }',
    '{ namespace: a, metrics: { rules: { shared: true } } }',
  ],
  'metrics.rules.runbooks': ['metrics: { rules: true }', 'metrics: { rules: { runbooks: https://wiki.example/r } }'],
  'metrics.dashboard.labels': ['metrics: { dashboard: true }', 'metrics: { dashboard: { labels: { a: b } } }'],
  'metrics.dashboard.annotations': [
    'metrics: { dashboard: true }',
    'metrics: { dashboard: { annotations: { a: b } } }',
  ],
  ...ofService('master'),
  ...ofService('read'),
  'access.master.replicas': 'access: { master: { replicas: 3 } }',
  'access.read.replicas': 'access: { read: { replicas: 3 } }',
  'access.sidecar': 'access: { sidecar: true }',
  'access.sentinel.annotations': 'access: { sentinel: { annotations: { a: b } } }',
  'access.external.host': [EXTERNAL(), EXTERNAL().replace('a.example', 'b.example')],
  'access.external.firstPort': [EXTERNAL(), EXTERNAL().replace('30020', '30040')],
  'access.external.type': [EXTERNAL(), EXTERNAL('type: LoadBalancer')],
  'access.external.annotations': [EXTERNAL(), EXTERNAL('annotations: { a: b }')],
  'access.external.loadBalancerClass': [
    EXTERNAL('type: LoadBalancer'),
    EXTERNAL('type: LoadBalancer, loadBalancerClass: a'),
  ],
  'access.external.loadBalancerSourceRanges': [
    EXTERNAL('type: LoadBalancer'),
    EXTERNAL('type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]'),
  ],
  ...ofToleration('key', 'key: b'),
  ...ofToleration('operator', 'key: a, operator: Exists'),
  ...ofToleration('value', 'key: a, value: x'),
  ...ofToleration('effect', 'key: a, effect: NoExecute'),
  'pod.tolerations.tolerationSeconds': [
    'pod: { tolerations: [{ key: a, effect: NoExecute }] }',
    'pod: { tolerations: [{ key: a, effect: NoExecute, tolerationSeconds: 5 }] }',
  ],
  'pod.nodeSelector': 'pod: { nodeSelector: { disk: ssd } }',
  'pod.affinity.nodeAffinity':
    'pod: { affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [] } } }',
  'pod.priorityClassName': 'pod: { priorityClassName: high }',
  'pod.runtimeClassName': 'pod: { runtimeClassName: gvisor }',
  'pod.schedulerName': 'pod: { schedulerName: volcano }',
  'pod.imagePullSecrets': 'pod: { imagePullSecrets: [pull] }',
  'pod.labels': 'pod: { labels: { a: b } }',
  'pod.annotations': 'pod: { annotations: { a: b } }',
  'pod.securityContext.runAsUser': 'pod: { securityContext: { runAsUser: 1000 } }',
  'pod.securityContext.runAsGroup': 'pod: { securityContext: { runAsGroup: 1000 } }',
  'pod.securityContext.fsGroup': 'pod: { securityContext: { fsGroup: 1000 } }',
  'pod.terminationGracePeriod': 'pod: { terminationGracePeriod: 90s }',
  'pod.serviceAccountName': 'pod: { serviceAccountName: ours }',
  'spread.nodes': 'spread: { nodes: preferred }',
  'spread.zones': 'spread: { zones: required }',
  'verification.drill.switchover.limit': [
    'verification: { drill: switchover }',
    'verification: { drill: { switchover: { limit: 90s } } }',
  ],
  'verification.drill.switchover.writers': [
    'verification: { drill: switchover }',
    'verification: { drill: { switchover: { writers: 2 } } }',
  ],
  'verification.drill.observe.limit': [
    'verification: { drill: observe }',
    'verification: { drill: { observe: { limit: 90s } } }',
  ],
  'verification.drill.observe.writers': [
    'verification: { drill: observe }',
    'verification: { drill: { observe: { writers: 2 } } }',
  ],
  stopped: ['servers: 3', 'stopped: true'],
  'verification.image': ['verification: true', 'verification: { image: x/y:1 }'],
  'verification.compareKeys': ['verification: true', 'verification: { compareKeys: 500 }'],
  'verification.readyTimeout': ['verification: true', 'verification: { readyTimeout: 1m }'],
  'verification.ttl': ['verification: true', 'verification: { ttl: 1h }'],
};

/** Values that are a single word or boolean. */
export const BARE: Readonly<Record<string, string | readonly [without: string, given: string]>> = {
  'migrateFrom.sentinels.password: false': [
    'migrateFrom: { sentinels: { hosts: [old] } }',
    'migrateFrom: { sentinels: { hosts: [old], password: false } }',
  ],
  'engine: valkey': 'engine: valkey',
  'sentinels: with-servers': [`${ASYNC}sentinels: { separate: { count: 3 } }`, `${ASYNC}sentinels: with-servers`],
  'auth: none': 'auth: none',
  'standbyOf: none': 'standbyOf: none',
  'auth.sentinels: none': 'auth: { secret: {}, sentinels: none }',
  'persistence: none': [ASYNC, `${ASYNC}persistence: none`],
  'network: open': 'network: open',
  'network: none': 'network: none',
  'network.clients: any': 'network: { clients: any }',
  'metrics.exporter: true': 'metrics: { exporter: true }',
  'metrics.monitor: true': `${SCRAPED_YAML}metrics: { monitor: true }`,
  'metrics.rules: true': 'metrics: { rules: true }',
  'metrics.dashboard: true': 'metrics: { dashboard: true }',
  'access.master: true': 'access: { master: true }',
  'access.read: true': 'access: { read: true }',
  'pod.securityContext: none': 'pod: { securityContext: none }',
  'spread: preferred': 'spread: preferred',
  'verification: true': 'verification: true',
  'profile: cache': 'profile: cache',
};

function ofContainer(
  container: string,
  memory: string,
  from = 'auth: { generated: {} }\nmetrics: { exporter: true }\n',
): Record<string, string | readonly [string, string]> {
  const given = (text: string): readonly [string, string] => [from, `${from}resources: { ${container}: ${text} }`];
  const changes: Record<string, readonly [string, string]> = {
    cpu: given('{ cpu: 7m }'),
    'requests.cpu': given('{ requests: { cpu: 7m } }'),
    'requests.memory': given('{ requests: { memory: 7Mi } }'),
    ephemeralStorage: given('{ ephemeralStorage: 3Gi }'),
    'limits.cpu': given('{ limits: { cpu: 3 } }'),
    'limits.memory': given(`{ limits: { memory: ${memory} } }`),
    ...(container === 'redis' ? {} : { memory: given(`{ memory: ${memory} }`) }),
  };
  return Object.fromEntries(Object.entries(changes).map(([key, change]) => [`resources.${container}.${key}`, change]));
}

function ofService(service: string): Record<string, readonly [string, string]> {
  const given = (keys: string) => `allowPlainText: true\nnetwork: open\naccess: { ${service}: { ${keys} } }`;
  const lb = 'type: LoadBalancer';
  return {
    [`access.${service}.type`]: [given('annotations: {}'), given('type: NodePort')],
    [`access.${service}.annotations`]: [given('annotations: {}'), given('annotations: { a: b }')],
    [`access.${service}.loadBalancerClass`]: [given(lb), given(`${lb}, loadBalancerClass: tailscale`)],
    [`access.${service}.loadBalancerSourceRanges`]: [given(lb), given(`${lb}, loadBalancerSourceRanges: [10.0.0.0/8]`)],
    [`access.${service}.nodePort`]: [given(lb), given(`${lb}, nodePort: 30050`)],
  };
}

function ofStandby(): Record<string, string | readonly [string, string]> {
  const site = (keys = '') => `allowPlainText: true\nstandbyOf: { server: west${keys && `, ${keys}`} }`;
  const tls = (keys: string) => [site('tls: { name: a }'), site(`tls: { name: a, ${keys} }`)] as const;
  const balancer = 'type: LoadBalancer';
  const service = (keys: string) =>
    [site(`service: { ${balancer} }`), site(`service: { ${balancer}, ${keys} }`)] as const;
  return {
    'standbyOf.server': site(),
    'standbyOf.password.name': [site(), site('password: { name: a }')],
    'standbyOf.password.key': [site('password: { name: a }'), site('password: { name: a, key: b }')],
    'standbyOf.tls.name': [site(), site('tls: { name: a }')],
    'standbyOf.tls.keys.ca': tls('keys: { ca: b }'),
    'standbyOf.tls.keys.certificate': tls('keys: { certificate: b }'),
    'standbyOf.tls.keys.key': tls('keys: { key: b }'),
    'standbyOf.tls.serverName': tls('serverName: b'),
    'standbyOf.service.type': [site(), site(`service: { ${balancer} }`)],
    'standbyOf.service.annotations': service('annotations: { a: b }'),
    'standbyOf.service.loadBalancerClass': service('loadBalancerClass: tailscale'),
    'standbyOf.service.loadBalancerSourceRanges': service('loadBalancerSourceRanges: [10.0.0.0/8]'),
    'standbyOf.service.nodePort': service('nodePort: 30050'),
    'standbyOf.from': [site(), site('from: [{ ipBlock: { cidr: 10.0.0.0/8 } }]')],
  };
}

/** Returns the cases for the keys that describe an external Redis. */
function ofAnotherRedis(prop: 'migrateFrom' | 'migrateTo'): Record<string, string | readonly [string, string]> {
  const server = (keys: string) => `${prop}: { server: old${keys} }`;
  const sentinels = (keys: string) => `${prop}: { sentinels: { hosts: [old]${keys} } }`;
  return {
    [`${prop}.server`]: server(''),
    [`${prop}.sentinels.hosts`]: sentinels(''),
    [`${prop}.sentinels.masterName`]: [sentinels(''), sentinels(', masterName: main')],
    [`${prop}.sentinels.password.name`]: [sentinels(''), sentinels(', password: { name: a }')],
    [`${prop}.sentinels.password.key`]: [
      sentinels(', password: { name: a }'),
      sentinels(', password: { name: a, key: b }'),
    ],
    [`${prop}.sentinels.user`]: [sentinels(', password: { name: a }'), sentinels(', password: { name: a }, user: b')],
    [`${prop}.password.name`]: [server(''), server(', password: { name: a }')],
    [`${prop}.password.key`]: [server(', password: { name: a }'), server(', password: { name: a, key: b }')],
    [`${prop}.user`]: [server(''), server(', user: admin')],
    [`${prop}.tls.name`]: [server(''), server(', tls: { name: a }')],
    [`${prop}.tls.keys.ca`]: [server(', tls: { name: a }'), server(', tls: { name: a, keys: { ca: b } }')],
    [`${prop}.tls.keys.certificate`]: [
      server(', tls: { name: a }'),
      server(', tls: { name: a, keys: { certificate: b } }'),
    ],
    [`${prop}.tls.keys.key`]: [server(', tls: { name: a }'), server(', tls: { name: a, keys: { key: b } }')],
  };
}

function ofExternal(key: string, given: string): Record<string, readonly [string, string]> {
  const without = 'auth: { externalSecret: { store: { name: a }, remoteKey: c } }';
  return { [`auth.externalSecret.${key}`]: [without, `auth: { externalSecret: ${given} }`] };
}

function ofCertManager(key: string, given: string): Record<string, readonly [string, string]> {
  const topology = (certManager: string) => `{ namespace: caches, tls: { certManager: ${certManager} } }`;
  return { [`tls.certManager.${key}`]: [topology('{ issuer: { name: a } }'), topology(given)] };
}

function ofUser(key: string, given: string): Record<string, readonly [string, string]> {
  const user = (text: string) => `auth: { secret: {}, users: [{ ${text} }] }`;
  return { [`auth.users.${key}`]: [user('name: shop'), user(given)] };
}

function ofToleration(key: string, given: string): Record<string, readonly [string, string]> {
  return {
    [`pod.tolerations.${key}`]: ['pod: { tolerations: [{ key: a }] }', `pod: { tolerations: [{ ${given} }] }`],
  };
}
