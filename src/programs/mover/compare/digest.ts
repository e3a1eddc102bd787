import { createHash } from 'node:crypto';
import type { Reply } from '../../../redis/outcome.js';
import { PAYLOAD_FOOTER_BYTES } from '../../replication/rdb/to-commands.js';
import type { ByteClient, Bytes } from '../byte-client.js';

/**
 * The number of elements per read. A large value is read in parts, so that it blocks neither the server nor the mover.
 */
const ELEMENTS_PER_READ = 200;
const BYTES_PER_READ = 256 * 1024;

/**
 * Yields a value's elements in batches. A batch of a string or a list includes its start index, because order matters
 * for these types.
 */
type Read = (server: ByteClient, key: Buffer) => AsyncGenerator<readonly Reply[]>;

/** Returns a hash of a whole value that does not depend on the engine or the encoding. */
export async function digestOf(server: ByteClient, key: Buffer, type: string): Promise<bigint> {
  let sum = 0n;
  if (type === 'none') return sum;
  for await (const elements of (READ[type] ?? dumped)(server, key)) {
    // A sum does not depend on the order in which the elements are read.
    for (const element of elements)
      sum += createHash('sha256').update(JSON.stringify(element)).digest().readBigUInt64BE();
  }
  return sum;
}

const READ: Readonly<Record<string, Read>> = {
  string: ranged('GETRANGE', BYTES_PER_READ),
  list: ranged('LRANGE', ELEMENTS_PER_READ),
  set: scanned('SSCAN', (members) => members),
  hash: scanned('HSCAN', pairsOf),
  // Engine versions print the same score with different numbers of digits.
  zset: scanned('ZSCAN', (flat) =>
    pairsOf(flat).map(([member, score]) => [member, score.endsWith('inf') ? score : Number(score)]),
  ),
  async *stream(server, key) {
    for (let from = '-'; ; ) {
      const entries = await server.ask<[string, Bytes[]][]>(
        'XRANGE',
        key,
        from,
        '+',
        'COUNT',
        String(ELEMENTS_PER_READ),
      );
      yield entries;
      const [time, sequence] = entries[ELEMENTS_PER_READ - 1]?.[0].split('-') ?? [];
      if (sequence === undefined) break;
      from = `${time}-${BigInt(sequence) + 1n}`;
    }
    const groups = (await server.ask<Reply[][]>('XINFO', 'GROUPS', key)).map((flat) => new Map(pairsOf(flat)));
    yield groups.map((group) => ['name', 'pending', 'last-delivered-id'].map((field) => group.get(field) ?? null));
  },
};

function ranged(command: string, size: number): Read {
  return async function* (server, key) {
    for (let from = 0; ; from += size) {
      const part = await server.ask<Bytes | Bytes[]>(command, key, String(from), String(from + size - 1));
      yield [[from, part]];
      if (part.length < size) return;
    }
  };
}

function scanned(command: string, elementsIn: (flat: Bytes[]) => Reply[]): Read {
  return async function* (server, key) {
    let cursor = '0';
    do {
      const [next, flat] = await server.ask<[string, Bytes[]]>(
        command,
        key,
        cursor,
        'COUNT',
        String(ELEMENTS_PER_READ),
      );
      yield elementsIn(flat);
      cursor = next;
    } while (cursor !== '0');
  };
}

/**
 * Reads a value whose type has no entry in `READ`, such as a module's type. It uses `DUMP`, the only command that can
 * read any type.
 */
async function* dumped(server: ByteClient, key: Buffer): ReturnType<Read> {
  yield [(await server.ask<Bytes | null>('DUMP', key))?.slice(0, -PAYLOAD_FOOTER_BYTES) ?? null];
}

export function pairsOf<T>(flat: readonly T[]): [T, T][] {
  return flat.flatMap((first, index): [T, T][] => (index % 2 ? [] : [[first, flat[index + 1] as T]]));
}
