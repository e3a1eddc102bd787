import { connect, type Socket, type TcpNetConnectOpts } from 'node:net';

/** A session stops reading from the server while it buffers this many bytes. */
const SESSION_BYTES = 1024 * 1024;
/** The time that a client has to read its last replies after its connection was closed. */
const LINGER_MS = 10_000;
/** An echoing session asks for a confirmation only after this time, unless it buffers `ECHO_BYTES`, as in a full sync. */
const ECHO_DELAY_MS = 100;
const ECHO_BYTES = 16 * 1024;

/** All sessions read into this buffer and copy from it, which is cheaper than Node's allocation for each read. */
const READ_BUFFER = Buffer.allocUnsafe(64 * 1024);

export interface SessionOwner {
  /** Called when the session holds a reply that needs a confirmation. */
  holds(session: Session): void;
  /** Called with each change of `Session.bufferedBytes`. */
  buffered(bytes: number): void;
  /** Whether all sessions together buffer so much that each should stop reading. */
  isFull(): boolean;
  ended(session: Session): void;
}

/**
 * One client's connection and its connection to the server. Requests pass at once, and replies are held until they are
 * released. Nothing is parsed or decrypted, so every protocol feature and TLS work unchanged.
 */
export class Session {
  /** The bytes that are held, or are released but not yet written to the client's socket. */
  bufferedBytes = 0;
  /** Whether the client is a monitor or a replica, which receives the commands of each confirmation. */
  isEchoing = false;
  private readonly server: Socket;
  private echoTimer?: NodeJS.Timeout;
  private held: Buffer[] = [];
  /** The number of chunks at the start of `held` that the running confirmation covers. */
  private covered = 0;
  private serverEnded = false;
  private isThrottled = false;
  private isSuspended = false;
  private isClosed = false;

  constructor(
    private readonly client: Socket,
    server: TcpNetConnectOpts,
    private readonly owner: SessionOwner,
  ) {
    const onread = { buffer: READ_BUFFER, callback: (length: number) => this.hold(length) };
    this.server = connect({ ...server, noDelay: true, allowHalfOpen: true, onread });
    this.server.on('end', () => this.endOfReplies());
    this.server.on('error', () => this.endOfReplies());
    this.server.on('drain', () => this.isSuspended || client.resume());
    client.on('data', (request: Buffer) => this.server.writable && !this.server.write(request) && client.pause());
    client.on('end', () => this.server.end());
    client.on('close', () => this.destroy());
    client.resume();
  }

  /** The address under which the server lists this client. */
  get source(): string {
    return `${this.server.localAddress}:${this.server.localPort}`;
  }

  /** Whether replies wait for a confirmation. */
  get isHolding(): boolean {
    return this.held.length > 0;
  }

  /** Marks the replies held so far as covered by the confirmation that is about to begin. */
  cover(): void {
    this.covered = this.held.length;
  }

  /** Sends the covered replies to the client. */
  release(): void {
    if (this.isClosed) return;
    const chunks = this.held.splice(0, this.covered);
    this.covered = 0;
    if (chunks.length > 0) {
      const replies = chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks);
      this.client.write(replies, () => this.account(-replies.length));
    }
    if (this.serverEnded && this.held.length === 0) this.close();
  }

  /** Stops or resumes the forwarding of requests. */
  suspend(isSuspended: boolean): void {
    if (this.isClosed) return;
    this.isSuspended = isSuspended;
    if (isSuspended) this.client.pause();
    else if (!this.server.writableNeedDrain) this.client.resume();
  }

  /** Discards the held replies, and closes the connection after the released ones. Returns false if it was closed. */
  close(): boolean {
    if (this.isClosed) return false;
    this.isClosed = true;
    this.server.destroy();
    this.account(-this.held.splice(0).reduce((sum, chunk) => sum + chunk.length, 0));
    // Closing a socket with unread requests sends a reset, which could discard replies that the client has not read.
    this.client.resume().end();
    const linger = setTimeout(() => this.destroy(), LINGER_MS).unref();
    this.client.once('close', () => clearTimeout(linger));
    return true;
  }

  /** Closes the connection at once, and frees its buffers. */
  destroy(): void {
    this.isClosed = true;
    this.held = [];
    this.server.destroy();
    this.client.destroy();
    this.account(-this.bufferedBytes);
    this.owner.ended(this);
  }

  /** Returns whether to read on. */
  private hold(length: number): boolean {
    this.held.push(Buffer.from(READ_BUFFER.subarray(0, length)));
    this.requestConfirmation(this.bufferedBytes + length);
    this.account(length);
    this.isThrottled = this.isOverLimit;
    return !this.isThrottled;
  }

  private requestConfirmation(bytes: number): void {
    if (!this.isEchoing || bytes >= ECHO_BYTES) {
      this.owner.holds(this);
      return;
    }
    this.echoTimer ??= setTimeout(() => {
      this.echoTimer = undefined;
      if (this.isHolding) this.owner.holds(this);
    }, ECHO_DELAY_MS);
  }

  private endOfReplies(): void {
    this.serverEnded = true;
    if (this.held.length === 0) this.close();
  }

  private get isOverLimit(): boolean {
    // A small reply keeps a whole block of Node's buffer pool alive, so a queue of them takes far more than its bytes.
    if (this.client.writableLength > 0) return true;
    return this.bufferedBytes >= SESSION_BYTES || (this.bufferedBytes > 0 && this.owner.isFull());
  }

  private account(bytes: number): void {
    // The callbacks of pending writes still run after `destroy()` has freed their bytes.
    const change = Math.max(bytes, -this.bufferedBytes);
    this.bufferedBytes += change;
    this.owner.buffered(change);
    if (!this.isThrottled || this.isClosed || this.isOverLimit) return;
    this.isThrottled = false;
    this.server.resume();
  }
}
