import { connect as connectTcp, type Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import type { Failure } from './outcome.js';

/** A TCP address. The host is a hostname or an IP address without brackets. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/**
 * Parses `10.96.0.7:6379` or `[fd00::7]:6379`. The port may be omitted if `defaultPort` is given. Returns undefined if
 * the text is invalid.
 */
export function parseAddress(text: string, defaultPort?: number): Address | undefined {
  const match = /^(?:\[([0-9a-fA-F:.]+)\]|([^:[\],\s]+))(?::(\d{1,5}))?$/.exec(text);
  const host = match?.[1] ?? match?.[2];
  const port = Number(match?.[3] ?? defaultPort);
  return host !== undefined && port >= 1 && port <= 65535 ? { host, port } : undefined;
}

export function formatAddress({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

export type TlsConnectOptions = Pick<
  ConnectionOptions,
  'ca' | 'cert' | 'key' | 'secureContext' | 'servername' | 'checkServerIdentity' | 'rejectUnauthorized'
>;

/** The address of a server or Sentinel, with the settings for connecting to it. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
  /** The path of a Unix socket. If it is set, `host` and `port` are not used. */
  readonly path?: string;
  readonly password?: string;
  /**
   * The ACL user to log in as.
   * @default - the default user
   */
  readonly user?: string;
  /**
   * The TLS options.
   * @default - without TLS
   */
  readonly tls?: TlsConnectOptions;
  /**
   * The timeout for TCP, TLS and `AUTH` together, in milliseconds.
   * @default 1000
   */
  readonly connectTimeoutMs?: number;
}

export function authCommand({ user, password }: Pick<Endpoint, 'user' | 'password'>): string[] | undefined {
  if (password === undefined) return undefined;
  return user === undefined ? ['AUTH', password] : ['AUTH', user, password];
}

/** Whether an error reply to AUTH only means that the server requires no password. The connection is then usable. */
export function needsNoPassword(error: string): boolean {
  return /^ERR (AUTH .* without any password|Client sent AUTH)/.test(error);
}

/** How long a connection is idle before TCP keepalive probes start. The probes detect a peer that has disappeared. */
const KEEP_ALIVE_MS = 10_000;

const READ_BUFFER = Buffer.allocUnsafe(64 * 1024);

/**
 * Opens a TCP or TLS connection.
 * @param onData receives the data instead of the `data` event, which costs more CPU. A chunk is valid only during the call.
 */
export function dial({ host, port, path, tls }: Endpoint, onData?: (chunk: Buffer) => void): Socket {
  const callback = (length: number) => {
    onData?.(READ_BUFFER.subarray(0, length));
    return true;
  };
  const onread = onData && { buffer: READ_BUFFER, callback };
  const options = { host, port, onread, noDelay: true, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS };
  if (path !== undefined) return connectTcp({ path, onread });
  return tls ? connectTls({ ...options, ...tls }) : connectTcp(options);
}

const CLOSED_ERROR_CODES = ['ECONNRESET', 'ECONNABORTED', 'EPIPE'];

/**
 * Error codes that mean that this host cannot use an address family, such as IPv6. They give no information about the
 * peer.
 */
const NO_SUCH_FAMILY = ['EADDRNOTAVAIL', 'EAFNOSUPPORT', 'ENETUNREACH'];

const TLS_FAILURE =
  /^(ERR_TLS_|ERR_SSL_|ERR_OSSL_|CERT_|CRL_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|INVALID_CA$|INVALID_PURPOSE$|HOSTNAME_MISMATCH$|PATH_LENGTH_EXCEEDED$|EPROTO$)/;

/**
 * Converts a socket error to the outcome of a command. Only a refused or closed connection counts as `refused`. An
 * unreachable host or a DNS failure counts as `silent`, because the peer may still be running.
 */
export function outcomeOfError(error: NodeJS.ErrnoException, afterMs: number): Failure {
  if (error instanceof AggregateError) return outcomeOfAll(error.errors, afterMs);
  const { code = '', message } = error;
  // ENOENT means that a Unix socket does not exist.
  if (code === 'ECONNREFUSED' || code === 'ENOENT') return { kind: 'refused', message, isNotListening: true };
  if (CLOSED_ERROR_CODES.includes(code)) return { kind: 'refused', message };
  if (TLS_FAILURE.test(code)) return { kind: 'untrusted', message };
  return { kind: 'silent', afterMs, message };
}

/**
 * Converts the socket errors for a hostname with several IP addresses to one outcome. The outcome is `refused` only if
 * every usable address refused the connection. Node's `AggregateError` cannot be used as it is, because it has only the
 * first error's code, and no message.
 */
function outcomeOfAll(errors: readonly NodeJS.ErrnoException[], afterMs: number): Failure {
  const message = errors.map((error) => error.message).join('; ');
  const tried = errors.filter(({ code = '' }) => !NO_SUCH_FAMILY.includes(code));
  const isRefused = tried.length > 0 && tried.every(({ code }) => code === 'ECONNREFUSED');
  return isRefused ? { kind: 'refused', message, isNotListening: true } : { kind: 'silent', afterMs, message };
}
