import { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import type { EngineKind } from '../../contract/engine/engine.js';
import type { HostConnections } from '../../contract/evidence.js';
import type { DeniedClient, RelayAccess, RelayEvent, RevokedLogin } from '../../contract/relay.js';
import { busiestHosts } from '../../redis/client-list.js';
import { ask } from '../../redis/connection.js';
import type { Logger } from '../runtime/log.js';
import { counter, gauge, type MetricFamily } from '../runtime/metrics.js';
import { AckRequester } from './evidence/ack-requester.js';
import { loadCommands } from './evidence/command-loader.js';
import { roundTripsPerSync, ServerKeyWatch } from './evidence/key-watch.js';
import { MasterFile } from './evidence/master-file.js';
import { askPeer, countReplicas, localEndpoint, peerEndpoint, ServerLink } from './evidence/server-link.js';
import { PeerWitness } from './evidence/witness.js';
import { type ListenerOptions, listen } from './net/listeners.js';
import { checkReadBuffer } from './net/read-buffer.js';
import { BufferBudget, type SocketOpener } from './net/wire.js';
import type { RelayPort } from './release/host.js';
import { Relay } from './release/relay.js';
import { RelayReport } from './report.js';
import { CommandTable } from './resp/commands.js';
import { Denials } from './session/denials.js';
import type { RelayPorts } from './session/published-ports.js';
import { closeRevoked } from './session/revocation.js';
import { SESSION_TICK_MS, Session, type SessionServices } from './session/session.js';
import { SharedConnections } from './session/shared-connections.js';

/** How long the server fsyncs by itself after a client has waited for that. */
const WAITAOF_PAUSE_MS = 60_000;

export interface RelaySettings extends ListenerOptions {
  /** The path of the server's Unix socket. */
  readonly serverSocket: string;
  readonly ports: RelayPorts;
  /** The path of the file in which the agent writes the `RelayAccess`. */
  readonly accessFile: string;
  /** The path of the file in which the agent names its term. */
  readonly termFile: string;
  /** The directory of the server's append-only files. */
  readonly aofDir: string;
  /** @default 'redis' */
  readonly engine?: EngineKind;
  /** See `RelayHost.maxStaleMs`. @default 0 */
  readonly maxStaleMs?: number;
  /** Whether the server has `io-threads` above 1. @default false */
  readonly hasIoThreads?: boolean;
  /** Returns the IP address of a peer that is known by its name. @default - the name is looked up in DNS */
  readonly ipOf?: (peer: string) => string | undefined;
  /** The bytes that the buffered requests and replies of all clients may use. */
  readonly bufferBytes: number;
  /** The `minDemand` of `SharedConnections`. */
  readonly sharingDemand?: number;
}

export interface RunningRelay {
  /** Delivers the held replies before a switchover. */
  drain(): Promise<void>;
  /** Returns the number of clients that the connection limit has refused. */
  refused(): number;
  /** Returns the addresses with the most connections. */
  hosts(): HostConnections[];
  denials(): DeniedClient[];
  /** Closes the connections that have logged in with these passwords. */
  revoke(logins: readonly RevokedLogin[]): void;
  /** Whether the relay fsyncs the master's file, so that the server need not. */
  fsyncs(): boolean;
  /** Emits `change` when that may have changed. */
  readonly fsyncEvents: EventEmitter;
  metrics(): MetricFamily[];
  close(): void;
}

/** Starts the relay. It closes every new connection until the server is up. */
export async function startRelay(settings: RelaySettings, log: Logger<RelayEvent>): Promise<RunningRelay> {
  const { serverSocket: path, ports, accessFile, maxConnections } = settings;
  await checkReadBuffer(settings.host ?? '127.0.0.1');
  const report = new RelayReport(log);
  const access = (): RelayAccess => JSON.parse(readFileSync(accessFile, 'utf8'));
  const term = (): string | undefined => {
    try {
      return readFileSync(settings.termFile, 'utf8');
    } catch {
      return undefined;
    }
  };
  const fsyncEvents = new EventEmitter();
  const file = new MasterFile(
    settings.aofDir,
    () => fsyncEvents.emit('change'),
    ({ message }) =>
      log({ event: 'fsync-failed', message: `No write is confirmed until the master changes: ${message}.` }),
  );
  const acks = new AckRequester((current) => localEndpoint(path, current), settings.engine === 'valkey');
  const addressOf = (peer: string) => ({ host: peer, port: ports.read, ip: settings.ipOf?.(peer) });
  const roundTrips = roundTripsPerSync(settings.engine ?? 'redis', settings.hasIoThreads ?? false);
  const relay = new Relay({
    now: () => performance.now(),
    after: (ms, run) => setTimeout(run, ms).unref(),
    defer: setImmediate,
    access,
    connect: () => new ServerLink(path, access(), acks),
    askPeer: (peer, done) => void askPeer(addressOf(peer), access).then(done),
    file,
    requestAcks: (current) => acks.request(current),
    term,
    reportsKeysInOrder: roundTrips < Infinity,
    watchKeys: (current, changed) => new ServerKeyWatch(localEndpoint(path, current), roundTrips, changed),
    connectWitness: (peer) => new PeerWitness(() => peerEndpoint(addressOf(peer), access())),
    maxStaleMs: settings.maxStaleMs ?? 0,
    report,
  });
  const sessions = new Set<Session>();
  const budget = new BufferBudget(settings.bufferBytes);
  const shared = new SharedConnections(path, budget, settings.sharingDemand);
  const commands = new CommandTable();
  const stopLoading = loadCommands(() => localEndpoint(path, access()), commands);
  let needsLogin: Promise<boolean> | undefined;
  const denials = new Denials();
  const services: SessionServices = {
    relay,
    denials,
    budget,
    commands,
    openServer: (onread) => connect({ path, allowHalfOpen: true, onread }),
    ports,
    shared,
    countReplicas: (args, signal) => countReplicas(path, access, args, signal),
    needsServerFsync: () => file.pause(WAITAOF_PAUSE_MS),
    term,
    loginOverdue: async (session) => {
      needsLogin ??= ask(localEndpoint(path), ['PING']).then(
        (outcome) => outcome.kind === 'denied' && outcome.message.startsWith('NOAUTH'),
      );
      if (!(await needsLogin) || session.hasLoggedIn) return;
      session.refuse('NOAUTH Authentication required.');
      report.closed('no-login', 1, 'a client did not log in within 10 s');
    },
    stoppedReading: () => report.closed('not-reading', 1, 'the server dropped a client that does not read its replies'),
    ended: (session) => sessions.delete(session),
  };
  const accept = (open: SocketOpener, port: RelayPort) => {
    relay.prepare();
    const session = new Session(open, port, services);
    sessions.add(session);
    if (sessions.size <= maxConnections) return;
    session.refuse('ERR max number of clients reached');
    const fix = 'Raise resources.gateway.memory';
    report.closed('connection-limit', 1, `the gateway has memory for only ${maxConnections} clients. ${fix}`);
  };
  const listeners = await Promise.all(
    (['master', 'read'] as const).map((port) => listen(ports[port], settings, (open) => accept(open, port))),
  );
  const ticks = setInterval(() => {
    needsLogin = undefined;
    shared.tick();
    for (const session of sessions) session.tick();
  }, SESSION_TICK_MS).unref();
  return {
    drain: () => new Promise((resolve) => relay.drain(resolve)),
    refused: () => report.refused,
    hosts: () => busiestHosts([...sessions].map(({ connection }) => connection)),
    denials: () => denials.list(),
    revoke: (logins) => closeRevoked(sessions, logins),
    fsyncs: () => file.replacesServerFsync,
    fsyncEvents,
    metrics: () => [
      gauge('relay_connections', 'Open client connections.', sessions.size),
      gauge('relay_held_bytes', 'Bytes of buffered requests and replies.', budget.used),
      gauge('relay_unconfirmed_seconds', 'Time since the oldest unconfirmed reply arrived.', relay.waitedMs / 1000),
      gauge(
        'relay_fsyncs',
        "Whether the relay fsyncs the master's file instead of the server.",
        Number(file.replacesServerFsync),
      ),
      counter(
        'relay_shared_commands_total',
        'Commands that were sent on a server connection that several clients share.',
        shared.commands,
      ),
      ...report.metrics,
    ],
    close: () => {
      clearInterval(ticks);
      stopLoading();
      for (const listener of listeners) listener.close();
      relay.close();
      acks.close();
      for (const session of sessions) session.close();
    },
  };
}
