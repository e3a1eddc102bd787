import { type EngineRelease, releaseOf } from '../engine.js';
import { MAGIC_BYTES, MalformedData, OPCODE } from './format.js';

/** A parser that yields when it runs out of input, and continues after the next `feed()`. */
export type Parsing<T> = Generator<undefined, T, undefined>;

/** The width in bytes of a string that is stored as an integer, by the negative code that `length()` returns for it. */
const INTEGER_WIDTHS: Readonly<Record<number, number>> = { [-1]: 1, [-2]: 2, [-3]: 4 };
const COMPRESSED = -4;

/**
 * Reads the primitives of the RDB format from input that arrives in chunks. Returned buffers stay valid, because they
 * are never overwritten.
 */
export class Reader {
  private bytes: Buffer = Buffer.alloc(0);
  private end = 0;
  private at = 0;
  /** The index from which bytes are retained for `cut()` or `rewind()`. */
  private kept?: number;
  private discarded = 0;

  get position(): number {
    return this.discarded + this.at;
  }

  feed(chunk: Buffer): void {
    const from = this.kept ?? this.at;
    const left = this.end - from;
    if (left > 0 && this.end + chunk.length <= this.bytes.length) {
      this.end += chunk.copy(this.bytes, this.end);
      return;
    }
    if (left === 0) {
      this.bytes = chunk;
    } else {
      // Doubling keeps the cost linear when a large string arrives in many chunks.
      const larger = Buffer.allocUnsafeSlow(Math.max(left + chunk.length, 2 * left));
      this.bytes.copy(larger, 0, from, this.end);
      chunk.copy(larger, left);
      this.bytes = larger;
    }
    this.end = left + chunk.length;
    this.discarded += from;
    this.at -= from;
    if (this.kept !== undefined) this.kept = 0;
  }

  /** Retains all bytes from here on, until `cut()` or `rewind()`. */
  keep(): void {
    this.kept = this.at;
  }

  /** Returns the bytes that were read since `keep()`. */
  cut(): Buffer {
    const from = this.kept ?? this.at;
    this.kept = undefined;
    return this.bytes.subarray(from, this.at);
  }

  /** Goes back to the position of `keep()`. */
  rewind(): void {
    this.at = this.kept ?? this.at;
    this.kept = undefined;
  }

  skipAvailable(): void {
    this.at = this.end;
  }

  // The methods named `…Now` return undefined instead of waiting for input. They are a fast path that avoids creating a
  // dozen generators for each small key.

  peekNow(): number | undefined {
    return this.at < this.end ? this.bytes[this.at] : undefined;
  }

  byteNow(): number | undefined {
    return this.at < this.end ? this.bytes[this.at++] : undefined;
  }

  /** Reads a string if it is uncompressed, under 16 KiB and fully buffered. Otherwise returns undefined. */
  stringNow(): Buffer | undefined {
    const length = this.skipStringNow();
    return length === undefined ? undefined : this.bytes.subarray(this.at - length, this.at);
  }

  /** Skips a string and returns its length, or returns undefined if `stringNow()` could not read the string. */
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

  *peek(): Parsing<number> {
    while (this.at === this.end) yield;
    return this.bytes[this.at] as number;
  }

  *byte(): Parsing<number> {
    while (this.at === this.end) yield;
    return this.bytes[this.at++] as number;
  }

  *skip(count: number): Parsing<void> {
    if (count < 0) throw new MalformedData('a length is negative');
    let left = count;
    while (this.end - this.at < left) {
      left -= this.end - this.at;
      this.at = this.end;
      yield;
    }
    this.at += left;
  }

  *take(count: number): Parsing<Buffer> {
    if (count < 0) throw new MalformedData('a length is negative');
    while (this.end - this.at < count) yield;
    this.at += count;
    return this.bytes.subarray(this.at - count, this.at);
  }

  /** Reads a time in milliseconds since 1970. */
  *time(): Parsing<number> {
    return Number((yield* this.take(8)).readBigInt64LE());
  }

  *length(): Parsing<number> {
    const first = this.byteNow() ?? (yield* this.byte());
    if (first < 0x40) return first;
    if (first < 0x80) return ((first & 0x3f) << 8) | (this.byteNow() ?? (yield* this.byte()));
    if (first === 0x80) return (yield* this.take(4)).readUInt32BE();
    if (first === 0x81) return Number((yield* this.take(8)).readBigUInt64BE());
    if (first >= 0xc0) return -1 - (first & 0x3f);
    throw new MalformedData(`invalid length prefix ${first}`);
  }

  /** Reads a number that is encoded like a length but may need all 64 bits, such as half of a stream ID. */
  *bigLength(): Parsing<bigint> {
    if ((yield* this.peek()) !== 0x81) return BigInt(yield* this.length());
    return (yield* this.take(9)).readBigUInt64BE(1);
  }

  *skipString(): Parsing<void> {
    if (this.skipStringNow() !== undefined) return;
    const length = yield* this.length();
    if (length !== COMPRESSED) return yield* this.skip(length >= 0 ? length : integerWidth(length));
    const compressedLength = yield* this.length();
    yield* this.length();
    yield* this.skip(compressedLength);
  }

  *string(): Parsing<Buffer> {
    const length = yield* this.length();
    if (length >= 0) return yield* this.take(length);
    if (length === COMPRESSED) {
      const compressedLength = yield* this.length();
      const plainLength = yield* this.length();
      return decompress(yield* this.take(compressedLength), plainLength);
    }
    const width = integerWidth(length);
    return Buffer.from(String((yield* this.take(width)).readIntLE(0, width)));
  }
}

/** Runs a parser on input that is already complete. */
export function readAll<T>(bytes: Buffer, read: (reader: Reader) => Parsing<T>): T {
  const reader = new Reader();
  reader.feed(bytes);
  const result = read(reader).next();
  if (!result.done) throw new MalformedData('a value is truncated');
  return result.value;
}

function integerWidth(encoding: number): number {
  const width = INTEGER_WIDTHS[encoding];
  if (width === undefined) throw new MalformedData(`unknown string encoding ${-1 - encoding}`);
  return width;
}

/** The highest possible compression ratio: a back-reference of 3 bytes expands to at most 264 bytes. */
const MAX_RATIO = 88;

/** Decompresses a string that was compressed with LibLZF. */
function decompress(input: Buffer, length: number): Buffer {
  if (length < 0 || length > MAX_RATIO * input.length)
    throw new MalformedData('a compressed string has an invalid length');
  const output = Buffer.allocUnsafe(length);
  let from = 0;
  let to = 0;
  while (from < input.length) {
    const control = input[from++] as number;
    if (control < 32) {
      for (let left = control + 1; left > 0; left--) output[to++] = input[from++] as number;
      continue;
    }
    let count = control >> 5;
    if (count === 7) count += input[from++] as number;
    let back = to - ((control & 0x1f) << 8) - (input[from++] as number) - 1;
    if (back < 0) throw new MalformedData('a compressed string has an invalid back-reference');
    // The ranges can overlap, so the bytes must be copied one by one.
    for (let left = count + 2; left > 0; left--) output[to++] = output[back++] as number;
  }
  if (to !== length || from !== input.length) throw new MalformedData('a compressed string has an invalid length');
  return output;
}

export interface DumpHeader {
  readonly version: number;
  /** The auxiliary fields, such as `used-mem` and `repl-stream-db`. */
  readonly aux: ReadonlyMap<string, string>;
  /** The release that wrote the dump. Dumps older than Redis 3.2 do not record it. */
  readonly engine?: EngineRelease;
}

export type Chunks = AsyncIterable<Buffer> | Iterable<Buffer>;

/** The maximum number of header bytes to parse. The fields that this program needs are at the start of the header. */
const MAX_HEADER_BYTES = 64 * 1024;

/**
 * Reads the header of a dump.
 * @returns the header, and the whole dump including the header
 * @throws MalformedData - if the input is not an RDB file
 */
export async function peekHeader(dump: Chunks): Promise<{ header: DumpHeader; bytes: AsyncIterable<Buffer> }> {
  const rest = (async function* () {
    yield* dump;
  })();
  const reader = new Reader();
  const aux = new Map<string, string>();
  const reading = readAux(reader, aux);
  let start = Buffer.alloc(0);
  while (!reading.next().done && start.length < MAX_HEADER_BYTES) {
    const chunk = await rest.next();
    if (chunk.done) throw new MalformedData('the dump is truncated');
    start = Buffer.concat([start, chunk.value]);
    reader.feed(chunk.value);
  }
  const isKnown = aux.has('redis-ver') || aux.has('valkey-ver');
  const engine = isKnown ? releaseOf(aux.get('redis-ver') ?? '', aux.get('valkey-ver')) : undefined;
  async function* bytes() {
    yield start;
    yield* rest;
  }
  return { header: { version: versionIn(start), aux, engine }, bytes: bytes() };
}

export function versionIn(start: Buffer): number {
  const version = Number(/^(?:REDIS0|VALKEY)(\d{3})$/.exec(start.toString('latin1', 0, MAGIC_BYTES))?.[1]);
  if (!(version > 0)) throw new MalformedData('the file is not an RDB file');
  return version;
}

export function* readAux(reader: Reader, aux: Map<string, string>): Parsing<void> {
  versionIn(yield* reader.take(MAGIC_BYTES));
  while ((yield* reader.byte()) === OPCODE.aux) {
    const name = yield* reader.string();
    aux.set(name.toString(), (yield* reader.string()).toString());
  }
}
