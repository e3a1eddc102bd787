import { type EngineRelease, newestRdbVersion, RDB_VERSION, releaseOf } from '../../replication/engine.js';
import { MalformedData } from '../../replication/rdb/format.js';
import { readAll, readAux } from '../../replication/rdb/reader.js';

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

/** Parses the output of `redis-server --version` or `valkey-server --version`. */
export function parseEngineVersion(line: string): EngineRelease | undefined {
  const [, engine, version] = /^(Redis|Valkey) server v=(\d+\.\d+\S*)/i.exec(line) ?? [];
  if (!engine || !version) return undefined;
  return releaseOf(version, /^valkey/i.test(engine) ? version : undefined);
}

/**
 * Returns an error message if this Redis or Valkey version certainly cannot read the file's format. Otherwise returns
 * undefined.
 */
export function whyUnreadable(file: string, header: RdbHeader, version: EngineRelease): string | undefined {
  if (canRead(header, version)) return undefined;
  const writer = header.writer ?? 'another engine';
  return (
    `${file} was written by ${writer} (format ${header.version}), which ${version.name} cannot read. ` +
    `Go back to ${writer} or newer, or give this pod an empty volume so that it syncs from the master`
  );
}

function canRead({ magic, version: format }: RdbHeader, release: EngineRelease): boolean {
  const isOwnFormat = (magic === 'REDIS') === (release.family === 'redis');
  return isOwnFormat ? format <= newestRdbVersion(release) : magic === 'REDIS' && format <= RDB_VERSION.fork;
}
