import { CHECKSUM_BYTES, END_MARK_BYTES, MalformedData, OPCODE } from './format.js';

/** Checks the checksum at the end of a dump without parsing the dump. */
export class TailChecksum {
  /**
   * The latest bytes, not yet hashed. At the end of the dump, these bytes hold the checksum and possibly the end marker
   * of a diskless sync.
   */
  private last: Buffer = Buffer.alloc(0);

  constructor(private checksum: Buffer) {}

  add(chunk: Buffer): Buffer {
    const bytes = Buffer.concat([this.last, chunk]);
    this.last = bytes.subarray(-(CHECKSUM_BYTES + END_MARK_BYTES));
    this.checksum = crc64([bytes.subarray(0, bytes.length - this.last.length)], this.checksum);
    return chunk;
  }

  check(): void {
    // Some versions of `redis-cli --rdb` leave the end mark of a diskless sync in the file.
    const hasEndMark = /^[0-9a-f]{40}$/.test(this.last.subarray(-END_MARK_BYTES).toString('latin1'));
    const bytes = hasEndMark ? this.last.subarray(0, -END_MARK_BYTES) : this.last;
    if (bytes.at(-CHECKSUM_BYTES - 1) !== OPCODE.end && !hasEndMark) throw new MalformedData('the dump is truncated');
    checkChecksum(bytes.subarray(-CHECKSUM_BYTES), crc64([bytes.subarray(0, -CHECKSUM_BYTES)], this.checksum));
  }
}

/**
 * Throws if a dump's stored checksum differs from the computed one. A stored checksum of zero is accepted, because it
 * means that the server has `rdbchecksum no`.
 */
export function checkChecksum(stored: Buffer, computed: Buffer): void {
  const isDisabled = stored.every((byte) => byte === 0);
  if (!isDisabled && !stored.equals(computed))
    throw new MalformedData('the dump is damaged: its checksum does not match');
}

/** The reflected polynomial of CRC-64/Jones, the checksum of dumps and DUMP payloads. */
const POLYNOMIAL = 0x95ac9329ac4bc9b5n;
/** The number of bytes that the CRC algorithm (slicing-by-8) processes in each step. */
const STRIDE = 8;

/**
 * The upper 32 bits of each entry in the CRC lookup tables. `LOW` has the lower 32 bits. The entries are split because
 * BigInt arithmetic is about twenty times slower.
 */
const HIGH = new Int32Array(STRIDE * 256);
const LOW = new Int32Array(STRIDE * 256);
for (let byte = 0; byte < 256; byte++) {
  let rest = BigInt(byte);
  for (let bit = 0; bit < 8; bit++) rest = rest & 1n ? (rest >> 1n) ^ POLYNOMIAL : rest >> 1n;
  HIGH[byte] = Number(rest >> 32n);
  LOW[byte] = Number(rest & 0xffffffffn);
}
for (let index = 256; index < STRIDE * 256; index++) {
  const [high, low] = [HIGH[index - 256] as number, LOW[index - 256] as number];
  HIGH[index] = (high >>> 8) ^ (HIGH[low & 0xff] as number);
  LOW[index] = ((low >>> 8) | (high << 24)) ^ (LOW[low & 0xff] as number);
}

/** Reads a little-endian 32-bit integer. This is three times faster than `readInt32LE`. */
function wordAt(bytes: Buffer, at: number): number {
  return (
    (bytes[at] as number) |
    ((bytes[at + 1] as number) << 8) |
    ((bytes[at + 2] as number) << 16) |
    ((bytes[at + 3] as number) << 24)
  );
}

function remainder(half: Int32Array, first: number, second: number): number {
  return (
    (half[0x700 | (first & 0xff)] as number) ^
    (half[0x600 | ((first >>> 8) & 0xff)] as number) ^
    (half[0x500 | ((first >>> 16) & 0xff)] as number) ^
    (half[0x400 | (first >>> 24)] as number) ^
    (half[0x300 | (second & 0xff)] as number) ^
    (half[0x200 | ((second >>> 8) & 0xff)] as number) ^
    (half[0x100 | ((second >>> 16) & 0xff)] as number) ^
    (half[second >>> 24] as number)
  );
}

/** Returns the checksum of the pieces as 8 little-endian bytes. @param previous the checksum of all earlier bytes */
export function crc64(pieces: readonly Buffer[], previous: Buffer = Buffer.alloc(8)): Buffer {
  let low = previous.readInt32LE(0);
  let high = previous.readInt32LE(4);
  for (const piece of pieces) {
    let at = 0;
    for (; at + STRIDE <= piece.length; at += STRIDE) {
      const first = low ^ wordAt(piece, at);
      const second = high ^ wordAt(piece, at + 4);
      low = remainder(LOW, first, second);
      high = remainder(HIGH, first, second);
    }
    for (; at < piece.length; at++) {
      const index = (low ^ (piece[at] as number)) & 0xff;
      low = ((low >>> 8) | (high << 24)) ^ (LOW[index] as number);
      high = (high >>> 8) ^ (HIGH[index] as number);
    }
  }
  const sum = Buffer.allocUnsafe(8);
  sum.writeUInt32LE(low >>> 0, 0);
  sum.writeUInt32LE(high >>> 0, 4);
  return sum;
}
