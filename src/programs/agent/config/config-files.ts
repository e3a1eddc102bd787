import { createHash } from 'node:crypto';
import { fillTemplate, type PlaceholderValues } from '../../../contract/config-template.js';
import { TLS_FILES } from '../../runtime/tls-files.js';
import { epochLimit } from '../protocol/state.js';
import type { MemberAddress, SentinelEpochs } from '../state/observed-state.js';
import type { AgentTlsSettings } from './agent-settings.js';

/**
 * A port on which nothing listens. `REPLICAOF` with the server's own address and this port makes the server a replica
 * without a master. The server's real port would not work: with TLS, the server would block for 5 s in the replication
 * handshake, waiting for its own reply.
 */
export const CLOSED_PORT = 1;

/** The logins that a server or Sentinel accepts. */
export interface ProcessAuth {
  /** The value of `requirepass`. Undefined if the template has no such line. */
  readonly password?: string;
  /** The `user` directives. */
  readonly userLines: readonly string[];
}

/** The settings that the configuration files of servers and Sentinels have in common. */
interface ProcessConfInput {
  /** The file's template, from the ConfigMap. */
  readonly template: string;
  readonly bind: string;
  readonly port: number;
  readonly dir: string;
  /** The address that the process announces to its peers. */
  readonly me: MemberAddress;
  readonly auth: ProcessAuth;
  /** The TLS settings. Undefined without TLS. */
  readonly tls?: TlsConfig;
}

export interface RedisConfInput extends ProcessConfInput {
  /** The directives that the server needs to load its data files. @default - none */
  readonly loadDirectives?: readonly string[];
  /** The default for `busy-reply-threshold`, in milliseconds. */
  readonly busyReplyMs: number;
  /** The relay's port, which the server announces, and the server's socket for the relay. @default - there is no relay */
  readonly relay?: { readonly port: number; readonly socket: string };
  /** The path of the PID file. See `pidFilePath`. */
  readonly pidFile: string;
  /** The credentials that the server uses to replicate from a master. */
  readonly login: Login;
}

/**
 * Fills in `redis.conf` for one start of the server. The server always starts sealed, as a replica without a master.
 * @throws Error if the template does not match the input
 */
export function redisConf(input: RedisConfInput): string {
  return fillTemplate('redis.conf', input.template, {
    ...processValues('redis', input),
    ...loginValues('replication', input.login),
    'announced-port': input.relay?.port ?? input.port,
    'relay-socket': input.relay && quoted(input.relay.socket),
    'busy-reply-ms': input.busyReplyMs,
    'pid-file': quoted(input.pidFile),
    'load-directives': input.loadDirectives ?? [],
    'closed-port': CLOSED_PORT,
  });
}

export interface SentinelConfInput extends ProcessConfInput, Required<PreviousSentinelState> {
  readonly redisPort: number;
  /** The path of the Unix socket for the gateway. */
  readonly socket: string;
  readonly masterName: string;
  readonly servers: readonly MemberAddress[];
  readonly sentinels: readonly MemberAddress[];
  readonly sentinelIds: readonly string[];
  /** The credentials that the Sentinel uses for the servers. */
  readonly serverLogin: Login;
  /** The credentials that the Sentinel uses for other Sentinels. */
  readonly sentinelLogin: Login;
  /** Replaces the template's `down-after-milliseconds`. */
  readonly downAfter?: number;
}

/**
 * Renders a complete `sentinel.conf`, with all replicas and Sentinels, for every start. The file that Sentinel last
 * wrote is not reused, because it can contain stale addresses, or duplicates that keep Sentinel from starting. The
 * Sentinel keeps its ID and announces its Service's address, so that the other Sentinels do not count it twice after a
 * restart.
 * @throws Error if the template does not match the input
 */
export function sentinelConf(input: SentinelConfInput): string {
  const { masterName, port, redisPort, me, master, servers, sentinels, sentinelIds, downAfter } = input;
  const config = fillTemplate('sentinel.conf', input.template, {
    ...processValues('sentinel', input),
    ...loginValues('peer', input.sentinelLogin),
    ...loginValues('server', input.serverLogin),
    'announced-port': port,
    'gateway-socket': quoted(input.socket),
    'sentinel-id': sentinelIds[sentinels.indexOf(me)],
    'master-address': master,
    'master-port': redisPort,
    'config-epoch': input.configEpoch,
    'leader-epoch': input.leaderEpoch,
    'current-epoch': input.currentEpoch,
    'known-replicas': servers
      .filter((server) => server !== master)
      .map((server) => `sentinel known-replica ${masterName} ${server} ${redisPort}`),
    'known-sentinels': sentinels.flatMap((sentinel, ordinal) =>
      sentinel === me ? [] : `sentinel known-sentinel ${masterName} ${sentinel} ${port} ${sentinelIds[ordinal]}`,
    ),
  });
  return downAfter === undefined ? config : `${config}sentinel down-after-milliseconds ${masterName} ${downAfter}\n`;
}

/**
 * Derives a stable ID of 40 hex digits. It serves as a Sentinel's `myid`, or as an agent's ID in a Sentinel election.
 */
export function identity(...words: readonly (string | number)[]): string {
  return createHash('sha1').update(words.join('/')).digest('hex');
}

/** The state that is carried over from a Sentinel's previous configuration file. */
export interface PreviousSentinelState extends SentinelEpochs {
  readonly master?: MemberAddress;
}

/** Extracts the master and the epochs from `sentinel.conf`. A missing or invalid epoch is read as 0. */
export function readSentinelConf(text: string | undefined, masterName: string): PreviousSentinelState {
  let master: MemberAddress | undefined;
  const epochs = { configEpoch: 0, leaderEpoch: 0, currentEpoch: 0 };
  for (const line of (text ?? '').split('\n')) {
    const [sentinel, key, ...rest] = line.trim().split(/\s+/);
    if (sentinel !== 'sentinel') continue;
    if (key === 'monitor' && rest[0] === masterName) master ??= rest[1];
    else if (key === 'current-epoch') epochs.currentEpoch = epochOf(rest[0]);
    else if (key === 'config-epoch' && rest[0] === masterName) epochs.configEpoch = epochOf(rest[1]);
    else if (key === 'leader-epoch' && rest[0] === masterName) epochs.leaderEpoch = epochOf(rest[1]);
  }
  return { master, ...epochs };
}

function epochOf(word: string | undefined): number {
  return word !== undefined && /^\d+$/.test(word) && Number(word) < epochLimit(Date.now()) ? Number(word) : 0;
}

export interface ActivePasswords {
  /** The internal password from which this pod derives its logins. */
  readonly used: string;
  /** A second password that is also accepted. */
  readonly accepted?: string;
}

export interface Login {
  readonly user: string;
  readonly password: string;
}

function loginValues(prefix: string, { user, password }: Login): PlaceholderValues {
  return { [`${prefix}-user`]: user, [`${prefix}-password`]: quoted(password) };
}

/** Returns the values of the placeholders that both templates have. */
function processValues(part: 'redis' | 'sentinel', input: ProcessConfInput): PlaceholderValues {
  const { bind, port, dir, me, auth, tls } = input;
  return {
    'bind-addresses': bind,
    ...(tls ? tlsValues(part, port, tls) : { port }),
    'own-address': me,
    'data-directory': quoted(dir),
    password: auth.password === undefined ? undefined : quoted(auth.password),
    'acl-users': auth.userLines,
  };
}

/**
 * Returns the ports and certificate files of a server or Sentinel with TLS. While TLS is being turned on or off, the
 * process listens on two internal ports, and the agent listens on the public port.
 */
function tlsValues(part: 'redis' | 'sentinel', port: number, tls: TlsConfig): PlaceholderValues {
  const inner = tls.transition?.[part];
  const files = Object.entries(certificateFiles(tls.dir)).map(([name, path]) => [name, quoted(path)]);
  return { port: inner?.plain, 'tls-port': inner?.tls ?? port, ...Object.fromEntries(files) };
}

export function certificateFiles(dir: string): Record<string, string> {
  return {
    'tls-cert-file': `${dir}/${TLS_FILES.cert}`,
    'tls-key-file': `${dir}/${TLS_FILES.key}`,
    'tls-ca-cert-file': `${dir}/${TLS_FILES.ca}`,
  };
}

/** Quotes a value for a Redis configuration file. The value must not contain control characters. */
export function quoted(text: string): string {
  return `"${text.replace(/[\\"]/g, '\\$&')}"`;
}

export interface TlsConfig extends AgentTlsSettings {
  /**
   * The directory with the certificate's three files. The files in this directory never change, so the certificate and
   * the key always match.
   */
  readonly dir: string;
}
