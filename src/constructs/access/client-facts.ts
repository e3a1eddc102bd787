import { hasSeparateSentinelSecret } from '../kube/pod-set.js';
import { TLS_FILES } from '../kube/pod-template.js';
import type { NamedSecret } from '../kube/reference.js';
import type { TlsClients } from '../tls/tls.js';

/** The addresses, Secret names and labels that a client needs to connect to a topology. It contains no passwords. */
export interface ClientFacts {
  /** The name of the topology. */
  readonly topology: string;
  /**
   * The namespace of the topology. If it is undefined, the addresses resolve only for clients in the topology's
   * namespace.
   * @default - the namespace that the manifests are applied to
   */
  readonly namespace?: string;
  /** The master name that clients use to query the Sentinels. */
  readonly masterName: string;
  /**
   * The `host:port` of each Sentinel. The names are fully qualified if the namespace is known. Otherwise, they resolve
   * only in the topology's namespace.
   */
  readonly sentinels: readonly string[];
  /** The `host:port` of the Service in front of all Sentinels, for clients that accept only one address. */
  readonly sentinelService: string;
  /**
   * The `host:port` of the Service that routes to the master, for clients without Sentinel support.
   * @default - the Service does not exist
   */
  readonly master?: string;
  /**
   * The `host:port` of the Service that routes to the replicas.
   * @default - the Service does not exist
   */
  readonly read?: string;
  /**
   * The ports that a client's own egress NetworkPolicy must allow. They are the master's port, Sentinel's, and the port
   * for reads from replicas.
   */
  readonly ports: readonly number[];
  /** The labels that a client's pod needs to pass the topology's NetworkPolicy. */
  readonly labels: Readonly<Record<string, string>>;
  /**
   * The ACL users for applications. Each user has the same password on the servers and the Sentinels.
   * @default - clients log in as the default user
   */
  readonly users?: readonly ClientUser[];
  /**
   * The ACL users that an application gets only if it names one. Set instead of `users` with `defaultUser: used`.
   * @default - there are no such users
   */
  readonly pendingUsers?: readonly ClientUser[];
  /**
   * The Secret and key with the password of the servers' default user.
   * @default - no password is required, or `users` is set
   */
  readonly password?: NamedSecret;
  /**
   * The Secret and key with the password of the Sentinels' default user. It can be the same as `password`.
   * @default - no password is required, or `users` is set
   */
  readonly sentinelPassword?: NamedSecret;
  /** The TLS settings. Undefined if clients connect in plain text. */
  readonly tls?: ClientTls;
}

/** The settings that a client needs to connect with TLS. */
export interface ClientTls {
  /** The Secret and key with the CA certificates to trust. */
  readonly ca: NamedSecret;
  /** The client certificate policy (`tls-auth-clients`). */
  readonly clients: TlsClients;
}

/** An ACL user that an application logs in as. */
export interface ClientUser {
  /** The ACL user name. */
  readonly name: string;
  /** The Secret and key that hold the user's password. */
  readonly password: NamedSecret;
}

function clientDirectory(topology: string): string {
  return `/etc/redis-sentinel/${topology}`;
}

/** A Secret key that is mounted in a client's container, and the environment variable that holds the file's path. */
export interface ClientSecret {
  readonly name: string;
  readonly key: string;
  readonly volume: string;
  readonly directory: string;
  readonly file: string;
  readonly variable: string;
  readonly holds: 'password' | 'ca';
}

/**
 * Returns the named user. Without a name, returns the only user. Returns undefined if clients log in as the default
 * user.
 * @throws Error if the name is unknown, or if it is omitted and there are several users.
 */
export function userOf({ topology, users, pendingUsers }: ClientFacts, name?: string): ClientUser | undefined {
  return pendingUsers && name === undefined ? undefined : selectUser(topology, users ?? pendingUsers ?? [], name);
}

function selectUser(topology: string, users: readonly ClientUser[], name: string | undefined): ClientUser | undefined {
  const [first] = users;
  const names = users.map((user) => user.name).join(', ');
  if (name === undefined && users.length <= 1) return first;
  const found = users.find((user) => user.name === name);
  if (found) return found;
  const what = name === undefined ? 'got none' : `got '${name}'`;
  const allowed = users.length === 0 ? 'Remove it, because the topology has no users.' : `Choose one of ${names}.`;
  throw new Error(`'user' must be a user of the topology '${topology}', ${what}. ${allowed}`);
}

/**
 * Returns the environment variables that `bind()` sets, and the Secrets that it mounts.
 * @param user the ACL user, which is required if there are several
 */
export function clientEnvironment(facts: ClientFacts, prefix = 'REDIS', user?: string) {
  const directory = clientDirectory(facts.topology);
  const { sentinelPassword, tls } = facts;
  const chosen = userOf(facts, user);
  const password = chosen?.password ?? facts.password;
  const secrets: ClientSecret[] = [];
  const add = (secret: ClientFacts['password'], suffix: string, variable: string, isCa = false) => {
    if (secret)
      secrets.push({
        ...secret,
        volume: `redis-sentinel-${facts.topology}${suffix}`,
        directory: `${directory}${suffix}`,
        file: isCa ? TLS_FILES.ca : 'password',
        holds: isCa ? 'ca' : 'password',
        variable,
      });
  };
  add(password, '', `${prefix}_PASSWORD_FILE`);
  const other = !chosen && hasSeparateSentinelSecret({ servers: password, sentinels: sentinelPassword });
  if (other) add(sentinelPassword, '-sentinel', `${prefix}_SENTINEL_PASSWORD_FILE`);
  add(tls?.ca, '-tls', `${prefix}_CA_FILE`, true);
  const variables: Record<string, string> = {
    [`${prefix}_SENTINELS`]: facts.sentinels.join(','),
    [`${prefix}_MASTER_NAME`]: facts.masterName,
    ...serviceVariables(facts, prefix),
    ...(tls && { [`${prefix}_TLS`]: 'true' }),
    ...(chosen && { [`${prefix}_USERNAME`]: chosen.name }),
    ...Object.fromEntries(secrets.map(({ variable, directory, file }) => [variable, `${directory}/${file}`])),
  };
  return { variables, secrets };
}

/** Returns the variables with the addresses of the master and read Services, each with and without its port. */
function serviceVariables({ master, read }: ClientFacts, prefix = 'REDIS'): Record<string, string> {
  const variablesOf = (name: string, address: string | undefined) =>
    address === undefined ? {} : { [`${name}_ADDRESS`]: address, [`${name}_HOST`]: address.replace(/:\d+$/, '') };
  return { ...variablesOf(`${prefix}_MASTER`, master), ...variablesOf(`${prefix}_READ`, read) };
}

/**
 * Returns the data of the ConfigMap `<name>-client`, which applications use with `envFrom` or as a volume. The variable
 * names match those that `bind()` sets. The data contains no passwords, only the names and keys of their Secrets.
 *
 * `envFrom` sets every key, so no name may have another common meaning. For example, Laravel and NetBox read the master
 * name from `REDIS_SENTINEL_SERVICE`, and many applications read a password from `REDIS_SECRET`.
 */
export function clientVariables(facts: ClientFacts): Record<string, string> {
  const { sentinels, password, sentinelPassword, users, tls } = facts;
  const [redisPort, sentinelPort] = facts.ports;
  const labels = Object.entries(facts.labels).map(([key, value]) => `${key}=${value}`);
  return {
    REDIS_SENTINELS: sentinels.join(','),
    REDIS_SENTINELS_JSON: JSON.stringify(sentinels),
    REDIS_SENTINEL_NODES_JSON: JSON.stringify(sentinels.map(hostAndPort)),
    REDIS_SENTINEL_SERVICE_ADDRESS: facts.sentinelService,
    REDIS_SENTINEL_PORT: String(sentinelPort),
    REDIS_SERVER_PORT: String(redisPort),
    REDIS_MASTER_NAME: facts.masterName,
    ...serviceVariables(facts),
    REDIS_CLIENT_LABEL: labels.join(','),
    ...(users && { REDIS_USERS_JSON: JSON.stringify(users.map(userFields)), ...singleUserVariables(users) }),
    ...(password && { REDIS_PASSWORD_SECRET_NAME: password.name, REDIS_PASSWORD_SECRET_KEY: password.key }),
    ...(sentinelPassword && {
      REDIS_SENTINEL_PASSWORD_SECRET_NAME: sentinelPassword.name,
      REDIS_SENTINEL_PASSWORD_SECRET_KEY: sentinelPassword.key,
    }),
    ...(tls && {
      REDIS_TLS: 'true',
      REDIS_TLS_CLIENTS: tls.clients,
      REDIS_CA_SECRET_NAME: tls.ca.name,
      REDIS_CA_SECRET_KEY: tls.ca.key,
    }),
  };
}

function userFields({ name, password }: ClientUser) {
  return { name, secret: password.name, key: password.key };
}

/**
 * Returns variables with the user's name and Secret if there is exactly one ACL user, so that charts need not parse
 * `REDIS_USERS_JSON`.
 */
function singleUserVariables([user, ...others]: readonly ClientUser[]): Record<string, string> {
  if (!user || others.length > 0) return {};
  return {
    REDIS_USERNAME: user.name,
    REDIS_PASSWORD_SECRET_NAME: user.password.name,
    REDIS_PASSWORD_SECRET_KEY: user.password.key,
  };
}

function hostAndPort(address: string): { host: string; port: number } {
  const [host = '', port] = address.split(':');
  return { host, port: Number(port) };
}
