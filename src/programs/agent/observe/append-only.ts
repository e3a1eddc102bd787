import { open, readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';

/** What a server's append-only files consist of, from its manifest. */
export interface AppendOnlyFiles {
  readonly manifest: string;
  /** Names within the folder. */
  readonly base?: string;
  /** From the oldest to the newest; while a file is rewritten, two are in use. */
  readonly increments: readonly string[];
}

/** @returns undefined where the manifest is missing or names nothing */
export async function readManifest(folder: string, names: readonly string[]): Promise<AppendOnlyFiles | undefined> {
  const manifest = names.find((name) => name.endsWith('.manifest') && !name.startsWith('temp-'));
  if (manifest === undefined) return undefined;
  let base: string | undefined;
  const increments: string[] = [];
  for (const line of (await readFile(join(folder, manifest), 'utf8')).split('\n')) {
    const match = /^file "?(.+?)"? seq \d+ type ([bhi])\b/.exec(line);
    if (!match) continue;
    // It names files of its own folder.
    const name = basename(match[1] as string);
    if (match[2] === 'b') base = name;
    else if (match[2] === 'i') increments.push(name);
  }
  return base === undefined && increments.length === 0 ? undefined : { manifest, base, increments };
}

/** The folder of the append-only files, in that of the server's data. */
export const APPEND_ONLY = 'appendonlydir';

/** The name of the base, which is another after each rewrite; empty where there is none. */
export async function baseOf(dataDir: string): Promise<string> {
  const folder = join(dataDir, 'redis', APPEND_ONLY);
  const names = await readdir(folder).catch(() => []);
  return (await readManifest(folder, names).catch(() => undefined))?.base ?? '';
}

/** As many bytes as there are from that position on, up to `length`. */
export async function readAt(path: string, position: number, length: number): Promise<Buffer> {
  const file = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
