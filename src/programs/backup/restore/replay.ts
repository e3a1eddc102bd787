import { pipeline } from 'node:stream/promises';
import { createGunzip, type Gunzip } from 'node:zlib';
import { HEARTBEAT_HEADER } from '../../../contract/site.js';
import { ANNOTATION, CommandFramer, type Frame } from '../../replication/framer.js';
import { MalformedData } from '../../replication/rdb/format.js';
import type { CommandTable, CommandTranslator } from '../../replication/translate-command.js';
import { TIMESTAMP_PREFIX } from '../archive/recorder.js';
import { dayOf, nameOf, type Segment } from '../archive/segments.js';
import { BadBackup, classify } from './bad-backup.js';

export interface ReplayOptions {
  /** The commands that the target server supports. */
  readonly commands: CommandTable;
  readonly allowFunctions: boolean;
  readonly translator: CommandTranslator;
}

/** How many archive segments are downloaded ahead, because each request to a bucket has a high latency. */
const PREFETCHED_SEGMENTS = 8;

/** Commands in a replication stream that change no data. */
const SKIPPED_COMMANDS = new Set(['', 'PING', 'REPLCONF', 'PUBLISH', 'SPUBLISH']);
const CONTROL_COMMANDS = new Set(['SELECT', 'MULTI', 'EXEC']);

/**
 * Reads the archived writes from the dump's offset up to the requested time. Only commands that write data are passed
 * on. This protects against a forged archive, because a server executes any command that arrives on its replication
 * link.
 */
export class Replay {
  /** True if the output so far ends with a complete command. */
  isAtBoundary = true;
  private isPastEnd = false;
  private isInTransaction = false;
  private isSending = false;

  constructor(
    private readonly log: LoadableLog,
    private readonly options: ReplayOptions,
  ) {}

  /**
   * Yields the commands to send to the target, encoded in RESP.
   * @throws BadBackup - if a segment is damaged or forged, or if the target lacks one of its commands
   */
  async *bytes(): AsyncGenerator<Buffer> {
    const { parts } = this.log;
    const opened: Gunzip[] = [];
    try {
      for (const [index, segment] of parts.entries()) {
        for (const next of parts.slice(index + opened.length, index + PREFETCHED_SEGMENTS))
          opened.push(this.open(next));
        try {
          yield* this.readSegment(segment, opened.shift() as Gunzip);
        } catch (error) {
          throw classify(error as Error, `The segment ${nameOf(segment)}`);
        }
        if (this.isPastEnd) return;
      }
    } finally {
      for (const content of opened) content.destroy();
    }
  }

  private open(segment: Segment): Gunzip {
    // An error is reported when the segment is read.
    const content = createGunzip({ chunkSize: 64 * 1024 }).on('error', () => {});
    this.log.archive
      .within(dayOf(segment))
      .read(nameOf(segment))
      .then((compressed) => pipeline(compressed, content))
      .catch((error: Error) => content.destroy(error));
    return content;
  }

  /**
   * Yields the commands to replay from one segment. It always reads the whole segment, because gzip's checksum is at
   * the end.
   */
  private async *readSegment(segment: Segment, content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    const framer = new CommandFramer();
    let offset = segment.from;
    for await (const chunk of content) {
      const output: Buffer[] = [];
      let { isAtBoundary } = this;
      for (const frame of framer.push(chunk)) {
        if (frame.name === ANNOTATION) {
          this.readTimestamp(frame);
          continue;
        }
        if (frame.isFirst) this.isSending = offset >= this.log.after && !this.isPastEnd && this.admit(frame, segment);
        offset += frame.bytes.length;
        if (!this.isSending) continue;
        output.push(this.options.translator.translate(frame));
        isAtBoundary = frame.isLast;
      }
      // A keep-alive must not be sent between the change of this flag and the write of the output.
      this.isAtBoundary = false;
      if (output.length > 0) yield Buffer.concat(output);
      this.isAtBoundary = isAtBoundary;
    }
    if (!framer.isAtBoundary || this.isInTransaction)
      throw new MalformedData('it ends inside a command or transaction');
    if (offset !== segment.to) throw new MalformedData(`it ends at offset ${offset} instead of ${segment.to}`);
  }

  private readTimestamp({ bytes }: Frame): void {
    const line = bytes.toString('latin1');
    const second = line.startsWith(TIMESTAMP_PREFIX) ? Number(line.slice(TIMESTAMP_PREFIX.length)) : Number.NaN;
    if (Number.isNaN(second)) throw new MalformedData('it has an invalid timestamp');
    if (second > this.log.until) this.isPastEnd = true;
  }

  private admit(frame: Frame, segment: Segment): boolean {
    const { name } = frame;
    const { known, writes } = this.options.commands;
    if (SKIPPED_COMMANDS.has(name)) return false;
    if (name === 'MULTI' || name === 'EXEC') this.isInTransaction = name === 'MULTI';
    // The translator rewrites a command that the target lacks into plain writes, or refuses it.
    if (writes.has(name) || CONTROL_COMMANDS.has(name) || !known.has(name)) return true;
    const subcommand = name === 'FUNCTION' ? String(frame.args[1]).toUpperCase() : '';
    if (subcommand === 'DELETE' || subcommand === 'FLUSH') return true;
    if (subcommand !== 'LOAD' && subcommand !== 'RESTORE') {
      throw new BadBackup(
        `The segment ${nameOf(segment)} contains ${name}, a command that Redis never replicates. The bucket may have been tampered with. Restore to an earlier time.`,
      );
    }
    // With `standbyOf`, the bridge stores its heartbeats as a function library. That is not application code, so it is
    // skipped and does not need `allowFunctions`.
    if (String(frame.args[3]).startsWith(HEARTBEAT_HEADER)) return false;
    if (this.options.allowFunctions) return true;
    throw new BadBackup(
      `The segment ${nameOf(segment)} contains FUNCTION ${subcommand}, which runs code. If your applications load functions, set restore.allowFunctions. Otherwise restore to an earlier time.`,
    );
  }
}

export interface Folder {
  read(name: string): Promise<AsyncIterable<Buffer>>;
}

/** The archived writes to replay after a dump. */
export interface LoadableLog {
  readonly archive: { within(name: string): Folder };
  readonly parts: readonly Segment[];
  /** The dump's replication offset. */
  readonly after: number;
  /** The time up to which writes are replayed, inclusive, in seconds since 1970. */
  readonly until: number;
}
