import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { encodeCommands } from '../../redis/encode.js';
import type { ReplicationPosition } from '../../redis/info.js';
import { END_MARK_BYTES } from './rdb/format.js';
import type { Chunks } from './rdb/reader.js';

const KEEP_ALIVE_INTERVAL_MS = 1000;

/**
 * How long the replication link may be idle before it is closed. The value is high because a replica sends nothing
 * while it flushes its old data or runs a slow command.
 */
const SILENCE_TIMEOUT_MS = 300_000;

/** Thrown if the replica closed the connection, exited or stopped responding. */
export class LinkClosed extends Error {}

/** A connection on which this program acts as the master of a replica that has sent PSYNC. */
export class ReplicaLink {
  /** The replication offset after the last byte that was written. */
  offset = 0;
  /** The highest offset that the replica has reported as applied. Replicas report once a second. */
  acknowledged = -1;
  /** Resolves with the reason when the connection ends. */
  readonly closed: Promise<Error>;
  private keepAliveTimer: NodeJS.Timeout;
  private failure?: Error;
  /** Callbacks that are run when the socket drains or closes, or when an acknowledgement arrives. */
  private readonly waiting: (() => void)[] = [];

  /** @param requested the position that the replica has reached, or undefined if it asks for a full sync */
  constructor(
    private readonly socket: Socket,
    readonly requested: ReplicationPosition | undefined,
  ) {
    // A replica accepts newlines while it waits for the reply to PSYNC.
    this.keepAliveTimer = setInterval(() => socket.write('\n'), KEEP_ALIVE_INTERVAL_MS);
    socket.setTimeout(SILENCE_TIMEOUT_MS);
    socket.on('drain', () => this.wake());
    this.closed = new Promise((resolve) => {
      socket.once('close', () => {
        clearInterval(this.keepAliveTimer);
        this.failure = new LinkClosed('The replication link to the receiving server was closed.');
        this.wake();
        resolve(this.failure);
      });
    });
  }

  /**
   * Replaces the replica's data with a dump, and waits until the replica has loaded it. If reading `dump` throws, the
   * replica keeps its old data, because it starts loading only after the transfer is complete.
   */
  async fullSync(position: ReplicationPosition, dump: Chunks): Promise<void> {
    const mark = randomBytes(END_MARK_BYTES / 2).toString('hex');
    let hasStarted = false;
    try {
      for await (const chunk of dump) {
        if (!hasStarted)
          this.reply(`+FULLRESYNC ${position.replicationId} ${position.offset}\r\n$EOF:${mark}`, position);
        hasStarted = true;
        await this.send(chunk);
      }
    } catch (error) {
      this.close();
      throw error;
    }
    await this.send(Buffer.from(mark));
    // The replica only recognizes the end mark if it is the last input received. So nothing else may be sent until the
    // replica has acknowledged the dump.
    await this.waitUntil(() => this.acknowledged >= position.offset);
  }

  /**
   * Accepts a partial resync (`+CONTINUE`). The replica adopts the replication ID in `position`, which may be newer
   * than the ID in its PSYNC.
   */
  resume(position: ReplicationPosition): void {
    this.reply(`+CONTINUE ${position.replicationId}`, position);
  }

  /** Appends bytes to the command stream, and waits while the socket's buffer is full. */
  write(bytes: Buffer): Promise<void> {
    this.offset += bytes.length;
    return this.send(bytes);
  }

  /**
   * Starts sending a PING every second. Each PING advances `offset`.
   * @param isAtBoundary must return false while a command is only partly written. The PING is then skipped.
   */
  keepAlive(isAtBoundary: () => boolean = () => true): void {
    clearInterval(this.keepAliveTimer);
    if (this.failure) return;
    this.keepAliveTimer = setInterval(() => {
      if (isAtBoundary()) this.write(encodeCommands([['PING']])).catch(() => {});
    }, KEEP_ALIVE_INTERVAL_MS);
  }

  close(): void {
    this.socket.destroy();
  }

  onAcknowledged(offset: number): void {
    this.acknowledged = offset;
    this.wake();
  }

  private reply(line: string, { offset }: ReplicationPosition): void {
    clearInterval(this.keepAliveTimer);
    this.offset = offset;
    this.socket.write(`${line}\r\n`);
  }

  private async send(bytes: Buffer): Promise<void> {
    if (this.socket.destroyed) throw await this.closed;
    if (!this.socket.write(bytes)) await this.waitUntil(() => !this.socket.writableNeedDrain && !this.socket.destroyed);
  }

  private async waitUntil(isDone: () => boolean): Promise<void> {
    while (!isDone()) {
      if (this.failure) throw this.failure;
      await new Promise<void>((resolve) => this.waiting.push(resolve));
    }
  }

  private wake(): void {
    for (const resolve of this.waiting.splice(0)) resolve();
  }
}
