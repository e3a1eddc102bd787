// Keeps data files that a full sync is about to replace. A server replaces its files by renaming new ones, so a hard link
// preserves the old content, and takes no time. It uses space only once the server has replaced the file.

import { basename, join } from 'node:path';
import { MANIFEST } from './append-only.js';
import { type DataSource, newestSource, SNAPSHOT } from './data-files.js';
import { createFolder, syncDirectory, syncFile } from './durable-files.js';
import { disk, readIfExists } from './file-system.js';

/** Matches the dumps and data files that the agent keeps in the server's directory, and that only a user deletes. */
export const KEPT_COPY = /^replaced-|\.(damaged|incomplete|torn)$/;

/** Keeps the server's current `dump.rdb` under the name `file`. */
export async function keepDump(dataDir: string, file: string): Promise<void> {
  const folder = join(dataDir, 'redis');
  await disk.link(join(folder, SNAPSHOT), join(folder, file));
  await syncDirectory(folder);
}

/**
 * Keeps the volume's newest data files in a new folder, which is complete if it exists. An earlier copy is never replaced.
 * @param from the files to keep instead of the newest ones
 * @returns the folder's path, or undefined if there are no data files, or if an earlier copy has the same files
 */
export async function keepFiles(dataDir: string, name: string, from?: DataSource): Promise<string | undefined> {
  const source = from ?? (await newestSource(dataDir));
  if (!source) return undefined;
  const manifest = readIfExists(join(source.path, MANIFEST));
  const names = source.format === 'snapshot' ? [''] : await disk.readdir(source.path);
  const files = names.filter((one) => /^$|^appendonly\./.test(one)).map((one) => join(source.path, one));
  const parent = join(dataDir, 'redis');
  for (const copy of await disk.readdir(parent)) {
    if (!copy.startsWith('replaced-') || !(await hasLinksTo(join(parent, copy), files))) continue;
    // The attempt that created the copy may have failed at its last flush.
    await syncDirectory(parent);
    return undefined;
  }
  const folder = unusedPath((suffix) => join(parent, name + suffix));
  await createFolder(folder, async (draft) => {
    for (const file of files) {
      await disk.link(file, join(draft, basename(file)));
      await syncFile(file);
    }
    if (readIfExists(join(source.path, MANIFEST)) !== manifest) throw new Error('the server is rewriting its files');
  });
  return folder;
}

/** Returns the data files of a kept copy. Throws if there is no such copy, or if it is not a whole data set. */
export async function keptSource(dataDir: string, name: string): Promise<DataSource> {
  const path = join(dataDir, 'redis', name);
  if (basename(name) !== name || !KEPT_COPY.test(name) || !disk.existsSync(path))
    throw new Error(`There is no kept copy named '${name}'.`);
  if (name.endsWith('.torn')) throw new Error(`${name} is only the torn end of a file, so it cannot be restored.`);
  if (!(await disk.stat(path)).isDirectory()) return { format: 'snapshot', path };
  const dump = join(path, SNAPSHOT);
  return disk.existsSync(dump) ? { format: 'snapshot', path: dump } : { format: 'append-only', path };
}

/** Deletes a kept copy. An interruption leaves a temporary file, and never a part of the copy under its name. */
export async function deleteCopy(dataDir: string, name: string): Promise<void> {
  const parent = join(dataDir, 'redis');
  const trash = unusedPath((suffix) => join(parent, `temp-deleted${suffix}.aof`));
  await disk.rename(join(parent, name), trash);
  await syncDirectory(parent);
  await disk.rm(trash, { recursive: true, force: true });
}

/** Returns the first path that does not exist, trying no suffix and then `-2`, `-3` and so on. */
export function unusedPath(pathWith: (suffix: string) => string): string {
  let path = pathWith('');
  for (let number = 2; disk.existsSync(path); number++) path = pathWith(`-${number}`);
  return path;
}

async function hasLinksTo(folder: string, files: readonly string[]): Promise<boolean> {
  for (const file of files) {
    const link = join(folder, basename(file));
    if (!disk.existsSync(link) || (await disk.stat(link)).ino !== (await disk.stat(file)).ino) return false;
  }
  return true;
}
