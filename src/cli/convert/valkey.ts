import { isMapping } from '../../constructs/schema/value-kind.js';
import type { TopologySettings } from '../../constructs/topology/settings.js';
import type { TopologyDraft } from './draft.js';
import {
  below,
  type ConversionRule,
  count,
  ifTrue,
  is,
  names,
  not,
  plainText,
  type RuleTable,
  seconds,
  sets,
  size,
  text,
  texts,
} from './rules.js';
import {
  AFFINITY,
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
  VOLUME,
} from './shared-rules.js';
import { memoryDifference, type SentinelLogin, type SourceFormat } from './source-format.js';

/** The chart's default user and group ID. */
const USER = 1000;

/**
 * Converts the `default` user in `auth.aclUsers`. Other users are reported as not converted, because introducing ACL
 * users takes three rolling updates and needs a separate review.
 */
const aclUsers: ConversionRule = (draft, users, key) => {
  if (!isMapping(users)) return 'the value is not a map of users';
  for (const [name, user] of Object.entries(users)) {
    if (name === 'default' && isMapping(user)) defaultUser(draft, user, `${key}.${name}`);
    else draft.refuse(`${key}.${name}`, 'add each user to \'auth.users\', as "Users" in docs/security.md describes');
  }
  return undefined;
};

function defaultUser(draft: TopologyDraft, user: Readonly<Record<string, unknown>>, key: string): void {
  if (user.password) password(draft, user.password, `${key}.password`);
  const passwordKey = plainText(user.passwordKey);
  if (passwordKey) draft.put('auth.secret.key', passwordKey, `${key}.passwordKey`);
  const permissions = plainText(user.permissions)?.split(/\s+/).sort().join(' ');
  if (permissions && permissions !== '&* +@all ~*') {
    draft.refuse(
      `${key}.permissions`,
      "a topology's default user always has all data commands, and no others; give applications their own permissions in 'auth.users'",
    );
  }
}

const SENTINEL: RuleTable = {
  enabled: ifTrue('$sentinel'),
  replicas: count('$separateSentinels'),
  masterSet: text('masterName'),
  ...FAILOVER,
  extraConfig: sentinelConf,
  'auth.enabled': sets('$sentinelAuth', (value) => (String(value) === 'false' ? 'none' : 'password')),
  existingSecret: text('$sentinelLoginSecret'),
  passwordKey: text('$sentinelLoginKey'),
  password: not('passwords in plain text are not copied; the Sentinels use the password of the servers'),
  persistence: not("not needed: the Sentinels keep their state on the servers' volumes"),
  ...below('resources', resources('resources.sentinel')),
};

/**
 * The conversion rules for keys that exist only in chart versions 0.x. A file with any of these keys is treated as 0.x,
 * because version 1.0 rejects them.
 */
const BEFORE_1_0: RuleTable = {
  valkeyConfig: redisConf,
  'dataStorage.enabled': ifTrue('$volume'),
  'dataStorage.requestedSize': size('persistence.size'),
  'dataStorage.className': text('persistence.storageClass'),
  ...below('replica.persistence', VOLUME),
};

const TABLE: RuleTable = {
  ...Object.fromEntries(Object.entries(BEFORE_1_0).map(([key, rule]) => [key, markedAsOld(rule)])),
  fullnameOverride: OWN_NAME,
  nameOverride: OWN_NAME,
  'global.imageRegistry': text('registry'),
  'global.imagePullSecrets': names('pod.imagePullSecrets'),
  ...below('image', IMAGE),
  clusterDomain: text('clusterDomain'),
  commonLabels: texts('labels'),
  ...POD,
  ...below('podSecurityContext', securityContext(USER)),
  ...below('securityContext', securityContext(USER)),
  ...below('serviceAccount', serviceAccount('automount')),
  ...below('affinity', AFFINITY),
  ...below('resources', resources('$redis')),
  ...below('service', service('access.master')),
  extraConfig: redisConf,
  valkeyLogLevel: (draft, level, key) => redisConf(draft, `loglevel ${level}`, key),
  'auth.enabled': ifTrue('$auth', 'password'),
  'auth.usersExistingSecret': text('auth.secret.name'),
  'auth.aclUsers': aclUsers,
  'auth.aclConfig': not("not copied, because the value may contain passwords; add each user to 'auth.users'"),
  'replica.enabled': ifTrue('$replicated'),
  'replica.replicas': count('$replicas'),
  'replica.minReplicasToWrite': count('writeSafety.minReplicasToWrite'),
  'replica.minReplicasMaxLag': seconds('writeSafety.maxLag'),
  'replica.replicationUser': is('default', 'not needed: replication has its own user'),
  'replica.service.enabled': ifTrue('$wantsRead'),
  ...below('sentinel', SENTINEL),
  ...below('persistence', { ...VOLUME, enabled: ifTrue('$volume') }),
  'tls.enabled': ifTrue('$tls'),
  'tls.existingSecret': text('tls.secret.name'),
  'tls.serverPublicKey': text('tls.secret.keys.certificate'),
  'tls.serverKey': text('tls.secret.keys.key'),
  'tls.caPublicKey': text('tls.secret.keys.ca'),
  'tls.requireClientCertificate': ifTrue('$tlsClients', 'required'),
  'metrics.enabled': ifTrue('metrics.exporter'),
  ...below('metrics.exporter.resources', resources('resources.exporter')),
  ...below('metrics.serviceMonitor', { ...monitor('ServiceMonitor'), extraLabels: texts('metrics.monitor.labels') }),
  ...below('metrics.podMonitor', { ...monitor('PodMonitor'), extraLabels: texts('metrics.monitor.labels') }),
  'metrics.prometheusRule.enabled': ifTrue('$rules'),
  'metrics.prometheusRule.extraLabels': texts('metrics.rules.labels'),
};

function markedAsOld(rule: ConversionRule): ConversionRule {
  return (draft, value, key) => {
    draft.setDefault('$before1.0', true);
    return rule(draft, value, key);
  };
}

function prepare(draft: TopologyDraft): void {
  draft.setDefault('$engine', 'valkey');
  // Before 1.0, `replica.replicas` did not count the primary.
  const replicas = draft.get<number>('$replicas');
  if (replicas !== undefined) draft.move('$replicas', 'servers', replicas + (draft.get('$before1.0') ? 1 : 0));
  if (!draft.get('$volume') && !draft.get('$replicated')) draft.setDefault('$noVolume', true);
  if (draft.get('$auth') !== 'password') draft.setDefault('$noPassword', true);
  if (draft.get('auth.secret.name') !== undefined) draft.setDefault('auth.secret.key', 'default');
  if (draft.get('$tls')) {
    draft.setDefault('tls.secret.keys.certificate', 'server.crt');
    draft.setDefault('tls.secret.keys.key', 'server.key');
  }
  if (draft.get('$sentinel'))
    draft.moveBelow(
      'access.master',
      undefined,
      "clients find the master through the Sentinels; set 'access.master' for a master Service",
    );
  else draft.setDefault('$wantsMaster', true);
}

/** The chart's Sentinels disable the `default` user, and have their own password even if the servers have none. */
function sentinelLogin(draft: TopologyDraft, objects: string): SentinelLogin | undefined {
  if (!draft.get('$sentinel')) return undefined;
  const name = draft.get<string>('$sentinelLoginSecret');
  const password =
    name === undefined
      ? { name: `${objects}-auth`, key: 'sentinel-password' }
      : { name, key: draft.get<string>('$sentinelLoginKey') ?? 'sentinel' };
  return { user: 'sentinel', password };
}

function differences(draft: TopologyDraft, settings: TopologySettings): string[] {
  const isColocated = draft.get('$sentinel') && !settings.hasSeparateSentinels;
  return [
    ...memoryDifference(draft, settings, 'the chart set no limit'),
    ...(draft.get('$replicated') ? [] : [`the topology runs ${settings.servers} servers; the chart ran only one`]),
    ...(isColocated ? ["the Sentinels run in the servers' pods; the chart gave them separate pods"] : []),
    ...(draft.get('$sentinel') && !settings.auth.sentinels
      ? ["clients log in to the Sentinels as they do to the servers; the chart's Sentinels had the user `sentinel`"]
      : []),
    ...draft.unlessSet('spread', 'each server needs a node of its own; `spread: preferred` lets servers share a node'),
  ];
}

/** The source format for the official chart, valkey-io/valkey-helm. The chart supports Sentinel since 1.0.0. */
export const VALKEY: SourceFormat = {
  id: 'valkey',
  title: 'the values of the official Valkey chart',
  table: TABLE,
  signatureKeys: [
    ...['replica.enabled', 'replica.replicas', 'auth.aclUsers', 'auth.aclConfig', 'auth.usersExistingSecret'],
    ...['dataStorage', 'valkeyConfig', 'valkeyLogLevel', 'sentinel.replicas', 'extraConfig'],
  ],
  defaults: { valkeyLogLevel: 'notice' },
  offByDefault: ['auth', 'replica', 'sentinel', 'tls', 'persistence', 'dataStorage', 'metrics'],
  sentinelsAreOptional: true,
  secretKey: 'default-password',
  secret: (objects) => `${objects}-auth`,
  sentinelLogin,
  prepare,
  differences,
  chart: 'valkey',
  services: (name) => [
    { old: name, routesTo: 'master' },
    { old: `${name}-read`, routesTo: 'read' },
    { old: `${name}-sentinel`, routesTo: 'sentinel' },
  ],
};
