import { ProtocolError } from '../../../redis/parser.js';

/** The types that are followed by a payload: bulk string, verbatim string and bulk error. */
const BULK_TYPES = '$=!';
const SCALAR_TYPES = '+-:_,#(';
/** The RESP aggregate types, each with the number of values per element (2 for a map). Sentinel sends no attributes. */
const AGGREGATE_TYPES: Readonly<Record<string, number>> = { '*': 1, '~': 1, '>': 1, '%': 2 };
const LENGTH = /^(-1|\d{1,9})$/;
/** The length of the format prefix of a verbatim string, such as `txt:`. */
const FORMAT_LENGTH = 4;

/** The position of a bulk string in the input, including its header and its final CRLF. */
interface BulkString {
  readonly start: number;
  readonly end: number;
  readonly type: string;
  readonly format: string;
  readonly value: string;
}

/**
 * Replaces bulk strings in a stream of RESP2 or RESP3 replies, and keeps every other byte. The ordinary `Parser` is
 * unsuitable, because it loses the RESP types. All text is latin1, which maps each byte to one character.
 */
export class ReplyRewriter {
  /** The buffered input, starting at the first byte of the current reply. */
  private input = '';
  private position = 0;
  private missingValues = 1;
  private strings: BulkString[] = [];

  /** @param rewrite Receives the bulk strings of one complete reply, and returns the same number of strings. */
  constructor(private readonly rewrite: (strings: readonly string[]) => readonly string[]) {}

  /** The size of the incomplete reply in the buffer. This class sets no limit, so the caller must enforce one. */
  get bufferedBytes(): number {
    return this.input.length;
  }

  /**
   * Adds a chunk of input, and returns the rewritten text of all replies that are now complete.
   * @throws ProtocolError if the input is not RESP
   */
  push(chunk: string): string {
    this.input += chunk;
    let output = '';
    while (this.readValue()) {
      if (this.missingValues === 0) output += this.takeReply();
    }
    return output;
  }

  /** Reads one scalar, one bulk string or the header of an aggregate. Returns false if it needs more input. */
  private readValue(): boolean {
    const { input, position: start } = this;
    const lineEnd = input.indexOf('\r\n', start);
    if (lineEnd < 0) return false;
    const type = input.charAt(start);
    const length = SCALAR_TYPES.includes(type) ? -1 : lengthOf(input.slice(start, lineEnd));
    let end = lineEnd + 2;
    if (BULK_TYPES.includes(type) && length >= 0) {
      if (input.length < end + length + 2) return false;
      const payload = input.slice(end, end + length);
      const format = type === '=' ? payload.slice(0, FORMAT_LENGTH) : '';
      end += length + 2;
      this.strings.push({ start, end, type, format, value: payload.slice(format.length) });
    }
    this.missingValues += (AGGREGATE_TYPES[type] ?? 0) * Math.max(length, 0) - 1;
    this.position = end;
    return true;
  }

  private takeReply(): string {
    const { input, position, strings } = this;
    const values = this.rewrite(strings.map(({ value }) => value));
    let output = '';
    let copied = 0;
    for (const [index, { start, end, type, format, value }] of strings.entries()) {
      if (values[index] === value) continue;
      const payload = format + values[index];
      output += `${input.slice(copied, start)}${type}${payload.length}\r\n${payload}\r\n`;
      copied = end;
    }
    this.input = input.slice(position);
    this.position = 0;
    this.missingValues = 1;
    this.strings = [];
    return output + input.slice(copied, position);
  }
}

function lengthOf(header: string): number {
  const [type, length] = [header.charAt(0), header.slice(1)];
  if ((BULK_TYPES.includes(type) || type in AGGREGATE_TYPES) && LENGTH.test(length)) return Number(length);
  throw new ProtocolError(`${JSON.stringify(header.slice(0, 40))} is not RESP`);
}
