import { MalformedData } from './format.js';

/** The length in bytes of a listpack's header, which holds its size and its number of elements. */
const HEADER = 6;
const END = 0xff;

/** Decodes a listpack, the encoding of small collections. Integers are returned as text. */
export function* elementsOf(pack: Buffer): Generator<Buffer> {
  let at = HEADER;
  while (at < pack.length && pack[at] !== END) {
    const { value, size } = elementAt(pack, at);
    yield value;
    at += size + lengthOfLength(size);
  }
}

function elementAt(pack: Buffer, at: number): { value: Buffer; size: number } {
  const first = pack[at] as number;
  const text = (head: number, length: number) => ({
    value: pack.subarray(at + head, at + head + length),
    size: head + length,
  });
  const number = (size: number, value: number | bigint) => ({ value: Buffer.from(String(value)), size });
  if (first < 0x80) return number(1, first);
  if (first < 0xc0) return text(1, first & 0x3f);
  if (first < 0xe0) {
    const value = ((first & 0x1f) << 8) | (pack[at + 1] as number);
    return number(2, value >= 4096 ? value - 8192 : value);
  }
  if (first < 0xf0) return text(2, ((first & 0x0f) << 8) | (pack[at + 1] as number));
  if (first === 0xf0) return text(5, pack.readUInt32LE(at + 1));
  if (first === 0xf1) return number(3, pack.readInt16LE(at + 1));
  if (first === 0xf2) return number(4, pack.readIntLE(at + 1, 3));
  if (first === 0xf3) return number(5, pack.readInt32LE(at + 1));
  if (first === 0xf4) return number(9, pack.readBigInt64LE(at + 1));
  throw new MalformedData(`invalid listpack element prefix ${first}`);
}

/** Returns how many bytes the size field after a listpack element takes. Each byte holds 7 bits of `size`. */
function lengthOfLength(size: number): number {
  if (size <= 127) return 1;
  if (size < 16_383) return 2;
  if (size < 2_097_151) return 3;
  return size < 268_435_455 ? 4 : 5;
}
