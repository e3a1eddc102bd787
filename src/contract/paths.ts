/** The mount point of the ConfigMaps with the configuration, scripts and agent program. */
export const CONFIG_DIR = '/etc/redis-sentinel/config';

/** The mount point of the Secret with the internal password, from which the components' passwords are derived. */
export const INTERNAL_AUTH_DIR = '/etc/redis-sentinel/internal-auth';

export const INTERNAL_PASSWORD_FILE = `${INTERNAL_AUTH_DIR}/password`;

/** The mount point of the Secret with the password. */
export const AUTH_DIR = '/etc/redis-sentinel/auth';

export const PASSWORD_FILE = `${AUTH_DIR}/password`;

/** The mount point of the Secret with the Sentinels' password, if they have their own. */
export const SENTINEL_AUTH_DIR = '/etc/redis-sentinel/sentinel-auth';

export const SENTINEL_PASSWORD_FILE = `${SENTINEL_AUTH_DIR}/password`;

/** The mount point of the Secret with the TLS certificate, key and CA. */
export const TLS_DIR = '/etc/redis-sentinel/tls';

/** The directory with the list of the applications' ACL users, and all keys of the topology's Secret. */
export const ACL_DIR = '/etc/redis-sentinel/acl';

/** The directory with the passwords that are in other Secrets than the topology's, in one file per user. */
export const USERS_DIR = '/etc/redis-sentinel/users';

/**
 * An in-memory directory that holds all current passwords. Only the agent mounts this directory, because some of the
 * passwords must be hidden from the server and the Sentinel.
 */
export const KEPT_DIR = '/run/redis-sentinel-agent';

/** The file in KEPT_DIR with the internal password in use, and a second one that is accepted, each on its own line. */
export const KEPT_PASSWORDS_FILE = 'passwords';

/** The mount point of the program that a Job or Deployment runs. */
export const PROGRAM_DIR = '/etc/redis-sentinel/program';

/** The program that takes, tests and restores backups. */
export const BACKUP_PROGRAM = `${PROGRAM_DIR}/backup.cjs`;

/** The program that copies data during a migration. */
export const MOVER_PROGRAM = `${PROGRAM_DIR}/mover.cjs`;

/** The bridge program, which connects two disaster recovery sites (see `standbyOf`). */
export const BRIDGE_PROGRAM = `${PROGRAM_DIR}/bridge.cjs`;

/** The mount point of a proxy's configuration and scripts. */
export const PROXY_DIR = '/etc/redis-sentinel/proxy';

/** The mount point of the data volume, which also holds the Sentinel's state. */
export const DATA_DIR = '/data';

/**
 * An in-memory directory through which the containers of a pod communicate. It also holds the generated configuration,
 * which contains the password.
 */
export const RUN_DIR = '/run/redis-sentinel';

/**
 * The file in RUN_DIR that maps the topology's host names to IP addresses. It is mounted as /etc/hosts if the servers
 * announce host names instead of IP addresses.
 */
export const HOSTS_FILE = 'hosts';

/** The file in RUN_DIR that names the subdirectory with the current TLS certificate. The gateway sidecar reads it. */
export const CURRENT_CERTIFICATE_FILE = 'certificate';

/**
 * An in-memory directory that only the agent and the exporter mount. It holds the passwords in the exporter's format.
 */
export const EXPORTER_DIR = '/run/redis-sentinel-exporter';

export const EXPORTER_PASSWORDS = `${EXPORTER_DIR}/passwords.json`;

/** The Unix socket in the pod's run directory through which the gateway connects to its Sentinel. */
export const SENTINEL_SOCKET_FILE = 'sentinel.sock';
