import { isUtf8 } from 'node:buffer';
import { readFileSync, readSync, statSync } from 'node:fs';

/**
 * The maximum size of a topology file. A file that sets every key takes about 3 kB, so a file above this limit is
 * either something else or malicious.
 */
const MAX_BYTES = 64 * 1024;

/** The maximum size of the Helm values file that `convert` reads. A chart's full default values take about 110 kB. */
export const MAX_FOREIGN_BYTES = 512 * 1024;

/** The file name that stands for standard input. */
export const STDIN = '-';

/**
 * Reads a file or standard input as UTF-8 text.
 * @throws Error if the input cannot be read as text or is too large. The message does not include the path.
 */
export function readTopologyText(path: string, max = MAX_BYTES): string {
  if (path === STDIN) return decoded(readStandardInput(max));
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new Error('there is no such file');
  if (stats.isDirectory())
    throw new Error(`this is a folder. Pass the files in it: ${path.replace(/\/+$/, '')}/*.yaml`);
  if (!stats.isFile()) throw new Error('this is not a regular file');
  if (stats.size > max) {
    throw new Error(`${kindOf(max)} must be at most ${max / 1024} KiB, got ${Math.ceil(stats.size / 1024)} KiB`);
  }
  return decoded(readBytes(path));
}

function kindOf(max: number): string {
  return max === MAX_BYTES ? 'a topology file' : 'the file';
}

function decoded(bytes: Buffer): string {
  if (!isUtf8(bytes) || bytes.includes(0)) throw new Error('this is not UTF-8 text; save the file as UTF-8');
  return bytes.toString('utf8');
}

function readBytes(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Error(code === 'EACCES' ? 'permission to read the file is denied' : `the file cannot be read (${code})`);
  }
}

/**
 * A cache of the bytes read from standard input. A command may parse the input twice: first as manifests, and then as a
 * topology file.
 */
const standardInput = { chunks: [] as Buffer[], size: 0, hasEnded: false };

/** Reads standard input to its end, or until it exceeds `max` bytes. */
function readStandardInput(max: number): Buffer {
  const chunk = Buffer.alloc(MAX_BYTES);
  while (standardInput.size <= max) {
    if (standardInput.hasEnded) return Buffer.concat(standardInput.chunks);
    const count = readSome(chunk);
    standardInput.chunks.push(Buffer.from(chunk.subarray(0, count)));
    standardInput.size += count;
    standardInput.hasEnded = count === 0;
  }
  throw new Error(
    `${max === MAX_BYTES ? 'a topology' : 'the input'} must be at most ${max / 1024} KiB, but standard input is larger`,
  );
}

function readSome(chunk: Buffer): number {
  for (;;) {
    try {
      return readSync(0, chunk);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw new Error(`standard input cannot be read (${code})`);
      // Standard input is non-blocking and has no data yet, so wait 10 ms.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}
