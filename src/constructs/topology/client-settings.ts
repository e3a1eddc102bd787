import { clientLabels, objectNames } from '../../contract/names.js';
import { REDIS_PORT, RELAY_READ_PORT, SENTINEL_PORT } from '../../contract/ports.js';
import type { ClientFacts } from '../access/client-facts.js';
import { listedUsers, secretsOf } from '../auth/password.js';
import type { SecretKey } from '../kube/pod-set.js';
import { type Tls, tlsSecretOf } from '../tls/tls.js';
import type { AuthSettings } from './props/auth.js';
import type { MemberSettings } from './props/members.js';
import type { NamingSettings } from './props/naming.js';
import type { ProfileProps } from './props/profile.js';
import type { SafetySettings } from './props/safety.js';
import type { TlsSettings } from './props/tls.js';

/** The settings of a topology that determine how clients connect. */
export interface ClientSettings
  extends Pick<NamingSettings, 'name' | 'namespace' | 'clusterDomain' | 'masterName'>,
    Omit<MemberSettings, 'quorum'>,
    Pick<SafetySettings, 'minReplicasToWrite'>,
    ProfileProps,
    AuthSettings,
    TlsSettings {
  /**
   * Whether each of the optional Services (for the master and for the replicas) exists.
   * @default - neither Service exists
   */
  readonly access?: AccessPresence;
}

/** The optional Services of a topology. Any truthy value means that the Service exists. */
export interface AccessPresence {
  /** Set if the Service `<name>-master` exists. @default - the Service does not exist */
  readonly master?: unknown;
  /** Set if the Service `<name>-read` exists. @default - the Service does not exist */
  readonly read?: unknown;
}

/** Derives the connection settings for clients from the settings that `Topology.resolve()` returns. */
export function clientFacts(settings: ClientSettings): ClientFacts {
  const { name, masterName, hasSeparateSentinels, access } = settings;
  const names = objectNames(name);
  const { servers, sentinels } = secretsOf(name, settings.auth);
  const users = listedUsers(name, settings.auth).map((user) => ({ name: user.name, password: user.secret }));
  const arePending = settings.auth.defaultUser === 'used';
  const hasUsers = users.length > 0 && !arePending;
  const count = hasSeparateSentinels ? settings.sentinels : settings.servers;
  const pod = (ordinal: number) => (hasSeparateSentinels ? names.sentinel(ordinal) : names.server(ordinal));
  return {
    topology: name,
    namespace: settings.namespace,
    masterName,
    sentinels: Array.from({ length: count }, (_, ordinal) => address(pod(ordinal), SENTINEL_PORT, settings)),
    sentinelService: address(names.sentinels, SENTINEL_PORT, settings),
    master: access?.master ? address(names.master, REDIS_PORT, settings) : undefined,
    read: access?.read ? address(names.read, REDIS_PORT, settings) : undefined,
    ports: [REDIS_PORT, SENTINEL_PORT, RELAY_READ_PORT],
    labels: clientLabels(name),
    ...(hasUsers && { users }),
    ...(arePending && { pendingUsers: users }),
    password: hasUsers ? undefined : keyOf(servers),
    sentinelPassword: hasUsers ? undefined : keyOf(sentinels),
    tls: settings.tls?.isUsedByClients ? tlsFacts(name, settings.tls) : undefined,
  };
}

function tlsFacts(topology: string, tls: Tls): ClientFacts['tls'] {
  const { name, keys } = tlsSecretOf(topology, tls);
  return { ca: { name, key: keys.ca }, clients: tls.clients };
}

/**
 * Returns `host:port`. The host is fully qualified if the namespace is known, so that it resolves from other
 * namespaces.
 */
function address(service: string, port: number, { namespace, clusterDomain }: ClientSettings): string {
  const host = namespace === undefined ? service : `${service}.${namespace}.svc.${clusterDomain}`;
  return `${host}:${port}`;
}

function keyOf(secret: SecretKey | undefined): ClientFacts['password'] {
  return secret && { name: secret.name, key: secret.key };
}
