import type { OnReadOpts, Socket } from 'node:net';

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
export class BudgetedReader {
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
