import { expect, it } from 'vitest';
import { engineOf } from '../../../../src/programs/replication/engine.js';
import { convertDump } from '../../../../src/programs/replication/rdb/convert.js';
import { encodeLength, encodeTime, OPCODE, TYPE } from '../../../../src/programs/replication/rdb/format.js';
import { dumpToCommands } from '../../../../src/programs/replication/rdb/to-commands.js';

const VALKEY = engineOf(new Map([['valkey_version', '9.0.0']]));
const CHUNKS = 100;
const FIELDS_PER_CHUNK = 500;

/** A dump of Redis 7.4 with one hash of 10 MB, which counts the chunks that have been read from it. */
function largeHash() {
  const field = Buffer.concat([Buffer.of(0, 1, 0x66), encodeLength(200), Buffer.alloc(200)]);
  const progress = { chunksRead: 0 };
  function* dump() {
    yield Buffer.from('REDIS0012');
    yield Buffer.concat([
      Buffer.of(TYPE.hashWithTtls, 1, 0x6b),
      encodeTime(1),
      encodeLength(CHUNKS * FIELDS_PER_CHUNK),
    ]);
    for (; progress.chunksRead < CHUNKS; progress.chunksRead++)
      yield Buffer.alloc(FIELDS_PER_CHUNK * field.length, field);
    yield Buffer.concat([Buffer.of(OPCODE.end), Buffer.alloc(8)]);
  }
  return { dump: dump(), progress };
}

it('translates a large value while it is being read, instead of buffering it', async () => {
  const { dump, progress } = largeHash();
  const converted = await convertDump(dump, VALKEY);
  const outputAt = new Set<number>();
  for await (const bytes of converted.bytes) if (bytes.length > 0) outputAt.add(progress.chunksRead);
  expect([converted.isTranslated, converted.keys(), outputAt.size]).toEqual([true, 1, CHUNKS + 1]);
});

it('emits the commands for a large value while it is being read', async () => {
  const { dump, progress } = largeHash();
  const outputAt = new Set<number>();
  for await (const _ of dumpToCommands(dump, VALKEY)) outputAt.add(progress.chunksRead);
  expect(outputAt.size).toBeGreaterThanOrEqual(CHUNKS / 2);
});
