import {
  DEFAULT_READY_TIMEOUT_SECONDS,
  DRILL_LIMIT_BOUNDS,
  DRILL_LIMIT_SECONDS,
  DRILL_WRITERS,
} from '../../contract/verification-limits.js';
import { type Address, formatAddress, type TlsConnectOptions } from '../../redis/endpoint.js';
import { type Environment, type EnvironmentReader, readEnvironment, readPasswordFile } from '../runtime/settings.js';
import { messageOf } from './finding.js';

/**
 * The modes of the verification Job.
 * - `verify`: runs the checks, and changes only its own keys.
 * - `switchover`: runs the checks, and then switches the master under load.
 * - `observe`: runs the checks, and then waits under load for a failover that the user causes.
 */
export const MODES = ['verify', 'switchover', 'observe'] as const;
export type JobMode = (typeof MODES)[number];

export interface DrillSettings {
  readonly mode: Exclude<JobMode, 'verify'>;
  readonly limitSeconds: number;
  readonly writers: number;
  /**
   * Whether every acknowledged write must survive even a crash, as in the durable profile.
   * @default false
   */
  readonly isLossless?: boolean;
}

export interface ClientService {
  readonly address: Address;
  readonly target: 'sentinel' | 'master' | 'read';
}

export interface ProgramSettings {
  readonly mode: JobMode;
  readonly topology: string;
  readonly masterName: string;
  /** The address of each individual Sentinel. */
  readonly sentinels: readonly Address[];
  /** Whether the topology has the durable profile. */
  readonly isDurable?: boolean;
  readonly services: readonly ClientService[];
  readonly servers: number;
  readonly quorum: number;
  readonly minReplicas: number;
  readonly maxLagSeconds: number;
  /** The agents' HTTP port. Without it, the check that needs an agent is skipped. */
  readonly agentPort?: number;
  /** The agents of all pods with a server or a Sentinel. Without them, the pods' requirements are not checked. */
  readonly memberAgents?: readonly Address[];
  /** The revisions of the pods that the Job waits for. Undefined if it checks whichever pods are running. */
  readonly revisions?: readonly string[];
  /**
   * The ACL user for the servers and Sentinels.
   * @default - the default user
   */
  readonly user?: string;
  /** The password of `user`. */
  readonly password?: string;
  /** The processes that accept applications without a password. Undefined if all require one. */
  readonly withoutPassword?: 'all' | 'sentinels';
  /** The CA bundle and the optional client certificate, in PEM format. Undefined without TLS. */
  readonly tls?: Pick<TlsConnectOptions, 'ca' | 'cert' | 'key'>;
  /**
   * The host at which clients outside the cluster connect (`access.external`). Every certificate must be valid for it.
   */
  readonly externalHost?: string;
  readonly readyTimeoutSeconds: number;
  /** The number of keys to compare between the master and each replica. Undefined if no data is compared. */
  readonly compareKeys?: number;
  /**
   * The settings for checking a topology that gets its initial data from elsewhere, such as a migration or a restore.
   * Undefined for other topologies.
   */
  readonly receiving?: {
    /** The servers' agents, by ordinal. */
    readonly agents: readonly Address[];
    /**
     * Whether the topology keeps receiving data until a user starts the cutover. If true, the topology counts as
     * healthy once it holds a complete copy of the data. False for a restore, which needs no cutover.
     */
    readonly awaitsCutover: boolean;
  };
  /** The settings of the failover drill. Undefined in `verify` mode. */
  readonly drill?: DrillSettings;
}

/**
 * Reads the Job's settings from the environment and the mounted Secrets.
 * @throws SettingsError if a variable is missing or invalid, or a mounted file cannot be read
 */
export function readSettings(environment: Environment): ProgramSettings {
  const defaults = { MODE: 'verify', READY_TIMEOUT: `${DEFAULT_READY_TIMEOUT_SECONDS}` };
  return readEnvironment({ ...defaults, ...environment }, (read) => {
    const mode = read.oneOf('MODE', MODES);
    const password = readPassword(read, 'PASSWORD_FILE');
    return {
      mode,
      topology: read.text('TOPOLOGY', /^[a-z]([-a-z0-9]*[a-z0-9])?$/, "a topology's name"),
      masterName: read.text('MASTER_NAME', /^[\w.-]+$/, "letters, digits, '.', '-', '_'"),
      sentinels: readSentinels(read),
      ...(read.has('HOLDS_REPLIES') && { isDurable: true }),
      services: readServices(read),
      servers: read.number('EXPECTED_SERVERS', 1),
      quorum: read.number('EXPECTED_QUORUM', 1),
      minReplicas: read.number('EXPECTED_MIN_REPLICAS', 0),
      maxLagSeconds: read.number('EXPECTED_MAX_LAG', 0),
      agentPort: read.has('AGENT_PORT') ? read.number('AGENT_PORT', 1) : undefined,
      memberAgents: read.has('MEMBER_AGENTS') ? read.addresses('MEMBER_AGENTS') : undefined,
      revisions: read.optional('REVISIONS')?.match(/\S+/g) ?? undefined,
      user: read.optional('USER_NAME'),
      password,
      withoutPassword: read.has('WITHOUT_PASSWORD')
        ? read.oneOf('WITHOUT_PASSWORD', ['all', 'sentinels'] as const)
        : undefined,
      tls: read.has('TLS_CA_FILE') ? readTls(read) : undefined,
      externalHost: read.optional('EXTERNAL_HOST'),
      readyTimeoutSeconds: read.number('READY_TIMEOUT', 1),
      compareKeys: read.has('COMPARE_KEYS') ? read.number('COMPARE_KEYS', 1) : undefined,
      receiving: read.has('AGENTS') ? readReceiving(read) : undefined,
      drill: mode === 'switchover' || mode === 'observe' ? readDrill(read, mode) : undefined,
    };
  });
}

function readSentinels(read: EnvironmentReader): Address[] {
  const sentinels = read.addresses('SENTINEL_ADDRESSES');
  const expected = read.number('EXPECTED_SENTINELS', 1);
  const distinct = new Set(sentinels.map(formatAddress)).size;
  if (distinct > 0 && expected > 0 && (distinct !== expected || sentinels.length !== expected)) {
    read.problems.push(
      `SENTINEL_ADDRESSES must name each of the ${expected} Sentinels once, because the Job checks every Sentinel`,
    );
  }
  return sentinels;
}

function readServices(read: EnvironmentReader): ClientService[] {
  return (['sentinel', 'master', 'read'] as const).flatMap((target) => {
    const variable = `${target.toUpperCase()}_SERVICE`;
    return read.has(variable) ? read.addresses(variable).map((address) => ({ address, target })) : [];
  });
}

function readReceiving(read: EnvironmentReader): ProgramSettings['receiving'] {
  return { agents: read.addresses('AGENTS'), awaitsCutover: read.oneOf('AWAITS_CUTOVER', ['yes', 'no']) === 'yes' };
}

function readDrill(read: EnvironmentReader, mode: DrillSettings['mode']): DrillSettings {
  const { min, max } = DRILL_LIMIT_BOUNDS;
  return {
    mode,
    limitSeconds: read.has('DRILL_LIMIT') ? read.number('DRILL_LIMIT', min, max) : DRILL_LIMIT_SECONDS[mode],
    writers: read.has('DRILL_WRITERS') ? read.number('DRILL_WRITERS', 1, DRILL_WRITERS.max) : DRILL_WRITERS.default,
    ...(read.has('HOLDS_REPLIES') && { isLossless: true }),
  };
}

function readTls(read: EnvironmentReader): ProgramSettings['tls'] {
  const pem = (name: string) => readMounted(read, name, read.optional(name));
  return { ca: pem('TLS_CA_FILE'), cert: pem('TLS_CERT_FILE'), key: pem('TLS_KEY_FILE') };
}

function readPassword(read: EnvironmentReader, name: string): string | undefined {
  const file = read.passwordFile(name);
  const password = readMounted(read, name, file);
  if (password === '') read.problems.push(`password file '${file}' is empty. Set the password in the mounted Secret`);
  return password;
}

function readMounted(read: EnvironmentReader, name: string, file: string | undefined): string | undefined {
  try {
    return file ? readPasswordFile(file) : undefined;
  } catch (error) {
    read.problems.push(`'${file}' (${name}) cannot be read: ${messageOf(error)}. Mount the Secret at that path`);
    return undefined;
  }
}
