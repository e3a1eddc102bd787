import type { Info } from '../../../redis/info.js';
import { crc64 } from './crc64.js';
import type { Entry } from './entries.js';
import { elementsOf } from './listpack.js';
import { Reader, type Reading } from './reader.js';
import { type StreamPart, TYPE } from './values.js';

/** One argument of a command. */
export type Argument = string | Buffer;

/** What a server makes of values that were written by another. */
export interface Abilities {
  /** As a person calls it: `Redis 7.2.4`. */
  readonly name: string;
  /** The newest type that its RESTORE reads. */
  readonly newestType: number;
  /** It knows fields with a time to live. */
  readonly fieldsExpire: boolean;
}

/** This server cannot hold it. */
export class Unreadable extends Error {}

/** Since which version which type is read. Valkey says that it is Redis 7.2.4, and reads what that does. */
const READS: readonly (readonly [major: number, minor: number, type: number])[] = [
  [8, 8, TYPE.stream5],
  [8, 6, TYPE.stream4],
  [7, 4, TYPE.hashListpackExpiring],
  [7, 2, TYPE.stream3],
  [7, 0, TYPE.stream2],
  [0, 0, TYPE.stream],
];

/** Of `INFO server`. */
export function abilitiesOf(info: Info): Abilities {
  const version = info.get('redis_version') ?? '0.0';
  const valkey = info.get('valkey_version');
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [, , newestType] = READS.find(([min, of]) => major > min || (major === min && minor >= of)) ?? [0, 0, 0];
  return {
    name: valkey === undefined ? `Redis ${version}` : `Valkey ${valkey}`,
    newestType,
    fieldsExpire: valkey === undefined ? newestType >= TYPE.hashExpiring : Number(valkey.split('.')[0]) >= 9,
  };
}

/**
 * The version that RESTORE is told. Servers refuse what says that it is newer than they are, and look at nothing else in it:
 * whether they know the type is decided here.
 */
const VERSION = Buffer.from([9, 0]);

/** A larger one is written piece by piece: nobody else is served while a server reads it, bytes. */
const MAX_AT_ONCE = 8 * 1024 * 1024;
/** Elements of a command. */
const ELEMENTS = 1000;

/**
 * The commands that write a key as it was.
 * @throws Unreadable - where that server has no such values
 */
export function commandsFor(entry: Entry, abilities: Abilities): Iterable<readonly Argument[]> {
  const { type, value, key, parts, expiresAt } = entry;
  const text = plainText(entry);
  if (text) {
    const set = ['SET', key, text];
    return expiresAt === undefined ? [set] : [set, ['PEXPIREAT', key, String(expiresAt)]];
  }
  const rewritten = REWRITTEN[type];
  const isKnown = type <= abilities.newestType && type !== TYPE.hashValkey;
  if (isKnown && (value.length <= MAX_AT_ONCE || !rewritten)) return [restore(entry, type, [value])];
  if (rewritten) return rewrite(entry, rewritten, abilities);
  if (parts) return [olderStream(entry, parts, abilities)];
  throw new Unreadable(`${abilities.name} cannot read the value of '${key}' (type ${type})`);
}

/**
 * The bytes of a string, where they stand as they are: RESTORE wants a checksum, which takes longer here than all else, and is made
 * again by the server.
 * @returns undefined - also where only RESTORE can tell how long it was not used
 */
export function plainText({ type, value, idle, frequency }: Entry): Buffer | undefined {
  if (type !== TYPE.string || idle !== undefined || frequency !== undefined) return undefined;
  const first = value[0] as number;
  if (first < 0x40) return value.subarray(1);
  if (first < 0x80) return value.subarray(2);
  if (first === 0x80) return value.subarray(5);
  // A number, something compressed, or more than a command can hold.
  return undefined;
}

function restore(entry: Entry, type: number, value: readonly Buffer[]): Argument[] {
  const { key, expiresAt, idle, frequency } = entry;
  const checked = [Buffer.from([type]), ...value, VERSION];
  const payload = Buffer.concat([...checked, crc64(checked)]);
  const command: Argument[] = ['RESTORE', key, String(expiresAt ?? 0), payload, 'REPLACE'];
  if (expiresAt !== undefined) command.push('ABSTTL');
  if (idle !== undefined) command.push('IDLETIME', String(idle));
  else if (frequency !== undefined) command.push('FREQ', String(frequency));
  return command;
}

const STREAMS: readonly number[] = [TYPE.stream4, TYPE.stream3, TYPE.stream2, TYPE.stream];

/** Without what only newer servers know. */
function olderStream(entry: Entry, parts: readonly StreamPart[], { name, newestType }: Abilities): Argument[] {
  const { key, value } = entry;
  const type = STREAMS.find((one) => one <= newestType) ?? TYPE.stream;
  const pieces: Buffer[] = [];
  let at = 0;
  for (const { from, to, since, isMissed } of parts) {
    if (since <= type) continue;
    if (isMissed) throw new Unreadable(`${name} cannot hold the entries of '${key}' that consumers gave back (XNACK)`);
    pieces.push(value.subarray(at, from));
    at = to;
  }
  return restore(entry, type, [...pieces, value.subarray(at)]);
}

/** How a type is written by the commands of its kind. */
interface Rewriting {
  readonly command: string;
  /** Arguments that belong together. */
  elements(reader: Reader, take: (...element: Argument[]) => void, expire: Expire): Reading<void>;
}
type Expire = (field: Buffer, at: number) => void;

const SET: Rewriting['elements'] = function* (reader, take) {
  for (let left = yield* reader.length(); left > 0; left--) take(yield* reader.string());
};
const HASH: Rewriting['elements'] = function* (reader, take) {
  for (let left = yield* reader.length(); left > 0; left--) take(yield* reader.string(), yield* reader.string());
};

const REWRITTEN: Readonly<Record<number, Rewriting>> = {
  [TYPE.set]: { command: 'SADD', elements: SET },
  [TYPE.list]: { command: 'RPUSH', elements: SET },
  [TYPE.hash]: { command: 'HSET', elements: HASH },
  [TYPE.sortedSet]: {
    command: 'ZADD',
    *elements(reader, take) {
      for (let left = yield* reader.length(); left > 0; left--) {
        const member = yield* reader.string();
        take(scoreText((yield* reader.take(8)).readDoubleLE()), member);
      }
    },
  },
  [TYPE.setListpack]: {
    command: 'SADD',
    *elements(reader, take) {
      for (const member of elementsOf(yield* reader.string())) take(member);
    },
  },
  [TYPE.hashListpack]: {
    command: 'HSET',
    *elements(reader, take) {
      for (const [field, value] of inGroups(elementsOf(yield* reader.string()), 2))
        take(field as Buffer, value as Buffer);
    },
  },
  [TYPE.sortedSetListpack]: {
    command: 'ZADD',
    *elements(reader, take) {
      for (const [member, score] of inGroups(elementsOf(yield* reader.string()), 2))
        take(score as Buffer, member as Buffer);
    },
  },
  [TYPE.listQuicklist2]: {
    command: 'RPUSH',
    *elements(reader, take) {
      for (let left = yield* reader.length(); left > 0; left--) {
        // An element that is long has a node to itself.
        const isPacked = (yield* reader.length()) === 2;
        const node = yield* reader.string();
        if (isPacked) for (const element of elementsOf(node)) take(element);
        else take(node);
      }
    },
  },
  [TYPE.hashExpiring]: {
    command: 'HSET',
    *elements(reader, take, expire) {
      const first = Number((yield* reader.take(8)).readBigInt64LE());
      for (let left = yield* reader.length(); left > 0; left--) {
        const after = yield* reader.length();
        const field = yield* reader.string();
        take(field, yield* reader.string());
        if (after > 0) expire(field, first + after - 1);
      }
    },
  },
  [TYPE.hashListpackExpiring]: {
    command: 'HSET',
    *elements(reader, take, expire) {
      yield* reader.skip(8);
      for (const [field, value, at] of inGroups(elementsOf(yield* reader.string()), 3)) {
        take(field as Buffer, value as Buffer);
        if (Number(at) > 0) expire(field as Buffer, Number(at));
      }
    },
  },
  [TYPE.hashValkey]: {
    command: 'HSET',
    *elements(reader, take, expire) {
      for (let left = yield* reader.length(); left > 0; left--) {
        const field = yield* reader.string();
        take(field, yield* reader.string());
        const at = Number((yield* reader.take(8)).readBigInt64LE());
        if (at >= 0) expire(field, at);
      }
    },
  },
};

function* rewrite(
  entry: Entry,
  { command, elements }: Rewriting,
  abilities: Abilities,
): Generator<readonly Argument[]> {
  const { key, value, expiresAt } = entry;
  const reader = new Reader();
  reader.feed(value);
  const commands: Argument[][] = [];
  const expiring: Argument[][] = [];
  let count = ELEMENTS;
  const take = (...element: Argument[]) => {
    if (count === ELEMENTS) {
      commands.push([command, key]);
      count = 0;
    }
    commands.at(-1)?.push(...element);
    count++;
  };
  const expire: Expire = (field, at) => expiring.push(['HPEXPIREAT', key, String(at), 'FIELDS', '1', field]);
  // All of the value is there: it never asks for more.
  if (!elements(reader, take, expire).next().done) throw new Unreadable(`the value of '${key}' ends too soon`);
  if (expiring.length > 0 && !abilities.fieldsExpire) {
    throw new Unreadable(`${abilities.name} knows no fields that expire by themselves, as '${key}' has`);
  }
  yield* commands;
  yield* expiring;
  if (expiresAt !== undefined) yield ['PEXPIREAT', key, String(expiresAt)];
}

function* inGroups(elements: Iterable<Buffer>, size: number): Generator<Buffer[]> {
  let group: Buffer[] = [];
  for (const element of elements) {
    group.push(element);
    if (group.length < size) continue;
    yield group;
    group = [];
  }
}

/** As ZADD reads it. */
function scoreText(score: number): string {
  if (Number.isFinite(score)) return String(score);
  return score > 0 ? '+inf' : '-inf';
}
