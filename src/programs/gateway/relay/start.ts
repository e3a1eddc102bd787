import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import {
  CLOSE_REASONS,
  type CloseReason,
  isRelaySource,
  RELAY_SOURCE_PREFIX,
  type RelayAccess,
  type RelayEvent,
} from '../../../contract/relay.js';
import type { Address } from '../../../redis/endpoint.js';
import type { Logger } from '../../runtime/log.js';
import { counter, gauge, Histogram, type MetricFamily } from '../../runtime/metrics.js';
import type { RelayPort } from '../drive/host.js';
import { Relay } from '../drive/relay.js';
import { EchoDetector } from './echo-detector.js';
import { checkReadBuffer } from './read-buffer.js';
import { peerView, relayEndpoint, ServerLink } from './server-link.js';
import { Session, type SessionOwner } from './session.js';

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
  /** The bytes that the buffered requests and replies of all clients may use. */
  readonly bufferBytes: number;
}

export interface RunningRelay {
  /** Delivers the held replies before a switchover. */
  drain(): Promise<void>;
  metrics(): MetricFamily[];
  close(): void;
}

/** Starts the relay. It closes every new connection until the server is up and the agent has written `accessFile`. */
export async function startRelay(settings: RelaySettings, log: Logger<RelayEvent>): Promise<RunningRelay> {
  const { server, host, ports, accessFile } = settings;
  await checkReadBuffer(server.host);
  const report = new RelayReport(log);
  const access = (): RelayAccess => JSON.parse(readFileSync(accessFile, 'utf8'));
  const endpoint = () => relayEndpoint(server, access());
  const relay = new Relay({
    now: () => performance.now(),
    after: (ms, run) => setTimeout(run, ms).unref(),
    defer: setImmediate,
    access,
    connect: () => new ServerLink(endpoint()),
    askPeer: (peer, done) => void peerView({ host: peer, port: ports.read }, access).then(done),
    report,
  });
  const sessions = new Set<Session>();
  const echoes = new EchoDetector(sessions, endpoint);
  const owner: SessionOwner = {
    budget: { limit: settings.bufferBytes, used: 0 },
    submit: (forward) => relay.submit(forward),
    hold: (session, release) => relay.hold(session, release),
    mayEcho: () => echoes.check(),
    ended: (session) => {
      sessions.delete(session);
      relay.ended(session);
    },
  };
  let admitted = 0;
  const accept = (client: Socket, port: RelayPort) => {
    const refuse = () => client.destroy();
    const admit = () => {
      if (client.destroyed) return undefined;
      const session = new Session(client, { ...server, localAddress: sourceAddress(admitted++) }, owner);
      sessions.add(session);
      return session;
    };
    client.on('error', refuse);
    // If a replica replicates through the relay and announces one of the relay's ports, Sentinel connects to the
    // relay's own source address. Such connections are refused.
    if (isRelaySource(client.localAddress ?? '')) refuse();
    else relay.accept({ port, admit, refuse });
  };
  const options = {
    pauseOnConnect: true,
    allowHalfOpen: true,
    noDelay: true,
    keepAlive: true,
    keepAliveInitialDelay: KEEP_ALIVE_MS,
  };
  const listeners = (['master', 'read'] as const).map((port) => {
    const listener = createServer(options, (client) => accept(client, port));
    listener.maxConnections = MAX_CONNECTIONS;
    // All clients reconnect at once after a failover, and Node.js accepts only one in each turn of its event loop.
    return listener.listen({ host, port: ports[port], backlog: MAX_CONNECTIONS });
  });
  await Promise.all(listeners.map((listener) => once(listener, 'listening')));
  return {
    drain: () => new Promise((resolve) => relay.drain(resolve)),
    metrics: () => [
      gauge('relay_connections', 'Open client connections.', sessions.size),
      gauge('relay_held_bytes', 'Bytes of buffered requests and replies.', owner.budget.used),
      ...report.metrics,
    ],
    close: () => {
      for (const listener of listeners) listener.close();
      relay.close();
    },
  };
}

const LOG_INTERVAL_MS = 1000;

/**
 * Collects the relay's metrics: how long replies were held, and how many client connections were closed. Also logs why
 * they were closed.
 */
class RelayReport {
  private readonly latency = new Histogram([0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.1, 0.5, 2.5]);
  private readonly closedCounts = new Map<CloseReason, number>();
  private readonly loggedAt = new Map<CloseReason, number>();

  constructor(private readonly log: Logger<RelayEvent>) {}

  confirmed(seconds: number): void {
    this.latency.observe(seconds);
  }

  closed(reason: CloseReason, connections: number, cause: string): void {
    if (connections === 0) return;
    this.closedCounts.set(reason, (this.closedCounts.get(reason) ?? 0) + connections);
    const now = performance.now();
    if (now - (this.loggedAt.get(reason) ?? -Infinity) < LOG_INTERVAL_MS) return;
    this.loggedAt.set(reason, now);
    this.log({ event: 'connections-closed', reason, message: `Closed client connections (${connections}): ${cause}.` });
  }

  get metrics(): MetricFamily[] {
    return [
      this.latency.family(
        'relay_confirmation_seconds',
        'Time that replies waited for the replicas to confirm them (the longest wait in each batch).',
      ),
      counter(
        'relay_closed_connections_total',
        'Client connections that the relay closed, by reason.',
        CLOSE_REASONS.map((reason) => [{ reason }, this.closedCounts.get(reason) ?? 0]),
      ),
    ];
  }
}

/**
 * How many connections the relay opens from one loopback source address before it moves on to the next address.
 *
 * A single address would run out of ports at 470 connections per second, because a bound socket cannot reuse a port in
 * TIME_WAIT.
 *
 * The address should still change rarely. The Sentinels register a replica that connects through the relay once for
 * each address.
 */
const CONNECTIONS_PER_ADDRESS = 5000;
const ADDRESSES = 128;

/** Returns the source address of the relay's nth connection to its server, counted from 0. */
function sourceAddress(connection: number): string {
  return `${RELAY_SOURCE_PREFIX}${1 + (Math.floor(connection / CONNECTIONS_PER_ADDRESS) % ADDRESSES)}`;
}
