import { EVIDENCE_WINDOW_MS, type HostConnections } from '../../../contract/evidence.js';
import { copyOf, SMALL_READ_BYTES, type SocketOpener, Wire } from '../net/wire.js';
import type { RelayPort, RelaySession } from '../release/host.js';
import type { Relay } from '../release/relay.js';
import { onArrival, type Verdict } from '../release/rules.js';
import type { Denials } from './denials.js';
import { type Entry, errorReplies, Outbox, UNDECIDED, UNHELD } from './outbox.js';
import { countRequests, mayWrite, Router, type RouterServices, type RouterSession } from './router.js';

/** The interval of `Session.tick()`. It is half of the shortest `timeout` that a server can have. */
export const SESSION_TICK_MS = 500;
/** The time that a client has to read its last replies, once the server or the relay has closed its connection. */
const LINGER_TICKS = 5000 / SESSION_TICK_MS;
const LOGIN_TICKS = 10_000 / SESSION_TICK_MS;
const MAX_UNREAD_BYTES = 64 * 1024;
/** How long to wait if the backlog of the server's socket is full. */
const REDIAL_MS = 10;
const NOTHING = Buffer.alloc(0);

export interface SessionServices extends RouterServices {
  readonly relay: Pick<Relay, 'accept' | 'submit' | 'check' | 'hold' | 'noteWrite' | 'ended'>;
  readonly openServer: SocketOpener;
  /** @default - denied clients are not recorded */
  readonly denials?: Denials;
  /** Called once for a client that has not logged in for 10 s. It may need no login. */
  loginOverdue(session: Session): void;
  /** Called if a client is disconnected because it does not read. */
  stoppedReading(): void;
  ended(session: Session): void;
}

/**
 * One client's connection to the relay, paired with a connection of its own to the server. That connection has the
 * client's login and state, and the client is closed with it.
 *
 * Invariant: a session sends no command that touches data before the relay has admitted it. From then on, it holds every
 * reply that may depend on data.
 */
export class Session implements RelaySession, RouterSession {
  /** The client's permission to send commands for data. The state `needed` lasts only while `forward` runs. */
  private admission: 'none' | 'needed' | 'requested' | 'granted' = 'none';
  private readonly client: Wire;
  private server: Wire;
  private readonly outbox: Outbox;
  private readonly router: Router;
  /** The requests that have not been sent to the server. */
  private unread: Buffer = NOTHING;
  /** The error for `unread`. It follows the replies to the earlier requests. */
  private refusal?: string;
  private isSubmitted = false;
  private isSuspended = false;
  private requestsEnded = false;
  private repliesEnded = false;
  private isClosed = false;
  private ticks = 0;
  private lastRequestTick = 0;
  private lingeredTicks = 0;

  constructor(
    openClient: SocketOpener,
    private readonly port: RelayPort,
    private readonly services: SessionServices,
  ) {
    this.client = new Wire(services.budget, openClient, {
      data: (bytes, length) => this.receive(bytes, length),
      drained: () => this.settle(),
    });
    this.outbox = new Outbox(this.client, services.budget);
    this.router = new Router(this, services);
    this.server = this.dial();
    // A client may send a command and disconnect without waiting for the reply.
    this.client.socket.once('end', () => this.endRequests()).once('close', () => this.endRequests());
  }

  get isAdmitted(): boolean {
    return this.admission === 'granted';
  }

  get isBlocked(): boolean {
    return this.client.isBlocked;
  }

  get credentials(): readonly string[] | undefined {
    return this.router.replies.login.userAndPassword;
  }

  get hasLoggedIn(): boolean {
    return this.router.replies.hasSucceeded;
  }

  get host(): string {
    return this.client.socket.remoteAddress?.replace(/^::ffff:/, '') ?? 'a closed connection';
  }

  /** Counts this client as one connection of its host. */
  get connection(): HostConnections {
    const isQuiet = (this.ticks - this.lastRequestTick) * SESSION_TICK_MS >= EVIDENCE_WINDOW_MS;
    return { host: this.host, connections: 1, idle: Number(isQuiet && this.router.replies.isIdle) };
  }

  needsAdmission(): void {
    this.admission = 'needed';
  }

  start(): void {
    this.admission = 'granted';
    this.resume();
  }

  leave(): void {
    if (!this.outbox.isEmpty) return;
    this.admission = 'none';
    this.services.relay.ended(this);
  }

  suspend(isSuspended: boolean): void {
    this.isSuspended = isSuspended;
    this.resume();
  }

  /** Replies to the unsent requests with an error, and closes the connection. */
  refuse(error: string): void {
    this.refusal = error;
    this.settle();
  }

  refuseReads(error: string): boolean {
    const isEmptied = this.outbox.refuseReads(error);
    this.settle();
    return isEmptied;
  }

  abort(): void {
    this.server.socket.destroy();
    this.repliesEnded = true;
  }

  close(): boolean {
    if (this.isClosed) return false;
    this.isClosed = true;
    this.router.cancel();
    this.router.replies.close();
    this.outbox.clear();
    this.setUnread(NOTHING);
    this.server.socket.destroy();
    this.services.relay.ended(this);
    // Closing a socket with unread requests sends a reset, which could discard replies that the client has not read.
    this.client.pause(false);
    this.client.socket.end();
    this.settle();
    return true;
  }

  tick(): void {
    const { client, server } = this;
    this.router.tick();
    if (++this.ticks === LOGIN_TICKS && !this.hasLoggedIn && !this.isClosed) this.services.loginOverdue(this);
    // The relay does not read from the server for a client that does not read, so only a write shows that the server has
    // closed the connection.
    if (client.queued > 0 && !server.socket.connecting) server.write('');
    const isLingering = this.isClosed || (client.queued > 0 && (server.isBroken || this.repliesEnded));
    this.lingeredTicks = isLingering ? this.lingeredTicks + 1 : 0;
    if (this.lingeredTicks < LINGER_TICKS) return;
    if (client.queued > 0) this.services.stoppedReading();
    this.close();
    client.reset();
  }

  send(data: Buffer | string): void {
    this.server.write(data);
  }

  deliver = (bytes: string, hasData: boolean, reads: number, keys?: readonly string[]): void => {
    if (this.isClosed) return;
    const { relay, denials } = this.services;
    denials?.review(bytes, this);
    const entry: Entry = { bytes, ticket: UNHELD, reads };
    if (onArrival(this.isAdmitted, hasData) === 'hold') {
      const isChecked = keys && relay.check(this, keys, (verdict) => this.decide(entry, verdict));
      entry.ticket = isChecked ? UNDECIDED : relay.hold(this, this.release);
    }
    this.outbox.add(entry);
  };

  noteWrite(offset: number): void {
    this.services.relay.noteWrite(this, offset);
  }

  resume(): void {
    if (this.unread.length > 0 && !this.isSubmitted) {
      this.isSubmitted = true;
      if (this.isAdmitted) this.services.relay.submit(this.forward, this.mayWrite);
      else this.forward();
    }
    this.settle();
  }

  private dial(): Wire {
    const { budget, openServer } = this.services;
    const server = new Wire(budget, openServer, {
      data: (bytes, length) => {
        this.router.replies.receive(bytes, length);
        this.settle();
      },
      drained: () => this.resume(),
    });
    const end = () => {
      this.repliesEnded = true;
      this.settle();
    };
    const redial = () => {
      if (!this.isClosed) this.server = this.dial();
    };
    server.socket.once('connect', () => this.resume()).once('end', end);
    server.socket.once('error', ({ code }: NodeJS.ErrnoException) =>
      code === 'EAGAIN' ? setTimeout(redial, REDIAL_MS) : end(),
    );
    return server;
  }

  private receive(bytes: Buffer, length: number): void {
    if (this.isClosed) return;
    this.lastRequestTick = this.ticks;
    const { unread } = this;
    const received = bytes.subarray(0, length);
    // Most requests are forwarded at once, and need no copy.
    const borrowed = unread.length > 0 ? Buffer.concat([unread, received]) : received;
    this.setUnread(borrowed);
    this.resume();
    if (this.unread === borrowed) this.unread = copyOf(borrowed);
  }

  private setUnread(bytes: Buffer): void {
    this.services.budget.used += bytes.length - this.unread.length;
    this.unread = bytes;
  }

  private endRequests(): void {
    this.requestsEnded = true;
    this.router.cancel();
    this.resume();
  }

  private get canForward(): boolean {
    const { server } = this;
    const isReady = !server.socket.pending && !server.isBlocked && !this.repliesEnded;
    return isReady && !this.isSuspended && this.admission !== 'requested' && this.refusal === undefined;
  }

  private get maxUnread(): number {
    return Math.max(SMALL_READ_BYTES, Math.min(MAX_UNREAD_BYTES, this.services.budget.allowance));
  }

  private readonly forward = (): void => {
    this.isSubmitted = false;
    if (this.canForward && this.unread.length > 0) {
      const { unread } = this;
      const taken = this.router.route(unread, this.maxUnread);
      if (this.requestsEnded) this.router.cancel();
      if (taken > 0 && !this.isClosed)
        this.setUnread(taken === unread.length ? NOTHING : copyOf(unread.subarray(taken)));
      if (this.admission === 'needed') this.requestAdmission();
    }
    this.settle();
  };

  private readonly mayWrite = (): boolean => mayWrite(this.services.commands, this.unread);

  private requestAdmission(): void {
    this.admission = 'requested';
    this.services.relay.accept({
      port: this.port,
      admit: () => (this.isClosed ? undefined : this),
      refuse: (error) => (error ? this.refuse(error) : void this.close()),
    });
  }

  private decide(entry: Entry, verdict: Verdict): void {
    if (this.isClosed) return;
    if (verdict === 'clean-read') {
      entry.ticket = UNHELD;
      this.release(UNHELD);
    } else if (entry.ticket === UNDECIDED) entry.ticket = this.services.relay.hold(this, this.release);
  }

  private readonly release = (ticket: number): void => {
    this.outbox.release(ticket);
    this.settle();
  };

  /** Applies backpressure, and ends each connection that has nothing more to carry. */
  private settle(): void {
    const { client, server, outbox, router, unread } = this;
    if (client.isBroken) client.socket.destroy();
    if (this.isClosed) {
      if (client.socket.destroyed) this.services.ended(this);
      return;
    }
    const isStalled = this.isSubmitted || router.isWaiting || !this.canForward;
    client.pause(isStalled && unread.length > 0 && unread.length >= this.maxUnread);
    const buffered = outbox.bytes + client.queued;
    server.pause(client.isBlocked || (buffered > 0 && buffered + SMALL_READ_BYTES > this.services.budget.allowance));
    if (this.refusal !== undefined && !router.replies.awaitsReply) {
      outbox.add({ bytes: errorReplies(this.refusal, countRequests(unread)), ticket: UNHELD, reads: 0 });
      this.close();
    } else if (this.repliesEnded) {
      if (outbox.isEmpty && (!router.isWaiting || router.replies.isInsideValue)) this.close();
    } else if (this.requestsEnded && (!isStalled || (unread.length === 0 && !router.isWaiting))) {
      if (server.socket.writable) server.socket.end();
    }
  }
}
