import { readdirSync } from 'node:fs';
import { open, readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';

/** The files of a multi-part AOF, as listed in its manifest. */
export interface AppendOnlyFiles {
  readonly manifest: string;
  readonly base?: string;
  /** The names of the incremental files, oldest first. Two are in use during a rewrite. */
  readonly increments: readonly string[];
}

/** Reads the AOF manifest. Returns undefined if there is none, or if it lists no files. */
export async function readManifest(folder: string, names: readonly string[]): Promise<AppendOnlyFiles | undefined> {
  const manifest = names.find((name) => name.endsWith('.manifest') && !name.startsWith('temp-'));
  if (manifest === undefined) return undefined;
  let base: string | undefined;
  const increments: string[] = [];
  for (const line of (await readFile(join(folder, manifest), 'utf8')).split('\n')) {
    const match = /^file "?(.+?)"? seq \d+ type ([bhi])\b/.exec(line);
    if (!match) continue;
    // A manifest only lists files in its own directory.
    const name = basename(match[1] as string);
    if (match[2] === 'b') base = name;
    else if (match[2] === 'i') increments.push(name);
  }
  return base === undefined && increments.length === 0 ? undefined : { manifest, base, increments };
}

/** The name of the AOF directory inside the server's data directory. */
export const AOF_DIR = 'appendonlydir';

/** The name of the current AOF base file, or an empty string if there is none. Every AOF rewrite changes the name. */
export async function baseOf(dataDir: string): Promise<string> {
  const folder = join(dataDir, 'redis', AOF_DIR);
  const names = await readdir(folder).catch(() => []);
  return (await readManifest(folder, names).catch(() => undefined))?.base ?? '';
}

/** Reads up to `length` bytes of a file, starting at `position`. */
export async function readAt(path: string, position: number, length: number): Promise<Buffer> {
  const file = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}

/**
 * Whether the server is writing the first AOF after a full sync. During that rewrite, unlike any other, the server appends
 * to a temporary file, and a restart would load the data from before the sync.
 */
export function isWritingFirstAof(dataDir: string): boolean {
  try {
    return readdirSync(join(dataDir, 'redis', AOF_DIR)).some((name) => /^temp-.*\.incr$/.test(name));
  } catch {
    return true;
  }
}
