import { Malformed, type Reader, type Reading } from './reader.js';
import { type StreamPart, skipOfModule, skipValue, TYPE } from './values.js';

/** A key with its value, as it stands in an RDB file. */
export interface Entry {
  readonly database: number;
  readonly key: Buffer;
  /** One of TYPE. */
  readonly type: number;
  readonly value: Buffer;
  /** Of a stream. */
  readonly parts?: readonly StreamPart[];
  /** In ms since 1970. @default - never */
  readonly expiresAt?: number;
  /** Since it was last used, s. */
  readonly idle?: number;
  /** How often it was used, on Redis' own scale. */
  readonly frequency?: number;
}

/** Told what an RDB file holds. */
export interface RdbListener {
  entry(entry: Entry): void;
  /** A library of functions, as FUNCTION LOAD takes it. */
  functions(code: Buffer): void;
  /** `redis-ver`, `repl-stream-db` and others. */
  about(name: string, value: string): void;
}

/** What stands before what is no key. */
const MARK = {
  slotInfo: 244,
  functions: 245,
  moduleData: 247,
  idle: 248,
  frequency: 249,
  about: 250,
  sizes: 251,
  expiresMs: 252,
  expires: 253,
  database: 254,
  end: 255,
} as const;

/** `REDIS0011`, `VALKEY080` */
const MAGIC = 9;

/** Reads an RDB file from its first byte to its last. */
export function* readRdb(reader: Reader, listener: RdbListener): Reading<void> {
  const magic = (yield* reader.take(MAGIC)).toString('latin1');
  if (!/^(REDIS|VALKEY)\d+$/.test(magic)) throw new Malformed(`'${magic}' begins no RDB file`);
  let database = 0;
  let about: Pick<Entry, 'expiresAt' | 'idle' | 'frequency'> = {};
  for (;;) {
    const mark = reader.byteNow() ?? (yield* reader.byte());
    switch (mark) {
      case MARK.end:
        yield* reader.skip(8);
        return;
      case MARK.database:
        database = yield* reader.length();
        break;
      case MARK.sizes:
        yield* reader.length();
        yield* reader.length();
        break;
      case MARK.slotInfo:
        for (let left = 3; left > 0; left--) yield* reader.length();
        break;
      case MARK.expiresMs:
        about = { ...about, expiresAt: Number((yield* reader.take(8)).readBigInt64LE()) };
        break;
      case MARK.expires:
        about = { ...about, expiresAt: 1000 * (yield* reader.take(4)).readInt32LE() };
        break;
      case MARK.idle:
        about = { ...about, idle: yield* reader.length() };
        break;
      case MARK.frequency:
        about = { ...about, frequency: yield* reader.byte() };
        break;
      case MARK.about: {
        const name = yield* reader.string();
        listener.about(name.toString(), (yield* reader.string()).toString());
        break;
      }
      case MARK.functions:
        listener.functions(yield* reader.string());
        break;
      case MARK.moduleData:
        // Of which module, and that what follows says when it is to be read.
        for (let left = 3; left > 0; left--) yield* reader.length();
        yield* skipOfModule(reader);
        break;
      default: {
        const key = reader.stringNow() ?? (yield* reader.string());
        reader.keep();
        const isRead = mark === TYPE.string && reader.skipStringNow() !== undefined;
        const parts = isRead ? undefined : yield* skipValue(reader, mark, reader.position);
        listener.entry({ database, key, type: mark, value: reader.cut(), parts, ...about });
        about = {};
      }
    }
  }
}
