const [LF, MINUS, ZERO] = [0x0a, 0x2d, 0x30];
const [LINE, BULK, LIST, MAP, ATTRIBUTE] = [1, 2, 3, 4, 5];
/** The shape of each RESP type, by its first byte. */
const SHAPES = new Uint8Array(256).fill(LINE);
for (const [types, shape] of Object.entries({ '$=!': BULK, '*~>': LIST, '%': MAP, '|': ATTRIBUTE }))
  for (const type of Buffer.from(types)) SHAPES[type] = shape;

/** Returns a whole array with each element replaced, or any other value as it is. All have one character for each byte. */
export function mapElements(value: string, edit: (element: string, index: number) => string): string {
  if (!value.startsWith('*')) return value;
  const bytes = Buffer.from(value, 'latin1');
  const scanner = new ValueScanner();
  let start = value.indexOf('\n') + 1;
  let edited = value.slice(0, start);
  for (let index = 0; start < bytes.length; index++) {
    const end = scanner.next(bytes, start, bytes.length);
    if (end < 0) return value;
    edited += edit(value.slice(start, end), index);
    start = end;
  }
  return edited;
}

/** Finds the ends of the values in a stream of RESP2 or RESP3. It keeps no bytes, so a value can have any size. */
export class ValueScanner {
  /** The number of values that the current top-level value still lacks, including the one whose line is being read. */
  private missing = 0;
  /** The remaining bytes of a bulk string, including its CRLF. */
  private payload = 0;
  /** The shape of the line that is being read, or 0 between lines. */
  private shape = 0;
  private length = 0;
  private isNull = false;

  get isAtBoundary(): boolean {
    return this.missing === 0 && this.payload === 0;
  }

  /** Returns the index after the end of the current top-level value, or -1 if it continues after `end`. */
  next(bytes: Buffer, start: number, end: number): number {
    for (let at = start; at < end;) {
      if (this.payload > 0) {
        const skipped = Math.min(this.payload, end - at);
        this.payload -= skipped;
        at += skipped;
      } else {
        if (this.shape === 0) this.startLine(bytes[at++] as number);
        at = this.readLine(bytes, at, end);
        if (at++ === end) break;
        this.endLine();
      }
      if (this.isAtBoundary) return at;
    }
    return -1;
  }

  private startLine(type: number): void {
    this.missing ||= 1;
    this.shape = SHAPES[type] as number;
    this.length = 0;
    this.isNull = false;
  }

  /** Returns the index of the line's LF, or `end`. */
  private readLine(bytes: Buffer, start: number, end: number): number {
    let at = start;
    for (; at < end && bytes[at] !== LF; at++) {
      const byte = bytes[at] as number;
      if (byte === MINUS) this.isNull = true;
      else if (byte >= ZERO && this.shape !== LINE) this.length = 10 * this.length + byte - ZERO;
    }
    return at;
  }

  private endLine(): void {
    const { shape, length } = this;
    this.shape = 0;
    // An attribute only precedes a value.
    if (shape !== ATTRIBUTE) this.missing--;
    if (shape === LINE || this.isNull) return;
    if (shape === BULK) this.payload = length + 2;
    else this.missing += shape === LIST ? length : 2 * length;
  }
}
