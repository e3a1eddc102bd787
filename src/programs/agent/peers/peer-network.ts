// The connections over which the agents exchange their reports.
//
// Each side first sends a line with a random nonce. Every later line is `SIGNATURES PAYLOAD`. The payload is a report
// as JSON, or empty for a heartbeat. A signature is an HMAC of the topology's name, both nonces, the line's number and the
// payload. A line can therefore not be forged, replayed or reflected, and every report is newer than the connection.
// With TLS, the dialer also verifies the listener's certificate, so that no stranger sees a signature.

import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { connect as connectTls, type SecureContext } from 'node:tls';
import type { TlsConnectOptions } from '../../../redis/endpoint.js';
import { acceptOptionalTls } from '../../runtime/optional-tls.js';
import { Periodic } from '../common/periodic.js';
import { CONNECT_TIMEOUT_MS } from '../connections/link.js';
import { epochLimit } from '../protocol/state.js';
import type { AgentReport } from '../state/observed-state.js';
import { HEARTBEAT_MS, MASTER_HEARTBEAT_MS } from '../state/reports.js';

const RECONNECT_MS = 200;
/** A connection is closed after this long without a valid line. */
const SILENCE_TIMEOUT_MS = 4000;
/** A report has about 1 KiB. */
const MAX_LINE_LENGTH = 16_384;
const MAX_CONNECTIONS = 256;
/** The number of heartbeats that are signed at once. Most of the CPU time of a single signature is spent on cache misses. */
const HEARTBEAT_BATCH = 16;
const NONCE = /^[0-9a-f]{32}$/;

interface PeerTls {
  /** Returns the current certificate. */
  context(): SecureContext;
  /** Returns the options for a connection to this agent, or undefined while the members still connect in plaintext. */
  optionsFor(ordinal: number): TlsConnectOptions | undefined;
  /** Whether TLS is being turned on or off. */
  readonly acceptsPlaintext: boolean;
}

export interface PeerNetworkProps {
  /** The TLS settings. Undefined without TLS. */
  readonly tls?: PeerTls;
  /** The namespace and name of the topology. Agents of other topologies are rejected, even with the same password. */
  readonly topology: string;
  readonly port: number;
  /** The hosts that this agent connects to, by ordinal. The servers with higher ordinals connect to this agent. */
  readonly hosts: readonly string[];
  /** Whether a master's agent sends its heartbeats more often. */
  readonly detectsNodeLoss: boolean;
  /** Returns the passwords that are valid now. There are two during a rotation. */
  passwords(): readonly string[];
  onReport(report: AgentReport): void;
  onClosed(ordinal: number): void;
}

/** Keeps one authenticated connection to each other agent, and sends this agent's latest report over all of them. */
export class PeerNetwork {
  private readonly sessions = new Set<PeerSession>();
  private readonly byOrdinal = new Map<number, PeerSession>();
  private readonly heartbeats = new Periodic(HEARTBEAT_MS);
  /** The timer for a master's additional heartbeat between two regular ones. */
  private extraHeartbeat?: NodeJS.Timeout;
  private payload = '';
  private isClosed = false;
  private server?: Server;

  constructor(private readonly props: PeerNetworkProps) {}

  /** Accepts the connections of the agents with higher ordinals. Rejects if it cannot listen. */
  async listen(host: string | undefined): Promise<void> {
    this.server = createServer({ noDelay: true }, (socket) => this.accept(socket));
    this.server.maxConnections = MAX_CONNECTIONS;
    await once(this.server.listen({ port: this.props.port, host }), 'listening');
  }

  start(): void {
    for (const ordinal of this.props.hosts.keys()) this.dial(ordinal);
  }

  /** Sends the heartbeats if they are due, in a wake-up of the main loop. Returns when to call this method again. */
  tick(now: number): number {
    if (this.heartbeats.startIfDue(now)) {
      for (const session of this.sessions) session.heartbeat();
      this.extraHeartbeat?.refresh();
    }
    return this.heartbeats.due;
  }

  publish(report: AgentReport): void {
    this.payload = JSON.stringify(report);
    if (report.isLeading && this.props.detectsNodeLoss) {
      this.extraHeartbeat ??= setTimeout(() => this.broadcast(''), MASTER_HEARTBEAT_MS).unref();
    } else {
      clearTimeout(this.extraHeartbeat);
      this.extraHeartbeat = undefined;
    }
    this.broadcast(this.payload);
  }

  close(): void {
    this.isClosed = true;
    clearTimeout(this.extraHeartbeat);
    this.server?.close();
    for (const { socket } of this.sessions) socket.destroy();
  }

  private broadcast(payload: string): void {
    for (const session of this.sessions) session.send(payload);
  }

  private accept(socket: Socket): void {
    const { tls } = this.props;
    if (!tls) {
      this.open(socket);
      return;
    }
    acceptOptionalTls(socket, tls.context(), (accepted, isTls) => {
      if (this.isClosed || !(isTls || tls.acceptsPlaintext)) accepted.destroy();
      else this.open(accepted);
    });
  }

  private dial(ordinal: number): void {
    if (this.isClosed) return;
    const address = { host: this.props.hosts[ordinal], port: this.props.port };
    const tls = this.props.tls?.optionsFor(ordinal);
    const socket = (tls ? connectTls({ ...address, ...tls }) : connect(address)).setNoDelay();
    const timeout = setTimeout(() => socket.connecting && socket.destroy(), CONNECT_TIMEOUT_MS).unref();
    socket.once('close', () => {
      clearTimeout(timeout);
      setTimeout(() => this.dial(ordinal), RECONNECT_MS).unref();
    });
    this.open(socket, ordinal);
  }

  private open(socket: Socket, dialed?: number): void {
    const { props, byOrdinal } = this;
    let report: AgentReport | undefined;
    const session = new PeerSession(
      socket,
      props,
      dialed !== undefined,
      () => this.payload,
      (payload) => {
        if (payload !== '')
          report = parseReport(payload, (ordinal) =>
            dialed === undefined ? ordinal > props.hosts.length : ordinal === dialed,
          );
        if (!report) return;
        // A restarted peer can connect before its previous connection has timed out.
        const previous = byOrdinal.get(report.ordinal);
        if (previous !== session) previous?.socket.destroy();
        byOrdinal.set(report.ordinal, session);
        props.onReport(report);
      },
    );
    this.sessions.add(session);
    socket.once('close', () => {
      this.sessions.delete(session);
      if (!report || byOrdinal.get(report.ordinal) !== session) return;
      byOrdinal.delete(report.ordinal);
      props.onClosed(report.ordinal);
    });
  }
}

/** One connection to another agent. Any invalid input closes it. */
class PeerSession {
  private readonly nonce = randomBytes(16).toString('hex');
  private peerNonce?: string;
  private sent = 0;
  private received = 0;
  private buffer = '';
  /** The time without a valid line. It is counted in heartbeats, so that this agent's own stalls do not add to it. */
  private silentMs = 0;
  /** The signatures of the next heartbeats in each direction. */
  private readonly batches = new Map<boolean, { first: number; passwords: string; signatures: string[][] }>();

  constructor(
    readonly socket: Socket,
    private readonly props: Pick<PeerNetworkProps, 'topology' | 'passwords'>,
    private readonly isDialer: boolean,
    private readonly currentPayload: () => string,
    private readonly onPayload: (payload: string) => void,
  ) {
    socket.on('error', () => {});
    socket.setEncoding('utf8').on('data', (chunk: string) => {
      try {
        this.read(chunk);
      } catch {
        socket.destroy();
      }
    });
    socket.write(`${this.nonce}\n`);
  }

  send(payload: string): void {
    // A stranger that connects gets no signature, because it could use one to guess the password offline.
    if (this.peerNonce === undefined || (!this.isDialer && this.received === 0)) return;
    const signatures = this.sign(this.isDialer, this.sent++, payload);
    this.socket.write(`${signatures.join(',')} ${payload}\n`);
  }

  heartbeat(): void {
    this.silentMs += HEARTBEAT_MS;
    if (this.silentMs > SILENCE_TIMEOUT_MS) this.socket.destroy();
    else this.send('');
  }

  private read(chunk: string): void {
    const lines = (this.buffer + chunk).split('\n');
    this.buffer = lines.pop() as string;
    if (this.buffer.length > MAX_LINE_LENGTH) throw new Error('the line is too long');
    for (const line of lines) {
      if (this.peerNonce !== undefined) this.readSigned(line);
      else if (NONCE.test(line)) {
        this.peerNonce = line;
        this.send(this.currentPayload());
      } else throw new Error('expected a nonce');
    }
  }

  private readSigned(line: string): void {
    const space = line.indexOf(' ');
    const payload = line.slice(space + 1);
    const given = line
      .slice(0, space)
      .split(',', 2)
      .map((signature) => Buffer.from(signature));
    const expected = this.sign(!this.isDialer, this.received, payload).map((signature) => Buffer.from(signature));
    const isValid = given.some((one) =>
      expected.some((other) => one.length === other.length && timingSafeEqual(one, other)),
    );
    if (!isValid) throw new Error('the signature is invalid');
    this.silentMs = 0;
    if (++this.received === 1 && !this.isDialer) this.send(this.currentPayload());
    this.onPayload(payload);
  }

  private sign(isFromDialer: boolean, number: number, payload: string): string[] {
    if (payload !== '') return this.hmacs(isFromDialer, number, payload);
    const passwords = this.props.passwords().join('\n');
    let batch = this.batches.get(isFromDialer);
    if (batch?.passwords !== passwords || number >= batch.first + HEARTBEAT_BATCH) {
      const signatures = Array.from({ length: HEARTBEAT_BATCH }, (_, at) => this.hmacs(isFromDialer, number + at, ''));
      batch = { first: number, passwords, signatures };
      this.batches.set(isFromDialer, batch);
    }
    return batch.signatures[number - batch.first] as string[];
  }

  private hmacs(isFromDialer: boolean, number: number, payload: string): string[] {
    const nonces = this.isDialer ? `${this.nonce} ${this.peerNonce}` : `${this.peerNonce} ${this.nonce}`;
    const text = `agent-report/1 ${this.props.topology} ${nonces} ${isFromDialer} ${number} ${payload}`;
    return this.props.passwords().map((password) => createHmac('sha256', password).update(text).digest('base64url'));
  }
}

/** @throws Error if the payload is not a report of the expected agent */
function parseReport(payload: string, isExpected: (ordinal: number) => boolean): AgentReport {
  const report = JSON.parse(payload) as AgentReport;
  const { ordinal, size, ballot, term, membership } = report;
  const sizes = [size, ...ballot.sizes, ...membership.proposed.map((one) => one.size)];
  const isBelow = (limit: number) => (value: number) => Number.isInteger(value) && value >= 0 && value < limit;
  const settled = membership.settled ?? { size, epoch: 0 };
  const epochs = [ballot, term, settled, ...membership.proposed].map(({ epoch }) => epoch);
  const hasValidEpochs = epochs.every(isBelow(epochLimit(Date.now())));
  if (!hasValidEpochs || ![ordinal, settled.size, ...sizes].every(isBelow(MAX_CONNECTIONS)) || !isExpected(ordinal)) {
    throw new Error('the report is invalid');
  }
  return report;
}
