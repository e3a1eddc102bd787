/** A part of a reader's work. It yields where bytes are missing, and goes on once there are more. */
export type Reading<T> = Generator<undefined, T, undefined>;

/** Of a string that is stored in another form than its bytes; `length()` says so with a number below 0. */
export const ENCODED = { int8: -1, int16: -2, int32: -3, lzf: -4 } as const;

/** What came is not what the other side should have sent. */
export class Malformed extends Error {}

/** A line longer than this is none, bytes. */
const MAX_LINE = 64 * 1024;

/**
 * Bytes that come in pieces, read as if they were there. What was cut out of them stays valid: a buffer that has been
 * handed out is never written to again.
 */
export class Reader {
  private bytes: Buffer = Buffer.alloc(0);
  private end = 0;
  private at = 0;
  /** From where on the bytes are kept, because something is to be cut out of them. */
  private kept?: number;
  private passed = 0;

  /** How many bytes were read since the beginning. */
  get position(): number {
    return this.passed + this.at;
  }

  feed(chunk: Buffer): void {
    const from = this.kept ?? this.at;
    const left = this.end - from;
    if (left > 0 && this.end + chunk.length <= this.bytes.length) {
      // Nobody was given what lies behind the end.
      chunk.copy(this.bytes, this.end);
      this.end += chunk.length;
      return;
    }
    if (left === 0) {
      this.bytes = chunk;
    } else {
      // Twice as much: a value of some hundred MB comes in thousands of pieces.
      const larger = Buffer.allocUnsafeSlow(Math.max(left + chunk.length, left > chunk.length ? 2 * left : 0));
      this.bytes.copy(larger, 0, from, this.end);
      chunk.copy(larger, left);
      this.bytes = larger;
    }
    this.end = left + chunk.length;
    this.passed += from;
    this.at -= from;
    if (this.kept !== undefined) this.kept = 0;
  }

  /** Begins what `cut()` ends. */
  keep(): void {
    this.kept = this.at;
  }

  /** The bytes that were read since `keep()`. */
  cut(): Buffer {
    const from = this.kept ?? this.at;
    this.kept = undefined;
    return this.bytes.subarray(from, this.at);
  }

  // The three that follow read what is there already, and nothing where it is not. Most keys are: each would else take a dozen
  // generators, and 3 KB of garbage.

  byteNow(): number | undefined {
    return this.at < this.end ? this.bytes[this.at++] : undefined;
  }

  /** A string of up to 16 KiB that is stored as its bytes. */
  stringNow(): Buffer | undefined {
    const length = this.skipStringNow();
    return length === undefined ? undefined : this.bytes.subarray(this.at - length, this.at);
  }

  /** @returns its length */
  skipStringNow(): number | undefined {
    const { bytes, at, end } = this;
    const first = bytes[at] as number;
    if (end - at < 2 || first >= 0x80) return undefined;
    const isShort = first < 0x40;
    const length = isShort ? first : ((first & 0x3f) << 8) | (bytes[at + 1] as number);
    const next = at + (isShort ? 1 : 2) + length;
    if (next > end) return undefined;
    this.at = next;
    return length;
  }

  *need(count: number): Reading<void> {
    while (this.end - this.at < count) yield;
  }

  *skip(count: number): Reading<void> {
    while (this.end - this.at < count) {
      if (this.kept === undefined) {
        count -= this.end - this.at;
        this.at = this.end;
      }
      yield;
    }
    this.at += count;
  }

  *take(count: number): Reading<Buffer> {
    yield* this.need(count);
    this.at += count;
    return this.bytes.subarray(this.at - count, this.at);
  }

  *byte(): Reading<number> {
    if (this.at === this.end) yield* this.need(1);
    return this.bytes[this.at++] as number;
  }

  /** Up to the next CR LF, without it. */
  *line(): Reading<string> {
    let looked = 0;
    for (;;) {
      const found = this.bytes.indexOf('\r\n', this.at + looked);
      if (found >= 0 && found + 2 <= this.end) {
        const text = this.bytes.toString('latin1', this.at, found);
        this.at = found + 2;
        return text;
      }
      looked = Math.max(0, this.end - this.at - 1);
      if (looked > MAX_LINE) throw new Malformed('a line without an end');
      yield;
    }
  }

  /** A length as RDB files have it, or one of ENCODED. */
  *length(): Reading<number> {
    const first = this.byteNow() ?? (yield* this.byte());
    switch (first >> 6) {
      case 0:
        return first;
      case 1:
        return ((first & 0x3f) << 8) | (this.byteNow() ?? (yield* this.byte()));
      case 3:
        return -1 - (first & 0x3f);
      default:
        if (first === 0x80) return (yield* this.take(4)).readUInt32BE();
        if (first === 0x81) return Number((yield* this.take(8)).readBigUInt64BE());
        throw new Malformed(`${first} begins no length`);
    }
  }

  *skipString(): Reading<void> {
    if (this.skipStringNow() !== undefined) return;
    const length = yield* this.length();
    if (length >= 0) yield* this.skip(length);
    else if (length === ENCODED.lzf) {
      const compressed = yield* this.length();
      yield* this.length();
      yield* this.skip(compressed);
    } else yield* this.skip(widthOf(length));
  }

  *string(): Reading<Buffer> {
    const length = yield* this.length();
    if (length >= 0) return yield* this.take(length);
    if (length === ENCODED.lzf) {
      const compressed = yield* this.length();
      const whole = yield* this.length();
      return decompress(yield* this.take(compressed), whole);
    }
    const width = widthOf(length);
    return Buffer.from(String((yield* this.take(width)).readIntLE(0, width)));
  }
}

function widthOf(encoding: number): number {
  if (encoding === ENCODED.int8) return 1;
  if (encoding === ENCODED.int16) return 2;
  if (encoding === ENCODED.int32) return 4;
  throw new Malformed(`${-1 - encoding} is no encoding of a string`);
}

/** Text that LibLZF has compressed: bytes as they are, and references to what came before. */
export function decompress(input: Buffer, length: number): Buffer {
  const output = Buffer.allocUnsafe(length);
  let from = 0;
  let to = 0;
  while (from < input.length) {
    const control = input[from++] as number;
    if (control < 32) {
      input.copy(output, to, from, from + control + 1);
      from += control + 1;
      to += control + 1;
      continue;
    }
    let count = control >> 5;
    if (count === 7) count += input[from++] as number;
    let back = to - ((control & 0x1f) << 8) - (input[from++] as number) - 1;
    if (back < 0) throw new Malformed('a compressed string refers to what is before it');
    // Byte by byte: it may repeat what it has just written.
    for (let copied = 0; copied < count + 2; copied++) output[to++] = output[back++] as number;
  }
  if (to !== length) throw new Malformed(`a compressed string of ${to} bytes in place of ${length}`);
  return output;
}
