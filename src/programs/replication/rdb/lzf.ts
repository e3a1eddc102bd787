import { MalformedData } from './malformed.js';

/** The highest possible compression ratio: a back-reference of 3 bytes expands to at most 264 bytes. */
const MAX_RATIO = 88;

/** Decompresses a string that was compressed with LibLZF. */
export function decompress(input: Buffer, length: number): Buffer {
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
