import { type EngineRelease, releaseOf } from '../engine.js';
import { MAGIC_BYTES, MalformedData, OPCODE } from './format.js';
import { type Parsing, Reader } from './reader.js';

export interface DumpHeader {
  readonly version: number;
  /** The auxiliary fields, such as `used-mem` and `repl-stream-db`. */
  readonly aux: ReadonlyMap<string, string>;
  /** The release that wrote the dump. Dumps older than Redis 3.2 do not record it. */
  readonly engine?: EngineRelease;
}

export type Chunks = AsyncIterable<Buffer> | Iterable<Buffer>;

/** The maximum number of header bytes to parse. The fields that this program needs are at the start of the header. */
const MAX_HEADER_BYTES = 64 * 1024;

/**
 * Reads the header of a dump.
 * @returns the header, and the whole dump including the header
 * @throws MalformedData - if the input is not an RDB file
 */
export async function peekHeader(dump: Chunks): Promise<{ header: DumpHeader; bytes: AsyncIterable<Buffer> }> {
  const rest = (async function* () {
    yield* dump;
  })();
  const reader = new Reader();
  const aux = new Map<string, string>();
  const reading = readAux(reader, aux);
  let start = Buffer.alloc(0);
  while (!reading.next().done && start.length < MAX_HEADER_BYTES) {
    const chunk = await rest.next();
    if (chunk.done) throw new MalformedData('the dump is truncated');
    start = Buffer.concat([start, chunk.value]);
    reader.feed(chunk.value);
  }
  const isKnown = aux.has('redis-ver') || aux.has('valkey-ver');
  const engine = isKnown ? releaseOf(aux.get('redis-ver') ?? '', aux.get('valkey-ver')) : undefined;
  async function* bytes() {
    yield start;
    yield* rest;
  }
  return { header: { version: versionIn(start), aux, engine }, bytes: bytes() };
}

export function versionIn(start: Buffer): number {
  const version = Number(/^(?:REDIS0|VALKEY)(\d{3})$/.exec(start.toString('latin1', 0, MAGIC_BYTES))?.[1]);
  if (!(version > 0)) throw new MalformedData('the file is not an RDB file');
  return version;
}

export function* readAux(reader: Reader, aux: Map<string, string>): Parsing<void> {
  versionIn(yield* reader.take(MAGIC_BYTES));
  while ((yield* reader.byte()) === OPCODE.aux) {
    const name = yield* reader.string();
    aux.set(name.toString(), (yield* reader.string()).toString());
  }
}
