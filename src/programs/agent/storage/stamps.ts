import { STAMP_KEY } from '../../../contract/agent-keys.js';
import type { FilePosition } from '../protocol/position.js';
import { type ByteRange, readAt, readChunks } from './append-only.js';
import { disk } from './file-system.js';

/**
 * A record of the master's epoch and replication offset, which the agent writes into the AOF. After a full outage, the
 * last stamp in each server's file shows which server is the most up to date.
 */
export interface Stamp {
  readonly epoch: number;
  readonly offset: number;
  /** The ID of the data set. Undefined if the master had no ID yet when the stamp was written. */
  readonly id?: string;
}

const STAMP_START = Buffer.from(`*3\r\n$3\r\nSET\r\n$${STAMP_KEY.length}\r\n${STAMP_KEY}\r\n`);
const STAMP_VALUE = /^\$\d+\r\n(\d{1,15})\/(\d{1,15})(?:\/([\w-]+))?\r\n/;
const SELECT_START = Buffer.from('*2\r\n$6\r\nSELECT\r\n');
export const MULTI = Buffer.from('*1\r\n$5\r\nMULTI\r\n');
const EXEC = Buffer.from('*1\r\n$4\r\nEXEC\r\n');
const PFCOUNT_START = Buffer.from('*2\r\n$7\r\nPFCOUNT\r\n');
/** The bytes that follow the `SET` of every stamp, and count as a write. */
export const STAMP_END_BYTES = `*2\r\n$3\r\nDEL\r\n$${STAMP_KEY.length}\r\n${STAMP_KEY}\r\n`.length;
const TIMESTAMP_START = Buffer.from('#TS:');
const CRLF = Buffer.from('\r\n');
const [ARRAY, BULK, ZERO, NINE] = [0x2a, 0x24, 0x30, 0x39];
const LOWER_CASE_BIT = 0x20;
const MAX_DIGITS = 15;
const CHUNK_BYTES = 2 ** 20;
/**
 * The AOF is scanned in chunks that overlap by this many bytes. The overlap ensures that every RESP header line, and
 * every `SET` command that stores a `Stamp`, appears whole in one chunk.
 */
const LOOKAHEAD_BYTES = 256;

/** The commands that precede the `SET` of every stamp. With them, a server can replay an AOF from any stamp. */
export const BEFORE_STAMP = Buffer.concat([SELECT_START, Buffer.from('$1\r\n0\r\n'), MULTI]);

/**
 * Returns the transaction that writes the master's epoch and offset into the AOFs. The transaction sets a key and
 * deletes it again, so the values are in the files but never in the data set.
 */
export function stampCommands(stamp: Stamp): readonly (readonly string[])[] {
  return [['MULTI'], ['SET', STAMP_KEY, textOf(stamp)], ['DEL', STAMP_KEY], ['EXEC']];
}

/**
 * Returns a command that a server logs exactly like `stampCommands`, and also accepts at `maxmemory`. It is only a fallback,
 * because a topology may have disabled scripts.
 */
export function stampScript(stamp: Stamp): readonly string[] {
  const script = "#!lua flags=allow-oom\nredis.call('SET', KEYS[1], ARGV[1]) redis.call('DEL', KEYS[1])";
  return ['EVAL', script, '1', STAMP_KEY, textOf(stamp)];
}

function textOf({ epoch, offset, id }: Stamp): string {
  return id === undefined ? `${epoch}/${offset}` : `${epoch}/${offset}/${id}`;
}

/** Returns the offset of the first occurrence of `bytes` in a range of a file. */
export async function findBytes(path: string, range: ByteRange, bytes: Buffer): Promise<number | undefined> {
  let { start } = range;
  let overlap = Buffer.alloc(0);
  for await (const chunk of readChunks(path, range)) {
    const window = Buffer.concat([overlap, chunk]);
    const at = window.indexOf(bytes);
    if (at >= 0) return start + at;
    overlap = window.subarray(-bytes.length);
    start += window.length - overlap.length;
  }
  return undefined;
}

/** The outcome of scanning a range of an AOF. */
export interface ScanResult {
  /** The end of the last complete command or transaction. The server applies nothing after it. */
  readonly end: number;
  /** The start of the last command that the scan began. */
  readonly lastCommand: number;
  /** The offset of the invalid bytes at which the scan stopped. Undefined if the scan reached the end of the range. */
  readonly invalidAt?: number;
}

/**
 * Checks the syntax of an AOF, and finds its last `Stamp`. The scan must be fast, because it delays the server's start. It
 * therefore skips values and allocates nothing per command.
 *
 * Files are parsed from their start, because a search from the end could not tell a stamp from the same bytes inside a
 * value. Stamps with other IDs arrive with migrated or restored data, and count as ordinary writes.
 *
 * **Invariant: the bytes after a stamp count only the master's writes, which every replica logs identically.** Anything else
 * would let a replica that lacks a write appear to have it. These entries depend on the server, so they are not counted:
 *
 * - SELECT and timestamps.
 * - PFCOUNT. A replica logs this read if it updates the cached cardinality, even for its own clients. The engines have no
 *   other command that a read-only replica accepts and logs.
 * - MULTI and EXEC, which a server logs only around two or more logged commands.
 */
export class StampScanner {
  /**
   * A lower bound on the offset at which the clients' writes before the last stamp end, or 0 if its epoch has none.
   * An idle master's offset keeps growing, so the last stamp itself does not show that.
   */
  stampedWritesEnd?: number;
  /** The last timestamp so far, and the one that preceded the last stamp, in Unix seconds. */
  private writtenAt = 0;
  private stampedAt = 0;
  private stamp?: Omit<FilePosition, 'bytes'>;
  /** The total size of the complete writes that follow `stamp`. */
  private bytes = 0;
  /** The values that `stamp` and `bytes` get once the current command or transaction is complete. */
  private nextStamp?: Omit<FilePosition, 'bytes'>;
  private nextBytes = 0;
  private end = 0;
  private commandStart = 0;
  private command: 'local' | 'stamp' | 'multi' | 'exec' | 'write' = 'write';
  private argumentsLeft = 0;
  private isAfterValue = false;
  private isInTransaction = false;
  private isInvalid = false;

  /**
   * @param id the ID of the data set
   * @param beforeMark a function that gets the `position` just before each stamp
   */
  constructor(
    private readonly id: string | undefined,
    private readonly beforeMark?: (position: FilePosition) => void,
  ) {}

  /** The last stamp so far, and the number of bytes after it. Without a stamp, the epoch is 0, and all bytes count. */
  get position(): FilePosition {
    return { epoch: 0, offset: 0, ...this.stamp, bytes: this.bytes };
  }

  /** Whether no write of a client follows the last stamp. */
  get isIdle(): boolean {
    return this.stamp !== undefined && this.bytes <= STAMP_END_BYTES;
  }

  /** The seconds from the last stamp to the last write. It is 0 for a file without timestamps. */
  get unstampedSeconds(): number {
    return this.stamp && this.stampedAt > 0 ? this.writtenAt - this.stampedAt : 0;
  }

  /** Counts bytes that cannot be parsed. The position is then only an estimate until the next stamp. */
  skip(bytes: number): void {
    this.bytes += bytes;
    this.stamp &&= { ...this.stamp, hasGap: true };
  }

  /** Returns the offset of the first stamp in a range of a file, without parsing the bytes before that stamp. */
  async findStamp(path: string, { start, end }: ByteRange): Promise<number | undefined> {
    let at = await findBytes(path, { start, end }, STAMP_START);
    while (at !== undefined && !this.stampAt(await readAt(path, at, LOOKAHEAD_BYTES), 0))
      at = await findBytes(path, { start: at + 1, end }, STAMP_START);
    return at;
  }

  /** Scans a range that begins at the start of a file, or at the `SET` of a stamp, which is inside a transaction. */
  async scan(path: string, { start, end }: ByteRange): Promise<ScanResult> {
    this.nextStamp = this.stamp;
    this.nextBytes = this.bytes;
    this.end = start;
    this.commandStart = start;
    this.argumentsLeft = 0;
    this.isAfterValue = false;
    this.isInTransaction = start > 0;
    this.isInvalid = false;
    const file = await disk.open(path, 'r');
    try {
      const buffer = Buffer.alloc(CHUNK_BYTES);
      let position = start;
      while (position < end && !this.isInvalid) {
        const { bytesRead } = await file.read(buffer, 0, Math.min(CHUNK_BYTES, end - position), position);
        if (bytesRead === 0) break;
        position = this.scanChunk(buffer.subarray(0, bytesRead), position);
      }
      return { end: this.end, lastCommand: this.commandStart, invalidAt: this.isInvalid ? position : undefined };
    } finally {
      await file.close();
    }
  }

  /**
   * Parses the commands in the chunk that begins at the file offset `position`.
   * @returns the file offset of the next line, which may be beyond the chunk, or of the first invalid bytes
   */
  private scanChunk(chunk: Buffer, position: number): number {
    const limit = chunk.length < CHUNK_BYTES ? chunk.length : chunk.length - LOOKAHEAD_BYTES;
    let at = 0;
    while (at < limit && !this.isInvalid)
      at = this.isAfterValue ? this.endValue(chunk, at, position) : this.readHeader(chunk, at, position);
    return position + at;
  }

  /** Reads the first line of a command or of an argument, or a timestamp. Returns the index after any value. */
  private readHeader(chunk: Buffer, start: number, position: number): number {
    const isFirstLine = this.argumentsLeft === 0;
    if (isFirstLine) this.startCommand(chunk, start, position);
    const isTimestamp = isFirstLine && startsWith(chunk, start, TIMESTAMP_START);
    if (!isTimestamp && chunk[start] !== (isFirstLine ? ARRAY : BULK)) return this.stopAt(start);
    const digits = start + (isTimestamp ? TIMESTAMP_START.length : 1);
    let at = digits;
    let number = 0;
    for (let byte = chunk[at] ?? 0; byte >= ZERO && byte <= NINE; byte = chunk[++at] ?? 0)
      number = 10 * number + byte - ZERO;
    if (at === digits || at - digits > MAX_DIGITS || !startsWith(chunk, at, CRLF)) return this.stopAt(at);
    at += CRLF.length;
    if (!isFirstLine) {
      this.isAfterValue = true;
      return at + number;
    }
    if (isTimestamp) {
      this.writtenAt = number;
      this.commit(position + at);
    } else this.argumentsLeft = number;
    return number > 0 ? at : this.stopAt(at);
  }

  private endValue(chunk: Buffer, at: number, position: number): number {
    if (!startsWith(chunk, at, CRLF)) return this.stopAt(at);
    this.isAfterValue = false;
    if (--this.argumentsLeft === 0) this.endCommand(position + at + CRLF.length);
    return at + CRLF.length;
  }

  private stopAt(index: number): number {
    this.isInvalid = true;
    return index;
  }

  private startCommand(chunk: Buffer, at: number, position: number): void {
    this.commandStart = position + at;
    const stamp = this.stampAt(chunk, at);
    if (stamp) {
      this.nextStamp = stamp;
      this.command = 'stamp';
    } else if (startsWith(chunk, at, SELECT_START) || startsWithAnyCase(chunk, at, PFCOUNT_START))
      this.command = 'local';
    else if (startsWith(chunk, at, MULTI)) this.command = 'multi';
    else this.command = startsWith(chunk, at, EXEC) ? 'exec' : 'write';
  }

  private stampAt(chunk: Buffer, at: number): Stamp | undefined {
    if (!startsWith(chunk, at, STAMP_START)) return undefined;
    const match = STAMP_VALUE.exec(chunk.toString('latin1', at + STAMP_START.length, at + LOOKAHEAD_BYTES));
    return match && match[3] === this.id ? { epoch: Number(match[1]), offset: Number(match[2]) } : undefined;
  }

  private endCommand(end: number): void {
    const { command } = this;
    if (command === 'stamp') this.nextBytes = 0;
    else if (command === 'write') this.nextBytes += end - this.commandStart;
    if (command === 'multi' || command === 'exec') this.isInTransaction = command === 'multi';
    this.commit(end);
  }

  private endOfWritesBefore({ epoch, offset }: Stamp): number {
    const { stamp, stampedWritesEnd = 0 } = this;
    if (stamp?.epoch !== epoch) return this.isIdle ? 0 : offset;
    // A stamp has the offset of the agent's last poll, which can precede the writes just before that stamp.
    return this.isIdle ? stampedWritesEnd : Math.max(offset, Math.max(stampedWritesEnd, stamp.offset) + this.bytes);
  }

  private commit(end: number): void {
    if (this.isInTransaction) return;
    if (this.nextStamp && this.nextStamp !== this.stamp) {
      this.beforeMark?.(this.position);
      this.stampedWritesEnd = this.endOfWritesBefore(this.nextStamp);
      this.stampedAt = this.writtenAt;
    }
    this.stamp = this.nextStamp;
    this.bytes = this.nextBytes;
    this.end = end;
  }
}

function startsWith(chunk: Buffer, at: number, prefix: Buffer): boolean {
  for (let index = 0; index < prefix.length; index++) if (chunk[at + index] !== prefix[index]) return false;
  return true;
}

/** A server logs a command's name as the client has spelled it. */
function startsWithAnyCase(chunk: Buffer, at: number, prefix: Buffer): boolean {
  for (let index = 0; index < prefix.length; index++)
    if (((chunk[at + index] ?? 0) | LOWER_CASE_BIT) !== ((prefix[index] ?? 0) | LOWER_CASE_BIT)) return false;
  return true;
}
