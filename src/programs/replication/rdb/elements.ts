import type { Argument } from '../../../redis/encode.js';
import { TYPE } from './format.js';
import { FIELD_TTL_TYPES, readHashFields } from './hash-fields.js';
import { elementsOf } from './listpack.js';
import type { Parsing, Reader } from './reader.js';
import { repeat } from './skip-value.js';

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
export const COLLECTIONS: Readonly<Record<number, Collection>> = {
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
