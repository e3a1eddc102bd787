import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { RelayEvent } from '../../../contract/relay.js';
import type { Address } from '../../../redis/address.js';
import type { Logger } from '../../runtime/log.js';
import { gauge, type MetricFamily } from '../../runtime/metrics.js';
import { Relay, type RelayPort } from './relay.js';
import { RelayReport } from './report.js';

/**
 * The TCP keepalive time for client connections. The relay must detect dead clients itself, because the server's
 * keepalive only reaches the relay.
 */
const KEEP_ALIVE_MS = 60_000;
/** The maximum number of client connections on each port. It is the servers' default `maxclients`. */
const MAX_CONNECTIONS = 10_000;

export interface RelaySettings {
  readonly server: Address;
  /** The address to listen on. @default - all addresses */
  readonly host?: string;
  readonly ports: Readonly<Record<RelayPort, number>>;
  /**
   * The path of the file in which the agent writes the relay's credentials and the list of replicas, as a
   * `RelayAccess`.
   */
  readonly accessFile: string;
}

export interface RunningRelay {
  /** The secret that authorizes other pods to call `drain()`, which delivers the held replies before a switchover. */
  readonly drainToken: string;
  drain(): Promise<void>;
  metrics(): MetricFamily[];
  close(): void;
}

/** Starts the relay. It closes every new connection until the server is up and the agent has written `accessFile`. */
export async function startRelay(settings: RelaySettings, log: Logger<RelayEvent>): Promise<RunningRelay> {
  const { server, host, ports, accessFile } = settings;
  const report = new RelayReport(log);
  const relay = new Relay({ server, report, access: () => JSON.parse(readFileSync(accessFile, 'utf8')) });
  const options = {
    pauseOnConnect: true,
    allowHalfOpen: true,
    noDelay: true,
    keepAlive: true,
    keepAliveInitialDelay: KEEP_ALIVE_MS,
  };
  const listeners = (['master', 'read'] as const).map((port) => {
    const listener = createServer(options, (client) => relay.accept(client, port));
    listener.maxConnections = MAX_CONNECTIONS;
    return listener.listen({ host, port: ports[port] });
  });
  await Promise.all(listeners.map((listener) => once(listener, 'listening')));
  return {
    drainToken: relay.drainToken,
    drain: () => relay.drain(),
    metrics: () => [
      gauge('relay_connections', 'Open client connections.', relay.sessions.size),
      gauge('relay_held_bytes', 'Bytes of replies waiting for the replicas or for a slow client.', relay.bufferedBytes),
      ...report.metrics,
    ],
    close: () => {
      for (const listener of listeners) listener.close();
      relay.close();
    },
  };
}
