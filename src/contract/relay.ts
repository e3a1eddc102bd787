import type { LogEvent } from './log.js';

/** The file in the pod's run directory that holds the `RelayAccess`. The agent rewrites it when a field changes. */
export const RELAY_ACCESS_FILE = 'relay.json';

/** The file in the pod's run directory that names the agent's term. It is missing once the agent has promised a later one. */
export const TERM_FILE = 'term';

/** The command to which a relay itself replies with the content of `TERM_FILE`. */
export const TERM_COMMAND = 'relay.term';

/** The Unix socket in the pod's run directory through which the relay connects to its server. */
export const SERVER_SOCKET_FILE = 'redis.sock';

/** The settings of the relay: the durable profile's proxy, which delays replies until replicas confirm the write. */
export interface RelayAccess {
  readonly user?: string;
  readonly password?: string;
  /** The directory with `tls.crt` and `tls.key`. Undefined unless the relay connects to its peers with TLS. */
  readonly tlsDir?: string;
  /** The addresses that the topology's other servers announce. Only these replicas count when a write is confirmed. */
  readonly peers: readonly string[];
  /**
   * Maps other addresses that a peer may announce to its entry in `peers`. During a TLS transition, some servers announce
   * their hostname and others their IP address.
   */
  readonly aliases?: Readonly<Record<string, string>>;
  /** The number of `peers` that must confirm a write before the client gets the reply. */
  readonly required: number;
  /** How long a master without confirmations waits before it refuses reads, or counts as cut off, in milliseconds. */
  readonly timeoutMs: number;
}

/** The gateway's HTTP path to which the agent POSTs before it pauses the master for a switchover. */
export const DRAIN_PATH = '/drain';

/** The gateway's HTTP path that replies to a POST with the `HostConnections` of the relay's busiest clients. */
export const CLIENTS_PATH = '/clients';

/** The gateway's HTTP path whose response to a POST never ends, and has a byte at least every `GATEWAY_HEARTBEAT_MS`. */
export const GATEWAY_HEARTBEAT_PATH = '/heartbeat';
export const GATEWAY_HEARTBEAT_MS = 1000;
/** The byte before a heartbeat if a connection limit has refused a client since the previous heartbeat. */
export const REFUSAL_HEARTBEAT = '!';
/** The byte of a heartbeat if the relay fsyncs the master's file, so that the server need not. */
export const FSYNC_HEARTBEAT = 'f';
/** A gateway counts as hung after this many milliseconds without a heartbeat. */
export const GATEWAY_SILENCE_MS = 3500;

/** The reasons for which the durable profile's proxy closes a client's connection without sending pending replies. */
export const CLOSE_REASONS = [
  'unconfirmed',
  'server-unavailable',
  'role-changed',
  'not-master',
  'connection-limit',
  'no-login',
  'not-reading',
] as const;
export type CloseReason = (typeof CLOSE_REASONS)[number];

/**
 * An event of the durable profile's proxy (the relay). `connections-closed` is logged at most once a second for each
 * reason, but the metrics count every closed connection.
 */
export interface RelayEvent extends LogEvent {
  readonly event: 'connections-closed' | 'fsync-failed';
  readonly reason?: CloseReason;
}

/** The gateway's path to which the agent posts a list of `RevokedLogin`. The relay closes their connections. */
export const REVOKE_PATH = '/revoke';

export interface RevokedLogin {
  /** The name of the ACL user. */
  readonly name: string;
  /** The SHA-256 hash of the password, in hexadecimal. */
  readonly hash: string;
}

/** The gateway's path that returns a list of `DeniedClient`, the most recent one last. */
export const DENIALS_PATH = '/denials';

export interface DeniedClient {
  readonly host: string;
  /** The user that was denied a command, key or channel. Undefined for a failed login. */
  readonly user?: string;
  /** When the relay received the denial, in milliseconds since 1970. The server's `ACL LOG` uses the same clock. */
  readonly at: number;
}
