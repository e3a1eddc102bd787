import type { Argument } from '../../../redis/encode.js';
import { type RunningEngine, readsRdbVersion, Untranslatable } from '../engine.js';
import { CHECKSUM_BYTES, MAGIC_BYTES, MalformedData, OPCODE, TYPE, UnknownRecord } from './format.js';
import { type Chunks, type Parsing, Reader, readAll, versionIn } from './reader.js';
import { type RecordMetadata, readMetadata } from './records.js';
import { MAX_RESTORE_BYTES, restoreCommand, valueToCommands } from './value-commands.js';

/** The length of the footer of a DUMP payload: a version of two bytes, and a checksum. */
export const PAYLOAD_FOOTER_BYTES = 2 + CHECKSUM_BYTES;

/** A key as DUMP returns it. */
export interface DumpedKey {
  readonly key: Buffer;
  readonly payload: Buffer;
  /**
   * The time at which the key expires, in milliseconds since 1970.
   * @default - no TTL
   */
  readonly expiresAt?: number;
}

/**
 * Returns the commands that replace a key on the target.
 * @throws Untranslatable - if the target cannot hold the value
 */
export function restoreCommands({ key, payload, expiresAt }: DumpedKey, target: RunningEngine): Argument[][] {
  if (payload.length <= PAYLOAD_FOOTER_BYTES) throw new MalformedData('a DUMP payload is truncated');
  const type = payload.readUInt8();
  const isReadable = readsRdbVersion(target, payload.readUInt16LE(payload.length - PAYLOAD_FOOTER_BYTES));
  // A type that is newer than this program can only be passed on unchanged.
  const needsParsing = type === TYPE.module || (payload.length > MAX_RESTORE_BYTES && type <= TYPE.stream5);
  if (isReadable && !needsParsing) return [restoreCommand(key, payload, { expiresAt })];
  const commands: Argument[][] = [];
  const emit = (command: Argument[]) => commands.push(command);
  readAll(payload.subarray(1), (reader) => valueToCommands({ reader, key, type, target, emit }, { expiresAt }));
  return commands;
}

/**
 * Converts a dump from a live server to batches of commands, for a target that cannot be made a replica. The dump is
 * streamed. The largest piece that is held in memory is one element of a collection, one module value, or the pending
 * entries of one stream.
 * @throws Untranslatable - if the target cannot hold a value
 */
export async function* dumpToCommands(dump: Chunks, target: RunningEngine): AsyncGenerator<Argument[][]> {
  const reader = new Reader();
  const batch: Argument[][] = [];
  const reading = readDump(reader, target, (command) => batch.push(command));
  let isComplete = false;
  for await (const chunk of dump) {
    if (isComplete) continue;
    reader.feed(chunk);
    try {
      isComplete = reading.next().done === true;
    } catch (error) {
      if (error instanceof UnknownRecord)
        throw new Untranslatable(`The dump contains an unknown record (${error.message}).`);
      throw error;
    }
    if (batch.length > 0) yield batch.splice(0);
  }
  if (!isComplete) throw new MalformedData('the dump is truncated');
}

function* readDump(reader: Reader, target: RunningEngine, emit: (command: Argument[]) => void): Parsing<void> {
  versionIn(yield* reader.take(MAGIC_BYTES));
  let metadata: RecordMetadata = {};
  for (let first = yield* reader.peek(); first !== OPCODE.end; first = reader.peekNow() ?? (yield* reader.peek())) {
    if (first >= OPCODE.lowest) {
      const { database, library, ...ofNextKey } = yield* readMetadata(reader, target);
      if (database !== undefined) emit(['SELECT', String(database)]);
      if (library) emit(['FUNCTION', 'LOAD', 'REPLACE', library]);
      metadata = { ...metadata, ...ofNextKey };
      continue;
    }
    reader.byteNow();
    const key = reader.stringNow() ?? (yield* reader.string());
    // SET is much cheaper than RESTORE, which needs a checksum.
    const text = first === TYPE.string && Object.keys(metadata).length === 0 ? reader.stringNow() : undefined;
    if (text) emit(['SET', key, text]);
    else yield* valueToCommands({ reader, key, type: first, target, emit }, metadata);
    metadata = {};
  }
}
