import { connect, type OnReadOpts, Socket, type TcpNetConnectOpts } from 'node:net';
import { ask } from '../../../redis/connection.js';
import { encode } from '../../../redis/encode.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { LIMITS } from '../../../redis/parser.js';
import type { RelaySession } from '../drive/host.js';

/** The time that a client has to read its last replies after its connection was closed. */
const LINGER_MS = 10_000;
/**
 * How long the relay waits before it confirms output for a replica or a `MONITOR` client.
 *
 * These clients receive a copy of the commands that each confirmation sends. That copy must be confirmed too, so
 * without a delay the relay would loop at full speed. The delay is skipped once `ECHO_BYTES` are buffered, as in a full
 * sync.
 */
const ECHO_DELAY_MS = 100;
const ECHO_BYTES = 16 * 1024;

/** The errors with which a server refuses commands during a script. They depend on no data. */
const BUSY_ERRORS = /^(-((EXECABORT [\w ]+: )?BUSY \w+ is busy running|UNKILLABLE Sorry the script) .*\r\n)+$/;
/** Exactly one reply to `FUNCTION STATS` during a function. It shows an operator which function to kill. */
const RUNNING_FUNCTION =
  /^(\*4|%2)\r\n\$14\r\nrunning_script\r\n(\*6|%3)\r\n((?!functions_count).)*functions_count\r\n:\d+\r\n$/s;

export interface SessionOwner {
  readonly budget: BufferBudget;
  /** Calls `release` once the replies that the session has read so far are confirmed. */
  hold(session: Session, release: () => void): void;
  /** Called if the session gets replies while earlier ones are held, as it does if it receives echoes. */
  mayEcho(): void;
  ended(session: Session): void;
}

/**
 * One client's connection to the relay, paired with a connection to the server. Requests are forwarded at once, and
 * replies are held. No byte is changed or decrypted, so every protocol feature and TLS work.
 *
 * Nothing can be confirmed during a script. So that a client can still log in and send `SCRIPT KILL`, the replies to
 * the login, `BUSY` errors and `FUNCTION STATS` are not held. They cannot be recognized with TLS.
 */
export class Session implements RelaySession {
  /** Whether the client is a replica or runs `MONITOR`, and so receives a copy of the relay's own commands. */
  isEchoing = false;
  private readonly requests: BudgetedReader;
  private readonly replies: BudgetedReader;
  private readonly client: Socket;
  private readonly server: Socket;
  private echoTimer?: NodeJS.Timeout;
  private held: Buffer[] = [];
  /** The number of chunks at the end of `held` for which no confirmation has been requested. */
  private unreported = 0;
  /** Whether the client has sent only `AUTH` and `HELLO`. */
  private isLoggingIn = true;
  private serverEnded = false;
  private isSuspended = false;
  private isClosed = false;

  /** @param accepted a socket from which nothing has been read */
  constructor(
    accepted: Socket,
    server: TcpNetConnectOpts,
    private readonly owner: SessionOwner,
  ) {
    this.replies = new BudgetedReader(
      owner.budget,
      (onread) => connect({ ...server, noDelay: true, allowHalfOpen: true, onread }),
      (chunk) => this.hold(chunk),
      // A small chunk keeps a whole block of Node's buffer pool alive, so a queue of them takes far more than its bytes.
      () => this.client.writableLength > 0,
    );
    this.requests = new BudgetedReader(
      owner.budget,
      (onread) => withReadBuffer(accepted, onread),
      (chunk) => this.forward(chunk),
      () => !this.isClosed && (this.isSuspended || this.server.writableLength > 0),
    );
    this.server = this.replies.socket.on('end', () => this.endOfReplies()).on('error', () => this.endOfReplies());
    this.client = this.requests.socket.on('end', () => this.server.end()).on('close', () => this.destroy());
    this.client.on('error', () => {});
  }

  /** The address of this session in the server's `CLIENT LIST`. */
  get source(): string {
    return `${this.server.localAddress}:${this.server.localPort}`;
  }

  suspend(isSuspended: boolean): void {
    this.isSuspended = isSuspended;
    this.requests.update();
  }

  close(): boolean {
    if (this.isClosed) return false;
    this.isClosed = true;
    this.held = [];
    this.server.destroy();
    this.replies.free(this.replies.bytes - this.client.writableLength);
    // Closing a socket with unread requests sends a reset, which could discard replies that the client has not read.
    this.requests.update();
    this.client.end();
    const linger = setTimeout(() => this.client.destroy(), LINGER_MS).unref();
    this.client.once('close', () => clearTimeout(linger));
    return true;
  }

  private destroy(): void {
    this.isClosed = true;
    this.held = [];
    this.server.destroy();
    this.replies.free(Infinity);
    this.requests.free(Infinity);
    this.owner.ended(this);
  }

  private forward(chunk: Buffer): void {
    this.isLoggingIn &&= isLogin(chunk);
    if (this.server.writable) this.requests.passOn(chunk, this.server);
    else this.requests.free(chunk.length);
  }

  private hold(chunk: Buffer): void {
    const isFirst = this.held.push(chunk) === 1;
    if (isFirst && (this.isLoggingIn || isFromBusyServer(chunk))) {
      this.release(1);
      return;
    }
    this.unreported++;
    if (!this.isEchoing || this.replies.bytes >= ECHO_BYTES) this.report();
    else this.echoTimer ??= setTimeout(() => this.report(), ECHO_DELAY_MS);
  }

  private report(): void {
    clearTimeout(this.echoTimer);
    this.echoTimer = undefined;
    const chunks = this.unreported;
    this.unreported = 0;
    this.owner.hold(this, () => this.release(chunks));
  }

  private release(chunks: number): void {
    for (const chunk of this.held.splice(0, chunks)) this.replies.passOn(chunk, this.client);
    if (this.held.length > 0 || this.isEchoing) this.owner.mayEcho();
    if (this.held.length === 0 && this.serverEnded) this.close();
  }

  private endOfReplies(): void {
    this.serverEnded = true;
    if (this.held.length === 0) this.close();
  }
}

function isFromBusyServer(replies: Buffer): boolean {
  const start = replies.toString('latin1', 0, 32);
  if (start.startsWith('-')) return BUSY_ERRORS.test(replies.toString('latin1'));
  return start.includes('running_script') && RUNNING_FUNCTION.test(replies.toString('latin1'));
}

/** Whether `request` is exactly one `AUTH` or `HELLO` command. */
function isLogin(request: Buffer): boolean {
  const args = String(request)
    .split('\r\n')
    .filter((_, line) => line > 0 && line % 2 === 0);
  return /^(auth|hello)$/i.test(args[0] ?? '') && request.equals(Buffer.from(encode(args)));
}

/**
 * Moves an accepted connection to a socket with the option `onread`, which Node.js does not offer for servers. Without
 * the option, even a paused socket reads and keeps 64 KiB.
 */
function withReadBuffer(accepted: Socket, onread: OnReadOpts): Socket {
  const options = { handle: Reflect.get(accepted, '_handle'), onread, allowHalfOpen: true };
  Reflect.set(accepted, '_handle', null);
  // The listener counts the connection until the original socket is destroyed.
  return new Socket(options).once('close', () => accepted.destroy());
}

/** All sockets read into this buffer. Copying the data out of it is cheaper than allocating a buffer for each read. */
const READ_BUFFER = Buffer.allocUnsafe(64 * 1024);
/** A socket with no buffered data can always read this much, so other clients can never block it. */
const SMALL_READ = READ_BUFFER.subarray(0, 2048);
const MAX_SOCKET_BYTES = 1024 * 1024;
/** The share of the free budget that one socket may use. Clients that do not read therefore leave some for others. */
const FREE_SHARE = 1 / 8;

/** The bytes that the buffers of all sessions may use together, not counting one small read for each socket. */
export interface BufferBudget {
  readonly limit: number;
  used: number;
}

/**
 * Reads from a socket within a shared budget. The size of a read must be chosen before its data arrives, and thousands
 * of sockets can receive data at once. So reads are small, and a larger one is reserved only if more data is likely.
 */
class BudgetedReader {
  readonly socket: Socket;
  /** The bytes that were read and not yet freed. */
  bytes = 0;
  private reserved = 0;
  private isPaused = false;

  /** @param isBlocked whether the receiver cannot take more data. Call `update()` if the result changes. */
  constructor(
    private readonly budget: BufferBudget,
    open: (onread: OnReadOpts) => Socket,
    onData: (chunk: Buffer) => void,
    private readonly isBlocked: () => boolean,
  ) {
    this.socket = open({
      buffer: () => (this.reserved > 0 ? READ_BUFFER.subarray(0, this.reserved) : SMALL_READ),
      callback: (length, buffer) => {
        this.reserve(0);
        this.bytes += length;
        budget.used += length;
        onData(Buffer.from(READ_BUFFER.subarray(0, length)));
        this.update();
        if (length === buffer.length && !this.isPaused) this.reserve(Math.min(this.allowance, READ_BUFFER.length));
        return true;
      },
    });
    this.socket.once('close', () => this.reserve(0));
  }

  /** Writes a chunk that was read here, and frees its bytes once the kernel has accepted them. */
  passOn(chunk: Buffer, receiver: Socket): void {
    receiver.write(chunk);
    // Most writes complete at once. A callback for each of them would cost CPU time.
    if (receiver.writableLength === 0) this.free(chunk.length);
    else receiver.write('', () => this.free(chunk.length));
  }

  /** Returns bytes to the budget. */
  free(bytes: number): void {
    // The callbacks of pending writes still run after a closed session has freed all its bytes.
    const freed = Math.min(bytes, this.bytes);
    this.bytes -= freed;
    this.budget.used -= freed;
    if (this.isPaused) this.update();
  }

  /** Pauses or resumes reading. */
  update(): void {
    const mustPause = this.isBlocked() || (this.bytes > 0 && this.allowance < SMALL_READ.length);
    if (mustPause === this.isPaused) return;
    this.isPaused = mustPause;
    if (mustPause) this.socket.pause();
    else this.socket.resume();
  }

  private get allowance(): number {
    return Math.min(MAX_SOCKET_BYTES, Math.floor((this.budget.limit - this.budget.used) * FREE_SHARE)) - this.bytes;
  }

  private reserve(bytes: number): void {
    const reserved = bytes > SMALL_READ.length ? bytes : 0;
    this.budget.used += reserved - this.reserved;
    this.reserved = reserved;
  }
}

const MIN_INTERVAL_MS = 1000;
/**
 * Multiplied by the number of clients, this gives the interval between `CLIENT LIST` commands. The command blocks the
 * server for microseconds per client, so it takes far less than 1% of the server's time.
 */
const INTERVAL_PER_SESSION_MS = 10;
/** The size limit for the reply to `CLIENT LIST`. It is enough for 10,000 clients at about 500 bytes each. */
const LIST_LIMITS = { ...LIMITS, replyBytes: 8 * 1024 * 1024 };

/**
 * Finds the relay's clients that are replicas or run `MONITOR`. These clients receive a copy (an echo) of the commands
 * that the relay sends to confirm replies. Confirming an echo at once would cause another echo, in an endless loop.
 *
 * The relay cannot read encrypted requests, so this class asks the server with `CLIENT LIST`. It uses a separate
 * connection, because an oversized reply must not close a `ServerLink`.
 */
export class EchoDetector {
  private dueAt = 0;

  constructor(
    private readonly sessions: ReadonlySet<Session>,
    private readonly endpoint: () => Endpoint,
  ) {}

  /**
   * Updates `isEchoing` of all sessions in the background, unless that was done recently. A failure changes nothing.
   */
  check(): void {
    const now = performance.now();
    if (now < this.dueAt) return;
    this.dueAt = now + Math.max(MIN_INTERVAL_MS, this.sessions.size * INTERVAL_PER_SESSION_MS);
    this.update().catch(() => {});
  }

  private async update(): Promise<void> {
    const clients = await ask(this.endpoint(), ['CLIENT', 'LIST'], MIN_INTERVAL_MS, LIST_LIMITS);
    if (clients.kind !== 'reply') return;
    // A monitor has the flag O, and a replica the flag S.
    const matches = String(clients.reply).matchAll(/^id=\d+ addr=(\S+) .*? flags=\w*[OS]/gm);
    const echoing = new Set([...matches].map(([, address]) => address));
    for (const session of this.sessions) session.isEchoing = echoing.has(session.source);
  }
}
