import { Malformed, type Reader, type Reading } from './reader.js';

/** How a value is written, by its number in RDB files and in the answer to DUMP. */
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
  /** Of Valkey 9: fields with a time to live. */
  hashValkey: 22,
  /** Of Redis 7.4: likewise. */
  hashExpiring: 24,
  hashListpackExpiring: 25,
  /** Of Redis 8.6: with what producers have sent, so that nothing is taken twice. */
  stream4: 26,
  /** Of Redis 8.8: with entries that consumers have given back. */
  stream5: 27,
} as const;

/** A part of a stream that older servers do not have: without it they read the rest. */
export interface StreamPart {
  /** Where in the value it begins, and where what follows does. */
  readonly from: number;
  readonly to: number;
  /** The type in which it came. */
  readonly since: number;
  /** It holds something: it is missed where it is left out. */
  readonly isMissed: boolean;
}

/** Reads past the value; what it went over is to be cut out by the caller. @param begin position at which the value begins */
export function* skipValue(reader: Reader, type: number, begin: number): Reading<readonly StreamPart[] | undefined> {
  switch (type) {
    case TYPE.string:
    case TYPE.hashZipmap:
    case TYPE.listZiplist:
    case TYPE.setIntset:
    case TYPE.sortedSetZiplist:
    case TYPE.hashZiplist:
    case TYPE.hashListpack:
    case TYPE.sortedSetListpack:
    case TYPE.setListpack:
      yield* reader.skipString();
      return undefined;
    case TYPE.list:
    case TYPE.set:
    case TYPE.listQuicklist:
      yield* skipStrings(reader, yield* reader.length());
      return undefined;
    case TYPE.hash:
      yield* skipStrings(reader, 2 * (yield* reader.length()));
      return undefined;
    case TYPE.sortedSetAsText:
      yield* times(reader, function* () {
        yield* reader.skipString();
        const length = yield* reader.byte();
        // Above that it stands for infinity, or for no number.
        if (length < 253) yield* reader.skip(length);
      });
      return undefined;
    case TYPE.sortedSet:
      yield* times(reader, function* () {
        yield* reader.skipString();
        yield* reader.skip(8);
      });
      return undefined;
    case TYPE.listQuicklist2:
      yield* times(reader, function* () {
        yield* reader.length();
        yield* reader.skipString();
      });
      return undefined;
    case TYPE.hashValkey:
      yield* times(reader, function* () {
        yield* skipStrings(reader, 2);
        yield* reader.skip(8);
      });
      return undefined;
    case TYPE.hashExpiring:
      yield* reader.skip(8);
      yield* times(reader, function* () {
        yield* reader.length();
        yield* skipStrings(reader, 2);
      });
      return undefined;
    case TYPE.hashListpackExpiring:
      yield* reader.skip(8);
      yield* reader.skipString();
      return undefined;
    case TYPE.module:
      yield* reader.length();
      yield* skipOfModule(reader);
      return undefined;
    case TYPE.stream:
    case TYPE.stream2:
    case TYPE.stream3:
    case TYPE.stream4:
    case TYPE.stream5:
      return yield* skipStream(reader, type, begin);
    default:
      throw new Malformed(`a value of type ${type}, which is newer than this program`);
  }
}

function* skipStrings(reader: Reader, count: number): Reading<void> {
  for (let left = count; left > 0; left--) yield* reader.skipString();
}

function* times(reader: Reader, one: () => Reading<void>): Reading<void> {
  for (let left = yield* reader.length(); left > 0; left--) yield* one();
}

/** Fields with their kinds before them, until one that ends it. */
export function* skipOfModule(reader: Reader): Reading<void> {
  for (;;) {
    const kind = yield* reader.length();
    if (kind === 0) return;
    if (kind === 1 || kind === 2) yield* reader.length();
    else if (kind === 3) yield* reader.skip(4);
    else if (kind === 4) yield* reader.skip(8);
    else if (kind === 5) yield* reader.skipString();
    else throw new Malformed(`${kind} is no field of a module`);
  }
}

/** An entry's id: time and number. */
const ID = 16;
const TIME = 8;

function* skipStream(reader: Reader, type: number, begin: number): Reading<readonly StreamPart[]> {
  const parts: StreamPart[] = [];
  const part = function* (since: number, read: () => Reading<unknown>): Reading<void> {
    if (type < since) return;
    const from = reader.position - begin;
    const isMissed = (yield* read()) === true;
    parts.push({ from, to: reader.position - begin, since, isMissed });
  };
  const lengths = function* (count: number): Reading<void> {
    for (let left = count; left > 0; left--) yield* reader.length();
  };
  yield* skipStrings(reader, 2 * (yield* reader.length()));
  // How many entries, and the last id.
  yield* lengths(3);
  // The first id, the highest that was deleted, and how many were added.
  yield* part(TYPE.stream2, () => lengths(5));
  yield* times(reader, function* () {
    yield* reader.skipString();
    yield* lengths(2);
    // How many entries the group has read.
    yield* part(TYPE.stream2, () => lengths(1));
    yield* times(reader, function* () {
      yield* reader.skip(ID + TIME);
      yield* reader.length();
    });
    yield* times(reader, function* () {
      yield* reader.skipString();
      yield* reader.skip(TIME);
      // When the consumer last got something.
      yield* part(TYPE.stream3, () => reader.skip(TIME));
      yield* reader.skip(ID * (yield* reader.length()));
    });
    // Entries that consumers gave back (XNACK).
    yield* part(TYPE.stream5, function* () {
      const count = yield* reader.length();
      yield* reader.skip(ID * count);
      return count > 0;
    });
  });
  // What producers have sent, so that nothing is taken twice: without it, it is for some minutes.
  yield* part(TYPE.stream4, function* () {
    yield* lengths(2);
    yield* times(reader, function* () {
      yield* reader.skipString();
      yield* times(reader, function* () {
        yield* reader.skipString();
        yield* lengths(2);
      });
    });
    yield* lengths(2);
  });
  return parts;
}
