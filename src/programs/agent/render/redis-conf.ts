import type { MemberAddress } from '../decide/observed-state.js';
import type { TlsConfig } from '../tls/tls-store.js';
import { type Login, listenDirectives, quoted } from './directives.js';

/**
 * A port on which nothing listens. `REPLICAOF` with the server's own address and this port makes the server a replica
 * without a master. The server's real port would not work: with TLS, the server would block for 5 s in the replication
 * handshake, waiting for its own reply.
 */
export const CLOSED_PORT = 1;

export interface RedisConfInput {
  /** The part of the configuration that all servers share, from the ConfigMap. */
  readonly common: string;
  readonly bind: string;
  readonly port: number;
  /** The default for `busy-reply-threshold`, in milliseconds. */
  readonly busyReplyMs: number;
  readonly dir: string;
  /** The path of the PID file. See `pidFilePath`. */
  readonly pidFile: string;
  /** The address that the server announces to its master. */
  readonly me: MemberAddress;
  readonly authLines: readonly string[];
  /** The credentials that the server uses to replicate from a master. */
  readonly login: Login;
  /** The TLS settings. Undefined without TLS. */
  readonly tls?: TlsConfig;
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
