import { MalformedData } from '../../replication/rdb/format.js';
import { readAll, readAux } from '../../replication/rdb/reader.js';
import type { EngineProgram } from '../config/agent-settings.js';

export interface RdbHeader {
  readonly magic: 'REDIS' | 'VALKEY';
  readonly version: number;
  /** The engine that wrote the file, such as `Redis 7.4.1`. */
  readonly writer?: string;
  /** The replication offset at which a snapshot was taken. The base file of an AOF has none. */
  readonly offset?: number;
  readonly replicationId?: string;
}

/** How many bytes of an RDB file are read to find its format and the engine that wrote it. */
export const HEADER_BYTES = 512;

/** Parses the start of an RDB file. Returns undefined if the bytes have no RDB signature. */
export function readRdbHeader(bytes: Buffer): RdbHeader | undefined {
  const match = /^(?:REDIS0?|VALKEY)(\d{3})/.exec(bytes.toString('latin1', 0, 9));
  if (!match) return undefined;
  const magic = bytes[0] === 0x52 ? 'REDIS' : 'VALKEY';
  const fields = auxiliaryFields(bytes);
  const [redis, valkey, offset] = ['redis-ver', 'valkey-ver', 'repl-offset'].map((name) => fields.get(name));
  const writer = valkey ? `Valkey ${valkey}` : redis && `Redis ${redis}`;
  return {
    magic,
    version: Number(match[1]),
    writer,
    offset: Number(offset) || undefined,
    replicationId: fields.get('repl-id'),
  };
}

function auxiliaryFields(bytes: Buffer): Map<string, string> {
  const fields = new Map<string, string>();
  try {
    readAll(bytes, (reader) => readAux(reader, fields));
  } catch (error) {
    // The fields before a truncated or damaged field are still valid.
    if (!(error instanceof MalformedData)) throw error;
  }
  return fields;
}

export interface EngineVersion {
  readonly engine: EngineProgram;
  readonly major: number;
  readonly minor: number;
  /** The engine's name and version, such as `Valkey 8.1.0`. */
  readonly name: string;
}

/** Parses the output of `redis-server --version` or `valkey-server --version`. */
export function parseEngineVersion(line: string): EngineVersion | undefined {
  const match = /^(Redis|Valkey) server v=((\d+)\.(\d+)\S*)/i.exec(line);
  if (!match) return undefined;
  const engine: EngineProgram = /^valkey/i.test(match[1] as string) ? 'valkey' : 'redis';
  const name = `${engine === 'redis' ? 'Redis' : 'Valkey'} ${match[2]}`;
  return { engine, major: Number(match[3]), minor: Number(match[4]), name };
}

/**
 * The first version number of Valkey's own RDB format. The numbers from 12 to 79 belong to Redis, and Valkey rejects
 * them.
 */
const VALKEY_FORMAT = 80;

/**
 * Returns the newest version of the `REDIS` RDB format that an engine can read. The engine can also read all older
 * versions.
 *
 * | engine | format | source |
 * |---|---|---|
 * | Redis 7.0 | 10 | `rdb.h` of 7.0 |
 * | Redis 7.2, Valkey | 11 | `rdb.h` of 7.2, unchanged in Valkey |
 * | Redis 7.4 to 8.4 | 12 | `rdb.h` of 7.4; format 13 first appeared in 8.6 (redis/redis#14819) |
 * | Redis 8.6 | 13 | observed with 8.6.3 |
 * | Redis 8.8 | 14 | observed with 8.8.0 |
 * | later versions | unknown | assumed to read every format |
 */
function newestReadableVersion({ engine, major, minor }: EngineVersion): number {
  if (engine === 'valkey') return 11;
  if (major > 8 || (major === 8 && minor > 8)) return Number.POSITIVE_INFINITY;
  if (major === 8 && minor === 8) return 14;
  if (major === 8 && minor >= 6) return 13;
  if (major === 8 || minor >= 4) return 12;
  return minor >= 2 ? 11 : 10;
}

/**
 * Returns an error message if this Redis or Valkey version certainly cannot read the file's format. Otherwise returns
 * undefined.
 */
export function whyUnreadable(file: string, header: RdbHeader, version: EngineVersion): string | undefined {
  if (canRead(header, version)) return undefined;
  const writer = header.writer ?? 'another engine';
  return (
    `${file} was written by ${writer} (format ${header.version}), which ${version.name} cannot read. ` +
    `Go back to ${writer} or newer, or give this pod an empty volume so that it syncs from the master`
  );
}

function canRead({ magic, version: format }: RdbHeader, version: EngineVersion): boolean {
  if (magic === 'REDIS') return format <= newestReadableVersion(version);
  if (version.engine === 'redis' || version.major < 9) return false;
  // The formats of later Valkey versions are unknown, so let the engine try.
  return version.major > 9 || format <= VALKEY_FORMAT;
}
