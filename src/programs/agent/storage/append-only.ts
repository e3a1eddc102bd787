import { join } from 'node:path';
import { AOF_DIR, type AppendOnlyFiles, MANIFEST, parseManifest } from '../../../redis/aof-manifest.js';
import { disk } from './file-system.js';

const FILE_NAME = /^appendonly\.aof\.(\d+)\.(base\.rdb|base\.aof|incr\.aof)$/;

/** Reads the AOF manifest. Returns undefined if it is missing or malformed. */
export async function readManifest(folder: string): Promise<AppendOnlyFiles | undefined> {
  const text = await disk
    .open(join(folder, MANIFEST), 'r')
    .then((file) => file.readFile('utf8').finally(() => file.close()))
    .catch((error: NodeJS.ErrnoException) => {
      // A failed read is no evidence of damage, and must not make the agent move intact files aside.
      if (error.code !== 'ENOENT' && error.code !== 'ENOTDIR') throw error;
      return '';
    });
  return parseManifest(text);
}

/** Returns the text of a manifest that lists the files. */
export function formatManifest({ base, increments }: AppendOnlyFiles): string {
  const line = (name: string, type: string) => `file ${name} seq ${sequenceOf(name)} type ${type}\n`;
  return [...(base === undefined ? [] : [line(base, 'b')]), ...increments.map((name) => line(name, 'i'))].join('');
}

/** Returns the sequence number in the name of a base or incremental file, or NaN for any other name. */
export function sequenceOf(name: string | undefined): number {
  return Number(FILE_NAME.exec(name ?? '')?.[1]);
}

/** Returns the base and incremental files among `names`, oldest first. */
function inSequence(names: readonly string[]): string[] {
  return names.filter((name) => FILE_NAME.test(name)).sort((one, other) => sequenceOf(one) - sequenceOf(other));
}

/**
 * Returns the files that make up the AOF in `folder`. If the manifest is damaged, the result has a `fault`, and the files
 * are inferred from their names.
 */
export async function listFiles(folder: string): Promise<AppendOnlyFiles & { readonly fault?: string }> {
  const names = inSequence(await disk.readdir(folder));
  const bases = names.filter((name) => name.includes('.base.'));
  const increments = names.filter((name) => name.includes('.incr.'));
  // Two base files exist only at the end of a rewrite, which supersedes all incremental files but the last.
  const inferred = { base: bases.at(-1), increments: bases.length > 1 ? increments.slice(-1) : increments };
  const listed = await readManifest(folder);
  if (!listed) return { ...inferred, fault: `${MANIFEST} is missing or malformed` };
  const missing = [listed.base ?? [], listed.increments].flat().find((name) => !names.includes(name));
  if (missing) return { ...inferred, fault: `${missing} is missing, although ${MANIFEST} lists it` };
  // The server accepts a manifest that has lost its last lines, and ignores the writes in the files that they named.
  const last = increments.at(-1);
  const isUnlisted = last !== undefined && listed.base === inferred.base && !listed.increments.includes(last);
  if (isUnlisted && (await disk.stat(join(folder, last))).size > 0)
    return { ...inferred, fault: `${MANIFEST} does not list ${last}` };
  return listed;
}

/** The name of the current AOF base file, or an empty string if there is none. Every AOF rewrite changes the name. */
export async function baseOf(dataDir: string): Promise<string> {
  return (await readManifest(join(dataDir, 'redis', AOF_DIR)))?.base ?? '';
}

/** Reads up to `length` bytes of a file, starting at `position`. */
export async function readAt(path: string, position: number, length: number): Promise<Buffer> {
  const file = await disk.open(path, 'r');
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}

/** The bytes of a file from `start` up to, but not including, `end`. */
export interface ByteRange {
  readonly start: number;
  readonly end: number;
}

const CHUNK_BYTES = 2 ** 18;

/** Reads a range of a file in chunks. Each chunk is valid only until the next is read, so memory use is constant. */
export async function* readChunks(path: string, { start, end }: ByteRange): AsyncGenerator<Buffer> {
  const file = await disk.open(path, 'r');
  try {
    const buffer = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, end - start));
    for (let position = start; position < end;) {
      const { bytesRead } = await file.read(buffer, 0, Math.min(buffer.length, end - position), position);
      if (bytesRead === 0) throw new Error(`${path} was truncated while it was being read`);
      position += bytesRead;
      yield buffer.subarray(0, bytesRead);
    }
  } finally {
    await file.close();
  }
}

/** Returns a file's size without the zeros at its end. A power failure can leave zeros instead of the last writes. */
export async function sizeWithoutZeros(path: string): Promise<number> {
  for (let { size: end } = await disk.stat(path); end > 0; end -= CHUNK_BYTES) {
    const start = Math.max(0, end - CHUNK_BYTES);
    const chunk = await readAt(path, start, end - start);
    for (let at = chunk.length; at > 0; at--) if (chunk[at - 1] !== 0) return start + at;
  }
  return 0;
}

/**
 * Whether the server is writing the first AOF after a full sync. During that rewrite, unlike any other, the server appends
 * to a temporary file, and a restart would load the data from before the sync.
 *
 * **Invariant: the new data is on disk only once the manifest lists it.** The server renames the temporary file earlier.
 */
export function isWritingFirstAof(dataDir: string): boolean {
  try {
    const folder = join(dataDir, 'redis', AOF_DIR);
    const names = disk.readdirSync(folder);
    if (names.some((name) => /^temp-.*\.incr$/.test(name))) return true;
    const newest = inSequence(names).findLast((name) => name.includes('.incr.'));
    return newest !== undefined && !disk.readFileSync(join(folder, MANIFEST), 'utf8').includes(newest);
  } catch {
    return true;
  }
}
