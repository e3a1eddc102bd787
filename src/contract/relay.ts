import type { LogEvent } from './log.js';

/** The file in the pod's run directory that holds the `RelayAccess`. The agent rewrites it when a field changes. */
export const RELAY_ACCESS_FILE = 'relay.json';

/** The settings of the relay, which holds each reply in the durable profile until replicas have confirmed the write. */
export interface RelayAccess {
  readonly user?: string;
  readonly password?: string;
  /** The directory with `tls.crt` and `tls.key`. Undefined without TLS. */
  readonly tlsDir?: string;
  /** The addresses that the other servers of the topology announce. Only these replicas can confirm a reply. */
  readonly peers: readonly string[];
  /** The number of peers that must confirm. */
  readonly required: number;
  /** The maximum time that a reply is held before its connection is closed, in milliseconds. */
  readonly timeoutMs: number;
}

/** The gateway's HTTP path to which the agent POSTs before it pauses the master for a switchover. */
export const DRAIN_PATH = '/drain';

/**
 * The prefix of the relay's connection name in `CLIENT LIST`. The rest of the name is a random token, which another pod
 * needs in order to POST to `DRAIN_PATH/TOKEN`. Only clients that may run `CLIENT LIST` can therefore drain the relay.
 */
export const RELAY_CLIENT_PREFIX = 'relay-confirm-';

/**
 * The prefix of the loopback addresses from which the relay (the durable profile's proxy) connects to its server.
 *
 * The server does not listen on these addresses. If a replica connects through the relay, the master lists it under one
 * of them. If Sentinel could reach the master there, it would mistake the master for that replica, and make the master
 * replicate from itself.
 */
export const RELAY_SOURCE_PREFIX = '127.0.2.';

/** Whether an IP address, with or without a port, is one from which the relay connects to its server. */
export function isRelaySource(address: string): boolean {
  return address.replace(/^::ffff:/, '').startsWith(RELAY_SOURCE_PREFIX);
}

/** The reasons for which the relay closes a client's connection without sending its replies. */
export const CLOSE_REASONS = ['unconfirmed', 'server-unavailable', 'role-changed', 'not-master', 'overflow'] as const;
export type CloseReason = (typeof CLOSE_REASONS)[number];

/**
 * The event that the relay logs when it closes client connections, at most once a second for each reason. The metrics
 * count every connection.
 */
export interface RelayEvent extends LogEvent {
  readonly event: 'connections-closed';
  readonly reason: CloseReason;
}
