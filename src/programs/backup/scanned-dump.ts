// A replica refuses PSYNC while its own replication link is down. Its data does not change in that state, so reading it
// key by key gives a consistent dump too. This is how a site is backed up that may hold the only copy.

import { queryInfo } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { type Info, keyCounts, totalKeys } from '../../redis/info.js';
import { ByteClient, type Bytes, bufferOf } from '../mover/byte-client.js';
import { crc64 } from '../replication/rdb/crc64.js';
import { CHECKSUM_BYTES, encodeLength, encodeTime, OPCODE } from '../replication/rdb/format.js';

/** A `DUMP` payload ends with the RDB version in two bytes, and a checksum. */
const FOOTER_BYTES = 2 + CHECKSUM_BYTES;
/** The first RDB version whose files begin with `VALKEY` instead of `REDIS`. */
const FIRST_VALKEY_VERSION = 80;
/** The fields of INFO that stay the same as long as a replica receives nothing. */
const UNCHANGED_FIELDS = ['run_id', 'master_replid', 'master_repl_offset', 'loading'];

/**
 * Yields an RDB file with the keys and functions of a replica that has no replication link.
 * @param before the server's INFO from before the scan
 * @throws Error before the last chunk, if the data has changed during the scan
 */
export async function* scannedDump(server: Endpoint, before: Info): AsyncGenerator<Buffer> {
  const client = new ByteClient(server);
  let checksum: Buffer | undefined;
  try {
    for await (const pieces of records(client, before)) {
      checksum = crc64(pieces, checksum);
      yield Buffer.concat(pieces);
    }
  } finally {
    client.close();
  }
  const after = await queryInfo(server);
  if (UNCHANGED_FIELDS.some((field) => after.get(field) !== before.get(field)))
    throw new Error('The site has resumed replicating during the backup.');
  yield checksum as Buffer;
}

async function* records(client: ByteClient, info: Info): AsyncGenerator<Buffer[]> {
  const functions = bufferOf(await client.ask<Bytes>('FUNCTION', 'DUMP'));
  const version = functions.readUInt16LE(functions.length - FOOTER_BYTES);
  const magic = `${version < FIRST_VALKEY_VERSION ? 'REDIS0' : 'VALKEY'}${String(version).padStart(3, '0')}`;
  const releases = [
    ['redis-ver', info.get('redis_version')],
    ['valkey-ver', info.get('valkey_version')],
  ] as const;
  const aux = releases.flatMap(([name, value]) => (value ? [Buffer.of(OPCODE.aux), text(name), text(value)] : []));
  yield [Buffer.from(magic), ...aux, functions.subarray(0, -FOOTER_BYTES)];
  let count = 0;
  for (const database of keyCounts(info).keys()) {
    yield [Buffer.of(OPCODE.database), encodeLength(database)];
    for await (const keys of client.scan(database)) {
      count += keys.length;
      // Values are read one at a time, because each one may be large.
      for (const key of keys) yield await keyRecord(client, key);
    }
  }
  // SCAN repeats keys only if a hash table shrinks, and a server cannot load a dump with a repeated key.
  if (count > totalKeys(info)) throw new Error('The server has resized its tables during the backup.');
  yield [Buffer.of(OPCODE.end)];
}

async function keyRecord(client: ByteClient, key: Bytes): Promise<Buffer[]> {
  const [expiresAt, payload] = await Promise.all([
    client.ask<number>('PEXPIRETIME', bufferOf(key)),
    client.ask<Bytes | null>('DUMP', bufferOf(key)),
  ]);
  if (payload === null) return [];
  const value = bufferOf(payload);
  const expiry = expiresAt < 0 ? [] : [Buffer.of(OPCODE.expiresMs), encodeTime(expiresAt)];
  return [...expiry, value.subarray(0, 1), text(key), value.subarray(1, -FOOTER_BYTES)];
}

function text(bytes: Bytes): Buffer {
  return Buffer.concat([encodeLength(bytes.length), bufferOf(bytes)]);
}
