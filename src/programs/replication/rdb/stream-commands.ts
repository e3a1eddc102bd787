import type { Argument } from '../../../redis/encode.js';
import type { RunningEngine } from '../engine.js';
import { TYPE } from './format.js';
import { elementsOf } from './listpack.js';
import type { Parsing, Reader } from './reader.js';
import { RELEASED_ENTRIES, refuseKey } from './refusals.js';
import { repeat, STREAM_ID_BYTES, skipIds, skipLengths, skipProducers, TIME_BYTES } from './skip-value.js';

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
export function* streamToCommands(job: ValueJob): Parsing<void> {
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
