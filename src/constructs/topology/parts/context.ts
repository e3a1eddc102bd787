import { isIP } from 'node:net';
import type { Construct } from 'constructs';
import { clientLabels, type Names, objectNames } from '../../../contract/names.js';
import { SENTINEL_PORT } from '../../../contract/ports.js';
import { BACKUP_USER, VERIFICATION_USER } from '../../../redis/internal-users.js';
import type { ProxyRole } from '../../access/haproxy.js';
import { redisTemplate, sentinelTemplate } from '../../agent/config-templates.js';
import { GeneratedSecret } from '../../auth/generated-secret.js';
import { listedUsers, Password } from '../../auth/password.js';
import { TEST_SERVER_CONFIG } from '../../backup/backups.js';
import { GATEWAY_PROGRAM } from '../../gateway/gateway-container.js';
import { mirrored } from '../../kube/images.js';
import { contentHash } from '../../kube/json.js';
import { collectObjects, type ManagedObject } from '../../kube/managed-object.js';
import { addConfigMap, metadata, type PartProps } from '../../kube/objects.js';
import type { SecretKey, Secrets } from '../../kube/pod-set.js';
import type { TlsSecret } from '../../kube/pod-template.js';
import { addProgram, scriptsFor } from '../../kube/program.js';
import { AGENT_PROGRAM, AGENT_SCRIPTS } from '../../kube/release-files.js';
import { bytes } from '../../schema/quantities.js';
import { SentinelConfig } from '../../sentinel/sentinel-config.js';
import { RedisConfig } from '../../server/redis-config.js';
import { addCertificate, tlsSecretOf } from '../../tls/tls.js';
import { sentinelUsers, serverUsers } from '../acl.js';
import { aclPropsOf, agentFacts, generatesInternalSecret, hasGateway, sentinelPods, serverPods } from '../members.js';
import type { TopologySettings } from '../settings.js';
import { addUserList, addUserSecrets } from './users.js';

/** The input of every function that adds a part of a topology. */
export interface TopologyContext {
  readonly scope: Construct;
  readonly settings: TopologySettings;
  readonly names: Names;
  readonly part: PartProps;
  /** The objects that have been added so far, except for custom resources. */
  readonly objects: readonly ManagedObject[];
  /** The proxy Services that are enabled: `master`, `read`, both or neither. */
  readonly proxyRoles: readonly ProxyRole[];
}

/** The ConfigMaps and Secrets that the pods mount. */
export interface Mounts {
  readonly configMapNames: readonly [config: string, ...programs: string[]];
  readonly secrets: Secrets;
  readonly tlsSecret?: TlsSecret;
}

export function contextOf(scope: Construct, settings: TopologySettings): TopologyContext {
  const { name: topology, namespace, labels, annotations, pod, podTemplate, defaultCpuLimit, images } = settings;
  return {
    scope,
    settings,
    names: objectNames(topology),
    objects: collectObjects(scope),
    part: { topology, namespace, labels, annotations, pod, podTemplate, defaultCpuLimit, runtime: images },
    proxyRoles: (['master', 'read'] as const).filter((role) => settings.access[role] !== undefined),
  };
}

/** The props with which the topology's own Jobs and Deployments connect to its servers. */
export function connectionProps({ settings, part }: TopologyContext, { secrets, tlsSecret }: Mounts) {
  const { name, masterName, tls } = settings;
  return {
    ...part,
    masterName,
    sentinelAddresses: sentinelAddresses(settings, SENTINEL_PORT),
    secrets,
    tls: tls?.isInUse && tlsSecret ? { secret: tlsSecret, clients: tls.clients } : undefined,
    clientLabels: clientLabels(name),
  };
}

/** Returns the `host:port` of each Sentinel, for the topology's own pods. */
export function sentinelAddresses(settings: TopologySettings, port: number): readonly string[] {
  return sentinelPods(settings).map((pod) => `${ownHost(pod, settings)}:${port}`);
}

/** Returns the host name of each server's Service, for the topology's own pods. */
export function serverHosts(settings: TopologySettings): readonly string[] {
  return serverPods(settings).map((pod) => ownHost(pod, settings));
}

/**
 * Returns the host name of a Service in the pod's own namespace. It never contains the `namespace` setting, because
 * Velero or Flux can apply the objects to another namespace, and that copy must not connect to the original. With TLS,
 * the name is fully qualified for certificate verification, and Kubernetes expands `$(NAMESPACE)` in the pod.
 */
function ownHost(service: string, { clusterDomain, tls }: TopologySettings): string {
  return tls?.isInUse ? `${service}.$(NAMESPACE).svc.${clusterDomain}` : service;
}

export function addMounts(context: TopologyContext): Mounts {
  const { scope, settings, part } = context;
  const { auth, tls, resources } = settings;
  const configMapNames = addConfig(context);
  const listed = listedUsers(settings.name, auth);
  const jobImage = auth.source.kind === 'generated' ? auth.source.image : undefined;
  const image = mirrored(settings.registry, jobImage) ?? settings.images.node;
  const { secrets } = new Password(scope, 'Password', {
    ...part,
    auth,
    listed,
    image,
    resources: resources.jobs,
  });
  addUserList(scope, settings, part);
  addUserSecrets(scope, settings, part, image);
  const elsewhere = listed.filter(({ secret }) => secret.name !== secrets.servers?.name);
  const users = new Map(elsewhere.map(({ name, secret }) => [name, secret]));
  const internal = addInternalSecret(context);
  users.set(VERIFICATION_USER, { name: internal.name, key: VERIFICATION_USER });
  if (settings.backup) users.set(BACKUP_USER, addBackupPassword(context));
  if (tls) addCertificate(scope, { ...part, tls, dnsNames: tlsNames(settings), ipAddresses: tlsAddresses(settings) });
  return {
    configMapNames,
    secrets: { ...secrets, internal, users },
    tlsSecret: tls && tlsSecretOf(settings.name, tls),
  };
}

/**
 * Adds the ConfigMaps of the server and Sentinel pods. One holds the configuration templates and scripts. The programs
 * are in separate ConfigMaps, so that configuration changes are easy to review.
 *
 * The ConfigMaps are immutable, and their names contain a hash of their content, so a change triggers a rolling update.
 * Running pods still use the old ConfigMaps, which must not be pruned until the update is complete.
 */
function addConfig({ scope, settings, names, part }: TopologyContext): Mounts['configMapNames'] {
  const acl = aclPropsOf(settings);
  const memoryLimit = bytes(settings.resources.sentinel.limits.memory);
  const facts = agentFacts(settings);
  const serverSettings = new RedisConfig(settings).render();
  const data = {
    'redis.conf': redisTemplate(facts, serverSettings),
    'sentinel.conf': sentinelTemplate(facts, new SentinelConfig({ ...settings, memoryLimit }).render()),
    ...(settings.backup && { [TEST_SERVER_CONFIG]: serverSettings }),
    'users.acl': serverUsers(acl),
    'sentinel-users.acl': sentinelUsers(acl),
    ...scriptsFor(part, AGENT_SCRIPTS),
  };
  const config = names.config(contentHash(data));
  addConfigMap(scope, 'Config', metadata(part, config), { immutable: true, data });
  return [
    config,
    ...addProgram(scope, 'Agent', part, metadata(part, names.agent), AGENT_PROGRAM),
    ...(hasGateway(settings) ? addProgram(scope, 'Gateway', part, metadata(part, names.gateway), GATEWAY_PROGRAM) : []),
  ];
}

/**
 * Returns the DNS names that the certificate must include: every Service in its short and qualified forms, every pod
 * under its headless Service, and the external host.
 */
function tlsNames(settings: TopologySettings): string[] {
  const { name, namespace, clusterDomain, access, hasSeparateSentinels } = settings;
  const names = objectNames(name);
  const servers = serverPods(settings);
  const sentinels = hasSeparateSentinels ? sentinelPods(settings) : [];
  const services = [
    ...servers,
    ...sentinels,
    names.serversHeadless,
    ...(hasSeparateSentinels ? [names.sentinelsHeadless] : []),
    names.sentinels,
    ...(access.master ? [names.master] : []),
    ...(access.read ? [names.read] : []),
    ...(settings.standbyOf ? [names.bridge] : []),
  ];
  const full = (service: string) => `${service}.${namespace}.svc.${clusterDomain}`;
  return [
    ...services.flatMap((service) => [
      service,
      `${service}.${namespace}`,
      `${service}.${namespace}.svc`,
      full(service),
    ]),
    ...servers.map((pod) => full(`${pod}.${names.serversHeadless}`)),
    ...sentinels.map((pod) => full(`${pod}.${names.sentinelsHeadless}`)),
    ...(access.external && isIP(access.external.host) === 0 ? [access.external.host] : []),
  ];
}

/**
 * Returns the IP addresses that the certificate must include, or undefined if there are none. They are 127.0.0.1 if
 * exporters are enabled, and the external host if it is an IP address.
 */
function tlsAddresses({ metrics, access: { external } }: TopologySettings): string[] | undefined {
  const addresses = [
    ...(metrics.exporter ? ['127.0.0.1'] : []),
    ...(external && isIP(external.host) !== 0 ? [external.host] : []),
  ];
  return addresses.length > 0 ? addresses : undefined;
}

/** Returns the Secret key with the internal password, and adds the Job that generates it if there is one. */
function addInternalSecret({ scope, settings, names, part }: TopologyContext): SecretKey {
  const secret = { name: settings.internalSecret ?? names.internalSecret, key: 'password' };
  if (!generatesInternalSecret(settings)) return { ...secret, optional: true };
  new GeneratedSecret(scope, 'InternalPassword', {
    ...part,
    secretName: secret.name,
    secretKey: secret.key,
    additionalKeys: [VERIFICATION_USER],
    image: settings.images.node,
    resources: settings.resources.jobs,
  });
  return { ...secret, optional: false, isGenerated: true };
}

/**
 * Returns the Secret with the password of the ACL user `backup`. Also adds a Job that generates the Secret, unless
 * `backup.passwordSecret` is set. The password is independent of the internal password, so that the pods that take
 * backups hold no password that allows writes.
 */
function addBackupPassword({ scope, settings, names, part }: TopologyContext): SecretKey {
  const existing = settings.backup?.passwordSecret;
  const secret = { name: existing ?? names.backupSecret, key: 'password', isGenerated: existing === undefined };
  if (existing === undefined) {
    new GeneratedSecret(scope, 'BackupPassword', {
      ...part,
      secretName: secret.name,
      secretKey: secret.key,
      image: settings.images.node,
      resources: settings.resources.jobs,
    });
  }
  return secret;
}
