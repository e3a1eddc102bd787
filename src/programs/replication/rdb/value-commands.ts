import type { Argument } from '../../../redis/encode.js';
import { Copier } from './copier.js';
import { crc64 } from './crc64.js';
import { COLLECTIONS, type Collection } from './elements.js';
import { STREAM_TYPES, TYPE, UnknownRecord } from './format.js';
import { FIELD_TTL_TYPES } from './hash-fields.js';
import type { Parsing } from './reader.js';
import type { RecordMetadata } from './records.js';
import { checkModuleType, FIELD_TTLS, refuseKey } from './refusals.js';
import { readModuleType, skipModuleFields, skipValue } from './skip-value.js';
import { streamToCommands, type ValueJob } from './stream-commands.js';
import { translatedType, translateValue } from './translate-value.js';

/**
 * The size of the largest value that is written with one RESTORE. A larger value is written in several commands, so
 * that no command blocks the server or exceeds the server's size limits.
 */
export const MAX_RESTORE_BYTES = 4 * 1024 * 1024;
const MAX_COMMAND_BYTES = 256 * 1024;
const MAX_COMMAND_ARGUMENTS = 2000;

/**
 * The RDB version that is written into generated DUMP payloads. Every target accepts this old version. It also works
 * for newer value types, because RESTORE only checks that the version is not too new.
 */
const PAYLOAD_VERSION = Buffer.of(9, 0);

/**
 * Reads the next value from `job.reader`, and emits the commands that set `job.key` to that value.
 * @throws Untranslatable - if the target cannot hold the value
 */
export function* valueToCommands(job: ValueJob, metadata: RecordMetadata): Parsing<void> {
  const { key, type, target, emit } = job;
  const collection = COLLECTIONS[type];
  const needsCommands = collection !== undefined && (type > target.newestType || FIELD_TTL_TYPES.includes(type));
  const value = needsCommands ? undefined : yield* readSmallValue(job);
  if (value) return emit(restoreCommand(key, payloadOf(job, value), metadata));
  emit(['UNLINK', key]);
  if (collection) yield* collectionToCommands(job, collection);
  else if (type === TYPE.string) yield* stringToCommands(job);
  else yield* streamToCommands(job);
  if (metadata.expiresAt !== undefined) emit(['PEXPIREAT', key, String(metadata.expiresAt)]);
}

export function restoreCommand(
  key: Buffer,
  payload: Buffer,
  { expiresAt, idle, frequency }: RecordMetadata,
): Argument[] {
  const command = ['RESTORE', key, String(expiresAt ?? 0), payload, 'REPLACE', 'ABSTTL'];
  if (idle !== undefined) command.push('IDLETIME', String(idle));
  else if (frequency !== undefined) command.push('FREQ', String(frequency));
  return command;
}

/** Appends the version and the checksum that RESTORE and FUNCTION RESTORE expect. */
export function withFooter(...content: Buffer[]): Buffer {
  return Buffer.concat([...content, PAYLOAD_VERSION, crc64([...content, PAYLOAD_VERSION])]);
}

/**
 * Reads a value, and returns its RDB encoding. If the value is too large for one RESTORE and can be written in several
 * commands, the function rewinds the reader and returns undefined.
 */
function* readSmallValue(job: ValueJob): Parsing<Buffer | undefined> {
  const { reader, type } = job;
  const canSplit = type === TYPE.string || type in COLLECTIONS || STREAM_TYPES.includes(type);
  const limit = canSplit ? reader.position + MAX_RESTORE_BYTES : Number.POSITIVE_INFINITY;
  reader.keep();
  const skipping = skipKnownValue(job);
  while (!skipping.next().done && reader.position <= limit) yield;
  if (reader.position <= limit) return reader.cut();
  reader.rewind();
  return undefined;
}

function* skipKnownValue({ reader, key, type, target }: ValueJob): Parsing<void> {
  if (type === TYPE.module) {
    checkModuleType(target, yield* readModuleType(reader), key);
    return yield* skipModuleFields(reader);
  }
  try {
    yield* skipValue(reader, type);
  } catch (error) {
    throw error instanceof UnknownRecord ? refuseKey(target, key, `has the ${error.message}`) : error;
  }
}

function payloadOf({ key, type, target }: ValueJob, value: Buffer): Buffer {
  const newType = translatedType(type, target);
  if (newType === type) return withFooter(Buffer.of(type), value);
  const copier = new Copier();
  copier.reader.feed(value);
  translateValue(copier, key, type, target).next();
  return withFooter(Buffer.of(newType), copier.takeOutput());
}

function* stringToCommands({ reader, key, emit }: ValueJob): Parsing<void> {
  const isCompressed = (yield* reader.peek()) >= 0xc0;
  const decompressed = isCompressed ? yield* reader.string() : undefined;
  const length = decompressed?.length ?? (yield* reader.length());
  for (let at = 0; at < length; at += MAX_COMMAND_BYTES) {
    const size = Math.min(MAX_COMMAND_BYTES, length - at);
    emit(['APPEND', key, decompressed?.subarray(at, at + size) ?? (yield* reader.take(size))]);
  }
}

function* collectionToCommands({ reader, key, target, emit }: ValueJob, collection: Collection): Parsing<void> {
  let elements: Argument[] = [];
  let expiries: Argument[][] = [];
  let bytes = 0;
  const flush = () => {
    if (elements.length > 0) emit([collection.command, key, ...elements]);
    for (const expiry of expiries) emit(expiry);
    elements = [];
    expiries = [];
    bytes = 0;
  };
  yield* collection.read(reader, {
    add(...element) {
      if (bytes >= MAX_COMMAND_BYTES || elements.length >= MAX_COMMAND_ARGUMENTS) flush();
      elements.push(...element);
      for (const argument of element) bytes += argument.length;
    },
    expireField(field, expiresAt) {
      if (!target.hasFieldTtls) throw refuseKey(target, key, FIELD_TTLS);
      expiries.push(['HPEXPIREAT', key, String(expiresAt), 'FIELDS', '1', field]);
    },
  });
  flush();
}
