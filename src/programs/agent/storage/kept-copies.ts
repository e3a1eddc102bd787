// Keeps data files that are being replaced. A server replaces its files by renaming new ones, so a hard link preserves the
// old content, and takes no time. It uses space only once the server has replaced the file.

import { randomUUID } from 'node:crypto';
import { basename, join } from 'node:path';
import { MANIFEST } from '../../../redis/aof-manifest.js';
import { listFiles, readAt } from './append-only.js';
import { type DataSource, fingerprintOf, newestSource, SNAPSHOT } from './data-files.js';
import { createFolder, lacksHardLinks, linkOrCopy, syncDirectory, syncFile } from './durable-files.js';
import { disk, readIfExists } from './file-system.js';
import { HEADER_BYTES } from './rdb-header.js';

/** Matches the dumps and data files that the agent keeps in the server's directory. See `CopyLabel`. */
export const KEPT_COPY = /^(replaced|covered|uncompared)-|\.(damaged|incomplete|torn)$/;
/** The description of a copy's data (`DataNote`). */
export const NOTE_FILE = 'note.json';

/** Keeps the server's current `dump.rdb` under the name `file`. */
export async function keepDump(dataDir: string, file: string): Promise<void> {
  const folder = join(dataDir, 'redis');
  await linkOrCopy(join(folder, SNAPSHOT), join(folder, file));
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
  const parent = join(dataDir, 'redis');
  for (const copy of await disk.readdir(parent)) {
    if (!/^replaced-[^.]*$/.test(copy)) continue;
    if ((await fingerprintOf(sourceIn(join(parent, copy)))) !== (await fingerprintOf(source))) continue;
    // The attempt that created the copy may have failed at its last flush.
    await syncDirectory(parent);
    return undefined;
  }
  const folder = unusedPath((suffix) => join(parent, name + suffix));
  for (const file of await filesOf(source)) await syncFile(file);
  await linkFiles(source, folder, true);
  return folder;
}

/**
 * Links data files into a folder, which replaces an existing one.
 * @param mayCopy whether to copy the files if the volume has no hard links. Otherwise, nothing changes on such a volume.
 * @param version the version that the files must still have afterwards
 */
export async function linkFiles(source: DataSource, folder: string, mayCopy: boolean, version?: string): Promise<void> {
  const expected = version ?? (await versionOf(source));
  await createFolder(folder, async (draft) => {
    for (const file of await filesOf(source))
      await (mayCopy ? linkOrCopy : disk.link)(file, join(draft, basename(file)));
    if ((await versionOf(source)) !== expected) throw new Error('the server is rewriting its files');
  }).catch((error: Error) => {
    if (mayCopy || !lacksHardLinks(error)) throw error;
  });
}

/** Returns a value that changes whenever the server adds or replaces a file. A snapshot's header has its time and offset. */
export async function versionOf(source: DataSource | undefined): Promise<string | undefined> {
  if (source?.format !== 'snapshot') return source && readIfExists(join(source.path, MANIFEST));
  return `${(await disk.stat(source.path)).size} ${(await readAt(source.path, 0, HEADER_BYTES)).toString('latin1')}`;
}

async function filesOf({ format, path }: DataSource): Promise<string[]> {
  if (format === 'snapshot') return [path];
  const { base, increments } = await listFiles(path);
  return [MANIFEST, base ?? [], increments].flat().map((name) => join(path, name));
}

/** Returns the data files of a kept copy. Throws if there is no such copy, or if it is not a whole data set. */
export async function keptSource(dataDir: string, name: string): Promise<DataSource> {
  const path = join(dataDir, 'redis', name);
  if (basename(name) !== name || !KEPT_COPY.test(name) || !disk.existsSync(path))
    throw new Error(`There is no kept copy named '${name}'.`);
  if (name.endsWith('.torn')) throw new Error(`${name} is only the torn end of a file, so it cannot be restored.`);
  return (await disk.stat(path)).isDirectory() ? sourceIn(path) : { format: 'snapshot', path };
}

/** Returns the data files in a folder. */
export function sourceIn(folder: string): DataSource {
  const dump = join(folder, SNAPSHOT);
  return disk.existsSync(dump) ? { format: 'snapshot', path: dump } : { format: 'append-only', path: folder };
}

/** Renames a copy, and returns its new path. The name gets a number if another copy has it. */
export async function renameCopy(dataDir: string, name: string, newName: string): Promise<string> {
  const parent = join(dataDir, 'redis');
  const path = unusedPath((suffix) => join(parent, newName + suffix));
  await disk.rename(join(parent, name), path);
  await syncDirectory(parent);
  return path;
}

/** Deletes a kept copy. An interruption leaves a temporary file, and never a part of the copy under its name. */
export async function deleteCopy(dataDir: string, name: string): Promise<void> {
  await disk.rm(await renameCopy(dataDir, name, `temp-${randomUUID()}.aof`), { recursive: true, force: true });
}

/** Returns the first path that does not exist, trying no suffix and then `-2`, `-3` and so on. */
export function unusedPath(pathWith: (suffix: string) => string): string {
  let path = pathWith('');
  for (let number = 2; disk.existsSync(path); number++) path = pathWith(`-${number}`);
  return path;
}
