import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { MARK_KEY } from '../../../contract/agent-keys.js';
import { UNKNOWN_POSITION } from '../decide/position.js';
import type { FilePosition } from '../protocol/position.js';
import type { AppendOnlyFiles } from './append-only.js';

/**
 * A record of the master's epoch and replication offset, which the agent writes into the AOF. After a full outage, the
 * last mark in each server's file shows which server is the most up to date.
 */
export interface Mark {
  readonly epoch: number;
  readonly offset: number;
  /** The ID of the data set. Undefined if the master had no ID yet when the mark was written. */
  readonly id?: string;
}

const MARK_START = Buffer.from(`*3\r\n$3\r\nSET\r\n$${MARK_KEY.length}\r\n${MARK_KEY}\r\n`);
const MARK_VALUE = /^\$\d+\r\n(\d{1,15})\/(\d{1,15})(?:\/([\w-]+))?\r\n/;
const SELECT_START = Buffer.from('*2\r\n$6\r\nSELECT\r\n');
const [ARRAY, BULK, ANNOTATION, CR, ZERO] = [0x2a, 0x24, 0x23, 0x0d, 0x30];
const CHUNK_BYTES = 2 ** 20;
/**
 * The AOF is scanned in chunks that overlap by this many bytes. The overlap ensures that every RESP header line, and
 * every `SET` command that stores a `Mark`, appears whole in one chunk.
 */
const LOOKAHEAD_BYTES = 256;

/**
 * Returns the transaction that writes the master's epoch and offset into the AOFs. The transaction sets a key and
 * deletes it again, so the values are in the files but never in the data set.
 */
export function markCommands({ epoch, offset, id }: Mark): readonly (readonly string[])[] {
  const text = id === undefined ? `${epoch}/${offset}` : `${epoch}/${offset}/${id}`;
  return [['MULTI'], ['SET', MARK_KEY, text], ['DEL', MARK_KEY], ['EXEC']];
}

/**
 * Returns how up to date a server's AOF is. The master's agent regularly writes a mark (its epoch, offset and data set
 * ID) into the AOF. This function finds the last mark with the ID `id`, and counts the bytes after it.
 *
 * The files are parsed from their start, because a search from the end could not tell a mark from the same bytes inside
 * a value. Marks with other IDs arrive with migrated or restored data, and count as ordinary writes.
 */
export async function readPosition(
  folder: string,
  files: AppendOnlyFiles,
  id: string | undefined,
): Promise<FilePosition> {
  const scanner = new MarkScanner(id);
  try {
    // Two files are in use while a rewrite is running.
    for (const name of files.increments.slice(-2)) await scanner.scanFile(join(folder, name));
  } catch {
    // The server will report a damaged file when it loads it.
    return UNKNOWN_POSITION;
  }
  const { mark, bytes } = scanner;
  return mark ? { epoch: mark.epoch, offset: mark.offset, bytes } : UNKNOWN_POSITION;
}

/**
 * Scans an AOF for the last `Mark`, which records the master's epoch and offset. The scan must be fast, because it
 * delays the server's start. It therefore skips values and allocates nothing per command.
 */
class MarkScanner {
  mark?: Mark;
  /** The total size of the complete commands that follow the last `Mark` in the AOF. */
  bytes = 0;
  private argumentsLeft = 0;
  private commandStart = 0;
  private isCounted = true;
  private foundMark?: Mark;

  constructor(private readonly id: string | undefined) {}

  async scanFile(path: string): Promise<void> {
    const file = await open(path, 'r');
    try {
      const { size } = await file.stat();
      const buffer = Buffer.alloc(CHUNK_BYTES);
      this.argumentsLeft = 0;
      for (let position = 0; position < size; ) {
        const { bytesRead } = await file.read(buffer, 0, CHUNK_BYTES, position);
        if (bytesRead === 0) return;
        position += this.scanChunk(buffer.subarray(0, bytesRead), position, size);
      }
    } finally {
      await file.close();
    }
  }

  /**
   * Parses the commands in one chunk of the file.
   * @returns the offset of the next line to parse, counted from the start of the chunk. It may be beyond the chunk's
   *   end.
   */
  private scanChunk(chunk: Buffer, position: number, size: number): number {
    const limit = chunk.length < CHUNK_BYTES ? chunk.length : chunk.length - LOOKAHEAD_BYTES;
    let at = 0;
    while (at < limit) {
      const type = chunk[at];
      if (this.argumentsLeft === 0) this.startCommand(chunk, at, position);
      else if (type !== BULK) throw new Error('an argument has no length');
      let number = 0;
      for (at++; at < chunk.length && chunk[at] !== CR; at++) number = 10 * number + (chunk[at] as number) - ZERO;
      at += 2;
      if (type === ARRAY) this.argumentsLeft = number;
      if (type !== BULK) continue;
      if (!(number >= 0)) throw new Error('an argument has an invalid length');
      at += number + 2;
      if (--this.argumentsLeft === 0 && position + at <= size) this.endCommand(position + at);
    }
    return at;
  }

  private startCommand(chunk: Buffer, at: number, position: number): void {
    if (chunk[at] !== ARRAY && chunk[at] !== ANNOTATION) throw new Error('expected a command');
    this.commandStart = position + at;
    // Each server writes its own SELECT commands and annotations, so they would make equal files differ.
    this.isCounted = !startsWith(chunk, at, SELECT_START);
    this.foundMark = undefined;
    if (!startsWith(chunk, at, MARK_START)) return;
    const match = MARK_VALUE.exec(chunk.toString('latin1', at + MARK_START.length, at + LOOKAHEAD_BYTES));
    if (match && match[3] === this.id) this.foundMark = { epoch: Number(match[1]), offset: Number(match[2]) };
  }

  private endCommand(end: number): void {
    if (this.foundMark) {
      this.mark = this.foundMark;
      this.bytes = 0;
    } else if (this.isCounted) this.bytes += end - this.commandStart;
  }
}

function startsWith(chunk: Buffer, at: number, prefix: Buffer): boolean {
  for (let index = 0; index < prefix.length; index++) if (chunk[at + index] !== prefix[index]) return false;
  return true;
}
