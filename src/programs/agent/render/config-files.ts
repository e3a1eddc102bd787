import { createHash } from 'node:crypto';
import { TLS_FILES } from '../../runtime/tls-files.js';
import type { MemberAddress, SentinelEpochs } from '../decide/observed-state.js';
import type { TlsConfig } from '../tls/tls-store.js';

/**
 * A port on which nothing listens. `REPLICAOF` with the server's own address and this port makes the server a replica
 * without a master. The server's real port would not work: with TLS, the server would block for 5 s in the replication
 * handshake, waiting for its own reply.
 */
export const CLOSED_PORT = 1;

/** The settings that the configuration files of servers and Sentinels have in common. */
interface ProcessConfInput {
  readonly bind: string;
  readonly port: number;
  readonly dir: string;
  /** The address that the process announces to its peers. */
  readonly me: MemberAddress;
  readonly authLines: readonly string[];
  /** The TLS settings. Undefined without TLS. */
  readonly tls?: TlsConfig;
}

export interface RedisConfInput extends ProcessConfInput {
  /** The part of the configuration that all servers share, from the ConfigMap. */
  readonly common: string;
  /** The default for `busy-reply-threshold`, in milliseconds. */
  readonly busyReplyMs: number;
  /** The path of the PID file. See `pidFilePath`. */
  readonly pidFile: string;
  /** The credentials that the server uses to replicate from a master. */
  readonly login: Login;
}

/**
 * Renders `redis.conf` for one start of the server. The server always starts sealed, as a replica without a master.
 * The file also sets `replica-priority 0`, so that Sentinel cannot promote an
 * empty replica. The agent raises the priority after the first sync.
 */
export function redisConf(input: RedisConfInput): string {
  const { common, busyReplyMs, bind, port, dir, pidFile, me, authLines, login, tls } = input;
  const lines = [
    // This line comes first, so that the user's configuration can override it.
    `busy-reply-threshold ${busyReplyMs}`,
    common.trimEnd(),
    `bind ${bind}`,
    ...listenDirectives('redis', port, tls),
    `dir ${quoted(dir)}`,
    `pidfile ${quoted(pidFile)}`,
    `replica-announce-ip ${me}`,
    `replica-announce-port ${port}`,
    ...authLines,
    ...(login.user === undefined ? [] : [`masteruser ${login.user}`]),
    ...(login.password === undefined ? [] : [`masterauth ${quoted(login.password)}`]),
    'replica-priority 0',
    `replicaof ${me} ${CLOSED_PORT}`,
  ];
  return `${lines.join('\n')}\n`;
}

export interface SentinelConfInput extends ProcessConfInput, Required<PreviousSentinelState> {
  /**
   * The part of the configuration that all Sentinels share, from the ConfigMap. It must follow the `sentinel monitor`
   * line.
   */
  readonly common: string;
  readonly redisPort: number;
  readonly masterName: string;
  readonly quorum: number;
  readonly servers: readonly MemberAddress[];
  readonly sentinels: readonly MemberAddress[];
  readonly sentinelIds: readonly string[];
  /** The credentials that the Sentinel uses for the servers. */
  readonly serverLogin: Login;
  /** The credentials that the Sentinel uses for other Sentinels. */
  readonly sentinelLogin: Login;
}

/**
 * Renders a complete `sentinel.conf`, with all replicas and Sentinels, for every start. The file that Sentinel last
 * wrote is not reused, because it can contain stale addresses, or duplicates that keep Sentinel from starting. The
 * Sentinel keeps its ID and announces its Service's address, so that the other Sentinels do not count it twice after a
 * restart.
 */
export function sentinelConf(input: SentinelConfInput): string {
  const { masterName: name, port, redisPort, me, master, serverLogin, sentinelLogin } = input;
  const lines = [
    ...listenDirectives('sentinel', port, input.tls),
    `bind ${input.bind}`,
    `dir ${quoted(input.dir)}`,
    ...input.authLines,
    ...(sentinelLogin.user === undefined ? [] : [`sentinel sentinel-user ${sentinelLogin.user}`]),
    ...(sentinelLogin.password === undefined ? [] : [`sentinel sentinel-pass ${quoted(sentinelLogin.password)}`]),
    `sentinel myid ${input.sentinelIds[input.sentinels.indexOf(me)]}`,
    `sentinel announce-ip ${me}`,
    `sentinel announce-port ${port}`,
    `sentinel monitor ${name} ${master} ${redisPort} ${input.quorum}`,
    ...(serverLogin.user === undefined ? [] : [`sentinel auth-user ${name} ${serverLogin.user}`]),
    ...(serverLogin.password === undefined ? [] : [`sentinel auth-pass ${name} ${quoted(serverLogin.password)}`]),
    input.common.trimEnd(),
    `sentinel config-epoch ${name} ${input.configEpoch}`,
    `sentinel leader-epoch ${name} ${input.leaderEpoch}`,
    `sentinel current-epoch ${input.currentEpoch}`,
  ];
  for (const server of input.servers) {
    if (server !== master) lines.push(`sentinel known-replica ${name} ${server} ${redisPort}`);
  }
  for (const [ordinal, sentinel] of input.sentinels.entries()) {
    if (sentinel !== me)
      lines.push(`sentinel known-sentinel ${name} ${sentinel} ${port} ${input.sentinelIds[ordinal]}`);
  }
  return `${lines.join('\n')}\n`;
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
  return word !== undefined && /^\d{1,15}$/.test(word) ? Number(word) : 0;
}

export interface ActivePasswords {
  /** The password that this pod logs in with. Undefined if authentication is disabled. */
  readonly used?: string;
  /** A second password that is also accepted. */
  readonly accepted?: string;
}

/**
 * Returns the configuration lines that set the passwords of the `default` user.
 *
 * A second password needs a `user` line, because `requirepass` takes only one. That line grants all permissions, or the
 * server would silently drop transactions when it loads its AOF.
 * @param rules ACL rules that remove some of these permissions. They must keep those that are needed to load an AOF.
 */
export function authDirectives({ used, accepted }: ActivePasswords, rules: readonly string[] = []): string[] {
  const user = (...passwords: string[]) => ['user default on', ...passwords, '~* &* +@all', ...rules].join(' ');
  if (used === undefined) return rules.length === 0 ? [] : [user('nopass')];
  const one = `requirepass ${quoted(used)}`;
  if (accepted !== undefined) return [one, user(quoted(`>${used}`), quoted(`>${accepted}`))];
  return rules.length === 0 ? [one] : [one, user(quoted(`>${used}`))];
}

export interface Login {
  readonly user?: string;
  readonly password?: string;
}

const AUTH_CLIENTS = { none: 'no', optional: 'optional', required: 'yes' } as const;

/**
 * Returns the port and TLS directives of a server or Sentinel. With TLS, the plaintext port is disabled. While TLS is
 * being turned on or off, the process listens on two internal ports, and the agent listens on the public port.
 */
function listenDirectives(part: 'redis' | 'sentinel', port: number, tls: TlsConfig | undefined): string[] {
  if (!tls) return [`port ${port}`];
  const inner = tls.transition?.[part];
  return [
    `port ${inner?.plain ?? 0}`,
    `tls-port ${inner?.tls ?? port}`,
    ...Object.entries(certificateFiles(tls.dir)).map(([name, path]) => `${name} ${quoted(path)}`),
    `tls-auth-clients ${AUTH_CLIENTS[tls.clients]}`,
    // This applies to a replica's connection to its master, and to all outgoing connections of a Sentinel.
    `tls-replication ${tls.transition?.stage === 'accept' ? 'no' : 'yes'}`,
    'tls-protocols "TLSv1.2 TLSv1.3"',
  ];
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
