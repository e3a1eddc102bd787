import type { Socket } from 'node:net';
import { encodeCommands } from '../../redis/encode.js';
import { authCommand, dial, type Endpoint, outcomeOfError } from '../../redis/endpoint.js';
import type { ReplicationPosition } from '../../redis/info.js';
import { describe } from '../../redis/outcome.js';
import { MalformedData } from './rdb/format.js';

export interface SourceLinkOptions {
  /** Requests a partial resync from this position. The source may still reply with a full sync. */
  readonly from?: ReplicationPosition;
  /**
   * Whether to request only the dump, so that the source does not buffer writes for this link.
   * @default false
   */
  readonly dumpOnly?: boolean;
}

/** Thrown if the source replies to AUTH or PSYNC with an error. */
export class SyncRefused extends Error {}

const HANDSHAKE_TIMEOUT_MS = 5000;
/** How long the source may send no commands before the link counts as lost. By default, it sends a PING every 10 s. */
const STREAM_TIMEOUT_MS = 25_000;
/**
 * How long the source may send nothing during a full sync. This is the default of `repl-timeout`. A source that sends
 * one dump to several replicas pauses while it waits for the slowest one.
 */
const DUMP_TIMEOUT_MS = 60_000;
const ACK_INTERVAL_MS = 1000;
const MAX_LINE_BYTES = 64 * 1024;

/**
 * The version that this program announces with `REPLCONF version`. Valkey aborts a sync if the replica's version is too
 * old for one of its values, so this is the highest version that it can parse. A backup stores the dump unparsed, and the
 * other programs name a key that they cannot translate. Redis replies with an error, which is ignored.
 */
const VALKEY_VERSION = '255.255.255';

/**
 * A connection on which this program acts as a replica. An offset is acknowledged only after the caller has passed it
 * to `acknowledge()`, because the source's `WAIT` counts this link like any replica. If the caller reads slowly, the
 * source sends slowly (backpressure).
 */
export class SourceLink {
  /** The position of the dump, or the position at which a partial resync continues. */
  position: ReplicationPosition = { replicationId: '', offset: 0 };
  isFullSync = false;
  private readonly socket: Socket;
  private readonly chunks: AsyncIterator<Buffer>;
  private unread: Buffer = Buffer.alloc(0);
  private failure?: string;
  private acknowledged = 0;
  private ackTimer?: NodeJS.Timeout;

  /**
   * Connects to a server, and performs the replication handshake.
   * @throws SyncRefused - if the source rejects the credentials or the sync
   */
  static async open(source: Endpoint, options: SourceLinkOptions = {}): Promise<SourceLink> {
    const link = new SourceLink(source, options);
    try {
      await link.handshake();
      return link;
    } catch (error) {
      link.close();
      throw error;
    }
  }

  private constructor(
    private readonly source: Endpoint,
    private readonly options: SourceLinkOptions,
  ) {
    this.socket = dial(source);
    // The next read reports the error.
    this.socket.on('error', () => {});
    this.chunks = this.socket[Symbol.asyncIterator]();
  }

  /** Yields the dump of a full sync. Throws if the transfer is incomplete. */
  async *dump(): AsyncGenerator<Buffer> {
    const line = await this.readLine(DUMP_TIMEOUT_MS);
    if (/^\$EOF:.{40}$/.test(line)) yield* this.readUntil(Buffer.from(line.slice('$EOF:'.length), 'latin1'));
    else if (/^\$\d+$/.test(line)) yield* this.readExactly(Number(line.slice(1)));
    else throw new MalformedData(`${this.name} sent '${line.slice(0, 80)}' instead of a dump`);
    if (this.options.dumpOnly) this.close();
    else this.startAcknowledging();
  }

  /** Yields the bytes of the command stream after `position`. It never returns, and throws when the link is lost. */
  async *stream(): AsyncGenerator<Buffer> {
    for (;;) yield await this.read(STREAM_TIMEOUT_MS);
  }

  /** Sets the offset that is reported to the source every second. */
  acknowledge(offset: number, sendNow = false): void {
    this.acknowledged = offset;
    if (sendNow && this.ackTimer) this.sendAck();
  }

  close(): void {
    clearInterval(this.ackTimer);
    this.socket.destroy();
  }

  private get name(): string {
    return `${this.source.host}:${this.source.port}`;
  }

  private async handshake(): Promise<void> {
    const auth = authCommand(this.source);
    const { from, dumpOnly } = this.options;
    if (auth) {
      const reply = await this.request(...auth);
      if (reply.startsWith('-') && !/without any password|no password is set/.test(reply)) throw this.refusal(reply);
    }
    await this.request('REPLCONF', 'capa', 'eof', 'capa', 'psync2');
    await this.request('REPLCONF', 'version', VALKEY_VERSION);
    if (dumpOnly) await this.request('REPLCONF', 'rdb-only', '1');
    this.socket.write(encodeCommands([['PSYNC', from?.replicationId ?? '?', from ? String(from.offset + 1) : '-1']]));
    const reply = await this.readLine(DUMP_TIMEOUT_MS);
    const [word, replicationId = from?.replicationId ?? '', offset] = reply.split(' ');
    this.isFullSync = word === '+FULLRESYNC';
    if (this.isFullSync) this.position = { replicationId, offset: Number(offset) };
    else if (word === '+CONTINUE' && from) this.position = { replicationId, offset: from.offset };
    else throw this.refusal(reply);
    if (this.isFullSync) return;
    this.acknowledged = this.position.offset;
    this.startAcknowledging();
  }

  private refusal(reply: string): SyncRefused {
    return new SyncRefused(`${this.name} refused replication: ${reply.replace(/^-/, '')}`);
  }

  /**
   * Sends an acknowledgement now, and then every second. After a diskless sync, the source sends no commands until it
   * has received an acknowledgement.
   */
  private startAcknowledging(): void {
    if (this.socket.destroyed) return;
    this.sendAck();
    this.ackTimer = setInterval(() => this.sendAck(), ACK_INTERVAL_MS).unref();
  }

  private sendAck(): void {
    this.socket.write(encodeCommands([['REPLCONF', 'ACK', String(this.acknowledged)]]));
  }

  private request(...command: string[]): Promise<string> {
    this.socket.write(encodeCommands([command]));
    return this.readLine(HANDSHAKE_TIMEOUT_MS);
  }

  /** Reads one line. Skips the empty lines that a source sends as keep-alives while it prepares the dump. */
  private async readLine(timeoutMs: number): Promise<string> {
    let bytes: Buffer = Buffer.alloc(0);
    while (!bytes.includes('\n')) {
      if (bytes.length > MAX_LINE_BYTES) throw new MalformedData(`${this.name} is not a Redis or Valkey server`);
      bytes = Buffer.concat([bytes, await this.read(timeoutMs)]);
      while (bytes[0] === 0x0a) bytes = bytes.subarray(1);
    }
    const end = bytes.indexOf('\n');
    this.unread = bytes.subarray(end + 1);
    return bytes.toString('latin1', 0, end).trimEnd();
  }

  private async *readExactly(length: number): AsyncGenerator<Buffer> {
    for (let left = length; left > 0;) {
      const chunk = await this.read(DUMP_TIMEOUT_MS);
      const size = Math.min(left, chunk.length);
      this.unread = chunk.subarray(size);
      left -= size;
      yield chunk.subarray(0, size);
    }
  }

  /**
   * Yields the dump of a diskless sync, which ends with the random bytes `mark`. `mark` is always at the end of a
   * chunk, because the source sends nothing more until the dump is acknowledged.
   */
  private async *readUntil(mark: Buffer): AsyncGenerator<Buffer> {
    let held: Buffer = Buffer.alloc(0);
    while (!held.subarray(-mark.length).equals(mark)) {
      const chunk = await this.read(DUMP_TIMEOUT_MS);
      if (chunk.length >= mark.length && held.length > 0) yield held;
      held = chunk.length >= mark.length ? chunk : Buffer.concat([held, chunk]);
    }
    yield held.subarray(0, -mark.length);
  }

  private async read(timeoutMs: number): Promise<Buffer> {
    const { unread } = this;
    if (unread.length > 0) {
      this.unread = unread.subarray(0, 0);
      return unread;
    }
    const timer = setTimeout(() => this.socket.destroy(new Error(`no data for ${timeoutMs / 1000} s`)), timeoutMs);
    try {
      const next = await this.chunks.next();
      if (!next.done) return next.value;
    } catch (error) {
      this.failure ??= `${this.name}: ${describe(outcomeOfError(error as Error, timeoutMs))}`;
    } finally {
      clearTimeout(timer);
    }
    // Redis 8 sends such a dump from a child process, which makes the parent's last TLS record invalid. The end of the dump
    // may still be buffered at that error.
    const buffered: Buffer | null = this.options.dumpOnly ? this.socket.read() : null;
    if (buffered) return buffered;
    throw new Error(this.failure ?? `${this.name} closed the replication link`);
  }
}
