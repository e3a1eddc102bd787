import { USE_EXTERNAL_ACCESS } from '../../constructs/topology/props/access.js';
import type { TopologySettings } from '../../constructs/topology/settings.js';
import type { TopologyDraft } from './draft.js';
import {
  below,
  type ConversionRule,
  count,
  ifFalse,
  ifTrue,
  is,
  names,
  not,
  plainText,
  type RuleTable,
  text,
  texts,
} from './rules.js';
import {
  AFFINITY,
  disabledCommands,
  FAILOVER,
  IMAGE,
  monitor,
  OWN_NAME,
  POD,
  password,
  redisConf,
  resources,
  securityContext,
  sentinelConf,
  service,
  serviceAccount,
  spread,
  VOLUME,
  WITHOUT_POLICY,
} from './shared-rules.js';
import { downAfterDifference, memoryDifference, type SourceFormat } from './source-format.js';

/** The chart's default user and group ID. */
const USER = 1001;

/** The memory limit of each of Bitnami's `resourcesPreset` values. */
const PRESETS: Readonly<Record<string, string>> = {
  nano: '192Mi',
  micro: '384Mi',
  small: '768Mi',
  medium: '1536Mi',
  large: '3072Mi',
  xlarge: '6144Mi',
  '2xlarge': '12288Mi',
};

const preset: ConversionRule = (draft, value, key) => {
  const memory = PRESETS[String(value)];
  if (memory !== undefined) draft.put('$preset', memory, key);
  return undefined;
};

const PERSISTENCE: RuleTable = {
  ...VOLUME,
  storageClass: (draft, value, key) => {
    if (value === '-') return 'volumes without a storage class are not supported; set `persistence.storageClass`';
    return text('persistence.storageClass')(draft, value, key);
  },
  path: is('/data', 'not needed: the mount path is fixed'),
  existingClaim: not('an existing PVC cannot be reused; migrate the data with `migrateFrom`'),
};

const RETENTION: RuleTable = {
  enabled: is(true, 'volumes are retained by default'),
  whenScaled: text('persistence.retention.whenScaled'),
  whenDeleted: text('persistence.retention.whenDeleted'),
};

const DEFAULT_RESOURCES = not("each container has its own default resources; set 'resources' to change them");

const SERVICE_ACCOUNT = serviceAccount('automountServiceAccountToken');

/** The keys that the sections `master`, `primary`, `replica` and `slave` have in common. */
const SERVER: RuleTable = {
  ...below('resources', resources('$redis')),
  resourcesPreset: preset,
  ...below('persistence', PERSISTENCE),
  ...below('persistentVolumeClaimRetentionPolicy', RETENTION),
  ...below('podSecurityContext', securityContext(USER)),
  ...below('containerSecurityContext', securityContext(USER)),
  ...below('serviceAccount', SERVICE_ACCOUNT),
  ...below('affinity', AFFINITY),
  ...POD,
  podAntiAffinityPreset: spread((value) => value === 'hard'),
  configuration: redisConf,
  configmap: redisConf,
  extraFlags: redisConf,
  disableCommands: disabledCommands,
  kind: not('not needed: the servers are always a StatefulSet'),
};

const podCount: ConversionRule = (_, value) =>
  Number(value) === 1 ? undefined : 'not needed: there is always one master';

const AUTH: RuleTable = {
  enabled: ifFalse('$auth', 'none'),
  sentinel: ifFalse('$sentinelAuth', 'none'),
  password,
  existingSecret: text('auth.secret.name'),
  existingSecretPasswordKey: text('auth.secret.key'),
};

const SENTINEL: RuleTable = {
  enabled: ifTrue('$sentinel'),
  masterSet: text('masterName'),
  primarySet: text('masterName'),
  ...FAILOVER,
  usePassword: ifFalse('$sentinelAuth', 'none'),
  configuration: sentinelConf,
  configmap: sentinelConf,
  ...below('resources', resources('resources.sentinel')),
  resourcesPreset: DEFAULT_RESOURCES,
  'service.annotations': texts('access.sentinel.annotations'),
  'service.type': is('ClusterIP', USE_EXTERNAL_ACCESS),
  'service.loadBalancerClass': not(USE_EXTERNAL_ACCESS),
  'service.loadBalancerSourceRanges': not(USE_EXTERNAL_ACCESS),
  'service.nodePorts.sentinel': not(USE_EXTERNAL_ACCESS),
  'service.sentinelNodePort': not(USE_EXTERNAL_ACCESS),
  'service.nodePorts.redis': not(
    "the topology's Sentinel Service has no Redis port; set 'access: { master: true }' for a master Service",
  ),
  'service.createMaster': ifTrue('$wantsMaster'),
  'masterService.enabled': ifTrue('$wantsMaster'),
  ...below('masterService', service('access.master')),
  'masterService.nodePorts.redis': count('access.master.nodePort'),
  persistence: not('not needed: a Sentinel keeps its state on the volume of the server in its pod'),
  terminationGracePeriodSeconds: not(
    'not needed: a Sentinel runs in the pod of a server, so they share the grace period',
  ),
  image: not('not needed: the Sentinels use the image of the servers'),
};

const METRICS: RuleTable = {
  enabled: ifTrue('metrics.exporter'),
  ...below('resources', resources('resources.exporter')),
  resourcesPreset: DEFAULT_RESOURCES,
  ...below('serviceMonitor', monitor('ServiceMonitor')),
  ...below('podMonitor', monitor('PodMonitor')),
  'prometheusRule.enabled': ifTrue('$rules'),
  'prometheusRule.additionalLabels': texts('metrics.rules.labels'),
  podLabels: texts('pod.labels'),
  podAnnotations: texts('pod.annotations'),
  image: not("the official redis_exporter image is used; to change it, set 'images: { exporter: … }'"),
  service: not('not needed: Prometheus discovers the pods through the monitor'),
};

const BITNAMI_IMAGE: RuleTable = {
  ...IMAGE,
  digest: text('$image.digest'),
  pullSecrets: names('pod.imagePullSecrets'),
  debug: not('not needed: the agent always logs its decisions'),
};

const TOP_LEVEL_KEYS: RuleTable = {
  enabled: is(true, 'the parent chart disables Redis; the values were converted as if it were enabled'),
  architecture: (draft, value, key) => {
    if (plainText(value) === 'standalone') draft.put('$standalone', true, key);
    return undefined;
  },
  fullnameOverride: OWN_NAME,
  nameOverride: OWN_NAME,
  namespaceOverride: text('namespace'),
  clusterDomain: text('clusterDomain'),
  commonLabels: texts('labels'),
  commonAnnotations: texts('annotations'),
  commonConfiguration: redisConf,
  'global.imageRegistry': text('registry'),
  'global.imagePullSecrets': names('pod.imagePullSecrets'),
  'global.storageClass': text('persistence.storageClass'),
  'global.defaultStorageClass': text('persistence.storageClass'),
  'global.redis.password': password,
  'global.valkey.password': password,
  'global.security': not('not needed: any image is allowed'),
  'global.compatibility': not("for OpenShift, set 'pod: { securityContext: none }'"),
  resources: not("the chart ignores this key at the top level; set 'memory' and 'resources: { redis: … }'"),
  replicaCount: not("the chart ignores this key at the top level; set 'servers'"),
  persistence: not("the chart ignores this key at the top level; set 'persistence: { … }'"),
};

const TLS: RuleTable = {
  enabled: ifTrue('$tls'),
  authClients: ifFalse('$tlsClients', 'none'),
  existingSecret: text('tls.secret.name'),
  certificatesSecret: text('tls.secret.name'),
  certFilename: text('tls.secret.keys.certificate'),
  certKeyFilename: text('tls.secret.keys.key'),
  certCAFilename: text('tls.secret.keys.ca'),
  autoGenerated: not(
    "to generate a certificate, name a cert-manager issuer: 'tls: { certManager: { issuer: { name: … } } }'",
  ),
};

const clientLabelsRule =
  (selector: 'namespaceSelector' | 'podSelector'): ConversionRule =>
  (draft, value, key) => {
    const [peer = {}] = draft.get<object[]>('network.from') ?? [];
    draft.extend('network.from', [{ ...peer, [selector]: { matchLabels: value } }], key);
    return undefined;
  };

const NETWORK: RuleTable = {
  enabled: is(true, WITHOUT_POLICY),
  allowExternal: (_, value) =>
    value === false ? undefined : "only pods with the client label may connect; to allow all pods, set 'network: open'",
  ingressNSMatchLabels: clientLabelsRule('namespaceSelector'),
  ingressNSPodMatchLabels: clientLabelsRule('podSelector'),
  allowExternalEgress: not('not needed: the pods connect only to each other and to DNS'),
  'metrics.allowExternal': not("to allow scraping, set 'network: { metrics: { namespaces: […] } }'"),
};

/** The conversion rules for the keys of chart versions before 13. */
const LEGACY_KEYS: RuleTable = {
  'cluster.enabled': ifFalse('$standalone', true),
  'cluster.slaveCount': count('$replicas'),
  usePassword: ifFalse('$auth', 'none'),
  password,
  existingSecret: text('auth.secret.name'),
  existingSecretPasswordKey: text('auth.secret.key'),
  configmap: redisConf,
  'persistence.existingClaim': PERSISTENCE.existingClaim as ConversionRule,
  ...below('securityContext', securityContext(USER)),
};

const BITNAMI_KEYS: RuleTable = {
  ...TOP_LEVEL_KEYS,
  ...below('auth', AUTH),
  ...below('image', BITNAMI_IMAGE),
  ...below('master', SERVER),
  ...below('primary', SERVER),
  ...below('replica', SERVER),
  ...below('slave', SERVER),
  'master.count': podCount,
  'primary.replicaCount': podCount,
  'replica.replicaCount': count('$replicas'),
  ...below('master.service', service('$masterAccess')),
  ...below('primary.service', service('$masterAccess')),
  'master.service.nodePorts.redis': count('$masterAccess.nodePort'),
  'primary.service.nodePorts.valkey': count('$masterAccess.nodePort'),
  ...below('sentinel', SENTINEL),
  ...below('metrics', METRICS),
  ...below('tls', TLS),
  ...below('networkPolicy', NETWORK),
  ...below('serviceAccount', SERVICE_ACCOUNT),
  ...LEGACY_KEYS,
};

const NO_MASTER_SERVICE =
  "the chart creates no master Service if Sentinel is enabled; set 'access: { master: true }' to get one";

/**
 * Derives the number of servers and applies the chart's defaults. Without Sentinel, the chart differs in two ways: its
 * replica count excludes the master, and clients connect to the Service `<name>-master`. In that case, the topology
 * gets a master Service too.
 */
function prepare(draft: TopologyDraft): void {
  const hasSentinel = draft.get('$sentinel') === true || draft.get('masterName') !== undefined;
  const replicas = draft.get<number>('$replicas');
  // The chart runs a master, replicas or both. With Sentinel, all its servers count as replicas.
  const [master, replica] = [/^(master|primary)\./, /^(replica|slave)\./];
  const roles = draft.get('$standalone')
    ? [master]
    : hasSentinel
      ? [replica]
      : replicas === 0
        ? [master]
        : [master, replica];
  if (!roles.every((role) => draft.keysOf('$noVolume').some((key) => role.test(key))))
    draft.drop('$noVolume', 'other servers had volumes, so all servers get one; to have none, set `persistence: none`');
  if (draft.get('$standalone')) draft.move('$standalone', 'servers', 1);
  else if (!hasSentinel && replicas === 3)
    draft.drop(
      '$replicas',
      "unchanged from the chart's default of 3 replicas, so not converted; the topology has a master and 2 replicas by default",
    );
  else if (replicas !== undefined) draft.move('$replicas', 'servers', hasSentinel ? replicas : replicas + 1);
  if (!hasSentinel) draft.setDefault('$wantsMaster', true);
  if (draft.get('$tls')) draft.setDefault('$tlsClients', 'required');
  draft.moveBelow('$masterAccess', hasSentinel ? undefined : 'access.master', NO_MASTER_SERVICE);
}

function differences(draft: TopologyDraft, settings: TopologySettings): string[] {
  return [
    ...memoryDifference(draft, settings, "the chart's limit was 192Mi, or none in older versions"),
    ...downAfterDifference(draft, settings, 'the chart waited 60s'),
    ...draft.unlessSet(
      'spread',
      'each server needs its own node; set `spread: preferred` for soft anti-affinity, as in the chart',
    ),
    ...draft.unlessSet('redisConfig.rename-command', 'FLUSHALL and FLUSHDB are enabled; the chart disabled them'),
  ];
}

const common = {
  sentinelsAreOptional: true,
  table: BITNAMI_KEYS,
  ignoredKeys: ['resources', 'replicaCount', 'persistence'],
  ownImages: /bitnami/,
  order: ['replica', 'slave', 'master', 'primary'],
  defaults: {
    'sentinel.downAfterMilliseconds': 60_000,
    'sentinel.failoverTimeout': 180_000,
    ...Object.fromEntries(
      ['master', 'primary', 'replica', 'slave'].flatMap((part) => [
        [`${part}.terminationGracePeriodSeconds`, 30],
        [`${part}.podAntiAffinityPreset`, 'soft'],
        [`${part}.resourcesPreset`, 'nano'],
        [`${part}.disableCommands`, 'FLUSHDB,FLUSHALL'],
      ]),
    ),
    'metrics.podAnnotations.prometheus.io/scrape': true,
    'metrics.podAnnotations.prometheus.io/port': 9121,
  },
  offByDefault: [
    ...['metrics', 'metrics.serviceMonitor', 'metrics.podMonitor', 'metrics.prometheusRule', 'tls'],
    ...['sentinel.masterService', 'sentinel.externalAccess', 'replica.autoscaling', 'volumePermissions', 'sysctl'],
    ...['sysctlImage', 'diagnosticMode', 'useExternalDNS', 'serviceBindings', 'auth.acl'],
    ...['replica.externalMaster', 'sentinel.externalMaster', 'replica.externalPrimary', 'sentinel.externalPrimary'],
    ...['master', 'primary', 'replica', 'slave'].map((part) => `${part}.persistentVolumeClaimRetentionPolicy`),
  ],
  prepare,
  differences,
  headless: (name: string) => `${name}-headless`,
};

/**
 * Returns a function that lists the chart's Services.
 * @param master the chart's word for the master: `master` or `primary`
 */
function services(master: string): SourceFormat['services'] {
  return (name) => [
    { old: name, routesTo: 'sentinel' },
    { old: `${name}-${master}`, routesTo: 'master' },
    { old: `${name}-replicas`, routesTo: 'read' },
    { old: `${name}-headless`, routesTo: 'server' },
  ];
}

/** The keys that identify a values file as belonging to Bitnami's Redis or Valkey chart. */
const SIGNATURE_KEYS = [
  ...['architecture', 'replica', 'replica.replicaCount', 'sentinel.enabled', 'commonConfiguration', 'metrics.enabled'],
  ...['auth.enabled', 'auth.sentinel', 'auth.password', 'auth.existingSecret'],
];

export const BITNAMI_REDIS: SourceFormat = {
  ...common,
  id: 'bitnami-redis',
  title: "the values of Bitnami's Redis chart",
  signatureKeys: [
    ...SIGNATURE_KEYS,
    'master',
    'slave',
    'sentinel.masterSet',
    'cluster.slaveCount',
    'usePassword',
    'global.redis',
  ],
  secretKey: 'redis-password',
  chart: 'redis',
  services: services('master'),
};

export const BITNAMI_VALKEY: SourceFormat = {
  ...common,
  id: 'bitnami-valkey',
  title: "the values of Bitnami's Valkey chart",
  signatureKeys: [...SIGNATURE_KEYS, 'primary', 'sentinel.primarySet', 'global.valkey'],
  secretKey: 'valkey-password',
  prepare(draft) {
    draft.setDefault('$engine', 'valkey');
    prepare(draft);
    if (draft.get('$sentinel')) draft.setDefault('masterName', 'myprimary');
  },
  chart: 'valkey',
  services: services('primary'),
};
