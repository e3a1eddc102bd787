import { type ClientFacts, type ClientUser, serviceVariables } from './client-facts.js';

/**
 * Returns the data of the ConfigMap `<name>-client`, which applications use with `envFrom` or as a volume. The variable
 * names match those that `bind()` sets. The data contains no passwords, only the names and keys of their Secrets.
 */
export function clientVariables(facts: ClientFacts): Record<string, string> {
  const { sentinels, password, sentinelPassword, users, tls } = facts;
  const [redisPort, sentinelPort] = facts.ports;
  const labels = Object.entries(facts.labels).map(([key, value]) => `${key}=${value}`);
  return {
    REDIS_SENTINELS: sentinels.join(','),
    REDIS_SENTINELS_JSON: JSON.stringify(sentinels),
    REDIS_SENTINEL_NODES: JSON.stringify(sentinels.map(hostAndPort)),
    REDIS_SENTINEL_SERVICE: facts.sentinelService,
    REDIS_SENTINEL_PORT: String(sentinelPort),
    REDIS_SERVER_PORT: String(redisPort),
    REDIS_MASTER_NAME: facts.masterName,
    ...serviceVariables(facts),
    REDIS_CLIENT_LABEL: labels.join(','),
    ...(users && { REDIS_USERS_JSON: JSON.stringify(users.map(userFields)), ...singleUserVariables(users) }),
    ...(password && { REDIS_SECRET: password.name, REDIS_SECRET_KEY: password.key }),
    ...(sentinelPassword && {
      REDIS_SENTINEL_SECRET: sentinelPassword.name,
      REDIS_SENTINEL_SECRET_KEY: sentinelPassword.key,
    }),
    ...(tls && {
      REDIS_TLS: 'true',
      REDIS_TLS_CLIENTS: tls.clients,
      REDIS_CA_SECRET: tls.ca.name,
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
  return { REDIS_USERNAME: user.name, REDIS_SECRET: user.password.name, REDIS_SECRET_KEY: user.password.key };
}

function hostAndPort(address: string): { host: string; port: number } {
  const [host = '', port] = address.split(':');
  return { host, port: Number(port) };
}
