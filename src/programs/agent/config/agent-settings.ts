import { MAX_MEMBERS, type Policy, readPolicy } from '../../../contract/policy.js';
import { MEMBER_REDIS_PORT } from '../../../contract/ports.js';
import { type Environment, type EnvironmentReader, readEnvironment } from '../../runtime/settings.js';
import type { ImportSettings } from '../state/observed-state.js';

export type EngineProgram = 'redis' | 'valkey';

/**
 * The agent's settings, read from its environment variables. All durations are in milliseconds, whatever unit the
 * variable has.
 */
export interface AgentSettings extends Policy {
  readonly namespace: string;
  readonly podName: string;
  /** The identifier of the pod's template, which the verification Job waits for. */
  readonly revision?: string;
  /** The pod's ordinal in its StatefulSet. */
  readonly ordinal: number;
  readonly topology: string;
  readonly masterName: string;
  readonly engine: EngineProgram;
  readonly hasServer: boolean;
  readonly hasSentinel: boolean;
  /** The port at which the servers are announced to Sentinels and clients. In the durable profile, it is the relay's. */
  readonly redisPort: number;
  /** The port on which the servers themselves listen. Agents and replicas connect to it. */
  readonly serverPort: number;
  readonly sentinelPort: number;
  readonly agentPort: number;
  /** The port on which the agent reports the server's role to the proxies that route clients to the master. */
  readonly rolePort: number;
  readonly peerPort: number;
  /**
   * The HTTP port of the gateway sidecar, which holds back the server's replies until replicas have confirmed the
   * writes. Undefined unless the profile is `durable`.
   */
  readonly gatewayPort?: number;
  /** The value of the `bind` directive. */
  readonly bind: string;
  /** The address at which the agent reaches the server and the Sentinel in its own pod. */
  readonly local: string;
  /** The hostnames or IP addresses of the servers, by ordinal. */
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  readonly quorum: number;
  /** The arguments for `SENTINEL DEBUG`. */
  readonly sentinelDebug: readonly string[];
  readonly persistent: boolean;
  /** Whether the data is persisted as RDB snapshots instead of an AOF. */
  readonly snapshots: boolean;
  readonly imports: ImportSettings;
  /** The memory that the topology's configuration assigns to the server's container, in bytes. */
  readonly memory: number;
  /** The path of the mounted file with the internal password, from which the components' passwords are derived. */
  readonly internalPasswordFile: string;
  /** The path of the mounted file with the default user's password. Undefined without a password. */
  readonly passwordFile?: string;
  /** The default user's password on the Sentinels: the same as on the servers, none, or a separate one in a file. */
  readonly sentinelPassword: 'same' | 'none' | { readonly file: string };
  /** The exporter's password file and HTTP port. Undefined if the pod has no exporter. */
  readonly exporter?: { readonly passwordsFile: string; readonly port: number };
  /** The TLS settings. Undefined without TLS. */
  readonly tls?: AgentTlsSettings;
  readonly configDir: string;
  readonly dataDir: string;
  readonly runDir: string;
  /** The directory that stores the current passwords. Only the agent can access it. */
  readonly passwordsDir: string;
  /** The directory with the password files of users that have their own Secret. */
  readonly usersDir: string;
  /** The directory with the list of the applications' users, and all keys of the topology's Secret. */
  readonly aclDir: string;
}

export interface AgentTlsSettings {
  readonly dir: string;
  readonly clients: 'none' | 'optional' | 'required';
  /** Set while TLS is being turned on or off. Plaintext is then accepted too. */
  readonly transition?: TlsTransitionSettings;
}

/**
 * Reads the agent's settings from its environment variables.
 * @throws SettingsError if a variable is missing or invalid
 */
export function readSettings(environment: Environment): AgentSettings {
  return readEnvironment(environment, agentSettings);
}

function agentSettings(read: EnvironmentReader): AgentSettings {
  const parts = read.oneOf('PARTS', ['server sentinel', 'server', 'sentinel']);
  const hasServer = parts.includes('server');
  const hasSentinel = parts.includes('sentinel');
  const podName = read.text('POD_NAME', /^.*-\d+$/, 'a StatefulSet pod name, which ends in the ordinal');
  const ordinal = Number(/\d+$/.exec(podName)?.[0] ?? 0);
  const servers = read.hosts('SERVERS');
  const sentinels = read.hosts('SENTINELS');
  const persistent = read.oneOf('PERSISTENT', ['yes', 'snapshots', 'no']);
  const redisPort = read.port('REDIS_PORT');
  const isYes = (name: string) => read.has(name) && read.oneOf(name, ['yes', 'no']) === 'yes';
  const requireOwnHost = (name: string, hosts: readonly string[]) => {
    if (hosts.length === 0 || ordinal < hosts.length) return;
    read.problems.push(
      `${name} must name a host for ordinal ${ordinal}, got ${hosts.length} host(s): ${hosts.join(' ')}`,
    );
  };
  if (hasServer) requireOwnHost('SERVERS', servers);
  if (hasSentinel) requireOwnHost('SENTINELS', sentinels);
  return {
    ...readPolicy(read),
    namespace: read.text('NAMESPACE'),
    podName,
    revision: read.optional('REVISION'),
    ordinal,
    topology: read.text('TOPOLOGY'),
    masterName: read.text('MASTER_NAME', /^[\w.-]+$/, 'letters, digits, dots, dashes and underscores'),
    engine: read.oneOf('ENGINE', ['redis', 'valkey']),
    hasServer,
    hasSentinel,
    redisPort,
    serverPort: read.has('GATEWAY_PORT') ? MEMBER_REDIS_PORT : redisPort,
    sentinelPort: read.port('SENTINEL_PORT'),
    agentPort: read.port('AGENT_PORT'),
    rolePort: read.port('ROLE_PORT'),
    peerPort: read.port('PEER_PORT'),
    gatewayPort: read.has('GATEWAY_PORT') ? read.port('GATEWAY_PORT') : undefined,
    bind: read.text('BIND'),
    local: read.text('LOCAL'),
    servers,
    sentinels,
    quorum: read.number('QUORUM', 1, MAX_MEMBERS),
    sentinelDebug: read
      .text(
        'SENTINEL_DEBUG',
        /^\s*([A-Z-]+ \d+\s*)+$/,
        "pairs of a name and a number, such as 'TILT-PERIOD 5000 INFO-PERIOD 1000'",
      )
      .trim()
      .split(/\s+/),
    persistent: persistent !== 'no',
    snapshots: persistent === 'snapshots',
    imports: {
      isSite: isYes('STANDBY'),
      isFormerSite: read.optional('STANDBY') === 'no',
      mayRestore: isYes('RESTORE'),
      mayReceive: isYes('RECEIVE'),
    },
    memory: read.number('MEMORY_MIB', 1) * 2 ** 20,
    internalPasswordFile: read.path('INTERNAL_PASSWORD_FILE'),
    passwordFile: read.passwordFile('PASSWORD_FILE'),
    sentinelPassword: sentinelPassword(read),
    exporter: exporter(read),
    tls: tls(read),
    usersDir: read.path('USERS_DIR'),
    aclDir: read.path('ACL_DIR'),
    configDir: read.path('CONFIG_DIR'),
    dataDir: read.path('DATA_DIR'),
    runDir: read.path('RUN_DIR'),
    passwordsDir: read.path('KEPT_DIR'),
  };
}

function sentinelPassword(read: EnvironmentReader): AgentSettings['sentinelPassword'] {
  if (!read.has('SENTINEL_PASSWORD_FILE')) return 'same';
  const file = read.passwordFile('SENTINEL_PASSWORD_FILE');
  return file === undefined ? 'none' : { file };
}

function exporter(read: EnvironmentReader): AgentSettings['exporter'] {
  if (!read.has('EXPORTER_PASSWORDS')) return undefined;
  return { passwordsFile: read.path('EXPORTER_PASSWORDS'), port: read.port('EXPORTER_PORT') };
}

function tls(read: EnvironmentReader): AgentSettings['tls'] {
  if (!read.has('TLS_DIR')) return undefined;
  const clients = read.oneOf('TLS_CLIENTS', ['none', 'optional', 'required']);
  return { dir: read.path('TLS_DIR'), clients, transition: transition(read) };
}

function transition(read: EnvironmentReader): TlsTransitionSettings | undefined {
  if (!read.has('TLS_TRANSITION')) return undefined;
  const ports = (part: string) => ({
    plain: read.port(`${part}_PLAIN_PORT`),
    tls: read.port(`${part}_TLS_PORT`),
  });
  const stage = read.oneOf('TLS_TRANSITION', ['accept', 'prefer']);
  return { stage, redis: ports('REDIS'), sentinel: ports('SENTINEL') };
}

/** The ports on which the server or Sentinel listens inside the pod while TLS is being turned on or off. */
export interface InnerPorts {
  readonly plain: number;
  readonly tls: number;
}

/**
 * A step in turning TLS on or off. Servers and Sentinels accept plaintext and TLS on the same ports (see
 * `dual-mode-listener.ts`).
 * - `accept`: outgoing connections use plaintext, and IP addresses are announced.
 * - `prefer`: outgoing connections use TLS, and hostnames are announced.
 */
export interface TlsTransitionSettings {
  readonly stage: 'accept' | 'prefer';
  readonly redis: InnerPorts;
  readonly sentinel: InnerPorts;
}

/** Returns the first address of a `bind` directive, or undefined if the directive means all addresses. */
export function listenHostOf(bind: string): string | undefined {
  return bind.startsWith('*') ? undefined : bind.split(' ')[0];
}

/**
 * Returns the `bind` directive for the server and the Sentinel. While TLS is being turned on or off, they listen only
 * on the pod-local address, behind the agent's listener.
 */
export function bindOf({ tls, bind, local }: Pick<AgentSettings, 'tls' | 'bind' | 'local'>): string {
  return tls?.transition ? local : bind;
}
