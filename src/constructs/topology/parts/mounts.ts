import { isIP } from 'node:net';
import { Names } from '../../../contract/names.js';
import { BACKUP_USER } from '../../../redis/internal-users.js';
import { GeneratedSecret, listedUsers, Password } from '../../auth/password.js';
import { GATEWAY_PROGRAM } from '../../gateway/gateway-container.js';
import { contentHash } from '../../kube/hash.js';
import { addConfigMap, metadata } from '../../kube/objects.js';
import type { SecretKey } from '../../kube/pod-set.js';
import { addProgram, scriptsFor } from '../../kube/program.js';
import { AGENT_PROGRAM, AGENT_SCRIPTS } from '../../kube/release-files.js';
import { bytes } from '../../schema/quantities.js';
import { SentinelConfig } from '../../sentinel/sentinel-config.js';
import { RedisConfig } from '../../server/redis-config.js';
import { addCertificate, tlsSecretOf } from '../../tls/tls.js';
import { sentinelUsers, serverUsers } from '../acl.js';
import { aclPropsOf, hasBackupUser, hasGateway, sentinelPods, serverPods } from '../members.js';
import type { TopologySettings } from '../settings.js';
import type { Mounts, TopologyContext } from './context.js';

export function addMounts(context: TopologyContext): Mounts {
  const { scope, settings, part } = context;
  const { auth, tls, resources } = settings;
  const configMapNames = addConfig(context);
  const listed = listedUsers(settings.name, auth, settings.verification !== undefined);
  const { secrets } = new Password(scope, 'Password', {
    ...part,
    auth,
    listed,
    image: settings.images.node,
    resources: resources.jobs,
  });
  const users = Object.fromEntries(listed.map(({ name, secret }) => [name, secret]));
  if (hasBackupUser(settings)) users[BACKUP_USER] = addBackupPassword(context);
  if (tls) addCertificate(scope, { ...part, tls, dnsNames: tlsNames(settings), ipAddresses: tlsAddresses(settings) });
  return {
    configMapNames,
    secrets: { ...secrets, ...(Object.keys(users).length > 0 && { users }) },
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
  const data = {
    'redis.conf': new RedisConfig(settings).render(),
    'sentinel.conf': new SentinelConfig({ ...settings, memoryLimit }).render(),
    ...(acl && { 'users.acl': serverUsers(acl), 'sentinel-users.acl': sentinelUsers(acl) }),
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
  const names = new Names(name);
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

/**
 * Returns the Secret with the password of the ACL user `backup`. Also adds a Job that generates the Secret, unless
 * `backup.passwordSecret` is set. The password is independent of the topology's password, so that the pods that take
 * backups hold no password that allows writes.
 */
function addBackupPassword({ scope, settings, names, part }: TopologyContext): SecretKey {
  const existing = settings.backup?.passwordSecret;
  const secret = { name: existing ?? names.backupSecret, key: 'password' };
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
