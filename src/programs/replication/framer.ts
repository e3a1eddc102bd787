import { MalformedData } from './rdb/format.js';

/** The size up to which a command is buffered as one frame. A larger command is split into several frames. */
export const MAX_FRAME_BYTES = 4 * 1024 * 1024;

/** The name of a frame that holds an annotation of an append-only file, such as `#TS:1700000000`. */
export const ANNOTATION = '#';

const MAX_LINE_BYTES = 64;
const [ARRAY, BULK, HASH, CR, LF, ZERO] = [0x2a, 0x24, 0x23, 0x0d, 0x0a, 0x30];

/** A command, or a part of a large command. The frames of a stream contain all of its bytes, in order. */
export class Frame {
  private parsed?: Buffer[];

  /**
   * @param name the command's name in upper case. It is `#` for an annotation, and empty for a keep-alive newline.
   * @param bounds two offsets into `bytes` (start and end) for each complete argument in this frame
   */
  constructor(
    readonly name: string,
    readonly bytes: Buffer,
    readonly isFirst: boolean,
    readonly isLast: boolean,
    private readonly bounds: readonly number[] = [],
  ) {}

  /**
   * The command's name and arguments, as views of `bytes`. If a command is split into several frames, the first frame
   * has the leading arguments, and the other frames have none.
   */
  get args(): Buffer[] {
    const { bytes, bounds } = this;
    this.parsed ??= Array.from({ length: bounds.length / 2 }, (_, at) =>
      bytes.subarray(bounds[2 * at], bounds[2 * at + 1]),
    );
    return this.parsed;
  }

  /** The bytes of this frame that follow its last complete argument. Empty if the frame holds a whole command. */
  get remainder(): Buffer {
    return this.bytes.subarray((this.bounds.at(-1) ?? -2) + 2);
  }
}

/** Splits a stream of commands into frames. Memory use does not depend on the size of a command. */
export class CommandFramer {
  /** The earlier chunks of the current frame. */
  private pieces: Buffer[] = [];
  private buffered = 0;
  private bounds: number[] = [];
  /** The name of the current command, if its first frame has been returned already. */
  private continued?: string;
  private argumentsLeft = 0;
  /** The number of bytes of the current argument that are still to be read, including its CRLF. */
  private bytesLeft = 0;
  /** The first byte of the line that is being read, or 0 between lines. */
  private lineType = 0;
  private lineLength = 0;
  private lineNumber = 0;
  private previousByte = 0;

  /** Whether the input so far ends between two commands. */
  get isAtBoundary(): boolean {
    return this.buffered === 0 && this.continued === undefined;
  }

  /**
   * Adds a chunk of input, and returns the frames that are now complete.
   * @throws MalformedData - if the input is not a sequence of commands
   */
  push(chunk: Buffer): Frame[] {
    const frames: Frame[] = [];
    let start = 0;
    let at = 0;
    while (at < chunk.length) {
      if (this.bytesLeft > 0) {
        const skipped = Math.min(this.bytesLeft, chunk.length - at);
        at += skipped;
        this.bytesLeft -= skipped;
        if (this.bytesLeft > 0 || --this.argumentsLeft > 0) continue;
      } else if (!this.readLineByte(chunk[at++] as number, this.buffered + at - start)) continue;
      frames.push(this.finishFrame(chunk.subarray(start, at), true));
      start = at;
    }
    if (start === chunk.length) return frames;
    const rest = chunk.subarray(start);
    if (this.continued !== undefined || this.buffered + rest.length > MAX_FRAME_BYTES) {
      frames.push(this.finishFrame(rest, false));
    } else {
      this.pieces.push(rest);
      this.buffered += rest.length;
    }
    return frames;
  }

  /**
   * Reads one byte of a header line (`*3`, `$5`) or of an annotation (`#TS:…`). The syntax checks are as strict as a
   * server's, so that malformed input cannot make the server run a command that this program did not see.
   * @param position the offset in the current frame just after this byte
   * @returns whether the byte ends a frame
   */
  private readLineByte(byte: number, position: number): boolean {
    const { lineType, previousByte } = this;
    this.previousByte = byte;
    if (lineType === 0) return this.startLine(byte);
    if (++this.lineLength > MAX_LINE_BYTES) throw new MalformedData('a line in the command stream is too long');
    if (previousByte === CR && byte === LF) return this.endLine(position);
    if (lineType === HASH || (byte === CR && previousByte !== CR && this.lineLength > 1)) return false;
    if (previousByte === CR || byte < ZERO || byte > ZERO + 9)
      throw new MalformedData('a command has an invalid length');
    this.lineNumber = 10 * this.lineNumber + byte - ZERO;
    return false;
  }

  private startLine(byte: number): boolean {
    const isInCommand = this.argumentsLeft > 0;
    if (!isInCommand && byte === LF) return true;
    if (isInCommand ? byte !== BULK : byte !== ARRAY && byte !== HASH) {
      throw new MalformedData(`unexpected byte ${byte} in the command stream`);
    }
    this.lineType = byte;
    this.lineLength = 0;
    this.lineNumber = 0;
    return false;
  }

  private endLine(position: number): boolean {
    const { lineType, lineNumber } = this;
    this.lineType = 0;
    if (lineType === HASH) return true;
    if (lineType === ARRAY) {
      if (lineNumber === 0) throw new MalformedData('a command is empty');
      this.argumentsLeft = lineNumber;
    } else {
      this.bytesLeft = lineNumber + 2;
      if (this.continued === undefined) this.bounds.push(position, position + lineNumber);
    }
    return false;
  }

  private finishFrame(end: Buffer, isLast: boolean): Frame {
    const { continued, bounds } = this;
    const bytes = this.buffered === 0 ? end : Buffer.concat([...this.pieces.splice(0), end]);
    if (continued === undefined && this.bytesLeft > 0) bounds.length -= 2;
    const name = continued ?? nameOf(bytes, bounds);
    this.buffered = 0;
    this.bounds = [];
    this.continued = isLast ? undefined : name;
    return new Frame(name, bytes, continued === undefined, isLast, bounds);
  }
}

function nameOf(bytes: Buffer, [start, end]: readonly number[]): string {
  if (bytes[0] !== ARRAY) return bytes[0] === HASH ? ANNOTATION : '';
  const name = start === undefined ? '' : bytes.toString('latin1', start, end).toUpperCase();
  if (name === '' || name === ANNOTATION) throw new MalformedData('a command has an invalid name');
  return name;
}
