import { CHECKSUM_BYTES, MAGIC_BYTES, MalformedData, OPCODE, TYPE, UnknownRecord } from './format.js';
import { versionIn } from './header.js';
import { type Parsing, Reader } from './reader.js';
import {
  FIELD_TTL_TYPES,
  readHashFields,
  readMetadata,
  readModuleType,
  skipModuleFields,
  skipValue,
} from './records.js';

/** The start of a damaged dump, up to the last key that can be parsed. */
export interface ReadablePart {
  /** The offset after the last key. */
  readonly end: number;
  readonly keys: number;
  /** The number of keys that the dump announces for the databases that begin in this part. */
  readonly announcedKeys: number;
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
    if (size - reader.position > 1 + CHECKSUM_BYTES) throw new MalformedData('the end marker is not at the end');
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
