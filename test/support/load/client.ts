import { readFileSync } from 'node:fs';
import type { Endpoint } from '../../../src/redis/endpoint.js';
import type { MasterWatch } from '../../../src/redis/master-watch.js';
import { ReconnectingConnection } from '../../../src/redis/reconnecting-connection.js';
import type { Discovery } from '../../../src/redis/sentinel.js';

/** The address of a server or Sentinel. */
export interface Address extends Pick<Endpoint, 'host' | 'port'> {
  /**
   * The name to verify in the TLS certificate.
   * @default - the host
   */
  readonly name?: string;
}

export interface Access {
  readonly sentinels: readonly Address[];
  /** The addresses of all servers, for observing them directly. */
  readonly servers: readonly Address[];
  readonly masterName: string;
  /** Returns the current password. It is called for each connection, so that rotation works. */
  readonly password: () => string | undefined;
  /**
   * Returns the current CA certificate in PEM format. It is called for each connection.
   * @default - no TLS
   */
  readonly ca?: () => string;
}

/** The command timeout, in milliseconds. After a timeout, the outcome of the command is unknown. */
export const COMMAND_TIMEOUT_MS = 1000;

/**
 * The connection timeout, in milliseconds. A dead node does not refuse connections, and 500 ms is ample on a cluster
 * network.
 */
const CONNECT_TIMEOUT_MS = 500;

/** The delay between connection attempts, in milliseconds. */
const RETRY_MS = 50;

/** A callback for connection events. */
type ConnectionListener = (event: string, detail: string) => void;

export function discoveryOf(access: Access): Discovery {
  const to = (host: string, port: number) => endpointOf({ host, port }, access);
  return {
    masterName: access.masterName,
    sentinels: () => access.sentinels.map(({ host, port }) => to(host, port)),
    server: to,
  };
}

/**
 * Opens a connection that finds the master through the Sentinels and follows failovers. `first` selects the Sentinel to
 * query first.
 */
export function masterConnection(
  access: Access,
  watch: MasterWatch,
  onEvent?: ConnectionListener,
  first = 0,
): ReconnectingConnection {
  return ReconnectingConnection.toMaster(discoveryOf(access), watch, { first, onEvent, retryMs: RETRY_MS });
}

/**
 * Opens a connection that stays with one server regardless of its role. It shows how long a partitioned master keeps
 * serving clients.
 */
export function pinnedConnection(
  address: Address,
  access: Access,
  onEvent?: ConnectionListener,
): ReconnectingConnection {
  return ReconnectingConnection.toServer(() => endpointOf(address, access), { onEvent, retryMs: RETRY_MS });
}

/** Opens a connection to a fixed address, such as the master Service. It reconnects if a command times out. */
export function plainConnection(
  address: Address,
  access: Access,
  onEvent?: ConnectionListener,
): ReconnectingConnection {
  return ReconnectingConnection.toServer(() => endpointOf(address, access), {
    onEvent,
    retryMs: RETRY_MS,
    closeOnTimeout: true,
  });
}

export function endpointOf({ host, port, name }: Address, { password, ca }: Pick<Access, 'password' | 'ca'>): Endpoint {
  const tls = ca && { ca: ca(), ...(name ? { servername: name } : {}) };
  return { host, port, password: password(), tls, connectTimeoutMs: CONNECT_TIMEOUT_MS };
}

/** Reads a password file and removes one trailing newline. */
export function readPassword(path: string): string {
  return readFileSync(path, 'utf8').replace(/\n$/, '');
}

/** Parses `host:port,host:port`. */
export function parseAddresses(text: string): Address[] {
  return text.split(',').map(addressIn);
}

/** Parses `host:port`. */
export function addressIn(text: string): Address {
  const match = /^(.+):(\d+)$/.exec(text);
  if (!match?.[1]) throw new Error(`an address must be host:port, got '${text}'`);
  return { host: match[1], port: Number(match[2]) };
}

export const now = (): number => performance.timeOrigin + performance.now();

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, Math.max(0, ms)));
