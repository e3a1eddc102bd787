import { connect, type OnReadOpts, type Socket, type TcpNetConnectOpts } from 'node:net';
import { encode } from '../../../redis/encode.js';
import type { RelaySession } from '../drive/host.js';
import { withReadBuffer } from './read-buffer.js';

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
/** The most chunks of requests that a session delays. The budget counts only bytes, but a tiny chunk takes far more. */
const MAX_UNSENT_CHUNKS = 256;

/** The errors with which a server refuses commands during a script. They depend on no data. */
const BUSY_ERRORS = /^(-((EXECABORT [\w ]+: )?BUSY \w+ is busy running|UNKILLABLE Sorry the script) .*\r\n)+$/;
/** Exactly one reply to `FUNCTION STATS` during a function. It shows an operator which function to kill. */
const RUNNING_FUNCTION =
  /^(\*4|%2)\r\n\$14\r\nrunning_script\r\n(\*6|%3)\r\n((?!functions_count).)*functions_count\r\n:\d+\r\n$/s;

export interface SessionOwner {
  readonly budget: BufferBudget;
  /** Calls `forward` when the session should send its requests to the server. */
  submit(forward: () => void): void;
  /** Calls `release` once the replies that the session has read so far are confirmed. */
  hold(session: Session, release: () => void): void;
  /** Called if the session gets replies while earlier ones are held, as it does if it receives echoes. */
  mayEcho(): void;
  ended(session: Session): void;
}

/**
 * One client's connection to the relay, paired with a connection to the server. Requests are forwarded, and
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
  private readonly unsent: Buffer[] = [];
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
      (chunk) => this.submit(chunk),
      () => !this.isClosed && (this.isSuspended || this.server.writableLength > 0),
    );
    this.server = this.replies.socket.on('end', () => this.endOfReplies()).on('error', () => this.endOfReplies());
    this.client = this.requests.socket.on('end', () => this.endOfRequests()).on('close', () => this.destroy());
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
    // A client may send a command and disconnect without waiting for the reply.
    this.forward();
    this.isClosed = true;
    this.held = [];
    this.server.destroy();
    this.replies.free(Infinity);
    this.requests.free(Infinity);
    this.owner.ended(this);
  }

  private submit(chunk: Buffer): void {
    this.isLoggingIn &&= isLogin(chunk);
    this.unsent.push(chunk);
    if (this.isLoggingIn || this.unsent.length >= MAX_UNSENT_CHUNKS) this.forward();
    else if (this.unsent.length === 1) this.owner.submit(() => this.forward());
  }

  private forward(): void {
    // A single write lets the server handle all of the requests with one fsync.
    const bytes = this.unsent.length > 1 ? Buffer.concat(this.unsent.splice(0)) : this.unsent.pop();
    if (!bytes) return;
    if (this.server.writable) this.requests.passOn(bytes, this.server);
    else this.requests.free(bytes.length);
  }

  private endOfRequests(): void {
    this.forward();
    this.server.end();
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
