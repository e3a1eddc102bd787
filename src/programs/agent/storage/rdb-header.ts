import {
  type EngineRelease,
  hasUnknownFormats,
  isSameOrNewer,
  newestRdbVersion,
  RDB_VERSION,
  releaseOf,
} from '../../replication/engine.js';
import { MalformedData } from '../../replication/rdb/format.js';
import { readAll, readAux } from '../../replication/rdb/reader.js';

export interface RdbHeader {
  readonly magic: 'REDIS' | 'VALKEY';
  readonly version: number;
  /** The engine that wrote the file. */
  readonly writer?: EngineRelease;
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
  const writer = valkey || redis ? releaseOf(redis ?? '', valkey) : undefined;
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
 * undefined. An engine reads its own files and those of its predecessors, whatever their format.
 * @param hasFailed whether the engine has tried to load the file, and has exited
 */
export function whyUnreadable(
  file: string,
  header: RdbHeader,
  version: EngineRelease,
  hasFailed = false,
): string | undefined {
  if (canRead(header, version, hasFailed)) return undefined;
  const writer = header.writer?.name ?? 'another engine';
  return `${file} was written by ${writer} (format ${header.version}), which ${version.name} cannot read. Go back to ${writer} or newer`;
}

function canRead({ magic, version: format, writer }: RdbHeader, release: EngineRelease, hasFailed: boolean): boolean {
  if (writer && isSameOrNewer(writer, release)) return true;
  const isOwnFormat = (magic === 'REDIS') === (release.family === 'redis');
  if (!isOwnFormat) return magic === 'REDIS' && format <= RDB_VERSION.fork;
  return format <= newestRdbVersion(release) || (hasUnknownFormats(release) && !hasFailed);
}
