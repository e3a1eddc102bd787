import { MAX_MEMBERS, type Policy, readPolicy } from '../../../contract/policy.js';
import type { Transition } from '../tls/transition.js';
import { type Environment, EnvironmentReader } from '../../runtime/settings.js';

export type Engine = 'redis' | 'valkey';

/** What the agent is told by its environment. Times are ms, whatever the variable's unit is. */
export interface AgentSettings extends Policy {
  readonly namespace: string;
  readonly podName: string;
  /** The number at the end of the pod's name. */
  readonly ordinal: number;
  readonly topology: string;
  readonly masterName: string;
  readonly engine: Engine;
  readonly hasServer: boolean;
  readonly hasSentinel: boolean;
  readonly redisPort: number;
  readonly sentinelPort: number;
  readonly agentPort: number;
  /** Where clients' proxies are told what the server is. */
  readonly rolePort: number;
  /** Of redis.conf: where servers listen. */
  readonly bind: string;
  /** Where this pod's own server and Sentinel are reached. */
  readonly local: string;
  /** Host names or addresses, by ordinal. */
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  readonly quorum: number;
  /** Names and values for SENTINEL DEBUG. */
  readonly sentinelDebug: readonly string[];
  readonly persistent: boolean;
  /** The data is kept in snapshots, without an append-only file. */
  readonly snapshots: boolean;
  /** Of the server's container, as planned, bytes. */
  readonly memory: number;
  /** Of the servers' password, and of the Sentinels' unless they have another. Undefined: there is none. */
  readonly passwordFile?: string;
  /** Of the Sentinels' own password: `same` as the servers', or none. */
  readonly sentinelPassword: 'same' | 'none' | { readonly file: string };
  /** Of an exporter beside this agent. Undefined: there is none, or nothing wants a password. */
  readonly exporter?: { readonly passwordsFile: string; readonly port: number };
  /** Of the mounted certificate. Undefined: there is no TLS. */
  readonly tls?: TlsSettings;
  /** Undefined: all log in as the default user. */
  readonly users?: UserSettings;
  readonly configDir: string;
  readonly dataDir: string;
  readonly runDir: string;
  /** Where the passwords in force are kept: for the agent alone where there are users, else with all that a pod shares. */
  readonly keptDir: string;
}

/** Where a topology has TLS. */
export interface TlsSettings {
  readonly dir: string;
  readonly clients: 'none' | 'optional' | 'required';
  /** Plain text is taken too. Undefined: nobody listens without TLS. */
  readonly transition?: Transition;
}

/** Where a topology has users. */
export interface UserSettings {
  /** Holds a file with the password of each user that is not the topology's own. */
  readonly dir: string;
  /**
   * What becomes of the default user: `closed` lets nobody in; `open` lets in whoever has the topology's password; `used`
   * besides leaves the topology itself logged in as it.
   */
  readonly default: 'closed' | 'open' | 'used';
}

export class SettingsError extends Error {}

const MAX_PORT = 65_535;

/** @throws SettingsError - with every fault that there is, in one line */
export function readSettings(environment: Environment): AgentSettings {
  const read = new EnvironmentReader(environment);
  const parts = read.oneOf('PARTS', ['server sentinel', 'server', 'sentinel']);
  const hasServer = parts.includes('server');
  const hasSentinel = parts.includes('sentinel');
  const podName = read.text('POD_NAME', /^.*-\d+$/, 'a name that ends in the ordinal, as a StatefulSet gives it');
  const ordinal = Number(/\d+$/.exec(podName)?.[0] ?? 0);
  const servers = read.hosts('SERVERS');
  const sentinels = read.hosts('SENTINELS');
  const persistent = read.oneOf('PERSISTENT', ['yes', 'snapshots', 'no']);
  if (hasServer) read.place('SERVERS', servers, ordinal);
  if (hasSentinel) read.place('SENTINELS', sentinels, ordinal);
  const settings: AgentSettings = {
    ...readPolicy(read),
    namespace: read.text('NAMESPACE'),
    podName,
    ordinal,
    topology: read.text('TOPOLOGY'),
    masterName: read.text('MASTER_NAME', /^[\w.-]+$/, 'letters, digits, dots, dashes and underscores'),
    engine: read.oneOf('ENGINE', ['redis', 'valkey']),
    hasServer,
    hasSentinel,
    redisPort: read.number('REDIS_PORT', 1, MAX_PORT),
    sentinelPort: read.number('SENTINEL_PORT', 1, MAX_PORT),
    agentPort: read.number('AGENT_PORT', 1, MAX_PORT),
    rolePort: read.number('ROLE_PORT', 1, MAX_PORT),
    bind: read.text('BIND'),
    local: read.text('LOCAL'),
    servers,
    sentinels,
    quorum: read.number('QUORUM', 1, MAX_MEMBERS),
    sentinelDebug: read.pairs('SENTINEL_DEBUG'),
    persistent: persistent !== 'no',
    snapshots: persistent === 'snapshots',
    memory: read.number('MEMORY_MIB', 1, 999_999_999) * 2 ** 20,
    passwordFile: read.passwordFile('PASSWORD_FILE'),
    sentinelPassword: sentinelPassword(read, environment),
    exporter: exporter(read, environment),
    tls: tls(read, environment),
    users: users(read, environment),
    configDir: read.path('CONFIG_DIR'),
    dataDir: read.path('DATA_DIR'),
    runDir: read.path('RUN_DIR'),
    keptDir: read.path(environment.KEPT_DIR === undefined ? 'RUN_DIR' : 'KEPT_DIR'),
  };
  if (read.faults.length > 0) throw new SettingsError(`environment: ${read.faults.join('; ')}`);
  return settings;
}

function sentinelPassword(read: EnvironmentReader, environment: Environment): AgentSettings['sentinelPassword'] {
  if (environment.SENTINEL_PASSWORD_FILE === undefined) return 'same';
  const file = read.passwordFile('SENTINEL_PASSWORD_FILE');
  return file === undefined ? 'none' : { file };
}

function exporter(read: EnvironmentReader, environment: Environment): AgentSettings['exporter'] {
  if (environment.EXPORTER_PASSWORDS === undefined) return undefined;
  return { passwordsFile: read.path('EXPORTER_PASSWORDS'), port: read.number('EXPORTER_PORT', 1, MAX_PORT) };
}

function tls(read: EnvironmentReader, environment: Environment): AgentSettings['tls'] {
  if (environment.TLS_DIR === undefined) return undefined;
  const clients = read.oneOf('TLS_CLIENTS', ['none', 'optional', 'required']);
  return { dir: read.path('TLS_DIR'), clients, transition: transition(read, environment) };
}

function transition(read: EnvironmentReader, environment: Environment): Transition | undefined {
  if (environment.TLS_TRANSITION === undefined) return undefined;
  const ports = (part: string) => ({
    plain: read.number(`${part}_PLAIN_PORT`, 1, MAX_PORT),
    tls: read.number(`${part}_TLS_PORT`, 1, MAX_PORT),
  });
  const stage = read.oneOf('TLS_TRANSITION', ['accept', 'prefer']);
  return { stage, redis: ports('REDIS'), sentinel: ports('SENTINEL') };
}

function users(read: EnvironmentReader, environment: Environment): AgentSettings['users'] {
  if (environment.USERS_DIR === undefined) return undefined;
  return { dir: read.path('USERS_DIR'), default: read.oneOf('DEFAULT_USER', ['closed', 'open', 'used']) };
}
