// The relay's sockets, and their memory budget.
//
// The relay keeps bytes as strings with one character for each byte, or in a buffer from `copyOf`. Any other small buffer
// is a slice of Node's pool, and keeps a whole block of 64 KiB alive.

import { readSync, writeSync } from 'node:fs';
import type { OnReadOpts, Socket } from 'node:net';
import { descriptorOf, tcpSocketOf } from './read-buffer.js';

/** All sockets read into this buffer. Copying the data out of it is cheaper than allocating a buffer for each read. */
const READ_BUFFER = Buffer.allocUnsafeSlow(64 * 1024);
/** A socket with no buffered data can always read this much, so other clients can never block it. */
export const SMALL_READ_BYTES = 2048;
const SMALL_READ = READ_BUFFER.subarray(0, SMALL_READ_BYTES);
const MAX_SOCKET_BYTES = 1024 * 1024;
/** The share of the free budget that one socket may use. Clients that do not read therefore leave some for others. */
const FREE_SHARE = 1 / 8;
/** The memory of a queued write, without its bytes. */
const QUEUED_WRITE_BYTES = 512;
const MAX_QUEUED_BYTES = 16 * 1024;

/** The bytes that the buffers of all sessions may use together, not counting one small read for each socket. */
export class BufferBudget {
  used = 0;

  constructor(private readonly limit: number) {}

  /** The bytes that one socket may buffer now. */
  get allowance(): number {
    return Math.min(MAX_SOCKET_BYTES, Math.floor((this.limit - this.used) * FREE_SHARE));
  }
}

export interface WireHandlers {
  /** `bytes` is valid only during the call. */
  data(bytes: Buffer, length: number): void;
  /** Called when the queue of writes has become shorter. */
  drained(): void;
}

/** Opens a socket. A socket that cannot use `onread`, such as one with TLS, ignores it. */
export type SocketOpener = (onread: OnReadOpts) => Socket;

/**
 * A socket that reads and queues within a budget. Node.js needs the size of a read before its data arrives, and thousands
 * of sockets can receive data at once. So each read starts small, and continues with what the budget allows at that time.
 */
export class Wire {
  readonly socket: Socket;
  /** The cost of the writes that the kernel has not accepted yet. */
  queued = 0;
  /** Whether a write has shown that the peer has closed the connection. */
  isBroken = false;
  private descriptor?: number;
  private isPaused = false;

  /** @param readsAll whether every read may be large, which suits a socket that many clients share */
  constructor(
    private readonly budget: BufferBudget,
    open: SocketOpener,
    private readonly handlers: WireHandlers,
    readsAll = false,
  ) {
    this.socket = open({
      buffer: () => (readsAll ? READ_BUFFER : SMALL_READ),
      callback: (length, buffer) => {
        handlers.data(READ_BUFFER, length < buffer.length ? length : length + this.readMore(length));
        return true;
      },
    });
    this.socket.on('data', (chunk: Buffer) => handlers.data(chunk, chunk.length)).on('error', () => {});
    this.socket.resume();
    this.surviveFailedWrites();
  }

  /** Whether the sender should stop until `drained` is called. */
  get isBlocked(): boolean {
    return this.queued > MAX_QUEUED_BYTES;
  }

  pause(mustPause: boolean): void {
    if (mustPause === this.isPaused) return;
    this.isPaused = mustPause;
    if (mustPause) this.socket.pause();
    else this.socket.resume();
  }

  /** Sends or copies the data. A failed write leaves the socket open, so that the peer's last error can still be read. */
  write(data: Buffer | string): void {
    const { socket } = this;
    // The descriptor of a destroyed socket may already belong to another client.
    if (!socket.writable || this.isBroken) return;
    this.descriptor ??= descriptorOf(socket);
    let sent = 0;
    // Bypassing the stream saves a fifth of the relay's CPU time.
    if (this.descriptor >= 0 && this.queued === 0) {
      try {
        sent =
          typeof data === 'string'
            ? writeSync(this.descriptor, data, null, 'latin1')
            : writeSync(this.descriptor, data);
      } catch (error) {
        this.isBroken = (error as NodeJS.ErrnoException).code !== 'EAGAIN';
      }
    }
    if (sent === data.length || this.isBroken) return;
    // A part of a string keeps the whole string alive.
    const cost = data.length + QUEUED_WRITE_BYTES;
    this.queued += cost;
    this.budget.used += cost;
    socket.write(typeof data === 'string' ? data.slice(sent) : data.toString('latin1', sent), 'latin1', () => {
      this.queued -= cost;
      this.budget.used -= cost;
      this.handlers.drained();
    });
  }

  /** Closes a TCP connection. If its peer does not read, a reset also frees the kernel's buffers. */
  reset(): void {
    if (this.queued > 0 && !this.socket.destroyed) tcpSocketOf(this.socket).resetAndDestroy();
    this.socket.destroy();
  }

  /** Hides the errors of queued writes from the stream, which would otherwise close the socket with its unread data. */
  private surviveFailedWrites(): void {
    const { socket } = this;
    const { _write: write, _writev: writeMany } = socket;
    const attempt = (send: (sent: (error?: Error | null) => void) => void, done: () => void) => {
      if (this.isBroken) return done();
      send((error) => {
        if (error) this.isBroken = true;
        done();
      });
    };
    socket._write = (chunk, encoding, done) => attempt((sent) => write.call(socket, chunk, encoding, sent), done);
    socket._writev = (chunks, done) => attempt((sent) => writeMany?.call(socket, chunks, sent), done);
  }

  /** Continues a read at this index of `READ_BUFFER`, so that a pipeline or a value stays in one piece. Returns the bytes. */
  private readMore(start: number): number {
    const length = Math.min(this.budget.allowance, READ_BUFFER.length) - start;
    if (length <= 0) return 0;
    try {
      return readSync(descriptorOf(this.socket), READ_BUFFER, start, length, null);
    } catch {
      // There is no more data. If the connection has failed, the socket's next read ends it.
      return 0;
    }
  }
}

/** Returns a copy that has its own memory. */
export function copyOf(bytes: Buffer): Buffer {
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return copy;
}
