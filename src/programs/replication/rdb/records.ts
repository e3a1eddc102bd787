import type { RunningEngine } from '../engine.js';
import { OPCODE, UnknownRecord } from './format.js';
import type { Parsing, Reader } from './reader.js';
import { checkModuleType } from './refusals.js';
import { readModuleType, skipLengths, skipModuleFields } from './skip-value.js';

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
