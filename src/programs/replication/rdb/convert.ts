import { isSameOrNewer, RDB_VERSION, type RunningEngine, readsRdbVersion, Untranslatable } from '../engine.js';
import { databaseProblem } from '../preflight.js';
import { checkChecksum, TailChecksum } from './checksum.js';
import { Copier } from './copier.js';
import {
  CHECKSUM_BYTES,
  encodeLength,
  encodeTime,
  MAGIC_BYTES,
  MalformedData,
  OPCODE,
  STREAM_TYPES,
  TYPE,
  UnknownRecord,
} from './format.js';
import { elementsOf } from './listpack.js';
import { type Chunks, type DumpHeader, type Parsing, peekHeader } from './reader.js';
import {
  FIELD_TTL_TYPES,
  readHashFields,
  readMetadata,
  readModuleType,
  skipModuleFields,
  skipStream,
  skipValue,
} from './records.js';
import { checkModuleType, FIELD_TTLS, RELEASED_ENTRIES, refuseKey } from './refusals.js';

export interface ConvertDumpOptions {
  /**
   * Whether to verify the dump's checksum, modules and databases even if the dump needs no translation. Set this for a
   * file of unknown origin, because a server exits if it cannot load a dump.
   * @default false
   */
  readonly check?: boolean;
  /** The number of databases that the target has. @default - not checked */
  readonly databases?: number;
}

export interface ConvertedDump {
  readonly header: DumpHeader;
  readonly isTranslated: boolean;
  /**
   * The bytes to send to the target. If the dump is damaged or the target cannot load it, iterating throws
   * `MalformedData` or `Untranslatable` before the last bytes are returned.
   */
  readonly bytes: AsyncIterable<Buffer>;
  /** The number of keys, once `bytes` has ended. Undefined if the dump was not parsed to its end. */
  keys(): number | undefined;
}

/** RDB files have had a checksum since this version. */
const FIRST_VERSION_WITH_CHECKSUM = 5;

/**
 * Prepares a dump for a target server. The dump passes through unchanged if the target supports the dump's RDB version.
 * Otherwise it is rewritten in the target's RDB version. Memory use does not depend on the size of the dump or of its
 * collections.
 */
export async function convertDump(
  dump: Chunks,
  target: RunningEngine,
  options: ConvertDumpOptions = {},
): Promise<ConvertedDump> {
  const { header, bytes } = await peekHeader(dump);
  const { version, engine } = header;
  // The table of RDB versions does not include future releases, but each release reads the dumps of its predecessors.
  const isPredecessor = engine !== undefined && isSameOrNewer(engine, target);
  const isTranslated = !readsRdbVersion(target, version) && !isPredecessor;
  if (!isTranslated && !options.check) return { header, isTranslated, bytes, keys: () => undefined };
  const parser = new DumpParser(version, target, isTranslated, options.databases ?? Number.POSITIVE_INFINITY);
  return { header, isTranslated, bytes: parser.run(bytes), keys: () => parser.keys };
}

class DumpParser {
  keys?: number;
  private readonly copier = new Copier();

  constructor(
    private readonly version: number,
    private readonly target: RunningEngine,
    private readonly isTranslated: boolean,
    private readonly databases: number,
  ) {}

  async *run(dump: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    const { copier } = this;
    const reading = this.readDump();
    let isComplete = false;
    let tail: TailChecksum | undefined;
    // The input is always read to its end, because its producer may verify a checksum after the last chunk.
    for await (const chunk of dump) {
      if (isComplete) continue;
      if (tail) {
        yield tail.add(chunk);
        continue;
      }
      copier.reader.feed(chunk);
      try {
        isComplete = reading.next().done === true;
      } catch (error) {
        if (!(error instanceof UnknownRecord)) throw error;
        if (this.isTranslated) throw new Untranslatable(`${this.target.name} cannot load the dump's ${error.message}.`);
        // The target may know a record that this program does not, so only the checksum is checked from here on.
        tail = new TailChecksum(copier.inputChecksum());
        yield copier.takeOutput();
        copier.reader.skipAvailable();
        yield tail.add(copier.reader.cut());
        continue;
      }
      yield copier.takeOutput();
    }
    if (tail) tail.check();
    else if (!isComplete) throw new MalformedData('the dump is truncated');
  }

  private *readDump(): Parsing<void> {
    const { copier, target } = this;
    const { reader } = copier;
    yield* this.replace(reader.skip(MAGIC_BYTES), Buffer.from(magicOf(target.rdbVersion)));
    let keys = 0;
    for (;;) {
      const first = reader.peekNow() ?? (yield* reader.peek());
      if (first === OPCODE.end) break;
      if (first < OPCODE.lowest) {
        yield* this.readKey(first);
        keys++;
      } else if (first === OPCODE.slotInfo) {
        yield* this.replace(readMetadata(reader, target), Buffer.alloc(0));
      } else {
        this.checkDatabase((yield* readMetadata(reader, target)).database ?? 0);
      }
    }
    yield* reader.skip(1);
    if (this.version >= FIRST_VERSION_WITH_CHECKSUM) {
      const computed = copier.inputChecksum();
      checkChecksum(yield* this.replace(reader.take(CHECKSUM_BYTES), Buffer.alloc(CHECKSUM_BYTES)), computed);
    }
    this.keys = keys;
  }

  private *readKey(type: number): Parsing<void> {
    const { copier, target } = this;
    const { reader } = copier;
    const newType = translatedType(type, target);
    // From this number on, Redis and Valkey use the same numbers for different types.
    const isUnknown =
      this.version < RDB_VERSION.valkey ? type === TYPE.valkeyHashWithTtls : type > TYPE.valkeyHashWithTtls;
    if (newType === type) reader.byteNow();
    else if (this.isTranslated) yield* this.replace(reader.skip(1), Buffer.of(newType));
    else throw new UnknownRecord(`value type ${type}`);
    const key = reader.stringNow() ?? (yield* reader.string());
    if (type === TYPE.string && reader.skipStringNow() !== undefined) return;
    try {
      if (isUnknown) throw new UnknownRecord(`value type ${type}`);
      yield* translateValue(copier, key, type, target);
    } catch (error) {
      if (error instanceof UnknownRecord && this.isTranslated) throw refuseKey(target, key, `has the ${error.message}`);
      throw error;
    }
  }

  /** Runs a parser. If the dump is being translated, writes `replacement` to the output instead of the parsed bytes. */
  private *replace<T>(reading: Parsing<T>, replacement: Buffer): Parsing<T> {
    if (!this.isTranslated) return yield* reading;
    const result = yield* this.copier.drop(reading);
    this.copier.insert(replacement);
    return result;
  }

  private checkDatabase(database: number): void {
    const problem = databaseProblem(database + 1, this.databases);
    if (problem) throw new Untranslatable(problem);
  }
}

export function magicOf(rdbVersion: number): string {
  const digits = String(rdbVersion).padStart(3, '0');
  return rdbVersion >= RDB_VERSION.valkey ? `VALKEY${digits}` : `REDIS0${digits}`;
}

/**
 * Returns the RDB value type to which a value must be converted so that the target can load it. Returns `type` if no
 * conversion is needed.
 */
export function translatedType(type: number, target: RunningEngine): number {
  if (FIELD_TTL_TYPES.includes(type)) {
    if (!target.hasFieldTtls) return TYPE.hash;
    if (target.family === 'valkey') return TYPE.valkeyHashWithTtls;
    return type === TYPE.valkeyHashWithTtls ? TYPE.hashWithTtls : type;
  }
  if (type <= target.newestType) return type;
  if (STREAM_TYPES.includes(type)) return STREAM_TYPES.find((older) => older <= target.newestType) ?? type;
  return type === TYPE.setListpack ? TYPE.set : type;
}

/**
 * Copies a value, and rewrites it to its {@link translatedType}.
 * @throws Untranslatable - if that would lose data
 */
export function* translateValue(copier: Copier, key: Buffer, type: number, target: RunningEngine): Parsing<void> {
  const { reader } = copier;
  const newType = translatedType(type, target);
  if (type === TYPE.module) {
    checkModuleType(target, yield* readModuleType(reader), key);
    yield* skipModuleFields(reader);
  } else if (FIELD_TTL_TYPES.includes(type)) {
    if (newType === type) yield* readHashFields(reader, type, { field() {} });
    else yield* copier.drop(rewriteHash(copier, key, type, target));
  } else if (newType === type) {
    yield* skipValue(reader, type);
  } else if (type === TYPE.setListpack) {
    const members = [...elementsOf(yield* copier.drop(reader.string()))];
    copier.insert(encodeLength(members.length));
    for (const member of members) copier.insertString(member);
  } else {
    yield* skipStream(reader, type, function* (since, section) {
      if (since <= newType) yield* section;
      else if (yield* copier.drop(section)) throw refuseKey(target, key, RELEASED_ENTRIES);
    });
  }
}

function* rewriteHash(copier: Copier, key: Buffer, type: number, target: RunningEngine): Parsing<void> {
  const newType = translatedType(type, target);
  // Redis stores each field's expiry time as its distance from this base time, plus one. With a base time of 1, the
  // stored number equals the absolute time.
  if (newType === TYPE.hashWithTtls) copier.insert(encodeTime(1));
  yield* readHashFields(copier.reader, type, {
    count: (fields) => copier.insert(encodeLength(fields)),
    field(name, value, expiresAt) {
      if (newType === TYPE.hash && expiresAt !== undefined) throw refuseKey(target, key, FIELD_TTLS);
      if (newType === TYPE.hashWithTtls) copier.insert(encodeLength(expiresAt ?? 0));
      copier.insertString(name);
      copier.insertString(value);
      if (newType === TYPE.valkeyHashWithTtls) copier.insert(encodeTime(expiresAt ?? -1));
    },
  });
}
