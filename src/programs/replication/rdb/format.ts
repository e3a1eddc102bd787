/** The value types of RDB files and DUMP payloads. */
export const TYPE = {
  string: 0,
  list: 1,
  set: 2,
  sortedSetAsText: 3,
  hash: 4,
  sortedSet: 5,
  module: 7,
  hashZipmap: 9,
  listZiplist: 10,
  setIntset: 11,
  sortedSetZiplist: 12,
  hashZiplist: 13,
  listQuicklist: 14,
  stream: 15,
  hashListpack: 16,
  sortedSetListpack: 17,
  listQuicklist2: 18,
  stream2: 19,
  setListpack: 20,
  stream3: 21,
  /**
   * A hash with field TTLs, since Valkey 9. Release candidates of Redis 7.4 used the same number for another layout.
   */
  valkeyHashWithTtls: 22,
  /** A hash with field TTLs, since Redis 7.4. */
  hashWithTtls: 24,
  hashListpackWithTtls: 25,
  /** A stream with idempotent producers, since Redis 8.6. */
  stream4: 26,
  /** A stream with support for XNACK, since Redis 8.8. */
  stream5: 27,
} as const;

/** The stream types, newest first. */
export const STREAM_TYPES: readonly number[] = [TYPE.stream5, TYPE.stream4, TYPE.stream3, TYPE.stream2, TYPE.stream];

/** The first byte of each record that is not a key. */
export const OPCODE = {
  /**
   * The boundary between value types and opcodes. Redis and Valkey assign new value types upwards from 0, and new
   * opcodes downwards from 255.
   */
  lowest: 128,
  slotInfo: 244,
  function: 245,
  moduleData: 247,
  idle: 248,
  frequency: 249,
  aux: 250,
  sizes: 251,
  expiresMs: 252,
  expires: 253,
  database: 254,
  end: 255,
} as const;

/** The length of the magic string at the start of a dump, such as `REDIS0011` or `VALKEY080`. */
export const MAGIC_BYTES = 9;
export const CHECKSUM_BYTES = 8;
/** The length of the random mark that ends a dump in a diskless sync. */
export const END_MARK_BYTES = 40;

/**
 * Thrown if a dump contains a value type or an opcode that is newer than this program, so that the rest cannot be
 * parsed.
 */
export class UnknownRecord extends Error {}

export function encodeLength(length: number): Buffer {
  if (length < 0x40) return Buffer.of(length);
  if (length < 0x4000) return Buffer.of(0x40 | (length >> 8), length & 0xff);
  const bytes = Buffer.alloc(9, 0x81);
  bytes.writeBigUInt64BE(BigInt(length), 1);
  return bytes;
}

/**
 * Encodes a time as RDB files store it.
 * @param time in milliseconds since 1970
 */
export function encodeTime(time: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64LE(BigInt(time));
  return bytes;
}

/** Returns an empty dump in a format that every engine loads. Its checksum is zero, which disables the check. */
export function emptyDump(): Buffer[] {
  return [Buffer.from('REDIS0009'), Buffer.of(OPCODE.end), Buffer.alloc(CHECKSUM_BYTES)];
}

/** Thrown if a dump or a command stream does not follow its format. */
export class MalformedData extends Error {}
