import type { Argument } from '../../../redis/encode.js';
import type { RunningEngine } from '../engine.js';
import { crc64 } from './checksum.js';
import { translatedType, translateValue } from './convert.js';
import { Copier } from './copier.js';
import { STREAM_TYPES, TYPE, UnknownRecord } from './format.js';
import { elementsOf } from './listpack.js';
import type { Parsing, Reader } from './reader.js';
import {
  FIELD_TTL_TYPES,
  type RecordMetadata,
  readHashFields,
  readModuleType,
  repeat,
  STREAM_ID_BYTES,
  skipIds,
  skipLengths,
  skipModuleFields,
  skipProducers,
  skipValue,
  TIME_BYTES,
} from './records.js';
import { checkModuleType, FIELD_TTLS, RELEASED_ENTRIES, refuseKey } from './refusals.js';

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

export interface ElementVisitor {
  /**
   * Called for each element, with the arguments that the collection's command needs to add it, such as a field and its
   * value.
   */
  add(...element: Argument[]): void;
  expireField(field: Buffer, expiresAt: number): void;
}

/** How to write one type of collection element by element: the command that adds elements, and a parser for them. */
export interface Collection {
  readonly command: string;
  read(reader: Reader, visitor: ElementVisitor): Parsing<void>;
}

/** The tag of a list node that holds a listpack. A node with another tag holds one large element. */
const PACKED_NODE = 2;

/**
 * The RDB value types that can be written element by element. That is necessary if a value is too large for one
 * `RESTORE`, or if its type is too new for the target.
 */
const COLLECTIONS: Readonly<Record<number, Collection>> = {
  [TYPE.set]: { command: 'SADD', read: readMembers },
  [TYPE.list]: { command: 'RPUSH', read: readMembers },
  [TYPE.hash]: {
    command: 'HSET',
    read: (reader, { add }) =>
      repeat(reader, function* () {
        add(reader.stringNow() ?? (yield* reader.string()), reader.stringNow() ?? (yield* reader.string()));
      }),
  },
  [TYPE.sortedSet]: {
    command: 'ZADD',
    read: (reader, { add }) =>
      repeat(reader, function* () {
        const member = yield* reader.string();
        add(formatScore((yield* reader.take(8)).readDoubleLE()), member);
      }),
  },
  [TYPE.listQuicklist2]: {
    command: 'RPUSH',
    read: (reader, { add }) =>
      repeat(reader, function* () {
        const isPacked = (yield* reader.length()) === PACKED_NODE;
        const node = yield* reader.string();
        for (const element of isPacked ? elementsOf(node) : [node]) add(element);
      }),
  },
  [TYPE.setListpack]: {
    command: 'SADD',
    *read(reader, { add }) {
      for (const member of elementsOf(yield* reader.string())) add(member);
    },
  },
  [TYPE.hashListpack]: {
    command: 'HSET',
    *read(reader, { add }) {
      for (const [field, value] of pairsIn(yield* reader.string())) add(field, value);
    },
  },
  [TYPE.sortedSetListpack]: {
    command: 'ZADD',
    *read(reader, { add }) {
      for (const [member, score] of pairsIn(yield* reader.string())) add(score, member);
    },
  },
  ...Object.fromEntries(FIELD_TTL_TYPES.map((type) => [type, hashWithTtls(type)])),
};

function hashWithTtls(type: number): Collection {
  return {
    command: 'HSET',
    read: (reader, { add, expireField }) =>
      readHashFields(reader, type, {
        field(name, value, expiresAt) {
          add(name, value);
          if (expiresAt !== undefined) expireField(name, expiresAt);
        },
      }),
  };
}

function* readMembers(reader: Reader, { add }: ElementVisitor): Parsing<void> {
  for (let left = yield* reader.length(); left > 0; left--) add(reader.stringNow() ?? (yield* reader.string()));
}

function* pairsIn(listpack: Buffer): Generator<[Buffer, Buffer]> {
  const elements = [...elementsOf(listpack)];
  for (let at = 0; at + 1 < elements.length; at += 2) yield [elements[at] as Buffer, elements[at + 1] as Buffer];
}

function formatScore(score: number): string {
  if (Number.isFinite(score)) return String(score);
  return score > 0 ? '+inf' : '-inf';
}

/** A value that is being converted to commands. */
export interface ValueJob {
  readonly reader: Reader;
  readonly key: Buffer;
  readonly type: number;
  readonly target: RunningEngine;
  emit(command: Argument[]): void;
}

const ENTRY_FLAG = { deleted: 1, sameFields: 2 };

/**
 * Converts a stream to commands, one entry at a time, like an AOF rewrite. If a message was deleted while it was
 * pending in a consumer group, its pending entry is dropped, because no command can recreate it. The source would also
 * drop that entry at the next XAUTOCLAIM.
 */
function* streamToCommands(job: ValueJob): Parsing<void> {
  const { reader, key, type, target, emit } = job;
  // This creates the key even if the stream has no entries.
  emit(['XGROUP', 'CREATE', key, 'temporary', '0', 'MKSTREAM']);
  emit(['XGROUP', 'DESTROY', key, 'temporary']);
  yield* repeat(reader, function* () {
    const firstId = yield* reader.string();
    for (const entry of entriesIn(firstId, yield* reader.string())) emit(['XADD', key, ...entry]);
  });
  yield* reader.length();
  const setId = ['XSETID', key, yield* readId(reader)];
  if (type >= TYPE.stream2) {
    yield* skipLengths(reader, 2);
    const counters = ['MAXDELETEDID', yield* readId(reader), 'ENTRIESADDED', String(yield* reader.bigLength())];
    if (target.newestType >= TYPE.stream2) setId.push(...counters);
  }
  emit(setId);
  yield* repeat(reader, () => groupToCommands(job));
  if (type >= TYPE.stream4) yield* skipProducers(reader);
}

function* groupToCommands({ reader, key, type, target, emit }: ValueJob): Parsing<void> {
  const group = yield* reader.string();
  const create = ['XGROUP', 'CREATE', key, group, yield* readId(reader)];
  if (type >= TYPE.stream2) {
    const entriesRead = BigInt.asIntN(64, yield* reader.bigLength());
    if (target.newestType >= TYPE.stream2) create.push('ENTRIESREAD', String(entriesRead));
  }
  emit(create);
  const deliveries = new Map<string, string[]>();
  yield* repeat(reader, function* () {
    const id = formatId(yield* reader.take(STREAM_ID_BYTES));
    deliveries.set(id, ['TIME', String(yield* reader.time()), 'RETRYCOUNT', String(yield* reader.length())]);
  });
  yield* repeat(reader, function* () {
    const consumer = yield* reader.string();
    yield* reader.skip(type >= TYPE.stream3 ? 2 * TIME_BYTES : TIME_BYTES);
    emit(['XGROUP', 'CREATECONSUMER', key, group, consumer]);
    yield* repeat(reader, function* () {
      const id = formatId(yield* reader.take(STREAM_ID_BYTES));
      emit(['XCLAIM', key, group, consumer, '0', id, ...(deliveries.get(id) ?? []), 'JUSTID', 'FORCE']);
    });
  });
  if (type >= TYPE.stream5 && (yield* skipIds(reader))) throw refuseKey(target, key, RELEASED_ENTRIES);
}

/** Decodes one node of a stream. Each entry is returned as its ID, followed by its fields and values. */
function* entriesIn(firstId: Buffer, listpack: Buffer): Generator<Argument[]> {
  const elements = [...elementsOf(listpack)];
  let at = 0;
  const take = (count: number) => {
    at += count;
    return elements.slice(at - count, at);
  };
  const number = () => Number(String(take(1)));
  const idPart = (offset: number) => BigInt.asUintN(64, firstId.readBigUInt64BE(offset) + BigInt(String(take(1))));
  const count = number() + number();
  const commonFields = take(number());
  take(1);
  for (let left = count; left > 0; left--) {
    const flags = number();
    const id = `${idPart(0)}-${idPart(8)}`;
    const content =
      flags & ENTRY_FLAG.sameFields ? commonFields.flatMap((field) => [field, ...take(1)]) : take(2 * number());
    // The entry ends with its own number of elements.
    take(1);
    if (!(flags & ENTRY_FLAG.deleted)) yield [id, ...content];
  }
}

function* readId(reader: Reader): Parsing<string> {
  return `${yield* reader.bigLength()}-${yield* reader.bigLength()}`;
}

function formatId(id: Buffer): string {
  return `${id.readBigUInt64BE(0)}-${id.readBigUInt64BE(8)}`;
}
