const [ARRAY, BULK, CR, LF, SPACE, ZERO] = [0x2a, 0x24, 0x0d, 0x0a, 0x20, 0x30];
const MAX_DIGITS = 9;
/** An inline command that every server splits at its spaces: printable words without quotes. */
const PLAIN_INLINE = /^[!#-&(-~]+( [!#-&(-~]+)*\r?\n$/;

/** More bytes are needed. */
export const INCOMPLETE = -1;
/** The bytes are not a request in its usual form. Only the server can tell what they mean. */
const IRREGULAR = -2;

/** Encodes a request. The arguments and the result have one character for each byte. */
export function requestOf(args: readonly string[]): string {
  return `*${args.length}\r\n${args.map((arg) => `$${arg.length}\r\n${arg}\r\n`).join('')}`;
}

/**
 * Locates the arguments of one request without copying them.
 *
 * It is stricter than any server, so a server sees exactly the same request in the bytes that it accepts. A client
 * therefore cannot hide a second command in a request, or leave a shared connection in the middle of one.
 */
export class Request {
  bytes: Buffer = Buffer.alloc(0);
  /** The number of complete arguments, including the command's name. */
  count = 0;
  isInline = false;
  /** After `INCOMPLETE`, the least size of the request. */
  minSize = 0;
  /** The start and the end of each argument in `bytes`. */
  readonly bounds: number[] = [];
  /** The number in the header that was read last. */
  private header = 0;

  /** Returns the index after the request that begins at `start`, or `INCOMPLETE` or `IRREGULAR`. */
  scan(bytes: Buffer, start: number): number {
    this.bytes = bytes;
    this.count = 0;
    this.minSize = bytes.length - start + 1;
    this.isInline = bytes[start] !== ARRAY;
    if (this.isInline) return this.scanInline(start);
    let at = this.scanHeader(start, ARRAY);
    const count = this.header;
    if (at >= 0 && count === 0) return IRREGULAR;
    while (at >= 0 && this.count < count) {
      at = this.scanHeader(at, BULK);
      if (at < 0) break;
      const end = at + this.header;
      if (end + 2 > bytes.length) {
        this.minSize = end + 2 - start;
        return INCOMPLETE;
      }
      if (bytes[end] !== CR || bytes[end + 1] !== LF) return IRREGULAR;
      this.add(at, end);
      at = end + 2;
    }
    return at;
  }

  /** Returns an argument with one character for each byte, or an empty string if the request has no such argument. */
  text(index: number): string {
    return index < this.count ? this.bytes.toString('latin1', this.bounds[2 * index], this.bounds[2 * index + 1]) : '';
  }

  texts(): string[] {
    return Array.from({ length: this.count }, (_, index) => this.text(index));
  }

  private add(start: number, end: number): void {
    this.bounds[2 * this.count] = start;
    this.bounds[2 * this.count++ + 1] = end;
  }

  private scanHeader(start: number, type: number): number {
    const { bytes } = this;
    if (start === bytes.length) return INCOMPLETE;
    if (bytes[start] !== type) return IRREGULAR;
    let at = start + 1;
    let number = 0;
    for (; at < bytes.length && bytes[at] !== CR; at++) {
      const digit = (bytes[at] as number) - ZERO;
      const hasLeadingZero = number === 0 && at > start + 1;
      if (digit < 0 || digit > 9 || hasLeadingZero || at - start > MAX_DIGITS) return IRREGULAR;
      number = 10 * number + digit;
    }
    this.header = number;
    if (at + 2 > bytes.length) return INCOMPLETE;
    return at > start + 1 && bytes[at + 1] === LF ? at + 2 : IRREGULAR;
  }

  private scanInline(start: number): number {
    const { bytes } = this;
    const lineEnd = bytes.indexOf(LF, start);
    if (lineEnd < 0) return INCOMPLETE;
    if (!PLAIN_INLINE.test(bytes.toString('latin1', start, lineEnd + 1))) return IRREGULAR;
    for (let from = start, at = start; at <= lineEnd; at++) {
      if ((bytes[at] as number) > SPACE) continue;
      if (at > from) this.add(from, at);
      from = at + 1;
    }
    return lineEnd + 1;
  }
}
