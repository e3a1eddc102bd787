import { connect, type Socket, type TcpNetConnectOpts } from 'node:net';

/** A session stops reading from the server while it buffers this many bytes. */
const MAX_SESSION_BYTES = 1024 * 1024;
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

/**
 * The buffer that all sessions read into. Copying the data out of it is cheaper than letting Node allocate a buffer for
 * each read.
 */
const READ_BUFFER = Buffer.allocUnsafe(64 * 1024);

export interface SessionOwner {
  /** Called when the session holds a reply that must be confirmed before it is sent to the client. */
  holds(session: Session): void;
  /** Called whenever `Session.bufferedBytes` changes, with the difference in bytes. */
  buffered(bytes: number): void;
  /** Whether the buffers of all sessions together have reached the limit, so that sessions should stop reading. */
  isFull(): boolean;
  ended(session: Session): void;
}

/**
 * One client's connection to the relay, paired with a connection to the server. Requests are forwarded at once, and
 * replies are held until `release()` is called. Nothing is parsed or decrypted, so every protocol feature and TLS work
 * unchanged.
 */
export class Session {
  /**
   * The size of the replies that are still held, plus those that are released but not yet written to the client's
   * socket.
   */
  bufferedBytes = 0;
  /**
   * Whether the client is a replica or runs `MONITOR`. Both kinds of client receive a copy of the commands that the
   * relay sends to confirm replies.
   */
  isEchoing = false;
  private readonly server: Socket;
  private echoTimer?: NodeJS.Timeout;
  private held: Buffer[] = [];
  /**
   * The number of chunks at the start of `held` that arrived before the current confirmation began. `release()` sends
   * these chunks, and keeps holding the rest.
   */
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

  /** The address of this session in the server's `CLIENT LIST`. */
  get source(): string {
    return `${this.server.localAddress}:${this.server.localPort}`;
  }

  get isHolding(): boolean {
    return this.held.length > 0;
  }

  /**
   * Marks all replies that are currently held, so that the next `release()` sends them. Call this just before a
   * confirmation begins.
   */
  cover(): void {
    this.covered = this.held.length;
  }

  /** Sends the client the held replies that are now confirmed: those that arrived before the last `cover()`. */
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

  /**
   * Discards the held replies, and closes the connection once the released replies have been sent. Returns false if the
   * session was already closed.
   */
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

  destroy(): void {
    this.isClosed = true;
    this.held = [];
    this.server.destroy();
    this.client.destroy();
    this.account(-this.bufferedBytes);
    this.owner.ended(this);
  }

  /** Holds the bytes that were just read from the server. Returns false if reading must pause. */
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
    return this.bufferedBytes >= MAX_SESSION_BYTES || (this.bufferedBytes > 0 && this.owner.isFull());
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
