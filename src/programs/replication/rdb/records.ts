import type { RunningEngine } from '../engine.js';
import { CHECKSUM_BYTES, MAGIC_BYTES, MalformedData, OPCODE, STREAM_TYPES, TYPE, UnknownRecord } from './format.js';
import { elementsOf } from './listpack.js';
import { type Parsing, Reader, versionIn } from './reader.js';
import { checkModuleType } from './refusals.js';

/** The content of a record that is not a key. Expiry, idle time and frequency apply to the next key. */
export interface RecordMetadata {
  readonly database?: number;
  /** The time at which the next key expires, in milliseconds since 1970. */
  readonly expiresAt?: number;
  /** The idle time of the next key: the seconds since it was last accessed. */
  readonly idle?: number;
  readonly frequency?: number;
  /** The source code of a function library. */
  readonly library?: Buffer;
}

/**
 * Reads a record that starts with an opcode.
 * @param target the server that will load the dump, if it is not the one that wrote it
 * @throws Untranslatable - if the record belongs to a module that the target lacks
 * @throws UnknownRecord - if the opcode is unknown
 */
export function* readMetadata(reader: Reader, target?: RunningEngine): Parsing<RecordMetadata> {
  const opcode = yield* reader.byte();
  switch (opcode) {
    case OPCODE.database:
      return { database: yield* reader.length() };
    case OPCODE.expiresMs:
      return { expiresAt: yield* reader.time() };
    case OPCODE.expires:
      return { expiresAt: 1000 * (yield* reader.take(4)).readInt32LE() };
    case OPCODE.idle:
      return { idle: yield* reader.length() };
    case OPCODE.frequency:
      return { frequency: yield* reader.byte() };
    case OPCODE.function:
      return { library: yield* reader.string() };
    case OPCODE.sizes:
      yield* skipLengths(reader, 2);
      return {};
    case OPCODE.slotInfo:
      yield* skipLengths(reader, 3);
      return {};
    case OPCODE.aux:
      yield* reader.skipString();
      yield* reader.skipString();
      return {};
    case OPCODE.moduleData: {
      const type = yield* readModuleType(reader);
      if (target) checkModuleType(target, type);
      yield* skipModuleFields(reader);
      return {};
    }
    default:
      throw new UnknownRecord(`opcode ${opcode}`);
  }
}

export const STREAM_ID_BYTES = 16;
export const TIME_BYTES = 8;

/** Types that are stored as a single string. */
const PACKED_TYPES = new Set<number>([
  TYPE.string,
  TYPE.hashZipmap,
  TYPE.listZiplist,
  TYPE.setIntset,
  TYPE.sortedSetZiplist,
  TYPE.hashZiplist,
  TYPE.hashListpack,
  TYPE.sortedSetListpack,
  TYPE.setListpack,
]);

/**
 * Reads past a value without decoding it. Module values and hashes with field TTLs have their own readers.
 * @throws UnknownRecord - if the type is unknown
 */
export function* skipValue(reader: Reader, type: number): Parsing<void> {
  if (PACKED_TYPES.has(type)) return yield* reader.skipString();
  if (STREAM_TYPES.includes(type)) return yield* skipStream(reader, type, (_, section) => section);
  switch (type) {
    case TYPE.list:
    case TYPE.set:
    case TYPE.listQuicklist:
      return yield* skipStrings(reader, yield* reader.length());
    case TYPE.hash:
      return yield* skipStrings(reader, 2 * (yield* reader.length()));
    case TYPE.sortedSetAsText:
      return yield* repeat(reader, function* () {
        yield* reader.skipString();
        const length = yield* reader.byte();
        // The lengths from 253 on stand for NaN and the infinities.
        if (length < 253) yield* reader.skip(length);
      });
    case TYPE.sortedSet:
      return yield* repeat(reader, function* () {
        yield* reader.skipString();
        yield* reader.skip(8);
      });
    case TYPE.listQuicklist2:
      return yield* repeat(reader, function* () {
        yield* reader.length();
        yield* reader.skipString();
      });
    default:
      throw new UnknownRecord(`value type ${type}`);
  }
}

/** Reads a count, and then that many items. */
export function* repeat(reader: Reader, readItem: () => Parsing<void>): Parsing<void> {
  for (let left = yield* reader.length(); left > 0; left--) yield* readItem();
}

export function* skipLengths(reader: Reader, count: number): Parsing<void> {
  for (let left = count; left > 0; left--) yield* reader.length();
}

function* skipStrings(reader: Reader, count: number): Parsing<void> {
  for (let left = count; left > 0; left--) if (reader.skipStringNow() === undefined) yield* reader.skipString();
}

const MODULE_NAME_CHARACTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/**
 * Reads the ID at the start of a module's data, and returns the name of the data type. The ID consists of the name
 * (nine characters of 6 bits each) and a version.
 */
export function* readModuleType(reader: Reader): Parsing<string> {
  const id = (yield* reader.bigLength()) >> 10n;
  return Array.from({ length: 9 }, (_, at) => MODULE_NAME_CHARACTERS[Number((id >> BigInt(48 - 6 * at)) & 63n)]).join(
    '',
  );
}

/** Reads past the tagged fields that follow a module ID. */
export function* skipModuleFields(reader: Reader): Parsing<void> {
  for (let tag = yield* reader.length(); tag !== 0; tag = yield* reader.length()) {
    if (tag === 1 || tag === 2) yield* reader.length();
    else if (tag === 3) yield* reader.skip(4);
    else if (tag === 4) yield* reader.skip(8);
    else if (tag === 5) yield* reader.skipString();
    else throw new MalformedData(`invalid tag ${tag} in a module's data`);
  }
}

/**
 * A callback for the newer sections of a Redis stream's RDB encoding, which older RDB versions lack.
 * @param since the first RDB value type that has this section
 * @param section a parser that skips the section. It returns true if the section holds data that must not be dropped,
 *   because applications need it.
 */
export type StreamSectionReader = (since: number, section: Parsing<unknown>) => Parsing<unknown>;

export function* skipStream(reader: Reader, type: number, readSection: StreamSectionReader): Parsing<void> {
  yield* skipStrings(reader, 2 * (yield* reader.length()));
  // The number of entries and the last ID.
  yield* skipLengths(reader, 3);
  // The first ID, the highest deleted ID and the number of added entries.
  if (type >= TYPE.stream2) yield* readSection(TYPE.stream2, skipLengths(reader, 5));
  yield* repeat(reader, () => skipGroup(reader, type, readSection));
  if (type >= TYPE.stream4) yield* readSection(TYPE.stream4, skipProducers(reader));
}

function* skipGroup(reader: Reader, type: number, readSection: StreamSectionReader): Parsing<void> {
  yield* reader.skipString();
  yield* skipLengths(reader, 2);
  // The number of entries that the group has read.
  if (type >= TYPE.stream2) yield* readSection(TYPE.stream2, skipLengths(reader, 1));
  yield* repeat(reader, function* () {
    yield* reader.skip(STREAM_ID_BYTES + TIME_BYTES);
    yield* reader.length();
  });
  yield* repeat(reader, function* () {
    yield* reader.skipString();
    yield* reader.skip(TIME_BYTES);
    // The time at which the consumer last received an entry.
    if (type >= TYPE.stream3) yield* readSection(TYPE.stream3, reader.skip(TIME_BYTES));
    yield* skipIds(reader);
  });
  // The entries that consumers released with XNACK.
  if (type >= TYPE.stream5) yield* readSection(TYPE.stream5, skipIds(reader));
}

/** Skips a list of stream IDs, and returns whether the list had any. */
export function* skipIds(reader: Reader): Parsing<boolean> {
  const count = yield* reader.length();
  yield* reader.skip(STREAM_ID_BYTES * count);
  return count > 0;
}

/**
 * Skips the message IDs that a stream stores to detect duplicates from idempotent producers. Losing these IDs is
 * acceptable, because they expire after minutes anyway.
 */
export function* skipProducers(reader: Reader): Parsing<void> {
  yield* skipLengths(reader, 2);
  yield* repeat(reader, function* () {
    yield* reader.skipString();
    yield* repeat(reader, function* () {
      yield* reader.skipString();
      yield* skipLengths(reader, 2);
    });
  });
  yield* skipLengths(reader, 2);
}

export const FIELD_TTL_TYPES: readonly number[] = [
  TYPE.valkeyHashWithTtls,
  TYPE.hashWithTtls,
  TYPE.hashListpackWithTtls,
];

export interface FieldVisitor {
  count?(fields: number): void;
  /**
   * Called for each field of the hash.
   * @param expiresAt in milliseconds since 1970, or undefined if the field has no TTL
   */
  field(name: Buffer, value: Buffer, expiresAt: number | undefined): void;
}

export function* readHashFields(reader: Reader, type: number, visitor: FieldVisitor): Parsing<void> {
  const earliest = type === TYPE.valkeyHashWithTtls ? 0 : yield* reader.time();
  if (type === TYPE.hashListpackWithTtls) return visitListpack(yield* reader.string(), visitor);
  const count = yield* reader.length();
  visitor.count?.(count);
  for (let left = count; left > 0; left--) {
    // Redis stores the expiry time before the field, as (time - the hash's earliest expiry time + 1). Valkey stores the
    // absolute time after the field.
    const distance = type === TYPE.hashWithTtls ? yield* reader.length() : 0;
    const name = reader.stringNow() ?? (yield* reader.string());
    const value = reader.stringNow() ?? (yield* reader.string());
    if (type === TYPE.hashWithTtls) {
      visitor.field(name, value, distance > 0 ? earliest + distance - 1 : undefined);
    } else {
      const expiresAt = yield* reader.time();
      visitor.field(name, value, expiresAt >= 0 ? expiresAt : undefined);
    }
  }
}

function visitListpack(listpack: Buffer, visitor: FieldVisitor): void {
  const elements = [...elementsOf(listpack)];
  if (elements.length % 3 !== 0) throw new MalformedData('a hash has an incomplete field');
  visitor.count?.(elements.length / 3);
  for (let at = 0; at < elements.length; at += 3) {
    visitor.field(elements[at] as Buffer, elements[at + 1] as Buffer, Number(elements[at + 2]) || undefined);
  }
}

/** The start of a damaged dump, up to the last key that can be parsed. */
export interface ReadablePart {
  /** The offset after the last key. */
  readonly end: number;
  readonly keys: number;
  /** The number of keys that the dump announces for the databases that begin in this part. */
  readonly announcedKeys: number;
  /** Whether the dump can be parsed up to its end marker, and has a whole checksum after that. */
  readonly isWholeDump?: boolean;
}

/** A reader that decompresses the strings that it skips, because a server exits at one that it cannot decompress. */
class CheckingReader extends Reader {
  override *skipString(): Parsing<void> {
    const isCompressed = (yield* this.peek()) === COMPRESSED_STRING;
    yield* isCompressed ? this.string() : super.skipString();
  }
}

const COMPRESSED_STRING = 0xc3;

/**
 * Parses a dump until its first invalid or incomplete record. The format has no way to find the next record after damage.
 * @param size the size of the dump. An end marker in any other place than the end is damage.
 */
export async function findReadablePart(dump: AsyncIterable<Buffer>, size: number): Promise<ReadablePart> {
  const reader = new CheckingReader();
  let part: ReadablePart = { end: 0, keys: 0, announcedKeys: 0 };
  let previous = part;
  function* readDump(): Parsing<void> {
    versionIn(yield* reader.take(MAGIC_BYTES));
    let announcedKeys = 0;
    for (let first = yield* reader.peek(); first !== OPCODE.end; first = yield* reader.peek()) {
      if (first >= OPCODE.lowest) announcedKeys += yield* readAnnouncedKeys(reader, first);
      else {
        yield* skipKey(reader);
        previous = part;
        part = { end: reader.position, keys: part.keys + 1, announcedKeys };
      }
    }
    const checksumBytes = size - reader.position - 1;
    if (checksumBytes > CHECKSUM_BYTES) throw new MalformedData('the end marker is not at the end');
    part = { ...part, isWholeDump: checksumBytes === CHECKSUM_BYTES };
  }
  const reading = readDump();
  try {
    for await (const chunk of dump) {
      reader.feed(Buffer.from(chunk));
      if (reading.next().done) break;
    }
    return part;
  } catch (error) {
    if (!(error instanceof MalformedData || error instanceof UnknownRecord)) throw error;
    // Damage usually begins inside a value, and is noticed only at the next record.
    return previous;
  }
}

/** Reads a record that is not a key. Returns the number of keys that it announces. */
function* readAnnouncedKeys(reader: Reader, opcode: number): Parsing<number> {
  if (opcode !== OPCODE.sizes) {
    yield* readMetadata(reader);
    return 0;
  }
  yield* reader.skip(1);
  const keys = yield* reader.length();
  yield* reader.length();
  return keys;
}

function* skipKey(reader: Reader): Parsing<void> {
  const start = reader.position;
  const type = yield* reader.byte();
  yield* reader.skipString();
  if (type === TYPE.module) {
    yield* readModuleType(reader);
    yield* skipModuleFields(reader);
  } else if (FIELD_TTL_TYPES.includes(type)) yield* readHashFields(reader, type, { field: () => {} });
  else yield* skipValue(reader, type);
  // Three zeros are a valid record, with an empty key and an empty value.
  if (reader.position - start === 3) throw new MalformedData('the dump is filled with zeros');
}
